// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

const segment = 10

// expectStall checks a topic in a subtest. Unless its settings differ, it keeps a day in small segments.
func expectStall(t *testing.T, name string, want traffic.Stall, c cluster) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		c.settings = c.settings.Over(keeping(24)).Over(topicconfig.Settings{"segment.bytes": fmt.Sprint(segment)})
		if got := c.log().Stall(); got != want {
			t.Errorf("stall %d, want %d", got, want)
		}
	})
}

func TestStall_BeginsOneRecordBeyondWhatRetentionExplains(t *testing.T) {
	t.Parallel()
	// The unexpired records are counted in whole days, with a margin of a quarter and of two segments.
	counted := func(days int) int { return days*240*5/4 + 2*segment }
	idle := func(count int) ages { return burst(count, 8*24) }
	ahead := func(count int) ages { return slices.Replace(latest(count), count-120, count-120+1, yearAhead) }
	localSize := topicconfig.Settings{"local.retention.bytes": "100"}.Over(keepingLocally(30 * 24))
	dailyCleanup := retention.Cleanup{DailyBelowPercent: 75}
	for name, test := range map[string]struct {
		cluster   cluster
		records   func(count int) ages
		explained int
		stall     traffic.Stall
	}{
		"a day":              {cluster{}, latest, counted(1), traffic.NotDeleted},
		"a daily cleanup":    {cluster{cleanup: dailyCleanup}, latest, counted(1 + 1), traffic.NotDeleted},
		"no local retention": {cluster{settings: keepingLocally(0)}, latest, counted(1), traffic.NotCopied},
		"three local hours":  {cluster{settings: keepingLocally(3)}, latest, counted(1), traffic.NotCopied},
		"a local week":       {cluster{settings: keepingLocally(7 * 24)}, latest, counted(7), traffic.NotCopied},
		// A size limit counts twice, and so does what the rate writes within the retention.
		"a size limit":       {cluster{settings: keepingBytes(100)}, idle, 2 * (100 + segment), traffic.NotDeleted},
		"a local size limit": {cluster{settings: localSize}, idle, 2 * (100 + segment), traffic.NotCopied},
		"a future timestamp": {cluster{settings: keeping(8 * 24)}, ahead, 2 * 8 * 240, traffic.FutureRecord},
	} {
		test.cluster.partitions = one(test.records(test.explained))
		expectStall(t, name+", explained", traffic.NoStall, test.cluster)

		test.cluster.partitions = one(test.records(test.explained + 1))
		expectStall(t, name+", one more", test.stall, test.cluster)
	}
}

func TestStall_NeedsEvidenceThatRecordsAreOverdue(t *testing.T) {
	t.Parallel()
	overdue := one(burst(100, 24+1))
	expectStall(t, "expired for an hour", traffic.NotDeleted, cluster{partitions: overdue})
	expectStall(t, "expired for less", traffic.NoStall, cluster{partitions: one(burst(100, 24+0.9))})
	expectStall(t, "no timestamps", traffic.NoStall, cluster{partitions: overdue, isUndated: true})
	expectStall(t, "only deleted records are left", traffic.NoStall,
		cluster{partitions: one(), deleted: 100, sizes: map[int32]int64{0: 100}})
	expectStall(t, "over a local week, without a size limit", traffic.NoStall,
		cluster{partitions: one(latest(30 * 240)), settings: keepingLocally(7*24 + 1)})

	ahead := one(ages{-24 - 1}, latest(240))
	expectStall(t, "dated a day ahead", traffic.NoStall, cluster{partitions: one(ages{-24}, latest(240))})
	expectStall(t, "dated further ahead", traffic.FutureRecord, cluster{partitions: ahead})
	expectStall(t, "dated ahead, but kept forever", traffic.NoStall, cluster{partitions: ahead, settings: keeping(-1)})

	// A first record can stay for twice the retention, a day, and the week in which its segment was active.
	const lifetime = (2*30 + 1 + 7) * 24
	month, old := keeping(30*24), one(burst(100, lifetime+1))
	expectStall(t, "not yet too old", traffic.NoStall, cluster{partitions: one(burst(100, lifetime)), settings: month})
	expectStall(t, "too old", traffic.NotDeleted, cluster{partitions: old, settings: month})
	expectStall(t, "too old, but compacted", traffic.NoStall, cluster{partitions: old, settings: compactDelete})
	expectStall(t, "too old, but only full segments roll", traffic.NoStall,
		cluster{partitions: old, settings: month, cleanup: retention.Cleanup{KeepsActiveSegment: true}})
}

// An idle topic keeps 30 days. Its three records came ten days ago, and the first of them was 90 days late.
func TestStall_ALateRecordStaysAsLongAsItsSegment(t *testing.T) {
	t.Parallel()
	for segmentBytes, want := range map[string]traffic.Stall{"3": traffic.NoStall, "1": traffic.NotDeleted} {
		t.Run("segment.bytes="+segmentBytes, func(t *testing.T) {
			c := &cluster{
				partitions: []ages{{100 * 24, 10 * 24, 10 * 24}},
				settings:   topicconfig.Settings{"segment.bytes": segmentBytes}.Over(keeping(30 * 24)),
			}
			if got := c.log().Stall(); got != want {
				t.Errorf("stall %d, want %d", got, want)
			}
		})
	}
}
