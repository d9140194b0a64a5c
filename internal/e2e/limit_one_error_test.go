// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Unless a test says otherwise, the cluster is the sandbox: each disk of 1,024 GiB holds 600, and may hold 870.

const terabytes3 = "capacity_bytes = 3298534883328"

// fortnightly returns new topics that each put 25.5 GiB on every disk.
func fortnightly(count int) bulkPlan {
	return equalTopics("t", count, 20_000,
		topicValues{"partitions": 3, "replication_factor": 3, retentionMs: 14 * dayMs})
}

// sizeLimited returns new topics without a rate, whose partitions each put up to 21 GiB on every disk.
func sizeLimited(count int, partitions int64) bulkPlan {
	return equalTopics("t", count, 0,
		topicValues{"partitions": partitions, "replication_factor": 3, retentionBytes: 20 << 30})
}

func TestOneError_EndsTheLogWithTheFix(t *testing.T) {
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")
	report := reportTo(w)

	logWait(w)
	got := w.ExpectError(fortnightly(40).String(), titleLimit)
	skipIfIncomplete(t, got, 40)

	lines := strings.Split(strings.TrimSpace(got.Text), "\n")
	tftest.Result{Text: strings.Join(lines[len(lines)-25:], "\n")}.Contains(t, "Error: "+titleLimit, "To fit, set")
	report.take().Contains(t, "At least 40 topics would change.")
}

func TestOneError_ForEachKindOfLimit(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	unbounded := equalTopics("t", 40, 0, topicValues{"partitions": 3, "replication_factor": 3})

	for name, test := range map[string]struct {
		quota   string
		planned bulkPlan
		title   string
	}{
		"a budget":          {terabytes3, fortnightly(40), titleLimit},
		"partitions":        {"max_partitions = 100", fortnightly(40), titlePartitionLimit},
		"replicas":          {"max_replicas_per_broker = 100", fortnightly(40), titlePartitionLimit},
		"strict":            {strictQuota, fortnightly(40), titleLimit},
		"a worst case":      {strictQuota, sizeLimited(6, 6), titleMayRunOut},
		"no size limits":    {terabytes3, unbounded, titleUnbounded},
		"strict, and worse": {strictQuota, sizeLimited(40, 3), titleLimit},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			quota := test.quota
			if test.title == titlePartitionLimit {
				quota += "\ntopic_prefix = \"t\"" // which disables the check of the disks
			}
			w := limitedWorkspace(t, sandboxCluster(t), "kafka", quota)

			got := expectRejection(w, test.planned.String(), len(test.planned))
			if got.Summary != test.title {
				t.Errorf("the error is %q", got.Summary)
			}
			expectEditPasses(w, test.planned, got)
		})
	}
}

func TestOneError_ForWhatTheLimitCannotSee(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := sandboxCluster(t)
	w := limitedWorkspace(t, fake, "kafka", strictQuota)

	allow := denyDisks(t, fake)
	w.ExpectError(fortnightly(5).String(), titleNoDisks)
	allow()

	fake.HideDisks(1)
	w.ExpectError(fortnightly(5).String(), titleUnresponsive)
}

// Only the topic that gets the error keeps Terraform from planning its dead-letter topic.
func TestOneError_StopsNoOtherDependents(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	var letters strings.Builder
	for i := range 20 {
		letters.WriteString(topicAt(fmt.Sprint("dead", i), fmt.Sprintf("${%s.t%d.name}.dead", topicKind, i), 1,
			"throughput_bytes_per_second = 10"))
	}
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")

	// Terraform may plan a dead-letter topic before the limit is crossed, and that topic can then get the error.
	got := expectRejection(w, fortnightly(20).String()+letters.String(), 39,
		"If other topics refer to this resource, they are not counted yet.")
	if !regexp.MustCompile(`\((39|40) changed topics counted`).MatchString(got.Detail) {
		t.Error(got.Detail)
	}
}

// Terraform plans a replacement twice, and a topic once for each of its resources.
func TestOneError_WhateverTerraformPlans(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := sandboxCluster(t)
	w := limitedWorkspace(t, fake, "kafka")
	applied := equalTopics("t", 4, 200<<10, weekly().with(topicValues{retentionMs: dayMs}))
	w.ApplyConfig(applied.String())

	w.Write(applied.changed(topicValues{retentionMs: 30 * dayMs}).String())
	first, second := topicKind+".t0", topicKind+".t1"
	for _, flags := range [][]string{
		{"-refresh=false"},
		{"-parallelism=1"},
		{"-target=" + first, "-target=" + second},
		{"-replace=" + first, "-replace=" + second},
		{"-replace=" + first, "-replace=" + second, "-target=" + first, "-target=" + second, "-parallelism=1"},
	} {
		if got := w.Plan(tftest.Failure, flags...); got.Count("Error: ") != 1 || got.Count(titleLimit) != 1 {
			t.Errorf("%s:\n%s", flags, got.Text)
		}
	}

	large := topic("orders", 12, `config = { "retention.ms" = 7776000000 }`)
	w.ExpectError(applied.String()+large+tiered(`"orders"`, oneDayLocally), titleLimit)
}

// The 36 GiB hold 23 partitions of 1.56 GiB. The plan adds 12 of them, but another workspace then takes all but some.
// Terraform 1.8 and OpenTofu give no sign that they apply.
func TestOneError_ApplyStopsAndNamesEveryTopic(t *testing.T) {
	t.Parallel()
	for _, room := range []int{0, 5} {
		fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
		w := limitedWorkspace(t, fake, "event_streams", "capacity_bytes = 42949672960")
		wider := func(partitions int) string {
			return topicAt("old", "old${count.index}", partitions, "count = 4\n"+gibibyte)
		}
		w.ApplyConfig(wider(1))

		w.Write(wider(2) + manyTopics("new", 8, gibibyte))
		w.Plan(tftest.Changes, "-out=saved")
		fake.CreateTopic(t, "other", int32(23-4-room), map[string]string{retentionBytes: "1073741824"})
		got := w.Apply(tftest.Failure, "saved")

		var stopped, named []string
		for label, planned := range map[string]struct{ count, partitions int }{"old": {4, 2}, "new": {8, 1}} {
			for i := range planned.count {
				if name := fmt.Sprint(label, i); !fake.Has(name) || fake.Partitions(name) != planned.partitions {
					stopped = append(stopped, fmt.Sprintf("%s.%s[%d]", topicKind, label, i))
				}
			}
		}
		for _, match := range regexp.MustCompile(titleLimit+` with (\S+),`).FindAllStringSubmatch(got.Flat(), -1) {
			named = append(named, match[1])
		}
		slices.Sort(stopped)
		slices.Sort(named)
		if diff := cmp.Diff(stopped, named); diff != "" || len(stopped) != 12-room {
			t.Errorf("room for %d, and %d are stopped (-stopped +named):\n%s\n%s", room, len(stopped), diff, got.Text)
		}

		// Without a refresh, only a true state leaves exactly the stopped changes.
		w.Env["KAFKASTORAGE_ENFORCEMENT"] = "off"
		remaining := plannedActions(w.MustRun(tftest.Success, "plan", "-json", "-refresh=false"))
		if diff := cmp.Diff(stopped, slices.Sorted(maps.Keys(remaining))); diff != "" {
			t.Errorf("room for %d (-stopped +planned):\n%s", room, diff)
		}
	}
}

// The limit is lowered after the plan, so that neither change fits.
func TestOneError_ApplyStopsTieredStorageToo(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	blocks := func(local string) string { return tiered("each.key", `for_each = toset(["t", "u"])`+"\n"+local) }

	for write, before := range map[string]string{"create": "", "update": blocks(weekLocally)} {
		t.Run(write, func(t *testing.T) {
			t.Parallel()
			fake := monthlyCluster(t, 10)
			w := refactoring{before: before}.start(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))

			w.Write(blocks(monthLocally))
			w.Plan(tftest.Changes, "-out=saved")
			w.Env["KAFKASTORAGE_DISK_LIMIT_PERCENT"] = "20"

			got := w.Apply(tftest.Failure, "saved")
			ofT, ofU := fake.Overrides("t")[localKey], fake.Overrides("u")[localKey]
			if got.Count("Error: "+titleLimit) != 2 || ofT != "604800000" || ofU != "604800000" {
				t.Errorf("t keeps %s ms locally, and u %s:\n%s", ofT, ofU, got.Text)
			}
		})
	}
}

// The data source has a ledger of its own, so neither error can refer to the other.
func TestOneError_ADataSourceHasItsOwn(t *testing.T) {
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")
	const tooMuch = "throughput_bytes_per_second = 1000000"

	w.Write(topic("resource", 3, tooMuch) +
		dataBlock("enforce = true\nplanned_topics = { listed = { partitions = 3, "+tooMuch+" } }"))
	w.Plan(tftest.Failure).Contains(t, `To fit, change only topic "resource"`, `To fit, change only topic "listed"`)
}
