// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package access models Kafka ACLs: their notation, the permissions that result from them, and the checks of a change.
package access

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Type is a Kafka resource type. Its value is the name of the corresponding attribute of kafkastorage_access.
type Type string

// The resource types.
const (
	Topics           Type = "topics"
	Groups           Type = "groups"
	TransactionalIDs Type = "transactional_ids"
	DelegationTokens Type = "delegation_tokens"
	Users            Type = "users"
	Cluster          Type = "cluster"
)

// The wildcards of an ACL.
const (
	AnyPrincipal = "User:*"
	Wildcard     = "*" // any host or resource name
	OperationAll = "all"
)

// Identity is what the ACLs of one kafkastorage_access have in common.
type Identity struct {
	Principal string `json:"principal"`
	Host      string `json:"host"` // an IP address, a CIDR range or [Wildcard]
	Deny      bool   `json:"deny"`
}

// ACL is one ACL binding. Its JSON form is stored in Terraform states.
type ACL struct {
	Identity
	Pattern
	Operation string `json:"operation"` // Kafka's name in lower case, such as describe_configs
}

// String formats the ACL for messages: "allow User:billing from *: read topics orders.*".
func (a ACL) String() string {
	permission := "allow"
	if a.Deny {
		permission = "deny"
	}
	return fmt.Sprintf("%s %s from %s: %s %s", permission, a.Principal, a.Host, a.Operation, a.Pattern)
}

// Set is a set of ACLs.
type Set map[ACL]bool

// NewSet returns the set of the given ACLs.
func NewSet(acls ...ACL) Set {
	set := make(Set, len(acls))
	for _, acl := range acls {
		set[acl] = true
	}
	return set
}

// Union returns the ACLs that are in either set.
func (s Set) Union(other Set) Set {
	union := make(Set, len(s)+len(other))
	maps.Copy(union, s)
	maps.Copy(union, other)
	return union
}

// Difference returns the ACLs that are not in the other set.
func (s Set) Difference(other Set) Set {
	return s.Filter(func(acl ACL) bool { return !other[acl] })
}

// OfType returns the ACLs on one resource type.
func (s Set) OfType(kind Type) Set {
	return s.Filter(func(acl ACL) bool { return acl.Type == kind })
}

// Filter returns the ACLs for which keep is true.
func (s Set) Filter(keep func(ACL) bool) Set {
	kept := Set{}
	for acl := range s {
		if keep(acl) {
			kept[acl] = true
		}
	}
	return kept
}

// Identities returns the distinct identities of the ACLs, in no particular order.
func (s Set) Identities() []Identity {
	identities := map[Identity]bool{}
	for acl := range s {
		identities[acl.Identity] = true
	}
	return slices.Collect(maps.Keys(identities))
}

// Sorted returns the ACLs in a stable order, with allow ACLs before deny ACLs.
func (s Set) Sorted() []ACL {
	return slices.SortedFunc(maps.Keys(s), func(a, b ACL) int {
		switch {
		case !a.Deny && b.Deny:
			return -1
		case a.Deny && !b.Deny:
			return 1
		}
		return cmp.Or(
			strings.Compare(a.Principal, b.Principal), strings.Compare(a.Host, b.Host),
			strings.Compare(a.Operation, b.Operation), comparePatterns(a.Pattern, b.Pattern),
		)
	})
}

// patterns returns the distinct resource patterns of the ACLs, sorted.
func (s Set) patterns() []Pattern {
	patterns := map[Pattern]bool{}
	for acl := range s {
		patterns[acl.Pattern] = true
	}
	return slices.SortedFunc(maps.Keys(patterns), comparePatterns)
}
