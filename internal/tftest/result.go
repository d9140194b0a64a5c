// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tftest

import (
	"regexp"
	"strings"
	"testing"
)

// Result is the exit code and output of a command.
type Result struct {
	Code int
	Text string
}

var (
	overrideWarning = regexp.MustCompile(
		`(?s)Warning: Provider development overrides are in effect.*?published\s+releases\.\s*`,
	)
	margin = regexp.MustCompile(`(?m)^[│╷╵] ?`)
	blanks = regexp.MustCompile(`\s+`)
)

// plain removes the frames around diagnostics, and the warning about development overrides.
func plain(text string) string {
	text = margin.ReplaceAllString(text, "")
	return overrideWarning.ReplaceAllString(text, "")
}

// Flat returns the output with whitespace collapsed, because Terraform wraps lines.
func (o Result) Flat() string {
	return blanks.ReplaceAllString(o.Text, " ")
}

// Contains asserts that every text is in the output, however it was wrapped.
func (o Result) Contains(t *testing.T, texts ...string) {
	t.Helper()
	flat := o.Flat()
	for _, text := range texts {
		if !strings.Contains(flat, blanks.ReplaceAllString(text, " ")) {
			t.Errorf("the output does not say %q:\n%s", text, o.Text)
		}
	}
}

// Omits asserts that none of the texts is in the output.
func (o Result) Omits(t *testing.T, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if strings.Contains(o.Flat(), text) {
			t.Errorf("the output says %q:\n%s", text, o.Text)
		}
	}
}

// Count returns the number of occurrences of a string in the output.
func (o Result) Count(text string) int {
	return strings.Count(o.Flat(), text)
}
