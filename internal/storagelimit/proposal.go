// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Proposal is what one resource plans for a topic.
type Proposal struct {
	Topic string
	// States are those that the topic can pass through during apply. An unchanged resource has none.
	States []plan.State
	// DeclaredRate is throughput_bytes_per_second, or 0.
	DeclaredRate int64
	// AwaitsRate is set if that rate is unknown until apply.
	AwaitsRate bool
	// KeepsSettings is set if the topic resource is unchanged, so that its rate applies to the current settings.
	KeepsSettings bool
	// RaisesRate is set if the declared rate is higher than PriorRate, which is that of the prior state.
	RaisesRate bool
	PriorRate  int64
	// Replaces is set if an existing topic is deleted and created again.
	Replaces bool
	// Deletes is set if the topic is deleted. That frees nothing for the verdict, and only changes the advice.
	Deletes bool
	// HasTierResource is set if a tiered storage resource manages the local retention.
	HasTierResource bool
	// FromTierResource is set if that resource makes the proposal. The ledger ignores it.
	FromTierResource bool
	// EndsTiering is what the deletion of a tiered storage resource sends, or nil. The verdict ignores it, because the
	// topic may be deleted next.
	EndsTiering *topicconfig.Alteration

	// targets are the brokers of each partition, once the apply has chosen them for a new replication factor.
	targets [][]int64
}

// ProposalOf describes a change of the topic resource. tiers is nil unless its tiered storage has planned one too.
func ProposalOf(cluster *plan.Cluster, change plan.Change, tiers *plan.TieredStorageChange) Proposal {
	name, rate := change.After.Name, change.After.BytesPerSecond
	live, exists := cluster.Topics[name]

	// Terraform plans a tiered storage resource after its topic, or not at all if that fails.
	_, listsTiering := change.After.Settings[topicconfig.RemoteStorageEnable]
	result := Proposal{
		Topic: name, DeclaredRate: rate, KeepsSettings: change.Empty(), Replaces: change.Before == nil && exists,
		HasTierResource: tiers != nil || live.Overrides.IsTiered() && !listsTiering, AwaitsRate: change.AwaitsRate,
	}
	if change.Before != nil {
		result.RaisesRate, result.PriorRate = rate > change.Before.BytesPerSecond, change.Before.BytesPerSecond
	}
	if !result.KeepsSettings {
		result.States, _ = cluster.States(name, &change, tiers)
	}
	return result
}

// merge combines the changes of a topic's two resources, or the two calls of a replacement.
func (c Proposal) merge(other Proposal) Proposal {
	return Proposal{
		Topic:           other.Topic,
		States:          slices.Concat(c.States, other.States),
		DeclaredRate:    max(c.DeclaredRate, other.DeclaredRate),
		AwaitsRate:      c.AwaitsRate || other.AwaitsRate,
		KeepsSettings:   c.KeepsSettings || other.KeepsSettings,
		RaisesRate:      c.RaisesRate || other.RaisesRate,
		Replaces:        c.Replaces || other.Replaces,
		PriorRate:       max(c.PriorRate, other.PriorRate),
		Deletes:         c.Deletes || other.Deletes,
		HasTierResource: c.HasTierResource || other.HasTierResource,
		EndsTiering:     cmp.Or(c.EndsTiering, other.EndsTiering),
		targets:         c.targets,
	}
}

// AsksForStorage reports whether the change creates a topic, raises its retention or adds replicas.
func (c Proposal) AsksForStorage(cluster *plan.Cluster) bool {
	live, exists := cluster.Topics[c.Topic]
	return slices.ContainsFunc(c.States, func(state plan.State) bool {
		before, after := cluster.BoundsOf(live), cluster.BoundsOf(state)
		addsLimits := after.HasSizeLimit() && after.Partitions > before.Partitions
		return !exists || after.RetainsMoreThan(before) || after.Replicas > before.Replicas || addsLimits
	})
}

// MayGrow reports whether the topic can need more storage than before, at some rate. It looks at settings only.
func (c Proposal) MayGrow(cluster *plan.Cluster) bool {
	live, exists := cluster.Topics[c.Topic]
	if c.RaisesRate || c.Replaces || !exists {
		return true
	}

	return slices.ContainsFunc(c.States, func(state plan.State) bool {
		before, wasBounded := reserve(cluster, live).Bounded()
		after, isBounded := reserve(cluster, state).Bounded()
		reservesMore := wasBounded && (after > before || !isBounded)
		return reservesMore || cluster.BoundsOf(state).MayGrowFrom(cluster.BoundsOf(live))
	})
}

// NeedsCheck reports whether the change can cause a diagnostic by itself, so that other plans never read the disks.
// Apart from growth, only a topic's first size limit can.
func (c Proposal) NeedsCheck(cluster *plan.Cluster) bool {
	return c.MayGrow(cluster) || slices.ContainsFunc(c.States, func(state plan.State) bool {
		return reserve(cluster, cluster.Topics[c.Topic]) == reservation.Unbounded &&
			reserve(cluster, state) != reservation.Unbounded
	})
}

// reserve applies the reserved-size rule. A topic whose settings cannot be parsed is unbounded.
func reserve(c *plan.Cluster, state plan.State) reservation.Amount {
	reserved, err := c.Reserve(state)
	if err != nil {
		return reservation.Unbounded
	}
	return reserved.Amount()
}
