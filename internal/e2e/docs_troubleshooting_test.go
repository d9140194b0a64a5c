// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// titlesIn returns the titles in message catalogs and in Go files.
func titlesIn(patterns ...string) map[string]bool {
	title := regexp.MustCompile(`(?m)^(?:Error|Warning): (.+)|` +
		`(?:problem\.(?:Warnf|Errorf)\([^,]+,|warnOnce\(|diags\.AddWarning\(|[tT]itle\w* +:?=)\s*"([^"]+)"`)

	titles := map[string]bool{}
	for _, file := range glob(patterns...) {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		for _, match := range title.FindAllStringSubmatch(readText(file), -1) {
			titles[strings.TrimSpace(match[1]+match[2])] = true
		}
	}
	return titles
}

// A title in the guide may omit the name at its end.
func TestDocs_TroubleshootingListsEveryStorageWarning(t *testing.T) {
	t.Parallel()
	var listed []string
	for _, bold := range regexp.MustCompile(`\*\*(.+?)\*\*`).FindAllStringSubmatch(docs("guides/troubleshooting.md"),
		-1) {
		listed = append(listed, bold[1])
	}

	storage := titlesIn("internal/storagelimit/*.go", "internal/provider/storage_limit*.go",
		"internal/provider/provider.go")
	for title := range storage {
		if !slices.Contains(listed, title) {
			t.Errorf("the guide omits %q", title)
		}
	}

	maps.Copy(storage, titlesIn("internal/testdata/messages/*", "internal/providerconfig/safeguards.go"))
	existing := slices.Collect(maps.Keys(storage))
	for _, title := range listed {
		if !slices.ContainsFunc(existing, func(other string) bool { return strings.HasPrefix(other, title) }) {
			t.Errorf("no message is titled %q", title)
		}
	}
}
