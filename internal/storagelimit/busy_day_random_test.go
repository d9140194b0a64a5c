// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// peakOfDays writes each day's MiB to a partition with segments of 4 MiB, and returns the largest size that it reaches.
func peakOfDays(written []int64, retentionMs, limit int64) (peak int64) {
	const segment = 4
	var times []int64 // when each stored MiB was written

	for date, mebibytes := range written {
		for i := range mebibytes {
			now := int64(date)*day + (i+1)*day/mebibytes
			for len(times) >= segment {
				isBeyondLimit := limit != unlimited && int64(len(times)-segment)*mib >= limit
				if !isBeyondLimit && now-times[segment-1] <= retentionMs {
					break
				}
				times = times[segment:]
			}

			times = append(times, now)
			peak = max(peak, int64(len(times))*mib)
		}
	}
	return peak
}

// Each topic had one busy day, and gets a longer retention. Most also get a size limit above what they store.
func TestWorstCase_QuietPlanFitsIfTheBusyDayRepeats(t *testing.T) {
	t.Parallel()
	cases, onlyWithLimits := casesOr(t, 500), 0
	for seed := range uint64(cases) {
		random := rand.New(rand.NewPCG(25, seed))
		disk := (500 + random.Int64N(2500)) * mib
		f := newFixture(3, disk)

		var changes []storagelimit.Proposal
		var peak, peakWithoutLimits int64
		for i := range 1 + random.IntN(3) {
			usual, busy := 2+random.Int64N(10), 60+random.Int64N(200)
			name, replicas, stored := fmt.Sprint("t", i), 1+random.Int64N(2), 2*usual+busy
			f.with(name, topic(3, replicas, 3*day, pick(random, unlimited, 2*gib)), stored*mib, 0)
			f.offsets(name, measurement.Offsets{
				End: stored << 10, RecentAgeMs: 3 * day, OldestAgeMs: 3 * day,
				Days: []int64{busy << 10, usual << 10, usual << 10, 0, 0, 0, 0},
			})

			retentionMs, limit := (4+random.Int64N(3))*day, (stored+10+random.Int64N(300))*mib
			limit = pick(random, limit, limit, limit, unlimited)
			changes = append(changes, change(name, topic(3, replicas, retentionMs, limit), 0))

			written := []int64{usual, usual, busy, busy, busy, busy, busy, busy, busy, busy}
			peak += replicas * peakOfDays(written, retentionMs, limit)
			peakWithoutLimits += replicas * peakOfDays(written, 3*day, unlimited)
		}

		_, problems := f.plan(measured, changes...)
		switch {
		case len(problems) > 0:
		case peak > disk:
			t.Errorf("seed %d passes, but needs %d of %d MiB", seed, peak/mib, disk/mib)
		case peakWithoutLimits > disk:
			onlyWithLimits++
		}
	}

	if onlyWithLimits < cases/50 {
		t.Errorf("only %d of %d plans pass because of their size limits", onlyWithLimits, cases)
	}
}
