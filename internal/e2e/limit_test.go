// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Each topic fits alone, but not both. Only the one that is planned second gets an error.
func TestStorageLimit_RejectsSumOverLimit(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 2*5578424320-1, ""))

	w.Write(topic("a", 3, gibibyte))
	w.Plan(tftest.Changes).Omits(t, "Warning", "Error")
	both := topic("a", 3, gibibyte) + topic("b", 3, gibibyte)
	w.ExpectError(both, titleLimit, "1 B above the limit")
	w.Apply(tftest.Failure)
	if fake.Has("a") || fake.Has("b") {
		t.Error("a rejected plan has created a topic")
	}

	w.Header = eventStreams(fake, 2*5578424320, "") // equality is allowed
	w.Converge(both)
}

func TestStorageLimit_SuggestsLargeValuesThatFit(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	fake.CreateTopic(t, "there", 2, map[string]string{"retention.bytes": "1073741824"})
	w := tftest.WithProvider(t, eventStreams(fake, 10737418240, ""))

	rejected := w.ExpectError(topic("a", 9, gibibyte), titleLimit)
	number := func(pattern string) int {
		suggested := regexp.MustCompile(pattern).FindStringSubmatch(rejected.Flat())
		if suggested == nil {
			t.Fatalf("the error has no suggestion:\n%s", rejected.Text)
		}
		n, _ := strconv.Atoi(suggested[1])
		return n
	}

	partitions, retention := number(`partitions = (\d+), or`), number(`"retention.bytes" = "(\d+)"`)
	keeps := func(bytes int) string {
		return topic("a", 9, fmt.Sprintf(`config = { "retention.bytes" = %d }`, bytes))
	}
	w.Write(topic("a", partitions, gibibyte))
	w.Plan(tftest.Changes)
	w.ExpectError(topic("a", partitions+1, gibibyte), titleLimit)

	w.Write(keeps(retention))
	w.Plan(tftest.Changes)
	w.ExpectError(keeps(retention*9/8), titleLimit)
}

// Deletions free no storage in the same plan, because Terraform may apply the growth first.
func TestStorageLimit_RejectsOnlyGrowth(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 1<<40, ""))

	a, b := topic("a", 3, gibibyte), topic("b", 3, gibibyte)
	w.Converge(a + b)
	w.Header = eventStreams(fake, 1<<30, "")
	const uncounted = `config = { "retention.bytes" = 1073741824, "segment.ms" = 600000 }`
	for _, step := range []struct {
		law, configuration string
		code               int
	}{
		{"nothing changes", a + b, tftest.NoChanges},
		{"a setting that does not count", topic("a", 3, uncounted) + b, tftest.Changes},
		{"a shrink", topic("a", 3, `config = { "retention.bytes" = 1048576 }`) + b, tftest.Changes},
		{"a delete", a, tftest.Changes},
		{"one byte more", topic("a", 3, `config = { "retention.bytes" = 1073741825 }`) + b, tftest.Failure},
		{"growth with a deletion", topic("a", 4, gibibyte), tftest.Failure},
	} {
		w.Write(step.configuration)
		if got := w.Run("plan", "-no-color", "-input=false", "-detailed-exitcode"); got.Code != step.code {
			t.Errorf("%s: exit %d, want %d\n%s", step.law, got.Code, step.code, got.Text)
		}
	}

	w.Write(a + b)
	w.Destroy(tftest.Success)
}

// The error suggests a size limit that fits. Existing topics without a size limit can still be changed.
func TestStorageLimit_RejectsNewUnboundedTopic(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	head := withQuota(fake, "kafka", 3*10737418240, "")
	w := tftest.WithProvider(t, head)

	free := topic("a", 3, `config = { "retention.bytes" = -1 }`)
	rejected := w.ExpectError(free, titleUnbounded)
	suggested := regexp.MustCompile(`"retention.bytes" = "(\d+)"`).FindStringSubmatch(rejected.Flat())
	if suggested == nil {
		t.Fatalf("the error suggests no size limit:\n%s", rejected.Text)
	}

	w.Write(topic("a", 3, fmt.Sprintf(`config = { "retention.bytes" = %s }`, suggested[1])))
	w.Plan(tftest.Changes)
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "off"
	w.Write(free)
	w.Apply(tftest.Success)

	delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")
	w.Converge(topic("a", 3, `config = { "retention.bytes" = -1, "retention.ms" = 604800001 }`))
	w.ExpectError(topic("a", 4, `config = { "retention.bytes" = -1 }`), titleUnbounded)

	w.Write(topic("a", 3, gibibyte))
	w.Plan(tftest.Changes)
}

// The variable can relax or tighten enforcement, and relaxing it causes a warning. Without a capacity, reservations are
// computed but not enforced.
func TestStorageLimit_EnvironmentOverridesEnforcement(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	growing := topic("a", 3, gibibyte)
	for _, c := range []struct {
		hcl, env string
		code     int
		wantText []string
		silent   string
	}{
		{"error", "warn", tftest.Changes, []string{"Warning: " + titleLimit, "Warning: " + titleWeakened}, "Error"},
		{"error", "off", tftest.Changes, []string{"Warning: " + titleWeakened}, titleLimit},
		{"warn", "", tftest.Changes, []string{"Warning: " + titleLimit}, titleWeakened},
		{"off", "error", tftest.Failure, []string{"Error: " + titleLimit}, titleWeakened},
		{"off", "", tftest.Changes, nil, "Warning"},
		{"error", "none", tftest.Failure, []string{titleEnvironment}, titleLimit},
	} {
		w := tftest.NewWorkspace(t, eventStreams(fake, 1<<30, fmt.Sprintf("enforcement = %q", c.hcl))+growing)
		w.Env["KAFKASTORAGE_ENFORCEMENT"] = c.env
		got := w.Plan(c.code)
		got.Contains(t, c.wantText...)
		got.Omits(t, c.silent)
	}

	w := tftest.NewWorkspace(t, providerBlock(fake.Bootstrap(), "")+growing)
	w.Plan(tftest.Changes).Contains(t, "+ reserved_bytes = 15061745664") // three replicas count on platform kafka
	w.Env["KAFKASTORAGE_CAPACITY_BYTES"] = "1073741824"
	w.Plan(tftest.Failure).Contains(t, titleLimit)
}

// The total would be too low without the hidden topics.
func TestStorageLimit_RejectsGrowthIfTopicsAreHidden(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "foreign", 1, nil)

	fake.Fail(t, kafkatest.Fault{Request: "DescribeConfigs", Code: "TOPIC_AUTHORIZATION_FAILED"})
	w := tftest.WithProvider(t, eventStreams(fake, 1<<40, ""))
	w.ExpectError(topic("a", 1, gibibyte)+topic("b", 1, gibibyte), titleUnreadable,
		"1 topic cannot be read", "topic_prefix", "the role Reader")

	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "warn"
	w.Plan(tftest.Changes).Contains(t, "Warning: "+titleUnreadable)
}

// The prefix applies to resources and to the data source. A capacity of 5578424320 bytes fits three partitions.
func TestStorageLimit_TopicPrefix(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	fake.CreateTopic(t, "others", 9, map[string]string{"retention.bytes": "1073741824"})
	fake.CreateTopic(t, "app-old", 1, map[string]string{"retention.bytes": "1073741824"})
	w := tftest.WithProvider(t, eventStreams(fake, 5578424320, `topic_prefix = "app-"`))

	w.Write(topic("app-a", 2, gibibyte) + topic("b", 9, gibibyte))
	passed := w.Plan(tftest.Changes)
	passed.Contains(t, "Warning: "+titleNotCovered, `"b" does not count`)
	if n := passed.Count("Warning:"); n != 1 {
		t.Errorf("%d warnings:\n%s", n, passed.Text)
	}

	w.ExpectError(topic("app-a", 3, gibibyte), titleLimit)
	w.Write(dataBlock("planned_topics = { b = { partitions = 9 } }") +
		"output \"all\" {\n  value = data.kafkastorage_reserved_storage.all\n}\n")
	values, _ := w.Outputs()["all"].(map[string]any)
	if got := tftest.PickJSON(values, "live_bytes", "final_bytes"); got["live_bytes"] != "1673527296" ||
		got["final_bytes"] != "1673527296" {
		t.Errorf("the data source counts %v", got)
	}

	w.Header = providerBlock(fake.Bootstrap(), "")
	w.Env["KAFKASTORAGE_TOPIC_PREFIX"] = "app-"
	w.Write(topic("app-a", 1, gibibyte))
	w.Plan(tftest.Failure).Contains(t, "Provider setting is missing", "capacity_bytes")
}

// A replacement is not growth, but a service that is over its limit may reject the create after the delete. Only a
// taint shows the warning, because Terraform drops warnings from the second plan call of -replace.
func TestStorageLimit_WarnsThatRecreationMayFail(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 5578424320, ""))

	w.Converge(topic("t", 3, gibibyte))
	w.Header = eventStreams(fake, 5578424319, "")
	w.Write(topic("t", 3, gibibyte))
	w.Plan(tftest.Changes, "-replace="+topicT)

	w.Taint(topicT)
	w.Plan(tftest.Changes).Contains(t, "Warning: "+titleRecreationMayFail)
}

// Topics that the apply has already created must not count twice. 6 × 1673527296 is 90% of 11156848640.
func TestStorageLimit_NoDoubleCountingDuringApply(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 11156848640, ""))

	configuration := ""
	for i := range 6 {
		configuration += topic(fmt.Sprintf("t%d", i), 1, gibibyte)
	}

	w.Write(configuration)
	w.Apply(tftest.Success, "-parallelism=2")
	w.Plan(tftest.NoChanges)
}

// Without a refresh, an unchanged resource can be larger than its topic. That is not growth, because nothing is
// applied.
func TestStorageLimit_IgnoresStaleState(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 1<<40, ""))

	w.Converge(topic("t", 3, gibibyte))
	alter(t, fake, "t", map[string]string{"retention.bytes": "1048576"})
	w.Header = eventStreams(fake, 1<<30, "")
	w.Write(topic("t", 3, gibibyte))
	w.Plan(tftest.NoChanges, "-refresh=false")
	w.Plan(tftest.Failure).Contains(t, titleLimit) // the refresh reveals the growth back to 1 GiB
}

// A destroy starts with a normal plan, in which a missing topic counts as growth. Both documented workarounds must
// work.
func TestStorageLimit_DestroyOverLimit(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 5578424320, ""))

	w.Converge(topic("a", 3, gibibyte))
	w.Write(topic("a", 3, gibibyte) + topic("b", 3, gibibyte))
	w.Plan(tftest.Failure, "-destroy").Contains(t, titleLimit)
	w.Plan(tftest.Changes, "-destroy", "-refresh=false")

	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "off"
	w.Destroy(tftest.Success)
}

// A no-op plan sends the same requests for one topic as for forty, and an apply only writes what changes.
func TestRequests_OneSnapshotPerProcess(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 1<<50, ""))

	var forty strings.Builder
	for i := range 40 {
		forty.WriteString(topic(fmt.Sprintf("t%02d", i), 1, ""))
	}

	plan := func(configuration string) map[string]int {
		w.Converge(configuration)
		fake.ForgetRequests()
		w.Plan(tftest.NoChanges)
		return fake.Requests()
	}

	many := plan(forty.String())
	one := plan(topic("t00", 1, ""))
	// Bootstrapping contacts three servers concurrently, and a varying number of those requests arrive.
	for _, requests := range []map[string]int{one, many} {
		if n := requests["Metadata"]; n > 5 {
			t.Errorf("%d metadata requests", n)
		}
		delete(requests, "Metadata")
	}

	if diff := cmp.Diff(one, many); diff != "" {
		t.Errorf("requests (-one topic +forty topics):\n%s", diff)
	}

	w.Write(topic("t00", 1, `config = { "retention.ms" = 43200000, "segment.ms" = 3600000 }`))
	fake.ForgetRequests()
	w.Apply(tftest.Success)
	writes := 0
	for _, request := range fake.Received() {
		if request.Name == "IncrementalAlterConfigs" && !request.ValidateOnly {
			writes++
		}
	}
	// Up to five per process: three to bootstrap, one to list topics, and one from the client library.
	if n := fake.Requests()["Metadata"]; writes != 1 || n > 10 {
		t.Errorf("%d writes, %v", writes, fake.Requests())
	}
}

// The self-managed edition of Event Streams is Apache Kafka. Three replicas of 200 GiB do not fit on its 300 GiB.
func TestStorageLimit_SelfManagedEventStreamsNeedsNoPlatform(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 100 << 30})
	large := topic("t", 1, "replication_factor = 3\n"+keepsBytes(200<<30))
	w := tftest.WithProvider(t, eventStreams(fake, 300<<30, ""))

	w.ExpectPlan(large, "is for the hosted service", "If this cluster is self-managed", "remove that argument")

	w.Header = providerBlock(fake.Bootstrap(), fmt.Sprintf("storage_quota { capacity_bytes = %d }", int64(300<<30)))
	w.ExpectError(large, titleLimit)
}

// A configuration that lets disks fill up below the limit gets one warning, at the first growth.
func TestStorageLimit_WarnsAboutIneffectiveLimit(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Config: map[string]string{"default.replication.factor": "3"}})
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 100 << 30})
	const topics = "config = { \"retention.bytes\" = 1073741824 }"
	for name, tt := range map[string]struct{ head, accounting, title string }{
		"capacity": {withQuota(fake, "msk_express", 1e15, ""), "", "Storage limit is larger than the disks"},
		"platform": {eventStreams(fake, 1<<37, ""), "", "Cluster does not look like IBM Event Streams"},
		"accounting": {
			withQuota(fake, "kafka", 1<<37, ""), "measured",
			"Environment variable changes the storage accounting",
		},
		"name": {withQuota(fake, "kafka", 1<<37, ""), "", titleNotCovered},
	} {
		w := tftest.WithProvider(t, tt.head)
		w.Env["KAFKASTORAGE_ACCOUNTING"] = tt.accounting
		w.Write(topic("a", 1, topics) + topic("b", 1, topics) + topic("__heartbeat", 1, topics))
		if got := w.Plan(tftest.Changes); got.Count("Warning: "+tt.title) != 1 {
			t.Errorf("%s: want one warning %q:\n%s", name, tt.title, got.Text)
		}
	}
}
