// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// expectUnmanaged follows the guide's recipe for unmanaged topics, which must print exactly the given names.
func (term terminal) expectUnmanaged(names ...string) {
	t := term.T
	t.Helper()
	testenv.RequireTools(t, "jq")
	page := docs("guides/import.md")
	recipe := blockWith(page, `output "existing"`)

	term.WriteFiles(map[string]string{"unmanaged.tf": recipe})
	got := strings.Fields(term.shell(tftest.Success, commandsAfter(t, page, recipe)).Text)
	if slices.Sort(got); !slices.Equal(got, names) {
		t.Errorf("the unmanaged topics are %q, want %q", got, names)
	}
}

// The labels get a prefix, because they cannot begin with a digit or a hyphen. They are unique, because Kafka rejects
// names that only differ in periods and underscores.
func TestDocs_ImportBlocksWorkForEveryName(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	for _, name := range []string{"3ds.challenges", "_3ds.challenges", "-", "...", "Orders", "orders"} {
		fake.CreateTopic(t, name, 1, nil)
	}
	block := blockWith(docs("guides/import.md"), "import_blocks")
	w := tftest.NewWorkspace(t, "")

	writeExample(w, fake, strings.Replace(block, `name_prefix = "orders."`, "", 1))
	writeExample(w, fake, fmt.Sprint(w.Outputs()["import_blocks"]))
	w.Plan(tftest.Changes, "-generate-config-out=topics.tf").Contains(t, "Plan: 6 to import, 0 to add, 0 to change")
}

func TestDocs_QueryImportsAndTakesNewTopics(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "payments.booked", 1, nil)
	fake.CreateTopic(t, "by-hand", 1, nil)

	w := tftest.NewWorkspace(t, `provider "kafkastorage" {}`)
	w.UseNewest()
	w.WriteFiles(map[string]string{"topics.tfquery.hcl": blocksOf(docs("list-resources/topic.md"), "terraform")[0]})
	term := openTerminal(w, fake)
	term.approveApplies()
	term.shell(tftest.Success, "terraform init")

	term.shell(tftest.Success, commandsAfter(t, docs("guides/import.md"), ".tfquery.hcl")).
		Contains(t, "Resources: 1 imported, 0 added, 0 changed, 0 destroyed.")

	term.WriteFiles(map[string]string{"new.tf": topicAt("new", "payments.new", 1, "")})
	term.Apply(tftest.Success).Contains(t, "Resources: 1 added, 0 changed, 0 destroyed.")
	term.expectUnmanaged("by-hand")
}

// A topic that the configuration only reads, or only tiers, is not managed.
func TestDocs_UnmanagedTopicsAreFoundInEveryLayout(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "read", 1, nil)
	fake.CreateTopic(t, "tiered", 1, nil)

	term := openTerminal(tftest.NewWorkspace(t, topic("single", 1, "")+tiered(`"tiered"`, oneDayLocally)+`
data "kafkastorage_topic" "read" { name = "read" }
module "team" { source = "./team" }
`), fake)
	if err := os.Mkdir(filepath.Join(term.Dir, "team"), 0o700); err != nil {
		t.Fatal(err)
	}
	term.WriteFiles(map[string]string{
		"team/main.tf": tftest.RequiredProviders + topicAt("t", "counted${count.index}", 1, "count = 2"),
	})
	term.approveApplies()
	term.shell(tftest.Success, "terraform init; terraform apply")

	term.expectUnmanaged("read", "tiered")
}

// At 50 MB/s, a week takes 27 TiB.
func TestDocs_ImportRecipeReadsEveryKeyOfItsFile(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 500 << 30})

	page := docs("guides/import.md")
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), onDisks+"\n"+bothProtections))
	w.Write(blockWith(page, "topics.yaml"))
	apply := func(code int, keys string) tftest.Result {
		t.Helper()
		w.WriteFiles(map[string]string{"topics.yaml": "t: {partitions: 3, replication_factor: 3,\n  " + keys + "}"})
		return w.Apply(code)
	}

	apply(tftest.Failure, "partitions: 6").Contains(t, `"partitions" is in line 1 and again in line 2`)
	apply(tftest.Failure, "configs: {retention.ms: -1}, rate: 1").Contains(t, "t has unknown keys: configs, rate.")
	apply(tftest.Failure, "throughput_bytes_per_second: 50000000").Contains(t, "Error: "+titleLimit)
	if fake.Has("t") {
		t.Fatal("the rejected topic exists")
	}

	apply(tftest.Success, "config: {remote.storage.enable: true}")
	apply(tftest.Success, "config: {remote.storage.enable: false}, delete_remote_data_on_disable: true")
	apply(tftest.Success, "config: {retention.ms: 86400000}, allow_data_loss: {retention.ms: 86400000}, "+
		"deletion_protection: false")
	w.Destroy(tftest.Success)
}

// YAML reads each of these mistakes as a key without a value, which would leave the topic with its default.
func TestDocs_RecipesRejectASettingWithoutAValue(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())

	guide := tftest.WithProvider(t, plainKafka(fake))
	guide.Write(blockWith(docs("guides/import.md"), "topics.yaml"))
	teams := newFleet(t, fake)
	teams.shell(tftest.Success, "terraform init")
	teams.Env["TF_WORKSPACE"] = "orders"

	const entry = "orders.a:\n  partitions: 1\n  replication_factor: 1\n  "
	for name, mistake := range map[string]string{
		"no space after the colon": "config: {retention.ms:-1}",
		"a comma in a value":       "config: {cleanup.policy: compact,delete}",
		"an equals sign":           "config: {retention.ms=-1}",
		"a value in a comment":     "config:\n    retention.ms: # -1",
	} {
		t.Run(name, func(t *testing.T) {
			for file, w := range map[string]*tftest.Workspace{
				"topics.yaml": guide.For(t), "teams/orders.yaml": teams.For(t),
			} {
				w.WriteFiles(map[string]string{file: entry + mistake})
				w.Plan(tftest.Failure).Contains(t, "orders.a", "on a line of its own, as name: value.")
			}
		})
	}
}
