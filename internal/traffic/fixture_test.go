// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

const hour, day int64 = 3_600_000, 24 * 3_600_000

// yearAhead is the age of a record that is dated a year ahead.
const yearAhead = -365 * 24

// ages are the records of a partition in the order of their offsets, each as its age in hours.
type ages []float64

// daily returns evenly spaced records for each day, which is given with the latest first.
func daily(counts ...int) (all ages) {
	for daysAgo, count := range slices.Backward(counts) {
		for i := range count {
			all = append(all, float64(24*(daysAgo+1))-24*float64(i)/float64(count))
		}
	}
	return all
}

// hourly returns evenly spaced records that were written between two times, which are given in hours ago.
func hourly(perHour, from, until float64) (all ages) {
	for left := perHour * from; left > perHour*until; left-- {
		all = append(all, left/perHour)
	}
	return all
}

// latest returns the last records of a partition that gets 10 records an hour, or 240 a day.
func latest(count int) ages { return hourly(10, float64(count)/10, 0) }

// burst returns records that all have the same age.
func burst(count int, age float64) ages { return slices.Repeat(ages{age}, count) }

// one returns a single partition that has all the records, in the given order.
func one(records ...ages) []ages { return []ages{slices.Concat(records...)} }

// with inserts a record with any age at the time when the others were writtenAgo hours old.
func (a ages) with(age, writtenAgo float64) ages {
	return slices.Insert(slices.Clone(a), slices.IndexFunc(a, func(own float64) bool { return own <= writtenAgo }), age)
}

// cluster has topics whose records each have one byte, and stands in for their leaders.
type cluster struct {
	partitions []ages
	// deleted is the number of records before the first of each partition.
	deleted   int64
	isUndated bool
	settings  topicconfig.Settings
	fails     func(traffic.Lookup, measurement.Partition) bool
	cleanup   retention.Cleanup
	// remote is the number of records at the start of each partition that are only in the remote tier.
	remote map[int32]int64
	// sizes, if set, replaces the sizes that the brokers report for the partitions.
	sizes map[int32]int64

	searches map[string]int // by topic
}

func (c *cluster) LookUp(lookup traffic.Lookup, all []measurement.Partition) map[measurement.Partition]traffic.Result {
	results := map[measurement.Partition]traffic.Result{}
	for _, id := range all {
		if lookup.Position >= traffic.Oldest {
			c.searches[id.Topic]++
		}

		results[id] = c.find(lookup, c.partitions[id.ID], c.remote[id.ID])
		if c.fails != nil && c.fails(lookup, id) {
			results[id] = traffic.Result{Err: errors.New("no result")}
		}
	}
	return results
}

func (c *cluster) find(lookup traffic.Lookup, records ages, remote int64) traffic.Result {
	var i int
	switch lookup.Position {
	case traffic.LogStart:
		return traffic.Result{IsFound: true, Offset: c.deleted}
	case traffic.LocalStart, traffic.RemoteEnd:
		return traffic.Result{IsFound: true, Offset: c.deleted + remote}
	case traffic.LogEnd:
		return traffic.Result{IsFound: true, Offset: c.deleted + int64(len(records))}
	case traffic.Newest:
		i = slices.Index(records, slices.Min(append(ages{1e9}, records[remote:]...)))
	case traffic.Since:
		i = slices.IndexFunc(records, func(age float64) bool { return age*float64(hour) <= float64(lookup.AgeMs) })
	case traffic.Oldest:
	}

	if i < 0 || len(records) == 0 || c.isUndated {
		return traffic.Result{}
	}
	return traffic.Result{IsFound: true, Offset: c.deleted + int64(i), AgeMs: int64(records[i] * float64(hour))}
}

func (c *cluster) topic(name string) traffic.Topic {
	stored := measurement.Stored{Partitions: map[int32]int64{}}
	for id, records := range c.partitions {
		stored.Partitions[int32(id)] = int64(len(records)) - c.remote[int32(id)]
	}
	if c.sizes != nil {
		stored.Partitions = c.sizes
	}
	for _, size := range stored.Partitions {
		stored.ReplicaBytes += size
	}

	return traffic.Topic{
		Name: name, Partitions: int64(len(c.partitions)), IsTiered: c.settings.IsTiered(), Stored: stored,
		RetentionMs: c.bounds().RetentionMs, RetentionBytes: c.bounds().RetentionBytes,
		IsCompacted: c.bounds().Compacts,
	}
}

// readOffsets reads some copies of the topic.
func (c *cluster) readOffsets(copies int) measurement.Logs {
	var topics []traffic.Topic
	for i := range copies {
		topics = append(topics, c.topic(fmt.Sprint("t", i)))
	}

	c.searches = map[string]int{}
	return traffic.ReadOffsets(c, topics)
}

func (c *cluster) bounds() plan.Bounds {
	state := plan.State{Partitions: int64(len(c.partitions)), Settings: c.settings.Over(topicconfig.KafkaDefaults())}
	state.Overrides = c.settings

	bounds := new(plan.Cluster).BoundsOf(state)
	bounds.Cleanup = c.cleanup
	return bounds
}

func (c *cluster) log() traffic.Log {
	return traffic.Log{Bounds: c.bounds(), Stored: c.topic("").Stored, Offsets: c.readOffsets(1)["t0"]}
}

func (c *cluster) rates() traffic.Estimates { return c.log().Rates(c.bounds().RetentionMs) }

// failing makes one lookup fail in the first partition.
func failing(position traffic.Position, ageMs int64) func(traffic.Lookup, measurement.Partition) bool {
	return func(lookup traffic.Lookup, id measurement.Partition) bool {
		return id.ID == 0 && lookup.Position == position && lookup.AgeMs == ageMs
	}
}

// timedOut fails the lookups that only refine a rate.
func timedOut(lookup traffic.Lookup, _ measurement.Partition) bool { return lookup.IsOptional }

func keeping(hours int64) topicconfig.Settings {
	return topicconfig.Settings{"retention.ms": fmt.Sprint(max(hours*hour, -1))}
}

func keepingLocally(hours int64) topicconfig.Settings {
	return topicconfig.Settings{"local.retention.ms": fmt.Sprint(hours * hour)}.Over(tiered)
}

func keepingBytes(bytes int64) topicconfig.Settings {
	return topicconfig.Settings{"retention.ms": "-1", "retention.bytes": fmt.Sprint(bytes)}
}

var compactDelete = topicconfig.Settings{"cleanup.policy": "compact,delete"}

var tiered = topicconfig.Settings{"remote.storage.enable": "true", "retention.ms": "-1", "local.retention.ms": "1"}
