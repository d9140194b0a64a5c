// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Each partition of "orders" stores 18 GiB. A first size limit in this budget would be at most 16 GiB.
func TestSizeLimit_RemovedOneIsNotLowered(t *testing.T) {
	t.Parallel()
	orders := func(limit string) string {
		return topic("orders", 12, `config = { "retention.ms" = -1, `+limit+" }")
	}

	fake := sandboxCluster(t)
	alter(t, fake, "orders", map[string]string{"retention.ms": "-1", "retention.bytes": "21474836480"})
	w := limitedWorkspace(t, fake, "kafka", `topic_prefix = "orders"`, fmt.Sprint("capacity_bytes = ", int64(1000<<30)))
	w.ApplyConfig(orders(`"retention.bytes" = 21474836480`))

	rejected := w.ExpectError(orders(""), "Topic has no size limit")
	w.Write(orders(regexp.MustCompile(`"retention.bytes" = "\d+"`).FindString(rejected.Flat())))
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
}

// Without a reference, a plan and its apply can call a topic's two resources in different orders. The verdict must
// therefore be the same in both, which depends_on produces here. A tiered partition only outgrows its 24.25 GiB with
// about 12 days at 2 GiB.
func TestSizeLimit_StrictVerdictOnTwoResourcesIsTheSameInBothOrders(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const total, local = `"retention.bytes" = 32212254720`, "local_retention_bytes = 30064771072\n" // 30 and 28 GiB

	for name, test := range map[string]struct {
		applied string
		days    int
		passes  bool
	}{
		"tiering begins":                  {"", 8, false},
		"the topic has no limit yet":      {tiered(`"logs"`, ""), 13, false},
		"the retention stays":             {"", 7, true},
		"a limit was applied before that": {tiered(`"logs"`, "local_retention_bytes = 32212254720"), 13, true},
	} {
		for order, planned := range map[string]string{
			"topic first": keptFor("logs", test.days, total, "") +
				tiered(`"logs"`, local+"depends_on = [kafkastorage_topic.logs]"),
			"topic last": keptFor("logs", test.days, total, "depends_on = ["+tieredT+"]") + tiered(`"logs"`, local),
		} {
			t.Run(name+", "+order, func(t *testing.T) {
				t.Parallel()
				w := limitedWorkspace(t, sandboxCluster(t), "kafka", `enforcement = "strict"`)
				w.ApplyConfig(keptFor("logs", 7, "", "") + test.applied)

				if !test.passes {
					w.ExpectError(planned, titleMayRunOut, "in an earlier apply")
					return
				}

				w.Write(planned)
				w.Plan(tftest.Changes, "-out=saved")
				w.ExpectSavedPlanToApply().Omits(t, "Warning")
			})
		}
	}
}

// The guide's first step to end tiering removes the size limit. If that does not fit, no advice may bring a limit back.
func TestSizeLimit_IsNotSuggestedWhileCopyingIsDisabled(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const limit, day = "26843545600", 86_400_000 // 25 GiB

	for name, test := range map[string]struct {
		retentionMs   int64
		quota, advice string
	}{
		"the disks":      {60 * day, "", "Undo that"},
		"the worst case": {8 * day, "", "keep or resume copying"},
		"a budget":       {-1, "capacity_bytes = 3298534883328", "Keep or resume copying"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			retention := fmt.Sprint(test.retentionMs)
			logs := func(settings string) string {
				return topic("logs", 12, "config = { "+tieredOn+`, "retention.ms" = `+retention+", "+settings+" }")
			}

			fake := sandboxCluster(t)
			alter(t, fake, "logs", map[string]string{
				enableKey: "true", "retention.ms": retention, "retention.bytes": limit,
			})
			w := limitedWorkspace(t, fake, "kafka", test.quota)

			w.Write(logs(`"remote.log.copy.disable" = true, "retention.bytes" = -1`))
			got, _ := w.SavePlan()
			got.Contains(t, test.advice)
			got.Omits(t, `set "retention.bytes"`, "size limit (retention.bytes)", "Keep today's size limit")

			w.ApplyConfig(logs(`"retention.bytes" = -1, "local.retention.bytes" = `+limit)).Omits(t, "Warning")
		})
	}
}

// The last day of "logs" was busy, so its whole retention only fits on the brokers at the usual rate.
func TestSizeLimit_WorstCaseAdvisesCopyingInstead(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const (
		advice = "keep or resume copying, with a local retention. Apply that before the topic's other changes."
		copies = "local_retention_ms = 86400000"
		stops  = "copy_disabled = true" + localLikeTotal
	)
	logs := func(days int64, tiering string) string {
		return topic("logs", 12, fmt.Sprintf(`config = { "retention.ms" = %d }`, days*dayMs)) +
			tiered("kafkastorage_topic.logs.name", tiering)
	}

	w := limitedWorkspace(t, sandboxCluster(t), "kafka")
	w.ApplyConfig(logs(7, copies))

	w.ExpectPlan(logs(7, stops), advice).Omits(t, "choose a shorter retention")
	w.Converge(logs(7, copies))

	w.ApplyConfig(logs(7, stops))
	w.ExpectPlan(logs(8, stops), advice)
	w.ApplyConfig(logs(7, copies)).Omits(t, "Warning")
	w.ApplyConfig(logs(8, copies)).Omits(t, "Warning")
}
