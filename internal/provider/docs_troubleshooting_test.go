// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"regexp"
	"strings"
	"testing"
)

func TestDocs_TroubleshootingTitlesExist(t *testing.T) {
	t.Parallel()
	var messages string
	for _, file := range glob("internal/testdata/messages/*") {
		messages += readText(file)
	}

	bold := regexp.MustCompile(`\*\*(.+?)\*\*`)
	for _, title := range bold.FindAllStringSubmatch(docs("guides/troubleshooting.md"), -1) {
		if !strings.Contains(messages, "Error: "+title[1]) {
			t.Errorf("no error is titled %q", title[1])
		}
	}
}
