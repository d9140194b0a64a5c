// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import "slices"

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
	for i, b := range e.growers[:min(3, len(e.growers)-1)] {
		if rest -= e.addedBy(b); i > 0 && half.of(e.addedBy(b)) > rest {
			largest = e.growers[:i+1]
		}
	}
	return largest
}

// capOn tries each dial on some topics. A cap is at least modest, or a quarter of the highest planned value.
func (e excess) capOn(s search, topics []*booking, areAll bool) *remedy {
	for _, d := range s.dials {
		var positions []position
		var highest int64
		for _, b := range topics {
			p, ok := e.ledger.positionOn(d, b)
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
		if highest == 0 {
			continue
		}

		bound, ok := s.highestBound(positions, min(d.modest(), quarter.of(highest)))
		isTaken := slices.ContainsFunc(positions, func(p position) bool { return p.takes(bound.value) })
		if ok && isTaken && e.isFair(half, bound.edits...) {
			return capAt(bound, positions, areAll)
		}
	}
	return nil
}

// capAt sorts topics by what a bound means for them. Those that have more today must not get it, because they would
// lose records.
func capAt(bound upperBound, positions []position, areAll bool) *remedy {
	r := &remedy{action: capTopics, edits: bound.edits, considered: positions, areAll: areAll}
	only := option{edits: bound.edits}
	for _, p := range positions {
		switch {
		case p.takes(bound.value):
			r.topics, only.assignments = append(r.topics, p.booking), append(only.assignments, assignment{p, bound.value})
		case p.planned <= bound.value:
		case p.planned > p.today:
			r.reverted = append(r.reverted, p)
		default:
			r.spared = append(r.spared, p.booking)
		}
	}

	r.options = []option{only}
	return r
}
