// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package access

import (
	"maps"
	"slices"
)

// Index finds ACLs by identity or resource in a time that does not depend on the number of other ACLs.
// It is not safe for concurrent use. The sets that it returns belong to the caller.
type Index struct {
	byIdentity map[Identity]Set
	byPattern  map[Pattern][]ACL // most patterns have few ACLs, for which a map would be several times larger
}

// NewIndex indexes a set of ACLs.
func NewIndex(acls Set) *Index {
	index := &Index{byIdentity: map[Identity]Set{}, byPattern: map[Pattern][]ACL{}}
	index.Add(acls)
	return index
}

// Add inserts ACLs.
func (x *Index) Add(acls Set) {
	for acl := range acls {
		if x.Contains(acl) {
			continue
		}
		if x.byIdentity[acl.Identity] == nil {
			x.byIdentity[acl.Identity] = Set{}
		}

		x.byIdentity[acl.Identity][acl] = true
		x.byPattern[acl.Pattern] = append(x.byPattern[acl.Pattern], acl)
	}
}

// Remove deletes ACLs.
func (x *Index) Remove(acls Set) {
	for acl := range acls {
		delete(x.byIdentity[acl.Identity], acl)
		if i := slices.Index(x.byPattern[acl.Pattern], acl); i >= 0 {
			x.byPattern[acl.Pattern] = slices.Delete(x.byPattern[acl.Pattern], i, i+1)
		}
	}
}

// Contains reports whether the ACL is in the index.
func (x *Index) Contains(acl ACL) bool { return x.byIdentity[acl.Identity][acl] }

// OfIdentity returns the ACLs of an identity.
func (x *Index) OfIdentity(identity Identity) Set { return maps.Clone(x.byIdentity[identity]) }

// Matching returns the ACLs that apply to all resources of the pattern.
func (x *Index) Matching(pattern Pattern) Set {
	matching := Set{}
	for _, covering := range pattern.covering() {
		for _, acl := range x.byPattern[covering] {
			matching[acl] = true
		}
	}
	return matching
}

// coverage is the number of ACLs on each pattern.
type coverage map[Pattern]int

func newCoverage(acls Set) coverage {
	counts := coverage{}
	for acl := range acls {
		counts[acl.Pattern]++
	}
	return counts
}

// protects reports whether any ACL applies to all resources of the pattern.
func (c coverage) protects(pattern Pattern) bool {
	return slices.ContainsFunc(pattern.covering(), func(covering Pattern) bool { return c[covering] > 0 })
}
