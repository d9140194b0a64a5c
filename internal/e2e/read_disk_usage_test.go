// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"regexp"
	"strings"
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
  value = [for b in data.kafkastorage_disk_usage.all.brokers : [
    b.id, b.capacity_bytes, b.used_bytes, b.used_percent,
    floor(b.expected_bytes / 1e6), floor(b.worst_case_bytes / 1e6),
  ]]
}
output "topics" {
  value = [for t in data.kafkastorage_disk_usage.all.topics : [
    t.name, t.disk_bytes, t.remote_bytes, t.throughput_bytes_per_second, try(floor(t.settles_at_bytes / 1e6), null),
    t.reserved_bytes,
  ]]
}
output "orders" {
  value = [
    data.kafkastorage_topic.orders.disk_bytes, data.kafkastorage_topic.orders.remote_bytes,
    data.kafkastorage_topic.orders.throughput_bytes_per_second,
    try(floor(data.kafkastorage_topic.orders.settles_at_bytes / 1e6), null),
  ]
}
output "why" {
  value = data.kafkastorage_retention_timeline.orders.summary
}
`

// The topic has 100 records, an hour apart, in 356,400,000 bytes, which is 1,000 bytes per second. Its retention is 3
// days, and its segments roll after 7. Each whole day has 24 records, so it grows by 502 MB until it has 10 days.
// No other replica swings, so that peak is also the fullest hour of each disk.
func TestDiskUsage_AgreesAcrossDataSources(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 1, map[string]string{"retention.ms": "259200000", "retention.bytes": "1073741824"})
	fake.CreateTopic(t, "customers", 1, map[string]string{"cleanup.policy": "compact"})
	fake.WriteAged(t, "orders", 1, kafkatest.Every(time.Hour, 100))

	fake.SetDisks(kafkatest.FakeDisks{
		TotalBytes: 3_000_000_000, UsedBytes: 1_000_000_000,
		Topics: map[string]int64{"orders": 356_400_000, "customers": 400_000_000},
	})
	w := tftest.NewWorkspace(t, providerBlock(fake.Bootstrap(), "")+usageBlocks)

	fake.ForgetRequests()
	got := tftest.PickJSON(w.Outputs(), "brokers", "topics", "orders", "why")
	if diff := cmp.Diff(map[string]string{
		"brokers": `[[0,3000000000,1000000000,33.33,1502,1502],[1,3000000000,1000000000,33.33,1502,1502],` +
			`[2,3000000000,1000000000,33.33,1502,1502]]`,
		"topics": `[["customers",1200000000,null,null,null,3221225472],` +
			`["orders",1069200000,0,1000,1685,6568280064]]`,
		"orders": `[1069200000,0,1000,1685]`,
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

func TestDiskUsage_SaysWhyRatesAreMissing(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 1, nil)
	fake.SetDisks(kafkatest.FakeDisks{
		TotalBytes: 1 << 30, UsedBytes: 1 << 20,
		Topics: map[string]int64{"orders": 1 << 20},
	})
	fake.Fail(t, kafkatest.Fault{Request: "ListOffsets", Code: "UNKNOWN_SERVER_ERROR"})

	for _, block := range []string{
		`data "kafkastorage_disk_usage" "all" {}`, `data "kafkastorage_topic" "orders" { name = "orders" }`,
		dataBlock(""),
	} {
		w := tftest.NewWorkspace(t, providerBlock(fake.Bootstrap(), "storage_quota {}")+block)
		w.Plan(tftest.NoChanges).Contains(t, "Warning: Write rates cannot be measured", "UNKNOWN_SERVER_ERROR")
	}
}

// Configurations compute with these attributes, so they must not become null when a topic falls silent.
func TestDiskUsage_RateIsZeroAfterAllRecordsHaveExpired(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 1, nil)
	fake.WriteAged(t, "orders", 1, kafkatest.Every(time.Hour, 9))
	if err := fake.Cluster.DeleteRecords("orders", 0, 9); err != nil {
		t.Fatal(err)
	}

	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 3e9, Topics: map[string]int64{"orders": 0}})
	w := tftest.NewWorkspace(t, providerBlock(fake.Bootstrap(), "")+usageBlocks)
	if got := tftest.PickJSON(w.Outputs(), "orders")["orders"]; got != "[0,0,0,0]" {
		t.Errorf("the sizes, the rate and the settled size are %s", got)
	}
}

// The topic keeps six hours, but still has three days, because its second record is dated next year. At this rate, it
// has 112 GB by then.
func TestDiskUsage_NamesATopicThatHasStoppedDeleting(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 1, map[string]string{"retention.ms": "21600000", "segment.bytes": "1048576"})
	ages := kafkatest.Every(time.Hour, 72)
	ages[1] = -365 * 24 * time.Hour
	fake.WriteAged(t, "orders", 1, ages)

	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 3e9, UsedBytes: 3e8, Topics: map[string]int64{"orders": 3e8}})
	w := tftest.NewWorkspace(t, providerBlock(fake.Bootstrap(), "")+usageBlocks+
		`output "problems" { value = data.kafkastorage_disk_usage.all.problems }`)
	got := tftest.PickJSON(w.Outputs(), "orders", "problems")
	settlesAt112GB := regexp.MustCompile(`,1119\d\d]$`) // in MB; the records age while the test runs
	if !settlesAt112GB.MatchString(got["orders"]) || !strings.Contains(got["problems"], "timestamp in the future") {
		t.Error(got)
	}
}

// The small disks are 38% full, and the topic is going to keep up to 14 days instead of 4.
func TestDocs_NightlyChecksNoticeTraffic(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 1, nil)
	fake.WriteAged(t, "orders", 1, kafkatest.Every(time.Hour, 96))

	check := blockWith(docs("guides/nightly-check.md"), `check "`)
	for example, code := range map[string]int{
		check: tftest.Success, readText(root + "examples/fleet/disks/main.tf"): tftest.Failure,
	} {
		w := tftest.NewWorkspace(t, "")
		writeExample(w, fake, example)

		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1e10, UsedBytes: 3e8, Topics: map[string]int64{"orders": 3e8}})
		w.Apply(tftest.Success).Omits(t, "Warning")
		w.Plan(tftest.NoChanges).Omits(t, "used_bytes")
		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 8e8, UsedBytes: 3e8, Topics: map[string]int64{"orders": 3e8}})
		w.Apply(code).Contains(t, "Broker 0 is at 38%, and reaches its limit of 85% in about 5 days.",
			`Growing fastest: "orders"`)
	}
}

func TestDiskUsage_SearchesNoMoreThanAGrowingPlan(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 4, nil)
	fake.WriteAged(t, "orders", 4, kafkatest.Every(time.Hour, 200))
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1e12, Topics: map[string]int64{"orders": 3e8}})

	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))
	searches := func(configuration string, code int) (count int) {
		fake.ForgetRequests()
		w.Write(configuration)
		w.Plan(code)
		for _, request := range fake.Received() {
			count += request.Searches
		}
		return count
	}

	ofPlan := searches(topic("new", 1, ""), tftest.Changes)
	ofCheck := searches(`data "kafkastorage_disk_usage" "all" {}`, tftest.NoChanges)
	if ofCheck != ofPlan || ofPlan == 0 {
		t.Errorf("the check has sent %d searches, and the plan %d", ofCheck, ofPlan)
	}
}
