// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package testenv keeps the machine's files and variables out of the tests, and says why a test cannot run here.
package testenv

import (
	"os"
	"os/exec"
	"testing"
)

// SkipShort skips a slow test under -short.
func SkipShort(tb testing.TB) {
	tb.Helper()
	if testing.Short() {
		tb.Skip("this test is too slow for -short; make test-slow runs it")
	}
}

// Require skips a test unless all programs are on PATH. With CI=true, the test fails instead.
func Require(tb testing.TB, howToInstall string, programs ...string) {
	tb.Helper()
	stop := tb.Skipf
	if os.Getenv("CI") == "true" {
		stop = tb.Fatalf
	}

	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil {
			stop("%s is not on PATH: %s", program, howToInstall)
		}
	}
}

// RequireTerraform is [Require] for the Terraform CLI.
func RequireTerraform(tb testing.TB) {
	tb.Helper()
	Require(tb, "install it from https://developer.hashicorp.com/terraform/install, or let make test get it",
		"terraform")
}

// RequireTools is [Require] for programs that come with the operating system.
func RequireTools(tb testing.TB, programs ...string) {
	tb.Helper()
	Require(tb, "install it with your system's package manager", programs...)
}
