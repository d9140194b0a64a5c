// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
)

// demand is what one topic needs in the bins of a layout, beyond what it already uses.
type demand struct {
	adds     bool // it has new replicas
	placed   []placedReplicas
	unplaced []unplacedReplicas
}

// placedReplicas are replicas whose bin is known.
type placedReplicas struct {
	bin  int
	size int64
	kind growthKind
	// shift is how much more (or less) they may use once the topic's data is redistributed.
	shift int64
}

// unplacedReplicas are new replicas of equal size, for which Kafka has a choice of bins.
type unplacedReplicas struct {
	partitions, copies int64
	brokers            []int64 // the candidates; each takes at most one copy of a partition
	// size is what a replica adds to the cluster. eventual also includes data that it takes over from other partitions.
	size, eventual int64
}

func (u unplacedReplicas) total() int64 { return times(u.size, u.partitions*u.copies) }

// addNew adds new replicas. If every candidate must take a copy, their placement is known.
func (d *demand) addNew(l *layout, u unplacedReplicas) {
	if u.partitions <= 0 || u.copies <= 0 || u.eventual == 0 {
		return
	}

	kind := noGrowth
	if u.size > 0 {
		kind, d.adds = knownGrowth, true
	}
	if u.copies < int64(len(u.brokers)) {
		d.unplaced = append(d.unplaced, u)
		return
	}

	for _, broker := range u.brokers {
		bins := l.byBroker[broker]
		if len(bins) > 1 {
			pinned := u
			pinned.copies, pinned.brokers = 1, []int64{broker}
			d.unplaced = append(d.unplaced, pinned)
			continue
		}
		d.placed = append(d.placed, placedReplicas{
			bin: bins[0], size: times(u.size, u.partitions), kind: kind, shift: times(u.eventual-u.size, u.partitions),
		})
	}
}

// addCopies adds the replicas that an existing partition needs to reach a replication factor.
func (d *demand) addCopies(l *layout, assigned []int64, replicas, size int64) {
	if missing := replicas - int64(len(assigned)); missing > 0 {
		others := slices.DeleteFunc(
			slices.Clone(l.brokers),
			func(id int64) bool { return slices.Contains(assigned, id) },
		)
		d.addNew(l, unplacedReplicas{partitions: 1, copies: missing, brokers: others, size: size, eventual: size})
	}
}

// replicaDemand counts each replica as 1.
func (a *accountant) replicaDemand(t *topic, states []plan.State) demand {
	var partitions, replicas int64
	for _, state := range states {
		partitions, replicas = max(partitions, state.Partitions), max(replicas, state.ReplicationFactor)
	}

	var d demand
	l := a.brokerLayout
	for _, assigned := range t.state.Assignments {
		for _, broker := range assigned {
			d.placed = append(d.placed, placedReplicas{bin: l.byBroker[broker][0], size: 1})
		}
		d.addCopies(l, assigned, replicas, 1)
	}

	d.addNew(l, unplacedReplicas{
		partitions: partitions - t.state.Partitions, copies: replicas, brokers: l.brokers, size: 1, eventual: 1,
	})
	return d
}

// diskDemand counts each replica with the largest size that it has in any planned state.
func (a *accountant) diskDemand(t *topic, change Change) demand {
	var planned []bounds
	for _, state := range change.States {
		planned = append(planned, boundsOf(state))
	}

	var d demand
	l := a.diskLayout
	for id, assigned := range t.state.Assignments {
		need := a.partitionNeed(t, int64(id), planned, change)
		partition := measurement.Partition{Topic: t.name, ID: int32(id)}
		for _, broker := range assigned {
			if i, found := l.find(broker, partition); found {
				size := max(0, need.size-l.bins[i].replicas[partition])
				d.placed = append(d.placed, placedReplicas{bin: i, size: size, kind: need.kind, shift: need.shift})
			}
		}

		d.addCopies(l, assigned, need.replicas, max(need.planned, need.copied))
	}

	d.addNew(l, a.newPartitions(t, planned, change.DeclaredRate))
	return d
}

// partitionNeed is what each replica of an existing partition needs.
type partitionNeed struct {
	size     int64 // of an existing replica
	planned  int64 // of a replica under the planned settings
	copied   int64 // of a new replica, until added partitions have taken over their share
	shift    int64
	replicas int64
	kind     growthKind
}

func (a *accountant) partitionNeed(t *topic, id int64, planned []bounds, change Change) partitionNeed {
	stored := t.stored.Partitions[int32(id)]
	measured := a.partitionSize(t, id, t.bounds, 0)
	need := partitionNeed{size: measured}
	if change.KeepsSettings {
		need.size = max(measured, a.partitionSize(t, id, t.bounds, change.DeclaredRate))
	}

	redistributes := false
	for _, after := range planned {
		if after.partitions < t.bounds.partitions {
			redistributes = true // the topic is replaced, and all its partitions are new
			continue
		}
		if after.partitions > t.bounds.partitions {
			need.copied = max(need.copied, roundUp(smallest(rat(stored), after.onePartition().maxSize())))
		}

		kind := incidentalGrowth
		if after.retainsMoreThan(t.bounds) {
			kind = knownGrowth
		}

		for _, declared := range []int64{0, change.DeclaredRate} {
			size := a.partitionSize(t, id, after, declared)
			need.planned = max(need.planned, size)

			// Which replicas are removed is decided during apply, so each counts with its chance of staying.
			size = fraction(size, min(after.replicas, t.bounds.replicas), t.bounds.replicas)
			need.size = max(need.size, size)
			if size > max(a.partitionSize(t, id, t.bounds, declared), stored) {
				need.kind = max(need.kind, kind)
			}
		}

		need.replicas = max(need.replicas, after.replicas)
		redistributes = redistributes || after.partitions > t.bounds.partitions || after.replicas < t.bounds.replicas
	}

	if change.RaisesRate && need.size > measured {
		need.kind = max(need.kind, incidentalGrowth)
	}
	if redistributes {
		need.shift = need.planned - need.size
	}
	return need
}

// newPartitions returns the replicas of added partitions. The existing partitions keep their booking although they pass
// data on, so the new ones only count with what the topic gains as a whole.
func (a *accountant) newPartitions(t *topic, planned []bounds, declared int64) unplacedReplicas {
	added := unplacedReplicas{brokers: a.diskLayout.brokers}
	existing := t.state.Partitions
	for _, after := range planned {
		if after.partitions == existing {
			continue
		}

		kept := existing
		if after.partitions < existing {
			kept = 0 // only a replacement can have fewer partitions
		}

		eventual := a.partitionSize(t, existing, after, declared)
		added.partitions = max(added.partitions, after.partitions-kept)
		added.copies = max(added.copies, after.replicas)
		added.eventual = max(added.eventual, eventual)
		if kept == 0 && eventual > a.diskLayout.largestBin() {
			added.size = added.eventual // the space that a replaced topic frees cannot help
		}
		if t.exists && !after.allowsMoreThan(t.bounds) {
			continue
		}

		var passedOn int64
		for id := range existing {
			size := times(a.partitionSize(t, id, t.bounds, declared), t.bounds.replicas)
			if id < kept {
				size -= times(a.partitionSize(t, id, after, declared), min(after.replicas, t.bounds.replicas))
			}
			passedOn = plus(passedOn, max(0, size))
		}
		added.size = max(added.size, eventual-divideUp(passedOn, (after.partitions-kept)*after.replicas))
	}
	return added
}

// partitionSize is what one replica of a partition needs on a disk. A reservation counts without its index files, which
// are sparse.
func (a *accountant) partitionSize(t *topic, id int64, after bounds, declared int64) int64 {
	if a.countsReservation(t, after) && after.retentionBytes != nil && !a.isMeasured() && a.cluster.Counts(t.name) {
		return roundUp(after.onePartition().maxSize())
	}
	return t.projectedPartitionSize(id, after, declared)
}

func (d *demand) sizeIn(bin int) int64 {
	var size int64
	for _, placed := range d.placed {
		if placed.bin == bin {
			size = plus(size, placed.size)
		}
	}
	return size
}

// largestMove is the largest amount whose place depends on Kafka's placement.
func (d *demand) largestMove() int64 {
	var size int64
	for _, placed := range d.placed {
		size = max(size, placed.shift)
	}
	for _, u := range d.unplaced {
		size = max(size, u.eventual)
	}
	return size
}
