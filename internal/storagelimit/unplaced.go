// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
)

// wholeReplica is the unit in which replicas are counted, so that a constraint can get a share of one.
const wholeReplica = 1_000_000

// unplaced are new replicas of equal size, whose place is only decided during the apply.
//
// They are divided among the candidates in proportion to the room that each had before the plan. Shares add up like any
// other amount and do not depend on the other changes, so the order of Terraform's calls does not matter. They also
// fill all candidates at the same pace, so one only exceeds its limit when the others are about to.
type unplaced struct {
	count      int64
	size       size
	candidates []candidate
	// followsRoom is set if the provider chooses the brokers, which it does by their room. Kafka ignores room, so its
	// worst case uses every slot.
	followsRoom bool
}

// candidate is a constraint that can get some of the unplaced replicas.
type candidate struct {
	on    *constraint
	slots int64 // how many it can get at most
	room  int64 // until the plan is rejected
	share int64 // in units of [wholeReplica]
}

// loads returns what each candidate gets. placed has the topic's other loads, which use room too.
func (u unplaced) loads(placed map[*constraint]load) []load {
	expected := max(u.size.expected, u.size.reserved)
	worst := max(u.size.worst, expected)
	if worst == 0 {
		return nil
	}

	why := changed
	for i, c := range u.candidates {
		belowLimit, own := c.on.limit-c.on.baseline, placed[c.on].added
		u.candidates[i].room = max(belowLimit, c.on.allowance, 0) - own
		if belowLimit > own && belowLimit-own >= expected {
			why = possible
		}
	}
	u.divide(expected)

	onBroker := map[int64]int64{}
	for _, c := range u.candidates {
		onBroker[c.on.broker] += c.share
	}

	var loads []load
	for _, c := range u.candidates {
		most := saturating.Mul(c.slots, wholeReplica)
		if u.followsRoom {
			most = min(most, onBroker[c.on.broker]) // Kafka still chooses among the broker's log directories
		}

		l := load{on: c.on, reason: possible, worst: saturating.MulDiv(worst, most, wholeReplica)}
		if c.share > 0 {
			l.expected, l.reason = saturating.MulDiv(expected, c.share, wholeReplica), why
			l.added = l.expected
		}
		if most > 0 {
			loads = append(loads, l)
		}
	}
	return loads
}

// divide sets the candidates' shares. Only those with room for a whole replica get one in proportion. What they cannot
// take goes to those with the most room, and exceeds their limit.
func (u unplaced) divide(bytes int64) {
	slices.SortStableFunc(u.candidates, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.room, a.room), cmp.Compare(a.on.baseline, b.on.baseline))
	})
	fitting := slices.IndexFunc(u.candidates, func(c candidate) bool { return c.room < max(bytes, 1) })
	if fitting < 0 {
		fitting = len(u.candidates)
	}

	var room int64
	for _, c := range u.candidates[:fitting] {
		room = saturating.Add(room, c.room)
	}

	left := saturating.Mul(max(u.count, 0), wholeReplica)
	for i, c := range u.candidates[:fitting] {
		share := min(saturating.Mul(c.slots, wholeReplica), saturating.MulDiv(left, c.room, max(room, c.room)))
		u.candidates[i].share, left, room = share, left-share, room-c.room
	}

	for i, c := range u.candidates {
		more := min(left, saturating.Mul(c.slots, wholeReplica)-c.share)
		u.candidates[i].share, left = c.share+more, left-more
	}
}

func (l load) plus(other load) load {
	return load{
		on: l.on, reason: max(l.reason, other.reason), peak: other.peak, added: saturating.Add(l.added, other.added),
		expected: saturating.Add(l.expected, other.expected), worst: saturating.Add(l.worst, other.worst),
		together: saturating.Add(l.together, other.together),
	}
}
