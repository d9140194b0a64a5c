// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// written adds a topic whose partitions each got these numbers of KiB, the latest day first, in records of 1 KiB.
func (f *fixture) written(name string, state plan.State, kibibytes ...int64) *fixture {
	span := int64(len(kibibytes)) * day
	offsets := measurement.Offsets{RecentAgeMs: span, OldestAgeMs: span, Days: make([]int64, 7)}
	for i, records := range kibibytes {
		offsets.Days[i], offsets.End = records, offsets.End+records
	}
	return f.with(name, state, offsets.End<<10, 0).offsets(name, offsets)
}

// forecastScenarios have three disks, and topics with segments of 1 MiB of which each broker has one replica.
func forecastScenarios() []scenario {
	var all []scenario
	add := func(name string, f *fixture, s storagelimit.Settings, want, wantText string,
		changes ...storagelimit.Proposal,
	) {
		all = append(all, scenario{name, f, s, changes, want, wantText})
	}
	disks := func(mebibytes int64) *fixture { return newFixture(3, mebibytes*mib) }
	kept := func(days int64, settings ...string) plan.State {
		return topic(1, 3, max(days*day, unlimited), unlimited,
			append([]string{"segment.bytes=1048576"}, settings...)...)
	}
	limited := func(partitions, replicas, mebibytes int64) plan.State {
		return topic(partitions, replicas, 7*day, mebibytes*mib, "segment.bytes=1048576")
	}
	tiny := change("new", kept(7), 1)

	add("another topic's launch counts", disks(500).written("a", kept(14), 30<<10, 30<<10, 15<<10, 0, 0, 3), measured,
		rejected, "", change("new", kept(7), 243))
	for weekday := range 7 {
		week := slices.Repeat([]int64{15 << 10, 15 << 10, 15 << 10, 15 << 10, 15 << 10, 1536, 1536}, 2)
		f := disks(500).written("a", kept(7), week[weekday:weekday+7]...).resize(0, 500*mib, 122*mib)
		add(fmt.Sprint("the same verdict on day ", weekday), f, measured, rejected, "to 92%", change("a", kept(30), 0))
	}

	weekdays := disks(500).written("a", kept(7), 9<<10, 9<<10, 9<<10, 9<<10, 9<<10, 0, 0).resize(0, 500*mib, 400*mib)
	add("a retention below a week is no growth", weekdays, measured, passes, "", change("a", kept(6), 0))

	streams := disks(200).with("a", kept(-1, "segment.bytes=52428800"), 6*mib, 0).
		offsets("a", measurement.Offsets{Start: 5990, LocalStart: 5990, Recent: 5990, End: 6000, RecentAgeMs: 60_000})
	add("a purged topic does not grow", streams, measured, passes, "", tiny)
	add("a purged topic's new replica holds a segment", disks(200).resize(1, 200*mib, 130*mib).
		resize(2, 200*mib, 130*mib).with("a", topic(1, 1, unlimited, unlimited, "segment.bytes=52428800"), 6*mib, 0).
		offsets("a", streams.Offsets["a"][0]), measured, rejected, "to 90%",
		change("a", topic(1, 2, unlimited, unlimited, "segment.bytes=52428800"), 0))

	young := disks(200).with("a", kept(7), 3*mib/2, hour/2)
	add("another topic's first day", young, measured, passes, "", tiny)
	add("its own first day", young, measured, mayFill, "expected at 0 B/s", change("a", kept(8), 0))

	raised := disks(200).with("a", kept(1), 10*mib, 0).
		offsets("a", measurement.Offsets{Start: 900, LocalStart: 900, Recent: 900, End: 1000, RecentAgeMs: 6 * hour})
	add("a retention that is raised twice", raised, measured, rejected, "", change("a", kept(30), 0))

	loaded := disks(200).written("a", kept(7), 100, 100, 30<<10, 100, 100, 100, 100)
	add("another topic's bulk load", loaded, measured, passes, "", tiny)
	add("its own bulk load", loaded, measured, mayFill, "its records also show", change("a", kept(14), 0))

	apart := disks(200)
	for i := range int64(14) { // each peaks at 14.3 MiB, but never all at once
		apart.aged(fmt.Sprint("t", i), kept(7, "segment.bytes=1073741824"), 1050<<10, 7*day+i*day/2)
	}
	add("topics that roll at different times count their average", apart, measured, passes, "", tiny)
	add("topics that were created together count their peak", createdTogether(), measured, rejected,
		"because segments fill together", change("new", timed(7), mibPerDay(38)))

	for _, records := range []int64{0, 7} {
		f := disks(200).with("a", kept(7), 0, 0).
			offsets("a", measurement.Offsets{Start: records, LocalStart: records, Recent: records, End: records})
		add(fmt.Sprint("a dead-letter topic with ", records, " records"), f, measured, passes, "",
			change("a", kept(14), 0))
	}

	twoRacks := newFixture(4, 200*mib).edit(func(f *fixture) { f.Brokers[0].Rack, f.Brokers[1].Rack = "a", "a" })
	add("racks make Kafka's placement uneven", twoRacks, capacity(800*mib, 85), mayFill, "Kafka may place more",
		change("new", limited(12, 3, 16), 0))
	add("a suggestion allows for uneven racks", twoRacks, capacity(800*mib, 85), rejected, `"15728640"`,
		change("new", limited(12, 3, 40), 0))

	add("the worst case meets the real disk", disks(200), capacity(660*mib, 85), mayFill, "to 103%",
		change("new", limited(1, 1, 204), 0))
	add("a scaled limit is named", disks(200), capacity(660*mib, 85), rejected,
		"to 111%. The limit is 104% (95%, scaled up to capacity_bytes)", change("new", limited(1, 1, 220), 0))
	add("a team's budget scales no disk", newFixture(1, 50*gib).edit(func(f *fixture) { f.TopicPrefix = "n" }),
		capacity(200*gib, 85), rejected, "to 290%", change("new", limited(1, 1, 145<<10-1), 0))

	steady := disks(200).written("a", kept(7), slices.Repeat([]int64{20 << 10}, 7)...)
	add("only the segments grow", steady, measured, rejected, "the plan sets segment.bytes = 104857600 (100 MiB)",
		change("a", kept(7, "segment.bytes=104857600"), 0))
	add("a size limit says how long it keeps records", disks(200), measured, rejected,
		`(128.0 MiB, which this rate fills in 3 days 2 hours)`, change("new", kept(7), 500))

	crowded := newFixture(4, 200*mib).idle("a", kept(7), 174*mib)
	add("an empty broker has room", crowded, measured, rejected, "first reassign partitions",
		change("new", topic(4, 3, 7*day, unlimited), 100))

	// Each partition reserves 10 MiB, so 85 would just fit.
	add("a reserved budget keeps a margin", disks(9000), capacity(1000*mib, 85), rejected, "partitions = 84",
		change("new", limited(90, 1, 9), 0))
	return all
}

// Monday's local log only has the weekend, but the offsets reach into the remote tier.
func TestRates_OfATieredTopicCoverItsWeekdays(t *testing.T) {
	t.Parallel()
	state := topic(1, 1, 30*day, unlimited, "remote.storage.enable=true", "local.retention.ms=172800000")
	f := newFixture(1, gib).with("t", state, 16*mib, 0).offsets("t", measurement.Offsets{
		Recent: 100, LocalStart: 200, End: 216, RecentAgeMs: 7 * day, Days: []int64{8, 8, 20, 20, 20, 20, 20},
	})

	if size := f.health(measured).Brokers[0]; size.ExpectedBytes < 40*mib || size.PeakBytes > 45*mib {
		t.Errorf("%+v", size)
	}
}

// A broker puts a new replica into the log directory that has the fewest, however full that is.
func TestCheck_NewReplicasGoToTheLogDirectoryWithTheFewest(t *testing.T) {
	t.Parallel()
	for crowded, want := range []string{passes, rejected} {
		f := newFixture(1, 100*mib, 100*mib).resize(0, 100*mib, 80*mib).
			placed("many", sized(4, 1, 1), 0, crowded, crowded, crowded, crowded)

		_, problems := f.plan(measured, change("new", topic(2, 1, 7*day, unlimited), 30))
		if got, detail := verdict(problems); got != want {
			t.Errorf("directory %d has four replicas: %q %s", crowded, got, detail)
		}
	}
}

// The topic gets 1 MiB a day, and also stores a load of 100 MiB from eight days ago.
func TestCheck_StoredDataThatTheRateDoesNotExplainComesOnTop(t *testing.T) {
	t.Parallel()
	f := newFixture(1, 200*mib).with("a", topic(1, 1, 10*day, unlimited), 109*mib, 0).offsets("a", measurement.Offsets{
		Recent: 102, End: 109, RecentAgeMs: 7 * day, OldestAgeMs: 9 * day, Days: slices.Repeat([]int64{1}, 7),
	})

	_, problems := f.plan(measured, change("a", topic(1, 1, 80*day, unlimited), 0))
	if got, detail := verdict(problems); got != rejected {
		t.Errorf("%q %s", got, detail)
	}
}
