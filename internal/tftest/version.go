// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tftest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/go-version"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// SkipBelow skips a test that needs a newer Terraform or OpenTofu than the one on PATH. CI accepts such a skip.
func SkipBelow(t *testing.T, minimum string) {
	t.Helper()
	if IsBelow(t, minimum) {
		t.Skipf("Terraform CLI version %s is below minimum version %s", currentVersion(t), minimum)
	}
}

// IsBelow reports whether the Terraform or OpenTofu on PATH is older than a version.
func IsBelow(t *testing.T, minimum string) bool {
	t.Helper()
	return currentVersion(t).LessThan(version.Must(version.NewVersion(minimum)))
}

func currentVersion(t *testing.T) *version.Version {
	t.Helper()
	testenv.RequireTerraform(t)

	current, err := testenv.TerraformVersion()
	if err != nil {
		t.Fatalf("terraform version: %v", err)
	}
	return current
}

// Newest returns the path of the newest Terraform, or "" unless .ci/test provides it.
func Newest() string { return os.Getenv("NEWEST_TERRAFORM") }

// UseNewest makes the workspace run the newest Terraform instead of the one on PATH, or skips the test.
func (w *Workspace) UseNewest() {
	w.T.Helper()
	if w.terraform = Newest(); w.terraform == "" {
		w.T.Skip("only CI installs the newest Terraform")
	}
	w.Env["PATH"] = filepath.Dir(w.terraform) + string(filepath.ListSeparator) + os.Getenv("PATH") // for shells
}
