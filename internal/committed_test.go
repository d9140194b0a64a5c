// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package internal_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// forbidden matches machine-specific paths and package registry hosts, which belong in each user's tool configuration.
// The brackets keep this file from matching itself.
var forbidden = regexp.MustCompile(`(^|[^\w./-])/(w[o]rk|r[o]ot|h[o]me|U[s]ers)(/|\b[^\w.-]|$)|` +
	`proxy\.g[o]lang\.org|sum\.g[o]lang\.org|repo1?\.maven\.|registry\.(n[p]mjs|yarnpkg)|pypi\.o[r]g|crates\.i[o]`)

func TestRepository_HasNoLocalPathsOrRegistryHosts(t *testing.T) {
	t.Parallel()
	if _, err := os.Stat("../.git"); err != nil {
		t.Skip("this test checks what is committed, so it needs a clone instead of a source archive")
	}
	testenv.RequireTools(t, "git")

	names := strings.Fields(run(t, "git", "ls-files", "--cached", "--others", "--exclude-standard"))
	if len(names) < 10 {
		t.Fatalf("git lists only %d files", len(names))
	}
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join("..", name))
		if err != nil || strings.Contains(string(content), "\x00") {
			continue // an uncommitted deletion or a binary file
		}
		for i, line := range strings.Split(string(content), "\n") {
			if found := forbidden.FindString(line); found != "" {
				t.Errorf("%s:%d has %q", name, i+1, found)
			}
		}
	}
}

// run runs a command in the module's folder and returns its output.
func run(t *testing.T, name string, args ...string) string {
	t.Helper()

	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir = ".."
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v", cmd, err)
	}
	return string(out)
}
