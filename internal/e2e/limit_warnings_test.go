// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// onEmptyTebibytes limits three empty disks of 1 TiB.
func onEmptyTebibytes(t *testing.T) *tftest.Workspace {
	t.Helper()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
	return tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))
}

// mayStore returns topics without a rate. Each disk gets three replicas of each, which have a segment of 1 GiB on top.
func mayStore(group string, count int, gibibytes int64) bulkPlan {
	return equalTopics(group, count, 0,
		topicValues{"partitions": 3, "replication_factor": 3, "retention.bytes": gibibytes << 30})
}

func TestWarnings_DescribeTheWholePlan(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()

	for name, test := range map[string]struct {
		topics bulkPlan
		fill   string
		hasFix bool
	}{
		// 20 × 3 × 51 GiB = 3,060 GiB
		"only the sum is too much": {mayStore("t", 20, 50), "299%", false},
		// 3 × 3 × 401 GiB = 3,609 GiB
		"each topic is too much": {mayStore("t", 3, 400), "353%", false},
		// 3 × 401 GiB + 15 × 3 × 3 GiB = 1,338 GiB
		"one topic is too much": {slices.Concat(mayStore("large", 1, 400), mayStore("t", 15, 2)), "131%", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := onEmptyTebibytes(t)
			report := reportTo(w)

			var warning string
			for _, enforcement := range []string{"strict", "error"} {
				w.Env["KAFKASTORAGE_ENFORCEMENT"] = enforcement
				logWait(w)
				_, all := planInFull(w, test.topics.String())
				if len(all) != 1 {
					t.Fatalf("want one message, got %+v", all)
				}

				got := tftest.Result{Text: all[0].Summary + " " + all[0].Detail}
				skipIfIncomplete(t, got, len(test.topics))
				got.Contains(t, titleMayRunOut, "fills broker 0 to "+test.fill)
				report.take().Contains(t, "fills broker 0 to "+test.fill)
				warning = all[0].Detail
			}

			edits := test.topics.follow(t, warning)
			if (len(edits) > 0) != test.hasFix {
				t.Errorf("the warning has %d fixes:\n%s", len(edits), warning)
			}
			for _, edited := range edits {
				logWait(w)
				w.ExpectPlan(edited.String())
				tftest.Result{Text: readText(waitLog(t))}.Omits(t, server.LullMessage)
			}
		})
	}
}

// Two of the topics cause the warning, and five the error. One call can therefore wait in each of the two slots.
func TestWarnings_HideNoTopicFromAnError(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := onEmptyTebibytes(t)

	// Each topic has one replica of 578 GiB, which is expected to put a third of that on each disk.
	w.Write(manyTopics("t", 12, "replication_factor = 1\nthroughput_bytes_per_second = 1024000"))
	logWait(w)
	got := w.Plan(tftest.Failure, "-parallelism=2")

	var ends []time.Time
	lull := regexp.MustCompile(server.LullMessage + `.* timestamp="?([0-9T:.-]{23})`)
	for _, match := range lull.FindAllStringSubmatch(readText(waitLog(t)), -1) {
		ends = append(ends, must(time.Parse("2006-01-02T15:04:05.000", match[1])))
	}
	if len(ends) != 2 || ends[1].Sub(ends[0]) < 400*time.Millisecond {
		t.Fatalf("the error has not waited for a lull after the warning's: %v\n%s", ends, got.Text)
	}

	skipIfIncomplete(t, got, 12)
	got.Contains(t, "Error: "+titleLimit, "12 changed topics counted")
}
