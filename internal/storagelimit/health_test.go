// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

func TestHealth_SaysWhenAndWho(t *testing.T) {
	t.Parallel()
	kept := func(days int64, settings ...string) plan.State {
		return topic(1, 3, max(days*day, unlimited), unlimited, append(settings, "segment.bytes=1048576")...)
	}
	steady := func(mebibytes int64) []int64 { return slices.Repeat([]int64{mebibytes << 10}, 7) }
	disks := func() *fixture { return newFixture(3, 100*mib).written("innocent", kept(7), steady(6)...) }
	const others = " The same cause affects brokers 1 and 2."

	express := newFixture(3, gib).on(platform.MSKExpress).written("a", kept(30), steady(10)...)
	for name, test := range map[string]struct {
		cluster  *fixture
		settings storagelimit.Settings
		hours    int64 // -1 is none
		want     string
	}{
		"steady": {disks(), measured, -1, ""},
		"a new topic": {
			disks().with("new", kept(7), 24*mib, 6*hour), measured, 5,
			`Broker 0 is at 66%, and reaches its limit of 85% in about 5 hours. Growing fastest: "new" by 96.0 MiB a ` +
				`day (usually 0 B).` + others,
		},
		"a load that has ended": {
			disks().with("new", kept(7), 24*mib, 6*hour).
				edit(func(f *fixture) { f.Offsets["new"][0].Hours = []int64{0} }),
			measured, -1, "",
		},
		"a rise": {
			newFixture(3, 100*mib).written("a", kept(7), 32<<10, 6<<10, 6<<10, 6<<10, 6<<10, 6<<10, 6<<10), measured,
			16,
			`Broker 0 is at 68%, and reaches its limit of 85% in about 16 hours. Growing fastest: "a" by 32.0 MiB a ` +
				`day (usually 6.0 MiB).` + others,
		},
		"a rise with more than 72 hours left": {
			newFixture(3, 200*mib).written("a", kept(7), 32<<10, 6<<10, 6<<10, 6<<10, 6<<10, 6<<10, 6<<10), measured,
			94,
			"",
		},
		"a compacted topic": {
			disks().with("profiles", kept(7, "cleanup.policy=compact"), 45*mib, day), measured, 0,
			`Broker 0 is at 87%, above its limit of 85%. Largest: "profiles" 45.0 MiB (compacted), "innocent" ` +
				`42.0 MiB.` + others,
		},
		"ten months": {
			newFixture(1, 366*mib).written("a", topic(1, 1, unlimited, unlimited), steady(1)...), measured, 7356,
			`Broker 0 is at 2%, and reaches its limit of 85% in about 10 months. Growing fastest: "a" by 1.0 MiB ` +
				`a day.`,
		},
		"other files": {
			newFixture(3, 200*mib).idle("a", kept(-1), 8*mib).resize(1, 200*mib, 168*mib), measured, 0,
			`Broker 1 is at 88%, above its limit of 85%. Largest: "a" 8.0 MiB. Files other than topics use ` +
				`168.0 MiB.`,
		},
		"one of two log directories": {
			newFixture(1, 100*mib, 100*mib).written("a", topic(1, 1, 13*day, unlimited), steady(10)...), measured, 37,
			`Log directory "/data/0" of broker 0 is at 70%, and reaches its limit of 85% in about 37 hours. Growing ` +
				`fastest: "a" by 10.0 MiB a day.`,
		},
		"a budget": {
			express, capacity(300*mib, 85), 37,
			`The budget is at 70%, and reaches its limit of 85% in about 37 hours. Growing fastest: "a" by 30.0 MiB ` +
				`a day.`,
		},
		"neither disks nor a budget": {
			express,
			storagelimit.Settings{},
			-1,
			"Storage is not checked, because Amazon MSK with Express brokers has no disks of a fixed size. Set " +
				"capacity_bytes in storage_quota.",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := test.cluster.health(test.settings)
			if hours := *cmp.Or(got.HoursLeft, new(int64(-1))); hours != test.hours {
				t.Errorf("%d hours, want %d", hours, test.hours)
			}
			if text := strings.Join(got.Problems, "\n"); text != test.want {
				t.Errorf("%s\nwant:\n%s", text, test.want)
			}
		})
	}
}

func TestHealth_NamesStalledTopicsAndWhatItCannotSee(t *testing.T) {
	t.Parallel()
	week := slices.Repeat([]int64{10 << 10}, 7)
	tiered := func(local string) *fixture {
		state := topic(1, 1, 30*day, unlimited, "remote.storage.enable=true", "segment.bytes=1048576", local)
		return newFixture(1, 1<<40).written("t", state, week...)
	}
	holding := func(days, kept int64, settings ...string) *fixture {
		return newFixture(1, 1<<40).with("t", topic(1, 1, kept*day, unlimited, settings...), days*4*mib, 0).
			offsets("t", measurement.Offsets{
				Recent: days - 7, End: days, RecentAgeMs: 7 * day,
				OldestAgeMs: days * day,
			})
	}
	future := func(bytes int64, offsets measurement.Offsets) *fixture {
		offsets.Future = &measurement.FutureRecord{AheadMs: 365 * day}
		state := topic(1, 1, 6*hour, unlimited, "segment.bytes=1073741824")
		return newFixture(1, 50*gib).with("t", state, bytes, 0).offsets("t", offsets)
	}
	first := measurement.Offsets{Failure: traffic.ErrFutureTimestamp}
	const stopped, uploads, cure = `Retention has stopped deleting in "t"`, "still copy segments", "(retention.bytes)"

	for name, test := range map[string]struct {
		cluster *fixture
		want    string
	}{
		"uploads have stalled, by size": {tiered("local.retention.bytes=4194304"), uploads},
		"uploads have stalled, by time": {tiered("local.retention.ms=21600000"), uploads},
		"a long local retention":        {tiered("local.retention.ms=604800000"), ""},
		"a week holds a month":          {holding(30, 7), stopped},
		"in large segments":             {holding(300, 7, "segment.bytes=1073741824"), stopped},
		"one segment could hold it all": {holding(30, 7, "segment.bytes=1073741824"), ""},
		"a week and a segment":          {holding(14, 7, "segment.bytes=1073741824"), ""},
		"a month holds three":           {holding(90, 30), stopped},
		"a month holds five weeks":      {holding(35, 30), ""},
		"a future timestamp": {
			future(70*mib, measurement.Offsets{End: 99, RecentAgeMs: 3 * day, OldestAgeMs: 3 * day}), cure,
		},
		"it blocks nothing yet": {
			future(70*mib, measurement.Offsets{End: 99, RecentAgeMs: 6 * hour, OldestAgeMs: 6 * hour}), "",
		},
		"the first record has it": {future(70*mib, first), cure},
		"in a test topic":         {future(mib, first), ""},
		"a broker without sizes": {
			small().edit(func(f *fixture) { delete(f.Disks.Brokers, 1) }), "The disks of broker 1 are not checked",
		},
		"an offline log directory": {
			small().edit(func(f *fixture) { f.Disks.Offline = []measurement.LogDir{{Broker: 2, Path: "/b"}} }),
			`Log directory "/b" of broker 2 is offline`,
		},
		"a hidden topic": {holding(30, 7).edit(func(f *fixture) { clear(f.Topics) }), "cannot describe 1 topic,"},
		"of another team": {
			holding(30, 7).edit(func(f *fixture) { clear(f.Topics); f.TopicPrefix = "own." }),
			"",
		},
		"of the team itself": {
			holding(30, 7).edit(func(f *fixture) { clear(f.Topics); f.TopicPrefix = "t" }), "cannot describe 1 topic,",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := test.cluster.health(measured).Problems
			if len(got) != min(len(test.want), 1) || !strings.Contains(strings.Join(got, ""), test.want) {
				t.Errorf("%q, want %q", got, test.want)
			}
		})
	}
}

// Brokers before Kafka 3.3 report no disk sizes.
func TestHealth_DiskWithoutASizeIsNotFull(t *testing.T) {
	t.Parallel()
	f := newFixture(3, 0).aged("t", timed(7), mib, 7*day)
	clear(f.Disks.Brokers)

	if got := f.health(measured).Problems; len(got) != 1 || !strings.Contains(got[0], "not checked") {
		t.Errorf("%q", got)
	}
}
