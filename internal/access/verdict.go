// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package access

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"
)

// impliedBy are the operations that include others, where they are allowed (StandardAuthorizerData, Kafka 4.4). To deny
// one denies nothing else.
var impliedBy = map[string][]string{
	"describe":         {"read", "write", "delete", "alter"},
	"describe_configs": {"alter_configs"},
}

// Allows is Kafka's verdict, from the ACLs that cover a resource: a denial wins, and what nobody allows is denied.
func (s Set) Allows(principal, host, operation string) bool {
	allowed := false
	for acl := range s {
		if !acl.matches(principal, host) {
			continue
		}
		if acl.Operation == operation || acl.Operation == OperationAll ||
			!acl.Deny && slices.Contains(impliedBy[operation], acl.Operation) {
			if acl.Deny {
				return false
			}
			allowed = true
		}
	}
	return allowed
}

// matches says whether an ACL is about a client, or about all clients of a range of addresses.
func (i Identity) matches(principal, host string) bool {
	if i.Principal != principal && i.Principal != AnyPrincipal {
		return false
	}
	hosts, inside := addresses(i.Host), addresses(host)
	return i.Host == Wildcard || i.Host == host || inside.Bits() >= hosts.Bits() && hosts.Contains(inside.Addr())
}

// addresses are those that a host stands for; the zero value for all, and for what is no address.
func addresses(host string) netip.Prefix {
	if address, err := netip.ParseAddr(host); err == nil {
		return netip.PrefixFrom(address, address.BitLen())
	}
	some, _ := netip.ParsePrefix(host)
	return some
}

// Permission is what a client may do with a resource.
type Permission struct {
	Principal, Host string
	Operations      []string // those that are allowed in the end
	Names           []string // of the ACLs that this comes from, as a configuration has them
}

// Principals lists whom the ACLs are about, and everybody.
func (s Set) Principals() []string {
	principals, _ := s.clients()
	return principals
}

// clients are whom the ACLs tell apart, from the general to the special: everybody comes first, and all hosts.
func (s Set) clients() (principals, hosts []string) {
	principals, hosts = []string{AnyPrincipal}, []string{Wildcard}
	for _, acl := range s.Sorted() {
		if !slices.Contains(principals, acl.Principal) {
			principals = append(principals, acl.Principal)
		}
		if !slices.Contains(hosts, acl.Host) {
			hosts = append(hosts, acl.Host)
		}
	}
	slices.Sort(principals[1:])
	slices.SortStableFunc(hosts, func(a, b string) int { return addresses(a).Bits() - addresses(b).Bits() })
	return principals, hosts
}

// Permissions lists who may do what with a resource of a type, from the ACLs that cover it. For a client, the last entry counts
// that is about it.
func (s Set) Permissions(kind Type) []Permission {
	var entries []Permission
	principals, hosts := s.clients()
	sorted := s.Sorted()
	for _, principal := range principals {
		for _, host := range hosts {
			entry := Permission{Principal: principal, Host: host, Operations: []string{}}
			for _, operation := range supportedOperations[kind] {
				if s.Allows(principal, host, operation) {
					entry.Operations = append(entry.Operations, operation)
				}
			}
			for _, acl := range sorted {
				if acl.matches(principal, host) && !slices.Contains(entry.Names, acl.Text()) {
					entry.Names = append(entry.Names, acl.Text())
				}
			}
			if !slices.Equal(entry.Operations, find(entries, principal, host)) {
				entries = append(entries, entry)
			}
		}
	}
	return entries
}

// find returns what the entries let a client do.
func find(entries []Permission, principal, host string) []string {
	for _, entry := range slices.Backward(entries) {
		if (Identity{Principal: entry.Principal, Host: entry.Host}).matches(principal, host) {
			return entry.Operations
		}
	}
	return nil
}

// String is the entry as a line.
func (e Permission) String() string {
	who := e.Principal
	if who == AnyPrincipal {
		who = "Everybody"
	}
	if e.Host != Wildcard {
		who += " from " + e.Host
	}
	operations := cmp.Or(strings.Join(e.Operations, ", "), "nothing")
	return fmt.Sprintf("%s: %s (%s)", who, operations, strings.Join(e.Names, ", "))
}

// Loses says whether a change of the cluster's own ACLs takes the right to change ACLs from a principal: on some hosts,
// or on all. isOpen says that a cluster without such ACLs may let everybody do everything. That is not certain, so it
// only counts for what is before.
func Loses(before, after Set, isOpen bool, principal string) (some, all bool) {
	kept := false
	_, hosts := before.Union(after).clients()
	for _, host := range hosts {
		had := isOpen && len(before) == 0 || before.Allows(principal, host, "alter")
		has := after.Allows(principal, host, "alter")
		some, kept = some || had && !has, kept || has
	}
	return some, some && !kept
}
