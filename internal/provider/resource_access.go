// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/identityschema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/stringdefault"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// accessResource manages ACLs of a principal, and finds them for terraform query.
type accessResource struct {
	clientResource[accessModel, *accessModel]
}

func newAccess() *accessResource {
	r := &accessResource{}
	r.name = "access"
	return r
}

func newAccessResource() resource.Resource     { return newAccess() }
func newAccessListResource() list.ListResource { return newAccess() }

// Schema describes the resource.
func (r *accessResource) Schema(_ context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
	names := func(of string, more string) schema.MapAttribute {
		return schema.MapAttribute{
			MarkdownDescription: "Names of " + of + ", by operation: `" +
				strings.Join(access.Operations(access.Type(strings.ReplaceAll(of, " ", "_"))), "`, `") + "`." + more,
			ElementType: namesType,
			Optional:    true,
		}
	}
	const prefix = " A name that ends in `*` stands for all that begin with what comes before it, and " +
		"`*` alone for all."
	resp.Schema = schema.Schema{
		MarkdownDescription: "What a principal may do, as Kafka's ACLs. Other ACLs of the principal stay as they " +
			"are, unless the resource is `exclusive`.",
		Attributes: map[string]schema.Attribute{
			"principal": schema.StringAttribute{
				MarkdownDescription: "Who it is about, such as `User:billing`, `User:CN=billing,O=Example`, or " +
					"`User:*` for everybody.",
				Required: true,
			},
			"host": schema.StringAttribute{
				MarkdownDescription: "IP address of the clients that it is about; an IPv6 address with all eight " +
					"groups, such as `2001:db8:0:0:0:0:0:1`. From Kafka 4.4 on it can be a range, such as " +
					"`10.0.0.0/8`. Default: `*`, any address.",
				Optional: true,
				Computed: true,
				Default:  stringdefault.StaticString(access.Wildcard),
			},
			"permission": schema.StringAttribute{
				MarkdownDescription: "`allow` or `deny`. What is denied stays so, whoever allows it. Default: `allow`.",
				Optional:            true,
				Computed:            true,
				Default:             stringdefault.StaticString(permissionAllow),
				Validators:          []validator.String{stringvalidator.OneOf(permissionAllow, permissionDeny)},
			},
			"exclusive": schema.BoolAttribute{
				MarkdownDescription: "Whether the principal has no other ACLs, with this host and permission: those " +
					"that are not listed here show as a difference and are removed. Default: `false`.",
				Optional: true,
			},
			"topics":            names("topics", prefix),
			"groups":            names("groups", ""),
			"transactional_ids": names("transactional ids", ""),
			"delegation_tokens": names("delegation tokens", ""),
			"users": names("users", " Kafka wants these names with their type too, such as `User:billing`. They are "+
				"whose delegation tokens the principal may handle."),
			"cluster": schema.SetAttribute{
				MarkdownDescription: "Operations on the cluster itself: `" +
					strings.Join(access.Operations(access.Cluster), "`, `") + "`.",
				ElementType: types.StringType,
				Optional:    true,
			},
		},
	}
}

// IdentitySchema describes the identity.
func (r *accessResource) IdentitySchema(
	_ context.Context, _ resource.IdentitySchemaRequest, resp *resource.IdentitySchemaResponse,
) {
	resp.IdentitySchema = identityschema.Schema{Attributes: map[string]identityschema.Attribute{
		"principal": identityschema.StringAttribute{
			Description: "Who it is about, such as User:billing.", RequiredForImport: true,
		},
		"host":       identityschema.StringAttribute{Description: "Default: *", OptionalForImport: true},
		"permission": identityschema.StringAttribute{Description: "Default: allow", OptionalForImport: true},
	}}
}

// ValidateConfig checks what can be checked without the cluster.
func (r *accessResource) ValidateConfig(
	ctx context.Context, req resource.ValidateConfigRequest, resp *resource.ValidateConfigResponse,
) {
	var config accessModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &config)...)
	if resp.Diagnostics.HasError() {
		return
	}
	var problems []problem.Problem
	config.entries(func(kind access.Type, operation string, name types.String) {
		if kind == access.Cluster {
			problems = append(problems, access.CheckOperation(kind, operation)...)
		} else if !name.IsUnknown() {
			problems = append(problems, access.CheckName(kind, name.ValueString())...)
		}
	})
	for kind, list := range config.lists() {
		for operation := range list.Elements() { // also where it has no names
			problems = append(problems, access.CheckOperation(kind, operation)...)
		}
	}
	if !config.Principal.IsUnknown() {
		problems = append(problems, access.CheckPrincipal(config.Principal.ValueString())...)
	}
	if !config.Host.IsUnknown() && !config.Host.IsNull() {
		problems = append(problems, access.CheckHost(config.Host.ValueString())...)
	}
	resp.Diagnostics.Append(
		diagnostics(problems, path.Root)...) // Terraform validates without a provider
}

// ModifyPlan checks a change, and shows no difference between lists that mean the same.
func (r *accessResource) ModifyPlan(
	ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse,
) {
	r.clientResource.ModifyPlan(ctx, req, resp)
	isUpdate := !req.State.Raw.IsNull() && !req.Plan.Raw.IsNull() && !req.Plan.Raw.Equal(req.State.Raw)
	if resp.Diagnostics.HasError() || !isUpdate {
		return
	}
	var state, config accessModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	resp.Diagnostics.Append(req.Plan.Get(ctx, &config)...)
	config.keepSpelling(&state)
	resp.Diagnostics.Append(resp.Plan.Set(ctx, &config)...)
}

// ImportState takes over all ACLs of an identity. After that, a resource only has what it lists.
func (r *accessResource) ImportState(
	ctx context.Context, req resource.ImportStateRequest, resp *resource.ImportStateResponse,
) {
	of := parseAccessID(req.ID)
	if req.ID == "" {
		var given accessIdentity
		resp.Diagnostics.Append(req.Identity.Get(ctx, &given)...)
		of.Principal, of.Deny = given.Principal.ValueString(), given.Permission.ValueString() == permissionDeny
		of.Host = cmp.Or(given.Host.ValueString(), access.Wildcard)
	}
	if r.session.settings.Unknown {
		resp.Diagnostics.Append(clusterUnknown())
		return
	}
	all, problems := r.session.acls(ctx)
	if resp.Diagnostics.Append(r.report(problems)...); resp.Diagnostics.HasError() {
		return
	}
	var model accessModel
	model.setIdentity(of)
	if !model.setACLs(all[of]) {
		resp.Diagnostics.AddError("Access to import was not found", model.String()+": the cluster has no such ACLs. "+
			"The import id is a principal, or principal|host|permission.")
		return
	}
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
	resp.Diagnostics.Append(resp.Identity.Set(ctx, model.identity())...)
}

// find returns the ACLs that the model lists and the cluster has. An exclusive one has all of its identity.
func (m *accessModel) find(ctx context.Context, s *session) (found []accessModel, _ []problem.Problem) {
	all, problems := s.acls(ctx)
	if m == nil {
		for identity, acls := range all {
			var model accessModel
			model.setIdentity(identity)
			model.setACLs(acls)
			found = append(found, model)
		}
		return found, problems
	}
	if all == nil {
		return []accessModel{*m}, s.reporter.onlyFirst(problems) // what cannot be read is not gone
	}
	shown := all[m.whom()]
	if !m.Exclusive.ValueBool() {
		listed, _ := m.acls()
		shown = listed.In(all)
	}
	m.setACLs(shown)
	return []accessModel{*m}, nil
}

// accessChange is what an apply does to ACLs.
type accessChange struct {
	add, take access.Set
	others    access.Set // of those taken, what no resource has listed
}

// newAccessChange compares a resource with the cluster; nil is none. What an apply takes away is what the state has, so
// that the plan shows it. Only a resource that becomes exclusive also takes what nobody has listed.
func newAccessChange(all access.All, state, config *accessModel) accessChange {
	before, _ := state.acls()
	after, unknown := config.acls()
	change := accessChange{add: after.Difference(after.In(all)), take: before.In(all).Difference(after), others: access.Set{}}
	if config == nil {
		return change
	}
	if was := state != nil && state.Exclusive.ValueBool() && state.whom() == config.whom(); !was &&
		config.Exclusive.ValueBool() {
		change.others = all[config.whom()].Difference(after).Difference(before)
		change.take = change.take.Union(change.others)
	}
	for kind := range unknown { // one of the names to come may be one that seems to go
		change.take = change.take.Difference(change.take.OfType(kind))
		change.others = change.others.Difference(change.others.OfType(kind))
	}
	return change
}

// write adds what is missing, then takes away what is not listed any more. After a failed creation nothing is in the
// state, and the next apply takes over what exists; after a failed update, the next plan compares the old state.
func (m *accessModel) write(ctx context.Context, s *session, change clientChange[accessModel]) []problem.Problem {
	all, problems := s.acls(ctx)
	if all == nil {
		return s.reporter.shortenRepeats(problems)
	}
	sent := newAccessChange(all, change.state, m)
	if m != nil {
		listed, _ := m.acls()
		s.access.written.Store(m.whom(), listed)
		s.clients.beginCreate(m.owns()[0])
	} else if written, isReplaced := s.access.written.Load(change.state.whom()); isReplaced {
		kept, _ := written.(access.Set) // by a replacement that creates before it deletes
		sent.take = sent.take.Difference(kept)
	} else if problems := s.checkOwnRight(ctx, all, sent); hasError(problems) {
		return problems // the deletion of a replacement has no plan call that would have told
	}
	if len(sent.add)+len(sent.take) == 0 {
		return nil
	}
	if err := s.access.Change(ctx, sent.add, sent.take); err != nil {
		return s.accessRefusal(err)
	}
	s.reporter.recordChange(ctx, "changed the access of", cmp.Or(m, change.state).Principal.ValueString())
	return nil
}
