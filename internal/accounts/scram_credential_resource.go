// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts

import (
	"context"
	"regexp"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/identityschema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/int64default"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

var (
	_ resource.ResourceWithConfigure   = (*scramCredentialResource)(nil)
	_ resource.ResourceWithIdentity    = (*scramCredentialResource)(nil)
	_ resource.ResourceWithImportState = (*scramCredentialResource)(nil)
	_ resource.ResourceWithModifyPlan  = (*scramCredentialResource)(nil)
	_ resource.ResourceWithMoveState   = (*scramCredentialResource)(nil)
)

// scramCredentialResource implements kafkastorage_scram_credential.
type scramCredentialResource struct {
	resourceBase
}

func newScramCredentialResource() resource.Resource {
	return &scramCredentialResource{resourceBase{TypeName: "scram_credential"}}
}

// scramMechanism matches the spellings that the provider block accepts.
var scramMechanism = regexp.MustCompile(`(?i)^scram[-_ ]?sha[-_ ]?(256|512)$`)

func (r *scramCredentialResource) Schema(_ context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "Manages the SCRAM credential of a user.",
		Attributes: map[string]schema.Attribute{
			"username": schema.StringAttribute{
				MarkdownDescription: "The name of the user, without the `User:` prefix.",
				Required:            true,
				Validators:          []validator.String{stringvalidator.LengthBetween(1, topicconfig.MaxStringBytes)},
			},
			"mechanism": schema.StringAttribute{
				MarkdownDescription: "`SCRAM-SHA-256` or `SCRAM-SHA-512`, in upper or lower case. A user can have " +
					"one credential for each.",
				Required: true,
				Validators: []validator.String{
					stringvalidator.RegexMatches(scramMechanism, "must be SCRAM-SHA-256 or SCRAM-SHA-512"),
				},
			},
			"iterations": schema.Int64Attribute{
				MarkdownDescription: "The number of hash iterations, from 4096 to 16384. Changing it sets the " +
					"password again. Default: `4096`, but an existing credential keeps its number until its " +
					"password is set.",
				CustomType: tfvalue.WholeNumber{},
				Optional:   true,
				Computed:   true,
				Default:    int64default.StaticInt64(4096),
				Validators: []validator.Int64{int64validator.Between(4096, 16384)}, // ScramMechanism.java, 4.4
			},
			"password": schema.StringAttribute{
				MarkdownDescription: "The password. Terraform stores it in the state and in saved plans, so prefer " +
					"`password_wo`.",
				Optional:  true,
				Sensitive: true,
			},
			"password_wo": schema.StringAttribute{
				MarkdownDescription: "The password as a write-only argument, which Terraform does not store. A new " +
					"value takes effect when `password_wo_version` changes.",
				Optional:  true,
				Sensitive: true,
				WriteOnly: true,
			},
			"password_wo_version": schema.StringAttribute{
				MarkdownDescription: "An arbitrary string or number. Change this value to rotate `password_wo`.",
				Optional:            true,
			},
		},
	}
}

func (r *scramCredentialResource) IdentitySchema(
	_ context.Context, _ resource.IdentitySchemaRequest, resp *resource.IdentitySchemaResponse,
) {
	resp.IdentitySchema = identityschema.Schema{Attributes: map[string]identityschema.Attribute{
		"username": identityschema.StringAttribute{Description: "The name of the user.", RequiredForImport: true},
		"mechanism": identityschema.StringAttribute{
			Description: "SCRAM-SHA-256 or SCRAM-SHA-512.", RequiredForImport: true,
		},
	}}
}

func (r *scramCredentialResource) ModifyPlan(
	ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse,
) {
	var state, plan *scramModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	resp.Diagnostics.Append(req.Plan.Get(ctx, &plan)...)
	if plan != nil {
		resp.Diagnostics.Append(req.Config.GetAttribute(ctx, path.Root("password_wo"), &plan.PasswordWO)...)
	}
	if resp.Diagnostics.HasError() || r.managers == nil {
		return
	}

	if plan != nil && state != nil {
		plan.keepPriorValues(ctx, state, req.Config, resp)
	}

	manager := r.managers.credentials
	change, problems := manager.owners.plan(ctx, req, resp, claim[kafka.Credential]{
		before:  state.listed(),
		after:   plan.listed(),
		mayKeep: func(kafka.Credential) bool { return plan != nil && !plan.hasIdentity() },
	})

	writes := plan != nil && plan.needsWrite(state)
	if plan != nil && !change.repeated && !resp.Plan.Raw.Equal(req.State.Raw) {
		manager.noteChange(state, plan)
	}
	if writes {
		problems = slices.Concat(problems, plan.checkPassword(), plan.checkSpelling(state))
	} else if plan != nil {
		problems = append(problems, plan.warnUnsentPassword(state)...)
	}
	sendsRequests := writes || plan == nil
	if sendsRequests && !change.repeated && !problem.HasError(problems) {
		problems = append(problems, manager.withCluster(ctx, func(c ClusterFacts) []problem.Problem {
			return manager.check(ctx, c, state, plan, change)
		})...)
	}

	resp.Diagnostics.Append(manager.reportPlan(manager.owners.subject(change), problems)...)
	manager.owners.drafts.Keep(manager.owners.draftKey(state.listed()), req, resp, func() {
		manager.owners.withdraw(change)
	})
}

// keepPriorValues plans the values of the state where the configuration asks for no change.
func (m *scramModel) keepPriorValues(
	ctx context.Context, state *scramModel, config tfsdk.Config, resp *resource.ModifyPlanResponse,
) {
	// Another spelling of the mechanism is no change. The username must not matter, because it may be unknown in a
	// plan.
	if !m.Mechanism.IsUnknown() && m.credential().Mechanism == state.credential().Mechanism {
		resp.Diagnostics.Append(resp.Plan.SetAttribute(ctx, path.Root("mechanism"), state.Mechanism)...)
	}

	var configured types.Int64
	resp.Diagnostics.Append(config.GetAttribute(ctx, path.Root("iterations"), &configured)...)
	if configured.IsNull() {
		m.Iterations = m.defaultIterations(state)
		resp.Diagnostics.Append(resp.Plan.SetAttribute(ctx, path.Root("iterations"), m.Iterations)...)
	}
}

func (r *scramCredentialResource) Create(
	ctx context.Context, req resource.CreateRequest, resp *resource.CreateResponse,
) {
	var plan scramModel
	resp.Diagnostics.Append(req.Plan.Get(ctx, &plan)...)
	resp.Diagnostics.Append(req.Config.GetAttribute(ctx, path.Root("password_wo"), &plan.PasswordWO)...)
	if resp.Diagnostics.HasError() {
		return
	}

	manager := r.managers.credentials
	written, problems := manager.set(ctx, &plan, true)
	resp.Diagnostics.Append(manager.report(problems)...)
	if len(written) == 0 {
		return
	}

	// After an error, Terraform saves the resource as tainted. Unlike the model, the plan lacks password_wo.
	resp.State.Raw = req.Plan.Raw
	resp.Diagnostics.Append(resp.Identity.Set(ctx, plan.canonical())...)
	resp.Diagnostics.Append(new(owner[kafka.Credential]).save(ctx, resp.Private)...)
}

func (r *scramCredentialResource) Read(ctx context.Context, req resource.ReadRequest, resp *resource.ReadResponse) {
	var state scramModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	resp.Diagnostics.Append(resp.Identity.Set(ctx, state.canonical())...)
	self := loadOwner[kafka.Credential](ctx, req.Private, &resp.Diagnostics)
	manager := r.managers.credentials
	if resp.Diagnostics.HasError() || !manager.canRefresh(&resp.Diagnostics) {
		return
	}
	manager.owners.beginRefresh(state.listed())

	credential := state.credential()
	owned := self.owned([]kafka.Credential{credential})
	iterations, problems := manager.read(ctx, owned)
	if problems != nil {
		resp.Diagnostics.Append(manager.reporter.ReportRefresh(problems...)...)
		return
	}
	if len(iterations) == 0 {
		resp.State.RemoveResource(ctx)
		return
	}

	isNamed := func(other kafka.Credential) bool { return other == credential }
	state.Iterations = types.Int64Null()
	if listed := manager.owners.refresh(&self, keysIn(owned, iterations), isNamed); len(listed) > 0 {
		state.Iterations = types.Int64Value(iterations[credential])
	}
	resp.Diagnostics.Append(resp.State.Set(ctx, &state)...)
	resp.Diagnostics.Append(self.save(ctx, resp.Private)...)
}

// Update sets the new credential before it deletes the old one.
func (r *scramCredentialResource) Update(
	ctx context.Context, req resource.UpdateRequest, resp *resource.UpdateResponse,
) {
	var state, plan scramModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	resp.Diagnostics.Append(req.Plan.Get(ctx, &plan)...)
	resp.Diagnostics.Append(req.Config.GetAttribute(ctx, path.Root("password_wo"), &plan.PasswordWO)...)
	self := loadOwner[kafka.Credential](ctx, req.Private, &resp.Diagnostics)
	if resp.Diagnostics.HasError() {
		return
	}

	manager, owned := r.managers.credentials, self.owned(state.listed())
	var written []kafka.Credential
	var problems []problem.Problem
	if plan.needsWrite(&state) {
		isNew := !plan.isSameCredential(&state) && !slices.Contains(owned, plan.credential())
		written, problems = manager.set(ctx, &plan, isNew)
	}
	if problems == nil {
		problems = manager.delete(ctx, subtractKeys(owned, plan.listed()))
	}

	self.finishUpdate(written, problem.HasError(problems))
	resp.Diagnostics.Append(manager.report(problems)...)
	resp.Diagnostics.Append(self.save(ctx, resp.Private)...)
	if resp.Diagnostics.HasError() {
		if slices.Contains(written, state.credential()) {
			// Kafka may have either password now. Forgetting the old one makes a revert set it again.
			state.Password, state.PasswordWOVersion = types.StringNull(), types.StringNull()
			resp.Diagnostics.Append(resp.State.Set(ctx, &state)...)
		}
		return
	}

	resp.State.Raw = req.Plan.Raw
	resp.Diagnostics.Append(resp.Identity.Set(ctx, plan.canonical())...)
}

func (r *scramCredentialResource) Delete(
	ctx context.Context, req resource.DeleteRequest, resp *resource.DeleteResponse,
) {
	var state scramModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	self := loadOwner[kafka.Credential](ctx, req.Private, &resp.Diagnostics)
	if resp.Diagnostics.HasError() {
		return
	}

	manager := r.managers.credentials
	resp.Diagnostics.Append(manager.report(manager.delete(ctx, self.owned(state.listed())))...)
}
