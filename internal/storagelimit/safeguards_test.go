// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// aboveTheDisks scales the limit of each disk of [small] from 240 to 320 MiB.
var aboveTheDisks = storagelimit.Settings{
	CapacityBytes: 1200 * mib, LimitPercent: 85, DiskLimitPercent: 80, Enforcement: storagelimit.Error,
}

func reservingOnEachDisk(name string, mebibytes int64) storagelimit.Proposal {
	return change(name, sized(3, 1, mebibytes-4), 0)
}

func keptForever(settings ...string) plan.State {
	return topic(3, 1, unlimited, unlimited, settings...)
}

type proposals = []storagelimit.Proposal

// messageCase is a plan with one message, or none, in both orders of its changes.
type messageCase struct {
	name     string
	cluster  *fixture
	settings storagelimit.Settings
	changes  proposals
	want     string
}

func expectMessages(t *testing.T, cases []messageCase) {
	t.Helper()
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			for range 2 {
				_, problems := c.cluster.plan(c.settings, c.changes...)
				if got, _ := verdict(problems); got != c.want || len(problems) > 1 {
					t.Errorf("want only %q, got %+v", c.want, problems)
				}
				slices.Reverse(c.changes)
			}
		})
	}
}

func TestCheck_WarnsIfAPlanNeedsLargerDisks(t *testing.T) {
	t.Parallel()
	const title = "Storage limit is larger than the disks"
	const warns = "warning: " + title

	one := func(mebibytes int64) proposals { return proposals{reservingOnEachDisk("t", mebibytes)} }
	busy := func(mebibytes int64) *fixture { return small().idle("old", timed(7), mebibytes*mib) }
	tiny := proposals{change("t", topic(3, 1, day, mib, "segment.bytes=1048576"), 0)}
	silent := small().edit(func(f *fixture) { f.Disks.Unresponsive = []int64{3} })

	autoscaling, corrected := aboveTheDisks, aboveTheDisks
	autoscaling.Accounting, corrected.CapacityBytes = storagelimit.Measured, 900*mib

	expectMessages(t, []messageCase{
		{"at the limit of today's disks", small(), aboveTheDisks, one(240), passes},
		{"above it", small(), aboveTheDisks, one(241), warns},
		{"with another topic", small(), aboveTheDisks, append(one(250), reservingOnEachDisk("u", 9)), warns},
		{"strict", small(), strictly(aboveTheDisks), one(241), "error: " + title},
		{"with the real capacity", small(), corrected, one(241), rejected},
		{"with measured accounting", small(), autoscaling, proposals{adding(290)}, passes},
		{"above the whole disk", small(), aboveTheDisks, one(310), mayFill},
		{"above it together", small(), aboveTheDisks, append(one(250), reservingOnEachDisk("u", 60)), mayFill},
		{"above the scaled limit", small(), aboveTheDisks, one(321), rejected},
		{"a small plan would pass anyway", busy(250), aboveTheDisks, tiny, passes},
		{"but not above 95%", busy(290), aboveTheDisks, tiny, warns},
		{"a topic shrinks", busy(290), strictly(aboveTheDisks), proposals{change("old", timed(3), 0)}, passes},
		{"a rate rises", busy(290).with("t", timed(7), 0, 0), aboveTheDisks, proposals{raisesRate(1)}, passes},
		{"the total of the disks is unknown", silent, aboveTheDisks, one(241), passes},
	})
}

func TestCheck_WarnsOnceAboutNewTopicsThatKeepEverything(t *testing.T) {
	t.Parallel()
	const warns = "warning: New topic can grow without limit"

	one := func(settings ...string) proposals { return proposals{change("t", keptForever(settings...), 0)} }
	withTierResource := one()
	withTierResource[0].HasTierResource = true

	expectMessages(t, []messageCase{
		{"two topics", small(), measured, append(one(), change("u", keptForever(), 0)), warns},
		{"in a measured budget", small(), measuredBudget, one(), warns},
		{"strict", small(), strictly(measured), one(), undeclared},
		{"reserved", small(), reserved, one(), unbounded},
		{"outside a reserved budget", small().ofTeam(), reserved, proposals{change("u", keptForever(), 0)}, passes},
		{"only partitions are limited", small(), tenPartitions, one(), passes},
		{"a declared rate", small(), measured, proposals{change("t", keptForever(), 1)}, passes},
		{"ten years", small(), measured, proposals{change("t", timed(3650), 0)}, passes},
		{"a size limit", small(), measured, one("retention.bytes=1048576"), passes},
		{"compacted", small(), measured, one("cleanup.policy=compact,delete"), passes},
		{"tiered", small(), measured, one("remote.storage.enable=true"), passes},
		{"a tiered storage resource", small(), measured, withTierResource, passes},
		{"an existing topic", small().with("t", timed(7), 0, 0), measured, one(), passes},
		{"the cloud storage of ApsaraMQ", small().on(platform.ApsaraMQ), measured, one(), passes},
	})
}

func TestCheck_WarningAboutKeepingEverythingFitsThePlatform(t *testing.T) {
	t.Parallel()
	for _, p := range []platform.Platform{platform.Kafka, platform.ApsaraMQServerless} {
		_, problems := small().on(p).plan(measured, change("t", keptForever(), 0))

		_, detail := verdict(problems)
		advisesTiering := strings.Contains(detail, "kafkastorage_topic_tiered_storage")
		if !strings.Contains(detail, `a finite "retention.ms"`) || advisesTiering != (p.Tiers != nil) {
			t.Errorf("%s: %s", p.Title, detail)
		}
	}
}

// The limit of today's disks is 3 × 240 MiB, and the scaled one 3 × 320 MiB.
func TestReview_HeadroomPassesStrictEnforcement(t *testing.T) {
	t.Parallel()
	for settings, want := range map[storagelimit.Settings]int64{aboveTheDisks: 320, strictly(aboveTheDisks): 240} {
		ledger, _ := small().plan(settings)
		if got := storagelimit.NewReview(ledger, nil, false).Headroom; got != 3*want*mib {
			t.Errorf("%s: the headroom is %d MiB", settings.Enforcement, got/mib)
		}

		if _, problems := small().plan(settings, reservingOnEachDisk("t", want)); problem.HasError(problems) {
			t.Errorf("%s: %+v", settings.Enforcement, problems)
		}
	}
}
