// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func applySaved(w *tftest.Workspace) tftest.Result {
	w.T.Helper()
	return w.Run("apply", "-no-color", "-input=false", "saved")
}

// Each topic is larger than a disk, which the plan cannot know.
func TestApply_StopsEveryTopicThatDoesNotFit(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 200 << 20})
	w := tftest.WithProvider(t, withQuota(fake, "kafka", 600<<20, ""))

	const large = `replication_factor = 1
  config = { "retention.bytes" = terraform_data.size.output, "segment.bytes" = 1048576, "segment.index.bytes" = 4096 }`
	w.Write(unknownUntilApply("size", "230686720") + topic("a", 1, large) + topic("b", 1, large))

	got := w.Apply(tftest.Failure)
	if got.Count("Error: "+titleLimit) != 2 || got.Count("this plan adds") != 1 || fake.Has("a") || fake.Has("b") {
		t.Errorf("a exists: %t, b exists: %t\n%s", fake.Has("a"), fake.Has("b"), got.Text)
	}
}

func TestApply_WrongPasswordIsAnErrorOfEveryResource(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Users: map[string]string{"root": "right"}})
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `sasl { username = "root" }`))
	w.Write(topic("a", 1, "") + topic("b", 1, "") + topic("c", 1, "") + tftest.Access("a", "User:app",
		tftest.ReadTopics("a")) +
		tftest.ScramUser("a", "app", "512", `password = "a-secret"`) + tftest.UserQuota("a", "app", 1, ""))
	w.Env["KAFKASTORAGE_SASL_PASSWORD"], w.Env["KAFKASTORAGE_REQUEST_TIMEOUT"] = "right", "2s"
	w.Plan(tftest.Changes, "-out=saved")

	w.Env["KAFKASTORAGE_SASL_PASSWORD"] = "wrong"
	got := applySaved(w)
	got.Omits(t, "inconsistent", "bug in the provider")
	if got.Count("Error: ") != 6 || got.Count(problem.SeeOtherError) != 5 || fake.Has("a") || fake.Has("b") ||
		fake.Has("c") {
		t.Errorf("want six errors, one of them in full, and no topic:\n%s", got.Text)
	}
}

func TestApply_ReportsRecordsThatArrivedAfterThePlan(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		protected, plannedEmpty, isKept bool
		want                            string
	}{
		{false, true, false, "Warning: " + titleDeletesData},
		{true, true, true, "Error: " + titleNotAllowed},
		{true, false, false, ""}, // the plan has shown the records
	} {
		fake := kafkatest.StartFake(t, tieredFake())
		w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(),
			fmt.Sprint("data_loss_protection = ", test.protected)))
		w.ApplyConfig(topic("t", 1, ""))
		write := func() {
			fake.WriteAged(t, "t", 1, kafkatest.Every(1, 1000))
		}

		if !test.plannedEmpty {
			write()
		}
		w.Write("")
		w.Plan(tftest.Changes, "-out=saved")
		write()

		got := applySaved(w)
		if test.want == "" {
			got.Omits(t, "Warning", "Error")
		} else {
			got.Contains(t, test.want, "stores 1", "KiB")
		}
		if fake.Has("t") != test.isKept || (w.StateOf(topicT) != nil) != test.isKept {
			t.Errorf("%+v: the topic exists: %t", test, fake.Has("t"))
		}
	}
}

// Each data source depends on the resources, so Terraform reads it during the apply.
func TestApply_DataSourcesSeeItsChanges(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
	w := tftest.WithProvider(t, withQuota(fake, "kafka", 1<<40, ""))
	configuration := func(name string, partitions int) string {
		text := topicAt("t", name, partitions, gibibyte) + tftest.Access("a", "User:app", tftest.ReadTopics(name))
		for kind, body := range map[string]string{
			"cluster": "", "disk_usage": "", "reserved_storage": "", "topics": "",
			"topic":  fmt.Sprintf("name = %q", name),
			"access": fmt.Sprintf("topic = %q", name), "retention_timeline": fmt.Sprintf("topic = %q", name),
		} {
			text += fmt.Sprintf("data \"kafkastorage_%s\" \"d\" {\n%s\ndepends_on = [%s, kafkastorage_access.a]\n}\n",
				kind, body, topicT)
		}
		return text + `output "seen" {
  value = join(" ", [
    data.kafkastorage_reserved_storage.d.live_bytes == kafkastorage_topic.t.reserved_bytes,
    data.kafkastorage_reserved_storage.d.live_partitions, data.kafkastorage_topic.d.partitions,
    data.kafkastorage_topic.d.disk_bytes, join(",", data.kafkastorage_topics.d.names),
    join(",", data.kafkastorage_disk_usage.d.topics[*].name), data.kafkastorage_access.d.clients[0].principal,
    strcontains(data.kafkastorage_retention_timeline.d.summary, "1 GiB"), length(data.kafkastorage_cluster.d.brokers),
  ])
}
`
	}

	for _, step := range []struct {
		name       string
		partitions int
	}{{"first", 1}, {"first", 2}, {"second", 3}} {
		w.Write(configuration(step.name, step.partitions))
		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{}})
		if fake.Has("first") {
			fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{"first": 0}})
		}
		w.Apply(tftest.Success).Contains(t,
			fmt.Sprintf(`seen = "true %d %[1]d 0 %s %[2]s User:app true 3"`, step.partitions, step.name))
	}
}

// Twenty modules each create a topic and read the totals.
func TestApply_DataSourcesReadOnlyWhatHasChanged(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
	fake.CreateTopic(t, "unchanged", 1, nil)
	w := tftest.WithProvider(t, withQuota(fake, "kafka", 1<<40, ""))

	var configuration string
	for i := range 20 {
		configuration += topic(fmt.Sprint("t", i), 1, gibibyte) + fmt.Sprintf(
			"data \"kafkastorage_reserved_storage\" \"d%d\" {\n  depends_on = [kafkastorage_topic.t%[1]d]\n}\n", i)
	}
	w.Write(configuration)
	w.Plan(tftest.Changes, "-out=saved")

	fake.ForgetRequests()
	w.Apply(tftest.Success, "saved")
	described := 0
	for _, request := range fake.Received() {
		if request.Name == "DescribeConfigs" && slices.Contains(request.Topics, "unchanged") {
			described++
		}
	}
	if disks := fake.Requests()["DescribeLogDirs"]; described != 1 || disks != 3 {
		t.Errorf("the unchanged topic was described %d times, and the disks of three brokers %d times", described,
			disks)
	}
}

// The cluster changes between a saved plan and its apply. KAFKASTORAGE_CASES sets the number of plans.
func TestApply_KeepsThePromisesOfASavedPlan(t *testing.T) {
	t.Parallel()
	cases := uint64(tftest.CasesOr(5))
	for seed := range cases {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			checkSavedPlan(t, rand.New(rand.NewPCG(46, seed)), seed)
		})
	}
}

func checkSavedPlan(t *testing.T, random *rand.Rand, seed uint64) {
	const diskBytes, mib = int64(1000 << 20), 1 << 20
	password := kafkatest.Password(kafkatest.UserRoot)
	options := tieredFake()
	options.Users = map[string]string{kafkatest.UserRoot: password}
	fake := kafkatest.StartFake(t, options)
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: diskBytes})

	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), fmt.Sprintf(
		"data_loss_protection = true\nsasl { username = %q }\nstorage_quota { capacity_bytes = %d }",
		kafkatest.UserRoot, 3*diskBytes)))
	w.Env["KAFKASTORAGE_SASL_PASSWORD"], w.Env["KAFKASTORAGE_REQUEST_TIMEOUT"] = password, "3s"

	// Every topic has one partition on every disk, and can fill the given size.
	sized := func(name string, mebibytes int64, more string) string {
		return topic(name, 1, fmt.Sprintf("replication_factor = 3\n%s\nconfig = { \"retention.bytes\" = %d, "+
			"\"segment.bytes\" = 1048576, \"segment.index.bytes\" = 4096 }", more, (mebibytes-1)*mib))
	}
	w.ApplyConfig(sized("gone", 2, "") + sized("grown", 50, ""))

	sizes, configuration := map[string]int64{}, ""
	for i, name := range []string{"grown", "a", "b", "c", "d"}[:3+random.IntN(3)] {
		sizes[name] = 60 + random.Int64N(100)
		order := ""
		if i > 0 && random.IntN(3) == 0 {
			order = "depends_on = [kafkastorage_topic.grown]"
		}
		configuration += sized(name, sizes[name], order)
	}
	w.Write(configuration)
	w.Plan(tftest.Changes, "-out=saved")

	// The first cases have one kind of change each, and the later ones any combination.
	happens := func(kind uint64) bool { return seed%5 == kind || seed >= 5 && random.IntN(5) == 0 }
	var used int64
	if happens(0) {
		used = (500 + random.Int64N(480)) * mib
		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: diskBytes, UsedBytes: used})
	}
	isForeign, hasRecords := happens(1), happens(2)
	if isForeign {
		fake.CreateTopic(t, "a", 1, map[string]string{"retention.bytes": "1"})
	}
	if hasRecords {
		kafkatest.NewSASLAuditor(t, fake.Bootstrap()).Produce("gone")
	}
	if happens(3) {
		w.Env["KAFKASTORAGE_SASL_PASSWORD"] = "wrong"
	}

	got := applySaved(w)
	got.Omits(t, "inconsistent", "bug in the provider", "Plugin did not respond")
	if used == 0 && !isForeign && !hasRecords && w.Env["KAFKASTORAGE_SASL_PASSWORD"] == password {
		if got.Code != tftest.Success {
			t.Fatalf("nothing has changed, but the apply fails:\n%s", got.Text)
		}
		w.Plan(tftest.NoChanges)
	}

	var state tftest.State
	w.Show(&state)
	inState := map[string]string{}
	for _, resource := range state.Values.RootModule.Resources {
		config, _ := resource.Values["config"].(map[string]any)
		inState[fmt.Sprint(resource.Values["name"])] = fmt.Sprint(config["retention.bytes"])
	}

	needed, hasGrown := used, false
	for _, name := range []string{"gone", "grown", "a", "b", "c", "d"} {
		inCluster := ""
		if fake.Has(name) && (name != "a" || !isForeign) {
			inCluster = fake.Overrides(name)["retention.bytes"]
			bytes := must(strconv.ParseInt(inCluster, 10, 64)) + mib
			needed, hasGrown = needed+bytes, hasGrown || bytes == sizes[name]*mib
		}
		if inState[name] != inCluster {
			t.Errorf("%s has %q in the state, and %q in the cluster:\n%s", name, inState[name], inCluster, got.Text)
		}
	}

	if hasGrown && needed > diskBytes {
		t.Errorf("the topics that were written need %d MiB:\n%s", needed/mib, got.Text)
	}
	if hasRecords && !fake.Has("gone") || isForeign && fake.Overrides("a")["retention.bytes"] != "1" {
		t.Errorf("records or a foreign topic were lost:\n%s", got.Text)
	}
}

// Terraform shows no warning from the call that plans the new half of a replacement.
func TestApply_ReportsTheRecordsOfAReplacedTopic(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, plainKafka(fake))
	w.ApplyConfig(topic("t", 1, ""))
	kafkatest.NewAuditor(t, fake.Bootstrap()).Produce("t")

	w.Apply(tftest.Success, "-replace="+topicT).Contains(t, "Warning: "+titleDeletesData)
}

// The pipelines guide warns of this outcome. The budget holds 23 partitions, and another workspace takes the last 22.
func TestApply_RenameThatNoLongerFitsLeavesNoTopic(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := limitedWorkspace(t, fake, "event_streams", "capacity_bytes = 42949672960")
	w.ApplyConfig(topicAt("t", "old", 1, gibibyte))

	w.Write(topicAt("t", "new", 3, gibibyte))
	w.Plan(tftest.Changes, "-out=saved")
	fake.CreateTopic(t, "other", 22, nil)

	w.Apply(tftest.Failure, "saved").Contains(t, "Error: "+titleLimit)
	if fake.Has("old") || fake.Has("new") {
		t.Errorf("the old topic exists: %t, and the new one: %t", fake.Has("old"), fake.Has("new"))
	}
}
