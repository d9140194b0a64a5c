// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report_test

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/renderer/html"
	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/report"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

func TestMarkdown_ShowsEveryPart(t *testing.T) {
	t.Parallel()
	warning := problem.Warnf("", "Storage may run out", "First line.\n\n  figures")
	got := report.Plan{
		Server: "kafka:9093", TopicPrefix: "shop.", Deleted: []string{"shop.old", "shop.old"},
		Problems: []problem.Problem{warning, warning},
		Storage: storagelimit.Overview{
			IsEnforced: true, Gaps: []storagelimit.Gap{{What: "Broker 3 is silent."}},
			Budget: &storagelimit.Fill{
				Size: 1000, Limit: 850, Now: 100, WithoutPlan: 150, WithPlan: 500,
				WorstCase: 500,
			},
			Disks: []storagelimit.Fill{{
				Broker: 1, Path: "/data", IsScaled: true,
				Size: 1000, Limit: 1045, Now: 800, WithoutPlan: 827, WithPlan: 830, WorstCase: 1200,
			}},
			Topics: []storagelimit.TopicGrowth{
				{Name: "shop.a", IsUnknown: true},
				{Name: "shop.b", Bytes: 340},
				{Name: "shop.c", Bytes: 10, IsGuess: true},
			},
		},
	}.Markdown()

	want := strings.ReplaceAll(`### Topics ´shop.*´ of Kafka at ´kafka:9093´

**This plan fits, with a warning.**

| | now | without this plan | with it | worst case | limit | |
|---|--:|--:|--:|--:|--:|---|
| budget (1,000 B) | 100 B | 150 B | 500 B | 500 B | 850 B | ´██▒▒▒▒▒▒▒▒░░░░░░░░░░´ |
| broker 1, ´/data´ (1,000 B) | 80.0 % | 82.7 % | 83.0 % | 120.0 % | 104.5 % | ´████████████████▒░░░´ |

The limit of the disks is scaled up to ´capacity_bytes´.
´Broker 3 is silent.´

| topic | change |
|---|---|
| ´shop.old´ | **is deleted** |
| ´shop.a´ | adds an unknown amount |
| ´shop.b´ | adds 340 B |
| ´shop.c´ | adds 10 B (a guess: its rate is unknown) |

    Warning: Storage may run out
    First line.

      figures
`, "´", "`")
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestMarkdown_CutsOffLongTables(t *testing.T) {
	t.Parallel()
	var p report.Plan
	for i := range 60 {
		p.Deleted = append(p.Deleted, fmt.Sprint("old", i))
		p.Storage.Topics = append(p.Storage.Topics, storagelimit.TopicGrowth{Name: fmt.Sprint("new", i)})
		p.Storage.Disks = append(p.Storage.Disks, storagelimit.Fill{Size: 1})
	}

	got := p.Markdown()
	if strings.Count(got, "| and 10 more |") != 2 || !strings.Contains(got, "| and 48 emptier disks |") {
		t.Error(got)
	}
}

// Whatever the texts contain, a Markdown parser finds the same elements as for harmless ones.
func TestMarkdown_TextStaysText(t *testing.T) {
	t.Parallel()
	parser := goldmark.New(goldmark.WithExtensions(extension.GFM), goldmark.WithRendererOptions(html.WithUnsafe()))
	elements := func(t rapid.TB, text string) []string {
		p := report.Plan{
			Server: text, TopicPrefix: text, Deleted: []string{text},
			Problems: []problem.Problem{{Title: text, Detail: text}},
			Storage: storagelimit.Overview{
				Gaps: []storagelimit.Gap{{What: text}}, Disks: []storagelimit.Fill{{Path: text, Size: 1}},
				Topics: []storagelimit.TopicGrowth{{Name: text}},
			},
		}

		var page bytes.Buffer
		if err := parser.Convert([]byte(p.Markdown()), &page); err != nil {
			t.Fatal(err)
		}
		return regexp.MustCompile(`<[^>]*>`).FindAllString(page.String(), -1)
	}

	want := elements(t, "x")
	piece := rapid.SampledFrom([]string{
		"x", " ", "`", "```", "|", `\`, "\n", "\r", "\n\n", "# ", "*", "_", "<img src=x>", "[a](b)", "www.example.com",
		"- ",
	})
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(piece, 1, 8).Draw(t, "pieces"), "")
		if diff := cmp.Diff(want, elements(t, text)); diff != "" {
			t.Fatalf("%q:\n%s", text, diff)
		}
	})
}
