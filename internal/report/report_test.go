// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/report"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

const gib = 1 << 30

// render shows non-breaking spaces as tildes.
func render(p report.Plan) string { return strings.ReplaceAll(p.Markdown(), "\u00a0", "~") }

func TestMarkdown_ShowsEveryPartInOrder(t *testing.T) {
	t.Parallel()
	warning := problem.Warnf("", "Storage may run out", "First line.\n\n  figures")
	got := render(report.Plan{
		Server: "kafka:9093", TopicPrefix: "shop.", MayBeIncomplete: true,
		Problems: []problem.Problem{
			warning, warning,
			problem.Warnf("", `Records will be deleted from topic "shop.few"`, "Few.").
				About(problem.DeletesRecords, "shop.few"),
			problem.Warnf("", `Records will be deleted from topic "shop.many"`, "Many.").
				About(problem.DeletesRecords, "shop.many"),
		},
		Topics: []report.Topic{
			{Name: "shop.state"},
			{Name: "shop.guess", IsNew: true},
			{Name: "shop.open", IsNew: true},
			{Name: "shop.empty", IsDeleted: true},
			{
				Name: "shop.more", Before: topicconfig.Settings{"partitions": "6", "compression.type": "producer"},
				After: topicconfig.Settings{"partitions": "12", "compression.type": "zstd"},
			},
			{Name: "shop.few", IsNew: true, IsDeleted: true, Loss: plan.LossAmount{IsPossible: true, Records: 1200}},
			{
				Name: "shop.many", Loss: plan.LossAmount{IsPossible: true, Bytes: 12 * gib},
				Before: topicconfig.Settings{"retention.ms": "1209600000", "retention.bytes": "-1"},
				After:  topicconfig.Settings{"retention.ms": "86400000", "retention.bytes": "1073741824"},
			},
		},
		Storage: storagelimit.Overview{
			IsEnforced: true, Gaps: []storagelimit.Gap{{What: "Broker 3 is silent."}},
			Fills: []storagelimit.Fill{
				{
					Broker: 1, Path: "/data", IsScaled: true, IsOpenEnded: true,
					Size: 1000, Limit: 1045, Now: 800, WithoutPlan: 820, WithPlan: 830,
				},
				{IsBudget: true, Size: 1000, Limit: 850, Now: 100, WithoutPlan: 150, WithPlan: 500, WorstCase: 500},
			},
			Topics: map[string]storagelimit.TopicGrowth{
				"shop.open":  {Bytes: 10, Certainty: storagelimit.OpenEnded},
				"shop.guess": {Bytes: 10, Certainty: storagelimit.Guessed},
				"shop.more":  {Bytes: 340}, "shop.few": {Bytes: 5}, "shop.many": {},
			},
		},
	})

	want := strings.NewReplacer("´", "`", "…\n", "").Replace(`### Topics ´shop.*´ of Kafka at ´kafka:9093´

**7 planned topic changes fit, and 2 of them delete records.** The fullest disk is expected at 83~% instead of …
82~%; the limit is 105~%. The size of 1 topic is unknown. There is 1 warning.

| topic | change | storage |
|---|---|--:|
| ´shop.many´ | ´retention.bytes´ no limit → 1~GiB<br>´retention.ms´ 14~days → 1~day | **deletes up to 12.0~GiB** |
| ´shop.few´ | replaced | **deletes 1,200~records**<br>+5~B |
| ´shop.empty´ | deleted | is empty |
| ´shop.open´ | new | unknown: no rate and no size limit |
| ´shop.more´ | ´compression.type´ ´producer´ → ´zstd´<br>´partitions´ 6 → 12 | +340~B |
| ´shop.guess´ | new | +10~B (a guess) |
| ´shop.state´ | only in Terraform's state | no growth |

    Warning: Records will be deleted from topic "shop.many"
    Many.
    (and 1 more like this)

    Warning: Storage may run out
    First line.

      figures

<details><summary>Storage: the budget, 1 disk, what the provider cannot see</summary>

| | now | without this plan | with it | worst case | limit |
|---|--:|--:|--:|--:|--:|
| broker~1 (1,000~B)<br>´/data´ | 80.0~% | 82.0~% | 83.0~% | unknown | 104.5~% |
| budget (1,000~B) | 10.0~% | 15.0~% | 50.0~% | 50.0~% | 85.0~% |

The limit of the disks is scaled up to ´capacity_bytes´.

    Broker 3 is silent.

</details>

<sub>If Terraform has stopped early, it has not planned every change.</sub>
`)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestMarkdown_FirstLineIsEnoughToDecide(t *testing.T) {
	t.Parallel()
	one, failed := []report.Topic{{Name: "a"}}, []problem.Problem{{Title: "No"}}
	losing := func(amount plan.LossAmount) []report.Topic { return []report.Topic{{Name: "a", Loss: amount}} }
	enforced := storagelimit.Overview{IsEnforced: true}
	exceeded := storagelimit.Overview{IsEnforced: true, IsExceeded: true}
	budget := func(without, with int64) storagelimit.Overview {
		return storagelimit.Overview{IsEnforced: true, Fills: []storagelimit.Fill{
			{IsBudget: true, Size: 2048 * gib, Limit: 1843 * gib, WithoutPlan: without * gib, WithPlan: with * gib},
		}}
	}

	for _, test := range []struct {
		plan report.Plan
		want string
	}{
		{report.Plan{}, "**No topic change is planned.**"},
		{report.Plan{Problems: failed}, "**Rejected. No topic change is planned.**"},
		{report.Plan{Topics: one, Storage: enforced}, "**1 planned topic change fits, and no records are deleted.**"},
		{report.Plan{Topics: one}, "passes without a storage check"},
		{report.Plan{Topics: []report.Topic{{IsDeferred: true}}, Storage: enforced}, "passes without a storage check"},
		{report.Plan{Topics: one, Storage: exceeded}, "exceeds the limit, which is not enforced"},
		{report.Plan{Topics: one, Storage: exceeded, Problems: failed}, "**Rejected: 1 planned topic change does not"},
		{report.Plan{Topics: one, Storage: enforced, Problems: failed}, "**Rejected by an error. There is 1 planned"},
		{report.Plan{Topics: losing(plan.LossAmount{IsPossible: true})}, "and it may delete records.**"},
		{report.Plan{Topics: losing(plan.LossAmount{IsPossible: true, Bytes: 1}), Problems: failed}, "it would delete"},
		{report.Plan{Topics: one, Storage: budget(1700, 1796)}, "The budget is expected at 88~% instead of 83~%;"},
		{report.Plan{Topics: one, Storage: budget(1700, 1701)}, "at 83.1~% instead of 83.0~%; the limit is 90.0~%."},
		{report.Plan{Topics: one, Storage: budget(1700, 1844)}, "at 90.04~% instead of 83.01~%; the limit is 89.99~%."},
	} {
		if first, _, _ := strings.Cut(render(test.plan), "\n"); !strings.Contains(first, test.want) {
			t.Errorf("%s\nwant: %s", first, test.want)
		}
	}
}

func TestMarkdown_ShowsTheFullMessageOfACauseOnce(t *testing.T) {
	t.Parallel()
	var p report.Plan
	for i := range 38 {
		p.Problems = append(p.Problems, problem.Problem{Title: "Full", Detail: fmt.Sprint(i), IsRepetition: true})
	}
	p.Problems = append(p.Problems, problem.Errorf("", "Full", `Topic "z" is first.`))

	const want = "\n\n    Error: Full\n    Topic \"z\" is first.\n    (and 38 more like this)\n"
	if got := p.Markdown(); !strings.HasSuffix(got, want) || strings.Count(got, "Error") != 1 {
		t.Error(got)
	}
}

func TestMarkdown_CommandCanBePasted(t *testing.T) {
	t.Parallel()
	command := "  kafka-acls.sh --add --allow-principal User:terraform" + strings.Repeat(" --operation Describe", 6)
	got := report.Plan{Problems: []problem.Problem{{Title: "Denied", Detail: command}}}.Markdown()

	if !strings.Contains(got, command+"\n") {
		t.Error(got)
	}
}

func TestMarkdown_IgnoresTheWordingOfMessages(t *testing.T) {
	t.Parallel()
	got := report.Plan{Topics: []report.Topic{{Name: "a"}, {Name: "b", IsDeleted: true}}, Problems: []problem.Problem{
		problem.Warnf("", "A lock will be deleted", "No loss."),
		problem.Warnf("", "Gone", `Unlike "b".`).About(problem.DeletesTopic, "a"),
		problem.Warnf("", "Lost", `Unlike "a".`).About(problem.DeletesTopic, "b"),
	}}.Markdown()

	if !strings.Contains(got, "Lost\n    Unlike \"a\".\n    (and 1 more like this)\n\n    Warning: A lock") {
		t.Error(got)
	}
}
