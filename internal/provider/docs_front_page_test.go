// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// The Registry serves the index page at …/latest/docs without a trailing slash, and does not rewrite links. A relative
// link would lose "docs", so all must be absolute.
func TestDocs_FrontPageLinks(t *testing.T) {
	t.Parallel()
	const ours = "https://registry.terraform.io/providers/kafkastorage/kafkastorage/latest/docs/"
	for _, link := range regexp.MustCompile(`\]\(([^)#]+)`).FindAllStringSubmatch(docs("index.md"), -1) {
		page, found := strings.CutPrefix(link[1], ours)
		if !found && !strings.Contains(link[1], "://") {
			t.Errorf("%s is relative", link[1])
		} else if _, err := os.Stat(root + "docs/" + page + ".md"); found && err != nil {
			t.Error(err)
		}
	}
}
