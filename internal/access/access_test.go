// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package access

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// Kafka accepts names and prefixes that end in an asterisk or a backslash.
func TestPattern_RoundTrips(t *testing.T) {
	for _, test := range []struct {
		text, name string
		prefixed   bool
	}{
		{`orders`, `orders`, false},
		{`orders.*`, `orders.`, true},
		{`*`, `*`, false}, // the wildcard
		{`**`, `*`, true},
		{`g\*`, `g*`, false},
		{`g\\*`, `g\`, true},
		{`g\\\*`, `g\*`, false},
		{`g\`, `g\`, false},
		{`a*b`, `a*b`, false},
	} {
		if got := ParsePattern(Groups, test.text); got != (Pattern{Groups, test.name, test.prefixed}) {
			t.Errorf("%s is parsed as %#v", test.text, got)
		}
	}

	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		pattern := Pattern{Type: Groups, Name: "g", Prefixed: random.IntN(2) == 0}
		for range random.IntN(4) {
			pattern.Name += string(`\*x`[random.IntN(3)])
		}
		if got := ParsePattern(Groups, pattern.Text()); got != pattern {
			t.Fatalf("%#v is written as %q and parsed as %#v", pattern, pattern.Text(), got)
		}
	}

	if len(CheckName(Topics, `\*`)) != 1 || len(CheckName(Topics, "")) != 1 {
		t.Error("a second spelling of \"*\", or no name, is accepted")
	}
}

func TestCheck_RejectsInvalidSyntax(t *testing.T) {
	for _, test := range []struct{ principal, host, fix string }{
		{"User:a", "*", ""},
		{"User:CN=a:b,O=x", "::1", ""},
		{"Team:a", "10.0.0.0/8", ""}, // a custom principal type
		{" User:alice", "*", `"User:alice"`},
		{"a", "*", `"User:a"`},
		{"CN=a:b", "*", `"User:CN=a:b"`},
		{"user:a", "*", `"User:a"`},
		{"User:", "*", `"User:NAME"`},
		{"User:a", "localhost", "IP address"},
	} {
		problems := fmt.Sprint(CheckPrincipal(test.principal), CheckHost(test.host))
		if !strings.Contains(problems, test.fix) || (problems == "[] []") != (test.fix == "") {
			t.Errorf("%+v: %s", test, problems)
		}
	}
	for operation, fix := range map[string]string{
		"read": "", "Read": `"read"`, "DescribeConfigs": `"describe_configs"`, "ALTER-CONFIGS": `"alter_configs"`,
		"any": "all, alter", "idempotent_write": "", // Kafka accepts it for topics: see CheckNew
	} {
		problems := fmt.Sprint(CheckOperation(Topics, operation))
		if !strings.Contains(problems, fix) || (problems == "[]") != (fix == "") {
			t.Errorf("%s: %s", operation, problems)
		}
	}
}

// randomSet returns random ACLs on one topic.
func randomSet(random *rand.Rand) Set {
	one := func(of ...string) string { return of[random.IntN(len(of))] }
	acls := Set{}
	for range random.IntN(6) {
		acls[ACL{
			Identity: Identity{
				Principal: one(AnyPrincipal, "User:a", "User:b"), Deny: random.IntN(3) == 0,
				Host: one("*", "*", "10.0.0.1", "10.0.0.0/24", "10.0.0.0/8", "::1"),
			},
			Pattern:   Pattern{Type: Topics, Name: "t"},
			Operation: one("all", "read", "write", "describe", "alter_configs"),
		}] = true
	}
	return acls
}

func TestPermissions_AgreeWithAllows(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 3000 {
		acls := randomSet(random)
		entries := acls.Permissions(Topics)
		for _, principal := range []string{"User:a", "User:c"} {
			for _, host := range []string{"10.0.0.1", "10.0.0.2", "10.1.0.1", "::1", "::2"} {
				shown := operationsOf(entries, principal, host)
				for _, operation := range supportedOperations[Topics] {
					if acls.Allows(principal, host, operation) != slices.Contains(shown, operation) {
						t.Fatalf("%s from %s, %s: %v\n%v", principal, host, operation, entries, acls.Sorted())
					}
				}
			}
		}
	}
}
