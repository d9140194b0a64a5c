// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build unix

package testenv

import (
	"os"
	"path/filepath"
	"testing"
)

// install makes a shell script the only program on PATH.
func install(t *testing.T, name, script string) {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
}

func TestTerraformVersion_RejectsAnOldOrBrokenProgram(t *testing.T) {
	for script, isUsable := range map[string]bool{
		`echo '{"terraform_version": "1.8.0"}'`:  true,
		`echo '{"terraform_version": "1.11.4"}'`: true,
		`echo '{"terraform_version": "1.7.5"}'`:  false,
		"echo Terraform v0.12.31":                false,
		"exit 1":                                 false,
	} {
		install(t, "terraform", script)
		if _, err := terraformVersion(); (err == nil) != isUsable {
			t.Errorf("%s: %v", script, err)
		}
	}
}

func TestCheckJDK_RejectsAStub(t *testing.T) {
	install(t, "javac", "echo Unable to locate a Java Runtime; exit 1")
	if checkJDK() == nil {
		t.Error("the stub counts as a JDK")
	}
}
