// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package units_test

import (
	"math"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

func TestSuggestPercent(t *testing.T) {
	t.Parallel()
	const suggestion = "for 85%, write 85"
	for text, want := range map[string]string{
		"0.85": suggestion, ".85": suggestion, "85%": suggestion, "85 %": suggestion, "0.29": "for 29%, write 29",
		"85": "", "87.5": "", "0": "", "0.001": "", "-0.85": "", "850%": "", "NaN%": "", "most": "",
	} {
		if got := units.SuggestPercent(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestFormatPercent(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		part, whole int64
		decimals    int
		want        string
	}{
		{0, 0, 0, "0%"},
		{85, 100, 0, "85%"},
		{85_000_001, 100_000_000, 0, "86%"},
		{85_000_001, 100_000_000, 2, "85.01%"},
		{1, 3, 1, "33.4%"},
		{math.MaxInt64, 1, 0, "922,337,203,685,477,580,700%"},
	} {
		if got := units.FormatPercent(test.part, test.whole, test.decimals); got != test.want {
			t.Errorf("%d of %d: got %q, want %q", test.part, test.whole, got, test.want)
		}
	}
}
