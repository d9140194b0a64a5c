// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/report"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// topicResult is what the plan of one resource, or a data source, has found for one topic.
type topicResult struct {
	// Topic has the name, the kind of change, and a loss that is possible whatever the cluster shows.
	report.Topic

	// change or tiers is what the resource sends. Both are nil for a deletion, and without a cluster.
	change *plan.Change
	tiers  *plan.TieredStorageChange
	// isValid is set if that is known, and has passed the rules for settings.
	isValid bool
	// isMissing is set if a tiered storage resource has not found its topic.
	isMissing bool
	// priorRate is the declared rate in the state, if there is one.
	priorRate *int64
	// measured is zero if planning has not searched the topic for the records that it loses.
	measured measuredLoss
}

// reportedTopics has a row for each topic that a plan changes, also if the change is rejected. It is safe for
// concurrent use.
type reportedTopics struct {
	mu     sync.Mutex
	all    []*reportedTopic
	byName map[string]*reportedTopic
	pool   topicconfig.Pool[string]
}

// reportedTopic combines the results of a topic's two resources.
type reportedTopic struct {
	report.Topic
	isMissing, isLossUnchecked bool
	// isLossUnmeasured is set if a change may delete records that no plan call has counted.
	isLossUnmeasured bool
	// losesByOwn and losesByTiers show which of the resources have found records that they delete.
	losesByOwn, losesByTiers bool

	// own is the topic after a valid change of its own resource, and tiers is that of the other one.
	own     *plan.State
	tiers   topicconfig.Alteration
	outcome storagelimit.Outcome
}

func newReportedTopics() *reportedTopics {
	return &reportedTopics{byName: map[string]*reportedTopic{}, pool: topicconfig.Pool[string]{}}
}

// add enters a result, and returns what becomes of the topic. c is nil if the cluster is unknown.
func (r *reportedTopics) add(
	ctx context.Context, c *clusterInfo, client *kafka.Client, result topicResult,
) storagelimit.Outcome {
	t, outcome := r.merge(c, result)
	if !result.isValid || outcome.State == nil || !c.Platform.HasDisks {
		return outcome
	}

	// The offsets show which records the brokers keep.
	ms, isShorter := storagelimit.ShorterRetentionMs(&c.Cluster, result.Name, *outcome.State)
	if !isShorter {
		return outcome
	}
	offsets := result.measured.offsets
	if offsets == nil || result.measured.ageMs != ms {
		offsets = client.Usage.OffsetsOf(ctx, result.Name, ms)
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if t.outcome.State == outcome.State { // otherwise the other resource has been planned meanwhile
		t.outcome.Offsets = offsets
	}
	return t.outcome
}

// merge is the part of [reportedTopics.add] that sends no request. Each topic of unknown name gets its own row.
func (r *reportedTopics) merge(c *clusterInfo, result topicResult) (*reportedTopic, storagelimit.Outcome) {
	r.mu.Lock()
	defer r.mu.Unlock()

	t := r.byName[result.Name]
	if t == nil || result.Name == "" {
		t = &reportedTopic{}
		t.Name, t.Before, t.After = result.Name, topicconfig.Settings{}, topicconfig.Settings{}
		r.all, r.byName[result.Name] = append(r.all, t), t
	}

	t.IsNew, t.IsDeferred = t.IsNew || result.IsNew, t.IsDeferred || result.IsDeferred
	t.LosesProtection, t.isMissing = t.LosesProtection || result.LosesProtection, t.isMissing || result.isMissing
	t.outcome.PriorRate = cmp.Or(result.priorRate, t.outcome.PriorRate)
	t.addLoss(result, t.addEdits(c, result))

	if result.isValid {
		r.settle(c, t, result)
	}
	if t.IsDeferred || t.IsDeleted && !t.IsNew {
		t.outcome.State = nil
	}
	return t, t.outcome
}

// settle computes the topic with the valid changes of both resources.
func (r *reportedTopics) settle(c *clusterInfo, t *reportedTopic, result topicResult) {
	if result.change != nil {
		t.own = new(c.Result(*result.change).Shared(r.pool))
	} else {
		t.tiers = result.tiers.Settings
	}

	if live, exists := c.Topics[t.Name]; exists || t.own != nil {
		t.outcome.State, t.outcome.Offsets = new(c.With(*cmp.Or(t.own, &live), t.tiers).Shared(r.pool)), nil
	}
}

// addEdits enters the values that change, and returns whether they may delete records that were not measured.
func (t *reportedTopic) addEdits(c *clusterInfo, result topicResult) (mayLose bool) {
	var change plan.Change
	switch {
	case result.tiers != nil:
		change.Settings, change.After.Unknown = result.tiers.Settings, result.tiers.Unknown
	case result.change != nil && !result.IsNew:
		change = *result.change
		count := func(key string, was, is int64) {
			if was != is && !change.After.Unknown[key] {
				t.Before[key], t.After[key] = fmt.Sprint(was), fmt.Sprint(is)
			}
		}
		count("partitions", c.Topics[t.Name].Partitions, change.After.Partitions)
		count("replication_factor", c.Topics[t.Name].ReplicationFactor, change.After.ReplicationFactor)
		count(topicconfig.Throughput, change.Before.BytesPerSecond, change.After.BytesPerSecond)
	default:
		t.isLossUnchecked = t.isLossUnchecked || result.change == nil && result.IsDeferred
		return false
	}

	live := c.Topics[t.Name]
	after := c.With(live, change.Settings)
	for _, key := range slices.Concat(change.Settings.Set.Keys(), change.Settings.Remove) {
		t.Before[key], t.After[key] = live.Settings[key], after.Settings[key]
	}
	for key := range change.After.Unknown {
		if value, isSetting := live.Settings[key]; isSetting {
			t.Before[key] = value
		}
	}

	// A removed setting falls back to a default, which can be anything if it cannot be read.
	for _, key := range change.Settings.Remove {
		if c.snapshot.Defaults.Denied != nil && topicconfig.Equal(key, t.Before[key], t.After[key]) {
			delete(t.After, key) // otherwise the report would claim that it keeps its value
		}
	}
	t.isLossUnchecked = t.isLossUnchecked || c.snapshot.Defaults.Denied != nil && change.RejectRemovals() != nil
	_, loses := c.Loss(t.Name, after)
	return loses && !result.measured.IsChecked || change.UnknownLossSetting() != ""
}

// addLoss enters the loss of one of a topic's two resources. A deletion includes whatever else the topic loses.
// Otherwise the row only keeps a figure that covers every cause, and each resource only measures its own.
func (t *reportedTopic) addLoss(result topicResult, mayLose bool) {
	switch found := result.measured.LossAmount; {
	case result.IsDeleted:
		t.IsDeleted, t.outcome.IsDeleted, t.Loss = true, true, cmp.Or(found, plan.LossAmount{IsPossible: true})
	case !t.IsDeleted:
		t.isLossUnmeasured = t.isLossUnmeasured || mayLose || result.Loss.IsPossible
		t.losesByOwn = t.losesByOwn || found.IsPossible && result.tiers == nil
		t.losesByTiers = t.losesByTiers || found.IsPossible && result.tiers != nil

		t.Loss.IsChecked = !t.isLossUnchecked
		t.Loss.IsPossible = t.Loss.IsPossible || t.isLossUnmeasured || found.IsPossible
		t.Loss.Bytes, t.Loss.Records = max(t.Loss.Bytes, found.Bytes), max(t.Loss.Records, found.Records)
		if t.isLossUnchecked || t.isLossUnmeasured || t.losesByOwn && t.losesByTiers {
			t.Loss.Bytes, t.Loss.Records = 0, 0
		}
	}
}
