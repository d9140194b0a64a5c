// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

func TestDemo(t *testing.T) {
	t.Parallel()
	testenv.RequireTerraform(t)

	var out strings.Builder
	if err := run(t.Context(), "../../..", &out); err != nil {
		t.Fatalf("%v\n%s", err, out.String())
	}

	rest := out.String()
	for _, want := range []string{
		"Error: Storage limit", "on the 3 new topics", "3 changed topics counted", "1,676 GiB",
		"\n  + \"retention.bytes\" = ",
		"Plan: 3 to add, 0 to change, 0 to destroy.", "**Fits.** 3 topics change,",
		"from 85% to 90% (limit 90%)",
		"| `billing.invoices` | new | +",
		"Apply complete! Resources: 3 added",
	} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("%q is missing or out of order:\n%s", want, out.String())
		}
		rest = after
	}
}
