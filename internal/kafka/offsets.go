// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// Logs returns what could be read of the offsets of all partitions. They are read once per process, with a few requests
// to each broker. Offsets give no rate without sizes, so it returns nil if the disks cannot be read.
func (u *Usage) Logs(ctx context.Context) measurement.Logs {
	disks, err := u.Disks(ctx)
	if err != nil {
		return nil
	}

	logs, _ := u.logs.get(func() (measurement.Logs, error) {
		snapshot := u.cluster.cachedSnapshot()

		var topics []traffic.Topic
		for _, name := range snapshot.TopicNames() {
			topic := trafficTopicOf(snapshot.Topics[name])
			topic.Stored = disks.Topics[name]
			topics = append(topics, topic)
		}

		logs := traffic.ReadOffsets(u.leaders(ctx, snapshot), topics)
		// franz-go would keep 2 KiB of metadata for each topic.
		u.conn.Library().PurgeTopicsFromClient(snapshot.TopicNames()...)
		return logs, ctx.Err()
	})
	return logs
}

// OffsetsOf returns the offsets of one topic of the snapshot by partition, or nil if any is missing. Recent is the
// first record that is younger than ageMs.
func (u *Usage) OffsetsOf(ctx context.Context, topic string, ageMs int64) []measurement.Offsets {
	snapshot, err := u.cluster.Snapshot(ctx)
	if err != nil {
		return nil
	}
	return traffic.OffsetsSince(u.leaders(ctx, snapshot), trafficTopicOf(snapshot.Topics[topic]), ageMs)
}

func trafficTopicOf(topic Topic) traffic.Topic {
	settings := topic.Effective()

	// Settings that cannot be parsed only cost searches.
	policy, _ := settings.Policy()
	rules, _, _ := retention.ReadDiskRules(settings)

	retentionMs, retentionBytes := rules.OnBrokers()
	return traffic.Topic{
		Name: topic.Name, Partitions: topic.Partitions, IsTiered: settings.IsTiered(), IsCompacted: policy.Compact,
		RetentionMs: retentionMs, RetentionBytes: retentionBytes,
	}
}
