// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

func strictly(settings storagelimit.Settings) storagelimit.Settings {
	settings.Enforcement = storagelimit.Strict
	return settings
}

// Each disk has 600 MiB, of which 510 may be used, and one partition that gets 1 MiB a day. A plan looks one year
// ahead, so a log that is a year old reaches 730 MiB unless its retention ends sooner.
func TestProjection_RetentionOfAYearOrMore(t *testing.T) {
	t.Parallel()
	const compact, both = "cleanup.policy=compact", "cleanup.policy=compact,delete"
	const limited, mayGrow = "retention.bytes=1073741824", "error: Topic growth is unknown"
	years := func(n int64, settings ...string) plan.State { return topic(3, 1, n*365*day, unlimited, settings...) }
	local := func(n int64) plan.State {
		return years(9, "remote.storage.enable=true", fmt.Sprint("local.retention.ms=", n*365*day))
	}
	has := func(state plan.State, days int64) *fixture {
		return newFixture(3, 600*mib).aged("t", state, mib, days*day)
	}
	undated := has(years(1), 365).offsets("t", measurement.Offsets{End: 500, IsUndated: true})
	service := has(years(1, limited), 365).on(platform.EventStreams)
	tiered := has(local(1), 365).offsets("t", measurement.Offsets{Recent: 358, End: 365, RecentAgeMs: 7 * day})
	unread := has(years(1), 365).edit(func(f *fixture) { clear(f.Offsets) })

	// Beyond its retention, a partition may already keep a segment, and some minutes that round up to 1 MiB.
	const slack = 4 + 1

	for _, test := range []struct {
		name    string
		cluster *fixture
		planned plan.State
		want    string
		added   int64 // whole MiB in each partition
	}{
		{"a year old, three years", has(years(1), 365), years(3), rejected, 365 - slack},
		{"a year old, forever", has(years(1), 365), topic(3, 1, unlimited, unlimited), rejected, 365 - slack},
		{"a year old, 100 more days", has(years(1), 365), timed(465), passes, 100},
		{"a year old, a longer local retention", tiered, local(3), rejected, 365 - slack},
		{"a month old", has(years(1), 30), years(3), passes, 30 - slack},
		{"over the limit, but nothing expires within the year", has(years(2), 300), years(3), passes, 0},
		{"over the limit, shorter", has(years(3), 500), years(2), passes, 0},
		{"never written", has(years(1), 0), years(3), passes, 0},

		{"no timestamps", undated, years(3), mayGrow, 0},
		{"no offsets", unread, years(3), mayGrow, 0},
		{"also compacted, a year old", has(years(1, both), 365), years(3, both), mayGrow, 0},
		{"also compacted, nothing expires within the year", has(years(2, both), 30), years(3, both), passes, 0},
		{"compaction replaces a retention that deletes", has(years(2), 400), years(2, compact), mayGrow, 0},
		{"compaction replaces one that does not yet", has(years(2), 30), years(2, compact), passes, 0},
		{"compaction replaces a year before a launch", has(years(1), 0), years(1, compact), undeclared, 0},
		{"Express counts no retention", has(years(1), 365).on(platform.MSKExpress), years(3), mayGrow, 0},
		{"Event Streams only has reservations", service, years(3, limited), passes, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			settings, planned := measured, change("t", test.planned, 0)
			if !test.cluster.Platform.HasDisks {
				settings = reserved
			}

			ledger, problems := test.cluster.plan(strictly(settings), planned)
			got, detail := verdict(problems)
			if added := ledger.GrowthOf("t").Bytes / 3 / mib; got != test.want || added != test.added {
				t.Errorf("%q with %d MiB, want %q with %d\n%s", got, added, test.want, test.added, detail)
			}
			if test.want != passes && !planned.NeedsCheck(&test.cluster.Cluster) {
				t.Error("the provider would not open the ledger")
			}
		})
	}
}

// Segments roll each hour, at 1 MiB. The limit plus a full segment falls, but each partition grows by 390 MiB.
func TestProjection_SmallerSegmentsHideNoHigherSizeLimit(t *testing.T) {
	t.Parallel()
	const hourly = "segment.ms=3600000"
	f := small().aged("t", topic(3, 1, 90*day, 24*mib, hourly, "segment.bytes=1073741824"), 24*mib, day)
	planned := change("t", topic(3, 1, 90*day, 414*mib, hourly), 0)

	ledger, problems := f.plan(measured, planned)
	got, _ := verdict(problems)
	if added := ledger.GrowthOf("t").Bytes; got != rejected || added != 3*390*mib || !planned.NeedsCheck(&f.Cluster) {
		t.Errorf("%q with %d bytes, needs a check: %t", got, added, planned.NeedsCheck(&f.Cluster))
	}
}

// The disks are 97% full. The compacted topic reserves 1 GiB for each replica.
func TestProjection_RetentionThatIsAddedToCompaction(t *testing.T) {
	t.Parallel()
	limited := func(policy string, bytes int64) plan.State {
		return topic(3, 1, 7*day, bytes, "cleanup.policy="+policy)
	}
	f := newFixture(3, 10*gib).idle("old", timed(7), 9900*mib).aged("t", limited("compact", unlimited), mib, day)

	for _, test := range []struct {
		name        string
		settings    storagelimit.Settings
		limit, rate int64
		want        string
	}{
		{"it reserves less", capacity(30*gib, 85), 500 * mib, 0, passes},
		{"it has a declared rate", measured, 500 * mib, 1000, passes},
		{"it reserves more", capacity(30*gib, 85), 2 * gib, 0, rejected},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, problems := f.plan(test.settings, change("t", limited("compact,delete", test.limit), test.rate))
			if got, detail := verdict(problems); got != test.want {
				t.Errorf("%q, want %q\n%s", got, test.want, detail)
			}
		})
	}
}

// Terraform plans a tainted topic once, as a creation. No other call shows that it keeps more than before.
func TestCheck_StrictEnforcementOfATaintedTopic(t *testing.T) {
	t.Parallel()
	compacted := topic(3, 1, 7*day, unlimited, "cleanup.policy=compact")
	has := func(state plan.State) *fixture { return small().aged("t", state, mib, 7*day) }
	undated := has(timed(7)).offsets("t", measurement.Offsets{End: 500, IsUndated: true})
	deleted := has(timed(7)).edit(func(f *fixture) { f.Offsets, f.afterFirstWrite = nil, true })

	for _, test := range []struct {
		name    string
		cluster *fixture
		planned *plan.TopicSpec
		want    string
	}{
		{"compaction ends", has(compacted), configOf(timed(7), 0), undeclared},
		{"compaction ends, with a rate", has(compacted), configOf(timed(7), 10), passes},
		{"compaction ends, with a size limit", has(compacted), configOf(sized(3, 1, 50), 0), passes},
		{"compaction stays", has(compacted), configOf(compacted, 0), passes},
		{"compaction begins", has(timed(7)), configOf(compacted, 0), undeclared},
		{"compaction begins, with a rate", has(timed(7)), configOf(compacted, 10), passes},
		{"longer, without timestamps", undated, configOf(timed(14), 0), undeclared},
		{"shorter, without timestamps", undated, configOf(timed(3), 0), passes},
		{"longer, at a measured rate", has(timed(7)), configOf(timed(14), 0), passes},
		{"the same in the apply, which has deleted the records", deleted, configOf(timed(14), 0), passes},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, problems := test.cluster.plan(strictly(measured), test.cluster.proposes(nil, test.planned))
			if got, detail := verdict(problems); got != test.want {
				t.Errorf("%q, want %q\n%s", got, test.want, detail)
			}
		})
	}
}
