// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

var (
	_ resource.ResourceWithConfigure      = (*tieredStorageResource)(nil)
	_ resource.ResourceWithIdentity       = (*tieredStorageResource)(nil)
	_ resource.ResourceWithImportState    = (*tieredStorageResource)(nil)
	_ resource.ResourceWithModifyPlan     = (*tieredStorageResource)(nil)
	_ resource.ResourceWithValidateConfig = (*tieredStorageResource)(nil)
)

// tieredStorageResource manages the tiered storage settings of an existing topic.
type tieredStorageResource struct {
	resourceBase
}

// referToTopic explains how to make Terraform apply the topic first.
const referToTopic = "If this configuration creates the topic, refer to it:\n  topic = kafkastorage_topic.NAME.name"

func newTieredStorageResource() resource.Resource {
	return &tieredStorageResource{resourceBase{TypeName: "topic_tiered_storage"}}
}

func (r *tieredStorageResource) ValidateConfig(
	ctx context.Context,
	req resource.ValidateConfigRequest,
	resp *resource.ValidateConfigResponse,
) {
	var config tieredStorageModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &config)...)
	resp.Diagnostics.Append(validateName(path.Root("topic"), config.Topic)...)
}

// topic returns the topic name, or "" if m is nil or the name is unknown.
func (m *tieredStorageModel) topic() string {
	if m == nil {
		return ""
	}
	return m.Topic.ValueString()
}

// Create sends the settings that the topic does not have yet.
func (r *tieredStorageResource) Create(ctx context.Context, req resource.CreateRequest, resp *resource.CreateResponse) {
	var config tieredStorageModel
	resp.Diagnostics.Append(req.Plan.Get(ctx, &config)...)
	timeout, diags := config.Timeouts.Create(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)
	resp.Diagnostics.Append(r.session.reporter.Withheld(tieringOf(config.topic()), tieredAttribute)...)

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

// Read refreshes the state from the snapshot.
func (r *tieredStorageResource) Read(ctx context.Context, req resource.ReadRequest, resp *resource.ReadResponse) {
	var state tieredStorageModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)

	c, err := r.session.open(ctx)
	resp.Diagnostics.Append(identify(ctx, resp.Identity, c, state.Topic)...)
	if resp.Diagnostics.HasError() || r.session.settings.Unknown {
		return
	}

	r.session.phase.NoteRefresh()
	r.session.tiers.noteRead(state.topic())
	r.session.drafts.NoteRefresh(tieredDraft(state.topic()))
	if err != nil {
		resp.Diagnostics.Append(r.session.reporter.ReportRefresh(tfrun.ConnectionProblem(err, r.session.settings))...)
		return
	}

	topic, found, diags := r.session.find(ctx, c, state.topic())
	resp.Diagnostics.Append(diags...)
	switch {
	case diags.HasError():
	case !found:
		resp.State.RemoveResource(ctx)
	default:
		state.refresh(c, topic)
		resp.Diagnostics.Append(resp.State.Set(ctx, &state)...)
	}
}

// Update sends the settings that differ from the topic's current ones.
func (r *tieredStorageResource) Update(ctx context.Context, req resource.UpdateRequest, resp *resource.UpdateResponse) {
	var config tieredStorageModel
	resp.Diagnostics.Append(req.Plan.Get(ctx, &config)...)
	timeout, diags := config.Timeouts.Update(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)
	resp.Diagnostics.Append(r.session.reporter.Withheld(tieringOf(config.topic()), tieredAttribute)...)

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

// apply writes the planned settings and fills in the computed attributes.
func (r *tieredStorageResource) apply(ctx context.Context, config *tieredStorageModel) diag.Diagnostics {
	s, name := r.session, config.topic()
	c, err := s.open(ctx)
	if err != nil {
		return s.reporter.Unreachable(err)
	}

	handover := s.lockHandover(name)
	defer handover.Unlock()

	topic, err := s.client.Cluster.Reread(ctx, name)
	if kafka.IsUnknownTopic(err) {
		missing := problem.Errorf("topic", "Topic does not exist",
			"Topic %q must exist before its tiered storage can be configured. Create it and plan again.\n"+
				referToTopic, name)
		return s.reporter.Report([]problem.Problem{missing}, tieredAttribute)
	}

	if err != nil {
		rejected := rejection(s.settings, err, "change", name, topicconfig.Alteration{})
		return s.reporter.Report([]problem.Problem{rejected}, tieredAttribute)
	}

	live := stateOf(topic, c.NewTopic.Settings)
	configured, _ := config.settings()
	tiers := c.DiffTieredStorage(name, live, managedTieredSettings(live.Overrides, live.Settings), configured, nil,
		config.DeleteRemoteData.ValueBool())
	if !tiers.Settings.Empty() {
		if err := s.client.Topics.Change(ctx, name, tiers.Settings); err != nil {
			rejected := rejection(s.settings, err, "change", name, tiers.Settings)
			return s.reporter.Report([]problem.Problem{rejected}, tieredAttribute)
		}
		s.changes.RecordTopic(ctx, "changed the tiered settings of", name)
	}
	handover.isComplete = true
	s.unmarkRate(c, name)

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

// Delete disables tiered storage and removes the related overrides, unless it is part of a replacement that keeps the
// topic.
func (r *tieredStorageResource) Delete(ctx context.Context, req resource.DeleteRequest, resp *resource.DeleteResponse) {
	var state tieredStorageModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	timeout, diags := state.Timeouts.Delete(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)

	s, name := r.session, state.topic()
	s.markers.Remove(endedTiering(name))
	if privateString(ctx, req.Private, keptTieringKey) == name {
		return
	}

	c, err := s.open(ctx)
	if err != nil {
		resp.Diagnostics.Append(s.reporter.Unreachable(err)...)
	}
	if resp.Diagnostics.HasError() || !s.tiers.beginDelete(name, &resp.Diagnostics) {
		return
	}

	problems := r.disable(ctx, c, state, privateString(ctx, req.Private, shownLossKey) == name, timeout)
	resp.Diagnostics.Append(s.reporter.Report(problems, func(string) path.Path { return path.Empty() })...)
}
