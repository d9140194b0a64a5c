// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"slices"
)

// place returns each partition's replicas for a replication factor, with minimal data movement: a partition only gains
// replicas, only loses replicas, or is unchanged. The result is deterministic. There must be enough brokers.
func place(partitions []Assignment, brokers []Broker, factor int) [][]int64 {
	p := placement{racks: map[int64]string{}, load: map[int64]int{}, leads: map[int64]int{}}
	for _, broker := range brokers {
		p.brokers = append(p.brokers, broker.ID)
		p.racks[broker.ID] = broker.Rack
	}

	slices.Sort(p.brokers)
	for _, partition := range partitions {
		for i, id := range partition.Replicas {
			p.load[id]++
			if i == 0 {
				p.leads[id]++
			}
		}
	}

	var lists [][]int64
	for _, partition := range partitions {
		list := slices.Clone(partition.Replicas)
		for len(list) < factor {
			list = append(list, p.pickNew(list))
			p.load[list[len(list)-1]]++
		}

		for len(list) > factor {
			leaver := p.pickSurplus(partition, list)
			list = slices.DeleteFunc(list, func(id int64) bool { return id == leaver })
			p.load[leaver]--
		}

		if len(partition.Replicas) != factor {
			p.spreadLeaders(partition, list)
		}
		lists = append(lists, list)
	}

	return lists
}

// placement tracks how one topic is distributed over the brokers.
type placement struct {
	brokers []int64
	racks   map[int64]string
	load    map[int64]int // replicas
	leads   map[int64]int // preferred leaders
}

// pickNew picks the broker for an additional replica. It prefers the partition's least used rack, then the broker with
// the fewest replicas, then the next broker after the partition's first replica, which varies between topics.
func (p *placement) pickNew(list []int64) int64 {
	start := 0
	if len(list) > 0 {
		start = slices.Index(p.brokers, list[0])
	}

	distance := func(id int64) int { return (slices.Index(p.brokers, id) - start + len(p.brokers)) % len(p.brokers) }
	return slices.MinFunc(without(p.brokers, list), func(a, b int64) int {
		return cmp.Or(p.inRackOf(a, list)-p.inRackOf(b, list), p.load[a]-p.load[b], distance(a)-distance(b))
	})
}

// pickSurplus picks the replica to remove. It prefers one that is offline or out of sync, then the partition's most
// used rack, then a follower, then the broker with the most replicas.
func (p *placement) pickSurplus(partition Assignment, list []int64) int64 {
	stays := func(yes bool) int {
		if yes {
			return 1
		}
		return 0
	}

	return slices.MinFunc(list, func(a, b int64) int {
		return cmp.Or(
			stays(p.isInSync(partition, a))-stays(p.isInSync(partition, b)),
			p.inRackOf(b, list)-p.inRackOf(a, list),
			stays(a == partition.Leader)-stays(b == partition.Leader),
			p.load[b]-p.load[a],
			slices.Index(list, b)-slices.Index(list, a),
		)
	})
}

// spreadLeaders changes the preferred leader to the replica whose broker leads the fewest partitions. No data moves.
func (p *placement) spreadLeaders(partition Assignment, list []int64) {
	if len(partition.Replicas) > 0 {
		p.leads[partition.Replicas[0]]--
	}

	able := func(id int64) bool { // new replicas will eventually be in sync
		return p.isInSync(partition, id) || !slices.Contains(partition.Replicas, id)
	}

	first := 0
	for i, id := range list {
		if able(id) && (!able(list[first]) || p.leads[id] < p.leads[list[first]]) {
			first = i
		}
	}

	list[0], list[first] = list[first], list[0]
	p.leads[list[0]]++
}

// inRackOf counts the replicas in a broker's rack. Brokers without a rack count as one rack.
func (p *placement) inRackOf(id int64, list []int64) int {
	n := 0
	for _, other := range list {
		if p.racks[other] == p.racks[id] {
			n++
		}
	}

	return n
}

// isInSync reports whether a replica is alive and in sync.
func (p *placement) isInSync(partition Assignment, id int64) bool {
	return slices.Contains(p.brokers, id) && slices.Contains(partition.InSync, id)
}
