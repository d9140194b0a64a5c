// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package units_test

import (
	"math"
	"math/big"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

func TestParseBytes_WholeBytesAndIECUnits(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]int64{
		"0": 0, "1": 1, "1048576": 1 << 20, " 7 ": 7, "7B": 7, "7 bytes": 7,
		"1KiB": 1 << 10, "10GiB": 10 << 30, "10 GiB": 10 << 30, "10gib": 10 << 30,
		"64Ki": 64 << 10, "1.5Mi": 1572864, "10Gi": 10 << 30, "5 ti": 5 << 40,
		"1.5GiB": 1610612736, "0.5KiB": 512, "2TiB": 2 << 40, "7EiB": 7 << 60,
		"9223372036854775807": math.MaxInt64, "9007199254740993": 9007199254740993,
	} {
		got, err := units.ParseBytes(text)
		if err != nil || got != want {
			t.Errorf("ParseBytes(%q) = %d, %v; want %d", text, got, err, want)
		}
	}
}

func TestParseBytes_ErrorsSuggestFix(t *testing.T) {
	t.Parallel()
	for text, hint := range map[string]string{
		"": "empty", "   ": "empty", "10GB": "GiB", "10G": "GiB", "10M": "MiB", "1kb": "KiB",
		"-1": "negative", "-1GiB": "negative", "GiB": "digit", "1.1KiB": "whole number", "0.1": "whole number",
		"8EiB": "9223372036854775807", "9223372036854775808": "9223372036854775807", "1e3": "unknown unit",
		"1.2.3": "decimal number", "1.GiB": "decimal number", ".5GiB": "decimal number", "10 parsecs": "unknown unit",
		strings.Repeat("9", 100): "too many digits",

		"2kB": "(1 KB is 1000)", "2M": "(1 MB is 1000000)", "2 gb": "(1 GB is 1000000000)",
		"2TB": "(1 TB is 1000000000000)", "2PB": "(1 PB is 1000000000000000)", "2EB": "(1 EB is 1000000000000000000)",
	} {
		got, err := units.ParseBytes(text)
		if err == nil {
			t.Errorf("ParseBytes(%q) = %d; want an error", text, got)
			continue
		}
		if !strings.Contains(err.Error(), hint) {
			t.Errorf("ParseBytes(%q) says %q; want a hint with %q", text, err, hint)
		}
	}
}

func TestFormatBytes_LargestExactUnit(t *testing.T) {
	t.Parallel()
	for n, want := range map[int64]string{
		0: "0 B", 1: "1 B", 1023: "1023 B", 1024: "1 KiB", 1536: "1.5 KiB", 1 << 30: "1 GiB",
		1610612736: "1.5 GiB", 1073741825: "1073741825 B", 1673527296: "1596 MiB", -1536: "-1.5 KiB",
		math.MaxInt64: "9223372036854775807 B", math.MinInt64: "-8 EiB",
	} {
		if got := units.FormatBytes(n); got != want {
			t.Errorf("FormatBytes(%d) = %q, want %q", n, got, want)
		}
	}
}

func TestFormatBytes_RoundTrip(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.Int64Min(0).Draw(t, "n") >> rapid.IntRange(0, 62).Draw(t, "shift")
		got, err := units.ParseBytes(units.FormatBytes(n))
		if err != nil || got != n {
			t.Fatalf("%d prints %q and reads back as %d, %v", n, units.FormatBytes(n), got, err)
		}
	})
}

// Rounding up would show 89.95 as 90.0, which misleads when it is compared with a limit.
func TestReadable_Truncates(t *testing.T) {
	t.Parallel()
	for n, want := range map[int64]string{
		0: "0 B", 1023: "1,023 B", 1<<30 - 1: "1,023.9 MiB", 1 << 30: "1.0 GiB", 1673527296: "1.5 GiB",
		-1536: "-1.5 KiB",
	} {
		if got := units.Readable(big.NewInt(n)); got != want {
			t.Errorf("Readable(%d) = %q, want %q", n, got, want)
		}
	}
	if got := units.Grouped(big.NewInt(-1234567)); got != "-1,234,567" {
		t.Errorf("Grouped(-1234567) = %q", got)
	}
}

// ParseBytes must never panic or return a negative number.
func FuzzParseBytes(f *testing.F) {
	for _, seed := range []string{"", "1", "10GiB", "1.5 TiB", "-1", "99999999999999999999EiB", "1e9", "½GiB"} {
		f.Add(seed)
	}

	f.Fuzz(func(t *testing.T, text string) {
		n, err := units.ParseBytes(text)
		if err == nil && n < 0 {
			t.Fatalf("ParseBytes(%q) = %d", text, n)
		}
		if err != nil && err.Error() == "" {
			t.Fatalf("ParseBytes(%q): empty error message", text)
		}
	})
}
