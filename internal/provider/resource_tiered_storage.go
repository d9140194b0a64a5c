// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

var (
	_ resource.ResourceWithConfigure      = (*tieredStorageResource)(nil)
	_ resource.ResourceWithIdentity       = (*tieredStorageResource)(nil)
	_ resource.ResourceWithImportState    = (*tieredStorageResource)(nil)
	_ resource.ResourceWithModifyPlan     = (*tieredStorageResource)(nil)
	_ resource.ResourceWithValidateConfig = (*tieredStorageResource)(nil)
)

// tieredStorageResource manages the tiered settings of a topic that exists apart from it.
type tieredStorageResource struct {
	resourceBase
}

// referToTopic is how Terraform learns which of a topic's two resources to apply first.
const referToTopic = "If this configuration creates the topic, refer to it:\n  topic = kafkastorage_topic.NAME.name"

func newTieredStorageResource() resource.Resource {
	return &tieredStorageResource{resourceBase{name: "topic_tiered_storage"}}
}

// ValidateConfig checks the topic's name.
func (r *tieredStorageResource) ValidateConfig(
	ctx context.Context,
	req resource.ValidateConfigRequest,
	resp *resource.ValidateConfigResponse,
) {
	var config tieredStorageModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &config)...)
	resp.Diagnostics.Append(validateName(path.Root("topic"), config.Topic)...)
}

// ModifyPlan is the plan of a topic with other ends: it starts from the topic as its own resource plans it, where that
// plan came first, else from the live one.
func (r *tieredStorageResource) ModifyPlan(
	ctx context.Context,
	req resource.ModifyPlanRequest,
	resp *resource.ModifyPlanResponse,
) {
	s := r.session
	if s == nil {
		return // terraform validate
	}
	refuses := func(problems []problem.Problem) bool {
		resp.Diagnostics.Append(s.reporter.report(problems, tieredAttribute)...)
		return resp.Diagnostics.HasError()
	}

	// 1. What Terraform holds, and what the configuration asks for.
	var state, config *tieredStorageModel
	if !req.State.Raw.IsNull() {
		resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	}
	if !req.Plan.Raw.IsNull() {
		resp.Diagnostics.Append(req.Plan.Get(ctx, &config)...)
	}
	if resp.Diagnostics.HasError() {
		return
	}
	replaced := secondCallOfReplacement(ctx, req, resp)

	// 2. The cluster, as this process first read it.
	c, err := s.open(ctx)
	if !replaced && refuses(s.guard.checkNames(s.tiers, "tiered storage of", state.topic(), config.topic())) {
		return
	}
	if config == nil || state != nil && !config.Topic.Equal(state.Topic) {
		if refuses(s.checkDisable(ctx, c, state)) || config == nil {
			return
		}
		state = nil
	}
	if s.settings.Unknown || config.Topic.IsUnknown() {
		refuses(s.limiter.deferToApply(config.Topic))
		return
	} else if err != nil {
		resp.Diagnostics.Append(s.reporter.unreachableOnce(err)...)
		return
	}

	// 3. The topic, and 4. what an apply would send.
	name := config.topic()
	live, isLive := c.Topics[name]
	asked, unknown := config.settings()
	held := heldTiers(live.Own, live.Settings)
	if state != nil {
		held, _ = state.settings()
	}
	tiers := c.DiffTiers(live, held, asked, unknown, config.DeleteRemoteData.ValueBool())
	p := s.plan(name, func(p *planned) {
		p.tierKeys = append(asked.Keys(), slices.Collect(maps.Keys(unknown))...)
		if len(unknown) == 0 && !tiers.Settings.Empty() {
			p.tiers = &tiers
		}
	})
	if refuses(p.checkOwner(name)) {
		return
	}
	config.ID = config.Topic
	config.ReservedBytes, config.RemoteReservedBytes = types.Int64Unknown(), types.Int64Unknown()
	defer func() { resp.Diagnostics.Append(resp.Plan.Set(ctx, config)...) }()
	recreated := p.topic != nil && p.topic.Before == nil // then unknown values make Terraform send the settings again
	if state != nil && tiers.Settings.Empty() && len(unknown) == 0 && !recreated {
		config.ReservedBytes, config.RemoteReservedBytes = state.ReservedBytes, state.RemoteReservedBytes
		return
	}
	if !isLive && p.topic == nil {
		refuses([]problem.Problem{problem.Warnf("topic", "Topic does not exist yet",
			"%q: its tiered settings are checked during apply. "+referToTopic, name)})
		return
	}

	// 5. Every rule.
	if refuses(c.CheckTiers(name, live, p.topic, tiers)) || len(unknown) > 0 {
		return
	}

	// 6. Bytes, and 7. the storage limit.
	if isLive && !recreated {
		reserved, err := c.Reserve(c.With(live, tiers.Settings))
		if err != nil {
			resp.Diagnostics.AddError("Reservation cannot be computed", fmt.Sprintf("%q: %v.", name, err))
			return
		}
		config.setReservation(reserved)
	}
	if s.settings.LimitUnknown && !tiers.Settings.Empty() {
		refuses(s.limiter.deferToApply(config.Topic))
	} else if _, withTiers := c.States(name, p.topic, &tiers); c.Counts(name) && !tiers.Settings.Empty() {
		if refuses(s.limiter.check(ctx, c, storagelimit.Change{Topic: name, States: withTiers})) {
			return
		}
	}

	// 8. What the cluster says, where it has the topic that these settings are for.
	if p.topic == nil && !tiers.Settings.Empty() &&
		refuses(s.validator.validateSettings(ctx, c, name, tiers.Settings)) {
		return
	}
	if !recreated {
		refuses(s.loss.checkTiers(ctx, c, name, c.With(live, tiers.Settings)))
	}
}

// topic is the topic's name; "" where there is none, or it is not known yet.
func (m *tieredStorageModel) topic() string {
	if m == nil {
		return ""
	}
	return m.Topic.ValueString()
}

// disable is what a delete sends: tiered storage off, and the topic's own tiered settings removed.
func (c *cluster) disable(live plan.State, mayDeleteRemote bool) plan.Tiers {
	held, asked := heldTiers(live.Own, live.Settings), topicconfig.Settings{topicconfig.RemoteStorageEnable: "false"}
	return c.DiffTiers(live, held, asked, nil, mayDeleteRemote)
}

// checkDisable refuses to disable tiered storage without consent, and while the topic's own config keeps it enabled.
// c is nil where the cluster cannot be asked.
func (s *session) checkDisable(ctx context.Context, c *cluster, state *tieredStorageModel) []problem.Problem {
	if c == nil {
		return nil
	}
	name := state.topic()
	live, isLive := c.Topics[name]
	if !isLive || !live.Settings.IsTiered() {
		return nil
	}
	p := s.plan(name, func(p *planned) { p.tierKeys = append(p.tierKeys, topicconfig.RemoteStorageEnable) })
	tiers := c.disable(live, state.DeleteRemoteData.ValueBool())
	problems := append(p.checkOwner(name), c.CheckTiers(name, live, nil, tiers)...)
	if !hasError(problems) {
		problems = append(problems, s.loss.checkTiers(ctx, c, name, c.With(live, tiers.Settings))...)
	}
	for i := range problems {
		problems[i].At = "" // a resource that is deleted has no attributes to point at
	}
	return problems
}

// Create sends the settings to the topic. Nothing is sent where they are so already.
func (r *tieredStorageResource) Create(ctx context.Context, req resource.CreateRequest, resp *resource.CreateResponse) {
	var config tieredStorageModel
	resp.Diagnostics.Append(req.Plan.Get(ctx, &config)...)
	timeout, diags := config.Timeouts.Create(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if !resp.Diagnostics.HasError() {
		r.session.tiers.beginCreate(config.topic())
		resp.Diagnostics.Append(r.apply(ctx, &config)...)
	}
	if resp.Diagnostics.HasError() {
		return
	}
	c, _ := r.session.open(ctx) // apply has opened it
	resp.Diagnostics.Append(identify(ctx, resp.Identity, c, config.Topic)...)
	resp.Diagnostics.Append(resp.State.Set(ctx, &config)...)
}

// Read brings the state to what the process's first reading shows.
func (r *tieredStorageResource) Read(ctx context.Context, req resource.ReadRequest, resp *resource.ReadResponse) {
	var state tieredStorageModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	c, err := r.session.open(ctx)
	resp.Diagnostics.Append(identify(ctx, resp.Identity, c, state.Topic)...)
	if resp.Diagnostics.HasError() || r.session.settings.Unknown {
		return
	}
	if err != nil {
		resp.Diagnostics.Append(r.session.reporter.unreachableOnce(err)...)
		return
	}
	topic, found, diags := r.session.find(ctx, c, state.topic())
	resp.Diagnostics.Append(diags...)
	switch {
	case diags.HasError():
	case !found:
		resp.State.RemoveResource(ctx)
	default:
		state.fill(c, topic)
		resp.Diagnostics.Append(resp.State.Set(ctx, &state)...)
	}
}

// Update sends what differs from the topic as it is now.
func (r *tieredStorageResource) Update(ctx context.Context, req resource.UpdateRequest, resp *resource.UpdateResponse) {
	var config tieredStorageModel
	resp.Diagnostics.Append(req.Plan.Get(ctx, &config)...)
	timeout, diags := config.Timeouts.Update(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if !resp.Diagnostics.HasError() {
		resp.Diagnostics.Append(r.apply(ctx, &config)...)
	}
	if resp.Diagnostics.HasError() {
		return
	}
	c, _ := r.session.open(ctx) // apply has opened it
	resp.Diagnostics.Append(identify(ctx, resp.Identity, c, config.Topic)...)
	resp.Diagnostics.Append(resp.State.Set(ctx, &config)...)
}

// apply makes the topic what the plan says, and completes the plan.
func (r *tieredStorageResource) apply(ctx context.Context, config *tieredStorageModel) diag.Diagnostics {
	s, name := r.session, config.topic()
	c, err := s.open(ctx)
	if err != nil {
		return s.reporter.unreachable(err)
	}
	topic, err := s.client.Reread(ctx, name)
	if kafka.IsUnknownTopic(err) {
		missing := problem.Errorf("topic", "Topic does not exist", "%q: plan again. "+referToTopic, name)
		return s.reporter.report([]problem.Problem{missing}, tieredAttribute)
	} else if err != nil {
		return s.reporter.report(
			[]problem.Problem{s.reporter.rejection(err, "change", name, topicconfig.Change{})},
			tieredAttribute,
		)
	}
	live := stateOf(topic, c.NewTopic.Settings)
	asked, _ := config.settings()
	tiers := c.DiffTiers(live, heldTiers(live.Own, live.Settings), asked, nil, config.DeleteRemoteData.ValueBool())
	if !tiers.Settings.Empty() {
		if err := s.client.Change(ctx, name, tiers.Settings); err != nil {
			return s.reporter.report(
				[]problem.Problem{s.reporter.rejection(err, "change", name, tiers.Settings)},
				tieredAttribute,
			)
		}
		s.reporter.recordChange(ctx, "changed the tiered settings of", name)
	}
	config.ID = config.Topic
	if config.ReservedBytes.IsUnknown() || config.RemoteReservedBytes.IsUnknown() {
		reserved, err := c.Reserve(c.With(live, tiers.Settings))
		if err != nil {
			reserved.Unbounded, reserved.Remote = true, reservation.Unbounded
		}
		config.setReservation(reserved)
	}
	return nil
}

// Delete disables tiered storage where its loss was agreed to, and removes the topic's own tiered settings. It looks at
// the topic first: a taint and -replace do not tell at plan that they delete.
func (r *tieredStorageResource) Delete(ctx context.Context, req resource.DeleteRequest, resp *resource.DeleteResponse) {
	var state tieredStorageModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	timeout, diags := state.Timeouts.Delete(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)
	s, name := r.session, state.topic()
	c, err := s.open(ctx)
	if err != nil {
		resp.Diagnostics.Append(s.reporter.unreachable(err)...)
	}
	if resp.Diagnostics.HasError() || s.tiers.keeps(name, &resp.Diagnostics) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	topic, err := s.client.Reread(ctx, name)
	if kafka.IsUnknownTopic(err) {
		return // and its tiers with it
	}
	var problems []problem.Problem
	live := stateOf(topic, c.NewTopic.Settings)
	tiers := c.disable(live, state.DeleteRemoteData.ValueBool())
	if err == nil {
		problems = c.CheckTiers(name, live, nil, tiers)
		if !hasError(problems) && !tiers.Settings.Empty() {
			err = s.client.Change(ctx, name, tiers.Settings)
		}
	}
	if err != nil {
		problems = []problem.Problem{s.reporter.rejection(err, "change", name, tiers.Settings)}
	}
	resp.Diagnostics.Append(s.reporter.report(problems, func(string) path.Path { return path.Empty() })...)
	if !resp.Diagnostics.HasError() {
		s.reporter.recordChange(ctx, "removed the tiered settings of", name)
	}
}
