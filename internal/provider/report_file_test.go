// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// reportFile is the value of KAFKASTORAGE_REPORT_FILE.
type reportFile string

func reportTo(w *tftest.Workspace) reportFile {
	w.Env["KAFKASTORAGE_REPORT_FILE"] = filepath.Join(w.T.TempDir(), "report.md")
	return reportFile(w.Env["KAFKASTORAGE_REPORT_FILE"])
}

// take returns what was written since the last call.
func (f reportFile) take() tftest.Result {
	text, err := os.ReadFile(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		return tftest.Result{}
	}
	return tftest.Result{Text: string(must(text, errors.Join(err, os.Remove(string(f)))))}
}

func expectSections(t *testing.T, report tftest.Result, want int) {
	t.Helper()
	if got := report.Count("**This plan"); got != want {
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
	forty := func(rate int) (blocks string) {
		for i := range 40 {
			blocks += topic(fmt.Sprint("t", i), 1, fmt.Sprint("throughput_bytes_per_second = ", rate))
		}
		return blocks
	}

	file := reportTo(w)
	w.Write(forty(2000))
	w.Plan(tftest.Failure)
	rejected := file.take()
	rejected.Contains(t, "**This plan does not fit.**", "    Error: "+titleLimit, "To apply anyway")

	w.Write(forty(500))
	w.Plan(tftest.Changes, "-out=saved")
	passed := file.take()
	passed.Contains(t, "**This plan fits, with a warning.**", "| broker 2 (100.0 GiB) | 40.0 % | 40.0 % | 62.5 % |",
		"| `old` | **is deleted** |", "    Warning: "+titleDeletesData)
	t.Log(passed.Text)

	for _, report := range []tftest.Result{rejected, passed} {
		expectSections(t, report, 1)
		report.Omits(t, secret)
		if n := report.Count("` | adds "); n != 40 {
			t.Errorf("%d topics grow:\n%s", n, report.Text)
		}
	}

	w.MustRun(tftest.Success, "apply", "-no-color", "saved")
	w.Plan(tftest.NoChanges)
	if _, err := os.Stat(string(file)); err == nil {
		t.Errorf("the apply or an unchanged plan has written:\n%s", file.take().Text)
	}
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
	report.Contains(t, "**This plan fits.**", "**This plan passes.**", "| none |", "| `b` | adds ")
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
	report.Contains(t, "**This plan is rejected.**", "Error: "+titleNotAllowed, "Warning: ")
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
	for _, report := range []tftest.Result{file.take(), got} {
		report.Contains(t, "**This plan fits, with a warning.**", "The disks of broker 1 are not checked",
			"cannot describe 1 topic", "(a guess: its rate is unknown)", "Warning: "+titleUnresponsive)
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
