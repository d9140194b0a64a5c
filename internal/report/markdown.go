// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Names, paths and messages come from users and brokers. They only appear as code, in which Markdown interprets
// nothing: no markup, HTML, links or mentions. A browser breaks neither a block of code nor a long word, so these are
// broken here, to fit a page of 800 pixels.
const (
	blockColumns = 86
	cellColumns  = 36
)

var (
	lineBreak = regexp.MustCompile(`\r\n?|\n`)
	backticks = regexp.MustCompile("`+")
)

// code returns a code span on one line.
func code(text string) string {
	text = lineBreak.ReplaceAllString(text, " ")

	fence := "`"
	for _, run := range backticks.FindAllString(text, -1) {
		fence = max(fence, run+"`")
	}

	// Markdown removes one space from each end, if both have one and the text is not blank (CommonMark 0.31, 6.1).
	losesSpaces := strings.HasPrefix(text, " ") && strings.HasSuffix(text, " ") && strings.Trim(text, " ") != ""
	if fence != "`" || losesSpaces {
		text = " " + text + " "
	}
	return fence + text + fence
}

// cellCode is like code, but narrow enough for a table.
func cellCode(text string) string {
	var lines []string
	for rest := []rune(lineBreak.ReplaceAllString(text, " ")); len(rest) > 0; {
		end := cellBreakPoint(rest)
		lines, rest = append(lines, code(string(rest[:end]))), rest[end:]
	}
	return strings.Join(lines, "<br>")
}

// cellBreakPoint returns the length of a cell's next line. The line keeps the space at which it ends, because that may
// be part of a name. Only a word that is too long for a line is split, after punctuation if possible.
func cellBreakPoint(text []rune) int {
	if len(text) <= cellColumns {
		return len(text)
	}

	line := text[:cellColumns]
	if end := afterLast(line, " "); end > 0 {
		return end
	}
	if text[cellColumns] == ' ' { // one word fills the line
		return cellColumns
	}
	if text[cellColumns] == '*' { // alone on a line, it would look like an ACL for all names
		line = line[:cellColumns-1]
	}
	return cmp.Or(afterLast(line, ".-_,/"), len(line))
}

// afterLast returns the position after the last of some characters, or 0 if the line has none.
func afterLast(line []rune, characters string) int {
	for i, character := range slices.Backward(line) {
		if strings.ContainsRune(characters, character) {
			return i + 1
		}
	}
	return 0
}

// block returns an indented code block, which no text can end early.
func block(text string) string {
	var indented strings.Builder
	for _, line := range lineBreak.Split(strings.TrimRight(text, "\r\n"), -1) {
		for _, part := range wrap(line) {
			indented.WriteString(strings.TrimRight("    "+part, " ") + "\n")
		}
	}
	return indented.String()
}

// wrap breaks a line, unless it is indented. Terraform has the same rule, so that commands and code can be pasted.
func wrap(line string) (parts []string) {
	if strings.HasPrefix(line, " ") {
		return []string{line}
	}

	rest := []rune(line)
	for len(rest) > blockColumns {
		end := breakPoint(rest[:blockColumns+1])
		parts = append(parts, string(rest[:end]))
		rest = []rune(strings.TrimLeft(string(rest[end:]), " "))
	}
	return append(parts, string(rest))
}

// breakPoint returns the last space that neither follows a number nor stands beside an equals sign, or else the end.
func breakPoint(line []rune) int {
	last := len(line) - 1
	for i := last; i > last/3; i-- {
		isBound := strings.ContainsRune("0123456789=", line[i-1]) || i < last && line[i+1] == '='
		if line[i] == ' ' && !isBound {
			return i
		}
	}
	return last
}

// clip shortens a text to about a number of bytes.
func clip(text string, bytes int) string {
	if len(text) <= bytes {
		return text
	}

	for !utf8.RuneStart(text[bytes]) && bytes > 0 {
		bytes--
	}
	return text[:bytes] + "…"
}

// unbroken keeps a number and its unit on one line.
func unbroken(text string) string { return strings.ReplaceAll(text, " ", "\u00a0") }

// row escapes the pipe, which ends a cell even within a code span.
func row(cells ...string) string {
	var text strings.Builder
	for _, cell := range cells {
		text.WriteString("| " + strings.ReplaceAll(cell, "|", `\|`) + " ")
	}
	return text.String() + "|\n"
}

func table(head string, rows []string) string {
	if len(rows) == 0 {
		return ""
	}
	return head + strings.Join(rows, "")
}

// folded hides a text behind a summary, which must not contain anything that users wrote.
func folded(summary, text string) string {
	return "<details><summary>" + summary + "</summary>\n\n" + text + "\n</details>\n"
}

// fitting returns how many of the first texts fit into a number of bytes.
func fitting(texts []string, bytes int) int {
	for i, text := range texts {
		if bytes -= len(text); bytes < 0 {
			return i
		}
	}
	return len(texts)
}

// foldedTable has a row for each item that fits into some bytes. It shortens the cells, down to three lines, before it
// omits a row. It folds all but the first rows, and counts the items that are folded or omitted.
func foldedTable[T any](head string, items []T, rowOf func(T, int) string, count func([]T) string, bytes int) string {
	const (
		unfolded = 8   // one or two more are not worth a fold
		frame    = 500 // for the heads, the fold and the counts

		fewestLines = 3
		mostLines   = fewestLines * 256 // dividing by four must end at fewestLines
	)

	var rows []string
	for lines := mostLines; lines >= fewestLines && len(rows) < len(items); lines /= 4 {
		rows = nil
		left := bytes - frame
		for _, item := range items {
			text := rowOf(item, lines)
			if left -= len(text); left < 0 {
				break
			}
			rows = append(rows, text)
		}
	}
	if len(rows) == len(items) && len(rows) <= unfolded+2 {
		return table(head, rows)
	}

	first := min(unfolded, len(rows))
	rest := table(head, rows[first:])
	if omitted := items[len(rows):]; len(omitted) > 0 {
		rest = paragraphs(rest, fmt.Sprintf("Not shown: %s.\n", count(omitted)))
	}
	return paragraphs(table(head, rows[:first]), folded(count(items[first:]), rest))
}

// cellLines describes the first edits of a row in one cell.
func cellLines[T any](items []T, shown int, describe func(T) string) string {
	var lines []string
	for _, item := range items[:min(shown, len(items))] {
		lines = append(lines, describe(item))
	}
	if more := len(items) - shown; more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more", more))
	}
	return cmp.Or(strings.Join(lines, "<br>"), "only in Terraform's state")
}

// cellName shows the name of a topic or an account, which is empty if it is not known yet.
func cellName(name string) string {
	if name == "" {
		return "(known after apply)"
	}
	return cellCode(clip(name, topicconfig.MaxNameLength))
}

func bold(text string) string {
	if text == "" {
		return ""
	}
	return "**" + text + "**"
}

// join omits the parts that are empty.
func join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(parts), func(part string) bool { return part == "" }), separator)
}
