// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// keptFor has one replica of one partition, in segments of 1 MiB.
func keptFor(days int64, settings ...string) plan.State {
	return topic(1, 1, max(days*day, unlimited), unlimited, append(settings, "segment.bytes=1048576")...)
}

// weekOf is seven days of some MiB, for [fixture.written].
func weekOf(mebibytes int64) []int64 { return slices.Repeat([]int64{mebibytes << 10}, 7) }

// Disks and budgets have 1,000 MiB, so the limit is 850 MiB.
func TestHealth_CountsOnlyTheDeletionsThatHappen(t *testing.T) {
	t.Parallel()
	disk := func() *fixture { return newFixture(1, 1000*mib) }
	tieredFor := func(localDays int64) plan.State {
		return keptFor(90, "remote.storage.enable=true", fmt.Sprint("local.retention.ms=", localDays*day))
	}

	for name, test := range map[string]struct {
		cluster  *fixture
		settings storagelimit.Settings
		hours    int64
	}{
		// 700 MiB are stored, and 150 more take a day and a half.
		"uploads have stalled": {disk().written("a", tieredFor(1), weekOf(100)...), measured, 36},
		// 770 MiB are stored, and 80 more take 128 hours at 15 a day.
		"a topic is loaded twice a week": {
			disk().resize(0, 1000*mib, 165*mib).written("a", keptFor(-1), weekOf(15)...).
				written("loaded", keptFor(7), 0, 250<<10, 0, 0, 0, 250<<10, 0),
			measured, 128,
		},
		// 800 MiB are ten days of traffic, so nothing expires in the 15 hours that 50 more take.
		"the age of the first local record is unknown": {
			disk().with("a", tieredFor(12), 800*mib, 0).offsets("a", measurement.Offsets{
				LocalStart: 200, Recent: 440, End: 1000, RecentAgeMs: 7 * day,
			}),
			measured, 15,
		},
		// The team stores 700 MiB, and adds 100 a day.
		"another team's topic is not in the budget": {
			newFixture(1, 1<<40).written("own.a", keptFor(30), weekOf(100)...).
				written("b", keptFor(30), weekOf(100)...).edit(func(f *fixture) { f.TopicPrefix = "own." }),
			capacity(1000*mib, 85), 36,
		},
		"a budget is that of one replica": {
			newFixture(3, 1<<40).on(platform.EventStreams).written("a", topic(1, 3, 30*day, unlimited), weekOf(100)...).
				edit(func(f *fixture) { f.NewTopic.ReplicationFactor = 3 }),
			capacity(1000*mib, 85), 36,
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := *cmp.Or(test.cluster.health(test.settings).HoursLeft, new(int64(never)))
			if got < test.hours || got > test.hours+2 {
				t.Errorf("%d hours, want %d", got, test.hours)
			}
		})
	}
}

// The idle topic expires before the other has grown, but plans count both, and are rejected.
func TestHealth_ReportsAnExpectedSizeThatIsNeverReached(t *testing.T) {
	t.Parallel()
	got := newFixture(1, 1000*mib).idle("idle", keptFor(9), 400*mib).written("a", keptFor(50), weekOf(10)...).
		health(measured)

	if got.HoursLeft != nil || !strings.Contains(fmt.Sprint(got.Problems), "last week's traffic would take it to 91%") {
		t.Errorf("%+v", got)
	}
}

func TestHealth_NamesEachCauseWithTheMostUrgentFirst(t *testing.T) {
	t.Parallel()
	got := newFixture(2, 1000*mib).written("growing", keptFor(30), weekOf(100)...).
		placed("large", keptFor(-1), 900*mib, 1).health(measured).Problems

	if len(got) != 2 || !strings.Contains(got[0], `"large"`) || !strings.Contains(got[1], `"growing"`) {
		t.Errorf("%q", got)
	}
}

func TestHealth_RatesSaturate(t *testing.T) {
	t.Parallel()
	state := topic(2, 1, unlimited, unlimited, "remote.storage.enable=true")
	got := newFixture(1, gib).with("a", state, mib, 0).
		offsets("a", measurement.Offsets{LocalStart: math.MaxInt64 - 1, End: math.MaxInt64, RecentAgeMs: day}).
		health(measured).Problems

	if len(got) != 1 || !strings.Contains(got[0], `"a" by 7.9 EiB`) {
		t.Errorf("%q", got)
	}
}

// fullCluster has disks that are 90% full, each with about 1,000 replicas and with other topics than most disks.
func fullCluster(replicas int) *fixture {
	const partitions = 10
	disks := replicas * 192 / 200_000
	f := newFixture(int64(disks), int64(replicas/disks)*7*mib*100/90)

	state := topic(partitions, 2, 30*day, unlimited)
	offsets := measurement.Offsets{End: 7 << 10, RecentAgeMs: 7 * day, OldestAgeMs: 7 * day, Days: weekOf(1)}
	for i := range replicas / 2 {
		name := fmt.Sprint("t", i/partitions)
		if i%partitions == 0 {
			f.Topics[name] = state
		}
		f.addPartition(name, []int{i % disks, (i + 1) % disks}, 7*mib, offsets)
	}
	return f
}

func TestHealth_HasFewSentencesForManyCauses(t *testing.T) {
	t.Parallel()
	f := newFixture(192, 100*mib)
	for broker := range 192 {
		f.placed(fmt.Sprint("t", broker), keptFor(-1), 90*mib, broker)
	}

	got := f.health(measured).Problems
	if len(got) != 5 || got[4] != "Other causes take brokers 4, 5, 6, 7, 8 and 183 more above the limit." {
		t.Errorf("%q", got)
	}
}

func BenchmarkCheckHealth(b *testing.B) {
	for _, replicas := range []int{20_000, 60_000, 200_000} {
		b.Run(fmt.Sprint(replicas, " replicas"), func(b *testing.B) {
			f := fullCluster(replicas)
			for b.Loop() {
				f.health(measured)
			}
			b.ReportMetric(float64(b.Elapsed())/float64(b.N*replicas), "ns/replica")
		})
	}
}
