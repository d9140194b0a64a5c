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

// Kafka takes names and prefixes that end in a star or in backslashes. Each has one spelling.
func TestText_HasOneSpellingForEachName(t *testing.T) {
	for _, test := range []struct {
		text, name string
		prefixed   bool
	}{
		{`orders`, `orders`, false},
		{`orders.*`, `orders.`, true},
		{`*`, `*`, false}, // Kafka's "all"
		{`**`, `*`, true},
		{`g\*`, `g*`, false},
		{`g\\*`, `g\`, true},
		{`g\\\*`, `g\*`, false},
		{`g\`, `g\`, false},
		{`a*b`, `a*b`, false},
	} {
		name, prefixed := ParseName(test.text)
		if name != test.name || prefixed != test.prefixed {
			t.Errorf("%s is %q, prefix: %t", test.text, name, prefixed)
		}
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		acl := ACL{Name: "g", Prefixed: random.IntN(2) == 0}
		for range random.IntN(4) {
			acl.Name += string(`\*x`[random.IntN(3)])
		}
		if name, prefixed := ParseName(acl.Text()); name != acl.Name || prefixed != acl.Prefixed {
			t.Fatalf("%q, prefix: %t, is written as %q and read as %q, prefix: %t",
				acl.Name, acl.Prefixed, acl.Text(), name, prefixed)
		}
	}
	if len(CheckName(Topics, `\*`)) != 1 || len(CheckName(Topics, "")) != 1 {
		t.Error("a second spelling of \"*\", or no name, is accepted")
	}
}

func TestCheck_RefusesWhatMatchesNobody(t *testing.T) {
	for _, test := range []struct{ principal, host, cure string }{
		{"User:a", "*", ""},
		{"User:CN=a:b,O=x", "::1", ""},
		{"Team:a", "10.0.0.0/8", ""}, // a broker's own type
		{"a", "*", `"User:a"`},
		{"CN=a:b", "*", `"User:CN=a:b"`},
		{"user:a", "*", `"User:a"`},
		{"User:", "*", `"User:NAME"`},
		{"User:a", "localhost", "IP address"},
	} {
		problems := fmt.Sprint(CheckPrincipal(test.principal), CheckHost(test.host))
		if !strings.Contains(problems, test.cure) || (problems == "[] []") != (test.cure == "") {
			t.Errorf("%+v: %s", test, problems)
		}
	}
	for operation, cure := range map[string]string{
		"read": "", "Read": `"read"`, "DescribeConfigs": `"describe_configs"`, "ALTER-CONFIGS": `"alter_configs"`,
		"any": "all, alter", "idempotent_write": "", // Kafka accepts it for topics: see CheckMeaning
	} {
		problems := fmt.Sprint(CheckOperation(Topics, operation))
		if !strings.Contains(problems, cure) || (problems == "[]") != (cure == "") {
			t.Errorf("%s: %s", operation, problems)
		}
	}
}

// Kafka takes every spelling of an address, and finds a client by one of them only.
func TestCheckMeaning_WantsHostsAsKafkaWritesThem(t *testing.T) {
	for host, cure := range map[string]string{
		"*": "", "0.0.0.0": "", "10.0.100.1": "", "2001:db8::/32": "", "2001:db8:0:0:0:0:0:100": "",
		"::1": `"0:0:0:0:0:0:0:1"`, "2001:0DB8::A0": `"2001:db8:0:0:0:0:0:a0"`, "::ffff:10.0.0.1": `"10.0.0.1"`,
	} {
		acl := ACL{Identity: Identity{Host: host}, Type: Topics, Operation: OperationAll}
		problems := fmt.Sprint(CheckMeaning(Set{acl: true}))
		if !strings.Contains(problems, cure) || (problems == "[]") != (cure == "") {
			t.Errorf("%s: %s", host, problems)
		}
	}
}

// randomSet makes ACLs that cover one topic.
func randomSet(random *rand.Rand) Set {
	one := func(of ...string) string { return of[random.IntN(len(of))] }
	acls := Set{}
	for range random.IntN(6) {
		acls[ACL{
			Identity: Identity{
				Principal: one(AnyPrincipal, "User:a", "User:b"), Deny: random.IntN(3) == 0,
				Host: one("*", "*", "10.0.0.1", "10.0.0.0/24", "10.0.0.0/8", "::1"),
			},
			Type: Topics, Operation: one("all", "read", "write", "describe", "alter_configs"), Name: "t",
		}] = true
	}
	return acls
}

// The entries say for every client what the ACLs say.
func TestWho_SaysWhatTheACLsSay(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 3000 {
		acls := randomSet(random)
		entries := acls.Permissions(Topics)
		for _, principal := range []string{"User:a", "User:c"} {
			for _, host := range []string{"10.0.0.1", "10.0.0.2", "10.1.0.1", "::1", "::2"} {
				shown := find(entries, principal, host)
				for _, operation := range supportedOperations[Topics] {
					if acls.Allows(principal, host, operation) != slices.Contains(shown, operation) {
						t.Fatalf("%s from %s, %s: %v\n%v", principal, host, operation, entries, acls.Sorted())
					}
				}
			}
		}
	}
}
