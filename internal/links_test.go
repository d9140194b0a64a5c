// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package internal_test

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

var (
	codeBlock     = regexp.MustCompile("(?ms)^ *```.*?^ *```$")
	linkOrPicture = regexp.MustCompile(`\]\(([^)]+)\)`)
	heading       = regexp.MustCompile(`(?m)^#+ (.+)$`)
	explicitID    = regexp.MustCompile(`<a id="([^"]+)">`)
	punctuation   = regexp.MustCompile(`[^\w\- ]`)
)

// Every link, anchor and picture must work in a clone, and after make registry also in a registry.
func TestDocs_LinksAndPictures(t *testing.T) {
	t.Parallel()
	checkLinks(t, testenv.Copy(t, "."))
}

// clone is a copy of the repository, and where its GNUmakefile says that it is published.
type clone struct {
	dir          string
	isInRegistry bool
	// repositoryURL and manualURL capture the path of a file or a page, which is empty for the start page.
	repositoryURL, manualURL *regexp.Regexp
}

func checkLinks(t *testing.T, dir string) {
	t.Helper()
	makefile := string(readFile(t, filepath.Join(dir, "GNUmakefile")))
	address := regexp.MustCompile(`(?m)^ADDRESSES := ([^/]+)/([^/]+)/`).FindStringSubmatch(makefile)
	c := clone{
		dir: dir, isInRegistry: strings.Contains(makefile, "\nIN_REGISTRY := true\n"),
		repositoryURL: regexp.MustCompile(fmt.Sprintf(
			`^https://github\.com/%s/terraform-provider-kafkastorage(?:/(?:blob|raw)/main/(.+))?$`, address[2])),
		manualURL: regexp.MustCompile(fmt.Sprintf(
			`^https://%s/providers/%s/kafkastorage/latest/docs(?:/([^.]+))?$`, address[1], address[2])),
	}

	for _, pattern := range []string{"*.md", "docs/*.md", "docs/*/*.md", "examples/*/*.md"} {
		pages, err := fs.Glob(os.DirFS(dir), pattern)
		if err != nil || len(pages) == 0 {
			t.Fatalf("no pages match %s: %v", pattern, err)
		}

		for _, page := range pages {
			for _, link := range linkOrPicture.FindAllStringSubmatch(prose(t, filepath.Join(dir, page)), -1) {
				if !c.resolves(t, page, link[1]) {
					t.Errorf("%s: %s leads nowhere", page, link[1])
				}
			}
		}
	}
}

func (c clone) resolves(t *testing.T, page, link string) bool {
	t.Helper()
	if strings.Contains(link, "://") && !strings.Contains(link, "kafkastorage") {
		return true
	}

	location, anchor, hasAnchor := strings.Cut(link, "#")
	file, isServed := c.fileAt(page, location)
	target := filepath.Join(c.dir, file)
	if _, err := os.Stat(target); err != nil || !isServed {
		return false
	}

	return !hasAnchor || slices.Contains(anchors(prose(t, target)), anchor)
}

// fileAt returns the file that a link means, and whether every reader of the page can open it that way.
func (c clone) fileAt(page, location string) (file string, isServed bool) {
	if location == "" {
		return page, true
	}

	// These addresses are dead until the provider is published.
	if own := c.repositoryURL.FindStringSubmatch(location); own != nil {
		return cmp.Or(own[1], "README.md"), c.isInRegistry
	}
	if own := c.manualURL.FindStringSubmatch(location); own != nil {
		return "docs/" + cmp.Or(own[1], "index") + ".md", c.isInRegistry && own[1] != "index"
	}

	file = path.Join(path.Dir(page), location)
	if !c.isInRegistry || !strings.HasPrefix(page, "docs/") {
		return file, true
	}

	// A registry only serves the pages under docs, and does not resolve relative links on the index page. OpenTofu's
	// only resolves those without a slash (docsProcessor.ts in opentofu/registry-ui).
	return file, page != "docs/index.md" && !strings.Contains(location, "/") && path.Ext(file) == ".md"
}

// anchors derives an ID from each heading as GitHub does, and adds those that tfplugindocs writes.
func anchors(text string) []string {
	var ids []string
	for _, match := range heading.FindAllStringSubmatch(text, -1) {
		ids = append(ids, strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(match[1]), ""), " ", "-"))
	}
	for _, match := range explicitID.FindAllStringSubmatch(text, -1) {
		ids = append(ids, match[1])
	}
	return ids
}

// prose returns a page without its code blocks, whose comments look like headings.
func prose(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	return codeBlock.ReplaceAllString(string(text), "")
}
