// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// costOf is the sentence about the topics that keep less with fewer partitions.
func costOf(topics string) string {
	return " The size limit (retention.bytes) of " + topics + " applies to each partition, so fewer partitions " +
		"hold less data."
}

func expectLineEnd(t *testing.T, message, want string) {
	t.Helper()
	if !strings.Contains(message+"\n", want+"\n") {
		t.Errorf("no line ends with %q:\n%s", want, message)
	}
}

// Four partitions of 675 MiB hold 2,764,800 KiB, which is 8 days of 86,400 seconds at 4 KiB/s.
func TestPartitionCost_OfOneNewTopic(t *testing.T) {
	t.Parallel()
	const limit, rate, tiered = 675 * mib, 4096, "remote.storage.enable=true"
	cost := costOf(`topic "t"`)
	eightDays := cost + " With 4 partitions and a total rate of 4.0 KiB/s, Kafka can delete records after 8 days."
	overAYear := strings.Replace(eightDays, "8 days", "a year or more", 1)

	month := func(bytes int64, settings ...string) plan.State { return topic(16, 1, 30*day, bytes, settings...) }
	inheriting := month(limit)
	delete(inheriting.Overrides, "retention.bytes")

	for name, test := range map[string]struct {
		planned plan.State
		rate    int64
		want    string
	}{
		"an unknown rate":           {month(limit), 0, cost},
		"a known rate":              {month(limit), rate, eightDays},
		"an inherited limit":        {inheriting, rate, strings.Replace(eightDays, "The", "The inherited", 1)},
		"a few seconds":             {month(rate), rate, strings.Replace(eightDays, "8 days", "less than a minute", 1)},
		"no time limit":             {topic(16, 1, unlimited, limit), rate, eightDays},
		"more than a year":          {topic(16, 1, unlimited, 100*limit), rate, overAYear},
		"compaction and deletion":   {month(limit, "cleanup.policy=compact,delete"), 0, cost},
		"a local and a total limit": {month(limit, tiered, "local.retention.bytes=1048576"), rate, eightDays},
		"the retention is missed":   {topic(16, 1, 8*day+1, limit), rate, eightDays},
		"the retention is reached":  {topic(16, 1, 8*day, limit), rate, ""},
		"no size limit":             {month(unlimited), rate, ""},
		"only compaction":           {month(limit, "cleanup.policy=compact"), 0, ""},
		"only a local limit":        {month(unlimited, tiered, "local.retention.bytes=1048576"), rate, ""},
	} {
		t.Run(name, func(t *testing.T) {
			settings := storagelimit.Settings{MaxPartitions: 4, Enforcement: storagelimit.Error}
			_, problems := small().plan(settings, change("t", test.planned, test.rate))

			_, message := verdict(problems)
			expectLineEnd(t, message, "set partitions = 4."+test.want)
		})
	}
}

func TestPartitionCost_FollowsEachSuggestionOfFewerPartitions(t *testing.T) {
	t.Parallel()
	partitions := func(most int64) storagelimit.Settings {
		settings := measured
		settings.MaxPartitions = most
		return settings
	}
	replicas := func(enforcement storagelimit.Enforcement) storagelimit.Settings {
		return storagelimit.Settings{MaxReplicasPerBroker: 10, Enforcement: enforcement}
	}

	two, wider := sized(2, 1, 10), several("t", 1, sized(16, 1, 10), 0)
	crowded, uneven := small().with("a", sized(25, 1, 1), 0, 0), several("t", 1, sized(4, 1, 1), 0)
	apsara := newFixture(3, 100*gib).edit(func(f *fixture) { f.Platform = platform.ApsaraMQ })
	cost := costOf(`topic "t0"`)

	for name, test := range map[string]struct {
		cluster  *fixture
		settings storagelimit.Settings
		changes  []storagelimit.Proposal
		want     string
	}{
		"a measured rate": { // 40 MiB at 8 MiB a day
			small().aged("t0", two, 4*mib, 2*day), partitions(4), wider, "Kafka can delete records after 5 days.",
		},
		"an idle topic":            {small().idle("t0", two, mib), partitions(4), wider, "set partitions = 4."},
		"a topic in its first day": {small().aged("t0", two, 24*mib, 2*hour), partitions(4), wider, cost},
		"an ignored size limit":    {apsara, partitions(4), wider, "set partitions = 4."},
		"a cap on topics with and without a limit": {
			small(), partitions(12),
			slices.Concat(several("t", 2, sized(6, 1, 1), 99), several("u", 1, topic(6, 1, day, unlimited), 0)),
			costOf(`topics "t0" and "t1"`),
		},
		"a cap on many topics": {small(), partitions(150), several("t", 50, sized(6, 1, 1), 0), costOf("these topics")},
		"of which most have a limit": {
			small(), partitions(150),
			slices.Concat(several("t", 45, sized(6, 1, 1), 0), several("u", 5, topic(6, 1, day, unlimited), 0)),
			costOf("45 of these topics"),
		},
		"an amount": {
			small(), partitions(2), several("t", 2, sized(16, 1, 1), 0),
			"raise max_partitions." + costOf(`topics "t0" and "t1"`),
		},
		"the placement warning": {crowded, replicas(storagelimit.Error), uneven, "after the apply." + cost},
		"the placement error": {
			crowded, replicas(storagelimit.Strict), uneven,
			"after the apply.\nTo fit, change only topic \"t0\": set partitions = 3." + cost,
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, problems := test.cluster.plan(test.settings, test.changes...)

			_, message := verdict(problems)
			expectLineEnd(t, message, test.want)
		})
	}
}

func TestPartitionCost_IsInAShortenedError(t *testing.T) {
	t.Parallel()
	strict := measured
	strict.Enforcement = storagelimit.Strict

	_, problems := small().plan(strict, several("t", 2, sized(3, 1, 360), 0)...)
	if len(problems) != 2 || !strings.Contains(problems[1].Detail, "or add capacity."+costOf(`topic "t1"`)) {
		t.Errorf("%+v", problems)
	}
}

// writtenAt adds the topic "t", whose partitions have had the given MiB on each of two days.
func (f *fixture) writtenAt(state plan.State, mebibytesPerDay ...int64) *fixture {
	f.Topics["t"] = state
	for id, rate := range mebibytesPerDay {
		bytes := 2 * rate * mib
		offsets := measurement.Offsets{End: bytes, RecentAgeMs: 2 * day, OldestAgeMs: 2 * day}
		f.addPartition("t", []int{id % len(f.Brokers)}, bytes, offsets)
	}
	return f
}

// The topic gets 60 MiB a day. The suggested 120 MiB last 4 days at 30 MiB a day, 7.5 at 16, and 12 at the average.
// Today's 60 MiB last half as long, or 8 days if the traffic is divided among eight partitions.
func TestFillTime_IsThatOfAMuchBusierPartition(t *testing.T) {
	t.Parallel()
	capped := func(partitions, mebibytes int64) plan.State { return topic(partitions, 1, 30*day, mebibytes*mib) }
	eightPartitions := measured
	eightPartitions.MaxPartitions = 8

	for _, test := range []struct {
		rates           []int64
		limit, afterCut string
	}{
		{[]int64{6, 30, 6, 6, 6, 6}, "the busiest partition can fill in 4 days", "its records after 2 days"},
		{
			[]int64{16, 9, 9, 9, 9, 8},
			"the busiest partition can fill in 7 days 12 hours", "its records after 3 days 18 hours",
		},
		{[]int64{15, 9, 9, 9, 9, 9}, "the topic's rate fills in 12 days", "delete records after 8 days"},
		{[]int64{10, 10, 10, 10, 10, 10}, "the topic's rate fills in 12 days", "delete records after 8 days"},
	} {
		f := newFixture(3, 100*gib).writtenAt(capped(6, 60), test.rates...)

		_, problems := f.plan(reserved, change("t", capped(6, 200), 0))
		_, message := verdict(problems)
		expectLineEnd(t, message, "(120.0 MiB, which "+test.limit+").")

		_, problems = f.plan(eightPartitions, change("t", capped(12, 60), 0))
		_, message = verdict(problems)
		expectLineEnd(t, message, test.afterCut+".")
	}
}
