// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// warnFirstLimits returns the warnings about first size limits, for a plan that has all of the changes.
func (f *fixture) warnFirstLimits(settings storagelimit.Settings, changes ...storagelimit.Proposal) []problem.Problem {
	ledger, _ := f.plan(settings, changes...)
	checker := storagelimit.Checker{Ledger: ledger, Enforcement: settings.Enforcement, Repeats: &problem.Repeats{}}

	var warnings []problem.Problem
	for _, change := range changes {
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

	for name, test := range map[string]struct {
		settings storagelimit.Settings
		changes  proposals
		want     string
	}{
		"within the limit":        {roomyBudget, proposals{firstLimit("a", 230)}, ""},
		"above the limit":         {roomyBudget, proposals{firstLimit("a", 250)}, "broker 0 to 8"},
		"above it together":       {roomyBudget, proposals{firstLimit("a", 164), firstLimit("b", 163)}, "to 109%"},
		"strict":                  {strictly(roomyBudget), proposals{firstLimit("a", 250)}, "The limit is 80%"},
		"a capacity above disks":  {aboveTheDisks, proposals{firstLimit("a", 250)}, "The limit is 80%"},
		"the budget warns itself": {roomyBudget, proposals{firstLimit("a", 800)}, ""},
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
