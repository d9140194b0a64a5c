// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"maps"
	"math"
	"math/big"
	"slices"
)

// placement adds up the demands of all topics for the bins of a layout.
//
// Finding the best placement of new replicas is bin packing. So the checks are necessary conditions instead: what they
// reject fits in no placement, and what passes but depends on the placement is reported by atRisk.
type placement struct {
	layout  *layout
	loads   []binLoad
	percent int64 // how much of a bin may be used

	unplaced      map[string][]unplacedReplicas // by topic
	unplacedTotal big.Int
	pinned        map[int64]*big.Int // unplaced replicas that have only one candidate, by broker

	// Upper bounds over all unplaced replicas. They spare most calls a look at every topic.
	largestReplica, largestCopy, mostBrokers int64
}

type binLoad struct {
	total  big.Int
	growth [knownGrowth + 1]int64 // the number of placed replicas, by kind

	// expected is the average share of the unplaced replicas. excess is the sum of each topic's worst case beyond that
	// share, and squares the sum of their squares. These only decide about a warning, so they need not be exact.
	expected, excess, squares float64
}

func newPlacement(l *layout) *placement {
	p := &placement{
		layout: l, percent: 100, loads: make([]binLoad, len(l.bins)),
		unplaced: map[string][]unplacedReplicas{}, pinned: map[int64]*big.Int{},
	}
	for i, b := range l.bins {
		p.loads[i].total.SetInt64(b.used)
		p.pinned[b.broker] = new(big.Int)
	}
	return p
}

// direction is whether a booking is added to the totals or removed from them.
type direction int64

const (
	adding   direction = 1
	removing direction = -1
)

func (p *placement) update(topic string, d demand, dir direction) {
	sign := int64(dir)
	for _, placed := range d.placed {
		load := &p.loads[placed.bin]
		addTo(&load.total, sign*placed.size)
		load.growth[placed.kind] += sign
		load.expected += float64(sign * placed.shift)
	}

	delete(p.unplaced, topic)
	for _, u := range d.unplaced {
		p.updateRisk(u, float64(dir))
		addTo(&p.unplacedTotal, sign*u.total())
		if len(u.brokers) == 1 {
			addTo(p.pinned[u.brokers[0]], sign*u.total())
		}

		if dir == adding && u.size > 0 {
			p.unplaced[topic] = append(p.unplaced[topic], u)
			p.largestReplica = max(p.largestReplica, u.size)
			p.largestCopy = max(p.largestCopy, times(u.size, u.partitions))
			p.mostBrokers = max(p.mostBrokers, u.copies+int64(len(p.layout.brokers)-len(u.brokers)))
		}
	}
}

// updateRisk follows Kafka's placement: round-robin over the brokers from a random start, and then over a broker's log
// directories, regardless of free space.
func (p *placement) updateRisk(u unplacedReplicas, sign float64) {
	brokers := int64(len(u.brokers))
	mostOnBroker := u.partitions/brokers*u.copies + min(u.partitions%brokers, u.copies)

	for _, broker := range u.brokers {
		bins := p.layout.byBroker[broker]
		expected := float64(u.eventual) * float64(u.partitions*u.copies) / float64(brokers*int64(len(bins)))
		excess := float64(u.eventual)*float64(divideUp(mostOnBroker, int64(len(bins)))) - expected

		for _, i := range bins {
			p.loads[i].expected += sign * expected
			p.loads[i].excess += sign * excess
			p.loads[i].squares += sign * excess * excess
		}
	}
}

// upTo returns a read-only view in which only a percentage of each bin may be used.
func (p *placement) upTo(percent int64) *placement {
	view := *p
	view.percent = percent
	return &view
}

func (p *placement) usable(i int) int64 { return fraction(p.layout.bins[i].size, p.percent, 100) }

func (p *placement) free(i int) int64 {
	return clamp(remaining(p.usable(i), &p.loads[i].total))
}

// freeSpace returns the free space of each bin, and its sum.
func (p *placement) freeSpace() (free []int64, total int64) {
	for i := range p.loads {
		free = append(free, p.free(i))
		total = plus(total, free[i])
	}
	return free, total
}

// overfull returns a bin that overflows and in which a replica has the given kind of growth.
func (p *placement) overfull(kind growthKind) (int, bool) {
	for i := range p.loads {
		if p.loads[i].growth[kind] > 0 && clamp(&p.loads[i].total) > p.usable(i) {
			return i, true
		}
	}
	return 0, false
}

func (p *placement) fits() bool {
	_, overfull := p.overfull(knownGrowth)
	return !overfull && p.canPlace()
}

// canPlace is false if the unplaced replicas fit in no placement.
func (p *placement) canPlace() bool {
	if len(p.unplaced) == 0 {
		return true
	}

	free, total := p.freeSpace()
	if clamp(&p.unplacedTotal) > total {
		return false
	}
	for broker, pinned := range p.pinned {
		if clamp(pinned) > p.slots(free, broker, 1) {
			return false
		}
	}
	return p.unplaceableTopic(free) == "" && p.hasSlotsForLargeReplicas(free, total)
}

// slots is how many replicas of a size fit on a broker.
func (p *placement) slots(free []int64, broker, size int64) int64 {
	var slots int64
	for _, i := range p.layout.byBroker[broker] {
		slots = plus(slots, free[i]/size)
	}
	return slots
}

// unplaceableTopic returns a topic whose replicas do not fit on distinct brokers, even if they are placed first.
func (p *placement) unplaceableTopic(free []int64) string {
	var roomy int64
	for _, broker := range p.layout.brokers {
		roomy += min(1, p.slots(free, broker, max(p.largestCopy, 1)))
	}
	if roomy >= p.mostBrokers {
		return ""
	}

	for topic, groups := range p.unplaced {
		for _, u := range groups {
			var slots int64
			for _, broker := range u.brokers {
				slots += min(u.partitions, p.slots(free, broker, u.size))
			}
			if slots < u.partitions*u.copies {
				return topic
			}
		}
	}
	return ""
}

// hasSlotsForLargeReplicas checks that, for each size, the bins have a slot for every replica of at least that size.
func (p *placement) hasSlotsForLargeReplicas(free []int64, total int64) bool {
	if plus(clamp(&p.unplacedTotal), times(p.largestReplica, int64(len(free)))) <= total {
		return true // a bin wastes less than one replica
	}

	bySize := map[int64]int64{}
	for _, groups := range p.unplaced {
		for _, u := range groups {
			bySize[u.size] += u.partitions * u.copies
		}
	}

	var replicas int64
	for _, size := range slices.Backward(slices.Sorted(maps.Keys(bySize))) {
		replicas += bySize[size]

		var slots int64
		for _, broker := range p.layout.brokers {
			slots = plus(slots, p.slots(free, broker, size))
		}
		if slots < replicas {
			return false
		}
	}
	return true
}

// atRisk returns a bin that overflows under an unfavorable placement. Topics are placed independently, so the worst
// cases of many topics are not expected to coincide: beyond nine equal ones, their sum grows with the square root.
func (p *placement) atRisk() (int, bool) {
	for i := range p.loads {
		load := &p.loads[i]
		unfavorable := load.expected + min(load.excess, 3*math.Sqrt(max(load.squares, 0)))
		if p.layout.bins[i].size != unknownSize && math.Round(unfavorable) > float64(p.free(i)) {
			return i, true
		}
	}
	return 0, false
}

// average is the load of a bin if everything were spread evenly, rounded up.
func (p *placement) average() int64 {
	total := new(big.Int).Set(&p.unplacedTotal)
	for i := range p.loads {
		total.Add(total, &p.loads[i].total)
	}
	return divideUp(clamp(total), int64(max(len(p.loads), 1)))
}

// fullest is the load of the fullest bin under the best placement.
func (p *placement) fullest() int64 {
	fullest := p.average()
	for i := range p.loads {
		fullest = max(fullest, clamp(&p.loads[i].total))
	}
	return fullest
}
