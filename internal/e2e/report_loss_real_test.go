// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// expectReportToCover fails unless a report has no figure for its loss, or one of at least the deleted records.
func expectReportToCover(t *testing.T, report tftest.Result, deleted int64) {
	t.Helper()
	figure := regexp.MustCompile(`deletes up to ([0-9.]+) MiB of records`).FindStringSubmatch(report.Text)
	if figure == nil {
		report.Contains(t, noFigure)
		return
	}

	// The figure is rounded to a tenth.
	if lost := float64(deleted*lossRecord) / mebibyte; must(strconv.ParseFloat(figure[1], 64))+0.1 < lost {
		t.Errorf("Kafka has deleted %.1f MiB:\n%s", lost, report.Text)
	}
}

// The size limit alone deletes one of the four segments, and the retention time deletes three.
func TestRealReport_CoversTheOldRecordsOfACompactedTopic(t *testing.T) {
	testenv.SkipShort(t)
	const segments = `"segment.bytes" = 1048576, "segment.ms" = 315360000000, `
	c := freshReal(t, realTiered)
	w := tftest.WithProvider(t, plainKafka(c))
	w.ApplyConfig(configured(segments + `"cleanup.policy" = "compact", "min.compaction.lag.ms" = 2592000000`))

	ages := slices.Concat(recordsAged(3*oneDay, 30), recordsAged(time.Hour, 10))
	c.do(func(ctx context.Context) error { return kafkatest.WriteAged(ctx, c.Bootstrap(), "t", lossRecord, ages) })

	file := reportTo(w)
	w.ApplyConfig(configured(segments + `"cleanup.policy" = "compact,delete", "min.compaction.lag.ms" = 2592000000,
		"retention.ms" = 86400000, "retention.bytes" = 2900000`))

	left := c.AwaitOffsets(t, "t", 0, func(o kafkatest.Offsets) bool { return o.Earliest >= 30 })
	expectReportToCover(t, file.take(), left.Earliest)
}

// The disabling deletes 20 records in each partition, and the size limit 50 in the first. Together they delete 70.
func TestRealReport_CoversTheLossesOfBothResources(t *testing.T) {
	testenv.SkipShort(t)
	const segments = `"segment.bytes" = 1048576, "segment.ms" = 315360000000, "retention.ms" = -1`
	c := freshReal(t, realTiered)
	w := tftest.WithProvider(t, plainKafka(c))
	w.ApplyConfig(topic("t", 2, "config = { "+segments+" }") + tiered(reference, tieringInResource))

	inBoth := slices.Concat(recordsAged(3*oneDay, 20), recordsAged(time.Hour, 5))
	c.do(func(ctx context.Context) error {
		return errors.Join(kafkatest.WriteAgedTo(ctx, c.Bootstrap(), "t", 2, lossRecord, inBoth),
			kafkatest.WriteAged(ctx, c.Bootstrap(), "t", lossRecord, recordsAged(time.Hour, 55)))
	})
	for partition := range int32(2) {
		c.AwaitOffsets(t, "t", partition, func(o kafkatest.Offsets) bool { return o.EarliestLocal == 20 })
	}

	file := reportTo(w)
	w.ApplyConfig(topic("t", 2, "config = { "+segments+`, "retention.bytes" = 2900000 }`) +
		tiered(reference, "enabled = false"+allowRemoteDeletion))

	first := c.AwaitOffsets(t, "t", 0, func(o kafkatest.Offsets) bool { return o.Earliest >= 50 })
	second := c.AwaitOffsets(t, "t", 1, func(o kafkatest.Offsets) bool { return o.Earliest >= 20 })
	expectReportToCover(t, file.take(), first.Earliest+second.Earliest)
}

func recordsAged(age time.Duration, records int) []time.Duration {
	return slices.Repeat([]time.Duration{age}, records)
}
