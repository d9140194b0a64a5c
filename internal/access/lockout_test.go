// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package access

import (
	"testing"
)

// Kafka allows an operation if an ACL allows it and none denies it. allow.everyone.if.no.acl.found only decides on a
// resource without any ACL (StandardAuthorizerData). "Lock-out protection" in docs/guides/access.md has the severities.
func TestLockOut_OnlyConcernsPermissionsThatTheCallerHad(t *testing.T) {
	const certain, possible = "Error: Terraform would lock itself out", "Warning: Terraform may lock itself out"
	const alter, all = "tf alter cluster", "tf all cluster"
	restricted, mayBeSuperUser := Caller{"User:tf", Restricted}, Caller{"User:tf", Undetermined}

	for _, test := range []struct {
		name                string
		caller              Caller
		fallback            Default
		before, after, want string
	}{
		{"another principal loses its ACL", restricted, DefaultMayAllow, alter + "; b describe cluster", alter, ""},
		{"a first ACL where the default denies", mayBeSuperUser, DefaultDeny, "", "b alter cluster", ""},
		{"a first ACL denies everyone", mayBeSuperUser, DefaultMayAllow, "", "!* alter cluster", possible},
		{"the caller denies itself alter", mayBeSuperUser, DefaultDeny, all, all + "; !tf alter cluster", certain},
		{"its ACL gives way to a denial of another", mayBeSuperUser, DefaultDeny, all, "!b alter cluster", possible},
		{
			"an unknown caller denies a mere reader",
			Caller{},
			DefaultDeny,
			alter + "; b describe cluster", alter + "; b describe cluster; !b describe cluster", "",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := test.caller.CheckLockOut(parse(test.before), parse(test.after), test.fallback)
			expect(t, test.name, got, test.want)
		})
	}
}

// The ACL may be the caller's own, under a name that only the broker knows.
func TestLockOut_UnknownPrincipalIsNotTakenForASuperUser(t *testing.T) {
	acls := parse("mapped all cluster")
	caller := NewCaller("", supportedOperations[Cluster], acls, DefaultDeny)
	expect(t, caller, caller.CheckLockOut(acls, nil, DefaultDeny), "Warning: Terraform may lock itself out")
}
