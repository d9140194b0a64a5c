// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// capAll finds one upper bound for the topics that grow. If two or three of them dwarf the rest, it first tries to
// leave the rest alone.
func (e excess) capAll(s search) *remedy {
	all := e.ledger.growersOn(s.limits)
	if len(all) < 2 {
		return nil
	}

	if largest := e.dwarfingTheRest(); largest != nil {
		if found := e.capOn(s, largest, false); found != nil {
			return found
		}
	}
	return e.capOn(s, all, true)
}

// dwarfingTheRest returns the three or two largest topics, if each adds more than twice as much as all smaller ones.
func (e excess) dwarfingTheRest() (largest []*booking) {
	rest := e.added
	for i, b := range e.growers[:min(3, max(0, len(e.growers)-1))] {
		if rest -= e.addedBy(b); i > 0 && half.of(e.addedBy(b)) > rest {
			largest = e.growers[:i+1]
		}
	}
	return largest
}

// capOn tries each dial on some topics. A cap is at least modest, or a quarter of the highest planned value.
func (e excess) capOn(s search, topics []*booking, areAll bool) *remedy {
	for _, d := range s.dials {
		positions, highest := e.ledger.positionsToCap(d, topics)
		if highest == 0 {
			continue
		}

		bound, ok := s.highestBound(positions, min(d.modest(), quarter.of(highest)))
		isTaken := slices.ContainsFunc(positions, func(p position) bool { return p.takes(bound.value) })
		if ok && isTaken && (d.costsNothing() || e.isFair(half, bound.edits...)) {
			found := s.capAt(bound, positions)
			found.areAll = areAll && (d != segmentDial || len(positions) == len(topics)) // others have segments too
			return found
		}
	}
	return nil
}

// positionsToCap returns the topics that have a dial, and the highest value that the plan raises one of them to.
func (l *Ledger) positionsToCap(d dial, topics []*booking) (positions []position, highest int64) {
	for _, b := range topics {
		p, ok := l.positionOn(d, b)
		if !ok {
			continue
		}

		if d == sizeDial && p.planned == noLimit { // a cap lowers size limits, but introduces none
			p.today = noLimit
		}
		if p.planned > p.today {
			highest = max(highest, p.most+1)
		}
		positions = append(positions, p)
	}
	return positions, highest
}

// capAt sorts topics by what a bound means for them, the deepest cut first. Those that have more today must not get the
// value, because they would lose records.
func (s search) capAt(bound upperBound, positions []position) *remedy {
	r := &remedy{action: capTopics}
	r.hasTiered = slices.ContainsFunc(positions, func(p position) bool { return isLocal(p.key) })

	above := slices.DeleteFunc(slices.Clone(positions), func(p position) bool { return p.planned <= bound.value })
	slices.SortStableFunc(above, func(a, b position) int { return cmp.Compare(b.planned, a.planned) })
	edits := s.neededEdits(bound, above)

	var capped []assignment
	for _, p := range above {
		edit := edits[p.booking.topic]
		switch {
		case edit == nil:
			r.spared = append(r.spared, p.booking)
			continue
		case p.takes(bound.value):
			capped = append(capped, assignment{p, bound.value})
		default:
			r.reverted = append(r.reverted, p)
		}
		r.edits = append(r.edits, edit)
	}

	r.topics, r.options = bookingsOf(capped), []option{{assignments: capped, edits: r.edits}}
	r.sharing = s.ledger.sharingWith(r.options[0])
	return r
}

// neededEdits takes topics out of a cap that also passes without them, in the given order. Topics with the same planned
// value stay together, because they probably share it, unless the size of only some of them is a guess.
func (s search) neededEdits(bound upperBound, above []position) map[*topic]*booking {
	l, needed := s.ledger, map[*topic]*booking{}
	for _, edit := range bound.edits {
		needed[edit.topic] = edit
	}

	s = s.withoutMargin() // the margin is not worth a cut
	defer l.try(bound.edits...)()

	type likeness struct {
		planned   int64
		isGuessed bool
	}
	likenessOf := func(p position) likeness { return likeness{p.planned, p.dial == timeDial && p.booking.isEstimate} }

	for _, group := range groupBy(above, likenessOf) {
		keepsCap := slices.ContainsFunc(above, func(p position) bool {
			return p.takes(bound.value) && needed[p.booking.topic] != nil && likenessOf(p) != likenessOf(group[0])
		})
		if !keepsCap || !s.passes(bookingsOf(group)...) {
			continue
		}

		for _, p := range group {
			l.put(p.booking)
			delete(needed, p.booking.topic)
		}
	}
	return needed
}

// sharingWith returns an existing topic that an option does not edit, but that has a retention which the option lowers
// on other topics. They may all get it from one default, and lowering that would delete records. The topic is the
// largest of this configuration, or else of the cluster.
func (l *Ledger) sharingWith(o option) *position {
	var key string
	lowered := map[string]bool{}
	for _, a := range o.assignments {
		if _, isRetention := localKeys[a.key]; isRetention {
			key, lowered[a.booking.state.Settings[a.key]] = a.key, true
		}
	}

	isEdited := map[*topic]bool{}
	for _, edit := range o.edits {
		isEdited[edit.topic] = true
	}

	sharing := l.ranked(func(b *booking) int64 {
		t := b.topic
		keepsRecords := t.exists && !b.change.Deletes && !t.Bounds.CompactsOnly
		mayShare := l.cluster.Counts(t.name) || l.manages(b)
		mustChange := isEdited[t] || key == topicconfig.RetentionBytes && l.needsSizeLimit(b)
		if !keepsRecords || !mayShare || mustChange || !lowered[b.state.Settings[key]] {
			return 0
		}
		return max(t.Stored.Bytes, 1)
	})
	if len(sharing) == 0 {
		return nil
	}

	example := sharing[max(slices.IndexFunc(sharing, l.manages), 0)]
	return &position{booking: example, dial: o.assignments[0].dial, key: key}
}

// manages reports whether a topic belongs to the configuration that is planned.
func (l *Ledger) manages(b *booking) bool {
	return b.change.Topic != "" || l.IsManaged != nil && l.IsManaged(b.topic.name)
}
