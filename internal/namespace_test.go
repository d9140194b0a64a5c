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
	"testing/fstest"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// namespaced has a # wherever the namespace belongs.
const namespaced = `source = "#/kafkastorage"
#/kafkastorage #/kafkastorage
provider[\"registry.terraform.io/#/kafkastorage\"]
https://github.com/#/terraform-provider-kafkastorage/security/policy
import "` + module + `/internal/units"
examples/resources/kafkastorage_topic other-resources/kafkastorage hashicorp/kafkastorage
`

func TestMakeNamespace(t *testing.T) {
	t.Parallel()
	testenv.RequireTools(t, "make", "bash", "git")

	// The command rewrites the next line too.
	current, _, _ := strings.Cut("kafkastorage/kafkastorage", "/")
	original, dir := strings.ReplaceAll(namespaced, "#", current), t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		"GNUmakefile":       {Data: readFile(t, "../GNUmakefile")},
		".ci/namespace":     {Data: readFile(t, "../.ci/namespace"), Mode: 0o755},
		".gitignore":        {Data: []byte("*.tfstate\n")},
		".new/any file":     {Data: []byte(original)},
		"terraform.tfstate": {Data: []byte(original)},
	}); err != nil {
		t.Fatal(err)
	}

	expect := func(given, want string) {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), "make", "-C", dir, "namespace", "NAMESPACE="+given)
		out, err := cmd.CombinedOutput()

		got := string(readFile(t, filepath.Join(dir, ".new/any file")))
		if (err == nil) != (given == want) || got != strings.ReplaceAll(namespaced, "#", want) {
			t.Fatalf("%q: %v\n%s\n%s", given, err, out, got)
		}
	}

	for _, invalid := range []string{"", "Acme", "a/b", "a b", "a_b", "-a", "a--b", strings.Repeat("a", 40)} {
		expect(invalid, current)
	}
	for _, valid := range []string{"kafkastorage", "resources", "1-acme", "1-acme"} {
		expect(valid, valid)
	}

	if got := string(readFile(t, filepath.Join(dir, "terraform.tfstate"))); got != original {
		t.Errorf("an ignored file has changed:\n%s", got)
	}
}

// Runs the commands that prepare a public registry on a copy of the repository.
func TestMakeRegistry(t *testing.T) {
	t.Parallel()
	testenv.RequireTools(t, "make", "bash", "git")

	dir := testenv.Copy(t, ".")
	run(t, "make", "-C", dir, "namespace", "NAMESPACE=acme")
	run(t, "make", "-C", dir, "registry")
	run(t, "make", "-C", dir, "registry") // as make generate does from now on

	checkLinks(t, dir)
	for file, kept := range map[string]string{
		"GNUmakefile":                    "\nIN_REGISTRY := true\n",
		"README.md":                      "\nmake demo",
		"docs/guides/getting-started.md": "\nmake sandbox",
		"templates/guides/getting-started.md.tmpl":    "\nmake sandbox",
		"examples/fleet/README.md":                    "\n1. Copy this folder",
		"examples/workflows/plan.yml":                 "uses: hashicorp/setup-terraform",
		"examples/fleet/.github/workflows/topics.yml": "uses: hashicorp/setup-terraform",
	} {
		text := string(readFile(t, filepath.Join(dir, file)))
		if left := fromSource.FindString(text); left != "" || !strings.Contains(text, kept) {
			t.Errorf("%s must keep %q, and not mention %q", file, kept, left)
		}
	}

	if strings.Contains(string(readFile(t, filepath.Join(dir, "README.md"))), "You need Go") {
		t.Error("the README tells a registry's users that they need Go")
	}

	installation := string(readFile(t, filepath.Join(dir, "docs/guides/installation.md")))
	if introduction, _, _ := strings.Cut(installation, "\n## "); !strings.Contains(introduction, "you are done") {
		t.Errorf("the installation guide does not begin by telling a registry's users to stop:\n%s", introduction)
	}

	const repository = "(https://github.com/acme/terraform-provider-kafkastorage)"
	for _, page := range []string{"docs/guides/getting-started.md", "docs/guides/installation.md"} {
		if !strings.Contains(string(readFile(t, filepath.Join(dir, page))), repository) {
			t.Errorf("%s does not say which repository to clone", page)
		}
	}
}

var fromSource = regexp.MustCompile(`make (-C \S+ )?install|PROVIDER_\w+|setup-go|from source`)

func readFile(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return content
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
