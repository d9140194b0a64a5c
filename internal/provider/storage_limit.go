// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// The way of the storage limit: what the provider block sets is quota.Settings, the quota.Limit follows from it, the
// ledger adds up what the calls of this process plan, and plan.CheckLimit words each verdict.

// accounts is what growth is checked against: what topics reserve, or what is on the brokers' disks.
type accounts struct {
	*plan.Cluster
	limit  quota.Limit
	ledger *quota.Ledger
}

// checkLimit books the most that the topic may take up on the way, and words the verdict.
func (s *session) checkLimit(ctx context.Context, c *cluster, change plan.Change) []problem.Problem {
	name, isEnforced := change.After.Name, s.settings.Quota.Enforced()
	switch {
	case c.Counts(name) && s.settings.LimitUnknown:
		return s.notChecked(types.StringValue(name))
	case c.Counts(name):
	case isEnforced:
		return c.CheckCovered(name)
	default:
		return nil
	}
	withTopic, _ := c.States(name, &change, s.plannedSoFar(name).tiers)
	verdict, problems := s.book(ctx, c, name, withTopic)
	if change.Before == nil && verdict.Peak != nil && isEnforced {
		problems = append(problems, c.CheckReplaced(verdict, s.settings.Quota.Limit())...)
	}
	return append(problems, s.checkDefaults(c)...)
}

// book adds the growth of a topic to the ledger, and words the verdict: the most that it takes up in one of the states
// that it can be in while the plan is applied. Growth that cannot be checked is refused. Sizes on the disks are read at
// the first growth.
func (s *session) book(
	ctx context.Context,
	c *cluster,
	name string,
	states []plan.State,
) (quota.Verdict, []problem.Problem) {
	isMeasured, enforcement := s.settings.Quota.Accounting == quota.Measured, s.enforcement()
	if isMeasured && (enforcement == quota.Off || !c.Grows(name, states)) {
		return quota.Verdict{}, nil
	}
	accounts, problems := s.openAccounts(ctx, c)
	if accounts == nil {
		return quota.Verdict{}, problems
	}
	verdict, planned := accounts.book(name, states)
	logBooked(ctx, verdict, accounts.limit)
	if !isMeasured && s.settings.Quota.Enforced() && verdict.Grows() {
		problems = s.checkView(ctx, c, enforcement)
	}
	if !hasError(problems) {
		problems = append(problems, accounts.CheckLimit(verdict, accounts.limit, enforcement, planned)...)
	}
	if verdict.Grows() && s.settings.Quota.Enforced() && !s.applies() && s.isFirst("the limit itself") {
		problems = append(problems, s.checkWorth(ctx, accounts)...)
	}
	return verdict, problems
}

// checkWorth warns, once, where the disks fill up whatever the limit refuses.
func (s *session) checkWorth(ctx context.Context, a *accounts) []problem.Problem {
	var problems []problem.Problem
	if a.limit.Accounting == quota.Measured {
		problems = a.CheckTrend(a.limit)
	}
	if !s.settings.Quota.HasCapacity() {
		return problems
	}
	disks, err := s.client.Disks(ctx)
	if err != nil {
		return problems // who may not see the disks is not told about them
	}
	return append(problems, a.CheckCapacity(s.settings.Quota.Limit(), disks)...)
}

// enforcement is what happens beyond the limit. Sizes on the disks change all the time, so once this process has
// written, they only warn: an apply would stop half-way.
func (s *session) enforcement() quota.Enforcement {
	settings := s.settings.Quota
	if settings.Accounting == quota.Measured && settings.Enforcement == quota.Error && s.hasChanged() {
		return quota.Warn
	}
	return settings.Enforcement
}

// enforcementOf is what happens to the planned topics of a data source. Of the two ways to weaken it only the
// environment's counts here. Measured sizes refuse nothing once this process has written.
func (s *session) enforcementOf(enforce bool) quota.Enforcement {
	switch {
	case !enforce, s.settings.Quota.Accounting == quota.Measured && s.hasChanged():
		return quota.Off
	case s.settings.EnforcementSource == providerconfig.FromEnvironment:
		return s.settings.Quota.Enforcement
	}
	return quota.Error
}

// book adds a topic to the ledger, in the state that counts most.
func (a *accounts) book(name string, states []plan.State) (quota.Verdict, plan.State) {
	planned, amount := a.Largest(name, states)
	live, isLive := a.Topics[name]
	gains := !isLive || planned.Partitions > live.Partitions || planned.ReplicationFactor > live.ReplicationFactor
	return a.ledger.Book(quota.Change{Topic: name, Planned: amount, Gains: gains}), planned
}

// openAccounts returns what growth is checked against; nil with the reason where the disks do not tell.
func (s *session) openAccounts(ctx context.Context, c *cluster) (*accounts, []problem.Problem) {
	s.mu.Lock()
	opened := s.accounts
	s.mu.Unlock()
	if opened != nil {
		return opened, nil
	}
	settings := s.settings.Quota
	opened = &accounts{Cluster: &c.Cluster, limit: settings.Limit()}
	var problems []problem.Problem
	if settings.Accounting == quota.Measured {
		disks, err := s.client.Disks(ctx)
		problems = s.shortenRepeats(s.checkDisks(disks, err))
		if err != nil || !settings.CanMeasure(disks) {
			return nil, problems
		}
		opened.Cluster, opened.limit = c.Measure(disks, s.client.Offsets(ctx), settings)
	}
	opened.ledger = quota.NewLedger(opened.limit, opened.Live())
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.accounts == nil {
		s.accounts = opened
	}
	return s.accounts, problems
}

// checkView reports that totals leave topics out: as an error for each topic, or as one warning.
func (s *session) checkView(ctx context.Context, c *cluster, enforcement quota.Enforcement) []problem.Problem {
	seesAll, err := s.client.SeesAll(ctx, c.TopicPrefix)
	if err != nil {
		return s.noAnswer(err)
	}
	return s.shortenRepeats(c.CheckView(seesAll, c.snapshot.Unreadable, enforcement))
}

const titleNoDisks = "Disk usage cannot be read"

// checkDisks reports that the brokers' disks cannot be the limit, or not all of them.
func (s *session) checkDisks(disks quota.Disks, err error) []problem.Problem {
	found := problem.Problem{Title: titleNoDisks}
	switch {
	case err == nil && !s.settings.Quota.CanMeasure(disks):
		found.Detail = "Set capacity_bytes in storage_quota to the size of all disks together: brokers report " +
			"it from Kafka 3.3 on, and these are older."
	case err == nil && len(disks.Silent) > 0:
		return []problem.Problem{problem.Warnf("", "Some brokers do not answer",
			"The storage limit is checked without the disks of these brokers: %s.",
			strings.ReplaceAll(strings.Trim(fmt.Sprint(disks.Silent), "[]"), " ", ", "))}
	case err == nil:
		return nil
	case kafka.IsAuthorization(err):
		found.Detail = "The storage limit is compared with the brokers' disks. " + s.settings.MissingPermission(err)
	default:
		found.Detail = connectionProblem(err, s.settings).Detail
	}
	if s.settings.Platform == reservation.ApsaraMQ {
		found.Title, found.Severity = "Storage limit is not checked", problem.Warning
		found.Detail = "This cluster does not report how full its disks are, so any growth passes.\n" + found.Detail
	} else if s.enforcement() != quota.Error {
		found.Severity = problem.Warning
	}
	return []problem.Problem{found}
}

// checkCounts refuses a topic that leaves counts to a cluster which does not show its defaults: apply would know no
// more.
func (s *session) checkCounts(c *cluster, topic string) []problem.Problem {
	if !s.settings.Quota.Enforced() || !c.Counts(topic) {
		return nil
	}
	found := problem.Errorf("name", "Storage limit cannot be checked",
		"%q: set partitions and replication_factor. The cluster's defaults cannot be read without a right. %s",
		topic, c.Login.Grant(problem.Cluster, "DescribeConfigs"))
	if s.settings.Quota.Enforcement == quota.Warn {
		found.Severity = problem.Warning
	}
	return []problem.Problem{found}
}

// checkDefaults warns, once, that what topics inherit is not known.
func (s *session) checkDefaults(c *cluster) []problem.Problem {
	const title = "The cluster's defaults cannot be read"
	denied := c.snapshot.Defaults.Denied
	if denied == nil || !s.isFirst(title) {
		return nil
	}
	return []problem.Problem{problem.Warnf("", title, "What a topic does not set itself is taken from the platform's "+
		"defaults, so reservations may be wrong. %s", s.settings.MissingPermission(denied))}
}

// notChecked warns that a topic depends on values that are known only after apply.
func (s *session) notChecked(name types.String) []problem.Problem {
	if !s.settings.Quota.Enforced() && !s.settings.LimitUnknown {
		return nil
	}
	return []problem.Problem{problem.Warnf("name", "Storage limit is checked during apply",
		"%s depends on values that are not known yet. Its growth is checked before anything is sent for it.",
		called(name))}
}
