// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// excess is a limit that a plan exceeds. Its description only depends on the ledger, not on the order of the changes.
type excess struct {
	ledger *Ledger
	// on is the most critical of the limits.
	on     *constraint
	limits []*constraint
	// growers are the topics that add to it, the one that adds most first, and added is their sum.
	growers []*booking
	added   int64
	// isWorstCase is set if only the worst case is too much, which is then what the topics add.
	isWorstCase bool
}

// excessOf explains the most critical of some limits, of which one must not be within its limit.
func (l *Ledger) excessOf(limits []*constraint) excess {
	on, judged := mostCritical(limits)
	e := excess{ledger: l, on: on, limits: limits, added: l.addedTo(on), isWorstCase: judged == mayRunOut}
	if e.isWorstCase {
		e.added = saturating.Add(e.added, on.worst.value()-on.expected.value())
	}

	e.growers = l.ranked(func(b *booking) int64 {
		if own := b.demand.on(on); own.grows() || own.reason == declared {
			return max(e.addedBy(b), 1)
		}
		return e.addedBy(b)
	})
	return e
}

// growersOn returns the topics that add to any of some limits, the one that adds most first.
func (l *Ledger) growersOn(limits []*constraint) []*booking {
	return l.ranked(func(b *booking) (added int64) {
		for _, own := range b.demand {
			if (own.grows() || own.reason == declared) && slices.Contains(limits, own.on) {
				added = saturating.Add(added, max(own.added, 1))
			}
		}
		return added
	})
}

// addedBy includes what a higher declared rate adds.
func (e excess) addedBy(b *booking) int64 {
	own := b.demand.on(e.on)
	added := saturating.Add(own.added, e.ledger.raisedBy(b, e.on))
	if e.isWorstCase {
		return saturating.Add(added, own.uncertainty())
	}
	return added
}

// addedTo is what messages attribute to the plan. The verdict counts less, because it does not reject a higher rate.
func (l *Ledger) addedTo(on *constraint) int64 {
	return saturating.Add(on.added.value(), l.raisedOn(on))
}

func (l *Ledger) raisedOn(on *constraint) (bytes int64) {
	for _, b := range l.bookings {
		bytes = saturating.Add(bytes, l.raisedBy(b, on))
	}
	return bytes
}

// raisedBy is what a topic's higher declared rate puts on a constraint.
func (l *Ledger) raisedBy(b *booking, on *constraint) int64 {
	if !b.change.RaisesRate || !on.isStorage() {
		return 0
	}

	own := b.demand.on(on)
	return max(0, own.expected-own.added-l.undone(b).demand.on(on).expected)
}

// explain completes a problem with what is wrong, the fix, and the figures.
func (e excess) explain(found problem.Problem, seen coverage) problem.Problem {
	l := e.ledger
	var advice *remedy
	var segments string
	if seen == wholePlan {
		advice = l.remedyFor(e.on)
		segments = e.describeSegments(e.growers[0], advice)
	}

	found.Headline = e.describeCause()
	found.Detail = found.Headline + e.describeCircumstances() + segments + "\n" +
		e.describeFix(advice, seen, found.Severity) + "\n" + e.describeFigures()
	if e.on.judge() != exceeded {
		return found
	}

	found.Kind, found.Bypass = problem.LimitExceeded, howToOverride
	isAboutMany := len(e.growers) > 1 && advice.topic() == nil && e.on.excess() < e.added
	if isAboutMany {
		found.Detail += "\n  adding the most: " + l.topTopics(e.on, e.addedBy)
	} else if found.Severity == problem.Error {
		found.Detail += "\n  largest topics: " + cmp.Or(l.topTopics(e.on, e.on.heldBy), "none")
	}
	return found
}

// describeFix begins with what the plan frees, because a reader should apply that before giving anything up.
func (e excess) describeFix(advice *remedy, seen coverage, severity problem.Severity) string {
	switch unit := correctCapacityUnit(e.ledger); {
	case unit != "" && e.on.isStorage():
		return unit
	case seen == partOfApply && severity == problem.Error:
		return fmt.Sprintf("Plan again to see what fits, or %s.", e.ledger.howToMakeRoom(e.on))
	case seen == partOfApply:
		return fmt.Sprintf("To make room, %s.", e.ledger.howToMakeRoom(e.on))
	case advice == nil:
		return e.describeFreeing() + e.describeAmounts()
	}
	return e.describeFreeing() + e.describeShare(advice) + e.ledger.describeRemedy(advice, e.on) +
		e.describeReassignment(advice)
}

func (e excess) isReserved() bool { return e.on.kind == budgetBytes && !e.ledger.isMeasured() }

// excess is how far the expected size is above the limit.
func (c *constraint) excess() int64 { return -c.expected.leftOf(c.limit) }

// describeCause begins with the plan's total if several topics grow, and otherwise with the topic.
func (e excess) describeCause() string {
	l, on, b := e.ledger, e.on, e.growers[0]
	isAlone, total, above := len(e.growers) == 1, on.format(on.expected.value()), on.format(on.excess())
	with := "With this plan"
	if isAlone {
		with = fmt.Sprintf("With topic %q", b.topic.name)
	}

	switch {
	case on.kind == partitionCount:
		return fmt.Sprintf("%s, the topics would have %s partitions (without replicas), which is %s too many: "+
			"max_partitions is %s.", with, total, above, on.format(on.limit))
	case on.kind == replicaCount:
		return fmt.Sprintf("%s, %s would have %s replicas, which is %s too many: max_replicas_per_broker is %s.",
			with, on, total, above, on.format(on.limit))
	case e.isReserved() && isAlone:
		return describeReserved(l, b, e.addedBy(b))
	case e.isReserved():
		return fmt.Sprintf("%s, the topics need %s, which is %s above the limit.",
			with, rowSize(on.expected.exact()), above)
	case isAlone:
		return fmt.Sprintf("Topic %q%s would fill %s to %s. The limit is %s.",
			b.topic.name, describeRate(l, b), on.name(), on.describeFill(&on.expected), on.describeLimit())
	}
	return fmt.Sprintf("This plan would fill %s to %s, which is %s above the limit of %s.",
		on.name(), on.describeFill(&on.expected), above, on.describeLimit())
}

// describeCircumstances has the sentences that follow the cause, if any.
func (e excess) describeCircumstances() string {
	if !e.on.isStorage() {
		return ""
	}

	l := e.ledger
	text := e.describeRepeatedKeys()
	switch {
	case !e.isReserved():
		return text + describePurge(l, e.on, &e.on.expected) + describeOtherFiles(e.on)
	case len(e.growers) == 1:
		return text + describeCompactedReservation(l, e.growers[0])
	}
	return text
}

// describeRepeatedKeys says so if the excess rests on the rates of topics of which compaction may keep far less.
func (e excess) describeRepeatedKeys() string {
	var compacted []*booking
	var added int64
	for _, b := range e.growers {
		bounds := e.ledger.cluster.BoundsOf(b.state)
		if bounds.Compacts && !bounds.CompactsOnly && describeRate(e.ledger, b) != "" {
			compacted, added = append(compacted, b), saturating.Add(added, e.addedBy(b))
		}
	}

	switch {
	case len(compacted) == 0 || added < min(e.on.excess(), e.added):
		return ""
	case len(compacted) == 1:
		return fmt.Sprintf(" The plan counts compacted %s as if no key repeated.", nameTopics(compacted))
	}
	return fmt.Sprintf(" The plan counts %d compacted topics as if no key repeated.", len(compacted))
}

func (e excess) describeFigures() string {
	switch l := e.ledger; {
	case !e.on.isStorage():
		return fmt.Sprintf("\n  this plan adds %s   (%s)", e.on.format(e.added), l.describeCounted())
	case e.isReserved():
		return "\n" + reservedTable(l)
	default:
		return describeEstimates(l) + "\n" + l.figures(e.on)
	}
}

// describeCounted lets a reader tell whether Terraform had planned every change when the message was written.
func (l *Ledger) describeCounted() string {
	var topics int64
	for _, b := range l.bookings {
		if len(b.change.States) > 0 || b.change.RaisesRate {
			topics++
		}
	}
	return units.Count(topics, "changed topic") + " counted"
}
