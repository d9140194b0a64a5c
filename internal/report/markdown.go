// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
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
	if fence != "`" {
		text = " " + text + " "
	}
	return fence + text + fence
}

// cellCode is like code, but narrow enough for a table.
func cellCode(text string) string {
	var lines []string
	for line := range slices.Chunk([]rune(text), cellColumns) {
		lines = append(lines, code(string(line)))
	}
	return strings.Join(lines, "<br>")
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
