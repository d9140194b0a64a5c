// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"cmp"
	"math/big"
	"strconv"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Explain formats a setting for a message, as in "retention.ms = 604800000 (7 days)". Inherited values are marked as
// the cluster's default.
func (s Settings) Explain(key string, isOverride bool) string {
	text := cmp.Or(s[key], `""`)
	if n, err := s.Integer(key); err == nil {
		text = formatValue(key, n)
	}
	if isOverride {
		return key + " = " + text
	}
	if inner, ok := strings.CutSuffix(text, ")"); ok {
		return key + " = " + inner + ", the cluster's default)"
	}

	return key + " = " + text + " (the cluster's default)"
}

// Readable returns a duration, a size or a special value in words, or "" for any other setting.
func (s Settings) Readable(key string) string {
	n, err := s.Integer(key)
	if err != nil {
		return ""
	}
	return readable(key, n)
}

// formatValue formats a value with its readable form, as in "604800000 (7 days)".
func formatValue(key string, n int64) string {
	text := strconv.FormatInt(n, 10)
	if readable := readable(key, n); readable != "" {
		return text + " (" + readable + ")"
	}
	return text
}

func readable(key string, n int64) string {
	switch {
	case n == SameAsTotal && strings.HasPrefix(key, "local."):
		return "same as the total retention"
	case n == -1 && strings.Contains(key, "retention."):
		return "no limit"
	case strings.HasSuffix(key, ".ms") && n >= 1000:
		return formatDuration(n)
	case strings.HasSuffix(key, ".bytes") && n >= 1<<10:
		return formatSize(n)
	}

	return ""
}

// formatDuration formats a duration, truncated to its two largest units.
func formatDuration(ms int64) string {
	if ms > 1000*yearMs {
		return "more than 1000 years"
	}
	return units.FormatDuration(ms)
}

// formatSize formats bytes exactly if the result is short, and approximately otherwise.
func formatSize(n int64) string {
	if exact := units.FormatBytes(n); len(exact) <= len("1023 GiB") {
		return exact
	}
	return units.Readable(big.NewInt(n))
}
