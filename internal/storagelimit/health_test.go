// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

func TestProblems_NameWhatNeedsAttention(t *testing.T) {
	t.Parallel()
	week := slices.Repeat([]int64{10 << 10}, 7)
	tiered := func(local string) *fixture {
		state := topic(1, 1, 30*day, unlimited, "remote.storage.enable=true", "segment.bytes=1048576", local)
		return newFixture(1, gib).written("t", state, week...)
	}
	future := func(offsets measurement.Offsets) *fixture {
		offsets.HasFutureRecord, offsets.Start, offsets.Recent, offsets.LocalStart, offsets.End = true, 9, 9, 9, 99
		return newFixture(1, gib).with("t", topic(1, 1, 6*hour, unlimited), 70*mib, 0).offsets("t", offsets)
	}
	const stalled, blocked = "far more than its retention allows. Check whether the brokers still copy", "in the future"

	for name, test := range map[string]struct {
		cluster *fixture
		want    string
	}{
		"healthy": {newFixture(1, gib).written("t", topic(1, 1, 7*day, unlimited), week...), ""},
		"one of two log directories": {
			newFixture(1, 100*mib, 100*mib).written("t", topic(1, 1, 13*day, unlimited), week...),
			`The expected size of log directory "/data/0" of broker 0 is 133 %, and the limit is 85 %. ` +
				`These topics grow most: "t" 62.0 MiB.`,
		},
		"uploads have stalled, by size": {tiered("local.retention.bytes=4194304"), stalled},
		"uploads have stalled, by time": {tiered("local.retention.ms=21600000"), stalled},
		"a long local retention":        {tiered("local.retention.ms=604800000"), ""},
		"a future timestamp": {
			future(measurement.Offsets{RecentAgeMs: 3 * day, OldestAgeMs: 3 * day}),
			blocked,
		},
		"it blocks nothing yet": {
			future(measurement.Offsets{RecentAgeMs: 6 * hour, OldestAgeMs: 6 * hour}),
			"",
		},
		"the first record has it": {
			newFixture(1, gib).with("t", topic(1, 1, 6*hour, unlimited), 3*mib, 0).
				offsets("t", measurement.Offsets{Failure: traffic.ErrFutureTimestamp, HasFutureRecord: true}),
			blocked,
		},
		"a silent broker": {
			small().edit(func(f *fixture) { delete(f.Disks.Brokers, 1) }),
			"Broker 1 does not report the size of its disks.",
		},
		"an offline log directory": {
			small().edit(func(f *fixture) { f.Disks.Offline = []measurement.LogDir{{Broker: 2, Path: "/b"}} }),
			`Log directory "/b" of broker 2 is offline.`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			ledger, _ := test.cluster.plan(measured)
			got := ledger.Problems()
			if len(got) != min(len(test.want), 1) || !strings.Contains(strings.Join(got, ""), test.want) {
				t.Errorf("%q, want %q", got, test.want)
			}
		})
	}
}

// The fleet has every kind of cleanup, and weekends on half of its topics. Each disk averages 78 %.
func TestProblems_StayEmptyOnASteadyFleet(t *testing.T) {
	t.Parallel()
	const weeks = 4
	r := rand.New(rand.NewPCG(53, 4))
	s := &sequence{random: r, world: &world{
		now: weekHours, brokers: []placement.Broker{{ID: 0}, {ID: 1}, {ID: 2}},
		sizes: make([]int64, 3), nonKafka: make([]int64, 3),
	}}
	for i := range 60 {
		t := s.randomTopic(1)
		t.workload, t.replicas = pick(r, steady, dailyCycle, nightlyBatch, weeklyCycle, weeklyCycle, weeklyCycle), 3
		if i == 0 {
			t.cleanup, t.segmentBytes = byPurging, 50*mib
		}
		s.create(t)
		s.play(3, nil) // so that segments roll at different times
	}
	s.play(lookAheadHours, nil)

	var sum int64
	for future := s.forecast(); future.now < s.now+weeks*weekHours; {
		sum += future.play(1, nil).all[0]
	}
	size := sum / (weeks * weekHours) * 100 / 78
	s.sizes = []int64{size, size, size}

	for check := range weeks * 7 * 4 {
		s.play(6, nil)
		if ledger, _ := s.report().plan(measured); len(ledger.Problems()) > 0 {
			t.Error(fmt.Sprint("after ", check*6, " hours: ", ledger.Problems()))
		}
	}
}
