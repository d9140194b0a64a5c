// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// warnFirstLimits returns the warnings about first size limits, as each change of a plan is added.
func (f *fixture) warnFirstLimits(settings storagelimit.Settings, changes ...storagelimit.Proposal) []problem.Problem {
	ledger, _ := f.plan(settings)
	checker := storagelimit.Checker{Ledger: ledger, Enforcement: settings.Enforcement, Repeats: &problem.Repeats{}}

	var warnings []problem.Problem
	for _, change := range changes {
		ledger.Add(change)
		checker.Subject = change.Topic
		warnings = append(warnings, checker.CheckFirstLimit(change.Topic)...)
	}
	return warnings
}

// sharingADisk has two topics without a size limit, each with 1 MiB on the first of three disks of 300 MiB.
func sharingADisk() *fixture {
	unbounded := topic(1, 1, 7*day, unlimited)
	return small().placed("a", unbounded, mib, 0).placed("b", unbounded, mib, 0)
}

// firstLimit gives a topic of [sharingADisk] a size limit that reserves the given size, including its segment.
func firstLimit(name string, mebibytes int64) storagelimit.Proposal {
	return change(name, topic(1, 1, 7*day, (mebibytes-4)*mib), 0)
}

// roomyBudget limits the total to 765 MiB, and each disk to 240 MiB.
var roomyBudget = storagelimit.Settings{
	CapacityBytes: 900 * mib, LimitPercent: 85, DiskLimitPercent: 80, Enforcement: storagelimit.Error,
}

func TestCheckFirstLimit_WarnsOnceIfADiskExceedsItsLimit(t *testing.T) {
	t.Parallel()
	off := roomyBudget
	off.Enforcement = storagelimit.Off
	growing := reservingOnEachDisk("new", 110)

	for name, test := range map[string]struct {
		settings storagelimit.Settings
		changes  proposals
		want     string
	}{
		"within the limit":        {roomyBudget, proposals{firstLimit("a", 230)}, ""},
		"above the limit":         {roomyBudget, proposals{firstLimit("a", 250)}, "broker 0 can then be 84% full"},
		"above it together":       {roomyBudget, proposals{firstLimit("a", 164), firstLimit("b", 163)}, "109% full"},
		"strict":                  {strictly(roomyBudget), proposals{firstLimit("a", 250)}, "The limit is 80%"},
		"a capacity above disks":  {aboveTheDisks, proposals{firstLimit("a", 250)}, "The limit is 80%"},
		"the budget warns itself": {roomyBudget, proposals{firstLimit("a", 800)}, ""},
		"before a new topic":      {roomyBudget, proposals{firstLimit("a", 150), growing}, `Topic "a" had no`},
		"after a new topic":       {roomyBudget, proposals{growing, firstLimit("a", 150)}, `Topic "a" had no`},
		"it may be tiered":        {roomyBudget, proposals{firstLimit("a", 250)}, "lower local.retention.bytes"},
		"measured":                {measured, proposals{firstLimit("a", 250)}, ""},
		"off":                     {off, proposals{firstLimit("a", 250)}, ""},
		"a new topic":             {roomyBudget, proposals{firstLimit("new", 250)}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			got := sharingADisk().warnFirstLimits(test.settings, test.changes...)

			_, detail := verdict(got)
			if len(got) > 1 || problem.HasError(got) {
				t.Errorf("want at most one warning, got %+v", got)
			}
			if (detail == "") != (test.want == "") || !strings.Contains(detail, test.want) {
				t.Errorf("want %q, got %+v", test.want, got)
			}
		})
	}
}

// No lower limit would bring this disk of 1,000 MiB below 80%, and the new one adds less than 1%.
func TestCheckFirstLimit_DoesNotBlameASmallLimitForAFullDisk(t *testing.T) {
	t.Parallel()
	unbounded := topic(1, 1, 7*day, unlimited)
	busy := newFixture(3, 1000*mib).placed("a", unbounded, mib, 0).placed("other", unbounded, 870*mib, 0)
	settings := roomyBudget
	settings.CapacityBytes = 3000 * mib

	for mebibytes, want := range map[int64]int{5: 0, 50: 1} {
		if got := busy.warnFirstLimits(settings, firstLimit("a", mebibytes)); len(got) != want {
			t.Errorf("%d MiB: %+v", mebibytes, got)
		}
	}
}
