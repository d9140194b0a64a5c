// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Messages compares diagnostics with their file in internal/testdata/messages, where they can be reviewed.
// `make messages` updates the files.
func Messages(tb testing.TB, section string, problems []problem.Problem) {
	tb.Helper()
	var got strings.Builder
	for _, p := range problems {
		if strings.Count(p.Message(), "\n") >= 12 {
			tb.Errorf("more than 12 lines: %s", p.Message())
		}
		severity := []string{"Error", "Warning", "Advice"}[p.Severity]
		fmt.Fprintf(&got, "\n%s: %s\n  at %q\n%s\n", severity, p.Title, p.At, p.Message())
		if p.Brief != "" && p.Brief != p.Detail {
			fmt.Fprintf(&got, "  if repeated:\n%s\n", p.Brief)
		}
	}

	file := "../testdata/messages/" + strings.ToLower(strings.ReplaceAll(section, " ", "-")) + ".golden"
	if os.Getenv("UPDATE_MESSAGES") != "" {
		if err := os.WriteFile(file, []byte(got.String()), 0o600); err != nil {
			tb.Fatal(err)
		}
	}

	want, err := os.ReadFile(file)
	if err != nil {
		tb.Fatal(err)
	}
	if diff := cmp.Diff(string(want), got.String()); diff != "" {
		tb.Errorf("messages changed; run make messages and review them (-before +after):\n%s", diff)
	}
}
