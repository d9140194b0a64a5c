// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const usageBlocks = `
data "kafkastorage_disk_usage" "all" {}
data "kafkastorage_topic" "orders" { name = "orders" }
data "kafkastorage_retention_timeline" "orders" { topic = "orders" }

output "brokers" {
  value = [for b in data.kafkastorage_disk_usage.all.brokers : [b.id, b.capacity_bytes, b.used_bytes, b.used_percent]]
}
output "topics" {
  value = [for t in data.kafkastorage_disk_usage.all.topics : [
    t.name, t.disk_bytes, t.remote_bytes, t.throughput_bytes_per_second, t.settles_at_bytes, t.reserved_bytes,
  ]]
}
output "orders" {
  value = [
    data.kafkastorage_topic.orders.disk_bytes, data.kafkastorage_topic.orders.remote_bytes,
    data.kafkastorage_topic.orders.throughput_bytes_per_second, data.kafkastorage_topic.orders.settles_at_bytes,
  ]
}
output "why" {
  value = data.kafkastorage_retention_timeline.orders.summary
}
`

// The topic has 100 records, an hour apart, in 356,400,000 bytes, which is 1,000 bytes per second. Its retention is 3
// days, and its segments roll after 7.
func TestDiskUsage_AgreesAcrossDataSources(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 1, map[string]string{"retention.ms": "259200000", "retention.bytes": "1073741824"})
	fake.CreateTopic(t, "customers", 1, map[string]string{"cleanup.policy": "compact"})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	if err := kafkatest.WriteAged(ctx, fake.Bootstrap(), "orders", 100, kafkatest.Every(time.Hour, 100)); err != nil {
		t.Fatal(err)
	}

	fake.SetDisks(kafkatest.FakeDisks{
		TotalBytes: 3_000_000_000, UsedBytes: 1_000_000_000,
		Topics: map[string]int64{"orders": 356_400_000, "customers": 400_000_000},
	})
	w := tftest.NewWorkspace(t, providerBlock(fake.Bootstrap(), "")+usageBlocks)

	fake.ForgetRequests()
	got := tftest.PickJSON(w.Outputs(), "brokers", "topics", "orders", "why")
	if diff := cmp.Diff(map[string]string{
		"brokers": `[[0,3000000000,1000000000,33.33],[1,3000000000,1000000000,33.33],[2,3000000000,1000000000,33.33]]`,
		"topics": `[["customers",1200000000,null,null,null,3221225472],` +
			`["orders",1069200000,0,1000,1684800000,6568280064]]`,
		"orders": `[1069200000,0,1000,1684800000]`,
		"why": `"Kept for 3 d, but up to 10 d, because a segment stays active for 7 d; ` +
			`segment.ms = 86400000 reduces that to 4 d."`,
	}, got); diff != "" {
		t.Error(diff)
	}
}

// Only the disk usage data source may fail; the other two work without sizes.
func TestDiskUsage_WithoutDescribePermission(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Permissions: []kafkatest.Permission{
		{Operation: "DescribeConfigs"}, {Operation: "Describe", Topic: "*"}, {Operation: "DescribeConfigs", Topic: "*"},
	}})
	fake.CreateTopic(t, "orders", 1, nil)
	w := tftest.NewWorkspace(t, providerBlock(fake.Bootstrap(), "")+usageBlocks)

	got := w.Plan(tftest.Failure)
	got.Contains(t, "Error: "+titleNoDisks, "--operation Describe --cluster")
	if n := got.Count("Error:"); n != 1 {
		t.Errorf("%d errors:\n%s", n, got.Text)
	}
}
