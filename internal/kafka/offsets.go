// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
)

// Offsets returns the offsets of all partitions, by topic. They are read once per process, with a few requests to each
// broker. A topic is omitted if any of its offsets is missing.
func (u *Usage) Offsets(ctx context.Context) map[string][]measurement.Offsets {
	snapshot, err := u.cluster.Snapshot(ctx)
	if err != nil {
		return nil
	}

	offsets, _ := u.offsets.get(func() (map[string][]measurement.Offsets, error) {
		var local, tiered []string
		for name, topic := range snapshot.Topics {
			if topic.Effective().IsTiered() {
				tiered = append(tiered, name)
			} else {
				local = append(local, name)
			}
		}

		// A search by timestamp can fetch remote segments, which must not use up the time of the other topics.
		offsets := u.readOffsets(ctx, measurement.RecentMs, false, local)
		maps.Copy(offsets, u.readOffsets(ctx, measurement.RecentMs, true, tiered))

		u.conn.kgo.PurgeTopicsFromClient(snapshot.TopicNames()...) // franz-go would keep 2 KiB of metadata for each
		return offsets, ctx.Err()
	})
	return offsets
}

// OffsetsOf returns the offsets of one topic, by partition. Recent is the first record that is younger than ageMs.
func (u *Usage) OffsetsOf(ctx context.Context, topic string, ageMs int64, tiered bool) []measurement.Offsets {
	return u.readOffsets(ctx, ageMs, tiered, []string{topic})[topic]
}

// offsetLists are the responses from which offsets are assembled. A failed request shows as missing partitions.
type offsetLists struct {
	nowMs                                     int64
	start, localStart, remoteEnd, recent, end kadm.ListedOffsets
	hasLocalStart, hasRemoteEnd               bool
}

func (u *Usage) readOffsets(
	ctx context.Context, ageMs int64, tiered bool, topics []string,
) map[string][]measurement.Offsets {
	offsets := map[string][]measurement.Offsets{}
	if len(topics) == 0 {
		return offsets // kadm would list all topics
	}

	lists := u.listOffsets(ctx, ageMs, tiered, topics)
	for topic, partitions := range lists.end {
		for _, id := range slices.Sorted(maps.Keys(partitions)) {
			partition, complete := lists.partition(topic, id)
			if !complete {
				delete(offsets, topic)
				break
			}
			offsets[topic] = append(offsets[topic], partition)
		}
	}
	return offsets
}

func (u *Usage) listOffsets(ctx context.Context, ageMs int64, tiered bool, topics []string) offsetLists {
	lists := offsetLists{nowMs: time.Now().UnixMilli(), hasLocalStart: tiered}
	if tiered {
		// Kafka before 3.9 (KIP-1005) takes the request for a search by timestamp, which fetches remote segments.
		capabilities, err := u.cluster.Capabilities(ctx)
		lists.hasRemoteEnd = err == nil && capabilities.Version.AtLeast(3, 9)
	}

	admin := kadm.NewClient(u.conn.kgo)
	first, cancel := u.conn.withTimeout(ctx, u.conn.config.RequestTimeout/3)
	defer cancel()

	var requests sync.WaitGroup
	requests.Go(func() { lists.recent, _ = admin.ListOffsetsAfterMilli(first, max(0, lists.nowMs-ageMs), topics...) })
	requests.Go(func() { lists.end, _ = admin.ListEndOffsets(first, topics...) })
	if lists.hasLocalStart {
		requests.Go(func() { lists.localStart, _ = admin.ListLocalLogStartOffsets(first, topics...) })
	}
	if lists.hasRemoteEnd {
		requests.Go(func() { lists.remoteEnd, _ = admin.ListLatestRemoteOffsets(first, topics...) })
	}
	requests.Wait()

	// Start offsets come last, or records that Kafka deletes meanwhile would look old and lower the rate. They get a
	// new deadline, because one unresponsive leader uses up the first.
	last, cancel := u.conn.withTimeout(ctx, u.conn.config.RequestTimeout/3)
	defer cancel()
	lists.start, _ = admin.ListStartOffsets(last, topics...)
	return lists
}

func (l offsetLists) partition(topic string, id int32) (p measurement.Offsets, complete bool) {
	complete = true
	read := func(from kadm.ListedOffsets) int64 {
		listed, found := from.Lookup(topic, id)
		if errors.Is(listed.Err, kerr.UnsupportedVersion) {
			return 0
		}
		complete = complete && found && listed.Err == nil
		return listed.Offset
	}

	// Records can be appended or deleted between the requests.
	p.End = read(l.end)
	p.Recent = min(read(l.recent), p.End)
	p.Start = min(read(l.start), p.Recent)
	p.RecentAgeMs = l.nowMs - l.recent[topic][id].Timestamp

	// Brokers that do not know these offsets search by timestamp instead, and return -1 for an empty partition.
	p.LocalStart = p.Start
	if l.hasLocalStart {
		p.LocalStart = min(max(read(l.localStart), p.Start), p.End)
	}
	p.RemoteEnd = p.LocalStart
	if l.hasRemoteEnd {
		p.RemoteEnd = max(read(l.remoteEnd), p.LocalStart)
	}
	return p, complete
}
