// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

func count[T any](items []T, matches func(T) bool) (n int) {
	for _, item := range items {
		if matches(item) {
			n++
		}
	}
	return n
}

func counted(n int, noun string) string { return units.Count(int64(n), noun) }

func verb(subjects int, singular, plural string) string {
	if subjects == 1 {
		return singular
	}
	return plural
}

// enumerate separates parts with commas, and the last one with a conjunction.
func enumerate(parts []string, conjunction string) string {
	if len(parts) == 0 {
		return ""
	}

	last := len(parts) - 1
	return join(conjunction, strings.Join(parts[:last], ", "), parts[last])
}

// sentence adds the capital and the period.
func sentence(text string) string {
	if text == "" {
		return ""
	}
	return strings.ToUpper(text[:1]) + text[1:] + "."
}
