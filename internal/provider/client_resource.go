// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/list/schema"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// clientResource is what the resources about the cluster's clients share: access, credentials and client quotas. All of
// their attributes change in place, also those of the identity: no client is locked out or without a quota meanwhile.
type clientResource[M any, P clientModel[M]] struct {
	resourceBase
}

// clientModel is one of them as Terraform holds it. A nil one is none.
type clientModel[M any] interface {
	*M
	fmt.Stringer // names it in messages
	// identity is the part that tells the model from all others.
	identity() any
	// owns lists what no other resource may have, as messages name it.
	owns() []string
	// find reads what the model names in the cluster; without a model, everything.
	find(ctx context.Context, s *session) ([]M, []problem.Problem)
	// check says what is wrong with a plan to make the cluster what the model says.
	check(ctx context.Context, s *session, change clientChange[M]) []problem.Problem
	// write does it.
	write(ctx context.Context, s *session, change clientChange[M]) []problem.Problem
}

// clientChange is what a model takes the place of.
type clientChange[M any] struct {
	state   *M   // nil where it is new
	given   *M   // the configuration: it alone has a password that Terraform does not store
	isKnown bool // the whole plan is
	asks    bool // the cluster is asked whether it would take the change
	isNew   bool // what the state has not may belong to somebody else
}

// ListResourceConfigSchema describes the list block, which finds everything.
func (r *clientResource[M, P]) ListResourceConfigSchema(
	_ context.Context, _ list.ListResourceSchemaRequest, resp *list.ListResourceSchemaResponse,
) {
	resp.Schema = schema.Schema{}
}

func (r *clientResource[M, P]) report(problems []problem.Problem) diag.Diagnostics {
	return r.session.reporter.report(problems, path.Root)
}

// ModifyPlan checks a change.
func (r *clientResource[M, P]) ModifyPlan(
	ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse,
) {
	s := r.session
	if s == nil {
		return // terraform validate
	}
	var model *M
	change := clientChange[M]{isKnown: req.Plan.Raw.IsFullyKnown()}
	resp.Diagnostics.Append(req.State.Get(ctx, &change.state)...)
	resp.Diagnostics.Append(req.Config.Get(ctx, &change.given)...)
	resp.Diagnostics.Append(req.Plan.Get(ctx, &model)...)
	replaced := secondCallOfReplacement(ctx, req, resp)
	if !replaced && !resp.Diagnostics.HasError() {
		resp.Diagnostics.Append(r.report(s.checkOwners(P(change.state).owns(), P(model).owns()))...)
	}
	if resp.Diagnostics.HasError() || req.Plan.Raw.Equal(req.State.Raw) || s.settings.Unknown {
		return
	}
	c, err := s.open(ctx)
	if err != nil {
		resp.Diagnostics.Append(s.reporter.unreachableOnce(err)...)
		return
	}
	change.asks, change.isNew = !s.applies() && s.validator.isEnabled(c), !replaced
	problems := P(model).check(ctx, s, change)
	if !change.asks {
		problems = append(problems, s.validator.notValidated(nil)...)
	}
	resp.Diagnostics.Append(r.report(problems)...)
}

// checkOwners refuses a plan in which two resources have the same thing, such as a credential or a rate of a client
// quota: Terraform could let one delete what the other has just set. before and after are what one resource has and
// gets.
func (s *session) checkOwners(before, after []string) []problem.Problem {
	const title = "Two resources for the same user or client"
	for _, thing := range slices.Compact(slices.Sorted(slices.Values(append(before, after...)))) {
		isReplaced := s.clients.wasCreated(thing) // by one that is created first
		if !isReplaced && s.clients.use(thing) {
			hint := ""
			if s.reporter.isFirst(title) {
				hint = howToMove
			}
			return []problem.Problem{problem.Errorf("", title,
				"%s: another resource of this plan has it too, so one could delete what the other sets.\n"+
					"If its block, module or key was renamed, add a moved block and plan again.%s", thing, hint)}
		}
	}
	return nil
}

// checkAlter refuses a change of ACLs or credentials that the login may not make: Kafka has no dry run for them.
func (s *session) checkAlter(ctx context.Context, asks bool, title string) []problem.Problem {
	if !asks {
		return nil
	}
	if may, err := s.client.MayAlterCluster(ctx); err != nil {
		return []problem.Problem{connectionProblem(err, s.settings)}
	} else if may {
		return nil
	}
	return []problem.Problem{problem.Errorf("", title, "%s", s.settings.Login().Grant(problem.Cluster, "Alter"))}
}

// Create makes the cluster what the plan says.
func (r *clientResource[M, P]) Create(ctx context.Context, req resource.CreateRequest, resp *resource.CreateResponse) {
	resp.Diagnostics.Append(r.write(ctx, req.Plan, req.Config, &resp.State, resp.Identity)...)
}

// Update does the same.
func (r *clientResource[M, P]) Update(ctx context.Context, req resource.UpdateRequest, resp *resource.UpdateResponse) {
	resp.Diagnostics.Append(r.write(ctx, req.Plan, req.Config, &resp.State, resp.Identity)...)
}

// write finds the prior state, or none, in the one that it is to set.
func (r *clientResource[M, P]) write(
	ctx context.Context, plan tfsdk.Plan, config tfsdk.Config, state *tfsdk.State, identity *tfsdk.ResourceIdentity,
) (diags diag.Diagnostics) {
	var model *M
	var change clientChange[M]
	diags.Append(state.Get(ctx, &change.state)...)
	diags.Append(config.Get(ctx, &change.given)...)
	diags.Append(plan.Get(ctx, &model)...)
	if !diags.HasError() {
		diags.Append(r.report(P(model).write(ctx, r.session, change))...)
	}
	if !diags.HasError() {
		diags.Append(state.Set(ctx, model)...)
		diags.Append(identity.Set(ctx, P(model).identity())...)
	}
	return diags
}

// Delete takes away what the state has.
func (r *clientResource[M, P]) Delete(ctx context.Context, req resource.DeleteRequest, resp *resource.DeleteResponse) {
	var change clientChange[M]
	resp.Diagnostics.Append(req.State.Get(ctx, &change.state)...)
	if !resp.Diagnostics.HasError() {
		resp.Diagnostics.Append(r.report(P(nil).write(ctx, r.session, change))...)
	}
}

// Read brings the state to what the cluster shows.
func (r *clientResource[M, P]) Read(ctx context.Context, req resource.ReadRequest, resp *resource.ReadResponse) {
	var state M
	s := r.session
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	resp.Diagnostics.Append(resp.Identity.Set(ctx, P(&state).identity())...) // Terraform 1.11 wants it in any case
	if resp.Diagnostics.HasError() || s.settings.Unknown {
		return
	} else if s.client == nil {
		resp.Diagnostics.Append(s.reporter.unreachableOnce(errNoServers)...)
		return
	}
	for _, thing := range P(&state).owns() {
		s.clients.noteRead(thing)
	}
	found, problems := P(&state).find(ctx, s)
	resp.Diagnostics.Append(r.report(problems)...)
	if len(found) == 1 {
		resp.Diagnostics.Append(resp.State.Set(ctx, &found[0])...)
	} else if !resp.Diagnostics.HasError() {
		resp.State.RemoveResource(ctx)
	}
}

// List streams all that the cluster has.
func (r *clientResource[M, P]) List(ctx context.Context, req list.ListRequest, stream *list.ListResultsStream) {
	var found []M
	s := r.session
	_, diags := s.openForReading(ctx)
	if !diags.HasError() {
		var problems []problem.Problem
		found, problems = P(nil).find(ctx, s)
		diags = r.report(problems)
	}
	if diags.HasError() {
		stream.Results = list.ListResultsStreamDiagnostics(diags)
		return
	}
	slices.SortFunc(found, func(a, b M) int { return strings.Compare(P(&a).String(), P(&b).String()) })
	stream.Results = func(push func(list.ListResult) bool) {
		for i := range found {
			model, result := P(&found[i]), req.NewListResult(ctx)
			result.DisplayName = model.String()
			result.Diagnostics.Append(result.Identity.Set(ctx, model.identity())...)
			if req.IncludeResource {
				result.Diagnostics.Append(result.Resource.Set(ctx, model)...)
			}
			if req.Limit > 0 && int64(i) == req.Limit || !push(result) {
				return
			}
		}
	}
}

// clientRefusal is what the cluster answered to a request that needs a right on it; nothing where err is nil.
func (s *session) clientRefusal(err error, title, operation string) []problem.Problem {
	var answer *kafka.Error
	switch {
	case err == nil:
		return nil
	case kafka.IsTooOld(err):
		return []problem.Problem{problem.Errorf("", title,
			"Use the service's API, or a later Kafka: %s", sentence(err))}
	case kafka.IsAuthorization(err):
		return []problem.Problem{problem.Errorf("", title, "%s", s.settings.Login().Grant(problem.Cluster, operation))}
	case errors.As(err, &answer):
		return []problem.Problem{problem.Errorf("", title, "%s", quote(answer))}
	}
	return s.reporter.connectionFailure(err)
}
