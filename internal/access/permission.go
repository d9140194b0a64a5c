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

// impliedBy lists the operations whose allow ACLs also allow another operation. Deny ACLs imply nothing
// (StandardAuthorizerData, Kafka 4.4).
var impliedBy = map[string][]string{
	"describe":         {"read", "write", "delete", "alter"},
	"describe_configs": {"alter_configs"},
}

// Allows evaluates the ACLs of one resource as Kafka does: an operation needs an allow ACL, and deny ACLs take
// precedence.
func (s Set) Allows(principal, host, operation string) bool {
	allowed := false
	for acl := range s {
		if !acl.matches(principal, host) || !acl.includes(operation) {
			continue
		}
		if acl.Deny {
			return false
		}
		allowed = true
	}
	return allowed
}

// includes reports whether the ACL allows or denies the operation.
func (a ACL) includes(operation string) bool {
	return a.Operation == operation || a.Operation == OperationAll ||
		!a.Deny && slices.Contains(impliedBy[operation], a.Operation)
}

// matches reports whether the identity applies to a client. If host is a range, it must apply to the whole range.
func (i Identity) matches(principal, host string) bool {
	if i.Principal != principal && i.Principal != AnyPrincipal {
		return false
	}
	if i.Host == Wildcard || i.Host == host {
		return true
	}

	outer, inner := addressRange(i.Host), addressRange(host)
	return inner.Bits() >= outer.Bits() && outer.Contains(inner.Addr())
}

// addressRange parses a host. It returns the zero value for the wildcard and for invalid hosts.
func addressRange(host string) netip.Prefix {
	if address, err := netip.ParseAddr(host); err == nil {
		return netip.PrefixFrom(address, address.BitLen())
	}
	prefix, _ := netip.ParsePrefix(host)
	return prefix
}

// principals returns the wildcard principal, followed by the other principals of the ACLs.
func (s Set) principals() []string {
	var named []string
	for acl := range s {
		if acl.Principal != AnyPrincipal {
			named = append(named, acl.Principal)
		}
	}
	slices.Sort(named)
	return append([]string{AnyPrincipal}, slices.Compact(named)...)
}

// hosts returns the wildcard host and the hosts of the ACLs, from the least to the most specific.
func (s Set) hosts() []string {
	hosts := []string{Wildcard}
	for _, acl := range s.Sorted() {
		if !slices.Contains(hosts, acl.Host) {
			hosts = append(hosts, acl.Host)
		}
	}
	slices.SortStableFunc(hosts, func(a, b string) int { return addressRange(a).Bits() - addressRange(b).Bits() })
	return hosts
}

// Permission is the effective access of a client to a resource.
type Permission struct {
	Principal, Host string
	Operations      []string // the allowed operations
	Names           []string // the resource names of the matching ACLs, as written in a configuration
}

// Permissions evaluates the ACLs of one resource for all clients. The last entry that matches a client applies.
func (s Set) Permissions(kind Type) []Permission {
	var permissions []Permission
	hosts := s.hosts()
	for _, principal := range s.principals() {
		for _, host := range hosts {
			permission := s.permission(kind, principal, host)
			if !slices.Equal(permission.Operations, operationsOf(permissions, principal, host)) {
				permissions = append(permissions, permission)
			}
		}
	}
	return permissions
}

func (s Set) permission(kind Type, principal, host string) Permission {
	matching := s.Filter(func(acl ACL) bool { return acl.matches(principal, host) })
	permission := Permission{Principal: principal, Host: host}

	for _, operation := range supportedOperations[kind] {
		if matching.Allows(principal, host, operation) {
			permission.Operations = append(permission.Operations, operation)
		}
	}
	for _, acl := range matching.Sorted() {
		if !slices.Contains(permission.Names, acl.Text()) {
			permission.Names = append(permission.Names, acl.Text())
		}
	}
	return permission
}

// operationsOf returns the operations of the last entry that matches a client.
func operationsOf(permissions []Permission, principal, host string) []string {
	for _, permission := range slices.Backward(permissions) {
		if (Identity{Principal: permission.Principal, Host: permission.Host}).matches(principal, host) {
			return permission.Operations
		}
	}
	return nil
}

// String formats the permission as one line.
func (p Permission) String() string {
	client := p.Principal
	if client == AnyPrincipal {
		client = "Everybody"
	}
	if p.Host != Wildcard {
		client += " from " + p.Host
	}

	operations := cmp.Or(strings.Join(p.Operations, ", "), "nothing")
	return fmt.Sprintf("%s: %s (%s)", client, operations, strings.Join(p.Names, ", "))
}
