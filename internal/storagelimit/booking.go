// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// growthKind says how strictly a topic's growth is checked. A later kind takes precedence.
type growthKind int

const (
	noGrowth growthKind = iota
	// incidentalGrowth follows from a change that does not ask for storage, such as a higher declared rate. It counts,
	// but only causes warnings by itself.
	incidentalGrowth
	// estimatedGrowth is that of a new topic of unknown rate. It is compared with what is stored today.
	estimatedGrowth
	// knownGrowth is compared with the projected size of all other topics, and with each disk.
	knownGrowth
)

// booking is what one topic contributes to the ledger.
type booking struct {
	topic  *topic
	change Change

	state plan.State // the planned state that counts most
	kind  growthKind

	current  int64 // reserved or stored now, depending on the accounting
	reserved int64 // the larger of the current and the planned reservation
	counted  int64 // what is compared with the limit
	growth   int64 // the part of counted that the plan asks for
	// uncertain is how much more it would count at the high end of an ambiguous rate.
	uncertain int64

	// unbounded is set if the plan creates a topic without a size limit, removes the limit, or adds partitions or
	// replicas to a topic without one. Reserved accounting rejects that.
	unbounded bool
	// firstReservation is that of a topic that gets its first size limit. Setting a limit must never be rejected, so
	// the reservation only counts from the next plan on.
	firstReservation int64

	partitions      int64 // that count towards max_partitions
	disks, replicas demand
}

// accountant computes bookings. It never changes, so a booking does not depend on other changes in the plan.
type accountant struct {
	cluster  *plan.Cluster
	settings Settings
	limit    Limit
	averages averages
	// diskLayout measures log directories in bytes, and brokerLayout measures brokers in replicas.
	diskLayout, brokerLayout *layout
}

func (a *accountant) isMeasured() bool { return a.settings.Accounting == Measured }

// projects reports whether projected sizes count, which they do on brokers with real disks.
func (a *accountant) projects() bool {
	return a.limit.Exists() && a.cluster.Platform.HasMeasurableDisks()
}

// covers reports whether a topic is part of the total. Measured accounting includes internal topics.
func (a *accountant) covers(name string) bool {
	return a.cluster.Counts(name) || a.isMeasured() && strings.HasPrefix(name, a.cluster.TopicPrefix)
}

// evaluate computes a topic's booking from all that is planned for it.
func (a *accountant) evaluate(t *topic, change Change) *booking {
	b := &booking{topic: t, change: change, state: t.state}
	if a.settings.MaxReplicasPerBroker > 0 {
		b.replicas = a.replicaDemand(t, change.States)
	}

	// A topic that does not count still loads the brokers, but its growth in bytes is not checked.
	if a.cluster.Counts(t.name) {
		b.partitions = t.state.Partitions
	} else {
		for _, state := range change.States {
			b.state = state
		}
		b.change.States, b.change.RaisesRate, b.change.Replaces = nil, false, false
	}

	a.bookCurrent(b)
	largest := int64(-1)
	for _, state := range b.change.States {
		wasUnbounded := b.unbounded
		if size := a.bookPlanned(b, state); !wasUnbounded && (size > largest || b.unbounded) {
			b.state, largest = state, size
		}
		b.partitions = max(b.partitions, state.Partitions)
	}

	if t.rate != nil && t.rate.isAmbiguous() && b.reserved == 0 && change.DeclaredRate == 0 && a.covers(t.name) {
		b.uncertain = max(0, t.projectedSize(boundsOf(b.state), t.rate.high)-b.counted)
	}
	if a.projects() {
		b.disks = a.diskDemand(t, b.change)
	}
	return b
}

// bookCurrent books a topic as it is.
func (a *accountant) bookCurrent(b *booking) {
	t := b.topic
	if !a.covers(t.name) {
		return
	}

	b.counted = a.currentSize(t, 0)
	if a.isMeasured() {
		b.current = t.storedBytes()
	} else {
		b.current, _ = t.reserved.Bounded()
		b.reserved = b.current
	}

	if !b.change.KeepsSettings {
		return // the declared rate applies to the planned settings
	}

	declared := a.currentSize(t, b.change.DeclaredRate)
	if declared > b.counted && b.change.RaisesRate {
		b.kind = incidentalGrowth
	}
	b.counted = max(b.counted, declared)
}

// bookPlanned raises a booking to a planned state, and returns what that state counts.
func (a *accountant) bookPlanned(b *booking, state plan.State) int64 {
	t, after := b.topic, boundsOf(state)
	if a.isEstimated(t, after, b.change.DeclaredRate) {
		size := min(a.averages.estimate(after), a.limit.allowance)
		b.raise(size, size, estimatedGrowth)
		return size
	}

	asks := !t.exists || after.allowsMoreThan(t.bounds)
	reserved := reservation.Unbounded
	if !a.isMeasured() {
		reserved = a.bookReservation(b, state)
		asks = asks || b.reserved > b.current
	}

	// The tiered storage resource may be planned before the resource that declares the rate. Evaluating both rates
	// ensures that the declaration can only raise the booking.
	var size int64
	for _, declared := range []int64{0, b.change.DeclaredRate} {
		size = a.size(t, after, reserved, declared)
		growth := size - a.currentSize(t, declared)
		if asks {
			b.raise(size, growth, knownGrowth)
		} else {
			b.raise(size, growth, incidentalGrowth)
		}

		// Growth within a reservation adds nothing to the total, but must not pass while the total is over the limit.
		if asks && t.exists && a.projects() && t.projectedSize(after, declared) > t.projectedSize(t.bounds, declared) {
			b.kind = knownGrowth
		}
	}

	if b.change.RaisesRate {
		b.raise(size, size-a.currentSize(t, 0), incidentalGrowth)
	}
	return size
}

// bookReservation applies the reserved-size rule to a planned state, and returns the reservation that counts.
func (a *accountant) bookReservation(b *booking, state plan.State) reservation.Amount {
	after := boundsOf(state)
	planned, isBounded := reserve(a.cluster, state).Bounded()
	_, wasBounded := b.topic.reserved.Bounded()

	switch {
	case !isBounded:
		b.unbounded = b.unbounded || wasBounded || after.hasMoreReplicasThan(b.topic.bounds)
	case !a.countsReservation(b.topic, after):
		b.firstReservation = max(b.firstReservation, planned)
	default:
		b.reserved = max(b.reserved, planned)
		return reservation.Bytes(planned)
	}
	return reservation.Unbounded
}

// countsReservation is false for a topic's first size limit, unless it comes with new replicas on real disks.
func (a *accountant) countsReservation(t *topic, after bounds) bool {
	_, wasBounded := t.reserved.Bounded()
	return wasBounded || a.projects() && after.hasMoreReplicasThan(t.bounds)
}

// exceedsEveryDisk reports whether the size limit of one partition is larger than any disk.
func (a *accountant) exceedsEveryDisk(state plan.State) bool {
	size := boundsOf(state).onePartition().maxSize()
	return a.projects() && size != nil && exceeds(size, rat(a.diskLayout.largestBin()))
}

func (b *booking) raise(size, growth int64, kind growthKind) {
	b.counted = max(b.counted, size)
	if growth <= 0 {
		return
	}

	b.kind = max(b.kind, kind)
	if kind != incidentalGrowth {
		b.growth = max(b.growth, growth)
	}
}

// deferred is the part of a first reservation that this plan does not count.
func (b *booking) deferred() int64 { return max(0, b.firstReservation-b.counted) }

func (b *booking) addedPartitions() int64 { return max(0, b.partitions-b.topic.state.Partitions) }

// size is what a topic counts: its reservation if that bounds it, and otherwise its projected size.
func (a *accountant) size(t *topic, after bounds, reserved reservation.Amount, declared int64) int64 {
	bytes, isBounded := reserved.Bounded()
	if !a.projects() || isBounded && after.deletes {
		return bytes
	}
	return max(bytes, t.projectedSize(after, declared)) // a compacted topic can outgrow its flat reservation
}

func (a *accountant) currentSize(t *topic, declared int64) int64 {
	switch {
	case !t.exists:
		return t.storedBytes()
	case a.isMeasured():
		return a.size(t, t.bounds, reservation.Unbounded, declared)
	}
	return a.size(t, t.bounds, t.reserved, declared)
}

func (a *accountant) isEstimated(t *topic, after bounds, declared int64) bool {
	return a.isMeasured() && !t.exists && (declared == 0 || !after.deletes)
}
