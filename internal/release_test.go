// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package internal_test

import (
	"os"
	"strings"
	"testing"
)

// The Registry only checks the protocol version and file names after a release is published
// (https://developer.hashicorp.com/terraform/registry/providers/publishing).
func TestRelease_MeetsRegistryRequirements(t *testing.T) {
	t.Parallel()

	for name, lines := range map[string][]string{
		"../terraform-registry-manifest.json": {`"version": 1`, `"protocol_versions": ["6.0"]`},
		"../main.go":                          {"\nvar version = "},
		"../.goreleaser.yml": {
			"project_name: terraform-provider-kafkastorage\n",
			"- binary: '{{ .ProjectName }}_v{{ .Version }}'\n",
			"-X main.version={{ .Version }}",
			"name_template: '{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}'\n",
			"name_template: '{{ .ProjectName }}_{{ .Version }}_SHA256SUMS'\n",
			"- glob: terraform-registry-manifest.json\n" +
				"      name_template: '{{ .ProjectName }}_{{ .Version }}_manifest.json'\n",
			"archives:\n  - id: provider\n", "  ids: [provider]\n",
			"signature: '${artifact}.sig'\n",
			"- --detach-sign\n",
		},
	} {
		content, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range lines {
			if !strings.Contains(string(content), line) {
				t.Errorf("%s lacks %q", name, line)
			}
		}
	}
}
