// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// reserving is a topic that reserves exactly this many bytes.
func reserving(bytes int64) plan.State {
	return topic(1, 1, day, max(bytes-1, unlimited), "segment.bytes=1")
}

func eventStreams(topics map[string]plan.State) *fixture {
	return small().edit(func(f *fixture) { f.Platform, f.Topics = platform.EventStreams, topics })
}

func capacity(bytes, percent int64) storagelimit.Settings {
	return storagelimit.Settings{CapacityBytes: bytes, LimitPercent: percent, Enforcement: storagelimit.Error}
}

func TestLedger_NinetyPercentRule(t *testing.T) {
	t.Parallel()
	const defaultTopic, smallestInstance = 1673527296, 2048 * gib
	for _, test := range []struct {
		capacity, live, planned int64
		percent, want           string
	}{
		{smallestInstance, 1181 * defaultTopic, defaultTopic, "89.95", passes},
		{smallestInstance, 1182 * defaultTopic, defaultTopic, "90.03", rejected},
		{smallestInstance, 1182 * defaultTopic, 243269632, "89.96", passes},
		{smallestInstance, 1, 1979120929995, "89.99", passes}, // the limit is rounded down
		{smallestInstance, 1, 1979120929996, "90.00", rejected},
		{16735272960, 1, 15061745663, "90.00", passes},
		{16735272960, 1, 15061745664, "90.00", rejected},
		{math.MaxInt64, math.MaxInt64, math.MaxInt64, "200.00", rejected}, // the sum must not overflow
	} {
		t.Run(fmt.Sprintf("%d plus %d of %d", test.live, test.planned, test.capacity), func(t *testing.T) {
			ledger, problems := eventStreams(map[string]plan.State{"live": reserving(test.live)}).
				plan(capacity(test.capacity, 90), change("new", reserving(test.planned), 0))

			_, peak := ledger.Totals()
			got, _ := verdict(problems)
			if percent := storagelimit.Percent(peak, test.capacity, 2); got != test.want || percent != test.percent {
				t.Errorf("%+v: %q at %s%%", test, got, percent)
			}
		})
	}
}

func TestLedger_CountsAllReplicasOfAReassignment(t *testing.T) {
	t.Parallel()
	state := sized(1, 2, 6)
	state.MaxReplicas = 4

	ledger, _ := small().with("t", state, 0, 0).plan(reserved)
	if current, _ := ledger.Totals(); current.Int64() != 40*mib {
		t.Errorf("%s bytes are reserved", current)
	}
}

// A size of 0 stands for a topic without a size limit.
func TestLedger_EventStreamsFollowsTheReservedSizeRule(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		sizes := rapid.MapOf(rapid.StringMatching("[a-h]"), rapid.Int64Range(0, 50))
		live, planned := sizes.Draw(t, "live"), sizes.Draw(t, "planned")
		limit := rapid.Int64Range(1, 300).Draw(t, "limit")

		var peak int64
		topics := map[string]plan.State{}
		for name, bytes := range live {
			topics[name], peak = reserving(bytes), peak+bytes
		}

		var changes []storagelimit.Proposal
		var grows, becomesUnbounded bool
		for name, bytes := range planned {
			changes = append(changes, change(name, reserving(bytes), 0))
			if before, exists := live[name]; !exists || before > 0 {
				becomesUnbounded, grows = becomesUnbounded || bytes == 0, grows || bytes > before
				peak += max(0, bytes-before)
			}
		}

		_, problems := eventStreams(topics).plan(capacity(limit, 100), changes...)
		if got, _ := verdict(problems); strings.HasPrefix(got, "error") != (becomesUnbounded || grows && peak > limit) {
			t.Fatalf("%q at a peak of %d", got, peak)
		}
	})
}

func TestLedger_TopicAndTieredStorageInEitherOrder(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		size := func(name string) int64 { return rapid.Int64Range(0, 20).Draw(t, name) }
		f := small().with("t", sized(3, 2, size("live")), 0, 0)

		before := f.ExistingTopic("t", func(string) bool { return true })
		after := *before
		after.Partitions, after.Settings = 3+size("partitions"), sized(3, 2, size("planned")).Overrides
		topic := f.Diff(before, after)
		tiers := plan.TieredStorageChange{Settings: topicconfig.Alteration{Set: topicconfig.Settings{
			"remote.storage.enable": "true", "local.retention.bytes": fmt.Sprint(size("local") * mib),
		}}}
		tiered := func(topic *plan.Change) storagelimit.Proposal {
			_, states := f.States("t", topic, &tiers)
			return storagelimit.Proposal{Topic: "t", States: states}
		}

		topicFirst, _ := f.plan(reserved, storagelimit.ProposalOf(&f.Cluster, topic, nil), tiered(&topic))
		tiersFirst, _ := f.plan(reserved, tiered(nil), storagelimit.ProposalOf(&f.Cluster, topic, &tiers))
		if a, b := topicFirst.GrowthOf("t"), tiersFirst.GrowthOf("t"); a != b {
			t.Fatalf("topic first %+v, tiered storage first %+v", a, b)
		}
	})
}

// The growth decides which missing permissions and measurements a plan reports. A reservation needs no rate.
func TestLedger_WhichLimitsAChangeDrawsOn(t *testing.T) {
	t.Parallel()
	type growth = storagelimit.Growth
	limited := roomy().with("t", sized(3, 1, 96), 0, 0)
	denied := roomy().edit(func(f *fixture) { f.deniesDisks = true })
	withLimit, withoutLimit := change("t", sized(3, 1, 96), 0), change("t", timed(7), 0)

	for _, test := range []struct {
		name     string
		cluster  *fixture
		settings storagelimit.Settings
		planned  storagelimit.Proposal
		want     growth
	}{
		{"a reservation", roomy(), reserved, withLimit, growth{Bytes: 300 * mib, Budget: true, Disks: true}},
		{"a rate within a reservation", limited, reserved, raisesRate(100), growth{}},
		{"a guess", roomy(), measured, withoutLimit, growth{Disks: true, Estimated: true, Asked: true}},
		{"disks that cannot be read", denied, measured, withLimit, growth{Bytes: 300 * mib, Asked: true}},
		{
			"a topic that Express cannot count", small().on(platform.MSKExpress), reserved, withoutLimit,
			growth{Budget: true, Estimated: true, Asked: true},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if ledger, _ := test.cluster.plan(test.settings, test.planned); ledger.GrowthOf("t") != test.want {
				t.Errorf("%+v, want %+v", ledger.GrowthOf("t"), test.want)
			}
		})
	}
}

func TestLedger_OnlyMissesEvidenceThatALimitNeeds(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name      string
		settings  storagelimit.Settings
		rate      int64
		lacksRate bool
	}{
		{"disks, without a rate", measured, 0, true},
		{"disks, with a rate", measured, 100, false},
		{"only partitions", tenPartitions, 0, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			ledger, _ := roomy().plan(test.settings, change("t", timed(7), test.rate))
			if ledger.LacksRate("t") != test.lacksRate || len(ledger.Gaps()) > 0 {
				t.Errorf("lacks a rate: %t, %+v", ledger.LacksRate("t"), ledger.Gaps())
			}
		})
	}
}
