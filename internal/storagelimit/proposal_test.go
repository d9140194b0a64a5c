// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// endsTiering deletes the tiered storage resource of the topic "t".
func endsTiering(declared int64) storagelimit.Proposal {
	return storagelimit.Proposal{Topic: "t", DeclaredRate: declared, EndsTiering: &topicconfig.Alteration{
		Set: topicconfig.Settings{"remote.storage.enable": "false"}, Remove: []string{"local.retention.ms"},
	}}
}

func proposalScenarios() (all []scenario) {
	add := func(name string, f *fixture, s storagelimit.Settings, want, wantText string,
		changes ...storagelimit.Proposal,
	) {
		all = append(all, scenario{name, f, s, changes, want, wantText})
	}

	over := small().with("t", sized(3, 1, 900), 0, 0)
	add("an update over the limit replaces nothing", over, reserved, passes, "",
		over.proposes(configOf(sized(3, 1, 900), 0), configOf(sized(3, 1, 800), 0)))
	team := newFixture(3, 100*gib).with("team.a", sized(3, 1, 900), 0, 0)
	team.TopicPrefix = "team."
	add("a new topic outside a full budget replaces nothing", team, reserved, passes, "",
		team.proposes(nil, configOf(sized(3, 1, 10), 0)))
	written := small().with("t", timed(7), mib, 3*day)
	add("a compacted replacement is a new topic", written, measured, passes, "",
		written.proposes(nil, configOf(topic(3, 1, 7*day, unlimited, "cleanup.policy=compact"), 0)))

	// 850 B/s for 7 days are 490 MiB, which fit once.
	f := small().with("t", tieredFor(7), 0, 0)
	faster := f.proposes(configOf(timed(90), 850), configOf(timed(90), 1700))
	add("a doubled rate only warns", f, measured, warned, `Topic "t"`, faster)
	add("a doubled rate while tiering ends", f, measured, warned, `Topic "t"`, faster, endsTiering(1700))
	add("a declared rate counts while tiering ends", f, measured, rejected, "",
		unchanged("t", 850), endsTiering(850), change("b", timed(7), 850))
	add("the fix is in config, which manages the tiering", f, measured, rejected, `"local.retention.ms" =`,
		f.proposes(configOf(tieredFor(7), 850), configOf(tieredFor(14), 850)))
	moreLocal := change("t", tieredFor(14), 850)
	moreLocal.HasTierResource, moreLocal.KeepsSettings = true, true
	add("the fix is in the tiered storage resource", f, measured, rejected, "local_retention_ms =", moreLocal)

	// Terraform changes the topic first, and its tiered storage may then fail.
	unread := small().with("t", timed(7), 10*mib, hour).edit(func(f *fixture) { clear(f.Offsets) })
	longer := unread.Diff(configOf(timed(7), 0), *configOf(timed(90), 0))
	tiers := plan.TieredStorageChange{Settings: topicconfig.Diff(timed(90).Overrides, tieredFor(1).Overrides)}
	add("longer at an unknown rate until it is tiered", unread, measured, unknown, "cannot be read",
		storagelimit.ProposalOf(&unread.Cluster, longer, &tiers))
	return all
}

func TestProposal_VerdictAndReportAgree(t *testing.T) {
	t.Parallel()
	for _, s := range proposalScenarios() {
		t.Run(s.name, func(t *testing.T) {
			_, problems := s.cluster.plan(s.settings, s.changes...)
			if got, detail := verdict(problems); got != s.want || !strings.Contains(detail, s.wantText) {
				t.Errorf("%q, want %q with %q:\n%s", got, s.want, s.wantText, detail)
			}

			o := overviewOf(s.cluster, s.settings, s.changes...)
			if exceeds := s.want == rejected || s.want == warned; exceeds != (o.Standing == storagelimit.Exceeding) {
				t.Errorf("%+v", o)
			}
		})
	}
}

// The reservations follow docs/guides/reserved-size.md.
func TestProposal_WhichEditsNeedStorage(t *testing.T) {
	t.Parallel()
	limited := func(settings ...string) plan.State { return topic(3, 1, 7*day, gib, settings...) }
	compacted := func(policy string) plan.State { return topic(3, 1, 7*day, unlimited, "cleanup.policy="+policy) }
	for _, test := range []struct {
		name                     string
		before                   *plan.State
		after                    plan.State
		asks, mayGrow, isChecked bool
	}{
		{"a new topic with one replica", nil, timed(7), true, true, true},
		{"a longer retention", new(timed(7)), timed(14), true, true, true},
		{"more replicas", new(timed(7)), topic(3, 2, 7*day, unlimited), true, true, true},
		{"more partitions, each with a size limit", new(sized(3, 1, 50)), sized(6, 1, 50), true, true, true},
		{"more partitions for the same traffic", new(timed(7)), topic(6, 1, 7*day, unlimited), false, true, true},
		{"larger index files reserve more", new(limited()), limited("segment.index.bytes=1048576"), false, true, true},
		{"compact,delete has no size limit", new(compacted("compact")), compacted("compact,delete"), false, true, true},
		{"a first size limit", new(timed(7)), sized(3, 1, 50), false, false, true},
		{"a lower size limit", new(sized(3, 1, 50)), sized(3, 1, 40), false, false, false},
		{"a shorter retention", new(timed(7)), timed(3), false, false, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := small()
			var before *plan.TopicSpec
			if test.before != nil {
				f, before = f.with("t", *test.before, mib, day), configOf(*test.before, 0)
			}

			p, c := f.proposes(before, configOf(test.after, 0)), &f.Cluster
			asks, mayGrow, isChecked := p.AsksForStorage(c), p.MayGrow(c), p.NeedsCheck(c)
			if asks != test.asks || mayGrow != test.mayGrow || isChecked != test.isChecked {
				t.Errorf("asks for storage %t, may grow %t, is checked %t", asks, mayGrow, isChecked)
			}
		})
	}
}

// Each partition gets 10 MiB a day, so 90 days do not fit on the brokers.
func TestCheckRemoval_OnlyWarnsIfTheTopicStays(t *testing.T) {
	t.Parallel()
	f := small().with("t", tieredFor(3), 30*mib, 3*day)
	for name, test := range map[string]struct {
		topic storagelimit.Proposal
		want  string
	}{
		"the topic stays":       {unchanged("t", 1), "warning: Topic may not fit without tiered storage"},
		"the topic is deleted":  {storagelimit.Proposal{Topic: "t", Deletes: true}, passes},
		"the topic is replaced": {f.proposes(nil, configOf(tieredFor(3), 0)), passes},
	} {
		t.Run(name, func(t *testing.T) {
			changes := []storagelimit.Proposal{test.topic, endsTiering(0)}
			for range 2 {
				ledger, _ := f.plan(measured, changes...)
				checker := storagelimit.Checker{Ledger: ledger, Repeats: &problem.Repeats{}}
				if got, detail := verdict(checker.CheckRemoval("t")); got != test.want {
					t.Errorf("%q:\n%s", got, detail)
				}
				slices.Reverse(changes)
			}
		})
	}
}
