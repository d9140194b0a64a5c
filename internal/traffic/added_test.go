// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

func TestAdditions_BeginLaterAndHaveLostNoRecords(t *testing.T) {
	t.Parallel()
	expect := func(name string, c cluster, want ...traffic.Addition) {
		t.Run(name, func(t *testing.T) {
			if got := c.log().Additions(); !slices.Equal(got, want) {
				t.Errorf("%+v, want %+v", got, want)
			}
		})
	}

	old, added := hourly(2, 24+1.5, 0), hourly(2, 24, 0)
	expect("over an hour later", cluster{partitions: []ages{old, added}}, traffic.Addition{First: 1, AgeMs: day})
	expect("an hour later", cluster{partitions: []ages{hourly(2, 24+1, 0), added}})
	expect("a record was deleted", cluster{partitions: []ages{old, added}, deleted: 1})
	expect("unused", cluster{partitions: []ages{old, nil}})
	expect("a leader is missing", cluster{partitions: []ages{old, old, added}, fails: failing(traffic.LogEnd, 0)})

	// The age of a tiered partition is only known up to a week.
	both := []ages{latest(10 * 240), latest(8 * 240)}
	expect("one has left the brokers", cluster{partitions: both, settings: tiered, remote: map[int32]int64{0: 1}},
		traffic.Addition{First: 1, AgeMs: 7 * day})
	expect("both have left", cluster{partitions: both, settings: tiered, remote: map[int32]int64{0: 481, 1: 1}})
}

// The topic got 480 records a day before. Each partition's expected, high and current rates are equal.
func TestRates_CountTrafficOnceAfterPartitionsWereAdded(t *testing.T) {
	t.Parallel()
	expect := func(name string, c cluster, want ...int64) {
		t.Run(name, func(t *testing.T) {
			c.settings = c.settings.Over(keeping(6 * 24))
			for id, got := range c.rates() {
				if got.Expected != want[id] || got.High != want[id] || got.Current != want[id] {
					t.Errorf("partition %d: %+v, want %d", id, got, want[id])
				}
			}
		})
	}
	// split returns a partition that began some hours ago, and an added one. Both got the shared records.
	split := func(began float64, shared ages) []ages {
		return []ages{slices.Concat(hourly(20, began, shared[0]), shared), shared}
	}

	twoDays := split(7*24, daily(240, 240))
	expect("two days ago", cluster{partitions: twoDays}, 480/2, 480/2)
	expect("two days ago, tiered", cluster{partitions: twoDays, settings: tiered}, 480/2, 480/2)
	expect("three hours ago", cluster{partitions: split(7*24, latest(30))}, 480/2, 480/2)
	expect("in a log of one day", cluster{partitions: split(24, latest(60))}, 480/2, 480/2)
	expect("before a weekend", cluster{partitions: split(7*24, daily(24, 24))}, 480-24, 24)
	expect("for additional traffic", cluster{partitions: []ages{hourly(20, 7*24, 0), daily(24, 24)}}, 480, 24)
	expect("twice", cluster{partitions: append(split(7*24, daily(160, 240, 240)), daily(160))}, 480/3, 480/3, 480/3)

	// Without days, only the last three hours show the new shares. Without those, the old partition keeps its average.
	noDays := func(lookup traffic.Lookup, _ measurement.Partition) bool { return lookup.AgeMs == day }
	expect("no days", cluster{partitions: twoDays, fails: noDays}, 480/2, 480/2)
	expect("no days, tiered", cluster{partitions: twoDays, fails: noDays, settings: tiered}, (5*480+2*240)/7, 240)
	expect("no days after a timeout", cluster{partitions: twoDays, fails: timedOut}, (5*480+2*240)/7, 240)
	expect("no days, a pause of two hours", cluster{partitions: split(7*24, hourly(10, 48, 2)), fails: noDays},
		46*10/2, 46*10/2)
	expect("no days, a pause of three hours", cluster{partitions: split(7*24, hourly(10, 48, 3)), fails: noDays},
		(5*480+45*10)/7, 45*10/2)
}
