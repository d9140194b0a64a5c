// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

func TestReadOffsets_CountsTheDaysOfFewPartitions(t *testing.T) {
	t.Parallel()
	steady, risen := daily(slices.Repeat([]int{24}, 9)...), daily(33, 24, 24, 24, 24, 24, 24, 24)
	localDay := topicconfig.Settings{"local.retention.ms": "86400000"}.Over(tiered)
	localSize := topicconfig.Settings{"local.retention.bytes": "9"}.Over(localDay)
	for name, test := range map[string]struct {
		settings topicconfig.Settings
		records  ages
		searches int
	}{
		// The oldest record, the week and the last three hours of each partition, and six days of some.
		"local":     {nil, steady, 5*4000 + 6*3000},
		"tiered":    {localDay, steady, 4000 + 6*100},
		"compacted": {compactDelete, steady, 5 * 4000},
		// The last hours of a tiered partition are only searched after a rise, and if they are on the brokers.
		"a rise":                  {localDay, risen, 4000 + 9*100},
		"a short local retention": {tiered, risen, 4000 + 6*100},
		"a full local tier":       {localSize, risen, 4000 + 6*100},
		"a quarter more":          {localDay, slices.Concat(steady[:8*24], daily(24*5/4)), 4000 + 6*100},
		"over a quarter more":     {localDay, slices.Concat(steady[:8*24], daily(24*5/4+1)), 4000 + 9*100},
		"new traffic":             {localDay, hourly(1, 6, 0), 4000 + 3*100}, // The week's search settles all days.
	} {
		t.Run(name, func(t *testing.T) {
			c := &cluster{partitions: slices.Repeat([]ages{test.records}, 10), settings: test.settings}
			c.readOffsets(400)

			var searches int
			for _, count := range c.searches {
				searches += count
			}
			if searches != test.searches {
				t.Errorf("%d searches, want %d", searches, test.searches)
			}
		})
	}
}

func TestReadOffsets_AsksNothingThatItKnows(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		cluster  cluster
		searches int
	}{
		"empty":           {cluster{partitions: []ages{nil}}, 0},
		"just created":    {cluster{partitions: []ages{{0.5, 0.1}}}, 1},
		"idle":            {cluster{partitions: []ages{{900, 800}}}, 2},
		"idle and tiered": {cluster{partitions: []ages{{900, 800}}, settings: tiered}, 0},
		"idle and remote": {cluster{partitions: []ages{{900}}, settings: tiered, remote: map[int32]int64{0: 1}}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			if test.cluster.readOffsets(1); test.cluster.searches["t0"] != test.searches {
				t.Errorf("%d searches, want %d", test.cluster.searches["t0"], test.searches)
			}
		})
	}
}

func TestReadOffsets_SkipsDaysAndHoursAfterTheTimeout(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		cluster cluster
		hours   []int64
	}{
		"in time":  {cluster{partitions: one(latest(60)), settings: keepingLocally(24)}, []int64{10, 10, 10}},
		"too late": {cluster{partitions: one(latest(60)), settings: keepingLocally(24), fails: timedOut}, nil},
		"without tiered storage, the last hour is still searched": {
			cluster{partitions: one(latest(60)), fails: timedOut}, []int64{10},
		},
		"the newest record shows empty hours without a search": {
			cluster{partitions: one(hourly(10, 6, 3)), settings: tiered, fails: timedOut}, []int64{0, 0, 0},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got := test.cluster.log().Offsets[0].Hours; !slices.Equal(got, test.hours) {
				t.Errorf("the last hours have %v records, want %v", got, test.hours)
			}
		})
	}
}

// A topic that looked empty could be deleted without a warning.
func TestOffsetsSince_AreMissingIfAnyResultIs(t *testing.T) {
	t.Parallel()
	for name, position := range map[string]traffic.Position{
		"start": traffic.LogStart, "local start": traffic.LocalStart, "end": traffic.LogEnd, "search": traffic.Since,
	} {
		t.Run(name, func(t *testing.T) {
			c := &cluster{partitions: []ages{daily(5, 5), daily(5, 5)}, settings: tiered, searches: map[string]int{}}
			if got := traffic.OffsetsSince(c, c.topic("t"), day); len(got) != 2 || got[1].Recent != 5 {
				t.Fatalf("%+v", got)
			}

			c.fails = func(lookup traffic.Lookup, id measurement.Partition) bool {
				return lookup.Position == position && id.ID == 1
			}
			if got := traffic.OffsetsSince(c, c.topic("t"), day); got != nil {
				t.Errorf("position %d failed, but the offsets are %+v", position, got)
			}
		})
	}
}
