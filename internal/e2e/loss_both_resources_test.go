// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The titles of the two warnings about topic "t". The first is the beginning of the second.
const (
	titleDeletesFromT = titleDeletes + ` from topic "t"`
	titleDisablesT    = titleDeletesFromT + " by disabling tiered storage"
)

// Topics "t" and "u" each store seven days of 1 GiB, of which 6 GiB are only in the remote tier.
func TestLoss_NeitherResourceHidesTheOthersWarning(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const (
		week, threeDays = `"retention.ms" = 604800000`, `"retention.ms" = 259200000`
		limited         = week + `, "retention.bytes" = 2147483648`

		bySize      = "(2 GiB), Kafka deletes up to 5.0 GiB"
		byTime      = "(3 days), Kafka deletes up to" // the fake does not date its remote records
		byDisabling = "With remote.storage.enable = false, Kafka deletes up to 6.0 GiB"
	)
	second := func(settings string) string { return topic("u", 1, "config = { "+settings+" }") }
	disabled := tiered(reference, "enabled = false"+allowRemoteDeletion)

	w := tftest.WithProvider(t, providerBlock(tieredCluster(t).Bootstrap(), "adopt_existing = true"))
	w.ApplyConfig(configured(week) + second(week) + tiered(reference, tieringInResource))

	for name, test := range map[string]struct{ planned, ownLoss string }{
		"a size limit":         {configured(limited) + disabled, bySize},
		"a shorter retention":  {configured(threeDays) + disabled, byTime},
		"a destroyed resource": {configured(limited), bySize},
	} {
		t.Run(name, func(t *testing.T) {
			w := w.For(t)
			file := reportTo(w)

			planned := w.ExpectPlan(test.planned+second(week), titleDeletes)

			for _, output := range []tftest.Result{planned, file.take()} {
				output.Contains(t, titleDisablesT, byDisabling, test.ownLoss)
				expectLossWarnings(t, output, 2)
			}
		})
	}

	// The report begins with the topic whose row has a figure, and that warning stands for the others.
	t.Run("beside a second topic", func(t *testing.T) {
		w := w.For(t)
		file := reportTo(w)

		planned := w.ExpectPlan(configured(limited)+disabled+second(threeDays), bySize, byDisabling, byTime)
		expectLossWarnings(t, planned, 3)

		report := file.take()
		report.Contains(t, titleDeletes+` from topic "u"`, "(and 2 more like this)", noFigure)
		report.Omits(t, titleDeletesFromT)
	})
}

// The topic has 6 GiB that are only in the remote tier.
func TestLoss_ADisablingAloneHasOneWarning(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	applied, disabled := tiered(`"t"`, tieringInResource), tiered(`"t"`, "enabled = false"+allowRemoteDeletion)
	w := tftest.WithProvider(t, plainKafka(tieredCluster(t)))
	w.ApplyConfig(applied)

	for name, test := range map[string]struct {
		planned string
		flags   []string
	}{
		"an update":     {disabled, nil},
		"a replacement": {disabled, []string{"-replace=" + tieredT}},
		"a destroy":     {applied, []string{"-destroy"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := w.For(t)
			file := reportTo(w)
			w.Write(test.planned)

			planned, report := w.Plan(tftest.Changes, test.flags...), file.take()

			for _, output := range []tftest.Result{planned, report} {
				output.Contains(t, titleDisablesT)
				expectLossWarnings(t, output, 1)
			}

			before, _, _ := strings.Cut(report.Text, "Warning: "+titleDisablesT)
			if strings.Contains(before, "Warning:") {
				t.Errorf("the report has another warning first:\n%s", report.Text)
			}
			report.Contains(t, titleCannotUndo)
			report.Omits(t, "more like this")
		})
	}
}

func expectLossWarnings(t *testing.T, output tftest.Result, want int) {
	t.Helper()
	if got := output.Count("Warning: " + titleDeletes); got != want {
		t.Errorf("%d warnings about deleted records, want %d:\n%s", got, want, output.Text)
	}
}
