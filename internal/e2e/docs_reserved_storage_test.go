// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const reservedStorageExamples = root + "examples/data-sources/kafkastorage_reserved_storage/"

// Two modules take 40% of a budget each, and other topics come and go. Their sizes never change.
func TestDocs_ModuleSizesItsTopicFromAShare(t *testing.T) {
	t.Parallel()
	const budget = 100 << 30
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})

	w := tftest.WithProvider(t, withQuota(fake, "kafka", budget, "limit_percent = 100"))
	if err := os.Mkdir(filepath.Join(w.Dir, "topic"), 0o700); err != nil {
		t.Fatal(err)
	}
	w.WriteFiles(map[string]string{
		"topic/main.tf": readText(root + "examples/functions/max_retention_bytes/function.tf"),
	})
	modules := func(share float64) string {
		return fmt.Sprintf(`module "topic" {
  for_each = toset(["a", "b"])
  source   = "./topic"
  name     = each.key
  share    = %g
}
output "reserved" { value = module.topic["a"].reserved_bytes }
`, share)
	}

	w.Write(modules(0.001))
	w.MustRun(tftest.Success, "get")
	w.Plan(tftest.Failure).Contains(t, "too small")

	w.Converge(modules(0.4))
	reserved, _ := strconv.ParseInt(fmt.Sprint(w.Outputs()["reserved"]), 10, 64)
	if reserved > budget*40/100 || reserved < budget*39/100 {
		t.Errorf("the topic reserves %d bytes", reserved)
	}

	fake.CreateTopic(t, "other", 1, map[string]string{"retention.bytes": "1073741824"})
	w.Plan(tftest.NoChanges)
}

func TestDocs_NewClusterIsCheckedBeforeAnyTopicIsCreated(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	example := readText(reservedStorageExamples + "data-source_new_cluster.tf")
	const tooLarge = `large = { partitions = 600, config = { "retention.bytes" = 1073741824 } }`
	w := tftest.NewWorkspace(t, "")

	writeExample(w, fake, strings.Replace(example, "invoices =", tooLarge+"\ninvoices =", 1))
	w.Apply(tftest.Failure).Contains(t, "will be read during apply", "Error: "+titleLimit)
	if fake.Has("invoices") || fake.Has("large") {
		t.Error("a topic was created before the check")
	}
}

// Terraform defers a data source that refers to a changing resource, but not through a module's variable.
func TestDocs_TopicResourcesReachTheDataSourceThroughAModule(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, `module "check" {
  source = "./check"
  topics = { a = kafkastorage_topic.a }
}`)
	if err := os.Mkdir(filepath.Join(w.Dir, "check"), 0o700); err != nil {
		t.Fatal(err)
	}
	w.WriteFiles(map[string]string{"check/main.tf": tftest.RequiredProviders + `
variable "topics" {}
data "kafkastorage_reserved_storage" "this" { planned_topics = var.topics }
output "peak" { value = data.kafkastorage_reserved_storage.this.peak_bytes }
`})
	w.Write(plainKafka(fake) + `output "peak" { value = module.check.peak }` + "\n" +
		topic("a", 2, `replication_factor = 1`+"\n"+`config = { "cleanup.policy" = "compact" }`))

	w.MustRun(tftest.Success, "get")
	w.Plan(tftest.Changes).Contains(t, "peak = 2147483648")
}

// Each directory that links the shared provider file gets its own budget.
func TestDocs_SharedProviderFileSelectsTheBudget(t *testing.T) {
	t.Parallel()
	page := docs("guides/storage-limit-reference.md")
	selection := regexp.MustCompile("`(capacity_bytes = local.*?)`").FindStringSubmatch(page)
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.NewWorkspace(t, "")
	writeExample(w, fake, fmt.Sprintf(`locals { budgets = { payments = 1000, shop = 2000 } }
provider "kafkastorage" {
  storage_quota { %s }
}
data "kafkastorage_cluster" "this" {}
output "budget" { value = data.kafkastorage_cluster.this.capacity_bytes }
`, selection[1]))

	for team, budget := range map[string]string{"payments": "1000", "shop": "2000"} {
		if err := os.Mkdir(filepath.Join(w.Dir, team), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink("../main.tf", filepath.Join(w.Dir, team, "provider.tf")); err != nil {
			t.Fatal(err)
		}
		w.MustRun(tftest.Success, "-chdir="+team, "plan", "-no-color").Contains(t, "budget = "+budget)
	}
}

func TestDocs_AnotherModuleReadsTheHeadroom(t *testing.T) {
	t.Parallel()
	const warning = "The service needs 50 GiB"
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.NewWorkspace(t, eventStreams(fake, 100<<30, "")+`module "service" { source = "./service" }`)
	if err := os.Mkdir(filepath.Join(w.Dir, "service"), 0o700); err != nil {
		t.Fatal(err)
	}
	w.WriteFiles(map[string]string{"service/main.tf": readText(reservedStorageExamples + "data-source_module.tf")})
	w.MustRun(tftest.Success, "get")

	w.Plan(tftest.NoChanges).Omits(t, warning)
	fake.CreateTopic(t, "other", 41, map[string]string{"cleanup.policy": "compact"}) // 41 of 90 GiB
	w.Plan(tftest.NoChanges).Contains(t, warning, "49.0 GiB left")
}

// The caller's topic has no records yet, so only its declared rate shows that it takes most of the budget: a week at
// 110 KiB/s is 63 GiB of 100 GiB.
func TestDocs_AnotherModuleCountsTheDeclaredRates(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "clicks", 1, nil)
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{"clicks": 0}})

	example := readText(reservedStorageExamples + "data-source_module.tf")
	call := regexp.MustCompile(`(?m)^#   (.*\n)`).FindAllStringSubmatch(example, -1)
	caller := `locals { topics = { clicks = { throughput_bytes_per_second = 112640 } } }` + "\n"
	for _, line := range call {
		caller += line[1]
	}

	w := tftest.NewWorkspace(t, withQuota(fake, "kafka", 100<<30, "limit_percent = 100")+caller)
	if err := os.Mkdir(filepath.Join(w.Dir, "service"), 0o700); err != nil {
		t.Fatal(err)
	}
	w.WriteFiles(map[string]string{"service/main.tf": example})
	w.MustRun(tftest.Success, "get")
	w.Plan(tftest.NoChanges).Contains(t, "The service needs 50 GiB")
}

// Another workspace reads the answers of the page after each apply. The budget has 100 GiB, and each topic gets 10 GiB
// a day. "timed" counts with the days that it keeps. "sized" keeps one day, so it counts with 10 GiB if it is measured,
// and otherwise with its size limit. Segments and indexes add less than 1 GiB.
func TestDocs_ReservedStorageAnswersItsQuestions(t *testing.T) {
	t.Parallel()
	page := docs("data-sources/reserved_storage.md")
	tftest.Result{Text: page}.Contains(t, "growth, but not its savings", "run `terraform apply -refresh-only`",
		"Before Terraform 1.10, run a normal apply instead.")

	// Earlier versions cannot apply a refresh that only changes outputs (hashicorp/terraform#35812).
	var refresh []string
	if !tftest.IsBelow(t, "1.10.0") {
		refresh = []string{"-refresh-only"}
	}

	var exporting string
	rows := tableRows(t, page, "| Question |")
	for i, name := range []string{"left", "full", "exported"} {
		answer := strings.Split(rows[i][1], "`")[1]
		answer = regexp.MustCompile(`[a-z_]+`).ReplaceAllString(answer, "data.kafkastorage_reserved_storage.this.$0")
		exporting += fmt.Sprintf("output %q { value = %s }\n", name, answer)
	}

	_, example, _ := strings.Cut(readText(reservedStorageExamples+"data-source.tf"), "\nresource ")
	keeping := func(days, gibibytes int64) string {
		return fmt.Sprintf(`locals {
  each = { partitions = 1, replication_factor = 1, throughput_bytes_per_second = 124276 }
  segments = { "segment.bytes" = 67108864, "segment.index.bytes" = 262144 }
  topics = {
    timed = merge(local.each, { config = merge(local.segments, { "retention.ms" = %d }) })
    sized = merge(local.each, { config = merge(local.segments, { "retention.ms" = 86400000, "retention.bytes" = %d }) })
  }
}
resource `, days*86_400_000, gibibytes<<30) + example + exporting
	}

	for accounting, counted := range map[string]struct{ grown, shrunk float64 }{
		"reserved": {40 + 20, 20 + 15}, "measured": {40 + 10, 20 + 10},
	} {
		t.Run(accounting, func(t *testing.T) {
			t.Parallel()
			options := tieredFake()
			options.Brokers = 1
			fake := kafkatest.StartFake(t, options)
			store := func(gibibytes int64) {
				stored := map[string]int64{"timed": gibibytes << 30}
				fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, UsedBytes: gibibytes << 30, Topics: stored})
			}
			owner := limitedWorkspace(t, fake, "kafka",
				"capacity_bytes = 107374182400", "limit_percent = 100", fmt.Sprintf("accounting = %q", accounting))

			fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
			owner.ApplyConfig(keeping(1, 12))
			owner.ApplyConfig(keeping(4, 20))
			expectAnswers(owner, "after growing", counted.grown)

			store(40)
			owner.ApplyConfig(keeping(2, 15))
			expectAnswers(owner, "after shrinking", counted.grown)

			store(20)
			owner.Apply(tftest.Success, refresh...)
			expectAnswers(owner, "after the refresh", counted.shrunk)
		})
	}
}

// expectAnswers asserts that a workspace has exported a budget of 100 GiB in which some GiB count.
func expectAnswers(owner *tftest.Workspace, when string, gibibytes float64) {
	t := owner.T
	t.Helper()
	reader := tftest.NewWorkspace(t, fmt.Sprintf(`data "terraform_remote_state" "topics" {
  backend = "local"
  config  = { path = %q }
}
output "answers" { value = data.terraform_remote_state.topics.outputs }
`, filepath.Join(owner.Dir, "terraform.tfstate")))

	answers, _ := reader.Outputs()["answers"].(map[string]any)
	number := func(name string) float64 { return must(strconv.ParseFloat(fmt.Sprint(answers[name]), 64)) }
	for name, got := range map[string]float64{
		"left":     100 - number("left")/(1<<30),
		"full":     100 * number("full"),
		"exported": 100 - number("exported")/(1<<30),
	} {
		if got < gibibytes || got > gibibytes+1 {
			t.Errorf("%s, %q counts %.2f GiB, want %.0f", when, name, got, gibibytes)
		}
	}
}

// At 50 MB/s, a week takes 27 TiB.
func TestDocs_TopicsGetTheRateThatTheDataSourceCounts(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 500 << 30})

	const busy = "busy = { partitions = 3, config = {}, throughput_bytes_per_second = 50000000 }"
	example := strings.Replace(readText(reservedStorageExamples+"data-source.tf"), "topics = {", "topics = {\n"+busy, 1)
	tftest.WithProvider(t, providerBlock(fake.Bootstrap(), onDisks)).ExpectError(example, titleLimit, `"busy"`)
}
