// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

func TestTokenFile_ErrorLocatesAMistypedPath(t *testing.T) {
	dir := t.TempDir()
	for path, want := range map[string]string{
		filepath.Join(dir, "typo"):          fmt.Sprintf("exists up to %q", dir),
		filepath.Join(dir, "typo", "token"): fmt.Sprintf("exists up to %q", dir),
		filepath.Join("typo", "token"):      "working directory",
		dir:                                 fmt.Sprintf("the path is %q", dir),
	} {
		_, err := readToken(path)
		if got := fmt.Sprint(err); !strings.Contains(got, want) || strings.Contains(got, "typo") {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestUsername_IsOnlyShownIfOrdinary(t *testing.T) {
	for _, test := range []struct {
		username, password string
		want               bool
	}{
		{"svc-terraform_1", "of-a-test", true},
		{"jürgen@example.com", "of-a-test", true},
		{"$ConnectionString", "of-a-test", true},
		{"admin", "admin-secret", true},
		{"admin", "a", true},
		{"abc", "abc\n", false},
		{"admin.of-a-test", "of-a-test", false},
		{"admin:another", "of-a-test", false},
		{strings.Repeat("ü", 63), "of-a-test", true},
		{strings.Repeat("a", 64), "of-a-test", false},
		{"token", "an-api-key", true},
		{"an-api-key", "token\n", false},
	} {
		auth := SASL{Username: test.username, Password: NewSecret(test.password)}
		if got := auth.MayShowUsername(); got != test.want {
			t.Errorf("%q is shown: %t", test.username, got)
		}
	}
}

func TestIsHost(t *testing.T) {
	longest := strings.Repeat("ü", 63)
	for text, want := range map[string]bool{
		"b-1.kafka_a.example": true, "example.": true, "::1": true, longest + "." + longest: true,
		"": false, ".": false, "a..b": false, "a..": false, "-a": false, "a=b": false, "a." + longest + "a": false,
	} {
		if IsHost(text) != want {
			t.Errorf("%q is a host: %t", text, !want)
		}
	}
}
