// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func expectSections(t *testing.T, report tftest.Result, want int) {
	t.Helper()
	if got := report.Count("<sub>"); got != want {
		t.Errorf("%d sections, want %d:\n%s", got, want, report.Text)
	}
}

func TestReportFile_CoversAPlanOfPlainBlocks(t *testing.T) {
	t.Parallel()
	const secret = "a-secret"
	options := tieredFake()
	options.Users = map[string]string{"terraform": secret}
	fake := kafkatest.StartFake(t, options)
	fake.SetDisks(kafkatest.FakeDisks{
		TotalBytes: 100 << 30, UsedBytes: 40 << 30,
		Topics: map[string]int64{"old": 1 << 30},
	})

	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(),
		fmt.Sprintf("storage_quota {}\nsasl {\nusername = \"terraform\"\npassword = %q\n}", secret)))
	w.ApplyConfig(topic("old", 1, ""))
	many := func(rate int) (blocks string) {
		for i := range 42 {
			blocks += topic(fmt.Sprint("t", i), 1, fmt.Sprint("throughput_bytes_per_second = ", rate))
		}
		return blocks
	}

	file := reportTo(w)
	w.Write(many(2000))
	w.Plan(tftest.Failure)
	rejected := file.take()
	rejected.Contains(t, "**Rejected: does not fit.** **Would delete records in 1 topic.**",
		"    Error: "+titleLimit, "To apply anyway")
	unfolded := regexp.MustCompile(`(?s)</summary>.*?</details>`).ReplaceAllString(rejected.Text, "")
	if strings.Count(unfolded, "\n") > 40 || rejected.Count("Error: ") != 1 {
		t.Errorf("want one error, and at most 40 lines outside the folds:\n%s", unfolded)
	}

	w.Write(many(500))
	w.Plan(tftest.Changes, "-out=saved")
	passed := file.take()
	passed.Contains(t, "**Deletes records in 1 topic.** Storage fits. 43 topics change.",
		"--:|\n| `old` | deleted<br>**deletes 1.0 GiB of records** |",
		"    Warning: "+titleDeletesData, "| broker 2 (100.0 GiB) | 40.0% | 40.0% |")

	for _, report := range []tftest.Result{rejected, passed} {
		expectSections(t, report, 1)
		report.Omits(t, secret)
		if n := report.Count("` | new | +"); n != 42 {
			t.Errorf("%d topics grow:\n%s", n, report.Text)
		}
	}

	w.MustRun(tftest.Success, "apply", "-no-color", "saved")
	w.Plan(tftest.NoChanges)
	if _, err := os.Stat(string(file)); err == nil {
		t.Errorf("the apply or an unchanged plan has written:\n%s", file.take().Text)
	}
}

// Seven retentions are shortened, but only one topic has records that old. The data source says the same.
func TestReportFile_PutsALossOfRecordsFirst(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 100 << 30, Topics: map[string]int64{"t6": 14 << 30}})
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "advice = false\nstorage_quota {}"))
	keeping := func(days int) string {
		return fmt.Sprintf(`locals {
  topics = { for i in range(7) : "t${i}" => { config = { "retention.ms" = %d } } }
}
resource "kafkastorage_topic" "all" {
  for_each = local.topics
  name     = each.key
  config   = each.value.config
}
`, days*86_400_000)
	}

	w.ApplyConfig(keeping(14))
	ages := kafkatest.Every(time.Hour, 14*24)
	if err := kafkatest.WriteAged(t.Context(), fake.Bootstrap(), "t6", 99, ages); err != nil {
		t.Fatal(err)
	}

	file := reportTo(w)
	w.Write(keeping(2) + dataBlock("planned_topics = local.topics") +
		`output "report" { value = data.kafkastorage_reserved_storage.all.report }`)
	attribute := readReport(w.Plan(tftest.Changes).Text)
	for _, report := range []tftest.Result{file.take(), attribute} {
		report.Contains(t, "**Deletes records in 1 topic.** Storage fits. 7 topics change.",
			"--:|\n| `t6` | `retention.ms` 14 days → 2 days<br>**deletes up to 12.0 GiB of records** |")
		if n := report.Count("14 days → 2 days | no growth |"); n != 6 {
			t.Errorf("%d other rows:\n%s", n, report.Text)
		}
	}
}

func TestReportFile_HasARowForEveryKindOfChange(t *testing.T) {
	t.Parallel()
	fake := smallDisks(t, nil)
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "advice = false\nstorage_quota {}"))
	w.ApplyConfig(topic("wider", 1, "") + topic("state", 1, "") + topic("again", 1, "") + topic("later", 1, "") +
		topic("tiers", 1, "") + topic("same", 1, ""))

	file := reportTo(w)
	w.Write(topic("wider", 2, "") + topic("state", 1, "deletion_protection = true") + topic("again", 1, "") +
		unknownUntilApply("x", `"1"`) + topic("later", 1, `config = { "retention.ms" = terraform_data.x.output }`) +
		topic("tiers", 1, "") + tiered(`"tiers"`, "") + topic("same", 1, "") +
		`resource "kafkastorage_topic" "unnamed" { name = terraform_data.x.output }`)
	w.Plan(tftest.Changes, "-replace=kafkastorage_topic.again")

	report := file.take()
	report.Contains(t, "**May delete records in 1 topic, and deletes 1 empty topic.**",
		"**Storage was not checked** for 2", "Up to 6 topics change.",
		"| `wider` | `partitions` 1 → 2 |", "| `state` | only in Terraform's state |", "| `again` | replaced<br>",
		"| `later` | `retention.ms` 7 days → unknown<br>**may delete records** | not checked: unknown values |",
		"| `tiers` | `remote.storage.enable` `false` → `true` |", "| (known after apply) | new | not checked:")
	report.Omits(t, "`same`")
}

// Terraform never asks about the second topic, which would not fit.
func TestReportFile_OnlySpeaksOfWhatWasPlanned(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, providerBlock(smallDisks(t, nil).Bootstrap(), "storage_quota {}"))
	file := reportTo(w)

	w.Write(declared("a", 10, "") + declared("b", 10_000, `lifecycle {
    precondition {
      condition     = kafkastorage_topic.a.name == "other"
      error_message = "No."
    }
  }`))
	w.Plan(tftest.Failure)

	report := file.take()
	report.Contains(t, "**Fits.** 1 topic changes,", "If Terraform has stopped early")
	report.Omits(t, "Storage fits", "`b`") // no verdict covers the topic that was not planned
}

func TestReportFile_HasASectionForEachProvider(t *testing.T) {
	t.Parallel()
	first, second := smallDisks(t, nil), smallDisks(t, nil)
	w := tftest.WithProvider(t, providerBlock(first.Bootstrap(), "storage_quota {}")+
		providerBlock(second.Bootstrap(), `alias = "second"`))
	file := reportTo(w)

	w.ApplyConfig(declared("a", 10, "") + declared("b", 10, "provider = kafkastorage.second"))
	report := file.take()
	expectSections(t, report, 2)
	for _, fake := range []*kafkatest.Fake{first, second} {
		server, _, _ := strings.Cut(fake.Bootstrap(), ",")
		report.Contains(t, "### Kafka at `"+server+"`")
	}
	report.Contains(t, "**Fits.**", "because no storage limit is set", "| none |", "| `b` | new | +")
}

func TestReportFile_HasTheMessagesOfEveryResource(t *testing.T) {
	t.Parallel()
	fake := smallDisks(t, nil)
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "data_loss_protection = true"))
	w.ApplyConfig(topic("t", 1, ""))
	if err := kafkatest.WriteAged(t.Context(), fake.Bootstrap(), "t", 99,
		kafkatest.Every(24*time.Hour, 7)); err != nil {
		t.Fatal(err)
	}
	file := reportTo(w)

	w.Write(configured(`"retention.ms" = 86400000`) + tftest.Access("a", "User:a", tftest.ReadTopics("t")))
	got := w.Plan(tftest.Failure)
	report := file.take()
	report.Contains(t, "**Rejected** by the error `"+titleNotAllowed, "Would delete records",
		"Error: "+titleNotAllowed, "Warning: ")
	if report.Count("Error: ") != got.Count("Error: ") || report.Count("Warning: ") != got.Count("Warning: ") {
		t.Errorf("the report differs from Terraform's output:\n%s\n%s", report.Text, got.Text)
	}

	// Terraform rejects this before it configures the provider.
	w.Write(configured(`"retention.ms" = "<b>\n# soon"`))
	w.Plan(tftest.Failure)
	report = file.take()
	expectSections(t, report, 1)
	report.Contains(t, "    Error: "+titleSetting)
}

func TestReportFile_NamesWhatItCannotSee(t *testing.T) {
	t.Parallel()
	fake := smallDisks(t, map[string]int64{"old": 1 << 20})
	fake.SetDisks(kafkatest.FakeDisks{
		TotalBytes: 300 << 20,
		Topics:     map[string]int64{"old": 1 << 20, "hidden": 1 << 20},
	})
	fake.HideDisks(1)
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))
	file := reportTo(w)

	w.Write(topic("t", 3, "") + dataBlock("planned_topics = { t = { partitions = 3 } }") +
		`locals { all = data.kafkastorage_reserved_storage.all }
output "report" { value = local.all.report }
output "fits" { value = local.all.headroom_bytes <= local.all.limit_bytes }`)
	got := w.Plan(tftest.Changes)
	got.Contains(t, "fits = true")
	for _, report := range []tftest.Result{file.take(), readReport(got.Text)} {
		report.Contains(t, "**Storage was only guessed** for 1 topic", "See the warnings below.",
			" MiB (a guess) |", "% | unknown | 85% |",
			"The disks of broker 1 are not checked", "cannot describe 1 topic", "Warning: "+titleUnresponsive)
	}
}

func TestReportFile_WarnsOnceIfItCannotBeWritten(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(smallDisks(t, nil)))
	w.Write(topic("a", 1, "") + topic("b", 1, ""))
	for _, path := range []string{w.Dir, filepath.Join(w.Dir, "missing", "report.md")} {
		w.Env["KAFKASTORAGE_REPORT_FILE"] = path
		if got := w.Plan(tftest.Changes); got.Count("Warning: Report cannot be written") != 1 {
			t.Error(got.Text)
		}
	}
}
