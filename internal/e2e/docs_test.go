// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"cmp"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// skipUnsupported skips an example with an ephemeral variable on a Terraform that has no write-only arguments.
func skipUnsupported(t *testing.T, example string) {
	t.Helper()
	if strings.Contains(example, "ephemeral") {
		tftest.SkipBelow(t, "1.11.0")
	}
}

var (
	authenticates = regexp.MustCompile(`(?m)^  sasl +(= )?\{|^    certificate_pem `)
	namesService  = regexp.MustCompile(`(?m)^provider "kafkastorage" \{\n  platform = `)
	listsTopics   = regexp.MustCompile(`(?m)^list "(\w+)"`)
	needsCluster  = regexp.MustCompile(`(?m)^(resource|data) "kafkastorage_`)
	hasIdentity   = regexp.MustCompile(`(?m)^  identity = \{`)
	foreignTopic  = regexp.MustCompile(
		`(?m)^(?:data "\w+"|resource "kafkastorage_topic_tiered_storage") "\w+" \{\n  (?:name|topic) += "([^"]+)"`,
	)
	namesResource    = regexp.MustCompile(`[^.\w](kafkastorage_\w+)\.(\w+)`)
	outputWithResult = regexp.MustCompile(`(?m)^output "(\w+)" \{\n  value = .* # (.+)\n\}`)
)

// explainedWarning matches the warnings that are the point of an example, or that its page announces.
var explainedWarning = regexp.MustCompile(`Warning: (Storage limit is checked during apply|` +
	`Check block assertion failed|Password of an existing user will be overwritten|.* no longer be managed)`)

// Applies every example and code block, and expects an empty plan afterwards. TestDemo covers the quickstart, and
// TestDocs_Fleet the fleet example.
func TestDocs_EveryBlockWorks(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	blocks := map[string]string{} // source location by content
	for _, page := range pages() {
		for i, block := range blocksOf(readText(page), "terraform") {
			blocks[block] = fmt.Sprintf("%s, block %d", strings.TrimPrefix(page, root), i+1)
		}
	}

	for _, file := range glob("examples/provider/*.tf", "examples/*s/*/*.tf", "examples/*s/*/*.hcl") {
		blocks[readText(file)] = strings.TrimPrefix(file, root)
	}

	shortest := func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }
	sorted := slices.SortedFunc(maps.Keys(blocks), shortest)
	for _, block := range sorted {
		t.Run(blocks[block], func(t *testing.T) {
			t.Parallel()
			skipUnsupported(t, block)

			switch {
			case listsTopics.MatchString(block):
				checkListBlocks(t, block)
				runQuery(t, block)
			case namesService.MatchString(block):
				runServiceExample(t, block)
			case authenticates.MatchString(block):
				runAuthenticationExample(t, block)
			default:
				runExample(t, block, sorted)
			}
		})
	}
}

// runExample creates the topics that a block reads, and applies it. Resources that it references but does not declare
// are taken from the other blocks.
func runExample(t *testing.T, block string, others []string) {
	options := tieredFake()
	if strings.Contains(block, `"event_streams"`) {
		options = kafkatest.EventStreamsFake()
	}

	fake := kafkatest.StartFake(t, options)
	if strings.Contains(block, "name_regex") {
		fake.CreateTopic(t, "payments.booked", 4, map[string]string{"retention.bytes": "2147483648"})
	}
	if strings.Contains(block, "import_blocks") { // which fails if no topic matches
		fake.CreateTopic(t, "orders.created", 1, nil)
	}

	declared := ""
	for _, named := range namesResource.FindAllStringSubmatch(block, -1) {
		declaration := fmt.Sprintf("resource %q %q {", named[1], named[2])
		declares := func(other string) bool { return strings.Contains(other, declaration) }
		if i := slices.IndexFunc(others, declares); i >= 0 && !declares(block+declared) {
			declared += others[i]
		}
	}

	disks := kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{}}
	for _, foreign := range foreignTopic.FindAllStringSubmatch(block+declared, -1) {
		fake.CreateTopic(t, foreign[1], 3, nil)
		disks.Topics[foreign[1]] = 0
	}
	fake.SetDisks(disks)

	w := tftest.NewWorkspace(t, "")
	if strings.Contains(block, `file("topics.yaml")`) {
		w.WriteFiles(map[string]string{"topics.yaml": "payments.booked: {partitions: 4, replication_factor: 3}"})
	}
	if hasIdentity.MatchString(block) { // which needs Terraform 1.12
		w.UseNewest()
	}
	if strings.HasPrefix(block, "import {") { // first create the object to import
		writeExample(w, fake, declared)
		w.Apply(tftest.Success)
		w.MustRun(tftest.Success, "state", "rm",
			strings.TrimSpace(regexp.MustCompile(`to = (.*)`).FindStringSubmatch(block)[1]))
	} else if strings.HasPrefix(block, "removed {") {
		writeExample(w, fake, declared)
		w.Apply(tftest.Success)
		declared = ""
	}

	if strings.Contains(block, "The provider needs a storage_quota block with capacity_bytes") {
		w.Env["KAFKASTORAGE_CAPACITY_BYTES"] = "1099511627776"
	}
	writeExample(w, fake, block+declared)
	applied := w.Apply(tftest.Success)
	tftest.Result{Text: explainedWarning.ReplaceAllString(applied.Text, "")}.Omits(t, "Warning")
	if needsCluster.MatchString(block + declared) {
		w.Plan(tftest.NoChanges)
	}

	for _, output := range outputWithResult.FindAllStringSubmatch(block, -1) {
		if got := w.MustRun(tftest.Success, "output", "-json", output[1]).Text; strings.Trim(got, "\"\n") != output[2] {
			t.Errorf("%s = %s, the example says %s", output[1], got, output[2])
		}
	}
}

// checkListBlocks compares a list resource's page with its schema, because the page is not generated.
func checkListBlocks(t *testing.T, text string) {
	t.Helper()
	_, schema := schemas(t)
	kind := listsTopics.FindStringSubmatch(text)[1]
	page := docs("list-resources/" + strings.TrimPrefix(kind, "kafkastorage_") + ".md")
	if strings.Contains(page, "are those of `kafkastorage_topic`") {
		page = docs("list-resources/topic.md")
	}
	for _, argument := range schema.ListResourceSchemas[kind].Block.Attributes {
		description := withoutLinkTargets(argument.Description)
		if !strings.Contains(page, "- `"+argument.Name+"` (") || !strings.Contains(page, description) {
			t.Errorf("the page of %s lacks %s: %s", kind, argument.Name, argument.Description)
		}
	}
}

// runQuery runs list blocks, which need Terraform 1.14.
func runQuery(t *testing.T, block string) {
	w := tftest.NewWorkspace(t, "")
	w.UseNewest()
	writeExample(w, kafkatest.StartFake(t, tieredFake()), `provider "kafkastorage" {}`)
	w.WriteFiles(map[string]string{"example.tfquery.hcl": block})
	w.MustRun(tftest.Success, "query", "-no-color")
}

// The report in the guide must be the one of the data source's example, both in the file and in the attribute.
func TestDocs_StorageReport(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "telemetry", 12, map[string]string{"retention.bytes": "21474836480"})
	fake.SetDisks(kafkatest.FakeDisks{
		TotalBytes: 1<<40/3 + 1, UsedBytes: 20 << 30, Topics: map[string]int64{"telemetry": 20 << 30},
	})
	w := tftest.NewWorkspace(t, "")

	writeExample(w, fake, blocksOf(docs("data-sources/reserved_storage.md"), "terraform")[0])
	w.Env["KAFKASTORAGE_CAPACITY_BYTES"] = "1099511627776" // the page asks for a storage_quota
	file := reportTo(w)
	w.Plan(tftest.Changes, "-out=saved").Omits(t, "Warning")
	var plan struct {
		Prior tftest.State `json:"prior_state"`
	}
	w.Show(&plan, "saved")

	report, _ := plan.Prior.Values.RootModule.Resources[0].Values["report"].(string)
	_, tables, _ := strings.Cut(report, "\n")
	shown := regexp.MustCompile(`(?ms)^\*\*Fits.*?</details>\n`).FindString(docs("guides/pipelines.md"))
	if tables == "" || !strings.HasSuffix(shown, tables) {
		t.Errorf("the guide does not show the tables of this report:\n%s", report)
	}
	file.take().Contains(t, shown)
}

func TestDocs_WorkflowFillsTheJobSummary(t *testing.T) {
	t.Parallel()
	w := tftest.NewWorkspace(t, "")
	writeExample(w, smallDisks(t, nil), topic("t", 1, ""))
	summary := reportFile(filepath.Join(t.TempDir(), "summary"))
	w.Env["GITHUB_STEP_SUMMARY"] = string(summary)

	steps := strings.Split(readText(root+"examples/workflows/plan.yml"), "- run: ")
	if got := w.StartProgram("bash", "-ec", steps[len(steps)-1]).Wait(); got.Code != tftest.Success {
		t.Fatal(got.Text)
	}
	summary.take().Contains(t, "| `t` | new |")
}

// The guide's pipeline must not write the password to a file or apply a failed plan.
func TestDocs_Pipeline(t *testing.T) {
	t.Parallel()
	const secret, variable = "a-secret", "TF_VAR_kafka_password"
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Users: map[string]string{"terraform": secret}})
	page := docs("guides/pipelines.md")
	commands := strings.Split(blocksOf(page, "shell")[0], "\n")
	plan, apply := strings.Fields(commands[0])[1:], strings.Fields(commands[1])[1:]
	w := tftest.NewWorkspace(t, "")

	ephemeral := blockWith(page, "ephemeral")
	_, fromEnvironment, _ := strings.Cut(ephemeral, "\n}\n") // without the variable
	fromEnvironment = strings.Replace(fromEnvironment, "password  = var.kafka_password", "", 1)
	for i, way := range []struct {
		provider, variable string
		stored             bool
	}{
		{ephemeral, variable, false},
		{fromEnvironment, "KAFKASTORAGE_SASL_PASSWORD", false},
		{strings.Replace(ephemeral, "ephemeral", "sensitive", 1), variable, true},
	} {
		w.Env[way.variable] = secret
		writeExample(w, fake, way.provider+topic("t", i+1, ""))
		w.MustRun(tftest.Success, plan...)
		if i == 0 {
			delete(w.Env, variable)
			w.MustRun(tftest.Failure, apply...).Contains(t, "kafka_password")
			w.Env[variable] = secret
		}

		w.MustRun(tftest.Success, apply...)
		delete(w.Env, way.variable)
		if written := w.Stores(secret); written != way.stored {
			t.Errorf("way %d: the password is in a file: %t", i, written)
		}
	}

	w.Env[variable], w.Env["KAFKASTORAGE_CAPACITY_BYTES"] = secret, "1"
	writeExample(w, fake, ephemeral+topic("t", 4, ""))
	w.MustRun(tftest.Failure, plan...)
	w.MustRun(tftest.Failure, apply...).Contains(t, "Cannot apply incomplete plan")
}

// Runs the guide's policy on real plan JSON. It must sum the growth, and deny topics whose size is unlimited or
// unknown.
func TestDocs_Policy(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	testenv.Require(t, "install the Open Policy Agent, or let .ci/run get it", "opa")

	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, tieredFake())))
	page := docs("guides/policies.md")
	w.WriteFiles(map[string]string{"policy.rego": blocksOf(page, "rego")[0]})
	_, command, _ := strings.Cut(blocksOf(page, "shell")[0], "\nopa ")
	sized := func(name string, gibibytes int) string {
		body := fmt.Sprintf("replication_factor = 1\n  config = { \"retention.bytes\" = %d }", gibibytes<<30)
		return topic(name, 1, body)
	}

	for _, test := range []struct{ input, configuration, denied string }{
		{"%s", sized("a", 60) + configured(tieredOn+`, "local.retention.bytes" = 1073741824`), ""},
		{
			`{"plan": %s}`, // the input format of HCP Terraform
			sized("a", 120) + sized("b", 60) + topic("unbounded", 1, `config = { "retention.bytes" = -1 }`) +
				unknownUntilApply("later", "3") +
				"resource \"kafkastorage_topic\" \"unknown\" {\n  name = \"unknown\"\n" +
				"  partitions = terraform_data.later.output\n}\n",
			// For a, 60 GiB and the indexes of 60 segments; for b, 61 GiB and the indexes of 61 segments
			"kafkastorage_topic.unbounded has no size limit: " +
				`set local.retention.bytes if it is tiered, or retention.bytes if it is not
kafkastorage_topic.unknown cannot be checked: its size is known only after apply
this plan adds 132460314624 bytes of reserved storage, more than 107374182400
`,
		},
	} {
		w.Write(test.configuration)
		w.Plan(tftest.Changes, "-out=saved")
		_, plan, _ := strings.Cut(w.MustRun(tftest.Success, "show", "-json", "saved").Text, "{")
		w.WriteFiles(map[string]string{"plan.json": fmt.Sprintf(test.input, "{"+plan)})

		opa := exec.CommandContext(t.Context(), "sh", "-c", "opa "+command)
		opa.Dir, opa.Stderr = w.Dir, t.Output()
		denied, err := opa.Output()
		if string(denied) != test.denied || (err != nil) != (test.denied != "") {
			t.Errorf("denied, with %v:\n%s", err, denied)
		}
		if err == nil {
			w.MustRun(tftest.Success, "apply", "-no-color", "saved")
		}
	}
}

func TestDocs_FirstTimelineExamplesHaveRealDates(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "orders", 1, nil)

	for _, page := range []string{"data-sources/retention_timeline.md", "functions/retention_timeline.md"} {
		w := tftest.NewWorkspace(t, "")
		writeExample(w, fake, blocksOf(docs(page), "terraform")[0])
		got := w.Apply(tftest.Success)
		got.Contains(t, `deleted_by = "2026-02-`)
		got.Omits(t, "1970-")
	}
}
