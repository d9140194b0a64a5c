// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Unless a test says otherwise, the cluster is the sandbox: each disk of 1,024 GiB holds 600, and may hold 870.

func weekly() topicValues {
	return topicValues{
		"partitions": 6, "replication_factor": 3, retentionMs: 7 * dayMs, "segment.bytes": 128 << 20,
	}
}

// expectRejection asserts that a plan has one error with some texts, and returns it.
func expectRejection(w *tftest.Workspace, configuration string, changed int, texts ...string) diagnostic {
	w.T.Helper()
	errors := rejections(w, configuration, changed)
	if len(errors) != 1 {
		w.T.Fatalf("errors: %+v", errors)
	}

	w.T.Log(errors[0].Detail)
	tftest.Result{Text: errors[0].Detail}.Contains(w.T, texts...)
	return errors[0]
}

// expectEditPasses follows the errors of a plan.
func expectEditPasses(w *tftest.Workspace, planned bulkPlan, errors ...diagnostic) {
	w.T.Helper()
	edits := planned.followErrors(w.T, errors)
	if len(edits) == 0 {
		w.T.Errorf("no edit: %+v", errors)
	}
	for _, edited := range edits {
		expectHarmlessPass(w, edited, errors)
	}
}

// A day of the nine topics is 42 GiB. With 7 GiB of segments, and 612 GiB of other topics in their fullest hour,
// seven days make 914 of 1,024 GiB. Six days are still above the limit of 870 GiB.
func TestRemedy_CapsEqualTopics(t *testing.T) {
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")
	planned := equalTopics("t", 9, 57<<10, weekly())

	expectEditPasses(w, planned, expectRejection(w, planned.String(), 9, "to 90%",
		`To fit, set "retention.ms" = "432000000" (5 days) on the 9 new topics that exceed this value: "t0", "t1"`))
}

func TestRemedy_EditsEnoughExistingTopics(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	twoReplicas := weekly().with(topicValues{"replication_factor": 2})

	for name, test := range map[string]struct {
		applied bulkPlan
		change  topicValues
		want    string
	}{
		"a longer retention": {
			equalTopics("t", 3, 140<<10, weekly()),
			topicValues{retentionMs: 10 * dayMs},
			"The plan sets retention.ms = 864000000 (10 days) on 3 topics",
		},
		"more replicas": {
			equalTopics("t", 5, 130<<10, twoReplicas),
			topicValues{"replication_factor": 3},
			"The plan sets replication_factor = 3 on 5 topics",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := limitedWorkspace(t, sandboxCluster(t), "kafka")
			w.ApplyConfig(test.applied.String())

			planned := test.applied.changed(test.change)
			expectEditPasses(w, planned, expectRejection(w, planned.String(), len(planned), test.want))
		})
	}
}

func TestRemedy_FixesOfTwoErrorsPassTogether(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	sized := func(name string, partitions, bytes int64) bulkPlan {
		values := topicValues{"partitions": partitions, retentionBytes: bytes, "segment.bytes": 1 << 26}
		return equalTopics(name, 1, 0, values)
	}
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	fake.CreateTopic(t, "old", 30, map[string]string{retentionBytes: "1048576", "segment.bytes": "10485760"})
	w := limitedWorkspace(t, fake, "event_streams", "capacity_bytes = 322122547200", "max_partitions = 150")

	for name, planned := range map[string]bulkPlan{
		"two topics": slices.Concat(sized("large", 6, 50<<30), sized("wide", 140, 1<<26)),
		"one topic":  sized("both", 140, 50<<30),
	} {
		errors := rejections(w, planned.String(), len(planned))
		if len(errors) != 2 {
			t.Fatalf("%s: %+v", name, errors)
		}
		t.Logf("%s: %+v", name, errors)
		expectEditPasses(w, planned, errors...)
	}
}

// Each topic gets 346 GiB a day, so even one day of all eleven is far too much.
func TestRemedy_HasAnAmountForEachKindOfLimit(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka", "capacity_bytes = 10995116277760", `topic_prefix = "t"`)

	got := expectRejection(w, equalTopics("t", 11, 4200<<10, weekly()).String(), 11, "The plan must shrink by")
	tftest.Result{Text: got.Detail}.Contains(t, "TiB in the budget and at least", "TiB on broker")
}

// 500 KiB/s more for 7 days are 288.4 GiB, and "small" has 17.3 GiB. Segments come on top.
func TestRemedy_CountsARaisedRateAsPartOfThePlan(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")
	w.ApplyConfig(equalTopics("hot", 1, 100<<10, weekly()).String())

	planned := slices.Concat(equalTopics("hot", 1, 600<<10, weekly()), equalTopics("small", 1, 30<<10, weekly()))
	expectRejection(w, planned.String(), 2, `Topic "hot0" at 600.0 KiB/s adds the most: 288.`,
		"the plan sets throughput_bytes_per_second = 614400", "this plan adds 306.")
}

func TestRemedy_NamesWhatThePlanFreesBeforeTheFix(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := limitedWorkspace(t, kafkatest.StartFake(t, kafkatest.EventStreamsFake()), "event_streams",
		"capacity_bytes = 257698037760") // 240 GiB
	named := func(name string, gibibytes int64) string { return topicAt("t", name, 3, keepsBytes(gibibytes<<30)) }
	w.ApplyConfig(named("old", 52))

	expectRejection(w, named("new", 52), 1, `This plan also deletes topic "old", but a plan cannot use the room `+
		`that it frees. If you intend that change`, `To fit, change only topic "new": set`)
	expectRejection(w, named("old", 5)+topic("new", 3, keepsBytes(52<<30)), 2, `This plan also shrinks topic "old",`)
	got := expectRejection(w, named("old", 52)+topic("new", 3, keepsBytes(52<<30)), 1)
	tftest.Result{Text: got.Detail}.Omits(t, "deletes", "shrinks")
}

func TestRemedy_NamesTheArgumentOfATieredStorageResource(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")
	applied := bulkPlan{{
		name: "orders", isTiered: true,
		planned: topicValues{"partitions": 12, retentionMs: 90 * dayMs, "local_retention_ms": 7 * dayMs},
	}}
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "off"
	w.ApplyConfig(applied.String())
	delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")

	planned := applied.changed(topicValues{"local_retention_ms": 30 * dayMs})
	expectEditPasses(w, planned, expectRejection(w, planned.String(), 1, `"orders": set local_retention_ms = `))
}

func TestRemedy_AdmitsThatDependentTopicsAreMissing(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")
	letters := topicAt("dead", "${"+topicKind+".t0.name}.dead", 6, "throughput_bytes_per_second = 100000")

	expectRejection(w, equalTopics("t", 1, 600<<10, weekly()).String()+letters, 1, "(1 changed topic counted)",
		"If other topics refer to this resource, they are not counted yet.")
}

// The 36 GiB hold 23 partitions of 1.56 GiB, some of which another workspace takes. With a parallelism of 10, the limit
// is crossed before the first write has ended.
func TestRemedy_NamesNoValueOnceTheApplyHasBegun(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	for parallelism, otherPartitions := range map[string]int32{"1": 8, "10": 20} {
		fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
		w := limitedWorkspace(t, fake, "event_streams", "capacity_bytes = 42949672960")
		w.Write(manyTopics("t", 21, keepsBytes(1<<30)))
		w.Plan(tftest.Changes, "-out=saved")
		fake.CreateTopic(t, "other", otherPartitions, map[string]string{retentionBytes: "1073741824"})

		got := w.MustRun(tftest.Failure, "apply", "-no-color", "-parallelism="+parallelism, "saved")
		got.Contains(t, "Error: "+titleLimit, "Plan again to see what fits")
		got.Omits(t, "To fit")
		created := w.MustRun(tftest.Success, "state", "list").Count(topicKind + ".t[")
		if created != int(23-otherPartitions) {
			t.Errorf("%d topics were created", created)
		}
	}
}

func TestRemedy_OffersMeasuredAccountingIfThePlanThenFits(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const measured = `accounting = "measured"`
	fake, budget := sandboxCluster(t), "capacity_bytes = 3298534883328"
	forever := func(rate int64) string {
		return equalTopics("t", 1, rate, weekly().with(topicValues{retentionMs: -1})).String()
	}
	w := limitedWorkspace(t, fake, "kafka", budget)

	expectRejection(w, forever(1), 0, `at most "retention.bytes" = `, measured)
	limitedWorkspace(t, fake, "kafka", budget, measured).ExpectPlan(forever(1))

	large := equalTopics("large", 1, 1<<20, weekly()).String()
	for _, tooMuch := range []string{forever(1 << 20), forever(1) + large} {
		errors := rejections(w, tooMuch, 0)
		if text := fmt.Sprint(errors); !strings.Contains(text, titleUnbounded) || strings.Contains(text, measured) {
			t.Errorf("want a rejection that offers no other accounting: %s", text)
		}
	}
}

// The declared rate of the unchanged topic is only counted when Terraform plans it, which it does last.
func TestRemedy_QuotesNoAttributeOfAnotherTopic(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := limitedWorkspace(t, sandboxCluster(t), "kafka")
	const rate = "replication_factor = 3\nthroughput_bytes_per_second = 300000\n"
	w.ApplyConfig(topic("unchanged", 6, rate))

	got := expectRejection(w, topic("new", 6, rate)+topic("unchanged", 6, rate+"depends_on = ["+topicKind+".new]"), 1,
		`Topic "new"`)
	if !strings.HasPrefix(got.Snippet.Code, `resource "kafkastorage_topic" "unchanged"`) {
		t.Errorf("Terraform quotes %s", got.Snippet.Code)
	}
}
