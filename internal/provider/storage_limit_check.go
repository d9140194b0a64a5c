// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// storageCheck judges the topics of one ledger. The resources share one, and each data source has its own.
type storageCheck struct {
	limiter     *storageLimiter
	cluster     *clusterInfo
	ledger      *storagelimit.Ledger
	enforcement storagelimit.Enforcement
	repeats     *problem.Repeats
}

// judge returns the verdict so far, after a change was added to the ledger. awaitPlan is nil if the ledger has
// the whole plan.
func (s *storageCheck) judge(
	ctx context.Context, change storagelimit.Proposal, awaitPlan func() bool,
) []problem.Problem {
	l, growth := s.limiter, s.ledger.GrowthOf(change.Topic)
	checker := s.checker(change.Topic, awaitPlan)

	problems := l.checkInputs(ctx, s.cluster, growth, s.enforcement)
	if !problem.HasError(problems) {
		problems = append(problems, checker.Check(change.Topic)...)
	}
	if problem.HasError(problems) {
		return problems
	}

	advisories := checker.CheckUntiered()
	for _, gap := range s.ledger.Gaps() {
		switch {
		case !gap.Concerns(growth):
		case gap.IsAdvisory():
			advisories = append(advisories, gap.Warning())
		default:
			problems = append(problems, gap.Warning())
		}
	}

	problems = append(problems, s.checkCapacity(ctx, growth)...)
	return append(l.tighten(s.enforcement, problems, change.MayGrow(&s.cluster.Cluster)), advisories...)
}

func (s *storageCheck) checker(topic string, awaitPlan func() bool) storagelimit.Checker {
	return storagelimit.Checker{
		Ledger: s.ledger, Enforcement: s.enforcement, AfterFirstWrite: s.limiter.changes.HasWritten(),
		Repeats: s.repeats, Subject: topic, AwaitPlan: awaitPlan,
	}
}

// checkCapacity compares the budget with the disks, which can fill up although the budget has room.
func (s *storageCheck) checkCapacity(ctx context.Context, growth storagelimit.Growth) []problem.Problem {
	if !growth.Budget && !growth.Disks {
		return nil
	}

	disks, err := s.limiter.client.Usage.Disks(ctx)
	if err != nil {
		return nil
	}
	return storagelimit.CheckCapacity(&s.cluster.Cluster, s.limiter.settings.Quota.Budget(), disks)
}
