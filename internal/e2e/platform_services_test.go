// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func iamWorkspace(t *testing.T, fake *kafkatest.Fake, iam *kafkatest.FakeIAM, role string) *tftest.Workspace {
	t.Helper()
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), fmt.Sprintf(`
  platform = "msk"
  storage_quota {}
  sasl {
    mechanism = "aws-iam"
    aws { role_arn = %q }
  }`, role)))
	maps.Copy(w.Env, iam.Environment)
	return w
}

// Each creation takes 60 ms, one after the other, so the apply outlasts several credentials.
func TestIAM_ApplySurvivesExpiryAndThrottling(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "old", 3, nil)
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{"old": 1}})
	fake.Disturb(t, kafkatest.Disturbance{
		Request: "CreateTopics", Writes: true, How: kafkatest.Delay, By: 60 * time.Millisecond,
	})
	iam := fake.RequireIAM(t, 1900*time.Millisecond)

	w := iamWorkspace(t, fake, iam, "arn:aws:iam::123456789012:role/topics")
	w.ApplyConfig(`
resource "kafkastorage_topic" "t" {
  count      = 60
  name       = "t${count.index}"
  partitions = 1
}`, "-parallelism=1").Omits(t, "Warning")

	for i := range 60 {
		if !fake.Has(fmt.Sprint("t", i)) {
			t.Errorf("topic %d is missing", i)
		}
	}
	if counts := iam.Counts(); counts.Issued < 3 || counts.Throttled < 3 {
		t.Errorf("too little went wrong: %+v", counts)
	}
}

func TestIAM_WrongCredentialsAreNotRetried(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	iam := fake.RequireIAM(t, time.Hour)

	iamWorkspace(t, fake, iam, "").ExpectError(topic("t", 1, ""), "Kafka authentication failed", "Access denied")
	if counts := iam.Counts(); counts.Logins > 4 { // one for each bootstrap server, and a throttled one again
		t.Errorf("%+v", counts)
	}
}

func TestApsaraMQ_ExhaustedQuotaIsNoCollision(t *testing.T) {
	t.Parallel()
	const message = "The max topic count of your instance is 50, topic runs out"

	fake := kafkatest.StartFake(t, tieredFake())
	fake.Fail(t, kafkatest.Fault{Request: "CreateTopics", Code: "INVALID_TOPIC_EXCEPTION", Message: message})
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `platform = "apsaramq"`))
	w.ExpectError(topic("orders", 1, ""), "Kafka rejected the request to create the topic", message)
}

func TestApsaraMQ_WaitsForOtherCreations(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	rejected := fake.Fail(t, kafkatest.Fault{
		Request: "CreateTopics", Writes: true, Times: 3, Code: "INVALID_TOPIC_EXCEPTION",
		Message: "Try to create topic: orders. But some other topics are being created, please try again later.",
	})

	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `platform = "apsaramq"`))
	w.ApplyConfig(topic("orders", 1, "replication_factor = 1")).Omits(t, "Warning")
	if n := rejected(); n != 3 || !fake.Has("orders") {
		t.Errorf("%d rejections, created: %t", n, fake.Has("orders"))
	}
}

// The principal can read neither the controller's defaults nor a broker's.
func TestEventStreams_FixedFactorIsTheDefault(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
		Permissions: kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs"),
	})

	got := tftest.WithProvider(t, eventStreams(fake, 1<<40, "")).ExpectPlan(topic("t", 1, ""), "replication_factor = 3")
	got.Omits(t, "cannot be checked")
}

func TestApsaraMQ_TimelineMeasuresTheDisks(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 1, nil)
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 100 << 30, UsedBytes: 92 << 30})

	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `platform = "apsaramq"`))
	w.ApplyConfig(`
data "kafkastorage_retention_timeline" "orders" {
  topic                       = "orders"
  throughput_bytes_per_second = 8192
}

output "summary" {
  value = data.kafkastorage_retention_timeline.orders.summary
}`).Contains(t, "while its disk is 92 % full")
}

// Local storage rolls segments by time, whereas cloud storage would fill 36 segments of 1 GiB on each broker.
func TestApsaraMQ_ReplicatedTopicHasLocalStorage(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 18, map[string]string{"retention.ms": "43200000"})
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 20 << 30})
	w := limitedWorkspace(t, fake, "apsaramq", fmt.Sprint("capacity_bytes = ", int64(60<<30)))

	w.ExpectPlan(topic("orders", 36, "throughput_bytes_per_second = 10000\n"+`config = { "retention.ms" = 43200000 }`),
		"1 to add").Omits(t, titleMayRunOut)
	w.ApplyConfig(timelineSummary(`topic = "orders"`)).Contains(t, "a segment stays active for 7 d")
}

func timelineSummary(arguments string) string {
	return `data "kafkastorage_retention_timeline" "t" { ` + arguments + " }\n" +
		`output "summary" { value = data.kafkastorage_retention_timeline.t.summary }`
}

func TestApsaraMQ_TranslatesRetentionHours(t *testing.T) {
	t.Parallel()
	const config, fix = `config = { "retention.hours" = 720 }`, `"retention.ms" = "2592000000"`
	w := tftest.WithProvider(t, onPlatform(kafkatest.StartFake(t, tieredFake()), "apsaramq"))

	w.Write(topic("orders", 1, config))
	w.Run("plan", "-no-color").Contains(t, fix)
	w.ExpectError(timelineSummary(config), "Retention timeline cannot be computed", fix)
}

func TestMSKExpress_NamesAllForbiddenSettingsAtOnce(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `platform = "msk_express"`))

	got := w.ExpectPlan(
		configured(tieredOn+`, "min.insync.replicas" = 2, "segment.bytes" = 536870912, "segment.ms" = 86400000`),
		"Remove min.insync.replicas, remote.storage.enable, segment.bytes, segment.ms.")

	got.Omits(t, "similar warning", localKey)
}

func TestMSKExpress_WarnsOnceAboutTopicsWithoutSizeLimit(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const title = "Warning: Topics without a size limit are not counted"

	fake := kafkatest.StartFake(t, tieredFake())
	for _, name := range []string{"shop.orders", "shop.logs", "other"} {
		fake.CreateTopic(t, name, 1, nil)
	}
	w := limitedWorkspace(t, fake, "msk_express",
		"capacity_bytes = 1099511627776", `topic_prefix = "shop"`, `enforcement = "strict"`)

	added := topic("shop-a", 1, gibibyte) + topic("shop-b", 1, gibibyte)
	w.ExpectPlan(added, title, `2 topics ("shop.logs" and "shop.orders")`).Omits(t, "similar warning")

	limited := topicAt("orders", "shop.orders", 1, gibibyte) + topicAt("logs", "shop.logs", 1, gibibyte)
	w.ApplyConfig(limited).Omits(t, title)
	w.ExpectPlan(limited+added, "2 to add").Omits(t, "Warning")
}

// runServiceExample creates a topic through the provider block of a service's guide, with its way to authenticate.
func runServiceExample(t *testing.T, block string) {
	options, usesAPIKey := tieredFake(), strings.Contains(block, "KAFKASTORAGE_SASL_PASSWORD")
	if usesAPIKey {
		options = kafkatest.EventStreamsFake()
		options.Users = map[string]string{"token": "a-key"}
	}
	fake := kafkatest.StartFake(t, options)
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})

	w := tftest.NewWorkspace(t, "")
	if usesAPIKey {
		w.Env["KAFKASTORAGE_SASL_PASSWORD"] = "a-key"
	}
	if strings.Contains(block, "aws-iam") {
		maps.Copy(w.Env, fake.RequireIAM(t, time.Hour).Environment)
	}

	replicas := 3
	if strings.Contains(block, "apsaramq") {
		replicas = 1
	}
	writeExample(w, fake, block+topic("orders", 3, fmt.Sprint("replication_factor = ", replicas)))
	w.Apply(tftest.Success).Omits(t, "Warning")
	w.Plan(tftest.NoChanges)
}

func TestApsaraMQ_PointsToItsConsoleForADeniedRequest(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.Fail(t, kafkatest.Fault{Request: "CreateTopics", Code: "TOPIC_AUTHORIZATION_FAILED"})

	tftest.WithProvider(t, onPlatform(fake, "apsaramq")).
		ExpectError(topic("orders", 1, ""), "Not authorized to create the topic", "ApsaraMQ console", "import it").
		Omits(t, "kafka-acls.sh")
}

// ACLs stand in for the guide's roles: Reader on the cluster and on all topics, and Manager on the user's own.
func TestEventStreams_WorksWithTheRolesAndPlansOfItsGuide(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	options := kafkatest.EventStreamsFake()
	options.Permissions = slices.Concat(
		kafkatest.PermissionsOn("", "Describe", "DescribeConfigs"),
		kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs"),
		kafkatest.PermissionsOn("own", "Create", "Alter", "AlterConfigs", "Delete"))
	fake := kafkatest.StartFake(t, options)
	fake.CreateTopic(t, "other", 90, nil)

	w := tftest.WithProvider(t, eventStreams(fake, 2e12, "max_partitions = 3000"))
	w.ApplyConfig(topic("own", 1, "")).Omits(t, "Warning")

	w.Header = providerBlock(fake.Bootstrap(), "platform = \"event_streams\"\nstorage_quota { max_partitions = 100 }")
	w.ExpectPlan(topic("own", 10, ""), "1 to change")
	w.ExpectError(topic("own", 11, ""), "Partition limit exceeded")
}
