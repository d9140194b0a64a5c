// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// This is the example at the top of added_partitions.go. Its segments are too small to matter.
func TestAddedPartitions_Example(t *testing.T) {
	t.Parallel()
	const old, stays, added, arrives = 720*4 + 10*2, 1450, 10 * 2, 365 * 2
	const leaves = (old - stays) / 2

	for _, test := range []struct {
		name    string
		brokers []int // of the old and the added partition
		want    int64 // MiB on broker 0
	}{
		{"the old partition alone", []int{0, 1}, old},
		{"the added partition alone", []int{1, 0}, added + arrives},
		{"both on one disk", []int{0, 0}, old + added + arrives - leaves},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := roomy().withLogs(topic(2, 1, 730*day, unlimited, "segment.bytes=1024"), test.brokers,
				steadyFor(730, old, 2), steadyFor(10, added, 2))

			if got := f.health(measured).Brokers[0].ExpectedBytes / mib; got != test.want {
				t.Errorf("%d MiB count, want %d", got, test.want)
			}
		})
	}
}

// The topic has got 10 MiB a day for 20 days. Ten days ago, a second partition took over half of that.
func TestBooking_TrafficCountsOnceAfterPartitionsWereAdded(t *testing.T) {
	t.Parallel()
	has := func(state plan.State, load int64) *fixture {
		f := roomy()
		state.Partitions = 2
		f.Topics["t"] = state
		for id, stored := range []int64{150*mib + load, 50 * mib} {
			f.addPartition("t", []int{id}, stored, measurement.Offsets{
				Recent: stored - 35*mib, End: stored, RecentAgeMs: 7 * day, OldestAgeMs: 20 * day >> id,
			})
		}
		return f
	}

	// The first partition has earlier records in the remote tier, and a tiered log shows no age.
	tiered := has(tieredFor(20), 0)
	tiered.Offsets["t"] = []measurement.Offsets{
		{LocalStart: 50 * mib, Recent: 165 * mib, End: 200 * mib, RecentAgeMs: 7 * day},
		{Recent: 15 * mib, End: 50 * mib, RecentAgeMs: 7 * day},
	}

	// A third partition has a single record, because hardly any key belongs to it.
	withStray := func(position int, ageMs int64, others []measurement.Offsets) *fixture {
		f := roomy()
		f.Topics["t"] = timed(20)
		single := measurement.Offsets{Recent: 1, End: 1, OldestAgeMs: ageMs}
		for id, at := range slices.Insert(others, position, single) {
			f.addPartition("t", []int{id}, at.End-at.Start, at)
		}
		return f
	}
	stray := withStray(0, 8*day, has(timed(20), 0).Offsets["t"])

	compacted := change("t", topic(2, 1, 20*day, unlimited, "cleanup.policy=compact",
		"min.compaction.lag.ms=3456000000"), 0)
	same, longer := unchanged("t", 0), change("t", topic(2, 1, 370*day, unlimited), 0)

	expectRules(t, []ruleCase{
		{"the retention is filled", has(timed(20), 0), measured, same, passes, 20*10 + 2*2},
		{"the local retention is filled", tiered, measured, same, passes, 20*10 + 2*2},
		{"half of the retention is filled", has(timed(40), 0), measured, same, passes, 40*10 + 2*2},
		{"nothing expires for three years", has(timed(1095), 0), measured, same, passes, (20 + 365) * 10},
		{"a year becomes 370 days", has(timed(365), 0), measured, longer, passes, 370*10 + 2*4},
		{"the first partition has one stray record", stray, measured, same, passes, 20*10 + 2*2},
		{"a compaction lag of 40 days takes over", has(timed(20), 0), measured, compacted, unknown, 40*10 + 2*4},
		{"nothing expires", has(topic(2, 1, unlimited, unlimited), 0), measured, same, passes, (20 + 365) * 10},

		// The size peaks before the load expires, when only the first partition has half a segment of expired records.
		{"the topic began with a load", has(timed(40), 100*mib), measured, same, passes, 100 + 40*10 + 2},
	})

	// Records expire already. The oldest are 18 days old, and make up for the weekend before them.
	paused := has(timed(20), 0)
	paused.Offsets["t"][0] = measurement.Offsets{
		Start: mib, LocalStart: mib, Recent: 116 * mib, End: 151 * mib, RecentAgeMs: 7 * day, OldestAgeMs: 18 * day,
	}
	ledger, _ := withStray(1, 18*day, paused.Offsets["t"]).plan(measured)
	if _, counted := ledger.Totals(); counted.Int64() < 204*mib || counted.Int64() > 204*mib*105/100 {
		t.Errorf("after a weekend, %d MiB count, want 204 and at most 5%% more", counted.Int64()/mib)
	}
}

// withLogs adds the topic "t", whose partitions have these offsets and are on these brokers. A record is one byte.
func (f *fixture) withLogs(state plan.State, brokers []int, logs ...measurement.Offsets) *fixture {
	f.Topics["t"] = state
	for id, at := range logs {
		f.addPartition("t", []int{brokers[id]}, at.End-at.Start, at)
	}
	return f
}

// steadyFor is a log of some size and age that has got perDay MiB on each day of the last week.
func steadyFor(days, mebibytes, perDay int64) measurement.Offsets {
	return measurement.Offsets{
		Recent: (mebibytes - 7*perDay) * mib, End: mebibytes * mib, RecentAgeMs: 7 * day, OldestAgeMs: days * day,
	}
}

// The topic gets 48 MiB a day for each of its three old partitions, and keeps two days. It went to six partitions 20
// hours ago, and the plan keeps 30 days.
func TestBooking_FirstDayOfAddedPartitions(t *testing.T) {
	t.Parallel()
	logOf := func(hours, perHour, lastDay, earlier int64) measurement.Offsets {
		return measurement.Offsets{
			End: (lastDay + earlier) * mib, RecentAgeMs: hours * hour, OldestAgeMs: hours * hour,
			Days: []int64{lastDay * mib, earlier * mib}, Hours: slices.Repeat([]int64{perHour * mib}, 3),
		}
	}
	has := func(old, added measurement.Offsets) *fixture {
		return roomy().
			withLogs(topic(6, 1, 2*day, unlimited), []int{0, 1, 2, 0, 1, 2}, old, old, old, added, added, added)
	}
	sharing := has(logOf(48, 1, 4*2+20, 48), logOf(20, 1, 20, 0))
	loaded := has(logOf(36, 2, 48, 24), logOf(20, 0, 500, 0))

	const month = 3*30*48 + 6*4
	filling := func(percent int64) storagelimit.Settings { return measuredBudgetOf(month * 100 / percent) }
	longer := change("t", topic(6, 1, 30*day, unlimited), 0)

	expectRules(t, []ruleCase{
		{"80% of the capacity", sharing, filling(80), longer, passes, month},
		{"95% of the capacity", sharing, filling(95), longer, rejected, month},
		{"130% of the capacity", sharing, filling(130), longer, rejected, month},
		{"the added partitions only got a load", loaded, measured, longer, passes, 3 * (30*48 + 4 + 500)},
	})
}

// An old partition got 2 MiB a day, and gets 1 MiB once the number of partitions has doubled.
func TestBooking_OldPartitionsOnlyLoseWhatExpiresWithinAYear(t *testing.T) {
	t.Parallel()
	kept := func(partitions, days int64) plan.State { return topic(partitions, 1, days*day, unlimited) }
	firstDisk := func(mebibytes int64) *fixture { return roomy().resize(0, mebibytes*mib, 0) }

	// The partitions were added ten days ago, and broker 0 has one old and two added ones. In a year, they store
	// 355 × 2 + 375 and 2 × 375 MiB. With the 74 MiB of the new topic, that is 1,909 MiB.
	uneven := func(percent int64) *fixture {
		old, added := steadyFor(730, 720*2+10, 1), steadyFor(10, 10, 1)
		return firstDisk(1909*100/percent).
			withLogs(kept(6, 730), []int{0, 1, 2, 0, 0, 1}, old, old, old, added, added, added)
	}
	another := change("new", timed(7), mibPerDay(10))

	// The provider assumes that the stored records are spread evenly over their age, which counts 8 MiB too much.
	const twoYears = 3*(730*2+2) + 8

	// In a year, the old partition still has 35 days from before the plan.
	full := roomy().aged("t", kept(1, 400), 2*mib, 400*day)
	doubled := change("t", kept(2, 400), 0)

	// With the longer retention, the old partition grows for 200 days, to 89% of its disk, and only then shrinks.
	halfFull := firstDisk(680).aged("t", kept(1, 200), 2*mib, 200*day)

	// The old partition stays at its size limit for weeks, although 70 days of its new traffic are less.
	limited := func(partitions int64) plan.State { return topic(partitions, 1, 70*day, 100*mib) }
	capped := roomy().aged("t", limited(1), 2*mib, 50*day)

	expectRules(t, []ruleCase{
		{"a disk reaches 90%", uneven(90), measured, another, rejected, twoYears + 3*74},
		{"a disk reaches 78%", uneven(78), measured, another, passes, twoYears + 3*74},
		{"400 days fill 68% of a budget", full, measuredBudgetOf(1190), doubled, passes, 35*2 + 365 + 2 + 365},
		{"the retention rises beyond a year too", halfFull, measured, doubled, rejected, 200*2 + 200 + 4 + 365},
		{"the topic is at its size limit", capped, measured, change("t", limited(2), 0), passes, 100 + 2 + 70 + 4},
	})
}
