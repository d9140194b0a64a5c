// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"maps"
	"math/big"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Ledger adds up the topics of a cluster and the changes of one plan. It is keyed by topic name, so a topic that is
// replaced or has two resources counts once. It is not safe for concurrent use.
type Ledger struct {
	accountant
	hasSizes bool
	bookings map[string]*booking
	pool     topicconfig.Pool[string]

	// The sums of the bookings' fields.
	current, reserved, counted, growth big.Int
	uncertain, deferred                big.Int
	partitions                         int64
	kinds                              [knownGrowth + 1]int64
	disks, replicas                    *placement
}

// NewLedger books the cluster as it is. The measurements are nil if they were not read. Measured accounting then has no
// storage limit, and reserved accounting only knows the declared rates.
func NewLedger(c *plan.Cluster, settings Settings, measurements *Measurements) *Ledger {
	var m Measurements
	if measurements != nil {
		m = *measurements
	} else if settings.Accounting == Measured {
		settings.Accounting, settings.CapacityBytes = Reserved, 0
	}

	l := &Ledger{
		accountant: accountant{
			cluster: c, settings: settings, limit: ConfiguredLimit(settings),
			diskLayout:   newDiskLayout(c, settings.CapacityBytes, m.Disks),
			brokerLayout: newBrokerLayout(c, settings.MaxReplicasPerBroker),
		},
		pool:     topicconfig.Pool[string]{},
		hasSizes: measurements != nil,
		bookings: make(map[string]*booking, len(c.Topics)),
	}
	l.disks, l.replicas = newPlacement(l.diskLayout), newPlacement(l.brokerLayout)

	names := slices.AppendSeq(slices.Collect(maps.Keys(c.Topics)), maps.Keys(m.Disks.Topics))
	slices.Sort(names)

	var topics, typical []*topic
	var stored int64
	for _, name := range slices.Compact(names) {
		t := newTopic(c, name, m)
		topics = append(topics, t)
		if l.covers(name) {
			stored = plus(stored, t.storedBytes())
		}
		if _, isListed := m.Disks.Topics[name]; isListed && t.exists && c.Counts(name) {
			typical = append(typical, t)
		}
	}

	if l.isMeasured() {
		l.limit, l.averages = measuredLimit(settings, m.Disks.Brokers, stored), averagesOf(typical)
	}
	for _, t := range topics {
		l.put(l.evaluate(t, Change{}))
	}
	return l
}

// Add books a change, in addition to earlier changes of the same topic.
func (l *Ledger) Add(change Change) {
	for i, state := range change.States {
		change.States[i].Settings = l.pool.Share(state.Settings)
		change.States[i].Overrides = l.pool.Share(state.Overrides)
	}

	t := &topic{name: change.Topic}
	if b := l.bookings[change.Topic]; b != nil {
		t, change = b.topic, b.change.merge(change)
	}
	l.put(l.evaluate(t, change))
}

// Growth is what the plan adds with one topic.
type Growth struct {
	// Bytes is what it adds to the total.
	Bytes int64
	// Storage, Partitions and Replicas say which of the configured limits it draws on.
	Storage, Partitions, Replicas bool
	// Known is set if the storage is more than an estimate.
	Known bool
	// Asked is set if the settings allow more than before, beyond any reservation, and Rate if the declared rate rises.
	// Either may be growth that only measurements would show.
	Asked, Rate bool
}

// GrowthOf returns the growth of a topic that was added.
func (l *Ledger) GrowthOf(topic string) Growth {
	b := l.bookings[topic]
	isReserved := l.limit.Exists() && b.reserved > 0
	return Growth{
		Bytes:      b.growth,
		Known:      b.kind == knownGrowth,
		Asked:      !isReserved && b.change.AsksForStorage(l.cluster),
		Rate:       !isReserved && b.change.RaisesRate,
		Storage:    l.limit.Exists() && (b.kind > incidentalGrowth || b.unbounded),
		Partitions: l.settings.MaxPartitions > 0 && b.addedPartitions() > 0,
		Replicas:   b.replicas.adds,
	}
}

// Totals returns what is reserved or stored now, what counts with the plan so far, and the limit.
func (l *Ledger) Totals() (current, peak *big.Int, limit Limit) {
	return new(big.Int).Set(&l.current), l.peak(), l.limit
}

// put replaces a topic's booking.
func (l *Ledger) put(b *booking) {
	if previous := l.bookings[b.topic.name]; previous != nil {
		l.update(previous, removing)
	}
	l.bookings[b.topic.name] = b
	l.update(b, adding)
}

func (l *Ledger) update(b *booking, dir direction) {
	sign := int64(dir)
	addTo(&l.current, sign*b.current)
	addTo(&l.reserved, sign*b.reserved)
	addTo(&l.counted, sign*b.counted)
	addTo(&l.growth, sign*b.growth)
	addTo(&l.uncertain, sign*b.uncertain)
	addTo(&l.deferred, sign*b.deferred())
	l.partitions += sign * b.partitions
	l.kinds[b.kind] += sign

	l.disks.update(b.topic.name, b.disks, dir)
	l.replicas.update(b.topic.name, b.replicas, dir)
}

func (l *Ledger) growingTopics() int64 { return l.kinds[estimatedGrowth] + l.kinds[knownGrowth] }

// peak is the total that is compared with the limit. An estimate is too weak a reason to reject a plan for the future
// growth of other topics.
func (l *Ledger) peak() *big.Int {
	if l.isMeasured() && l.kinds[knownGrowth] == 0 {
		return new(big.Int).Add(&l.current, &l.growth)
	}
	return new(big.Int).Set(&l.counted)
}

func (l *Ledger) fitsTotal() bool {
	return !l.limit.Exists() || l.growingTopics() == 0 || l.limit.headroom(l.peak(), &l.growth).Sign() >= 0
}

// safeDisks leaves room on each disk for what producers write between two retention checks.
func (l *Ledger) safeDisks() *placement {
	return l.disks.upTo(max(ceilingPercent, l.settings.LimitPercent))
}

func (l *Ledger) fitsPartitions(b *booking) bool {
	return l.settings.MaxPartitions == 0 || b.addedPartitions() == 0 || l.partitions <= l.settings.MaxPartitions
}

func (l *Ledger) fitsReplicas(b *booking) bool {
	return !b.replicas.adds || l.replicas.fits() && l.replicas.average() <= l.settings.MaxReplicasPerBroker
}

// ranked returns the bookings with a positive value, in descending order of it.
func (l *Ledger) ranked(value func(*booking) int64) []*booking {
	bookings := slices.DeleteFunc(
		slices.Collect(maps.Values(l.bookings)),
		func(b *booking) bool { return value(b) <= 0 },
	)
	slices.SortFunc(bookings, func(a, b *booking) int {
		return cmp.Or(cmp.Compare(value(b), value(a)), cmp.Compare(a.topic.name, b.topic.name))
	})
	return bookings
}
