// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Topics creates, changes and deletes topics, and validates those changes.
type Topics struct {
	conn        *connection
	cluster     *ClusterReader
	writer      *writer
	replicas    *Replicas
	permissions *Permissions

	controller controllerWatch
}

// ValidateCreate validates [Topics.Create] without changing anything. It also fails if the new topic would be
// unreadable.
func (t *Topics) ValidateCreate(ctx context.Context, topic NewTopic) error {
	return t.writer.validate(ctx, topic.ReplicationFactor, func(ctx context.Context) error {
		if _, err := t.conn.sendCreate(ctx, topic, true); err != nil {
			return err
		}

		if all, err := t.permissions.MayDescribeAll(ctx, ""); all || err != nil {
			return err
		}
		return t.permissions.mayDescribe(ctx, topic.Name)
	})
}

// ValidatePartitions validates [Topics.SetPartitions] without changing anything.
func (t *Topics) ValidatePartitions(ctx context.Context, name string, total int64) error {
	return t.writer.validate(ctx, t.writer.factorOf(name), func(ctx context.Context) error {
		if reassigning, _ := t.replicas.Reassignments(ctx); len(reassigning[name]) > 0 {
			return &ReassigningError{Topic: name, Reassignments: reassigning[name]}
		}
		return t.conn.sendPartitions(ctx, name, total, true)
	})
}

// ValidateChange validates [Topics.Change] without changing anything.
func (t *Topics) ValidateChange(ctx context.Context, name string, change topicconfig.Alteration) error {
	return t.writer.validate(ctx, 1, func(ctx context.Context) error {
		return t.conn.sendChange(ctx, name, change, true)
	})
}

// Delete deletes a topic and waits until it leaves the metadata or ctx ends. A missing topic is not an error.
//
// The request names the topic ID, so that one which arrives late cannot delete a newer topic of the same name. id is
// empty if the cluster has no topic IDs.
func (t *Topics) Delete(ctx context.Context, name, id string) error {
	err := t.writer.write(ctx, 1, func(ctx context.Context) error { return t.conn.sendDelete(ctx, name, id) })
	if err != nil && !IsUnknownTopic(err) {
		return err
	}

	t.cluster.deleted.Store(name, true)
	t.cluster.created.Delete(name)
	return t.conn.Retry(ctx, func() error {
		topic, err := t.conn.lookup(ctx, name)
		switch {
		case IsUnknownTopic(err), err == nil && id != "" && topic.ID != id:
			return nil
		case err == nil:
			return conn.Retriable(errors.New("metadata still shows the topic"))
		}
		return retriableUnlessPermanent(err)
	})
}

// SetPartitions increases the partition count to total and waits until all partitions are visible or ctx ends. It fails
// during a reassignment of the topic: Kafka gives new partitions as many replicas as the first partition, which then
// has both its old and its new replicas.
func (t *Topics) SetPartitions(ctx context.Context, name string, total int64) error {
	reassigning, _ := t.replicas.listReassignments(ctx) // the principal may lack permission to list them
	if len(reassigning[name]) > 0 {
		return &ReassigningError{Topic: name, Reassignments: reassigning[name]}
	}

	err := t.writer.write(ctx, t.writer.factorOf(name), func(ctx context.Context) error {
		return t.conn.sendPartitions(ctx, name, total, false)
	})

	if errors.Is(err, kerr.InvalidPartitions) {
		// Kafka also returns this error if the topic already has that many partitions, as it does when the request is
		// retried after a lost response.
		bounded, cancel := t.conn.WithRequestTimeout(ctx)
		defer cancel()
		if topic, late := t.awaitPartitions(bounded, name, total); late == nil && topic.Partitions == total {
			return nil
		}
	}
	if err != nil {
		return err
	}

	_, err = t.awaitPartitions(ctx, name, total)
	return err
}

// awaitPartitions waits until the metadata shows at least the given number of partitions.
func (t *Topics) awaitPartitions(ctx context.Context, name string, partitions int64) (topic Topic, err error) {
	t.cluster.grown.Store(name, partitions)
	err = t.conn.Retry(ctx, func() error {
		topic, err = t.cluster.lookupComplete(ctx, name)
		return retriableUnlessPermanent(err)
	})
	return topic, err
}

// Change alters a topic's settings incrementally and reads them back. It returns a [*NotStoredError] if the cluster
// stores different values, and an [*UnverifiedError] if they cannot be read. Brokers lag slightly behind the
// controller, so old values are polled for up to the request timeout.
func (t *Topics) Change(ctx context.Context, name string, change topicconfig.Alteration) error {
	err := t.writer.writeWith(ctx, skipsQueue, 1, func(ctx context.Context) error {
		return t.conn.sendChange(ctx, name, change, false)
	})
	if err != nil {
		return err
	}

	ctx, cancel := t.conn.WithRequestTimeout(ctx)
	defer cancel()

	var lost *NotStoredError
	err = t.conn.Retry(ctx, func() error {
		entries, err := t.conn.describeTopic(ctx, name)
		if err != nil {
			return retriableUnlessPermanent(err)
		}

		if lost = verifyStored(name, change, entries); lost != nil {
			return conn.Retriable(lost)
		}
		return nil
	})

	switch {
	case err == nil:
		return nil
	case lost != nil && !isCancelled(err): // after an interrupt, the broker may merely lag
		return lost
	}

	return &UnverifiedError{Topic: name, Cause: err}
}

// verifyStored compares a topic's settings with a change, and returns nil if the whole change was stored. Sensitive
// settings have no visible value and are skipped.
func verifyStored(name string, change topicconfig.Alteration, entries map[string]Entry) *NotStoredError {
	var lost *NotStoredError
	note := func(key string, wanted *string) {
		if lost != nil {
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
