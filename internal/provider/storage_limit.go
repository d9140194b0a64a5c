// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"
	"strings"
	"sync"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// storageLimiter checks all planned changes of one process against storage_quota.
type storageLimiter struct {
	session *session

	mu       sync.Mutex
	accounts *accounts
}

// The way of the storage limit: what the provider block sets is quota.Settings, the quota.Limit follows from it, the
// ledger adds up what the calls of this process plan, and plan.CheckLimit words each verdict.

// accounts is what growth is checked against: what topics reserve, or what is on the brokers' disks.
type accounts struct {
	*plan.Cluster
	limit  quota.Limit
	ledger *quota.Ledger
}

// checkTopic books the most that the topic may take up on the way, and words the verdict.
func (l *storageLimiter) checkTopic(ctx context.Context, c *cluster, change plan.Change) []problem.Problem {
	name, isEnforced := change.After.Name, l.session.settings.Quota.Enforced()
	switch {
	case c.Counts(name) && l.session.settings.LimitUnknown:
		return l.deferToApply(types.StringValue(name))
	case c.Counts(name):
	case isEnforced:
		return c.CheckCovered(name)
	default:
		return nil
	}
	withTopic, _ := c.States(name, &change, l.session.plannedSoFar(name).tiers)
	verdict, problems := l.book(ctx, c, name, withTopic)
	if change.Before == nil && verdict.Peak != nil && isEnforced {
		problems = append(problems, c.CheckReplaced(verdict, l.session.settings.Quota.Limit())...)
	}
	return append(problems, l.checkDefaults(c)...)
}

// book adds the growth of a topic to the ledger, and words the verdict: the most that it takes up in one of the states
// that it can be in while the plan is applied. Growth that cannot be checked is refused. Sizes on the disks are read at
// the first growth.
func (l *storageLimiter) book(
	ctx context.Context,
	c *cluster,
	name string,
	states []plan.State,
) (quota.Verdict, []problem.Problem) {
	isMeasured, enforcement := l.session.settings.Quota.Accounting == quota.Measured, l.enforcement()
	if isMeasured && (enforcement == quota.Off || !c.Grows(name, states)) {
		return quota.Verdict{}, nil
	}
	accounts, problems := l.openAccounts(ctx, c)
	if accounts == nil {
		return quota.Verdict{}, problems
	}
	verdict, planned := accounts.book(name, states)
	logBooked(ctx, verdict, accounts.limit)
	if !isMeasured && l.session.settings.Quota.Enforced() && verdict.Grows() {
		problems = l.checkView(ctx, c, enforcement)
	}
	if !hasError(problems) {
		problems = append(problems, accounts.CheckLimit(verdict, accounts.limit, enforcement, planned)...)
	}
	if verdict.Grows() && l.session.settings.Quota.Enforced() && !l.session.applies() &&
		l.session.reporter.isFirst("the limit itself") {
		problems = append(problems, l.checkWorth(ctx, accounts)...)
	}
	return verdict, problems
}

// checkWorth warns, once, where the disks fill up whatever the limit refuses.
func (l *storageLimiter) checkWorth(ctx context.Context, a *accounts) []problem.Problem {
	var problems []problem.Problem
	if a.limit.Accounting == quota.Measured {
		problems = a.CheckTrend(a.limit)
	}
	if !l.session.settings.Quota.HasCapacity() {
		return problems
	}
	disks, err := l.session.client.Disks(ctx)
	if err != nil {
		return problems // who may not see the disks is not told about them
	}
	return append(problems, a.CheckCapacity(l.session.settings.Quota.Limit(), disks)...)
}

// enforcement is what happens beyond the limit. Sizes on the disks change all the time, so once this process has
// written, they only warn: an apply would stop half-way.
func (l *storageLimiter) enforcement() quota.Enforcement {
	settings := l.session.settings.Quota
	if settings.Accounting == quota.Measured && settings.Enforcement == quota.Error && l.session.reporter.hasChanged() {
		return quota.Warn
	}
	return settings.Enforcement
}

// enforcementOf is what happens to the planned topics of a data source. Of the two ways to weaken it only the
// environment's counts here. Measured sizes refuse nothing once this process has written.
func (l *storageLimiter) enforcementOf(enforce bool) quota.Enforcement {
	switch {
	case !enforce, l.session.settings.Quota.Accounting == quota.Measured && l.session.reporter.hasChanged():
		return quota.Off
	case l.session.settings.EnforcementSource == providerconfig.FromEnvironment:
		return l.session.settings.Quota.Enforcement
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
func (l *storageLimiter) openAccounts(ctx context.Context, c *cluster) (*accounts, []problem.Problem) {
	l.mu.Lock()
	opened := l.accounts
	l.mu.Unlock()
	if opened != nil {
		return opened, nil
	}
	settings := l.session.settings.Quota
	opened = &accounts{Cluster: &c.Cluster, limit: settings.Limit()}
	var problems []problem.Problem
	if settings.Accounting == quota.Measured {
		disks, err := l.session.client.Disks(ctx)
		problems = l.session.reporter.shortenRepeats(l.checkDisks(disks, err))
		if err != nil || !settings.CanMeasure(disks) {
			return nil, problems
		}
		opened.Cluster, opened.limit = c.Measure(disks, l.session.client.Offsets(ctx), settings)
	}
	opened.ledger = quota.NewLedger(opened.limit, opened.Live())
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.accounts == nil {
		l.accounts = opened
	}
	return l.accounts, problems
}

// checkView reports that totals leave topics out: as an error for each topic, or as one warning.
func (l *storageLimiter) checkView(ctx context.Context, c *cluster, enforcement quota.Enforcement) []problem.Problem {
	seesAll, err := l.session.client.SeesAll(ctx, c.TopicPrefix)
	if err != nil {
		return l.session.reporter.connectionFailure(err)
	}
	return l.session.reporter.shortenRepeats(c.CheckView(seesAll, c.snapshot.Unreadable, enforcement))
}

const titleNoDisks = "Disk usage cannot be read"

// checkDisks reports that the brokers' disks cannot be the limit, or not all of them.
func (l *storageLimiter) checkDisks(disks quota.Disks, err error) []problem.Problem {
	found := problem.Problem{Title: titleNoDisks}
	switch {
	case err == nil && !l.session.settings.Quota.CanMeasure(disks):
		found.Detail = "Set capacity_bytes in storage_quota to the size of all disks together: brokers report " +
			"it from Kafka 3.3 on, and these are older."
	case err == nil && len(disks.Silent) > 0:
		return []problem.Problem{problem.Warnf("", "Some brokers do not answer",
			"The storage limit is checked without the disks of these brokers: %s.",
			strings.ReplaceAll(strings.Trim(fmt.Sprint(disks.Silent), "[]"), " ", ", "))}
	case err == nil:
		return nil
	case kafka.IsAuthorization(err):
		found.Detail = "The storage limit is compared with the brokers' disks. " + l.session.settings.MissingPermission(
			err,
		)
	default:
		found.Detail = connectionProblem(err, l.session.settings).Detail
	}
	if l.session.settings.Platform == reservation.ApsaraMQ {
		found.Title, found.Severity = "Storage limit is not checked", problem.Warning
		found.Detail = "This cluster does not report how full its disks are, so any growth passes.\n" + found.Detail
	} else if l.enforcement() != quota.Error {
		found.Severity = problem.Warning
	}
	return []problem.Problem{found}
}

// checkCounts refuses a topic that leaves counts to a cluster which does not show its defaults: apply would know no
// more.
func (l *storageLimiter) checkCounts(c *cluster, topic string) []problem.Problem {
	if !l.session.settings.Quota.Enforced() || !c.Counts(topic) {
		return nil
	}
	found := problem.Errorf("name", "Storage limit cannot be checked",
		"%q: set partitions and replication_factor. The cluster's defaults cannot be read without a right. %s",
		topic, c.Login.Grant(problem.Cluster, "DescribeConfigs"))
	if l.session.settings.Quota.Enforcement == quota.Warn {
		found.Severity = problem.Warning
	}
	return []problem.Problem{found}
}

// checkDefaults warns, once, that what topics inherit is not known.
func (l *storageLimiter) checkDefaults(c *cluster) []problem.Problem {
	const title = "The cluster's defaults cannot be read"
	denied := c.snapshot.Defaults.Denied
	if denied == nil || !l.session.reporter.isFirst(title) {
		return nil
	}
	return []problem.Problem{problem.Warnf("", title, "What a topic does not set itself is taken from the platform's "+
		"defaults, so reservations may be wrong. %s", l.session.settings.MissingPermission(denied))}
}

// deferToApply warns that a topic depends on values that are known only after apply.
func (l *storageLimiter) deferToApply(name types.String) []problem.Problem {
	if !l.session.settings.Quota.Enforced() && !l.session.settings.LimitUnknown {
		return nil
	}
	return []problem.Problem{problem.Warnf("name", "Storage limit is checked during apply",
		"%s depends on values that are not known yet. Its growth is checked before anything is sent for it.",
		called(name))}
}
