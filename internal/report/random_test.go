// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/renderer/html"
	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/report"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// randomPlan has up to 10,000 topics, and returns how many of them may lose records.
func randomPlan(r *rand.Rand) (p report.Plan, losing int) {
	upTo := func(most int) int { return r.IntN(1 + most>>r.IntN(14)) }
	text := func(most int) string {
		return strings.Repeat([]string{"w", "`", "|", "é", "a b", "a\n"}[r.IntN(6)], 1+upTo(most))
	}

	p.Server, p.TopicPrefix, p.MayBeIncomplete = text(5000), text(249), true
	length, lossPercent := []int{8, 60, 249}[r.IntN(3)], []int{0, 1, 50, 100}[r.IntN(4)]
	for i := range upTo(10_000) {
		t := report.Topic{Name: fmt.Sprintf("%0*d", length, i), IsDeleted: r.IntN(3) == 0}
		if r.IntN(100) < lossPercent {
			t.Loss, losing = plan.LossAmount{IsPossible: true, Bytes: r.Int64N(3) << 40}, losing+1
			p.Problems = append(p.Problems, problem.Warnf("", t.Name, "Lost.").About(problem.DeletesTopic, t.Name))
		}

		t.Before, t.After = topicconfig.Settings{}, topicconfig.Settings{}
		for range r.IntN(6) {
			key := text(100)
			t.Before[key], t.After[key] = text(100), text(100)
		}
		t.Growth = growth{
			Bytes: r.Int64(), Certainty: storagelimit.Certainty(r.IntN(4)), IsEstimate: r.IntN(4) == 0,
			Obstacle: storagelimit.Obstacle(r.IntN(int(storagelimit.UncountedRetention) + 1)),
		}
		p.Topics = append(p.Topics, t)
	}

	for range upTo(2000) {
		edits := slices.Repeat([]report.Edit{{Action: report.Removes, Object: text(500)}}, r.IntN(6))
		p.Accounts = append(p.Accounts, report.Account{Kind: report.ACLs, Name: text(500), Edits: edits})
	}
	for range upTo(400) {
		p.Problems = append(p.Problems,
			problem.Problem{Severity: problem.Severity(r.IntN(2)), Title: text(500), Detail: text(8000)})
	}
	for range upTo(500) {
		p.Storage.Fills = append(p.Storage.Fills, storagelimit.Fill{
			Broker: 1 << 31, Path: text(4000), Size: 1, Now: r.Int64(), After: r.Int64(), WorstCase: r.Int64(),
		})
	}
	for range r.IntN(8) {
		p.Storage.Gaps = append(p.Storage.Gaps, storagelimit.Gap{What: text(8000)})
	}
	return p, losing
}

func TestMarkdown_IsBoundedAndCountsEveryLoss(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	lossCount := regexp.MustCompile(`(?i)deletes? records in ([\d,]+)`)
	omitted := regexp.MustCompile(`Not shown: ([\d,]+) more topic`)
	number := func(pattern *regexp.Regexp, text string) (sum int) {
		for _, match := range pattern.FindAllStringSubmatch(text, -1) {
			n, _ := strconv.Atoi(strings.ReplaceAll(match[1], ",", ""))
			sum += n
		}
		return sum
	}

	var largest int
	for seed := range uint64(200) {
		p, losing := randomPlan(rand.New(rand.NewPCG(60, seed)))
		got := p.Markdown()
		largest = max(largest, len(got))

		if len(got) > 20_000 || !utf8.ValidString(got) {
			t.Errorf("seed %d: %d bytes", seed, len(got))
		}
		if first := strings.Split(got, "\n")[2]; number(lossCount, first) != losing {
			t.Errorf("seed %d: %d topics lose records, but the report begins: %s", seed, losing, first)
		}
		if rows := strings.Count(got, "\n| `0"); rows+number(omitted, got) != len(p.Topics) {
			t.Errorf("seed %d: %d rows and %d omitted of %d", seed, rows, number(omitted, got), len(p.Topics))
		}

		// What a message indents is a command or a table, which wrapping would break.
		for line := range strings.Lines(got) {
			isProse := strings.HasPrefix(line, "    ") && line[4] != ' '
			if isProse && utf8.RuneCountInString(line) > 4+86+1 {
				t.Errorf("seed %d: too wide: %s", seed, line)
			}
		}
	}

	if largest < 19_000 {
		t.Errorf("the largest report has only %d bytes", largest)
	}
}

// Whatever the texts contain, a Markdown parser finds the same elements as for harmless ones.
func TestMarkdown_TextStaysText(t *testing.T) {
	t.Parallel()
	parser := goldmark.New(goldmark.WithExtensions(extension.GFM), goldmark.WithRendererOptions(html.WithUnsafe()))
	elements := func(t rapid.TB, text string) []string {
		settings := topicconfig.Settings{text: text}
		p := report.Plan{
			Server: text, TopicPrefix: text, Topics: []report.Topic{{Name: text, Before: settings, After: settings}},
			Accounts: []report.Account{{Name: text, Edits: []report.Edit{{Action: report.Adds, Object: text}}}},
			Problems: []problem.Problem{{Title: text, Detail: text}},
			Storage: storagelimit.Overview{
				Fills: []storagelimit.Fill{{Path: text, Size: 1}}, Gaps: []storagelimit.Gap{{What: "x" + text}},
			},
		}

		var page bytes.Buffer
		if err := parser.Convert([]byte(p.Markdown()), &page); err != nil {
			t.Fatal(err)
		}
		unbroken := strings.ReplaceAll(page.String(), "</code><br><code>", "")
		return regexp.MustCompile(`<[^>]*>`).FindAllString(unbroken, -1)
	}

	want := elements(t, "x")
	piece := rapid.SampledFrom([]string{
		"x", " ", "`", "```", "|", `\`, "\n", "\r", "\n\n", "# ", "*", "_", "<img src=x>", "[a](b)", "www.example.com",
		"- ", "</details>",
	})
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(piece, 1, 16).Draw(t, "pieces"), "")
		if diff := cmp.Diff(want, elements(t, text)); diff != "" {
			t.Fatalf("%q:\n%s", text, diff)
		}
	})
}
