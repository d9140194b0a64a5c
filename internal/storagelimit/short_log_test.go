// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"math"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// refilling adds the topic "t", which has lost its earlier records. Each partition has got 1 MiB in each hour since.
func (f *fixture) refilling(state plan.State, hours int64) *fixture {
	at := measurement.Offsets{
		Start: gib, LocalStart: gib, Recent: gib, End: gib + hours*mib,
		RecentAgeMs: hours * hour, OldestAgeMs: hours * hour, Hours: make([]int64, 3),
	}
	for i := range min(hours, 3) {
		at.Hours[i] = mib
	}
	return f.with("t", state, hours*mib, 0).offsets("t", at)
}

// A log of a few hours, in which nothing expires, either fills a limit that was just raised, or is purged.
func TestProjection_ShortLogOnlyGrowsUnderALimitOfItsOwn(t *testing.T) {
	t.Parallel()
	forever := func(bytes int64) plan.State { return topic(3, 1, unlimited, bytes) }
	has := func(state plan.State, hours int64) *fixture { return roomy().refilling(state, hours) }
	raised, same := change("t", forever(1024*mib), 0), unchanged("t", 0)

	byDefault := forever(1024 * mib)
	delete(byDefault.Overrides, "retention.bytes")
	largest := topic(3, 1, math.MaxInt64, unlimited)

	expectRules(t, []ruleCase{
		{"a filled size limit rises", has(forever(8*mib), 8), measuredBudget, raised, rejected, 3 * (1024 + 4)},
		{"it was doubled two hours ago", has(forever(16*mib), 10), measuredBudget, raised, rejected, 3 * (1024 + 4)},
		{"the retention has become two years", has(timed(730), 10), measured, same, passes, 3 * (10 + 365*24)},
		{"the consumer lags, under a default size limit", has(byDefault, 4), measured, same, passes, 3 * 4},
		{"the consumer lags, without a limit", has(forever(unlimited), 4), measured, same, passes, 3 * 4},
		{"the largest retention is no limit", has(largest, 4), measured, same, passes, 3 * 4},
		{"only two hours are left", has(forever(1024*mib), 2), measured, same, passes, 3 * 2},
	})
}

// The apply repeats the check of a saved plan. At one record of 1 KiB in each second, a week would fill the disks.
func TestCheck_OneRecordInAnEmptiedTopicStopsNoApply(t *testing.T) {
	t.Parallel()
	for name, planned := range map[string]storagelimit.Proposal{
		"a longer retention": change("t", timed(14), mibPerDay(1)),
		"more partitions":    change("t", topic(6, 1, 7*day, unlimited), 0),
		"another topic":      change("other", timed(7), mibPerDay(1)),
	} {
		t.Run(name, func(t *testing.T) {
			for records := range int64(2) {
				f := small().with("t", timed(7), records*1024, 0).offsets("t", measurement.Offsets{
					Start: 500, LocalStart: 500, Recent: 500, End: 500 + records,
					RecentAgeMs: records * 1000, OldestAgeMs: records * 1000, Hours: []int64{records, 0, 0},
				})

				ledger, problems := f.plan(strictly(measured), planned)
				if len(problems) > 0 || len(ledger.Gaps()) > 0 {
					t.Errorf("with %d records: %+v, %+v", records, problems, ledger.Gaps())
				}
			}
		})
	}
}
