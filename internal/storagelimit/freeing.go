// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import "github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"

// What a plan frees never counts for its verdict. Applying that first deletes records, so a message only mentions it if
// the rest of the plan is then expected to fit.

// OffsetReader returns the offsets of some topics, in which Recent is the first record that is younger than a time.
type OffsetReader func(ageMsByTopic map[string]int64) measurement.Logs

// measureSavings finds out which records the topics with a shorter retention keep.
func (l *Ledger) measureSavings(read OffsetReader) {
	if read == nil || l.measurements == nil || l.kept != nil {
		return
	}

	ages := map[string]int64{}
	for name, b := range l.bookings {
		if len(b.change.States) == 0 {
			continue
		}
		if ms, isShorter := ShorterRetentionMs(l.cluster, name, b.finalState()); isShorter {
			ages[name] = ms
		}
	}
	l.kept = read(ages)
}

// freeing returns the topics that make room on the constraint, the largest first.
func (e excess) freeing() (deleted, shrunk []*booking) {
	l := e.ledger
	holders := func(frees func(*booking) bool) []*booking {
		return l.ranked(func(b *booking) int64 {
			if !b.topic.exists || !frees(b) || b.demand.on(e.on).grows() {
				return 0
			}
			return e.on.heldBy(b)
		})
	}

	deleted = holders(func(b *booking) bool { return b.change.Deletes })
	shrunk = holders(func(b *booking) bool {
		return e.on.isStorage() && !b.change.Deletes && l.shrinks(b) && e.countsLessAfterwards(b)
	})
	return deleted, shrunk
}

// shrinks reports whether the planned settings of an existing topic allow less than its current ones.
func (l *Ledger) shrinks(b *booking) bool {
	if len(b.change.States) == 0 {
		return false
	}

	before, after := b.topic.Bounds, l.cluster.BoundsOf(b.finalState())
	return after.Replicas < before.Replicas || before.RetainsMoreThan(after)
}

// countsLessAfterwards reports whether applying a topic's change frees at least 1% of what it holds on the constraint.
// A shorter retention frees nothing of a reservation, except for what a full topic gets between two retention checks.
func (e excess) countsLessAfterwards(b *booking) bool {
	freed := -e.shiftsOf([]*booking{b})[e.on].after.value()
	return freed > 0 && freed >= percentOf(e.on.heldBy(b), 1)
}

// shiftsOf counts some topics as in a report's column Afterwards. The others count as in the verdict, as they will in
// the next plan.
func (e excess) shiftsOf(topics []*booking) shifts {
	l, moved := e.ledger, shifts{}
	for _, on := range e.limits {
		moved[on] = &shift{}
	}

	for _, b := range topics {
		outcome := Outcome{IsDeleted: true}
		if !b.change.Deletes {
			outcome = Outcome{State: new(b.finalState()), Offsets: l.kept[b.topic.name]}
		}
		l.bookOutcome(moved, b, outcome)
	}
	return moved
}

// fitsOnceFreed reports whether the limits hold once the changes of some topics are applied.
func (e excess) fitsOnceFreed(topics []*booking) bool {
	for on, by := range e.shiftsOf(topics) {
		if on.judge() != withinLimit && by.after.exceeds(on.expected.leftOf(on.limit)) {
			return false
		}
	}
	return true
}

// fitsInTwoSteps reports whether a change adds replicas and also lowers the retention of stored records, and is only
// too large because the new replicas would copy those.
func (e excess) fitsInTwoSteps(b *booking) bool {
	t, after := b.topic, e.ledger.cluster.BoundsOf(b.state)
	keepsLess := t.Bounds.RetentionMs.Exceeds(after.RetentionMs) ||
		t.Bounds.RetentionBytes.Exceeds(after.RetentionBytes)
	copiesRecords := t.exists && t.Stored.ReplicaBytes > 0 && after.Replicas > t.Bounds.Replicas
	isAboutSize := e.ledger.projects() && e.on.isStorage() && !e.isWorstCase
	return isAboutSize && copiesRecords && keepsLess && e.fitsOnceFreed([]*booking{b})
}
