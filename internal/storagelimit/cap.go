// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"slices"
	"strings"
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
			text := describeCap(positions, bound.value, areAll) + e.describeReassignment()
			return &remedy{text: text, edits: bound.edits}
		}
	}
	return nil
}

// describeCap has one clause for each way to write the setting. It also names the topics that must not get the value,
// because they would lose records.
func describeCap(positions []position, value int64, areAll bool) string {
	var capped, reverted []position
	var spared []*booking
	for _, p := range positions {
		switch {
		case p.takes(value):
			capped = append(capped, p)
		case p.planned <= value:
		case p.planned > p.today:
			reverted = append(reverted, p)
		default:
			spared = append(spared, p.booking)
		}
	}
	hasTiered := slices.ContainsFunc(positions, func(p position) bool { return isLocal(p.key) })

	var clauses []string
	for _, group := range groupBy(capped, func(p position) string { return p.write(value, "") }) {
		clauses = append(clauses, group[0].write(value, "")+" on "+describeCapped(group, areAll, hasTiered))
	}

	text := "To fit, set " + strings.Join(clauses, ", and ") + "."
	for _, group := range groupBy(reverted, position.name) {
		text += fmt.Sprintf(" Keep today's higher %s on %s.", group[0].name(), nameTopics(bookingsOf(group)))
	}
	if len(spared) > 0 {
		text += " Leave " + nameTopics(spared) + " as planned."
	}
	return text
}

// describeCapped names the topics that take a cap, so that a reader can also find those that the list omits.
func describeCapped(group []position, areAll, hasTiered bool) string {
	topics, which := bookingsOf(group), "new"
	if slices.ContainsFunc(topics, func(b *booking) bool { return b.topic.exists }) {
		which = "growing"
	}

	switch {
	case len(topics) == 1 || !areAll:
		return nameTopics(topics)
	case isLocal(group[0].key):
		which += " tiered"
	case hasTiered:
		which += " untiered"
	}
	return fmt.Sprintf("the %d %s topics that exceed it: %s", len(topics), which, listTopics(topics))
}

func bookingsOf(positions []position) (bookings []*booking) {
	for _, p := range positions {
		bookings = append(bookings, p.booking)
	}
	return bookings
}
