// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
)

// Certainty is how well the growth of a topic is known.
type Certainty int

// The certainties.
const (
	// NotChecked growth can be any amount.
	NotChecked Certainty = iota
	// Guessed growth is bounded by the settings, but the write rate is unknown.
	Guessed
	// Computed growth follows from a write rate, or from settings under which the topic cannot grow.
	Computed
	// ByReservation is the growth of a reservation. The topic can also grow within it.
	ByReservation
)

// Obstacle is the reason why something was not checked.
type Obstacle int

// The obstacles.
const (
	NotReached Obstacle = iota // planning stopped before the check
	UnknownProvider
	UnknownValues
	MissingTopic // a tiered storage resource names a topic that nothing has planned
	NoLimit
	EnforcementOff
	DisksDenied
	DisksUnreadable
	NoDisks // the platform has none, so only size limits count
	NotCovered
	NoSizeLimit
	UnknownRate
	UnknownKeys // the size of a compacted topic depends on them
)

// TopicGrowth is what a plan adds with one topic, over all replicas that count. The zero value was not checked.
type TopicGrowth struct {
	Certainty Certainty
	// Obstacle explains [NotChecked].
	Obstacle Obstacle
	// Bytes is negative for a saving.
	Bytes int64
	// CannotGrow is set if the settings rule out growth at any write rate.
	CannotGrow bool
}

// NoGrowth is the growth of a topic whose settings have been found to need no more storage than before.
func NoGrowth() TopicGrowth { return TopicGrowth{Certainty: Computed, CannotGrow: true} }

// growthOf describes a topic whose settled size changes by some bytes. noDisks is why there are no measurements.
func (l *Ledger) growthOf(b *booking, o Outcome, bytes int64, noDisks Obstacle) TopicGrowth {
	t, growth := b.topic, NoGrowth()
	switch {
	case o.State == nil && !o.IsDeleted:
		return TopicGrowth{}
	case o.State != nil:
		change := Proposal{
			Topic: t.name, States: []plan.State{*o.State},
			Replaces: o.IsDeleted, RaisesRate: b.change.DeclaredRate > o.priorRate(b),
		}
		if bytes > 0 || change.MayGrow(l.cluster) {
			growth = l.certaintyOf(b, *o.State, noDisks)
		}
	}

	growth.Bytes = bytes
	if bytes >= 0 && !growth.CannotGrow { // as in messages, growth counts with its peak
		growth.Bytes = max(bytes, l.addedBy(b))
	}
	return growth
}

// certaintyOf says what is known about the size of a topic that may grow.
func (l *Ledger) certaintyOf(b *booking, state plan.State, noDisks Obstacle) TopicGrowth {
	t, after := b.topic, l.cluster.BoundsOf(state)
	p := t.project(after, b.change.DeclaredRate)
	isReserved := !l.isMeasured() && l.cluster.Counts(t.name) && reserve(l.cluster, state) != reservation.Unbounded
	isDeclared := l.projects() && !t.exists && p.isKnown

	switch {
	case !l.covers(t.name) && len(l.disks.visible()) == 0:
		return TopicGrowth{Obstacle: NotCovered}
	case l.projects() && t.exists && after.CompactsOnly && !t.Bounds.CompactsOnly:
		return TopicGrowth{Obstacle: UnknownKeys}
	case isReserved:
		return TopicGrowth{Certainty: ByReservation}
	case l.measurements == nil && !isDeclared:
		return TopicGrowth{Obstacle: noDisks}
	case b.unbounded:
		return TopicGrowth{Obstacle: NoSizeLimit}
	case p.isKnown:
		return TopicGrowth{Certainty: Computed}
	case after.HasSizeLimit(), t.exists && !after.RetainsMoreThan(t.Bounds):
		return TopicGrowth{Certainty: Guessed}
	}
	return TopicGrowth{Obstacle: UnknownRate}
}

// addedBy is the growth that the verdict counts for a topic.
func (l *Ledger) addedBy(b *booking) (bytes int64) {
	if l.covers(b.topic.name) {
		return b.total.added
	}

	for _, own := range b.demand {
		if own.on.kind == diskBytes {
			bytes = saturating.Add(bytes, own.added)
		}
	}
	return bytes
}
