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
	if testing.Short() { //nolint:forbidigo // .ci/report.go recognizes this skip
		tb.Skip("this test is too slow for -short; make test-slow runs it")
	}
}

// Require skips a test unless all programs are on PATH. With CI=true, the test fails instead.
func Require(tb testing.TB, howToInstall string, programs ...string) {
	tb.Helper()
	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil {
			stop(tb, program+" is not on PATH", howToInstall)
		}
	}
}

// RequireTerraform is [Require] for a supported version of the Terraform CLI.
func RequireTerraform(tb testing.TB) {
	tb.Helper()
	if _, err := TerraformVersion(); err != nil {
		stop(tb, err.Error(),
			"install Terraform from https://developer.hashicorp.com/terraform/install, or let make test get it")
	}
}

// RequireJava is [Require] for a working JDK and Maven.
func RequireJava(tb testing.TB) {
	tb.Helper()
	const howToInstall = "a real Kafka needs JDK 17 or later and Maven " +
		"(Debian: apt-get install default-jdk-headless maven)"
	Require(tb, howToInstall, "java", "javac", "mvn")
	if err := checkJDKOnce(); err != nil {
		stop(tb, err.Error(), howToInstall)
	}
}

// RequireTools is [Require] for programs that come with the operating system.
func RequireTools(tb testing.TB, programs ...string) {
	tb.Helper()
	Require(tb, "install it with your system's package manager", programs...)
}

func stop(tb testing.TB, reason, howToInstall string) {
	tb.Helper()
	if os.Getenv("CI") == "true" {
		tb.Fatalf("%s: %s", reason, howToInstall)
	}
	tb.Skipf("%s: %s", reason, howToInstall)
}
