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

// history records the writes of this process.
type history struct {
	// wrote is set when the first write starts, which means that a plan is being applied.
	wrote   atomic.Bool
	deleted sync.Map // set of topic names
	created sync.Map // topic name to topic ID
	grown   sync.Map // topic name to partition count
}

// Exists reports whether a topic is in the snapshot, readable or not, and has not been deleted by this process.
func (c *Client) Exists(name string) bool {
	snapshot := c.cachedSnapshot()
	if _, deleted := c.deleted.Load(name); snapshot == nil || deleted {
		return false
	}

	_, unreadable := snapshot.Unreadable[name]
	_, readable := snapshot.Topics[name]
	return readable || unreadable
}

// write calls send and retries retriable errors for up to the request timeout. Throttling (KIP-599) is a sign of a
// healthy cluster, so it is retried until ctx ends. A request in flight is never canceled, because its result must not
// be lost. factor is the number of brokers that the write requires.
func (c *Client) write(ctx context.Context, factor int64, send func(context.Context) error) error {
	c.wrote.Store(true)
	deadline := time.Now().Add(c.config.RequestTimeout)
	return c.retry(ctx, func() error {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if !c.throttles.wait(ctx) {
			return retriable(kerr.ThrottlingQuotaExceeded)
		}

		err := send(context.WithoutCancel(ctx))
		var response *Error
		switch {
		case !errors.As(err, &response):
			return err
		case IsThrottled(err):
			deadline = time.Now().Add(c.config.RequestTimeout)
			return retriable(err)
		case time.Now().After(deadline):
			return err
		case isRetriable(err) && !IsUnknownTopic(err), c.brokersRestarting(factor, err): // the controller never lags
			return retriable(err)
		}
		return err
	})
}

// factorOrDefault returns the replication factor, or the cluster's default if it is below 1.
func (c *Client) factorOrDefault(factor int64) int64 {
	if snapshot := c.cachedSnapshot(); factor < 1 && snapshot != nil {
		return snapshot.Defaults.ReplicationFactor
	}
	return factor
}

// hadBrokers reports whether the snapshot has enough brokers for a replication factor. This distinguishes a broker that
// is briefly down for a restart from a cluster that is too small.
func (c *Client) hadBrokers(factor int64) bool {
	snapshot := c.cachedSnapshot()
	return snapshot != nil && int64(len(snapshot.Brokers)) >= c.factorOrDefault(factor)
}

// brokersRestarting reports whether a write failed for lack of brokers, although the snapshot has enough.
func (c *Client) brokersRestarting(factor int64, err error) bool {
	return errors.Is(err, kerr.InvalidReplicationFactor) && c.hadBrokers(factor)
}

// validate sends a validate-only request. After the first write of this process it sends nothing, because the write
// itself reports any error. A restarting broker is not a failure, since the write would wait for it; metadata lags
// behind the controller, so the broker list is polled briefly.
//
// In KRaft, a validate-only request uses as much controller mutation quota (KIP-599) as the write
// (ReplicationControlManager.createTopic, Apache Kafka 4.4), so the first throttled one stops all validation.
func (c *Client) validate(ctx context.Context, factor int64, ask func(context.Context) error) error {
	if c.wrote.Load() {
		return nil
	}
	if c.validation.Err() != nil {
		return kerr.ThrottlingQuotaExceeded
	}

	ctx, cancel := c.withTimeout(ctx, c.config.RequestTimeout)
	defer cancel()
	defer context.AfterFunc(c.validation, cancel)()

	deadline := time.Now().Add(c.config.RequestTimeout / 6)
	err := c.retry(ctx, func() error {
		rejected := ask(ctx)
		if IsThrottled(rejected) {
			c.stopValidation()
		}
		if !c.brokersRestarting(factor, rejected) {
			return rejected
		}

		brokers, err := c.liveBrokers(ctx)
		switch {
		case err == nil && int64(len(brokers)) < c.factorOrDefault(factor):
			return nil
		case time.Now().After(deadline):
			return rejected
		}
		return retriable(rejected)
	})

	if isCancelled(err) && c.validation.Err() != nil {
		return kerr.ThrottlingQuotaExceeded
	}

	return err
}

// ValidateCreate validates [Client.Create] without changing anything. It also fails if the new topic would be
// unreadable.
func (c *Client) ValidateCreate(ctx context.Context, topic NewTopic) error {
	return c.validate(ctx, topic.ReplicationFactor, func(ctx context.Context) error {
		if _, err := c.sendCreate(ctx, topic, true); err != nil {
			return err
		}

		if all, err := c.MayDescribeAll(ctx, ""); all || err != nil {
			return err
		}
		return c.mayDescribe(ctx, topic.Name)
	})
}

// ValidateReplicas checks the permission for [Client.SetReplicationFactor] by sending an empty reassignment.
func (c *Client) ValidateReplicas(ctx context.Context, name string) error {
	return c.validate(ctx, 1, func(ctx context.Context) error { return c.sendReassignments(ctx, name, nil) })
}

// ValidatePartitions validates [Client.SetPartitions] without changing anything.
func (c *Client) ValidatePartitions(ctx context.Context, name string, total int64) error {
	return c.validate(ctx, c.factorOf(name), func(ctx context.Context) error {
		if reassigning, _ := c.Reassignments(ctx); len(reassigning[name]) > 0 {
			return &ReassigningError{Topic: name, Reassignments: reassigning[name]}
		}
		return c.sendPartitions(ctx, name, total, true)
	})
}

// ValidateChange validates [Client.Change] without changing anything.
func (c *Client) ValidateChange(ctx context.Context, name string, change topicconfig.Change) error {
	return c.validate(ctx, 1, func(ctx context.Context) error { return c.sendChange(ctx, name, change, true) })
}

// Delete deletes a topic and waits until it leaves the metadata or ctx ends. A missing topic is not an error.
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
			return retriable(errors.New("metadata still shows the topic"))
		case IsUnknownTopic(err):
			return nil
		}
		return retriableUnlessPermanent(err)
	})
}

// SetPartitions increases the partition count to total and waits until all partitions are visible or ctx ends. It fails
// during a reassignment of the topic: Kafka gives new partitions as many replicas as the first partition, which then
// has both its old and its new replicas.
func (c *Client) SetPartitions(ctx context.Context, name string, total int64) error {
	reassigning, _ := c.listReassignments(ctx) // the principal may lack permission to list them
	if len(reassigning[name]) > 0 {
		return &ReassigningError{Topic: name, Reassignments: reassigning[name]}
	}

	err := c.write(ctx, c.factorOf(name), func(ctx context.Context) error {
		return c.sendPartitions(ctx, name, total, false)
	})

	if errors.Is(err, kerr.InvalidPartitions) {
		// Kafka also returns this error if the topic already has that many partitions, as it does when the request is
		// retried after a lost response.
		bounded, cancel := c.withTimeout(ctx, c.config.RequestTimeout)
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

// awaitPartitions waits until the metadata shows at least the given number of partitions.
func (c *Client) awaitPartitions(ctx context.Context, name string, partitions int64) (topic Topic, err error) {
	c.grown.Store(name, partitions)
	err = c.retry(ctx, func() error {
		topic, err = c.lookupComplete(ctx, name)
		return retriableUnlessPermanent(err)
	})
	return topic, err
}

// lookupComplete is like lookup, but fails if partitions that this process added are missing. Each request may go to a
// different broker, so one complete response does not guarantee the next.
func (c *Client) lookupComplete(ctx context.Context, name string) (Topic, error) {
	topic, err := c.lookup(ctx, name)
	grown, _ := c.grown.Load(name)
	if partitions, _ := grown.(int64); err == nil && topic.Partitions < partitions {
		err = errors.New("metadata does not show all partitions yet")
	}
	return topic, err
}

// factorOf returns a topic's replication factor in the snapshot, and at least 1.
func (c *Client) factorOf(name string) int64 {
	if snapshot := c.cachedSnapshot(); snapshot != nil {
		return max(1, snapshot.Topics[name].ReplicationFactor)
	}
	return 1
}

// Change alters a topic's settings incrementally and reads them back. It returns a [*NotStoredError] if the cluster
// stores different values, and an [*UnverifiedError] if they cannot be read. Brokers lag slightly behind the
// controller, so old values are polled for up to the request timeout.
func (c *Client) Change(ctx context.Context, name string, change topicconfig.Change) error {
	err := c.write(ctx, 1, func(ctx context.Context) error { return c.sendChange(ctx, name, change, false) })
	if err != nil {
		return err
	}

	ctx, cancel := c.withTimeout(ctx, c.config.RequestTimeout)
	defer cancel()

	var lost *NotStoredError
	err = c.retry(ctx, func() error {
		entries, err := c.describeTopic(ctx, name)
		if err != nil {
			return retriableUnlessPermanent(err)
		}

		if lost = verifyStored(name, change, entries); lost != nil {
			return retriable(lost)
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

// verifyStored compares a topic's settings with a change, and returns nil if the whole change was stored. Sensitive
// settings have no visible value and are skipped.
func verifyStored(name string, change topicconfig.Change, entries map[string]Entry) *NotStoredError {
	var lost *NotStoredError
	note := func(key string, wanted *string) {
		if lost != nil {
			lost.More++
			return
		}

		lost = &NotStoredError{Topic: name, Key: key, Wanted: wanted}
		if entry, ok := entries[key]; ok && entry.HasValue {
			lost.Actual = &entry.Value
		}
	}

	for _, key := range slices.Sorted(maps.Keys(change.Set)) {
		wanted, entry := change.Set[key], entries[key]
		if slices.Contains(topicconfig.DeleteOnDisableKeys(), key) {
			continue // a one-time flag that some services do not report afterwards
		}

		stored := entry.Override && topicconfig.Equal(key, wanted, entry.Value)
		if !stored && !entry.Sensitive && !entry.HidesOverride(key, wanted) {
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
