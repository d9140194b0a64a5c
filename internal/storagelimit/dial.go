// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"math"
	"math/bits"
	"slices"
	"strconv"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// dial is a quantity of a topic that a suggestion can lower.
type dial int

const (
	timeDial dial = iota
	sizeDial
	partitionDial
	segmentDial
)

// costsNothing reports whether a topic keeps the same records with a lower value.
func (d dial) costsNothing() bool { return d == segmentDial }

// partitionsKey stands for the number of partitions among the keys of Kafka's settings.
const partitionsKey = "partitions"

// noLimit is the value of a retention that deletes nothing.
const noLimit = math.MaxInt64

// localKeys has the local counterpart of each retention setting.
var localKeys = map[string]string{
	topicconfig.RetentionMs: topicconfig.LocalRetentionMs, topicconfig.RetentionBytes: topicconfig.LocalRetentionBytes,
}

func isLocal(key string) bool {
	return key == topicconfig.LocalRetentionMs || key == topicconfig.LocalRetentionBytes
}

// read returns the value that applies on the brokers.
func (d dial) read(b plan.Bounds) int64 {
	limit := b.RetentionMs
	switch {
	case d == partitionDial:
		return b.Partitions
	case d == segmentDial:
		return b.Rules.SegmentBytes
	case d == sizeDial && !b.HasSizeLimit():
		return noLimit
	case d == sizeDial:
		limit = b.RetentionBytes
	}

	if value, isBounded := limit.Bounded(); isBounded {
		return value
	}
	return noLimit
}

// roundDown returns whole hours, or whole days above two. A size keeps its four highest bits, which gives values such
// as 13 GiB or 6.5 MiB, and a segment is a power of two.
func (d dial) roundDown(value int64) int64 {
	switch {
	case d == partitionDial:
		return value
	case d == segmentDial:
		return 1 << bits.Len64(uint64(value)) >> 1
	case d == sizeDial:
		dropped := max(0, bits.Len64(uint64(value))-4)
		return value >> dropped << dropped
	case value > 2*units.DayMs:
		return value - value%units.DayMs
	}
	return value - value%units.HourMs
}

// roundValues returns those from least to most, in ascending order. least must be positive.
func (d dial) roundValues(least, most int64) (values []int64) {
	for value := d.roundDown(max(most, 0)); value >= least; value = d.roundDown(value - 1) {
		values = append(values, value)
	}
	slices.Reverse(values)
	return values
}

// modest is a value that is reasonable for many topics, however much more they have asked for.
func (d dial) modest() int64 {
	return map[dial]int64{timeDial: units.DayMs, sizeDial: 1 << 30, partitionDial: 3}[d]
}

// position is where one topic stands on a dial.
type position struct {
	booking *booking
	dial    dial
	// key is the setting that turns the dial for this topic.
	key string
	// today is 0 for a new topic, and most is the highest value below the planned one that a message may name.
	today, planned, most int64
	// floor is the lowest value that a message may name, if today's is not what decides that.
	floor int64
}

// positionOn returns false if the topic has no setting for the dial, or if lowering it is pointless.
func (l *Ledger) positionOn(d dial, b *booking) (position, bool) {
	c, state := l.cluster, b.state

	// A topic that its second resource makes tiered also counts as it is before that.
	isUntiered := func(state plan.State) bool { return !state.Settings.IsTiered() }
	if i := slices.IndexFunc(b.change.States, isUntiered); i >= 0 && !isUntiered(state) {
		state = b.change.States[i]
	}

	bounds := c.BoundsOf(state)
	p := position{booking: b, dial: d, planned: d.read(bounds)}

	var ok bool
	switch d {
	case timeDial:
		p.key = timeKeyOf(bounds)
		p.most, ok = c.Platform.Suggestion(c.StorageOf(state), p.key, retention.HorizonMs)
	case sizeDial:
		p.key, p.most, ok = c.SuggestedRetention(state, func(string, int64) bool { return true })
		ok = ok && !b.stopsCopying()
	case partitionDial:
		// Without a size limit, fewer partitions only save parts of segments, unless the service waits for full ones.
		saves := bounds.HasSizeLimit() || bounds.Cleanup.KeepsActiveSegment || b.reserved > 0
		p.key, p.most, ok = partitionsKey, noLimit, saves || exceededBy(b, partitionCount, replicaCount) != nil
		p.floor = c.StorageOf(state).MinPartitions
	case segmentDial:
		p.key = topicconfig.SegmentBytes
		p.floor, p.most, ok = l.smallerSegments(b, state)
	}

	p.today, p.most = b.topic.valueOf(d, p.key), min(p.most, p.planned-1)
	return p, ok
}

// least is the lowest value worth naming. Today's value only is if the plan changes something else too, because it
// would otherwise disguise an undo.
func (p position) least() int64 {
	if causes, cuts := changesOf(p.booking); p.today > 0 && len(causes)+len(cuts) > 1 {
		return p.today
	}
	return max(p.today+1, p.floor)
}

func timeKeyOf(b plan.Bounds) string {
	switch {
	case b.CompactsOnly:
		return topicconfig.MinCompactionLagMs
	case b.Rules.Tiered:
		return topicconfig.LocalRetentionMs
	}
	return topicconfig.RetentionMs
}

// valueOf returns what a topic has today. A lower total retention would delete records, also from the remote tier.
func (t *topic) valueOf(d dial, key string) int64 {
	switch value, err := t.state.Settings.Integer(key); {
	case !t.exists:
		return 0
	case d == partitionDial || isLocal(key):
		return d.read(t.Bounds)
	case err == nil && value >= 0:
		return value
	}
	return noLimit
}

// retentionDials has the dial of each retention setting.
var retentionDials = map[string]dial{
	topicconfig.RetentionMs: timeDial, topicconfig.LocalRetentionMs: timeDial,
	topicconfig.RetentionBytes: sizeDial, topicconfig.LocalRetentionBytes: sizeDial,
}

// isCut reports whether a planned state lowers a retention, which never makes the topic grow. A first size limit is no
// cut, because it can reserve more than the topic stores.
func (t *topic) isCut(key string, after plan.State) bool {
	d, isRetention := retentionDials[key]
	planned, err := after.Settings.Integer(key)
	today := t.valueOf(d, key)
	return isRetention && err == nil && planned >= 0 && planned < today && (d != sizeDial || today != noLimit)
}

// allows reports whether the platform and the topic's local retention permit a value.
func (l *Ledger) allows(p position, value int64) bool {
	if p.dial == partitionDial {
		return value >= p.floor
	}

	keepsMoreLocally := slices.ContainsFunc(p.booking.change.States, func(state plan.State) bool {
		local, err := state.Settings.Integer(localKeys[p.key])
		return state.Settings.IsTiered() && err == nil && local > value
	})
	_, isAllowed := l.cluster.Platform.Suggestion(l.cluster.StorageOf(p.booking.state), p.key, value)
	return isAllowed && p.floor <= value && value <= p.most && !keepsMoreLocally
}

// edited is a topic whose configuration has another value for one key. A state that the topic only passes through
// keeps its value, unless that comes from the same place in the configuration.
func (l *Ledger) edited(b *booking, key string, value int64) *booking {
	change := b.change
	change.States, change.targets = slices.Clone(change.States), nil
	if len(change.States) == 0 { // so far, only the declared rate changes
		change.States, change.KeepsSettings = []plan.State{b.state}, false
	}

	for i, state := range change.States {
		switch {
		case key == partitionsKey && state.Partitions == b.state.Partitions:
			change.States[i].Partitions = value
		case key != partitionsKey && state.Settings[key] == b.state.Settings[key]:
			change.States[i].Settings = topicconfig.Settings{key: strconv.FormatInt(value, 10)}.Over(state.Settings)
		}
	}
	return l.evaluate(b.topic, change)
}

// undone is a topic without its change. It keeps the rate that it declared before.
func (l *Ledger) undone(b *booking) *booking {
	if !b.topic.exists {
		return l.evaluate(b.topic, Proposal{})
	}

	change := Proposal{DeclaredRate: b.change.DeclaredRate, KeepsSettings: true}
	if b.change.RaisesRate {
		change.DeclaredRate = b.change.PriorRate
	}
	if b.change.Replaces {
		change.States, change.Replaces, change.KeepsSettings = []plan.State{b.topic.state}, true, false
	}
	return l.evaluate(b.topic, change)
}

// argumentFor returns the argument of the tiered storage resource that manages a setting of the topic, or "".
func (b *booking) argumentFor(key string) string {
	if !b.change.HasTierResource || !isLocal(key) {
		return ""
	}
	return strings.ReplaceAll(key, ".", "_")
}

// stopsCopying reports whether a tiered topic has copying disabled after the plan. No remedy sets a size limit on
// it, because Kafka could delete records within that limit (see checkStoppedCopying in package plan).
func (b *booking) stopsCopying() bool {
	planned := b.finalState().Settings
	return b.topic.state.Settings.IsTiered() && planned.IsTiered() && planned.IsTrue(topicconfig.RemoteLogCopyDisable)
}
