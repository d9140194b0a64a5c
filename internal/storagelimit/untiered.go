// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Deleting a tiered storage resource makes the brokers keep all of the topic's records. No call says whether the topic
// is deleted next, as it is by terraform destroy, so this growth is added up beside the verdict and is only a warning.

// withoutTiering returns the booking of a topic after its tiered storage resource is deleted, or nil.
func (l *Ledger) withoutTiering(b *booking) *booking {
	change := b.change
	if change.EndsTiering == nil || change.Deletes || change.Replaces {
		return nil
	}

	change.States, change.EndsTiering = []plan.State{l.cluster.With(b.finalState(), *change.EndsTiering)}, nil
	return l.evaluate(b.topic, change)
}

// finalState is the topic with the changes of both its resources.
func (b *booking) finalState() plan.State {
	if states := b.change.States; len(states) > 0 {
		return states[len(states)-1]
	}
	return b.topic.state
}

// untieredOn is what the end of a topic's tiering adds to a constraint. A guess adds nothing, because a destroy does
// not show the declared rates.
func (b *booking) untieredOn(on *constraint) int64 {
	if b.untiered == nil || !b.untiered.demand.on(on).grows() {
		return 0
	}
	if b.untiered.isEstimate && b.untiered.known.certainty != ByReservation {
		return 0
	}
	return max(0, b.untiered.demand.on(on).expected-b.demand.on(on).expected)
}

// bookUntiered adds that growth to the constraints, or removes it if sign is -1.
func (b *booking) bookUntiered(sign int64) {
	if b.untiered == nil {
		return
	}
	for _, own := range b.untiered.demand {
		own.on.untiered.add(sign * b.untieredOn(own.on))
	}
}

// CheckRemoval is called after the deletion of a topic's tiered storage resource was added.
func (c Checker) CheckRemoval(topic string) []problem.Problem {
	b := c.Ledger.bookings[topic]
	if b.untiered == nil {
		return nil
	}
	return append(warnUnknownGrowth(c.Ledger, b.untiered), c.CheckUntiered()...)
}

// CheckUntiered warns, once, if the plan so far exceeds a limit together with the growth of untiered topics. Any change
// can cause that, not only such a deletion.
func (c Checker) CheckUntiered() []problem.Problem {
	l := c.Ledger
	over := slices.DeleteFunc(slices.Clone(l.storage), func(on *constraint) bool {
		return on.isHidden || !on.untiered.exceeds(max(0, on.bytesUntil(on.limit)))
	})
	found := problem.Problem{Severity: problem.Warning, Title: "Topic may not fit without tiered storage"}
	if len(over) == 0 || !c.Repeats.Claim(c.Subject, found.Shared()) {
		return nil
	}

	on := slices.MinFunc(over, func(a, b *constraint) int { return cmp.Compare(a.untieredRoom(), b.untieredRoom()) })
	var filled total
	filled.add(on.expected.value())
	filled.add(on.untiered.value())

	found.Detail = fmt.Sprintf("Without tiered storage, the brokers keep all records of %s, which could fill %s to "+
		"at least %s. The limit is %s.\n"+
		"That figure may not count a lower retention in the same run, and does not apply if the run also deletes the "+
		"topic itself. For an exact check, keep the kafkastorage_topic_tiered_storage resource, apply any "+
		"planned cut of the retention first, and then set enabled = false. If the topic does not fit, add storage.",
		nameTopics(l.ranked(func(b *booking) int64 { return b.untieredOn(on) })), on.name(),
		on.describeFill(&filled), on.describeLimit())
	return []problem.Problem{found}
}

func (c *constraint) untieredRoom() int64 { return c.untiered.leftOf(c.expected.leftOf(c.limit)) }
