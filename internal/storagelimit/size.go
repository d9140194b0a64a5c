// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
)

// size is what a replica, or a sum of replicas, needs.
type size struct {
	// expected and peak are at the expected rate. peak is the size just before Kafka deletes a segment. expected is
	// that peak if the plan adds or grows the replica, and otherwise the average, which is half a segment less.
	// On a disk, [rhythm.atFullest] then raises the sum of the averages.
	expected, peak int64
	// worst is the peak at the high rate. It only counts where the plan grows the topic.
	worst int64
	// reserved is the reservation, if it counts.
	reserved int64
	// After partitions were added, leaving is the part of expected that old partitions lose as their earlier records
	// expire, and arriving is the part that added partitions only gain during that time. added_partitions.go begins
	// with an example.
	leaving, arriving int64
}

// withoutOverlap is a sum of replicas in which the added partitions use the room that the old ones make. The worst case
// does not count on that.
func (s size) withoutOverlap() size {
	overlap := min(s.leaving, s.arriving)
	return size{expected: s.expected - overlap, peak: s.peak - overlap, worst: s.worst, reserved: s.reserved}
}

// exactly is a size that depends on no rate.
func exactly(bytes int64) size { return size{expected: bytes, peak: bytes, worst: bytes} }

func (s size) combine(other size, by func(a, b int64) int64) size {
	return size{
		expected: by(s.expected, other.expected), peak: by(s.peak, other.peak), worst: by(s.worst, other.worst),
		reserved: by(s.reserved, other.reserved),
		leaving:  by(s.leaving, other.leaving), arriving: by(s.arriving, other.arriving),
	}
}

func (s size) plus(other size) size { return s.combine(other, saturating.Add) }

// atLeast is the larger of two sizes, both before anything arrives and after everything has left.
func (s size) atLeast(other size) size {
	larger := s.combine(other, func(a, b int64) int64 { return max(a, b) })
	larger.leaving = larger.expected - max(s.expected-s.leaving, other.expected-other.leaving)
	larger.arriving = larger.expected - max(s.expected-s.arriving, other.expected-other.arriving)
	return larger
}

func (s size) times(n int64) size {
	return s.combine(s, func(a, _ int64) int64 { return saturating.Mul(a, n) })
}

// footprint is the size of one replica of each partition of a topic.
type footprint struct {
	partitions, replicas int64
	existing             []size // of the partitions that exist now
	added                size   // of each further one
}

// atLeast combines the states that a topic can pass through during an apply.
func (f footprint) atLeast(other footprint) footprint {
	existing := slices.Clone(other.existing)
	for id, s := range f.existing {
		existing[id] = s.atLeast(existing[id])
	}
	return footprint{
		max(f.partitions, other.partitions), max(f.replicas, other.replicas), existing, f.added.atLeast(other.added),
	}
}

func (f footprint) addedPartitions() int64 { return max(0, f.partitions-int64(len(f.existing))) }

// total is the size of all replicas.
func (f footprint) total() size {
	sum := f.added.times(f.addedPartitions())
	for _, s := range f.existing {
		sum = sum.plus(s)
	}
	return sum.times(f.replicas)
}
