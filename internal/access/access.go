// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package access knows what Kafka's ACLs mean: how they are written, whom they let do what, and what is wrong with one.
package access

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Type is a kind of resource, named as the attribute of kafkastorage_access that lists its names.
type Type string

// The types of resources.
const (
	Topics           Type = "topics"
	Groups           Type = "groups"
	TransactionalIDs Type = "transactional_ids"
	DelegationTokens Type = "delegation_tokens"
	Users            Type = "users"
	Cluster          Type = "cluster" // its ACLs have no name
)

// What ACLs use for "all".
const (
	AnyPrincipal = "User:*"
	Wildcard     = "*"   // any host, or any name
	OperationAll = "all" // operations
)

// Identity is whom ACLs are about, and whether they allow or deny.
type Identity struct {
	Principal string // such as "User:billing"
	Host      string // an address, or [Anything]
	Deny      bool
}

// ACL is one entry of Kafka's.
type ACL struct {
	Identity
	Type      Type
	Operation string // Kafka's name in lower case
	Name      string // empty for the [Cluster]
	Prefixed  bool   // the name stands for all that begin with it
}

// Set is a set of ACLs.
type Set map[ACL]bool

// Difference returns the ACLs that are not in another set.
func (s Set) Difference(other Set) Set {
	return s.only(func(acl ACL) bool { return !other[acl] })
}

// In returns the ACLs that a cluster has.
func (s Set) In(all All) Set {
	return s.only(func(acl ACL) bool { return all[acl.Identity][acl] })
}

// Union returns the ACLs of both sets.
func (s Set) Union(other Set) Set {
	both := make(Set, len(s)+len(other))
	maps.Copy(both, s)
	maps.Copy(both, other)
	return both
}

// OfType returns the ACLs on one type of resources.
func (s Set) OfType(kind Type) Set {
	return s.only(func(acl ACL) bool { return acl.Type == kind })
}

// Covering returns the ACLs that are about the resource of a type and name.
func (s Set) Covering(kind Type, name string) Set {
	return s.only(func(acl ACL) bool { return acl.covers(kind, name) })
}

func (s Set) only(wanted func(ACL) bool) Set {
	some := Set{}
	for acl := range s {
		if wanted(acl) {
			some[acl] = true
		}
	}
	return some
}

// All are the ACLs of a cluster, by identity. It never changes.
type All map[Identity]Set

// Covering returns the ACLs that are about the resource of a type and name.
func (a All) Covering(kind Type, name string) Set {
	covering := Set{}
	for _, acls := range a {
		maps.Copy(covering, acls.Covering(kind, name))
	}
	return covering
}

// Sorted lists the ACLs, always in the same order.
func (s Set) Sorted() []ACL {
	return slices.SortedFunc(maps.Keys(s), func(a, b ACL) int { return strings.Compare(a.String(), b.String()) })
}

// String is how messages name an ACL: "allow User:billing from *: read topics orders.*".
func (a ACL) String() string {
	verb := "allow"
	if a.Deny {
		verb = "deny"
	}
	text := fmt.Sprintf("%s %s from %s: %s %s %s", verb, a.Principal, a.Host, a.Operation, a.Type, a.Text())
	return strings.TrimSpace(text)
}

// Text is the name as a configuration has it. A star at the end makes a prefix of what comes before it. Before such a
// star, one backslash more makes it a part of the name, and the name's own backslashes are doubled.
func (a ACL) Text() string {
	switch {
	case a.Name == Wildcard && !a.Prefixed:
		return Wildcard
	case a.Prefixed:
		return a.Name + trailingBackslashes(a.Name) + "*"
	}
	before, isStar := strings.CutSuffix(a.Name, "*")
	if !isStar {
		return a.Name
	}
	return before + trailingBackslashes(before) + `\*`
}

// ParseName reads what [ACL.Text] writes.
func ParseName(text string) (name string, prefixed bool) {
	before, isStar := strings.CutSuffix(text, "*")
	if !isStar || before == "" {
		return text, false
	}
	escapes := len(trailingBackslashes(before))
	name = before[:len(before)-(escapes+1)/2]
	if escapes%2 == 1 {
		return name + "*", false
	}
	return name, true
}

func trailingBackslashes(text string) string { return text[len(strings.TrimRight(text, `\`)):] }

// covers says whether an ACL is about the resource of a type and name.
func (a ACL) covers(kind Type, name string) bool {
	switch {
	case a.Type != kind:
		return false
	case a.Prefixed:
		return strings.HasPrefix(name, a.Name)
	}
	return a.Name == name || a.Name == Wildcard
}

// Uncovered returns those names that no ACL is about.
func (a All) Uncovered(kind Type, names []string) []string {
	covered := map[ACL]bool{} // by name alone
	for _, acls := range a {
		for acl := range acls {
			if acl.Type == kind {
				covered[ACL{Name: acl.Name, Prefixed: acl.Prefixed}] = true
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		for i := range name {
			if covered[ACL{Name: name[:i], Prefixed: true}] {
				return true
			}
		}
		return covered[ACL{Name: name, Prefixed: true}] || covered[ACL{Name: name}] || covered[ACL{Name: Wildcard}]
	})
}
