// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build unix

package e2e_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// onSandbox returns a workspace with the environment that Getting started sets.
func onSandbox(t *testing.T) *tftest.Workspace {
	t.Helper()
	w := tftest.NewWorkspace(t, "")
	testenv.RequireTools(t, "bash")

	sandbox := &reader{t: t}
	sandbox.startSandbox("go run ./internal/cmd/sandbox")
	w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"], w.Env["KAFKASTORAGE_TLS_ENABLED"] = sandbox.address, "false"
	return w
}

// The disks reach their limit within 30 days, but not soon enough to be among the problems.
func TestDocs_PagingJobExplainsItsTicketOnTheSandbox(t *testing.T) {
	t.Parallel()
	w := onSandbox(t)
	w.WriteFiles(map[string]string{"main.tf": blockWith(docs("guides/nightly-check.md"), `output "action"`)})

	got := w.Plan(tftest.Changes)
	got.Contains(t, `action = "ticket"`)
	if !regexp.MustCompile(`"Hours until the storage limit: \d{2,3}"`).MatchString(got.Text) {
		t.Errorf("no reason has the hours left:\n%s", got.Text)
	}
}

// The README's error must be the one that its configuration gets on the sandbox, as in Getting started. The plan passes
// without either topic's rate, so only the second call can fail. It also passes with the suggestion, whose report the
// README quotes.
func TestDocs_ReadmeError(t *testing.T) {
	t.Parallel()
	w, page := onSandbox(t), readText(readme)
	example := strings.Replace(blocksOf(page, "terraform")[0],
		"kafka.example.com:9093", w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"], 1)
	plan := func(code int, configuration string) tftest.Result {
		w.WriteFiles(map[string]string{"main.tf": configuration})
		return w.Plan(code)
	}

	title, detail, _ := strings.Cut(blocksOf(page, "text")[0], "\n\n")
	plan(tftest.Failure, example).Contains(t, title, strings.TrimSpace(detail))

	for _, rate := range []string{"409600", "81920"} {
		plan(tftest.Changes, strings.Replace(example, "throughput_bytes_per_second = "+rate, "", 1)).Omits(t, "Warning")
	}

	file := reportTo(w)
	plan(tftest.Changes, strings.Replace(example, "604800000", "432000000", 1)).Omits(t, "Warning")
	quoted := regexp.MustCompile(`(?m)(^>.*\n)+`).FindString(page)
	file.take().Contains(t, readReport(regexp.MustCompile(`(?m)^> ?`).ReplaceAllString(quoted, "")).Text,
		"| `clicks` |")
}

// Runs the worked example of the storage limit guide on the sandbox, with each accounting, and follows its advice.
func TestDocs_WorkedExample(t *testing.T) {
	t.Parallel()
	w, page := onSandbox(t), docs("guides/storage-limit.md")

	for column, accounting := range map[int]string{2: `"reserved"`, 3: `"measured"`} {
		example := strings.Replace(blockWith(page, `"example"`), `"reserved"`, accounting, 1)
		w.WriteFiles(map[string]string{"main.tf": example})
		computed := workedFigures(t, w.Outputs()["numbers"])

		for _, row := range tableRows(t, page, "| Figure |") {
			if row[column] != computed[row[0]] {
				t.Errorf("%s, %s: the guide says %s instead of %s", row[0], accounting, row[column], computed[row[0]])
			}
		}

		limit := regexp.MustCompile("To end it, add `(.*?)`").FindStringSubmatch(page)[1]
		w.WriteFiles(map[string]string{"main.tf": strings.Replace(example, "691200000", "691200000, "+limit, 1)})
		numbers, _ := w.Outputs()["numbers"].(map[string]any)
		report := readReport(fmt.Sprint(numbers["report"]))
		report.Contains(t, "**Fits")
		report.Omits(t, "Warning", "delete", "Delete")
	}
}

// workedFigures reads the data source as the guide's table says.
func workedFigures(t *testing.T, output any) map[string]string {
	t.Helper()
	var got struct {
		Peak       int64 `json:"peak_bytes"`
		Unreserved int64 `json:"unreserved_bytes"`
		Limit      int64 `json:"limit_bytes"`
		Headroom   int64 `json:"headroom_bytes"`
		Report     string
		Topics     map[string]struct {
			Reserved int64 `json:"reserved_bytes"`
		}
	}
	if err := json.Unmarshal(must(json.Marshal(output)), &got); err != nil {
		t.Fatal(err)
	}
	readReport(got.Report).Contains(t, "**Passes with a storage warning.**", "Warning: "+titleMayRunOut)

	nearestGiB := func(bytes int64) string { return grouped((bytes+1<<29)>>30) + " GiB" }
	rows := tableRows(t, got.Report, "| | Now |")
	disk := rows[slices.IndexFunc(rows, func(row []string) bool { return strings.HasPrefix(row[0], "broker 0") })]
	return map[string]string{
		"Stored on each disk":     disk[1],
		"Reserved by `audit`":     nearestGiB(got.Topics["audit"].Reserved),
		"Counted in the budget":   nearestGiB(got.Peak + got.Unreserved),
		"Limit of the budget":     nearestGiB(got.Limit),
		"Headroom":                nearestGiB(got.Headroom),
		"Worst case of each disk": disk[5],
	}
}
