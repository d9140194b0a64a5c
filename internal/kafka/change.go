// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// history is what this process has written.
type history struct {
	// wrote says that a write has begun: the snapshot's plan is being applied.
	wrote   atomic.Bool
	deleted sync.Map // names of topics
	created sync.Map // ids of topics, by name
	grown   sync.Map // numbers of partitions, by name
}

// Exists reports whether a topic of that name was there when this process first read the cluster, readable
// or not, and that this process has not deleted it.
func (c *Client) Exists(name string) bool {
	snapshot := c.seen()
	if _, deleted := c.deleted.Load(name); snapshot == nil || deleted {
		return false
	}
	_, unreadable := snapshot.Unreadable[name]
	_, readable := snapshot.Topics[name]
	return readable || unreadable
}

// write sends a write again for as long as a request may take, while the cluster answers that it may
// succeed later. While the cluster asks to wait because of its quota (KIP-599) it is well, and the
// bound is the caller's own. What is sent is waited for, whatever becomes of the caller's context: what
// it has done must not be lost. factor is the number of replicas that the write needs brokers for.
func (c *Client) write(ctx context.Context, factor int64, send func(context.Context) error) error {
	c.wrote.Store(true)
	deadline := time.Now().Add(c.config.RequestTimeout)
	return c.retry(ctx, func() error {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if !c.throttles.pass(ctx) {
			return passing(kerr.ThrottlingQuotaExceeded)
		}
		err := send(context.WithoutCancel(ctx))
		var answer *Error
		switch {
		case !errors.As(err, &answer):
			return err
		case IsThrottled(err):
			deadline = time.Now().Add(c.config.RequestTimeout)
			return passing(err)
		case time.Now().After(deadline):
			return err
		case isRetriable(err) && !IsUnknownTopic(err), c.brokersAreAway(factor, err): // the controller knows all topics
			return passing(err)
		}
		return err
	})
}

// orDefault is a replication factor, or the cluster's default where it is below 1.
func (c *Client) orDefault(factor int64) int64 {
	if snapshot := c.seen(); factor < 1 && snapshot != nil {
		return snapshot.Defaults.ReplicationFactor
	}
	return factor
}

// hadBrokers reports whether there were brokers enough for so many replicas when this process first read the
// cluster. That tells a broker that restarts, which is missing for some seconds, from a cluster that is
// too small.
func (c *Client) hadBrokers(factor int64) bool {
	snapshot := c.seen()
	return snapshot != nil && int64(len(snapshot.Brokers)) >= c.orDefault(factor)
}

// brokersAreAway reports whether a write was refused for want of brokers that were there.
func (c *Client) brokersAreAway(factor int64, err error) bool {
	return errors.Is(err, kerr.InvalidReplicationFactor) && c.hadBrokers(factor)
}

// probe asks with validate-only what a write would be answered. Once this process has begun to write it
// asks nothing: the write itself tells. The write would wait for brokers that are away, so their want
// alone is no refusal; metadata trails the controller, so it is looked at a few times. In KRaft
// a question takes as much of the quota for changes (KIP-599) as the write does
// (ReplicationControlManager.createTopic, Apache Kafka 4.4), so the first one that is held back ends all.
func (c *Client) probe(ctx context.Context, factor int64, ask func(context.Context) error) error {
	if c.wrote.Load() {
		return nil
	} else if c.asking.Err() != nil {
		return kerr.ThrottlingQuotaExceeded
	}
	ctx, cancel := c.within(ctx, c.config.RequestTimeout)
	defer cancel()
	defer context.AfterFunc(c.asking, cancel)()
	patience := time.Now().Add(c.config.RequestTimeout / 6)
	err := c.retry(ctx, func() error {
		refused := ask(ctx)
		if IsThrottled(refused) {
			c.stopAsking()
		}
		if !c.brokersAreAway(factor, refused) {
			return refused
		}
		brokers, err := c.liveBrokers(ctx)
		switch {
		case err == nil && int64(len(brokers)) < c.orDefault(factor):
			return nil
		case time.Now().After(patience):
			return refused
		}
		return passing(refused)
	})
	if isCancelled(err) && c.asking.Err() != nil {
		return kerr.ThrottlingQuotaExceeded
	}
	return err
}

// ProbeCreate asks what [Client.Create] would be answered, and changes nothing. A topic that could be created and not
// be read back is refused too.
func (c *Client) ProbeCreate(ctx context.Context, topic NewTopic) error {
	return c.probe(ctx, topic.ReplicationFactor, func(ctx context.Context) error {
		if _, err := c.sendCreate(ctx, topic, true); err != nil {
			return err
		}
		if all, err := c.SeesAll(ctx, ""); all || err != nil {
			return err
		}
		return c.mayDescribe(ctx, topic.Name)
	})
}

// ProbeReplicas asks whether [Client.SetReplicationFactor] is allowed, by a reassignment of no partition.
func (c *Client) ProbeReplicas(ctx context.Context, name string) error {
	return c.probe(ctx, 1, func(ctx context.Context) error { return c.sendMoves(ctx, name, nil) })
}

// ProbePartitions asks what [Client.SetPartitions] would be answered, and changes nothing.
func (c *Client) ProbePartitions(ctx context.Context, name string, total int64) error {
	return c.probe(ctx, c.factorOf(name), func(ctx context.Context) error {
		if moving, _ := c.Moves(ctx); len(moving[name]) > 0 {
			return &MovingError{Topic: name, Moves: moving[name]}
		}
		return c.sendPartitions(ctx, name, total, true)
	})
}

// ProbeChange asks what [Client.Change] would be answered, and changes nothing.
func (c *Client) ProbeChange(ctx context.Context, name string, change topicconfig.Change) error {
	return c.probe(ctx, 1, func(ctx context.Context) error { return c.sendChange(ctx, name, change, true) })
}

// Delete deletes a topic and waits, until the context ends, that it is gone. A topic that does not
// exist is no error.
func (c *Client) Delete(ctx context.Context, name string) error {
	err := c.write(ctx, 1, func(ctx context.Context) error { return c.sendDelete(ctx, name) })
	if err != nil && !IsUnknownTopic(err) {
		return err
	}
	c.deleted.Store(name, true)
	c.created.Delete(name)
	return c.retry(ctx, func() error {
		_, err := c.lookup(ctx, name)
		switch {
		case err == nil:
			return passing(errors.New("metadata still shows the topic"))
		case IsUnknownTopic(err):
			return nil
		}
		return unlessRefused(err)
	})
}

// SetPartitions raises the number of partitions to total and waits, until the context ends, that all
// can be read. While partitions of the topic are reassigned it sends nothing: Kafka gives a new partition as
// many replicas as the first one has, and then that has old and new ones together.
func (c *Client) SetPartitions(ctx context.Context, name string, total int64) error {
	moving, _ := c.listMoves(ctx) // not everybody may list them
	if len(moving[name]) > 0 {
		return &MovingError{Topic: name, Moves: moving[name]}
	}
	err := c.write(ctx, c.factorOf(name), func(ctx context.Context) error {
		return c.sendPartitions(ctx, name, total, false)
	})
	if errors.Is(err, kerr.InvalidPartitions) {
		// Kafka says so too where the topic has that many already: the request may have been sent again
		// after an answer that was lost.
		bounded, cancel := c.within(ctx, c.config.RequestTimeout)
		defer cancel()
		if topic, late := c.awaitPartitions(bounded, name, total); late == nil && topic.Partitions == total {
			return nil
		}
	}
	if err != nil {
		return err
	}
	_, err = c.awaitPartitions(ctx, name, total)
	return err
}

// awaitPartitions waits until metadata shows the topic with so many partitions.
func (c *Client) awaitPartitions(ctx context.Context, name string, partitions int64) (topic Topic, err error) {
	c.grown.Store(name, partitions)
	err = c.retry(ctx, func() error {
		topic, err = c.lookupWhole(ctx, name)
		return unlessRefused(err)
	})
	return topic, err
}

// lookupWhole reads a topic with all partitions that this process has given it. Each request may go to another broker,
// so one answer that has them says nothing about the next.
func (c *Client) lookupWhole(ctx context.Context, name string) (Topic, error) {
	topic, err := c.lookup(ctx, name)
	grown, _ := c.grown.Load(name)
	if partitions, _ := grown.(int64); err == nil && topic.Partitions < partitions {
		err = errors.New("metadata does not show all partitions yet")
	}
	return topic, err
}

// factorOf is the replication factor that this process first saw of a topic, at least 1.
func (c *Client) factorOf(name string) int64 {
	if snapshot := c.seen(); snapshot != nil {
		return max(1, snapshot.Topics[name].ReplicationFactor)
	}
	return 1
}

// Change sends the difference of a topic's settings, and nothing else, and reads back what the cluster
// holds. A [*NotKeptError] says that it holds something else, an [*UnverifiedError] that it could not be
// read. A broker learns of a change a moment after the controller has made it, so one that still shows
// the old values is asked again, for as long as a request may take.
func (c *Client) Change(ctx context.Context, name string, change topicconfig.Change) error {
	err := c.write(ctx, 1, func(ctx context.Context) error { return c.sendChange(ctx, name, change, false) })
	if err != nil {
		return err
	}
	ctx, cancel := c.within(ctx, c.config.RequestTimeout)
	defer cancel()
	var lost *NotKeptError
	err = c.retry(ctx, func() error {
		entries, err := c.describeTopic(ctx, name)
		if err != nil {
			return unlessRefused(err)
		}
		if lost = notKept(name, change, entries); lost != nil {
			return passing(lost)
		}
		return nil
	})
	switch {
	case err == nil:
		return nil
	case lost != nil:
		return lost
	}
	return &UnverifiedError{Topic: name, Cause: err}
}

// notKept compares a topic's settings with what was written; nil where all is kept.
// A sensitive setting is reported without its value and cannot be compared.
func notKept(name string, change topicconfig.Change, entries map[string]Entry) *NotKeptError {
	var lost *NotKeptError
	note := func(key string, wanted *string) {
		if lost != nil {
			lost.More++
			return
		}
		lost = &NotKeptError{Topic: name, Key: key, Wanted: wanted}
		if entry, ok := entries[key]; ok && entry.HasValue {
			lost.Actual = &entry.Value
		}
	}
	for _, key := range slices.Sorted(maps.Keys(change.Set)) {
		wanted, held := change.Set[key], entries[key]
		if slices.Contains(topicconfig.DeleteOnDisableKeys(), key) {
			continue // a flag that goes with one change: not every service shows it afterwards
		}
		stored := held.Override && topicconfig.Equal(key, wanted, held.Value)
		if !stored && !held.Sensitive && !held.HidesOverride(key, wanted) {
			note(key, &wanted)
		}
	}
	for _, key := range change.Remove {
		if entries[key].Override {
			note(key, nil)
		}
	}
	return lost
}
