// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// ruleCase is one change, its verdict, and the whole MiB that all covered topics then count. The sources are
// docs/guides/storage-limit.md and its reference. A full replica has a segment of 4 MiB beyond its retention, and one
// that the plan does not grow has half a segment in that total. The provider adds its own diagnostics about missing
// evidence.
type ruleCase struct {
	name     string
	cluster  *fixture
	settings storagelimit.Settings
	planned  storagelimit.Proposal
	want     string
	counted  int64
}

func expectRules(t *testing.T, cases []ruleCase) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			ledger, problems := c.cluster.plan(c.settings, c.planned)
			if got, _ := verdict(problems); got != c.want || len(problems) > 1 {
				t.Errorf("want only %q, got %+v", c.want, problems)
			}
			if _, counted := ledger.Totals(); counted.Int64()/mib != c.counted {
				t.Errorf("%d MiB count, want %d", counted.Int64()/mib, c.counted)
			}
		})
	}
}

// measuredBudget is like reserved: 765 of 900 MiB may be used.
var measuredBudget = storagelimit.Settings{
	CapacityBytes: 900 * mib, LimitPercent: 85, Enforcement: storagelimit.Error, Accounting: storagelimit.Measured,
}

func measuredBudgetOf(mebibytes int64) storagelimit.Settings {
	settings := measuredBudget
	settings.CapacityBytes = mebibytes * mib
	return settings
}

var tenPartitions = storagelimit.Settings{MaxPartitions: 10, Enforcement: storagelimit.Error}

// roomy has disks that decide nothing.
func roomy() *fixture { return newFixture(3, 100*gib) }

// ofTeam restricts the budget to the topics that begin with "t".
func (f *fixture) ofTeam() *fixture { return f.edit(func(f *fixture) { f.TopicPrefix = "t" }) }

// mibPerDay is the declared rate at which each of three partitions gets just over that much.
func mibPerDay(n int64) int64 { return 3*n*mib/86_400 + 1 }

func raisesRate(to int64) storagelimit.Proposal {
	return storagelimit.Proposal{Topic: "t", DeclaredRate: to, KeepsSettings: true, RaisesRate: true}
}

func tainted(state plan.State) storagelimit.Proposal {
	return storagelimit.Proposal{Topic: "t", States: []plan.State{state}, Replaces: true}
}

func TestBooking_HigherDeclaredRateAtMostWarns(t *testing.T) {
	t.Parallel()
	unused := func(f *fixture) *fixture { return f.with("t", timed(7), 0, 0) }
	almostFull := unused(small().idle("old", timed(7), 290*mib))
	overflowing := small().aged("t", timed(30), 10*mib, 7*day)
	capped := small().aged("t", topic(3, 1, 90*day, 200*mib), 10*mib, 27*day)
	service := small().on(platform.EventStreams).with("t", sized(3, 1, 296), 0, 0)

	expectRules(t, []ruleCase{
		{"it fits", unused(small()), measured, raisesRate(mibPerDay(10)), passes, 3 * (7*10 + 2)},
		{"the disks are almost full", almostFull, measured, raisesRate(mibPerDay(10)), warned, 3 * (290 + 7*10 + 2)},
		{"it exceeds a reserved budget", unused(roomy()), reserved, raisesRate(mibPerDay(40)), warned, 3 * (7*40 + 2)},
		{"it is below the measured rate", overflowing, measured, raisesRate(mibPerDay(5)), passes, 3 * (30*10 + 2)},
		{"the size limit has just been lowered", capped, measured, raisesRate(mibPerDay(11)), passes, 3 * 27 * 10},
		{"Event Streams counts no rates", service, reserved, raisesRate(mibPerDay(10)), passes, 3 * (296 + 4)},
	})
}

// The new topic needs 7 × 10 + 4 = 74 MiB in each of its three partitions, so it does not fit beside 3 × 200 MiB.
func TestBooking_WhichTopicsABudgetCounts(t *testing.T) {
	t.Parallel()
	beside := func(name string) *fixture { return roomy().idle(name, timed(7), 200*mib) }
	hidden := beside("other").edit(func(f *fixture) { f.Topics, f.Offsets = nil, nil })
	reservesADisk := small().ofTeam().with("other", sized(3, 1, 280), 0, 0)
	planned := change("t", timed(7), mibPerDay(10))

	expectRules(t, []ruleCase{
		{"a topic that cannot be described", hidden, measuredBudget, planned, rejected, 3 * (200 + 74)},
		{
			"a broker still has a deleted topic of that name",
			hidden, reserved, change("other", sized(1, 1, 896), 0), rejected, 896 + 4,
		},
		{"another team's topic", beside("other").ofTeam(), measuredBudget, planned, passes, 3 * 74},
		{"another team's reservation", reservesADisk, reserved, planned, passes, 3 * 74},
		{"an internal topic, measured", beside("__log"), measuredBudget, planned, rejected, 3 * (200 + 74)},
		{"an internal topic, reserved", beside("__log"), reserved, planned, passes, 3 * 74},
	})
}

func TestBooking_WhichTopicsNeedASizeLimit(t *testing.T) {
	t.Parallel()
	express := func() *fixture { return small().on(platform.MSKExpress) }
	unused := func(f *fixture) *fixture { return f.with("t", timed(7), 0, 0) }
	limited := roomy().with("t", sized(3, 1, 96), 0, 0)
	compacted := change("t", topic(3, 1, 7*day, unlimited, "cleanup.policy=compact"), 0)
	first, off := change("t", sized(3, 1, 96), 0), reserved
	off.Enforcement = storagelimit.Off

	untilTiered := tainted(timed(90))
	untilTiered.States = append(untilTiered.States, tieredFor(1))

	// The apply creates the topic, and may fail before it is tiered.
	const aYearInMiB = 365 * 86_400 * 100 / mib
	archive := change("t", topic(3, 1, unlimited, unlimited), 100)
	archive.States = append(archive.States,
		topic(3, 1, unlimited, unlimited, "remote.storage.enable=true", "local.retention.ms=86400000"))

	expectRules(t, []ruleCase{
		{"outside the prefix", roomy().ofTeam(), reserved, change("other", timed(7), 0), passes, 0},
		{"enforcement is off", roomy(), off, change("t", timed(7), 0), passes, 0},
		{"Express counts no rates", express(), reserved, change("t", timed(7), 100), unbounded, 0},
		{
			"the limit is removed at an unknown rate",
			limited, reserved, change("t", timed(7), 0), unbounded, 3 * (96 + 4),
		},
		{"kept forever until it is tiered", roomy(), capacity(30*gib, 85), archive, unbounded, aYearInMiB},
		{"strict, with a flat reservation", roomy(), strictly(capacity(30*gib, 85)), compacted, passes, 3 * 1024},
		{"strict, with only a partition limit", roomy(), strictly(tenPartitions), change("t", timed(7), 0), passes, 0},
		{"strict, replaced and then tiered", unused(roomy()), strictly(measured), untilTiered, undeclared, 0},
		{"a replacement within the budget", limited, reserved, tainted(sized(3, 1, 96)), passes, 3 * (96 + 4)},

		// A first size limit counts from the next plan on.
		{"a first limit that fits on Express", unused(express()), reserved, first, passes, 0},
		{
			"a first limit on nine partitions does not",
			unused(express()), reserved, change("t", sized(9, 1, 96), 0), tooLarge, 0,
		},
		{"a first limit without a budget", unused(roomy()), tenPartitions, first, passes, 0},
	})
}

func TestBooking_WhichDisksAreJudged(t *testing.T) {
	t.Parallel()
	beforeKafka33 := func() *fixture { return newFixture(3, 0).edit(func(f *fixture) { clear(f.Disks.Brokers) }) }
	oneIsSilent := roomy().placed("t", sized(1, 1, 96), 0, 2).edit(func(f *fixture) {
		delete(f.Disks.Brokers, 2)
		f.Disks.Dirs, f.Disks.Unresponsive = f.Disks.Dirs[:2], []int64{2}
	})
	large := change("t", sized(1, 1, 496), 0)

	// An average topic would take 1% of each disk, which is 94.7% full.
	busy := newFixture(3, 10*gib).ofTeam().idle("old", timed(7), 9700*mib)

	// The one new partition needs 25 MiB. The full disk has a warning of its own, which CheckFullDisk gives.
	oneIsFull := small().resize(0, 300*mib, 260*mib)
	single := change("t", topic(1, 1, 7*day, unlimited), mibPerDay(1))

	// Each broker has two replicas, and gets one of the only partition that remains.
	threeEach := storagelimit.Settings{MaxReplicasPerBroker: 3, Enforcement: storagelimit.Error}
	wide := small().with("t", sized(6, 1, 6), 0, 0)

	expectRules(t, []ruleCase{
		{"old brokers each have a third of the capacity", beforeKafka33(), reserved, large, rejected, 496 + 4},
		{"a team's budget is not their size", beforeKafka33().ofTeam(), reserved, large, passes, 496 + 4},
		{"a silent broker decides nothing", oneIsSilent, reserved, large, passes, 496 + 4},
		{"a guess outside the prefix", busy, reserved, change("other", timed(7), 0), rejected, 0},
		{"a partition has room elsewhere", oneIsFull, strictly(measured), single, passes, 7*3 + 4},
		{"dropped partitions get no replicas", wide, threeEach, tainted(sized(1, 3, 6)), passes, 6 * (6 + 4)},
	})
}

func TestBooking_WhatStopsAnApplyHalfway(t *testing.T) {
	t.Parallel()
	applying := func(f *fixture) *fixture { return f.edit(func(f *fixture) { f.afterFirstWrite = true }) }
	weekAt := func(n int64) storagelimit.Proposal { return change("t", timed(7), mibPerDay(n)) }
	overbooked := applying(roomy().with("old", sized(3, 1, 296), 0, 0))
	unread := applying(roomy().idle("t", timed(7), 10*mib).edit(func(f *fixture) { clear(f.Offsets) }))

	// Broker 0 is heading for 342 of 300 MiB. The copy of "t" takes broker 1 to 90%.
	copying := applying(newFixture(2, 300*mib)).aged("old", topic(1, 1, 30*day, unlimited), 10*mib, 25*day).
		placed("t", topic(1, 1, 7*day, unlimited), 40*mib, 0).resize(1, 300*mib, 230*mib)

	expectRules(t, []ruleCase{
		{"a measured budget is above its limit", applying(roomy()), measuredBudget, weekAt(40), warned, 3 * (7*40 + 4)},
		{"a measured budget is full", applying(roomy()), measuredBudget, weekAt(50), rejected, 3 * (7*50 + 4)},
		{"the topic reserves nothing", overbooked, reserved, weekAt(10), warned, 3*(296+4) + 3*(7*10+4)},
		{
			"it adds nothing to the full disk",
			copying, measured, change("t", topic(1, 2, 7*day, unlimited), 0), warned, 30*10 + 2 + 2*40,
		},
		{
			"strict, and offsets have become unreadable",
			unread, strictly(measured), change("t", timed(9), 0), unknown, 3 * 10,
		},
	})
}

// lastWeek adds the topic "t", whose partitions each have the records of these days, in MiB, the latest first.
func (f *fixture) lastWeek(state plan.State, days ...int64) *fixture {
	at := measurement.Offsets{RecentAgeMs: 7 * day, OldestAgeMs: 7 * day}
	for _, mebibytes := range days {
		at.Days, at.End = append(at.Days, mebibytes*mib), at.End+mebibytes*mib
	}
	return f.with("t", state, at.End, 7*day).offsets("t", at)
}

func TestBooking_ExpectedSizeOfAChangedTopic(t *testing.T) {
	t.Parallel()
	to := func(state plan.State) storagelimit.Proposal { return change("t", state, 0) }
	limited := func(days, mebibytes int64) plan.State { return topic(3, 1, days*day, mebibytes*mib) }
	policy := func(replicas int64, value string) plan.State {
		return topic(3, replicas, 7*day, 500*mib, "cleanup.policy="+value)
	}

	// Both get 10 MiB on an average day, and the second also has a load of 70 MiB.
	weekdays := small().lastWeek(topic(3, 1, 7*day-hour, unlimited), 14, 14, 0, 0, 14, 14, 14)
	loaded := roomy().lastWeek(limited(20, 400), 10, 10, 10, 80, 10, 10, 10)

	steady, unused := roomy().aged("t", timed(100), mib, 100*day), roomy().with("t", timed(30), 0, 0)
	filled := roomy().idle("t", sized(3, 1, 100), 100*mib).edit(func(f *fixture) { clear(f.Offsets) })
	keys := small().aged("t", policy(1, "compact"), 20*mib, 7*day)

	lag := func(days int64) plan.State {
		return topic(3, 1, day, unlimited, "cleanup.policy=compact", fmt.Sprint("min.compaction.lag.ms=", days*day))
	}
	lagging := roomy().with("t", lag(30), 0, 0)

	// The cluster's default for the total retention has been lowered since the local one was set.
	outdated := roomy().aged("t", topic(3, 1, 7*day, unlimited, "remote.storage.enable=true",
		"local.retention.ms=2592000000"), 10*mib, 7*day)

	// Kafka Streams purges what it has read, but Kafka only deletes whole segments.
	purged := small().with("t", topic(3, 1, unlimited, unlimited), 10*mib, hour).
		offsets("t", measurement.Offsets{Start: 900, LocalStart: 900, Recent: 900, End: 1000, RecentAgeMs: hour})
	largeSegments := topic(3, 1, 7*day, unlimited, "segment.bytes=1073741824")

	expectRules(t, []ruleCase{
		{"three weeks have weekends", weekdays, measured, to(timed(21)), passes, 3 * (21*10 + 4)},
		{"longer, beside a load", loaded, measured, to(limited(30, 400)), passes, 3 * (30*10 + 4 + 70)},
		{"a higher size limit, beside a load", loaded, measured, to(limited(20, 500)), passes, 3 * (20*10 + 4 + 70)},
		{"a replacement loses the load", loaded, measured, tainted(limited(30, 400)), passes, 3 * (30*10 + 4)},
		{
			"shorter, before the traffic begins",
			unused, measured, change("t", timed(7), mibPerDay(10)), passes, 3 * (7*10 + 2),
		},
		{
			"a shorter compaction lag, likewise",
			lagging, measured, change("t", lag(7), mibPerDay(10)), passes, 3 * (7*10 + 2),
		},
		{
			"forever, in more partitions",
			steady, measured, to(topic(6, 1, unlimited, unlimited)), passes, 3 * (100 + 365),
		},
		{"more partitions beside full ones", filled, measured, to(sized(6, 1, 100)), passes, 3*100 + 3*(100+4)},
		{
			"a first retention, and a second replica",
			keys, measured, to(policy(2, "compact,delete")), rejected, 6 * 7 * 20,
		},
		{"the total retention also ends the local one", outdated, measured, unchanged("t", 0), passes, 3 * (7*10 + 2)},
		{"a purged topic gets the defaults", purged, measured, to(largeSegments), rejected, 3 * 1024},
	})
}

// The new topic needs 7 + 4 MiB of each disk. Whole segments in all other replicas would exceed the disks.
func TestBooking_SegmentsOfOtherTopicsRejectNoTinyTopic(t *testing.T) {
	t.Parallel()
	const large = "segment.bytes=1073741824"
	purged := small().refilling(topic(3, 1, unlimited, unlimited, large), 1)

	// Each topic gets 6 MiB a day, keeps a day, and rolls weekly. Together they peak at 2 + 3 + … + 8 days, or 74%.
	// Each counts with 1 + 3.5 days, which are 27 MiB, or with what it stores.
	staggered := newFixture(3, 284*mib)
	for i := range int64(7) {
		staggered.aged(fmt.Sprint("t", i), topic(3, 1, day, unlimited, large), 6*mib, (i+1)*day)
	}
	strict, tiny := strictly(measured), change("new", timed(7), mibPerDay(1))

	expectRules(t, []ruleCase{
		{"a purged topic", purged, strict, tiny, passes, 3 * (1 + 11)},
		{"seven topics roll on different days", staggered, strict, tiny, passes, 3 * (4*27 + 30 + 36 + 42 + 11)},
	})
}
