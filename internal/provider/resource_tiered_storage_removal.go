// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Destroying a tiered storage resource can delete the remote tier. delete_remote_data_on_disable is a standing consent
// to that, but Terraform also calls Delete for reasons that do not end a topic's tiering, such as a taint. The plan
// therefore tells Delete what it has found. Terraform hands the private state of a resource's last plan call to Delete,
// also in a replacement.

// Keys of the private state. Each stores a topic name, because the plan of a tainted resource does not learn which
// topic the resource had before.
const (
	// keptTieringKey names a topic that Delete must leave alone, because a new resource takes over its settings or the
	// plan deletes the whole topic.
	keptTieringKey = "kept_tiering"
	// shownLossKey names a topic whose loss of remote records the plan has shown.
	shownLossKey = "shown_remote_loss"
)

// protectedRemovals rejects the deletion of a remote tier while an unknown value may keep its topic tiered, because the
// edit could be a refactoring. Whichever resource is planned second gets the error. It is safe for concurrent use.
type protectedRemovals struct {
	mu     sync.Mutex
	topics []string
	// unknown describes a value that may enable tiering, by the name of its topic. That is "" if it can be any.
	unknown map[string]string
}

// add registers a topic whose remote records the plan deletes, or that it may tier again.
func (r *protectedRemovals) add(topic string) []problem.Problem {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.topics = append(r.topics, topic)
	if value := cmp.Or(r.unknown[topic], r.unknown[""]); value != "" {
		return plan.RejectUncheckedRemoval(topic, value)
	}
	return nil
}

// addUnknown registers a value that may enable tiering.
func (r *protectedRemovals) addUnknown(topic, value string) []problem.Problem {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.unknown[topic] = value
	for _, removed := range r.topics {
		if topic == "" || topic == removed {
			return plan.RejectUncheckedRemoval(removed, value)
		}
	}
	return nil
}

// forgetRemoval clears what an earlier plan has told Delete, which a failed apply saves in the state.
func forgetRemoval(ctx context.Context, private server.PrivateState) diag.Diagnostics {
	return append(private.SetKey(ctx, keptTieringKey, nil), private.SetKey(ctx, shownLossKey, nil)...)
}

// tellDelete stores a topic name, unless the first plan call of a replacement has already done so.
func (p *tieredStoragePlanner) tellDelete(ctx context.Context, key, topic string) {
	if privateString(ctx, p.resp.Private, key) == "" {
		p.resp.Diagnostics.Append(setPrivateString(ctx, p.resp.Private, key, topic)...)
	}
}

// planRemoval plans the end of tiering for the topic in the state.
func (p *tieredStoragePlanner) planRemoval(ctx context.Context) {
	s, c, name := p.session, p.cluster, p.state.topic()
	p.result.Name, p.result.IsDeferred = name, c == nil

	// If the unknown topic turns out to be the same, one apply disables its tiering and enables it again. No snapshot
	// shows the deletion flag in between.
	mayTierAgain := p.config != nil && p.config.Topic.IsUnknown()
	if mayTierAgain {
		p.report(warnUnknownName("topic", fmt.Sprintf("disable the tiered storage of topic %q, which deletes its "+
			"remote data and puts its local records at risk", name)))
	}

	if p.config != nil && s.planned.of(name).isDeleted {
		p.tellDelete(ctx, keptTieringKey, name)
	}
	isProtected := s.settings.DataLossProtection && privateString(ctx, p.resp.Private, keptTieringKey) != name

	if s.settings.Unknown {
		p.planUncheckedRemoval(isProtected)
	}
	if c == nil || !p.wasTiered() {
		return
	}

	live := c.Topics[name]
	tiers := c.disableTieredStorage(name, live, p.state.DeleteRemoteData.ValueBool())
	p.result.tiers = &tiers
	if !p.report(c.CheckTieredStorage(name, live, nil, tiers)) {
		return
	}

	p.report(s.checkRemoval(ctx, c, name, tiers))

	shown, measured := s.loss.checkTieredStorage(ctx, c, name, c.With(live, tiers.Settings))
	p.result.isValid, p.result.measured = true, measured

	if isProtected && (len(shown) > 0 || mayTierAgain) {
		shown = append(shown, s.removals.add(name)...)
	}
	if len(shown) > 0 && p.report(shown) {
		p.noteShownLoss(ctx, name)
	}
}

// checkRemoval warns if the topic would not fit without tiering.
func (s *session) checkRemoval(
	ctx context.Context, c *clusterInfo, name string, tiers plan.TieredStorageChange,
) []problem.Problem {
	return s.limiter.checkRemoval(ctx, c, name, tiers, s.declaredRate(c, name, s.planned.of(name)))
}

// endedTiering is the key of the marker for a replacement whose plan has shown the loss of a topic's remote records.
type endedTiering string

// noteShownLoss allows Delete to delete remote records. With create_before_destroy, the apply plans the deletion anew
// after the creation. Nobody reviews that plan, so it relies on a marker from the plan of the replacement.
func (p *tieredStoragePlanner) noteShownLoss(ctx context.Context, topic string) {
	s := p.session
	if p.config != nil && s.settings.DataLossProtection {
		p.report(s.markers.Add(tfrun.Replaced, endedTiering(topic)))
	}
	if !s.tiers.hasCreated.Load() || s.markers.Has(tfrun.Replaced, endedTiering(topic)) {
		p.tellDelete(ctx, shownLossKey, topic)
	}
}

// planUncheckedRemoval is for an unknown provider configuration, with which a plan cannot look for remote records.
func (p *tieredStoragePlanner) planUncheckedRemoval(isProtected bool) {
	name, mayLose := p.state.topic(), p.state.DeleteRemoteData.ValueBool()
	p.result.Loss.IsPossible = mayLose

	switch {
	case isProtected && p.wasTiered():
		p.report(plan.RejectUncheckedRemoval(name, "The provider configuration"))
	case mayLose:
		p.report(plan.WarnUnverifiedLoss(name))
	}
}

// disable sends the change of Delete. It checks the consent again, because the plan of a tainted resource has no state.
// The checks and the write each get the whole timeout, so that a check that only warns cannot fail the write.
func (r *tieredStorageResource) disable(
	ctx context.Context, c *clusterInfo, state tieredStorageModel, isLossShown bool, timeout time.Duration,
) []problem.Problem {
	checks, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	s, name := r.session, state.topic()
	topic, err := s.client.Cluster.Reread(checks, name)
	if kafka.IsUnknownTopic(err) {
		return nil // the settings were deleted with the topic
	}
	if err != nil {
		return []problem.Problem{rejection(s.settings, err, "change", name, topicconfig.Alteration{})}
	}

	live := stateOf(topic, c.NewTopic.Settings)
	tiers := c.disableTieredStorage(name, live, state.DeleteRemoteData.ValueBool())
	problems := c.CheckTieredStorage(name, live, nil, tiers)
	if !problem.HasError(problems) && !isLossShown {
		problems = append(problems, s.loss.recheckDisabling(checks, c, name, c.With(live, tiers.Settings))...)
	}
	if problem.HasError(problems) || tiers.Settings.Empty() {
		return problems
	}

	// The plan has not checked the storage if it had no cluster, or if the resource was tainted. The check comes first,
	// because it measures the rate in the remote tier.
	problems = append(problems, s.checkRemoval(checks, c, name, tiers)...)

	ctx, cancel = context.WithTimeout(ctx, timeout)
	defer cancel()

	if err := s.client.Topics.Change(ctx, name, tiers.Settings); err != nil {
		return []problem.Problem{rejection(s.settings, err, "change", name, tiers.Settings)}
	}
	s.changes.RecordTopic(ctx, "removed the tiered settings of", name)
	s.unmarkRate(c, name)
	return problems
}

// disableTieredStorage returns the change that Delete sends: it disables tiered storage and removes the related
// overrides.
func (c *clusterInfo) disableTieredStorage(
	name string, live plan.State, mayDeleteRemote bool,
) plan.TieredStorageChange {
	prior := managedTieredSettings(live.Overrides, live.Settings)
	configured := topicconfig.Settings{topicconfig.RemoteStorageEnable: "false"}
	return c.DiffTieredStorage(name, live, prior, configured, nil, mayDeleteRemote)
}
