// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

func compactedWith(settings ...string) plan.State {
	return topic(3, 1, 7*day, unlimited, append([]string{"cleanup.policy=compact"}, settings...)...)
}

// Each partition stores 180 MiB of keys, which is 60% of the budget, and gets 10 MiB a day.
func TestProjection_KeysStayWhileCompactionWaits(t *testing.T) {
	t.Parallel()
	const hourly, large = "segment.ms=3600000", "segment.bytes=1073741824"
	lag := func(days int64) string { return fmt.Sprint("min.compaction.lag.ms=", days*day) }
	has := func(mebibytes int64, settings ...string) *fixture {
		return roomy().idle("t", compactedWith(settings...), mebibytes*mib)
	}
	to := func(settings ...string) storagelimit.Proposal {
		return change("t", compactedWith(settings...), mibPerDay(10))
	}
	wide := func(segments string) plan.State {
		return topic(50, 1, 7*day, unlimited, "cleanup.policy=compact", large, segments)
	}
	strict := strictly(measuredBudget)

	expectRules(t, []ruleCase{
		{"a lag of 10 days", has(180), measuredBudget, to(lag(10)), rejected, 3 * (180 + 10*10)},
		{"a lag of 5 days", has(180), strict, to(lag(5)), passes, 3 * (180 + 5*10)},
		{"two of those days are stored already", has(180+2*10, lag(2)), strict, to(lag(5)), passes, 3 * (180 + 5*10)},
		{"segments of a week", has(180), strict, to(large), passes, 3 * (180 - 4 + 7*10)},
		{"over the limit, a shorter lag", has(280, lag(5)), strict, to(lag(2)), passes, 3 * 280},
		{"over the limit, segments that never fill", has(280, hourly), strict, to(hourly, large), passes, 3 * 280},
		{
			"a tiny topic with 50 partitions rolls after two hours",
			small().idle("t", wide(hourly), 1000), strict, change("t", wide("segment.ms=7200000"), 0), passes, 0,
		},
	})
}

// How much more the log cleaner leaves depends on the keys, so the plan passes, and its report must not say "Fits".
func TestOverview_RarerCompactionIsNotChecked(t *testing.T) {
	t.Parallel()
	budget := capacity(30*gib, 85)

	for _, setting := range []struct{ key, low, high string }{
		{"segment.ms", "3600000", "7200000"},
		{"segment.bytes", "1048576", "2097152"},
		{"min.cleanable.dirty.ratio", "0.5", "0.9"},
		{"max.compaction.lag.ms", "2592000000", "9223372036854775807"},
		{"delete.retention.ms", "86400000", "604800000"},
	} {
		low, high := setting.low, setting.high
		for _, test := range []struct {
			name             string
			platform         platform.Platform
			settings         storagelimit.Settings
			policy, from, to string
			isUnchecked      bool
		}{
			{"higher", platform.Kafka, measured, "compact", low, high, true},
			{"higher beside a retention", platform.Kafka, measured, "compact,delete", low, high, true},
			{"higher in a reserved budget", platform.Kafka, budget, "compact", low, high, true},
			{"higher where only reservations count", platform.EventStreams, budget, "compact", low, high, false},
			{"higher without compaction", platform.Kafka, measured, "delete", low, high, false},
			{"lower", platform.Kafka, measured, "compact", high, low, false},
			{"lower in a reserved budget", platform.Kafka, budget, "compact", high, low, false},
		} {
			t.Run(setting.key+" "+test.name, func(t *testing.T) {
				with := func(value string) plan.State {
					return topic(3, 1, 7*day, unlimited, "cleanup.policy="+test.policy, setting.key+"="+value)
				}
				f := roomy().on(test.platform).aged("t", with(test.from), mib, 7*day)
				planned := change("t", with(test.to), 0)

				if _, problems := f.plan(strictly(test.settings), planned); len(problems) > 0 {
					t.Errorf("%+v", problems)
				}

				got := overviewOf(f, test.settings, planned).Topics["t"]
				if isUnchecked := got.Certainty == storagelimit.NotChecked; isUnchecked != test.isUnchecked {
					t.Errorf("%+v", got)
				}
			})
		}
	}
}
