// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func expectOneWarning(t *testing.T, got tftest.Result, title string) {
	t.Helper()
	if got.Count("Warning:") != 1 || got.Count("Warning: "+title) != 1 || got.Count("similar warning") > 0 {
		t.Errorf("want only the warning %q:\n%s", title, got.Text)
	}
}

func TestSafeguards_WithoutEffectNeverFailAnUnchangedPlan(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	topics := topicAt("t", "pay.${count.index}", 1, "count = 2")
	w := tftest.WithProvider(t, onPlatform(fake, "event_streams"))
	w.ApplyConfig(topics)
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "strict"

	w.Header = eventStreams(fake, 1<<40, `topic_prefix = "pay.*"`)
	w.Write(topics)
	expectOneWarning(t, w.Plan(tftest.NoChanges), "Topic prefix matches no topic")

	w.Header, w.Env["KAFKASTORAGE_MAX_PARTITIONS"] = onPlatform(fake, "event_streams"), "9"
	w.Write(topics + dataBlock("enforce = true"))
	w.Plan(tftest.NoChanges).Omits(t, "Warning")

	w.Env["KAFKASTORAGE_LIMIT_PERCENT"] = "80"
	w.Plan(tftest.NoChanges).Contains(t, "Warning: No storage limit is configured")
	w.Write(topics)
	expectOneWarning(t, w.Plan(tftest.NoChanges), "Storage is not limited")
}

// Without a topic, the provider is configured, but does not connect.
func TestSafeguards_SkippedVerificationOnlyWarns(t *testing.T) {
	t.Parallel()
	w := tftest.NewWorkspace(t, `provider "kafkastorage" {
  tls { ca_pem = "ca.pem" }
  storage_quota { enforcement = "strict" }
}
`+topic("t", 1, "count = 0"))
	w.WriteFiles(map[string]string{"ca.pem": must(kafkatest.NewAuthority("root")).PEM})
	w.Env["KAFKA_BOOTSTRAP_SERVERS"], w.Env["KAFKA_SKIP_VERIFY"] = closedPort(t), "true"

	expectOneWarning(t, w.Plan(tftest.NoChanges), "Broker certificates are not verified")
}

// The sandbox has three disks of 1 TiB, on each of which the existing topics count 612 GiB.
func TestSafeguards_CapacityAboveTheDisks(t *testing.T) {
	t.Parallel()
	const title = "Storage limit is larger than the disks"
	fake := sandboxCluster(t)
	reserving := func(bytes string) string {
		return topic("t", 1, "replication_factor = 3\nconfig = { \"retention.bytes\" = "+bytes+" }")
	}
	large, huge := reserving(fmt.Sprint(int64(380<<30))), reserving(fmt.Sprint(int64(500<<30)))

	w := limitedWorkspace(t, fake, "kafka", "capacity_bytes = 4398046511104", "disk_limit_percent = 80")
	report := reportTo(w)
	expectOneWarning(t, w.ExpectPlan(large, "capacity_bytes = 3298534883328"), title)
	report.take().Contains(t, "**Passes with a storage warning.**")

	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "strict"
	w.ExpectError(large, title, "capacity_bytes = 3298534883328")
	w.ExpectError(topicAt("t", "t${count.index}", 1, // together, they pass through each status of the disks
		"count = 10\nreplication_factor = 3\nconfig = { \"retention.bytes\" = 53687091200 }"), titleLimit)

	suggested := regexp.MustCompile(`"retention.bytes" = ("\d+")`).FindStringSubmatch(
		w.ExpectError(huge, titleLimit).Flat())
	if suggested == nil {
		t.Fatal("the error suggests no size limit")
	}
	w.ExpectPlan(reserving(suggested[1]))
}

func TestSafeguards_TopicsThatKeepEverythingGetOneWarning(t *testing.T) {
	t.Parallel()
	topics := func(more string) string {
		return topicAt("t", "t${count.index}", 50, "count = 20\nconfig = { \"retention.ms\" = -1 }\n"+more)
	}
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")

	expectOneWarning(t, w.ExpectPlan(topics(""), "throughput_bytes_per_second"), "New topic can grow without limit")
	w.ExpectPlan(topics("throughput_bytes_per_second = 100"))
	w.ExpectPlan(unknownUntilApply("r", "100")+topics("throughput_bytes_per_second = terraform_data.r.output"),
		titleDeferred).Omits(t, "without limit")
}

// Each of the three disks has 300 MiB, and gets a replica of both topics. The budget only covers one team.
func TestSafeguards_FirstSizeLimitsThatFillADiskGetOneWarning(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const title = "New size limit exceeds the disk limit"
	limited := func(mebibytes int) string {
		return topicAt("t", "team.${count.index}", 1, fmt.Sprintf("count = 2\n"+
			`config = { "retention.bytes" = %d, "segment.bytes" = 1048576, "segment.index.bytes" = 1024 }`,
			mebibytes<<20))
	}
	fake := smallDisks(t, map[string]int64{"team.0": 1 << 20, "team.1": 1 << 20, "other": 100 << 20})
	w := limitedWorkspace(t, fake, "kafka",
		`topic_prefix = "team."`, "capacity_bytes = 1073741824", `enforcement = "strict"`)

	w.ExpectPlan(limited(50)).Omits(t, title)

	w.Write(limited(110))
	planned, _ := w.SavePlan()
	expectOneWarning(t, planned, title)
	w.ExpectSavedPlanToApply()

	// This is the check with which "Choosing a limit" ends its recipe for a guarantee.
	w.Write(limited(110) + dataBlock("") +
		`output "exceeded" { value = data.kafkastorage_reserved_storage.all.limit_exceeded }`)
	if exceeded := w.Outputs()["exceeded"]; exceeded != true {
		t.Errorf("limit_exceeded is %v", exceeded)
	}
}

// The capacity is 2% above the sandbox's disks, which raises each limit by 16 GiB. Each of the topic's three replicas
// leaves 1 GiB for its segment, and another because the forecast moves between the two runs.
func TestSafeguards_HeadroomPassesStrictEnforcement(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka",
		"capacity_bytes = 3364505580994", "limit_percent = 100", "disk_limit_percent = 80", `enforcement = "strict"`)
	w.Write(dataBlock("") + `output "headroom" { value = data.kafkastorage_reserved_storage.all.headroom_bytes }`)
	headroom, _ := w.Outputs()["headroom"].(json.Number)

	w.ExpectPlan(topic("t", 1, fmt.Sprintf("replication_factor = 3\n"+`config = { "retention.bytes" = %d }`,
		must(headroom.Int64())/3-2<<30)), "1 to add")
}
