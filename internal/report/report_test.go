// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report_test

import (
	"fmt"
	"slices"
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

type growth = storagelimit.TopicGrowth

var keeps = plan.LossAmount{IsChecked: true}

func by(bytes int64) growth { return growth{Certainty: storagelimit.Computed, Bytes: bytes} }

// render shows non-breaking spaces as tildes.
func render(p report.Plan) string { return strings.ReplaceAll(p.Markdown(), "\u00a0", "~") }

func TestMarkdown_ShowsEveryPartInOrder(t *testing.T) {
	t.Parallel()
	warning := problem.Warnf("", "Storage may run out", "First line.\n\n  figures")
	got := render(report.Plan{
		Server: "kafka:9093", TopicPrefix: "shop.", MayBeIncomplete: true, SeesResources: true,
		Problems: []problem.Problem{
			warning, warning,
			problem.Warnf("", `Records will be deleted from topic "shop.few"`, "Few.").
				About(problem.DeletesRecords, "shop.few"),
			problem.Warnf("", `Records will be deleted from topic "shop.many"`, "Many.").
				About(problem.DeletesRecords, "shop.many"),
		},
		Topics: []report.Topic{
			{Name: "shop.state", Loss: keeps, Growth: storagelimit.NoGrowth()},
			{Name: "shop.guess", IsNew: true, Loss: keeps, Growth: growth{Bytes: 10, Certainty: storagelimit.Guessed}},
			{Name: "shop.open", IsNew: true, Loss: keeps, Growth: growth{Obstacle: storagelimit.UnknownRate}},
			{Name: "shop.empty", IsDeleted: true, Loss: keeps, Growth: storagelimit.NoGrowth()},
			{
				Name: "shop.more", Before: topicconfig.Settings{"partitions": "6", "compression.type": "producer"},
				After: topicconfig.Settings{"partitions": "12", "compression.type": "zstd"},
				Loss:  keeps, Growth: by(340),
			},
			{
				Name: "shop.few", IsNew: true, IsDeleted: true,
				Loss: plan.LossAmount{IsPossible: true, Records: 1200}, Growth: by(5),
			},
			{
				Name: "shop.many", Loss: plan.LossAmount{IsPossible: true, Bytes: 12 * gib}, Growth: by(-36 * gib),
				Before: topicconfig.Settings{"retention.ms": "1209600000", "retention.bytes": "-1"},
				After:  topicconfig.Settings{"retention.ms": "86400000", "retention.bytes": "1073741824"},
			},
		},
		Accounts: []report.Account{{Kind: report.User, Name: "User:app", Edits: []report.Edit{
			{Action: report.Removes, Object: "SCRAM-SHA-512", Revocation: report.Revokes},
		}}},
		Storage: storagelimit.Overview{
			IsChecked: true, Gaps: []storagelimit.Gap{{What: "Broker 3 is silent."}},
			Fills: []storagelimit.Fill{
				{
					Broker: 1, Path: "/data", IsScaled: true,
					Size: 1000, Limit: 1045, Now: 800, Before: 820, After: 700, Peak: 830,
				},
				{IsBudget: true, Size: 1000, Limit: 850, Now: 100, Before: 150, After: 400, Peak: 500},
			},
		},
	})

	want := strings.NewReplacer("´", "`", "…\n", "").Replace(`### Topics ´shop.*´ of Kafka at ´kafka:9093´

**Deletes records in 2 topics, deletes 1 empty topic, and revokes access for 1 principal.** …
**Storage was not checked** for 1 topic, because neither a write rate nor a size limit is known. …
7 topics and 1 user change. Counting only what is known or guessed, …
the fullest disk goes from 82% to 70% (limit 104%). See the warnings below.

| Topic | Change | Storage (all replicas) |
|---|---|--:|
| ´shop.many´ | ´retention.bytes´ no limit → 1~GiB<br>´retention.ms´ 14~days → 1~day<br>…
**deletes up to 12.0~GiB of records** | −36.0~GiB |
| ´shop.few´ | replaced<br>**deletes 1,200~records** | +5~B |
| ´shop.empty´ | deleted<br>has no records | no growth |
| ´shop.open´ | new | not checked: no rate and no size limit |
| ´shop.more´ | ´compression.type´ ´producer´ → ´zstd´<br>´partitions´ 6 → 12 | +340~B |
| ´shop.guess´ | new | +10~B (a guess) |
| ´shop.state´ | only in Terraform's state | no growth |

| Principal or client | Type | Change |
|---|---|---|
| ´User:app´ | SCRAM user | **removes** ´SCRAM-SHA-512´ |

    Warning: Records will be deleted from topic "shop.many"
    Many.
    (and 1 more like this)

    Warning: Storage may run out
    First line.

      figures

<details><summary>Storage: the budget, 1 disk, what the provider cannot see</summary>

| | Now | Without this plan | Afterwards | Peak | Worst case | Limit |
|---|--:|--:|--:|--:|--:|--:|
| broker~1 (1,000~B)<br>´/data´ | 80.0% | 82.0% | 70.0% | 83.0% | unknown | 104% |
| budget (1,000~B) | 10.0% | 15.0% | 40.0% | 50.0% | unknown | 85% |

The limit of the disks is scaled up to ´capacity_bytes´.

These figures omit the topics and the growth that could not be checked.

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
	type fill = storagelimit.Fill
	one, failed := []report.Topic{{Name: "a", Loss: keeps, Growth: by(1)}}, []problem.Problem{{Title: "No"}}
	on := func(fills ...fill) storagelimit.Overview {
		for i := range fills {
			fills[i].Size, fills[i].Limit, fills[i].Peak = 1000, 850, max(fills[i].Before, fills[i].After)
		}
		return storagelimit.Overview{IsChecked: true, Fills: fills}
	}
	standing := func(s storagelimit.Standing) storagelimit.Overview {
		return storagelimit.Overview{IsChecked: true, Standing: s}
	}
	roomy, silent := on(fill{Before: 301, After: 302}), on(fill{})
	silent.Gaps = []storagelimit.Gap{{Kind: storagelimit.UnresponsiveBrokers}}
	hidden := []problem.Problem{{Severity: problem.Warning, Kind: problem.IncompleteCheck}}
	exceeded := []problem.Problem{
		{Severity: problem.Warning, Kind: problem.LimitExceeded, Headline: `Topic "a_*" has 2 too many.`},
	}

	for _, test := range []struct {
		plan report.Plan
		want string
	}{
		{report.Plan{}, "**No change to topics, access or client quotas is planned.**"},
		{report.Plan{Topics: one, Storage: roomy}, "**Fits.** 1 topic changes, and no records are deleted."},
		{report.Plan{Topics: one, Storage: roomy}, "The fullest disk stays at 31% (limit 85%)."},
		{report.Plan{Topics: one, Storage: roomy, Problems: failed}, "**Rejected** by the error `No`. At least 1"},
		{report.Plan{Problems: []problem.Problem{{Kind: problem.LimitExceeded}}}, "**Rejected: does not fit.**"},
		{report.Plan{Topics: one}, "**Storage was not checked** for 1 topic"},
		{report.Plan{Topics: one, Storage: silent}, "**Storage was only partly checked**, because some disks"},
		{report.Plan{Topics: one, Storage: roomy, Problems: hidden}, "**Storage was only partly checked**"},
		{report.Plan{Topics: one, Problems: exceeded}, "but exceeds the limit.** Topic `a_*` has 2 too many."},
		{report.Plan{Topics: one, Problems: slices.Concat(exceeded, failed)}, "error `No`. At least 1 topic would"},
		{report.Plan{Topics: one, Storage: on(fill{After: 850})}, "**Fits.**"},
		{report.Plan{Topics: one, Storage: on(fill{After: 851})}, "to 86% (limit 85%)"},
		{report.Plan{Topics: one, Storage: standing(storagelimit.Above)}, "storage is above the limit.**"},
		{report.Plan{Topics: one, Storage: standing(storagelimit.AboveUntilFreed)}, "until Kafka has freed"},
		{report.Plan{Topics: one, Storage: standing(storagelimit.AboveUntilFreed)}, "only deletes whole segments"},
		{report.Plan{Topics: one, Storage: standing(storagelimit.ExpectedAbove)}, "is expected to exceed the limit.**"},
		{report.Plan{Topics: one, Storage: standing(storagelimit.NoLongerExpectedAbove)}, "ends a forecast excess.**"},
		{report.Plan{Topics: one, Storage: on(fill{Before: 800}, fill{After: 600})}, "disk goes from 80% to 60%"},
		{report.Plan{Topics: one, Storage: on(fill{After: 900}, fill{After: 950})}, "A disk of broker 0 goes"},
	} {
		test.plan.SeesResources = true
		if first, _, _ := strings.Cut(render(test.plan), "\n"); !strings.Contains(first, test.want) {
			t.Errorf("%s\nwant: %s", first, test.want)
		}
	}
}

func TestMarkdown_WildcardIsNotOnePrincipal(t *testing.T) {
	t.Parallel()
	acls := func(name string, revocation report.Revocation) report.Account {
		return report.Account{Kind: report.ACLs, Name: name, Edits: []report.Edit{{Revocation: revocation}}}
	}
	both := []report.Account{acls("User:*", report.Revokes), acls("User:app", report.Revokes)}

	for want, accounts := range map[string][]report.Account{
		"**Revokes access for `User:*` (any principal).**":       {acls("User:*", report.Revokes)},
		"**May revoke access for `User:*` (any principal).**":    {acls("User:*", report.MayRevoke)},
		"**The ACLs of `User:*` change.**":                       {acls("User:*", report.KeepsAccess)},
		"(any principal), and revokes access for 1 principal.**": both,
		"ACLs of 1 principal and the ACLs of `User:*` change.":   both,
	} {
		if got := render(report.Plan{Accounts: accounts, SeesResources: true}); !strings.Contains(got, want) {
			t.Errorf("%s\nwant: %s", got, want)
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

// The other messages push the two warnings about topic "b" into the fold, and then out of the report.
func TestMarkdown_ShowsBothLossesOfATopicOrNeither(t *testing.T) {
	t.Parallel()
	loss := func(title, topic string) problem.Problem {
		return problem.Warnf("", title, "%s", strings.Repeat("x", 400)).About(problem.DeletesRecords, topic)
	}
	p := report.Plan{
		Topics:   []report.Topic{{Name: "b"}, {Name: "c"}},
		Problems: []problem.Problem{loss("Other topic", "c"), loss("Second loss", "b"), loss("First loss", "b")},
	}

	var got string
	for errors := range 20 {
		got = p.Markdown()
		unfolded, _, _ := strings.Cut(got, "<details>")
		for _, part := range []string{unfolded, got} {
			if strings.Contains(part, "First loss") != strings.Contains(part, "Second loss") {
				t.Errorf("after %d errors, only one loss is shown:\n%s", errors, part)
			}
		}
		if errors <= 2 && !strings.Contains(unfolded, "First loss") {
			t.Errorf("one of the first three messages is folded:\n%s", got)
		}
		if errors == 0 && !strings.Contains(got, "(and 1 more like this)") {
			t.Errorf("the other topic is not counted:\n%s", got)
		}

		p.Problems = append(p.Problems, problem.Errorf("", fmt.Sprint(errors), "%s", strings.Repeat("x", 400)))
	}

	if strings.Contains(got, "First loss") {
		t.Errorf("the report has room for all messages:\n%s", got)
	}
}

func TestMarkdown_SmallValuesHaveTheirUnit(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ key, before, after, want string }{
		{"retention.ms", "604800000", "10", "7~days → 10~milliseconds"},
		{"retention.ms", "1000", "999", "1~second → 999~milliseconds"},
		{"retention.ms", "-1", "1", "no limit → 1~millisecond"},
		{"retention.ms", "604800000", "0", "7~days → 0~milliseconds"},
		{"retention.bytes", "1024", "1023", "1~KiB → 1,023~B"},
		{"retention.bytes", "1073741824", "0", "1~GiB → 0~B"},
		{"remote.copy.lag.ms", "-1", "10", "-1 → 10~milliseconds"},
		{"flush.messages", "1000", "10", "1,000 → 10"},
	} {
		got := render(report.Plan{Topics: []report.Topic{{
			Name: "a", Loss: keeps,
			Before: topicconfig.Settings{test.key: test.before}, After: topicconfig.Settings{test.key: test.after},
		}}})

		if !strings.Contains(got, "` "+test.want+" |") {
			t.Errorf("%s\nwant: %s", got, test.want)
		}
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

func TestMarkdown_ClaimsNothingByDefault(t *testing.T) {
	t.Parallel()
	got := strings.ToLower(report.Plan{
		SeesResources: true, Topics: []report.Topic{{Name: "a"}},
		Storage: storagelimit.Overview{IsChecked: true, Fills: []storagelimit.Fill{{Size: 1}}},
	}.Markdown())

	for _, claim := range []string{"fits", "no growth", "no more storage", "no records"} {
		if strings.Contains(got, claim) {
			t.Errorf("the report says %q:\n%s", claim, got)
		}
	}
}
