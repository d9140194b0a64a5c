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

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
)

// Offsets returns the offsets of all partitions, by topic. They are read once per process, by a few requests to each
// broker. A topic is left out where a partition does not tell all of them.
func (c *Client) Offsets(ctx context.Context) map[string][]quota.Offsets {
	offsets, _ := c.offsets.get(func() (map[string][]quota.Offsets, error) {
		return c.readOffsets(ctx, quota.RecentMs, true), ctx.Err()
	})
	return offsets
}

// OffsetsOf returns those of one topic, by partition: Recent is the first record that is younger than an age. Only a
// tiered topic has records that are not on the brokers, so three requests to its leaders do for any other.
func (c *Client) OffsetsOf(ctx context.Context, topic string, ageMs int64, tiered bool) []quota.Offsets {
	return c.readOffsets(ctx, ageMs, tiered, topic)[topic]
}

func (c *Client) readOffsets(
	ctx context.Context, ageMs int64, tiered bool, topics ...string,
) map[string][]quota.Offsets {
	first, cancel := c.within(ctx, c.config.RequestTimeout/3)
	defer cancel()
	admin, now := kadm.NewClient(c.kgo), time.Now().UnixMilli()
	recent := func(ctx context.Context, topics ...string) (kadm.ListedOffsets, error) {
		return admin.ListOffsetsAfterMilli(ctx, max(0, now-ageMs), topics...)
	}
	var locals, remotes, recents, ends kadm.ListedOffsets
	lists := map[*kadm.ListedOffsets]func(context.Context, ...string) (kadm.ListedOffsets, error){
		&recents: recent, &ends: admin.ListEndOffsets,
	}
	if tiered {
		lists[&locals], lists[&remotes] = admin.ListLocalLogStartOffsets, admin.ListLatestRemoteOffsets
	}
	var all sync.WaitGroup
	for into, list := range lists {
		all.Go(func() { *into, _ = list(first, topics...) }) // what is missing says so
	}
	all.Wait()
	// Last, or what Kafka deletes meanwhile would seem to be older than the age, and the rate too low.
	last, cancel := c.within(ctx, c.config.RequestTimeout/3) // one silent leader uses up the time of the first
	defer cancel()
	starts, _ := admin.ListStartOffsets(last, topics...)
	offsets := map[string][]quota.Offsets{}
	for topic, partitions := range ends {
		for _, id := range slices.Sorted(maps.Keys(partitions)) {
			complete := true
			// Brokers before Kafka 3.5 know no local start, those before 3.9 no end of the remote tier.
			read := func(from kadm.ListedOffsets, older int64) int64 {
				listed, found := from.Lookup(topic, id)
				if errors.Is(listed.Err, kerr.UnsupportedVersion) {
					return older
				}
				complete = complete && found && listed.Err == nil
				return listed.Offset
			}
			p := quota.Offsets{Start: read(starts, 0), End: read(ends, 0)}
			p.Recent = min(read(recents, 0), p.End) // records may have come since
			p.Start = min(p.Start, p.Recent)        // or gone
			p.LocalStart, p.RemoteEnd = p.Start, p.Start
			if tiered {
				p.LocalStart = read(locals, p.Start)
				p.RemoteEnd = max(read(remotes, 0), p.LocalStart)
			}
			p.RecentAgeMs = now - recents[topic][id].Timestamp
			if !complete {
				delete(offsets, topic)
				break
			}
			offsets[topic] = append(offsets[topic], p)
		}
	}
	return offsets
}
