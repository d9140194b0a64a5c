// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package units_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

func TestSuggestPercent(t *testing.T) {
	t.Parallel()
	const suggestion = "for 85 %, write 85"
	for text, want := range map[string]string{
		"0.85": suggestion, ".85": suggestion, "85%": suggestion, "85 %": suggestion, "0.29": "for 29 %, write 29",
		"85": "", "87.5": "", "0": "", "0.001": "", "-0.85": "", "850%": "", "NaN%": "", "most": "",
	} {
		if got := units.SuggestPercent(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
