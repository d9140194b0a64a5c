// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// ModifyPlan checks the settings against the topic as its own resource has planned it, or else as it is.
func (r *tieredStorageResource) ModifyPlan(
	ctx context.Context, req resource.ModifyPlanRequest, resp *resource.ModifyPlanResponse,
) {
	s := r.session
	if s == nil {
		return // terraform validate does not configure the provider
	}

	p := &tieredStoragePlanner{session: s, resp: resp, hasChanges: !req.Plan.Raw.Equal(req.State.Raw)}
	resp.Diagnostics.Append(req.State.Get(ctx, &p.state)...)
	resp.Diagnostics.Append(req.Plan.Get(ctx, &p.config)...)
	if resp.Diagnostics.HasError() {
		return
	}

	p.cluster, p.clusterErr = s.open(ctx)
	before, after := p.state.topic(), p.config.topic()
	p.subject = cmp.Or(after, before, "(unknown)")

	isReplaced := tfrun.IsReplacementCreate(ctx, req, resp.Private)
	if isReplaced {
		s.drafts.NoteReplacement(tieredDraft(after))
	} else if !p.report(s.guard.checkNames(s.tiers, "tiered storage of", before, after)) {
		return
	}
	defer s.drafts.Keep(tieredDraft(before), req, resp, func() { s.tiers.withdraw(before, after) })
	defer s.prepareReport(p.subject)

	if isKept := s.tiers.wasRead(after) || isReplaced && !s.phase.IsPlanning(); p.state == nil && isKept {
		p.noteReplacement(after)
	}

	changesTopic := p.config != nil && p.state != nil && !p.config.Topic.Equal(p.state.Topic)
	if changesTopic && p.config.Topic.IsUnknown() {
		p.report(warnUnknownName("topic",
			fmt.Sprintf("disable the tiered storage of topic %q, which deletes its remote data", before)))
	}
	if p.config == nil || changesTopic {
		p.planDisable(ctx)
		p.state = nil
	}
	if p.config != nil && !resp.Diagnostics.HasError() {
		p.planCreateOrUpdate(ctx)
	}
}

// tieredStoragePlanner handles one ModifyPlan call.
type tieredStoragePlanner struct {
	session    *session
	resp       *resource.ModifyPlanResponse
	subject    string // the topic
	hasChanges bool

	state  *tieredStorageModel // nil if the resource is created
	config *tieredStorageModel // nil if it is destroyed; otherwise it is completed to the plan

	cluster    *clusterInfo // nil if clusterErr is set
	clusterErr error
}

// report adds problems to the response and returns whether planning can continue.
func (p *tieredStoragePlanner) report(problems []problem.Problem) bool {
	p.resp.Diagnostics.Append(p.session.reporter.ReportPlan(p.subject, problems, tieredAttribute)...)
	return !p.resp.Diagnostics.HasError()
}

// noteReplacement tells the report about a taint or -replace, whose deletion Terraform does not plan.
func (p *tieredStoragePlanner) noteReplacement(topic string) {
	if p.cluster != nil && p.cluster.Topics[topic].Settings.IsTiered() {
		p.session.reported.noteReplacedTiering(topic)
	}
}

// planDisable rejects disabling tiered storage without consent, or while the topic's own config enables it.
func (p *tieredStoragePlanner) planDisable(ctx context.Context) {
	c, name := p.cluster, p.state.topic()
	if p.session.settings.Unknown {
		p.session.reported.noteDeferred(name, false, p.state.DeleteRemoteData.ValueBool())
	}
	if p.session.settings.Unknown && p.state.DeleteRemoteData.ValueBool() {
		p.report(plan.WarnUnverifiedLoss(name))
	}
	if c == nil || !c.Topics[name].Settings.IsTiered() {
		return
	}

	live := c.Topics[name]
	tiers := c.disableTieredStorage(live, p.state.DeleteRemoteData.ValueBool())
	both := p.session.planned.update(name, func(both *planned) { both.tierKeys = ownedKeys(tiers) })
	p.session.reported.noteSettings(c, name, tiers.Settings, nil)

	problems := append(both.checkOwner(name), c.CheckTieredStorage(name, live, nil, tiers)...)
	if !problem.HasError(problems) {
		p.session.noteResult(ctx, c, name, nil, &tiers.Settings)
		problems = append(problems, p.session.loss.checkTieredStorage(ctx, c, name, c.With(live, tiers.Settings))...)
	}
	for i := range problems {
		problems[i].At = "" // a destroyed resource has no attributes to point at
	}
	p.report(problems)
}

func (p *tieredStoragePlanner) planCreateOrUpdate(ctx context.Context) {
	p.config.ID = p.config.Topic
	if p.session.settings.Unknown || p.config.Topic.IsUnknown() {
		p.planWithoutCluster(ctx)
		return
	}
	if p.clusterErr != nil {
		p.report([]problem.Problem{tfrun.ConnectionProblem(p.clusterErr, p.session.settings)})
		return
	}

	tiers, both := p.register()
	if !p.report(both.checkOwner(p.config.topic())) {
		return
	}

	if p.state != nil && tiers.Settings.Empty() && len(tiers.Unknown) == 0 && !creates(both.topic) {
		p.config.ReservedBytes, p.config.RemoteReservedBytes = p.state.ReservedBytes, p.state.RemoteReservedBytes
	} else {
		// If the topic is replaced, these stay unknown, which makes Terraform apply the settings again.
		p.config.ReservedBytes, p.config.RemoteReservedBytes = types.Int64Unknown(), types.Int64Unknown()
		p.planChange(ctx, both.topic, tiers)
	}
	p.resp.Diagnostics.Append(p.resp.Plan.Set(ctx, p.config)...)
}

// planWithoutCluster plans what follows from the configuration and the state alone, because the cluster or the topic is
// unknown until apply.
func (p *tieredStoragePlanner) planWithoutCluster(ctx context.Context) {
	name := p.config.topic()
	isNewTopic := creates(p.session.planned.of(name).topic)

	p.config.ReservedBytes, p.config.RemoteReservedBytes = types.Int64Unknown(), types.Int64Unknown()
	if p.state != nil && p.config.hasSettingsOf(p.state) && !isNewTopic {
		p.config.ReservedBytes, p.config.RemoteReservedBytes = p.state.ReservedBytes, p.state.RemoteReservedBytes
	}
	p.resp.Diagnostics.Append(p.resp.Plan.Set(ctx, p.config)...)

	mayLose := p.state != nil && p.state.Enabled.ValueBool() && !p.config.Enabled.ValueBool()
	if p.hasChanges {
		p.session.reported.noteDeferred(name, false, mayLose)
	}

	p.report(p.session.limiter.deferToApply(p.config.Topic, p.hasChanges))
	if mayLose {
		p.report(plan.WarnUnverifiedLoss(name))
	}
}

func creates(topic *plan.Change) bool { return topic != nil && topic.Before == nil }

// ownedKeys returns the settings that the topic's config cannot list beside this resource. The resource removes the
// overrides of arguments that it omits, and sets or removes the deletion flag when it switches tiered storage.
func ownedKeys(tiers plan.TieredStorageChange) []string {
	keys := slices.Collect(maps.Keys(tieredAttributes))
	if _, switches := tiers.Settings.Set[topicconfig.RemoteStorageEnable]; switches {
		keys = append(keys, topicconfig.RemoteLogDeleteOnDisable)
	}
	return keys
}

// register computes the change and makes it visible to the topic's own resource.
func (p *tieredStoragePlanner) register() (plan.TieredStorageChange, planned) {
	live := p.cluster.Topics[p.config.topic()]
	prior := managedTieredSettings(live.Overrides, live.Settings)
	if p.state != nil {
		prior, _ = p.state.settings()
	}

	configured, unknown := p.config.settings()
	tiers := p.cluster.DiffTieredStorage(live, prior, configured, unknown, p.config.DeleteRemoteData.ValueBool())
	return tiers, p.session.planned.update(p.config.topic(), func(both *planned) {
		both.tierKeys = ownedKeys(tiers)
		if len(unknown) == 0 && !tiers.Settings.Empty() {
			both.tiers = &tiers
		}
	})
}

// planChange checks the rules, the storage limit and the brokers, and reports data loss. topic is nil unless the
// topic's own resource has planned a change.
func (p *tieredStoragePlanner) planChange(ctx context.Context, topic *plan.Change, tiers plan.TieredStorageChange) {
	s, c, name := p.session, p.cluster, p.config.topic()
	live, exists := c.Topics[name]
	s.reported.noteSettings(c, name, tiers.Settings, tiers.Unknown)
	if !exists && topic == nil {
		s.reported.noteMissing(name)
		if !s.terraform.SharesProcess() { // where the plan of the topic's own resource is not remembered
			p.report([]problem.Problem{problem.Warnf("topic", "Topic does not exist yet",
				"The tiered storage settings of topic %q are checked during apply. "+referToTopic, name)})
		}
		return
	}
	if !p.report(c.CheckTieredStorage(name, live, topic, tiers)) {
		return
	}
	if p.state == nil && !creates(topic) {
		p.report(c.CheckNewTieredStorage(name, tiers))
	}
	if len(tiers.Unknown) > 0 {
		p.report(s.limiter.deferToApply(p.config.Topic, true))
		return
	}

	after := c.With(live, tiers.Settings)
	if exists && !creates(topic) {
		reserved, err := c.Reserve(after)
		if err != nil {
			p.resp.Diagnostics.AddError("Reservation cannot be computed",
				fmt.Sprintf("Topic %q is invalid: %v.", name, err))
			return
		}
		p.config.setReservation(reserved)
	}

	sent := tiers.Settings
	if creates(topic) { // a replaced topic gets all settings again
		sent.Set, _ = p.config.settings()
	}
	s.noteResult(ctx, c, name, nil, &sent)

	if tiers.Settings.Empty() || !p.report(s.limiter.checkTieredStorage(ctx, c, name, topic, tiers)) {
		return
	}
	if topic == nil && !p.report(s.validator.validateSettings(ctx, c, name, tiers.Settings)) {
		return
	}
	if !creates(topic) {
		p.report(s.loss.checkTieredStorage(ctx, c, name, after))
	}
}

func tieredDraft(topic string) tfrun.DraftKey {
	return tfrun.DraftKey{ResourceType: "tiered storage", Objects: topic}
}
