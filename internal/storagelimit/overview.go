// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
)

// Overview is what a report shows of a ledger.
type Overview struct {
	// IsEnforced is set if a limit is checked, and IsExceeded if the plan does not fit within one.
	IsEnforced, IsExceeded bool
	// Fills are the budget and the disks, the one that decides first.
	Fills []Fill
	// Topics has the growth of those whose settings change, by name.
	Topics map[string]TopicGrowth
	Gaps   []Gap
}

// Fill is the budget or a disk, in bytes.
type Fill struct {
	IsBudget bool
	Broker   int64
	Path     string // empty unless the broker has several log directories

	Size, Limit                           int64
	Now, WithoutPlan, WithPlan, WorstCase int64
	// IsOpenEnded is set if there is no worst case, because a topic of the plan may grow by any amount.
	IsOpenEnded bool
	// IsScaled is set if the limit assumes that the disk grows to its share of capacity_bytes.
	IsScaled bool
}

// Certainty is how well the growth of a topic is known.
type Certainty int

// The certainties.
const (
	// Computed growth follows from a rate or a reservation.
	Computed Certainty = iota
	// Guessed growth is that of an average topic, within a size limit.
	Guessed
	// OpenEnded growth has neither a rate nor a size limit.
	OpenEnded
	// NotCounted growth is outside every limit.
	NotCounted
)

// TopicGrowth is what a plan adds with one topic, over all replicas that count.
type TopicGrowth struct {
	Bytes     int64
	Certainty Certainty
}

// Overview sums up the changes that were added.
func (l *Ledger) Overview() Overview {
	_, status := mostCritical(slices.Concat(l.storage, l.replicas.all, []*constraint{l.partitions}))
	o := Overview{
		IsEnforced: l.settings.Enforced(), IsExceeded: status == exceeded, Gaps: l.gaps,
		Topics: map[string]TopicGrowth{},
	}

	isOpenEnded := map[*constraint]bool{}
	for name, b := range l.bookings {
		if len(b.change.States) == 0 {
			continue
		}

		o.Topics[name] = l.growthOf(b)
		for _, own := range b.demand {
			isOpenEnded[own.on] = isOpenEnded[own.on] || o.Topics[name].Certainty == OpenEnded
		}
	}

	storage := slices.DeleteFunc(slices.Clone(l.storage), func(c *constraint) bool { return c.isHidden })
	slices.SortStableFunc(storage, func(a, b *constraint) int {
		return cmp.Compare(b.pressure(), a.pressure())
	})
	if on, status := mostCritical(storage); status == exceeded { // a fuller disk may be one that the plan leaves alone
		i := slices.Index(storage, on)
		storage = slices.Insert(slices.Delete(storage, i, i+1), 0, on)
	}

	for _, on := range storage {
		o.Fills = append(o.Fills, l.fillOf(on, isOpenEnded[on]))
	}
	return o
}

// pressure is the expected size in millionths of the limit.
func (c *constraint) pressure() int64 {
	return saturating.MulDiv(c.expected.value(), 1e6, max(c.limit, 1))
}

func (l *Ledger) fillOf(on *constraint, isOpenEnded bool) Fill {
	fill := Fill{
		IsBudget: on.kind == budgetBytes, Broker: on.broker, Path: on.path,
		Size: on.size, Limit: on.limit, IsScaled: on.isScaled(), IsOpenEnded: isOpenEnded,
		Now: on.used, WithoutPlan: on.withoutPlan(), WithPlan: on.expected.value(), WorstCase: on.worst.value(),
	}
	if fill.IsBudget {
		fill.Now = l.current.value()
	}
	return fill
}

func (l *Ledger) growthOf(b *booking) TopicGrowth {
	growth := TopicGrowth{Bytes: max(b.total.added, b.deferred())}
	isCovered := l.covers(b.topic.name)
	for _, own := range b.demand {
		if !isCovered && own.on.kind == diskBytes {
			growth.Bytes = saturating.Add(growth.Bytes, own.added)
		}
	}

	isGuess := b.isEstimate && b.reserved == 0
	switch {
	case !isCovered && len(l.disks.all) == 0:
		growth.Certainty = NotCounted
	case b.unbounded, warnUnknownGrowth(l, b) != nil, isGuess && !l.cluster.BoundsOf(b.state).HasSizeLimit():
		growth.Certainty = OpenEnded
	case isGuess:
		growth.Certainty = Guessed
	}
	return growth
}
