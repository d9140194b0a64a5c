// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"io/fs"
	"math/big"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// docs reads a page that make generate writes. It drops the targets of links, because make registry rewrites them.
// links_test.go checks those.
func docs(name string) string { return withoutLinkTargets(readText(root + "docs/" + name)) }

var linkTarget = regexp.MustCompile(`\]\([^()\s]+\)`)

// withoutLinkTargets shortens each link to "[text]".
func withoutLinkTargets(markdown string) string { return linkTarget.ReplaceAllString(markdown, "]") }

// tableRows returns the cells of the table whose header starts with the given prefix.
func tableRows(t *testing.T, page, header string) [][]string {
	t.Helper()
	_, table, found := strings.Cut(page, "\n"+header)
	if !found {
		t.Fatalf("the page has no table %q", header)
	}

	table, _, _ = strings.Cut(table, "\n\n")
	var rows [][]string
	for _, line := range strings.Split(strings.TrimSpace(table), "\n")[2:] {
		cells := strings.Split(strings.Trim(line, "|"), "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		rows = append(rows, cells)
	}

	return rows
}

// grouped prints bytes as the guides do.
func grouped(n int64) string { return units.Grouped(big.NewInt(n)) }

const (
	root   = "../../"
	readme = root + "README.md"
)

// pages returns the paths of all documentation pages and the README.
func pages() []string { return append(glob("docs/*.md", "docs/*/*.md"), readme) }

// glob returns the paths of the tracked files and folders that match.
func glob(patterns ...string) []string {
	var files []string
	for _, pattern := range patterns {
		for _, name := range must(fs.Glob(must(testenv.Repository()), pattern)) {
			files = append(files, root+name)
		}
	}
	return files
}

// blocksOf returns the code blocks of a page in one language.
func blocksOf(page, language string) []string {
	var blocks []string
	for _, match := range regexp.MustCompile("(?ms)^```"+language+"\n(.*?)^```$").FindAllStringSubmatch(page, -1) {
		blocks = append(blocks, match[1])
	}
	return blocks
}

// blockWith returns the first Terraform block of a page that contains a text.
func blockWith(page, text string) string {
	blocks := blocksOf(page, "terraform")
	return blocks[slices.IndexFunc(blocks, func(block string) bool { return strings.Contains(block, text) })]
}

// commandsAfter returns the first shell block that follows a text on a page.
func commandsAfter(t *testing.T, page, text string) string {
	t.Helper()
	_, rest, _ := strings.Cut(page, text)
	blocks := blocksOf(rest, "shell")
	if len(blocks) == 0 {
		t.Fatalf("the page has no commands after:\n%s", text)
	}
	return blocks[0]
}

// writeExample writes a configuration that points at the fake cluster, adding required_providers if it is missing.
func writeExample(w *tftest.Workspace, fake *kafkatest.Fake, text string) {
	skipUnsupported(w.T, text)

	servers := `"` + strings.ReplaceAll(fake.Bootstrap(), ",", `","`) + `"`
	w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"], w.Env["KAFKASTORAGE_TLS_ENABLED"] = fake.Bootstrap(), "false"
	text = strings.ReplaceAll(text, `"kafka.example.com:9093"`, servers)
	if !strings.Contains(text, "required_providers") {
		text = tftest.RequiredProviders + text
	}
	if err := os.WriteFile(filepath.Join(w.Dir, "main.tf"), []byte(text), 0o600); err != nil {
		w.T.Fatal(err)
	}
}

// terminal runs commands as a page prints them.
type terminal struct{ *tftest.Workspace }

// openTerminal installs the provider, which terraform init requires, and names the cluster in the environment.
func openTerminal(w *tftest.Workspace, c cluster) terminal {
	t := w.T
	t.Helper()
	mirror := t.TempDir()
	for _, host := range []string{"registry.terraform.io", "registry.opentofu.org"} {
		version := filepath.Join(mirror, host, "kafkastorage/kafkastorage/0.0.1")
		if err := os.MkdirAll(version, 0o700); err != nil {
			t.Fatal(err)
		}

		platform := filepath.Join(version, runtime.GOOS+"_"+runtime.GOARCH)
		if err := os.Symlink(must(tftest.ProviderDir()), platform); err != nil {
			t.Fatal(err)
		}
	}

	writeText(t, w.Env["TF_CLI_CONFIG_FILE"],
		fmt.Sprintf("provider_installation {\n  filesystem_mirror {\n    path = %q\n  }\n}\n", mirror))
	w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"], w.Env["KAFKASTORAGE_TLS_ENABLED"] = c.Bootstrap(), "false"
	w.Env["TF_CLI_ARGS"] = "-no-color"
	return terminal{w}
}

// approveApplies stands in for a user who answers "yes".
func (term terminal) approveApplies() { term.Env["TF_CLI_ARGS_apply"] = "-auto-approve" }

// shell runs commands as GitHub does.
func (term terminal) shell(code int, commands string) tftest.Result {
	term.T.Helper()
	got := term.StartProgram("bash", "-ec", commands).Wait()
	if got.Code != code {
		term.T.Fatalf("%s: exit %d, want %d\n%s", commands, got.Code, code, got.Text)
	}
	return got
}
