// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// withMeasuredBudget returns a cluster whose disks decide nothing, and a workspace with a budget of some MiB.
func withMeasuredBudget(t *testing.T, mebibytes int64) (realCluster, *tftest.Workspace) {
	t.Helper()
	c := freshReal(t, realRelayed)
	c.Relay.SetDisks(1000*mebibyte, 0)
	return c, tftest.WithProvider(t, withQuota(c, "kafka", mebibytes*mebibyte,
		"accounting = \"measured\"\ntopic_prefix = \"t\""))
}

// The topic gets 0.25 MiB an hour, so its size limit of 2 MiB keeps eight hours. Once that limit is doubled, no
// retention explains why the log is so short.
func TestRealStorageLimit_SizeLimitIsRaisedTwiceInADay(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withMeasuredBudget(t, 75)
	limited := func(bytes int64) string {
		return topic("t", 1, fmt.Sprintf(
			`config = { "retention.ms" = -1, "retention.bytes" = %d, "segment.bytes" = 1048576 }`, bytes))
	}

	c.write(history{
		name: "t", partitions: 1, retention: -time.Millisecond, perDay: 24 * 0.025,
		settings: map[string]string{"retention.bytes": fmt.Sprint(2 * mebibyte)},
		ages:     kafkatest.Every(time.Hour/10, 130),
	})
	c.awaitDeletion("t", 1, 3*mebibyte) // the size limit and a segment
	w.Write(limited(2 * mebibyte))
	importTopic(w, "t")
	w.Converge(limited(4 * mebibyte))

	w.ExpectError(limited(256*mebibyte), titleLimit, `set "retention.bytes" = "18874368"`)
	w.Converge(limited(18874368))
}

// Each replica has 6 MiB of keys, which is 60% of the budget. Six days at 1 MiB come on top of them.
func TestRealStorageLimit_CompactionLagAddsToTheKeys(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withMeasuredBudget(t, 30)
	lagging := func(ms int64) string {
		return topic("t", 1, fmt.Sprintf(`throughput_bytes_per_second = 12
  config = {
    "cleanup.policy" = "compact", "min.compaction.lag.ms" = %d, "retention.ms" = -1, "segment.bytes" = 1048576
  }`, ms))
	}

	c.write(history{
		name: "t", partitions: 1, retention: -time.Millisecond, perDay: 1, ages: hourly(6 * 24),
		settings: map[string]string{"cleanup.policy": "compact"},
	})
	w.Write(lagging(0))
	importTopic(w, "t")

	w.ExpectError(lagging(6*dayMs), titleLimit, `set "min.compaction.lag.ms" = "172800000"`)
	w.Converge(lagging(172800000))
}

// withStrictDisks returns a cluster with disks of 100 MiB, and a workspace in which every storage warning is an error.
func withStrictDisks(t *testing.T) (realCluster, *tftest.Workspace) {
	t.Helper()
	c, w := withDisksOf(t, 100, "")
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "strict"
	return c, w
}

// writing is a topic with some MiB a day on each disk.
func writing(name string, perDay float64, days, segmentBytes int64) string {
	return topic(name, 1, fmt.Sprintf(`replication_factor = 3
  throughput_bytes_per_second = %.0f
  config = { "retention.ms" = %d, "segment.bytes" = %d }`, perDay*mebibyte/86400, days*dayMs, segmentBytes))
}

// Four topics with Kafka's defaults began eight days ago, and together get 5 MiB a day. Their first segments expire on
// day 14, at 70 MiB. That leaves 15 MiB: the new topic needs 7 × 3.7 + 1 = 27, with four days 16, and with three 12.
func TestRealStorageLimit_SegmentsFillTogether(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withStrictDisks(t)
	for i := range 4 {
		c.write(history{
			name: fmt.Sprint("old", i), partitions: 1, retention: 7 * oneDay, perDay: 1.25, ages: hourly(8 * 24),
			settings: map[string]string{"segment.bytes": fmt.Sprint(1 << 30)},
		})
	}

	w.ExpectError(writing("new", 3.7, 7, mebibyte), titleLimit, `set "retention.ms" = "259200000"`,
		"of it because segments fill together")
	w.Converge(writing("new", 3.7, 3, mebibyte))
}

// The first topic peaks at 14 × 5.85 = 82 MiB, also while it is empty. That leaves 3 MiB: the second needs
// 14 × 1.55 + 1 = 23, with two days 4.1, and with one 2.6.
func TestRealStorageLimit_NewTopicKeepsItsPeakInTheNextPlan(t *testing.T) {
	testenv.SkipShort(t)
	_, w := withStrictDisks(t)
	first := writing("first", 5.85, 7, 1<<30)
	w.Converge(first)

	w.ExpectError(first+writing("second", 1.55, 14, mebibyte), titleLimit, `set "retention.ms" = "86400000"`)
	w.Converge(first + writing("second", 1.55, 1, mebibyte))
}
