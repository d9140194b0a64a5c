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
	byPattern  map[Pattern]Set
}

// NewIndex indexes a set of ACLs.
func NewIndex(acls Set) *Index {
	index := &Index{byIdentity: map[Identity]Set{}, byPattern: map[Pattern]Set{}}
	index.Add(acls)
	return index
}

// Add inserts ACLs.
func (x *Index) Add(acls Set) {
	for acl := range acls {
		insert(x.byIdentity, acl.Identity, acl)
		insert(x.byPattern, acl.Pattern, acl)
	}
}

func insert[K comparable](sets map[K]Set, key K, acl ACL) {
	if sets[key] == nil {
		sets[key] = Set{}
	}
	sets[key][acl] = true
}

// Remove deletes ACLs.
func (x *Index) Remove(acls Set) {
	for acl := range acls {
		delete(x.byIdentity[acl.Identity], acl)
		delete(x.byPattern[acl.Pattern], acl)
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
		maps.Copy(matching, x.byPattern[covering])
	}
	return matching
}

// protects reports whether [Index.Matching] would return any ACL.
func (x *Index) protects(pattern Pattern) bool {
	return slices.ContainsFunc(pattern.covering(), func(p Pattern) bool { return len(x.byPattern[p]) > 0 })
}
