// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// NewTopic is a topic to create.
type NewTopic struct {
	Name string
	// Partitions and ReplicationFactor are -1 to use the cluster's defaults.
	Partitions, ReplicationFactor int64
	// Settings are the topic's overrides.
	Settings topicconfig.Settings
}

// Create creates a topic and waits until it is visible or ctx ends. If the snapshot has a topic of that name, Create
// sends nothing and returns an error that matches [IsTopicExists]. If ctx ends while the name is blocked by a deletion,
// the error is [ErrDeletionPending].
//
// If the topic was created despite an error, Create returns both, and the caller must record the topic. A
// [*NotVisibleError] means that it cannot be read yet, and a [*NotStoredError] that it differs from the request.
// [ErrCreatorUnknown] means that someone else may have created the same topic at the same moment.
func (t *Topics) Create(ctx context.Context, spec NewTopic) (Topic, error) {
	if t.cluster.Exists(spec.Name) {
		return Topic{}, fmt.Errorf("creating topic %q: %w", spec.Name, kerr.TopicAlreadyExists)
	}

	t.startWatch(ctx)
	first := time.Now()
	created, uncertain, err := t.createWhenNameIsFree(ctx, spec)
	if err != nil && uncertain {
		if t.conn.HasLostCreationSince(first) { // the controller may have committed it just before a full outage
			_ = t.conn.Retry(ctx, func() error {
				_, away := t.conn.liveBrokers(ctx)
				return retriableUnlessPermanent(away)
			})
		}
		if found, ok := t.findCreated(ctx, spec, err); ok {
			t.cluster.created.Store(spec.Name, found.ID)
			return found, ErrCreatorUnknown
		}
	}
	if err != nil {
		return Topic{}, err
	}

	t.cluster.created.Store(spec.Name, created.ID)
	if _, err = t.awaitPartitions(ctx, spec.Name, created.Partitions); err == nil && created.Entries == nil {
		var read Topic
		if read, err = t.cluster.Reread(ctx, spec.Name); err == nil {
			created = read
		}
	}
	if err != nil {
		return created, &NotVisibleError{Topic: spec.Name, Cause: err}
	}

	return created, verifyCreated(spec, created)
}

// createWhenNameIsFree sends the creation, and repeats it while a deletion of the same name is pending. With ZooKeeper,
// a deleted topic leaves the metadata immediately but blocks its name until all replicas are gone
// (AdminZkClient.validateTopicCreate, Apache Kafka 2.8). uncertain reports that an attempt may have succeeded despite
// the error.
func (t *Topics) createWhenNameIsFree(ctx context.Context, spec NewTopic) (created Topic, uncertain bool, err error) {
	send := func(ctx context.Context) (err error) {
		began := time.Now()
		created, err = t.conn.sendCreate(ctx, spec, false)
		if IsThrottled(err) { // this request created nothing, but the broker may yet execute an abandoned one
			uncertain = uncertain || t.conn.HasLostCreationSince(began)
			return err
		}

		uncertain = err != nil && (uncertain || IsUndecided(err) || t.mayHaveRepeated(ctx, began))
		return err
	}

	err = t.conn.Retry(ctx, func() error {
		err := t.writer.write(ctx, spec.ReplicationFactor, send)
		if IsTopicExists(err) && t.isMissingFromAnyBroker(context.WithoutCancel(ctx), spec.Name) {
			return conn.Retriable(ErrDeletionPending)
		}
		return err
	})

	return created, uncertain, err
}

// isMissingFromAnyBroker asks all brokers, because one that lags behind still lists a deleted topic.
func (t *Topics) isMissingFromAnyBroker(ctx context.Context, name string) bool {
	for _, response := range t.cluster.metadataByBroker(ctx, []kmsg.MetadataRequestTopic{{Topic: &name}}) {
		if len(response.Topics) == 1 && response.Topics[0].ErrorCode == kerr.UnknownTopicOrPartition.Code {
			return true
		}
	}

	return false
}

// findCreated looks for the topic that an unacknowledged request created. The topic must be newer than the snapshot and
// have exactly the requested partitions, replicas and overrides; any other topic belongs to someone else. It uses its
// own timeout because it also runs after ctx has ended.
func (t *Topics) findCreated(ctx context.Context, spec NewTopic, rejection error) (Topic, bool) {
	snapshot := t.cluster.cachedSnapshot()
	if snapshot == nil {
		return Topic{}, false
	}

	ctx, cancel := t.conn.WithRequestTimeout(context.WithoutCancel(ctx))
	defer cancel()

	var found Topic
	err := t.conn.Retry(ctx, func() (err error) {
		found, err = t.cluster.Reread(ctx, spec.Name)
		if IsUnknownTopic(err) && !IsTopicExists(rejection) {
			return err // after TOPIC_ALREADY_EXISTS, in contrast, this broker merely lags
		}
		return retriableUnlessPermanent(err)
	})

	old := snapshot.Topics[spec.Name].ID
	if existedBefore := old != "" && old == found.ID; err != nil || existedBefore {
		return Topic{}, false
	}
	if spec.Partitions < 0 {
		spec.Partitions = snapshot.Defaults.Partitions
	}

	spec.ReplicationFactor = t.writer.factorOrDefault(spec.ReplicationFactor)
	return found, verifyCreated(spec, found) == nil && topicconfig.Diff(spec.Settings, found.Overrides()).Empty()
}

// verifyCreated compares a new topic with the request, ignoring values that were left to the cluster.
func verifyCreated(spec NewTopic, created Topic) error {
	for _, count := range []struct {
		what        string
		spec, found int64
	}{
		{"partitions", spec.Partitions, created.Partitions},
		{"replication factor", spec.ReplicationFactor, created.ReplicationFactor},
	} {
		if count.spec > 0 && count.spec != count.found {
			wanted, actual := strconv.FormatInt(count.spec, 10), strconv.FormatInt(count.found, 10)
			return &NotStoredError{Topic: spec.Name, Key: count.what, Wanted: &wanted, Actual: &actual}
		}
	}

	if lost := verifyStored(spec.Name, topicconfig.Alteration{Set: spec.Settings}, created.Entries); lost != nil {
		return lost
	}

	return nil
}
