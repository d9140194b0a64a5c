// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The guide's topic gets 2 MiB a day in one partition. Its local day fits on a disk of 10 MiB, but its week does not.
// The old records nearly fill its size limit, and the new ones would exceed it.
func TestRealDocs_EndingTieringLosesNoRecords(t *testing.T) {
	testenv.SkipShort(t)
	const (
		oldRecords, newRecords = 26, 3
		recordBytes            = mebibyte / 2
		roomyDiskMiB           = 1 << 20
		sizeLimit              = `"retention.bytes" = 13893632` // 26.5 records
	)

	page := docs("guides/tiered-storage.md")
	printed := func(setting string) string {
		t.Helper()
		if !strings.Contains(page, "`"+setting+"`") {
			t.Fatalf("the guide does not say to set %s", setting)
		}
		return setting
	}

	example := regexp.MustCompile(`.*"retention\.bytes".*\n`).ReplaceAllString(blockWith(page, `"orders"`), "")
	example = regexp.MustCompile(`"local\.retention\.bytes".*`).ReplaceAllString(example, sizeLimit)
	stillLimited := strings.Replace(regexp.MustCompile(`.*"local\.retention\..*\n`).ReplaceAllString(example, ""),
		tieredOn, strings.Join([]string{
			tieredOn, printed(`"remote.log.copy.disable" = true`),
			printed(`"local.retention.ms" = -2`), printed(`"local.retention.bytes" = -2`),
		}, "\n"), 1)
	noSizeLimit := printed(`"retention.bytes" = -1`)
	withoutCopying := strings.Replace(stillLimited, sizeLimit, noSizeLimit, 1)
	withoutTiering := strings.NewReplacer(
		tieredOn, printed(`"remote.storage.enable" = false`),
		"config = {", printed("delete_remote_data_on_disable = true")+"\nconfig = {",
	).Replace(withoutCopying)

	c, w := withDisksOf(t, roomyDiskMiB, "")
	write := func(ages []time.Duration) {
		t.Helper()
		c.do(func(ctx context.Context) error {
			return kafkatest.WriteAgedTo(ctx, c.Bootstrap(), "orders", 1, recordBytes, ages)
		})
	}

	// The youngest record is six hours old, so three are within the local day.
	w.Converge(example)
	write(kafkatest.Every(6*time.Hour, oldRecords+1)[:oldRecords])
	c.awaitDeletion("orders", oldRecords-3, 4*recordBytes)

	// Step 1 needs room for the whole retention.
	c.Relay.SetDisks(10*mebibyte, 0)
	w.ExpectError(withoutCopying, titleLimit, "would fill broker")

	c.Relay.SetDisks(roomyDiskMiB*mebibyte, 0)
	w.ExpectPlan(stillLimited, "Warning: "+titleMayDelete)
	w.ApplyConfig(withoutCopying).Omits(t, "Warning")
	w.Plan(tftest.NoChanges).Omits(t, "Warning")

	write(make([]time.Duration, newRecords))
	c.create(kafkatest.RealTopic{
		Name: "sentinel", Partitions: 1, Settings: map[string]string{"retention.ms": "1"},
	})
	c.awaitRetentionCheck(new(int64))
	if n := c.ConsumeAll(t, "orders"); n != oldRecords+newRecords {
		t.Errorf("read %d records after step 1", n)
	}

	// Step 3 warns if step 2 was left out.
	w.Write(withoutTiering)
	w.Plan(tftest.Changes).Contains(t, "Warning: "+titleDeletes)

	// A short retention stands in for the week of step 2. It only deletes the records from before step 1.
	c.keep("orders", time.Hour)
	c.AwaitOffsets(t, "orders", 0, func(o kafkatest.Offsets) bool { return o.Earliest == oldRecords })
	c.keep("orders", 7*oneDay)

	w.Apply(tftest.Success).Omits(t, "Warning")
	w.ApplyConfig(strings.Replace(withoutTiering, noSizeLimit, sizeLimit, 1)).Omits(t, "Warning")
	w.Plan(tftest.NoChanges)
	if n := c.ConsumeAll(t, "orders"); n != newRecords {
		t.Errorf("read %d records after step 4", n)
	}
}
