// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
)

// limitGroups returns the constraints that share an error.
func (l *Ledger) limitGroups() [][]*constraint {
	return [][]*constraint{{l.partitions}, l.replicas.all, l.storage}
}

// remedyFor returns the fix for one constraint that the settings do not accept, or nil.
//
// A plan can have an error for each group of limits. Their fixes must pass together, and never name two values for one
// setting. Each is therefore searched with the earlier ones booked, and only the first may change partitions or
// undo changes. If that leaves an error without a fix, all of them get one that does either.
func (l *Ledger) remedyFor(on *constraint) *remedy {
	groups := slices.DeleteFunc(l.limitGroups(), l.settings.accepts)
	own := slices.IndexFunc(groups, func(limits []*constraint) bool { return slices.Contains(limits, on) })

	remedies := l.remediesInTurn(groups)
	lacking := slices.Index(remedies, nil)
	if len(groups) == 1 || lacking < 0 {
		return remedies[own]
	}

	joint := search{ledger: l, limits: slices.Concat(groups...), dials: []dial{partitionDial}}
	return cmp.Or(l.excessOf(groups[lacking]).gentlestRemedy(joint), remedies[own])
}

// remediesInTurn has an element for each of some exceeded groups.
func (l *Ledger) remediesInTurn(groups [][]*constraint) []*remedy {
	remedies := make([]*remedy, len(groups))
	var last *remedy
	for i, limits := range groups {
		if l.settings.accepts(limits) {
			remedies[i] = last
			continue
		}

		s := search{ledger: l, limits: limits, dials: allDials}
		if last != nil {
			s.dials, s.followsRemedy = []dial{segmentDial, timeDial, sizeDial}, true
		}
		for j, others := range groups {
			if j != i && !l.settings.accepts(others) {
				s.ignored = append(s.ignored, others...)
			}
		}

		if remedies[i] = l.excessOf(limits).gentlestRemedy(s); remedies[i] != nil {
			last = remedies[i]
			defer l.try(last.edits...)()
		}
	}
	return remedies
}

// fraction is given by its divisor.
type fraction int64

const (
	half    fraction = 2
	quarter fraction = 4
)

func (f fraction) of(amount int64) int64 { return amount / int64(f) }

// gentlestRemedy tries the remedies in the order that the reference describes. It returns nil if none passes.
func (e excess) gentlestRemedy(s search) *remedy {
	s.acceptsWarning = true
	one := e.singleOut(s)
	if one.topic != nil && e.fitsInTwoSteps(one.topic) {
		return &remedy{action: lowerRetentionFirst, topics: []*booking{one.topic}}
	}

	if found := e.keeping(half, one); found != nil && !e.hasEqual(one.topic) {
		return found
	}
	if found := e.capAll(s); found != nil {
		return found
	}
	if found := e.keeping(quarter, one); found != nil {
		return found
	}

	if one.topic != nil && e.isMostOfPlan(e.addedBy(one.topic)) {
		if found := e.offer(one, func(option) bool { return true }); found != nil {
			return found
		}
	}
	return e.undo(s)
}

// single is the largest topic without which the plan would fit, and its options.
type single struct {
	topic *booking // nil if there is none
	// careful options also pass without a warning.
	careful, lenient []option
}

func (e excess) singleOut(s search) single {
	l := e.ledger
	i := slices.IndexFunc(e.growers, func(b *booking) bool {
		defer l.try(l.undone(b))()
		return l.settings.accepts(s.limits)
	})
	if i < 0 {
		return single{}
	}

	careful, b := s, e.growers[i]
	careful.acceptsWarning = !e.on.isStorage()
	return single{topic: b, careful: careful.options(b), lenient: s.options(b)}
}

// hasEqual reports whether another topic adds exactly as much, as the topics of one for_each do.
func (e excess) hasEqual(b *booking) bool {
	return slices.ContainsFunc(e.growers, func(other *booking) bool {
		return other != b && e.addedBy(other) == e.addedBy(b)
	})
}

// keeping offers the options that leave a topic a share of its growth, and of the value that it has asked for.
func (e excess) keeping(kept fraction, one single) *remedy {
	return e.offer(one, func(o option) bool {
		first := o.assignments[0]
		keepsValue := first.keeps(kept) || e.isMostOfPlan(e.addedBy(one.topic))
		return first.dial.costsNothing() || keepsValue && e.isFair(kept, o.edits...)
	})
}

// keeps reports whether a value is at least a share of the planned one. A first size limit takes nothing from an amount
// that the plan has asked for.
func (a assignment) keeps(share fraction) bool {
	return a.value >= share.of(a.planned) || a.dial == sizeDial && a.planned == noLimit
}

// offer names the acceptable options of a topic, and prefers the careful ones.
func (e excess) offer(one single, isAcceptable func(option) bool) *remedy {
	for _, options := range [][]option{one.careful, one.lenient} {
		options = slices.DeleteFunc(slices.Clone(options), func(o option) bool { return !isAcceptable(o) })
		if len(options) > 0 {
			return offering(one.topic, options)
		}
	}
	return nil
}

func (e excess) isMostOfPlan(added int64) bool {
	return len(e.growers) == 1 || added > half.of(e.added)
}

// isFair reports whether the edited topics keep a share of what the plan adds to them. If they are most of the plan,
// it is enough that they keep a quarter, or as much as the largest other topic gets.
func (e excess) isFair(kept fraction, edits ...*booking) bool {
	var before, after, largestOther int64
	isEdited := map[*topic]bool{}
	for _, edit := range edits {
		isEdited[edit.topic] = true
		before = saturating.Add(before, e.addedBy(e.ledger.bookings[edit.topic.name]))
		after = saturating.Add(after, e.addedBy(edit))
	}
	if i := slices.IndexFunc(e.growers, func(b *booking) bool { return !isEdited[b.topic] }); i >= 0 {
		largestOther = e.addedBy(e.growers[i])
	}

	return after >= kept.of(before) || e.isMostOfPlan(before) && after >= min(quarter.of(before), largestOther)
}

// undo takes back one change on all existing topics that have it, or else the changes of all existing topics. A plan
// that only raises declared rates describes traffic that exists anyway, so undoing it would free nothing.
func (e excess) undo(s search) *remedy {
	l := e.ledger
	changed := slices.DeleteFunc(l.growersOn(s.limits), func(b *booking) bool { return describeChanges(b) == "" })
	if len(changed) == 0 || e.on.judge() != exceeded || s.followsRemedy {
		return nil
	}

	for _, group := range append(groupBy(changed, describeChanges), changed) {
		found := &remedy{action: undoChanges, topics: group}
		for _, b := range group {
			found.edits = append(found.edits, l.undone(b))
		}
		if s.withoutMargin().passes(found.edits...) {
			return found
		}
	}
	return nil
}
