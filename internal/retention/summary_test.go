// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention_test

import (
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// forSteadyScenarios checks random scenarios on every platform.
func forSteadyScenarios(t *testing.T, check func(t *testing.T, s retention.Scenario, lived ages)) {
	t.Helper()
	variants := []platform.Platform{platform.MSKServerless, platform.ApsaraMQServerless, platform.ConfluentCloud}
	random := rand.New(rand.NewPCG(1, 0))

	for _, p := range append(platform.All(), variants...) {
		t.Run(p.Title, func(t *testing.T) {
			for range 300 {
				s := steadyScenario(random, p)
				check(t, s, agesAtDeletion(random, s))
			}
		})
	}
}

func TestSummary_NoRecordOutlivesIt(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	forSteadyScenarios(t, func(t *testing.T, s retention.Scenario, lived ages) {
		summary := retention.Summary(s)
		exact, _ := retention.Forecast(s).MaxAge.Bounded()

		// Like a person's age, that of the summary is in completed units.
		if stated, unit := statedAge(t, longestAge, summary); lived.most > exact || lived.most/unit > stated/unit {
			t.Fatalf("a record lives for %d ms, but the maximum is %d, and: %s\n%+v", lived.most, exact, summary, s)
		}
	})
}

func TestSummary_NoRecordIsDeletedSooner(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	forSteadyScenarios(t, func(t *testing.T, s retention.Scenario, lived ages) {
		summary := retention.Summary(s)
		stated, unit := statedAge(t, shortestAge, summary)
		if lived.least < stated {
			t.Fatalf("a record is deleted after %d ms, but: %s\n%+v", lived.least, summary, s)
		}

		// Some record is deleted by the first cleanup after that age, so the summary is not merely cautious.
		interval := s.CheckMs
		if s.DiskUsedPercent < s.Cleanup.DailyBelowPercent {
			interval = day
		}
		if lived.least > stated+unit+interval {
			t.Fatalf("every record lives for %d ms, but: %s\n%+v", lived.least, summary, s)
		}
	})
}

func TestSummary_SaysIfUnexpiredRecordsAreDeleted(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	forSteadyScenarios(t, func(t *testing.T, s retention.Scenario, lived ages) {
		summary := retention.Summary(s)
		ms, _ := s.Rules.RetentionMs.Bounded()

		saysSo := strings.Contains(summary, "instead of") || strings.Contains(summary, "has not expired")
		if lived.least < ms && !saysSo {
			t.Fatalf("a record is deleted after %d ms, but: %s\n%+v", lived.least, summary, s)
		}
	})
}

// steadyScenario has rates and sizes that fill a segment in whole seconds.
func steadyScenario(random *rand.Rand, p platform.Platform) retention.Scenario {
	s := retention.Scenario{
		Rules: retention.Rules{
			RetentionMs: retention.AtMost((1 + random.Int64N(480)) * hour), LocalMs: retention.AtMost(hour),
			SegmentBytes: 128 * mib << random.IntN(4), SegmentMs: (1 + random.Int64N(168)) * hour,
			Tiered: p.Tiers != nil && random.IntN(2) == 0,
		},
		BytesPerSecond: kib << random.IntN(11), Start: random.Int64N(day), CheckMs: 5 * minute, TaskMs: minute / 2,
		UTCOffsetMs: (random.Int64N(24) - 11) * hour, DiskUsedPercent: 60 + random.Int64N(28),
	}

	if random.IntN(3) == 0 {
		s.Rules.RetentionBytes = retention.AtMost(256 * mib << random.IntN(6))
	}
	if len(p.Storages) > 0 {
		s.Cleanup = p.Storages[random.IntN(len(p.Storages))].Cleanup
	}
	return s
}

// ages are those of the youngest and the oldest record that were deleted.
type ages struct{ least, most int64 }

// agesAtDeletion writes a log, runs the cleanups by the clock, and returns the ages that they find in the first
// segments. In a tiered topic, the remote tier's cleanup ends the life of a record.
func agesAtDeletion(random *rand.Rand, s retention.Scenario) ages {
	now, interval := random.Int64N(s.TaskMs), s.CheckMs
	switch {
	case s.Rules.Tiered:
		interval = s.TaskMs
	case s.DiskUsedPercent < s.Cleanup.DailyBelowPercent:
		now, interval = 4*hour-s.UTCOffsetMs, day
	}

	written := func(from, to int64) int64 { return (to - from) / 1000 * s.BytesPerSecond }
	rolls := func(first, at int64) bool {
		isOld := !s.Cleanup.KeepsActiveSegment && at-first >= s.Rules.SegmentMs
		return isOld || written(first, at) >= s.Rules.SegmentBytes
	}

	ms, _ := s.Rules.RetentionMs.Bounded()
	bytes, isSized := s.Rules.RetentionBytes.Bounded()
	isPurged := s.Cleanup.PurgePercent > 0 && s.DiskUsedPercent >= s.Cleanup.PurgePercent
	isDeletable := func(newest int64) bool {
		isTooLarge := isSized && !s.Cleanup.IgnoresSizeLimit && written(newest, now) >= bytes
		return now > newest && (isPurged || isTooLarge || now-newest > ms)
	}

	newest, lived := s.Start, ages{least: retention.Never}
	for range 30 {
		first := newest
		for !rolls(first, newest) {
			newest += 16_000 // it divides both an hour and the time to fill a segment
		}
		for !isDeletable(newest) {
			now += interval
		}
		lived = ages{min(lived.least, now-newest), max(lived.most, now-first)}
	}
	return lived
}

const agePattern = `(\d+) (d|h|min|s|ms)\b(?: (\d+))?`

var (
	shortestAge = regexp.MustCompile(`^Kept for (?:only )?` + agePattern)
	longestAge  = regexp.MustCompile(`^Kept for (?:[^,.]+, but up to |[^,.]+ to |only )?` + agePattern)
)

// statedAge returns an age in a summary, and the unit of its second number.
func statedAge(t *testing.T, which *regexp.Regexp, summary string) (age, unit int64) {
	t.Helper()
	match := which.FindStringSubmatch(strings.Replace(summary, "at most", "0 ms to", 1))
	if match == nil {
		t.Fatalf("no age in %q", summary)
	}

	units := map[string][2]int64{
		"d": {day, hour}, "h": {hour, minute}, "min": {minute, 1000}, "s": {1000, 1000}, "ms": {1, 1},
	}[match[2]]
	large, _ := strconv.ParseInt(match[1], 10, 64)
	small, _ := strconv.ParseInt(match[3], 10, 64) // 0 if it is omitted
	return large*units[0] + small*units[1], units[1]
}
