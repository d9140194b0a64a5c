// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// checkCordons rejects a new replication factor that needs a cordoned broker.
func (l *storageLimiter) checkCordons(ctx context.Context, c *clusterInfo, change plan.Change) []problem.Problem {
	isReassigned := change.Before != nil && change.ChangesReplicas() && change.After.ReplicationFactor > 0
	if !isReassigned || c.Capabilities.Version.Before(4, 3) || !c.Platform.HasDisks {
		return nil
	}

	disks, _ := l.client.Usage.Disks(ctx) // without the permission, Kafka rejects the change during the apply
	return storagelimit.CheckCordons(&c.Cluster, disks, change.After.Name, change.After.ReplicationFactor)
}

// assigner chooses the replicas for a change of the replication factor. It respects free space with or without a
// storage limit, and counts the replicas of this apply's other topics.
func (l *storageLimiter) assigner(ctx context.Context, c *clusterInfo, change plan.Change) kafka.Assigner {
	return func(partitions []placement.Assignment, brokers []placement.Broker, factor int) ([][]int64, error) {
		l.mu.Lock()
		defer l.mu.Unlock()

		name, ledgers := change.After.Name, l.placementLedgers(ctx, c)
		if _, isInSnapshot := c.Topics[name]; isInSnapshot {
			for _, ledger := range ledgers {
				ledger.Add(storagelimit.ProposalOf(&c.Cluster, change, nil))
			}
		}

		targets := storagelimit.Assign(name, partitions, brokers, factor, ledgers...)
		if targets == nil {
			return nil, fmt.Errorf("topic %q needs %d brokers that are not cordoned", name, factor)
		}
		if l.ledger == nil || !l.settings.Quota.Enforced() {
			return targets, nil
		}

		// The plan only knew each broker's share of the new replicas.
		checker := storagelimit.Checker{
			Ledger: l.ledger, Enforcement: l.settings.Quota.Enforcement, AfterFirstWrite: true,
			Repeats: &problem.Repeats{},
		}
		for _, found := range checker.Check(name) {
			if found.Severity == problem.Error {
				return nil, &rejectedError{found}
			}
		}
		return targets, nil
	}
}

// placementLedgers returns the ledger of the storage limit, and one with the disks if that has none. The caller holds
// mu.
func (l *storageLimiter) placementLedgers(ctx context.Context, c *clusterInfo) []*storagelimit.Ledger {
	if l.ledger != nil && l.usesDisks() {
		return []*storagelimit.Ledger{l.ledger}
	}

	if l.traffic == nil {
		l.traffic = newTrafficLedger(ctx, c, l.client.Usage, l.settings.Quota)
	}
	if l.ledger == nil {
		return []*storagelimit.Ledger{l.traffic}
	}
	return []*storagelimit.Ledger{l.traffic, l.ledger}
}
