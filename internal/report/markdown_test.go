// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report_test

import (
	"bytes"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/report"
)

var (
	firstCell = regexp.MustCompile(`<td>.*</td>`)
	codeSpan  = regexp.MustCompile(`<code>(.*?)</code>`)
)

// renderedLines returns the code spans that a Markdown parser finds in the cell of a name.
func renderedLines(t rapid.TB, name string) (lines []string) {
	markdown := report.Plan{Accounts: []report.Account{{Kind: report.User, Name: name}}}.Markdown()

	var page bytes.Buffer
	if err := goldmark.New(goldmark.WithExtensions(extension.GFM)).Convert([]byte(markdown), &page); err != nil {
		t.Fatal(err)
	}

	for _, span := range codeSpan.FindAllStringSubmatch(firstCell.FindString(page.String()), -1) {
		lines = append(lines, html.UnescapeString(span[1]))
	}
	return lines
}

func TestMarkdown_CellBreaksAtASpaceOrElseAfterPunctuation(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("x", 30)
	for _, want := range [][]string{
		{"allow read topics ", "payments.transactions.v1"},
		{"payments.card-authorizations.", "enriched.v2"},
		{long + "-", "payments"},
		{long + "_", "payments"},
		{long + ",", "payments"},
		{long + "/", "payments"},
		{long + "paymen", "ts"},
		{long + ".fills", " the line"},
		{"prod.eu-west-1.payments.", "chargebacks.*"},
		{long + "order", "s*"},
		{" both ends "},
	} {
		if got := renderedLines(t, strings.Join(want, "")); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestMarkdown_CellKeepsCharactersAndWords(t *testing.T) {
	t.Parallel()
	const width = 36
	piece := rapid.SampledFrom([]string{
		"x", "é", "orders", "transactions", " ", " ", "  ", ".", "-", "_", ",", "/", "`", "|", "*", "<br>", "&amp;",
	})

	rapid.Check(t, func(t *rapid.T) {
		name := strings.Join(rapid.SliceOfN(piece, 14, 20).Draw(t, "pieces"), "") // at most 240 bytes, so none is cut
		lines := renderedLines(t, name)
		if strings.Join(lines, "") != name {
			t.Fatalf("%q became %q", name, lines)
		}

		for i, line := range lines {
			if utf8.RuneCountInString(line) > width {
				t.Fatalf("%q is too wide", line)
			}

			before := strings.Join(lines[:i], "")
			head := before[strings.LastIndex(before, " ")+1:]
			tail, _, _ := strings.Cut(name[len(before):], " ")
			if head != "" && tail != "" && utf8.RuneCountInString(head+tail) <= width {
				t.Fatalf("%q is split in %q", head+tail, lines)
			}
		}
	})
}
