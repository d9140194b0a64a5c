// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package access

import (
	"cmp"
	"maps"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// supportedOperations are the operations that Kafka asks for, by the type of resource (AclEntry.supportedOperations, Kafka 4.4).
// It accepts the others too, and they have no effect.
var supportedOperations = map[Type][]string{
	Topics: {
		"alter", "alter_configs", "create", "delete", "describe", "describe_configs", "read", "write",
	},
	Groups:           {"alter_configs", "delete", "describe", "describe_configs", "read"},
	TransactionalIDs: {"describe", "two_phase_commit", "write"},
	DelegationTokens: {"describe"},
	Users:            {"create_tokens", "describe_tokens"},
	Cluster: {
		"alter", "alter_configs", "cluster_action", "create", "describe", "describe_configs", "idempotent_write",
	},
}

// Operations lists what can be allowed on a type of resource.
func Operations(kind Type) []string {
	return append([]string{OperationAll}, supportedOperations[kind]...)
}

// CheckOperation refuses what is no operation of Kafka's, or is written in another way.
func CheckOperation(kind Type, operation string) []problem.Problem {
	all := slices.Concat(slices.Collect(maps.Values(supportedOperations))...)
	plain := func(name string) string {
		return strings.NewReplacer("_", "", "-", "", " ", "").Replace(strings.ToLower(name))
	}
	for _, known := range append(all, OperationAll) {
		if known == operation {
			return nil
		} else if plain(known) == plain(operation) {
			return []problem.Problem{problem.Errorf(string(kind), titleOperation,
				"Write %q instead of %q.", known, operation)}
		}
	}
	return []problem.Problem{problem.Errorf(string(kind), titleOperation,
		"%q is no operation. For %s there are: %s.", operation, kind, strings.Join(Operations(kind), ", "))}
}

const titleOperation = "Invalid operation"

// CheckPrincipal refuses what Kafka would refuse, or find in no client.
func CheckPrincipal(principal string) []problem.Problem {
	kind, name, typed := strings.Cut(principal, ":")
	switch {
	case !typed || strings.ContainsAny(kind, "=, "): // a colon inside a distinguished name
		name = principal
	case name != "" && (kind == "User" || !strings.EqualFold(kind, "User")): // brokers can have types of their own
		return nil
	}
	return []problem.Problem{problem.Errorf("principal", "Invalid principal",
		"Write %q instead of %q.", "User:"+cmp.Or(name, "NAME"), principal)}
}

// CheckHost refuses what is no address.
func CheckHost(host string) []problem.Problem {
	_, noAddress := netip.ParseAddr(host)
	_, noRange := netip.ParsePrefix(host)
	if host == Wildcard || noAddress == nil || noRange == nil {
		return nil
	}
	return []problem.Problem{problem.Errorf("host", "Invalid host",
		"%q: write the client's IP address. Kafka resolves no names, so this would match nobody.", host)}
}

// CheckName refuses a name that Kafka would refuse, or that has another spelling: two would look like a change.
func CheckName(kind Type, text string) []problem.Problem {
	name, prefixed := ParseName(text)
	if spelled := (ACL{Type: kind, Name: name, Prefixed: prefixed}).Text(); text == "" {
		return []problem.Problem{problem.Errorf(string(kind), titleName,
			"A name is empty. \"*\" stands for all names.")}
	} else if spelled != text {
		return []problem.Problem{problem.Errorf(string(kind), titleName, "Write %q instead of %q.", spelled, text)}
	}
	return nil
}

const titleName = "Invalid name"

// CheckMeaning refuses to add ACLs that have no effect. Those that exist are left alone.
func CheckMeaning(added Set) []problem.Problem {
	for _, acl := range added.Sorted() {
		if !slices.Contains(Operations(acl.Type), acl.Operation) {
			return []problem.Problem{problem.Errorf(string(acl.Type), "Operation has no effect",
				"%q means nothing for %s. Use one of: %s.",
				acl.Operation, acl.Type, strings.Join(Operations(acl.Type), ", "))}
		}
		if host := asKafkaWrites(acl.Host); host != acl.Host {
			return []problem.Problem{problem.Errorf("host", "Invalid host",
				"Write %q instead of %q. Kafka compares the text, so this would match nobody.", host, acl.Host)}
		}
	}
	return nil
}

// asKafkaWrites is an address as InetAddress.getHostAddress has it (StandardAuthorizerData.findResult, Kafka 4.4): IPv6
// with all of its eight groups.
func asKafkaWrites(host string) string {
	address, err := netip.ParseAddr(host)
	if err != nil {
		return host
	}
	return leadingZeros.ReplaceAllString(address.Unmap().StringExpanded(), "$1")
}

var leadingZeros = regexp.MustCompile(`\b0+(\w)`)
