// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"sync"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// storageLimiter checks the planned changes of one process against storage_quota. It reads the disks at the first
// change that needs them, so a plan without growth makes no additional request.
type storageLimiter struct {
	session *session

	mu      sync.Mutex
	waiting []storagelimit.Change // planned before the ledger was needed
	ledger  *storagelimit.Ledger
	checker *storagelimit.Checker
}

// checkTopic checks a change of the topic resource.
func (l *storageLimiter) checkTopic(ctx context.Context, c *cluster, change plan.Change) []problem.Problem {
	name, settings := change.After.Name, l.session.settings
	if settings.LimitUnknown {
		return l.deferToApply(types.StringValue(name))
	}

	planned := storagelimit.ChangeOf(&c.Cluster, change, l.session.plannedSoFar(name).tiers)
	problems := l.check(ctx, c, planned)
	switch {
	case c.Counts(name):
		return append(problems, l.checkDefaults(c)...)
	case settings.Quota.Enforced() && planned.AsksForStorage(&c.Cluster):
		return append(problems, storagelimit.CheckCovered(&c.Cluster, name)...)
	}
	return problems
}

// checkTieredStorage checks a change of the tiered storage resource.
func (l *storageLimiter) checkTieredStorage(
	ctx context.Context, c *cluster, name string, topic *plan.Change, tiers plan.TieredStorageChange,
) []problem.Problem {
	if l.session.settings.LimitUnknown {
		return l.deferToApply(types.StringValue(name))
	}

	_, states := c.States(name, topic, &tiers)
	return l.check(ctx, c, storagelimit.Change{Topic: name, States: states})
}

// checkDeclaredRate counts the rate of a topic for which nothing is sent to Kafka.
func (l *storageLimiter) checkDeclaredRate(ctx context.Context, c *cluster, change plan.Change) []problem.Problem {
	if change.After.BytesPerSecond == 0 || l.session.settings.LimitUnknown {
		return nil
	}
	return l.check(ctx, c, storagelimit.ChangeOf(&c.Cluster, change, nil))
}

// check adds a change to the ledger and returns the verdict so far.
func (l *storageLimiter) check(ctx context.Context, c *cluster, change storagelimit.Change) []problem.Problem {
	settings := l.session.settings.Quota
	if !settings.Enforced() {
		return nil
	}

	l.mu.Lock()
	defer l.mu.Unlock()

	l.waiting = append(l.waiting, change)
	if l.ledger == nil {
		if !change.NeedsCheck(&c.Cluster) {
			return nil
		}
		l.ledger = l.newLedger(ctx, c)
		l.checker = storagelimit.NewChecker(l.ledger, settings.Enforcement)
	}
	for _, waiting := range l.waiting {
		l.ledger.Add(waiting)
	}
	l.waiting = nil

	growth := l.ledger.GrowthOf(change.Topic)
	problems := l.checkInputs(ctx, c, growth, settings.Enforcement)
	if !hasError(problems) {
		l.checker.AfterFirstWrite = l.session.reporter.hasChanged()
		problems = append(problems, l.checker.Check(change.Topic)...)
	}
	if growth.Storage && !hasError(problems) {
		problems = append(problems, l.checkCluster(ctx, c, growth)...)
	}

	logBooked(ctx, change.Topic, l.ledger, hasError(problems))
	return problems
}

// newLedger books the cluster as it is, with measurements if the limit uses them and they can be read.
func (l *storageLimiter) newLedger(ctx context.Context, c *cluster) *storagelimit.Ledger {
	client, settings := l.session.client, l.session.settings.Quota

	var measurements *storagelimit.Measurements
	if l.usesDisks() {
		if disks, err := client.Usage.Disks(ctx); err == nil && settings.CanMeasure(disks) {
			measurements = &storagelimit.Measurements{Disks: disks, Offsets: client.Usage.Offsets(ctx)}
		}
	}
	return storagelimit.NewLedger(&c.Cluster, settings, measurements)
}

func (l *storageLimiter) usesDisks() bool {
	return l.session.settings.Quota.LimitsStorage() && l.session.settings.Platform.HasMeasurableDisks()
}

// checkCluster warns, once, about conditions under which the disks can fill up whatever the limit rejects.
func (l *storageLimiter) checkCluster(ctx context.Context, c *cluster, growth storagelimit.Growth) []problem.Problem {
	s := l.session

	var problems []problem.Problem
	if growth.Known && s.reporter.isFirst("unprojected topics") {
		problems = storagelimit.CheckUnprojected(l.ledger)
	}
	if !s.reporter.isFirst("trend and capacity") {
		return problems
	}

	problems = append(problems, storagelimit.CheckTrend(l.ledger)...)
	if disks, err := s.client.Usage.Disks(ctx); err == nil {
		limit := storagelimit.ConfiguredLimit(s.settings.Quota)
		problems = append(problems, storagelimit.CheckCapacity(&c.Cluster, limit, disks)...)
	}
	return problems
}

// deferToApply warns that a topic depends on values that are known only after apply.
func (l *storageLimiter) deferToApply(name types.String) []problem.Problem {
	if !l.session.settings.Quota.Enforced() && !l.session.settings.LimitUnknown {
		return nil
	}

	warning := problem.Warnf("name", "Storage limit is checked during apply",
		"%s depends on values that are not known yet. The apply checks its growth before changing it.",
		topicSubject(name))
	if l.usesDisks() {
		warning.Detail += " Once the apply has changed something, measured sizes only cause warnings. " +
			"For a full check, first apply the dependencies with -target."
	}
	return []problem.Problem{warning}
}
