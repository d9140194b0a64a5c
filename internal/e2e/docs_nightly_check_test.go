// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Runs the paging recipe as the guide prints it, with its budget of 1,024 GiB. The topic has three replicas.
func TestDocs_TimeLeftOpensATicketOrPages(t *testing.T) {
	t.Parallel()
	const gib, day, year = 1 << 30, 24 * time.Hour, 365 * 24 * time.Hour
	recipe := blockWith(docs("guides/nightly-check.md"), "hours_until_limit")
	withoutBudget := regexp.MustCompile(`(?m)^ +(topic_prefix|capacity_bytes) .*\n`).ReplaceAllString(recipe, "")

	for name, test := range map[string]struct {
		configuration                string
		diskGiB, storedGiB, dailyGiB int64
		retention                    time.Duration
		hidesDisk                    bool
		want                         string
	}{
		"little usage":             {recipe, 4000, 40, 10, 4 * day, false, "none"},
		"a problem without a time": {recipe, 4000, 40, 10, 4 * day, true, "ticket"},
		// (870 - 300) GiB at 30 GiB a day
		"the budget reaches 85% in 19 days": {recipe, 4000, 100, 10, year, false, "ticket"},
		"the budget stays at 88%":           {recipe, 4000, 300, 10, 29 * day, false, "ticket"},
		"the disks stay at 88%":             {withoutBudget, 340, 300, 10, 29 * day, false, "ticket"},
		// (1,024 - 969) GiB at 120 GiB a day
		"the budget is full in 11 hours": {recipe, 4000, 323, 40, year, false, "page"},
		// (114 - 100) GiB at 10 GiB a day
		"the disks reach 95% in 34 hours": {recipe, 120, 100, 10, year, false, "page"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake := kafkatest.StartFake(t, tieredFake())
			if err := fake.SimulateTraffic(test.diskGiB*gib, []kafkatest.FakeTraffic{{
				Topic: "payments.booked", Partitions: 1, Retention: test.retention,
				StoredBytes: test.storedGiB * gib, BytesPerDay: test.dailyGiB * gib, LastDayBytes: test.dailyGiB * gib,
			}}); err != nil {
				t.Fatal(err)
			}
			if test.hidesDisk {
				fake.HideDisks(1)
			}

			w := tftest.NewWorkspace(t, "")
			writeExample(w, fake, test.configuration)
			outputs := w.Outputs()
			namesCause := regexp.MustCompile(`(?i)broker|payments\.booked`).MatchString(fmt.Sprint(outputs["reasons"]))
			if outputs["action"] != test.want || namesCause != (test.want != "none") {
				t.Errorf("%v, want %s", outputs, test.want)
			}
		})
	}
}

// A stand-in for terraform fails one command, after it has printed everything or nothing. jq 1.6 accepts empty input.
func TestDocs_PagingJobFailsWithAnyOfItsCommands(t *testing.T) {
	t.Parallel()
	testenv.RequireTools(t, "jq")
	page := docs("guides/nightly-check.md")
	commands := commandsAfter(t, page, blockWith(page, `output "action"`))
	const shown = `{"planned_values": {"outputs": {"reasons": {"value": []}, "action": {"value": "none"}}}}`

	for _, test := range []struct {
		failing, printed string
		succeeds         bool
	}{
		{"nothing", shown, true},
		{"init", shown, false},
		{"plan", shown, false},
		{"show", shown, false},
		{"show", "", false},
		{"nothing", "{}", false},
	} {
		standIn := fmt.Sprintf("terraform() { printf '%s'; [ $1 != %s ]; }\n", test.printed, test.failing)
		got := tftest.NewWorkspace(t, "").StartProgram("sh", "-c", standIn+commands).Wait()
		if (got.Code == tftest.Success) != test.succeeds {
			t.Errorf("%+v: exit %d\n%s", test, got.Code, got.Text)
		}
	}
}
