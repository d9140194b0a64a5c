// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"math/big"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// Measurements are what the brokers report about their disks and partitions.
type Measurements struct {
	Disks   measurement.Disks
	Offsets map[string][]measurement.Offsets
}

// topic is what is known about a topic before the plan. Only the name is set for a new one.
type topic struct {
	name     string
	exists   bool // it is in the snapshot; otherwise it is new, or hidden from the principal
	state    plan.State
	bounds   bounds
	reserved reservation.Amount
	stored   measurement.Stored
	rate     *measuredRate // nil unless it is steady
	// offsetsMissing is set if the topic has data, but its leaders did not report its offsets.
	offsetsMissing bool
}

func newTopic(c *plan.Cluster, name string, m Measurements) *topic {
	t := &topic{name: name, stored: m.Disks.Topics[name]}
	if t.state, t.exists = c.Topics[name]; !t.exists {
		return t
	}

	reassigned := t.state // during a reassignment, old and new replicas both use storage
	reassigned.ReplicationFactor = max(t.state.ReplicationFactor, t.state.MaxReplicas)
	t.bounds, t.reserved = boundsOf(t.state), reserve(c, reassigned)

	if rate := (topicLog{t.bounds, t.stored, m.Offsets[name]}).rate(); rate != nil && rate.steady {
		t.rate = rate
	}
	t.offsetsMissing = t.stored.ReplicaBytes > 0 && !t.bounds.compacts &&
		int64(len(m.Offsets[name])) < t.bounds.partitions
	return t
}

// storedBytes is the topic's size on the brokers, over all replicas.
func (t *topic) storedBytes() int64 {
	if t.exists {
		return times(t.stored.ReplicaBytes, t.bounds.replicas)
	}
	return times(t.stored.ReplicaBytes, t.stored.Replicas)
}

// bytesPerMs is the higher of the measured and the declared rate, or nil if there is neither.
func (t *topic) bytesPerMs(declared int64) *big.Rat {
	switch {
	case t.rate != nil:
		return perMs(max(t.rate.low, declared))
	case declared > 0:
		return perMs(declared)
	}
	return nil
}

// projectedSize is what the topic stores, or what it grows to within a year under the given bounds, over all replicas.
func (t *topic) projectedSize(after bounds, declared int64) int64 {
	rate := t.bytesPerMs(declared)
	replica := project(t.stored.ReplicaBytes, rate, t.bounds, after)

	if rate == nil && exceeds(after.retentionBytes, t.bounds.retentionBytes) { // single partitions may be at the limit
		sum := new(big.Rat)
		for _, stored := range t.stored.Partitions {
			sum.Add(sum, project(stored, nil, t.bounds.onePartition(), after.onePartition()))
		}
		replica = larger(replica, sum)
	}
	return max(t.storedBytes(), roundUp(product(replica, rat(after.replicas))))
}

// projectedPartitionSize is the projected size of one replica of one partition. Producers are expected to keep their
// measured distribution, or to write evenly if the number of partitions changes.
func (t *topic) projectedPartitionSize(id int64, after bounds, declared int64) int64 {
	rate, stored := t.bytesPerMs(declared), t.stored.Partitions[int32(id)]
	share := big.NewRat(1, after.partitions)
	if t.rate != nil && int64(len(t.rate.shares)) == after.partitions {
		share = t.rate.shares[id]
	}

	if t.exists && after.partitions > t.bounds.partitions && !exceeds(after.retentionMs, rat(yearMs)) {
		// The current records expire within the horizon, so their distribution does not last.
		return roundUp(product(project(t.stored.ReplicaBytes, rate, t.bounds, after), share))
	}
	return roundUp(project(stored, product(rate, share), t.bounds.onePartition(), after.onePartition()))
}

// project returns the size that one replica of a topic or partition reaches within a year after its bounds change.
// bytesPerMs is nil if the rate is unknown.
func project(stored int64, bytesPerMs *big.Rat, before, after bounds) *big.Rat {
	size := rat(stored)

	if bytesPerMs != nil && after.deletes {
		inOneYear := new(big.Rat).Add(size, product(bytesPerMs, rat(yearMs)))
		reached := smallest(inOneYear, after.steadySize(bytesPerMs))
		return larger(reached, retained(stored, bytesPerMs, before, after))
	}

	// A topic that has filled its size limit is expected to fill a larger one too.
	if before.isAtSizeLimit(stored) {
		if after.retentionBytes != nil && exceeds(after.retentionBytes, before.retentionBytes) {
			return after.maxSize()
		}
		size = product(size, big.NewRat(after.partitions, before.partitions))
	}
	return smallest(size, after.maxSize())
}

// retained is how much of the stored data remains under new bounds. A shorter retention only removes what was written
// at the known rate, because the age of the rest is unknown.
func retained(stored int64, bytesPerMs *big.Rat, before, after bounds) *big.Rat {
	size := rat(stored)
	if bytesPerMs != nil && before.retentionMs != nil && exceeds(before.retentionMs, after.retentionMs) {
		size.Sub(size, product(bytesPerMs, new(big.Rat).Sub(before.retentionMs, after.retentionMs)))
	}
	return smallest(size, after.maxSize())
}

// averages describe the existing topics. They give the estimate for a new topic of unknown rate.
type averages struct {
	bytes      *big.Rat // of a topic
	bytesPerMs *big.Rat // of one replica, for each millisecond of retention
}

func averagesOf(topics []*topic) averages {
	bytes, timed := new(big.Int), int64(0)
	byRetention := map[int64]int64{} // grouped, because a sum of many different fractions is slow
	for _, t := range topics {
		addTo(bytes, t.storedBytes())
		if t.bounds.retentionMs != nil {
			timed++
			byRetention[roundUp(t.bounds.retentionMs)] += t.stored.ReplicaBytes
		}
	}

	rate := new(big.Rat)
	for ms, stored := range byRetention {
		rate.Add(rate, big.NewRat(stored, ms))
	}
	return averages{
		bytes:      new(big.Rat).SetFrac(bytes, big.NewInt(int64(max(len(topics), 1)))),
		bytesPerMs: rate.Quo(rate, rat(max(timed, 1))),
	}
}

// estimate is the size of an average topic with these bounds.
func (a averages) estimate(b bounds) int64 {
	if !b.deletes {
		return roundUp(a.bytes)
	}
	replica := smallest(product(a.bytesPerMs, smallest(b.retentionMs, rat(yearMs))), b.maxSize())
	return roundUp(product(replica, rat(b.replicas)))
}
