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

// judge returns the verdict so far, after a change was added to the ledger.
func (s *storageCheck) judge(ctx context.Context, change storagelimit.Proposal) []problem.Problem {
	l, growth := s.limiter, s.ledger.GrowthOf(change.Topic)

	problems := l.checkInputs(ctx, s.cluster, growth, s.enforcement)
	if !problem.HasError(problems) {
		problems = append(problems, storagelimit.Checker{
			Ledger: s.ledger, Enforcement: s.enforcement, AfterFirstWrite: l.changes.HasWritten(),
			Repeats: s.repeats, Subject: change.Topic,
		}.Check(change.Topic)...)
	}
	if problem.HasError(problems) {
		return problems
	}

	problems = append(problems, s.checkCluster(ctx, growth)...)
	return l.tighten(s.enforcement, problems, change.MayGrow(&s.cluster.Cluster))
}

// checkCluster warns about conditions under which the disks can fill up whatever the limit rejects.
func (s *storageCheck) checkCluster(ctx context.Context, growth storagelimit.Growth) (problems []problem.Problem) {
	for _, gap := range s.ledger.Gaps() {
		if gap.Concerns(growth) {
			problems = append(problems, gap.Warning())
		}
	}
	if !growth.Budget && !growth.Disks {
		return problems
	}

	disks, err := s.limiter.client.Usage.Disks(ctx)
	if err != nil {
		return problems
	}
	return append(problems, storagelimit.CheckCapacity(&s.cluster.Cluster, s.limiter.settings.Quota.Budget(), disks)...)
}
