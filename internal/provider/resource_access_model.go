// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
)

// accessModel is the access of a principal as Terraform holds it.
type accessModel struct {
	accessIdentity
	Exclusive        types.Bool `tfsdk:"exclusive"`
	Topics           types.Map  `tfsdk:"topics"`
	Groups           types.Map  `tfsdk:"groups"`
	TransactionalIDs types.Map  `tfsdk:"transactional_ids"`
	DelegationTokens types.Map  `tfsdk:"delegation_tokens"`
	Users            types.Map  `tfsdk:"users"`
	Cluster          types.Set  `tfsdk:"cluster"`
}

// accessIdentity tells the access of one principal from that of another.
type accessIdentity struct {
	Principal  types.String `tfsdk:"principal"`
	Host       types.String `tfsdk:"host"`
	Permission types.String `tfsdk:"permission"`
}

// What permission can be.
const (
	permissionAllow = "allow"
	permissionDeny  = "deny"
)

var namesType = types.SetType{ElemType: types.StringType}

// lists are the attributes that list names, by what the names are of.
func (m *accessModel) lists() map[access.Type]*types.Map {
	return map[access.Type]*types.Map{
		access.Topics: &m.Topics, access.Groups: &m.Groups, access.TransactionalIDs: &m.TransactionalIDs,
		access.DelegationTokens: &m.DelegationTokens, access.Users: &m.Users,
	}
}

// entries visits each operation with each of its names. An unknown name also stands for an unknown list.
func (m *accessModel) entries(visit func(kind access.Type, operation string, name types.String)) {
	for kind, list := range m.lists() {
		if list.IsUnknown() {
			visit(kind, access.OperationAll, types.StringUnknown())
		}
		for operation, names := range list.Elements() {
			set, _ := names.(types.Set)
			if set.IsUnknown() {
				visit(kind, operation, types.StringUnknown())
			}
			for _, name := range set.Elements() {
				text, _ := name.(types.String)
				visit(kind, operation, text)
			}
		}
	}
	if m.Cluster.IsUnknown() {
		visit(access.Cluster, access.OperationAll, types.StringUnknown())
	}
	for _, operation := range m.Cluster.Elements() {
		if text, _ := operation.(types.String); text.IsUnknown() {
			visit(access.Cluster, access.OperationAll, text)
		} else {
			visit(access.Cluster, text.ValueString(), types.StringValue(""))
		}
	}
}

// acls are those that the model lists. Of the unknown types, more may come.
func (m *accessModel) acls() (listed access.Set, unknown map[access.Type]bool) {
	listed, unknown = access.Set{}, map[access.Type]bool{}
	if m == nil {
		return listed, unknown
	}
	identity := m.whom()
	m.entries(func(kind access.Type, operation string, name types.String) {
		if name.IsUnknown() {
			unknown[kind] = true
			return
		}
		acl := access.ACL{Identity: identity, Type: kind, Operation: operation}
		acl.Name, acl.Prefixed = access.ParseName(name.ValueString())
		listed[acl] = true
	})
	return listed, unknown
}

// setACLs makes the model list these ACLs, and says whether that is a change. A list that has them already stays as it was
// written.
func (m *accessModel) setACLs(acls access.Set) bool {
	listed, _ := m.acls()
	if maps.Equal(listed, acls) {
		return false
	}
	sorted := acls.Sorted()
	for kind, list := range m.lists() {
		if maps.Equal(listed.OfType(kind), acls.OfType(kind)) {
			continue
		}
		names := map[string][]attr.Value{}
		for operation := range list.Elements() {
			names[operation] = nil // an empty list stays
		}
		for _, acl := range sorted {
			if acl.Type == kind {
				names[acl.Operation] = append(names[acl.Operation], types.StringValue(acl.Text()))
			}
		}
		values := map[string]attr.Value{}
		for operation, texts := range names {
			values[operation] = types.SetValueMust(types.StringType, texts)
		}
		*list = types.MapValueMust(namesType, values)
	}
	if !maps.Equal(listed.OfType(access.Cluster), acls.OfType(access.Cluster)) {
		operations := []attr.Value{}
		for _, acl := range sorted {
			if acl.Type == access.Cluster {
				operations = append(operations, types.StringValue(acl.Operation))
			}
		}
		m.Cluster = types.SetValueMust(types.StringType, operations)
	}
	return true
}

// keepSpelling leaves lists that mean the same as before as they were: an empty one, and none.
func (m *accessModel) keepSpelling(state *accessModel) {
	before := state.lists()
	was, _ := state.acls()
	is, unknown := m.acls()
	for kind, list := range m.lists() {
		if !unknown[kind] && !list.IsNull() && !before[kind].IsNull() && maps.Equal(was.OfType(kind), is.OfType(kind)) {
			*list = *before[kind]
		}
	}
}

// whom is whom the model is about.
func (m *accessModel) whom() access.Identity {
	return access.Identity{
		Principal: m.Principal.ValueString(), Host: m.Host.ValueString(),
		Deny: m.Permission.ValueString() == permissionDeny,
	}
}

func (m *accessModel) identity() any { return &m.accessIdentity }

// owns is the identity, unless it is not known yet.
func (m *accessModel) owns() []string {
	if m == nil || m.Principal.IsUnknown() || m.Host.IsUnknown() || m.Permission.IsUnknown() {
		return nil
	}
	return []string{"access of " + m.String()}
}

// String is the import id: a principal, or `principal|host|permission`.
func (m *accessModel) String() string {
	if m.whom() == parseAccessID(m.Principal.ValueString()) {
		return m.Principal.ValueString()
	}
	return m.Principal.ValueString() + "|" + m.Host.ValueString() + "|" + m.Permission.ValueString()
}

// setIdentity makes the model one of an identity that lists nothing.
func (m *accessModel) setIdentity(of access.Identity) {
	m.Principal, m.Host = types.StringValue(of.Principal), types.StringValue(of.Host)
	if m.Permission = types.StringValue(permissionAllow); of.Deny {
		m.Permission = types.StringValue(permissionDeny)
	}
	for _, list := range m.lists() {
		*list = types.MapNull(namesType)
	}
	m.Cluster = types.SetNull(types.StringType)
}

// parseAccessID reads an import id from the right, because a principal may have bars of its own.
func parseAccessID(id string) access.Identity {
	parts := strings.Split(id, "|")
	last := len(parts) - 1
	if last < 2 || !slices.Contains([]string{permissionAllow, permissionDeny}, parts[last]) {
		return access.Identity{Principal: id, Host: access.Wildcard}
	}
	return access.Identity{
		Principal: strings.Join(parts[:last-1], "|"), Host: parts[last-1], Deny: parts[last] == permissionDeny,
	}
}
