// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// One cause gets one full message, which covers the whole plan. A topic that adds nothing to the cause gets none.
func TestCheck_WhichCallsGetAMessage(t *testing.T) {
	t.Parallel()
	type changes = []storagelimit.Proposal
	unused := small().with("t", timed(7), 0, 0)
	busy := small().idle("old", timed(7), 270*mib).with("t", tieredFor(7), 0, 0).with("u", tieredFor(7), 0, 0)
	mayFillDisks, shrinks := change("a", sized(3, 1, 396), 0), change("t", timed(3), 0)

	lenient, counts := measured, tenPartitions
	lenient.Enforcement, counts.MaxReplicasPerBroker = storagelimit.Warn, 3

	for _, test := range []struct {
		name     string
		cluster  *fixture
		settings storagelimit.Settings
		changes  changes
		want     []string // a part of each message
	}{
		{
			"strict, and another topic shrinks",
			unused, strictly(measured),
			changes{mayFillDisks, shrinks},
			[]string{"134%"},
		},
		{"strict, with two warnings about one disk", busy, strictly(measured), changes{mayFillDisks}, []string{"91%"}},
		{
			"strict, and another topic grows", unused, strictly(measured),
			changes{mayFillDisks, change("b", sized(3, 1, 196), 0)},
			[]string{"200%", "also adds"},
		},
		{
			"both partition limits", small(), counts,
			changes{change("a", sized(15, 1, 1), 0)},
			[]string{"15 partitions", "5 replicas"},
		},
		{
			"only warnings, for 284 and 74 of 300 MiB", unused, lenient,
			changes{raisesRate(mibPerDay(40)), change("b", timed(7), mibPerDay(10))},
			[]string{"120%"},
		},
		{ // DESIGN.md names this exception to the rule that the order does not matter.
			"tiered storage resources are planned before their topics' rates", busy, measured,
			changes{change("t", tieredFor(9), 0), change("u", tieredFor(9), 0), unchanged("t", 1), unchanged("u", 1)},
			[]string{"91%", "92%", "also adds"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, problems := test.cluster.plan(test.settings, test.changes...)
			says := func(p problem.Problem, part string) bool { return strings.Contains(p.Detail, part) }
			if !slices.EqualFunc(problems, test.want, says) {
				t.Errorf("want %q, got %+v", test.want, problems)
			}
		})
	}
}

// A data source books all its topics first, so it waits for nothing, and omits none.
func TestCheck_CompleteLedgerNeedsNoWait(t *testing.T) {
	t.Parallel()
	ledger, _ := small().plan(reserved, change("t", sized(3, 1, 296), 0))
	checker := storagelimit.Checker{Ledger: ledger, Enforcement: storagelimit.Error, Repeats: &problem.Repeats{}}

	got, detail := verdict(checker.Check("t"))
	if got != rejected || !strings.Contains(detail, "900.0 MiB") || strings.Contains(detail, "not counted yet") {
		t.Errorf("%q:\n%s", got, detail)
	}
}

func TestCheck_SaysWhyGrowthIsUnknown(t *testing.T) {
	t.Parallel()
	has := func(at measurement.Offsets) *fixture { return small().idle("t", timed(7), mib).offsets("t", at) }
	for want, f := range map[string]*fixture{
		"compacted":     small().idle("t", topic(3, 1, 7*day, unlimited, "cleanup.policy=compact"), mib),
		"in the future": has(measurement.Offsets{Failure: traffic.ErrFutureTimestamp}),
		"by timestamp":  has(measurement.Offsets{End: 500, IsUndated: true}),
	} {
		t.Run(want, func(t *testing.T) {
			_, problems := f.plan(measured, change("t", timed(14), 0))
			if got, detail := verdict(problems); got != unknown || !strings.Contains(detail, want) {
				t.Errorf("%q, want a reason with %q:\n%s", got, want, detail)
			}
		})
	}
}
