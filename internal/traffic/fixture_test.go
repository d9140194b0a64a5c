// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

const hour, day int64 = 3_600_000, 24 * 3_600_000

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

	searches map[string]int // by topic
}

func (c *cluster) LookUp(lookup traffic.Lookup, all []measurement.Partition) map[measurement.Partition]traffic.Result {
	results := map[measurement.Partition]traffic.Result{}
	for _, id := range all {
		if lookup.Position >= traffic.Oldest {
			c.searches[id.Topic]++
		}

		results[id] = c.find(lookup, c.partitions[id.ID])
		if c.fails != nil && c.fails(lookup, id) {
			results[id] = traffic.Result{Err: errors.New("no result")}
		}
	}
	return results
}

func (c *cluster) find(lookup traffic.Lookup, records ages) traffic.Result {
	var i int
	switch lookup.Position {
	case traffic.LogStart, traffic.LocalStart, traffic.RemoteEnd:
		return traffic.Result{IsFound: true, Offset: c.deleted}
	case traffic.LogEnd:
		return traffic.Result{IsFound: true, Offset: c.deleted + int64(len(records))}
	case traffic.Newest:
		i = slices.Index(records, slices.Min(append(ages{1e9}, records...)))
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
		stored.Partitions[int32(id)] = int64(len(records))
		stored.ReplicaBytes += int64(len(records))
	}
	return traffic.Topic{
		Name: name, Partitions: int64(len(c.partitions)), IsTiered: c.settings.IsTiered(), Stored: stored,
		RetentionMs: c.bounds().RetentionMs, RetentionBytes: c.bounds().RetentionBytes,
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
	return new(plan.Cluster).BoundsOf(state)
}

func (c *cluster) log() traffic.Log {
	return traffic.Log{Bounds: c.bounds(), Stored: c.topic("").Stored, Offsets: c.readOffsets(1)["t0"]}
}

func keeping(hours int64) topicconfig.Settings {
	return topicconfig.Settings{"retention.ms": fmt.Sprint(max(hours*hour, -1))}
}

var tiered = topicconfig.Settings{"remote.storage.enable": "true", "retention.ms": "-1", "local.retention.ms": "1"}
