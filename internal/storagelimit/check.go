// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Pipelines may search for these titles.
const (
	titleStorage    = "Storage limit exceeded"
	titlePartitions = "Partition limit exceeded"
	titleUnbounded  = "Topic has no size limit"
)

const (
	howToOverride = "To apply anyway, set KAFKASTORAGE_ENFORCEMENT=warn."
	howToContinue = "If this plan also deletes or shrinks topics, apply that first.\n" + howToOverride +
		"\nTo destroy everything, run terraform destroy -refresh=false."
)

// cause identifies a finding about the whole plan, which gets one full message.
type cause int

const (
	totalExceeded cause = iota
	reservationsExceeded
	diskExceeded
	partitionsExceeded
	replicasExceeded
	totalExceededIncidentally
	diskExceededIncidentally
	allowanceUsed
	diskAtRisk
	diskAlmostFull
	replicasAtRisk
	noDataToCompare
	ratesAmbiguous
)

// Checker turns the state of a ledger into diagnostics. It is not safe for concurrent use.
type Checker struct {
	// AfterFirstWrite turns errors that depend on measurements into warnings. Sizes change all the time, and must not
	// stop an apply halfway.
	AfterFirstWrite bool

	ledger      *Ledger
	enforcement Enforcement
	reported    map[cause]string // the topic that each full message names
}

// NewChecker returns a checker that has reported nothing yet.
func NewChecker(ledger *Ledger, enforcement Enforcement) *Checker {
	return &Checker{ledger: ledger, enforcement: enforcement, reported: map[cause]string{}}
}

// Check is called after a change of the topic was added. Nothing tells which call of a plan is the last, so the call
// that crosses a limit reports it, even if the topic that grows is another one.
func (c *Checker) Check(topic string) []problem.Problem {
	if c.enforcement == Off {
		return nil
	}

	b := c.ledger.bookings[topic]
	if problems := slices.Concat(c.checkStorage(b), c.checkPartitions(b), c.checkReplicas(b)); len(problems) > 0 {
		return problems
	}
	return c.warnings(b)
}

func (c *Checker) checkStorage(b *booking) []problem.Problem {
	l := c.ledger
	switch {
	case !l.limit.Exists():
		return nil
	case b.unbounded:
		return c.reject(problem.Errorf(settingOf(b), titleUnbounded, "%s", describeUnbounded(l, b)), howToOverride)
	case c.AfterFirstWrite && b.reserved > b.current && l.exceedsEveryDisk(b.state) && !l.disks.fits():
		return c.reject(c.diskError(b), howToContinue) // no change in disk usage can make it fit
	case !l.fitsTotal():
		return c.rejectTotal(b)
	case c.reported[diskExceeded] != "" || l.disks.fits():
		return nil
	}
	return c.rejectMeasured(c.diskError(b), howToContinue)
}

func (c *Checker) diskError(b *booking) problem.Problem {
	grower, text := describeDisk(c.ledger, b, knownGrowth)
	c.reported[diskExceeded] = grower.topic.name
	return problem.Errorf(settingOf(b), titleStorage, "%s", text)
}

func (c *Checker) rejectTotal(b *booking) []problem.Problem {
	l := c.ledger
	why, reject := totalExceeded, c.rejectMeasured
	if c.AfterFirstWrite && b.reserved > b.current && l.limit.isExceededBy(&l.reserved) {
		why, reject = reservationsExceeded, c.reject
	}

	first := c.reported[why]
	if first == "" {
		grower := b
		if b.kind < estimatedGrowth {
			grower = l.largestGrower()
		}
		c.reported[why] = grower.topic.name
		return reject(problem.Errorf(settingOf(b), titleStorage, "%s", describeTotal(l, grower)), howToContinue)
	}

	if b.kind < estimatedGrowth {
		return nil
	}
	return onlyErrors(reject(problem.Errorf(settingOf(b), titleStorage,
		"Topic %q adds another %s. See the error about %q for the totals.",
		b.topic.name, readable(b.needs()), first), ""))
}

func (c *Checker) checkPartitions(b *booking) []problem.Problem {
	l := c.ledger
	if l.fitsPartitions(b) {
		return nil
	}
	return c.rejectPartitions(b, partitionsExceeded, describePartitions)
}

func (c *Checker) checkReplicas(b *booking) []problem.Problem {
	l := c.ledger
	if l.fitsReplicas(b) {
		return nil
	}
	return c.rejectPartitions(b, replicasExceeded, describeReplicas)
}

func (c *Checker) rejectPartitions(
	b *booking, why cause, describe func(*Ledger, *booking) string,
) []problem.Problem {
	if c.isFirst(why, b) {
		return c.reject(problem.Errorf("partitions", titlePartitions, "%s", describe(c.ledger, b)), howToContinue)
	}
	return onlyErrors(c.reject(problem.Errorf("partitions", titlePartitions,
		"Topic %q does not fit either. See the error about %q for the totals.", b.topic.name, c.reported[why]), ""))
}

func (c *Checker) isFirst(why cause, b *booking) bool {
	if c.reported[why] != "" {
		return false
	}
	c.reported[why] = b.topic.name
	return true
}

// reject applies the enforcement to an error. Only an error needs the footer, which says how to get past it.
func (c *Checker) reject(p problem.Problem, footer string) []problem.Problem {
	if c.enforcement == Warn {
		p.Severity = problem.Warning
	} else if footer != "" {
		p.Detail += "\n" + footer
	}
	return []problem.Problem{p}
}

func (c *Checker) rejectMeasured(p problem.Problem, footer string) []problem.Problem {
	if c.AfterFirstWrite {
		p.Severity, footer = problem.Warning, ""
	}
	return c.reject(p, footer)
}

// onlyErrors drops repeated warnings. Terraform shows one warning per title, which must be the one with the numbers.
func onlyErrors(problems []problem.Problem) []problem.Problem {
	return slices.DeleteFunc(problems, func(p problem.Problem) bool { return p.Severity != problem.Error })
}

// settingOf returns the setting that most likely makes a topic grow, for Terraform to point at.
func settingOf(b *booking) string {
	for _, key := range []string{
		topicconfig.RetentionBytes, topicconfig.LocalRetentionBytes, topicconfig.SegmentBytes,
		topicconfig.SegmentIndexBytes, topicconfig.CleanupPolicy, topicconfig.RemoteStorageEnable,
		topicconfig.LocalRetentionMs, topicconfig.RetentionMs,
	} {
		if value, isSet := b.state.Overrides[key]; isSet && value != b.topic.state.Overrides[key] {
			return key
		}
	}
	return "name"
}
