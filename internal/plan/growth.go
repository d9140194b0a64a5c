// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"fmt"
	"math"
	"math/big"
	"slices"
	"sort"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Measured accounting compares what is on the brokers' disks, and what a plan is expected to add, with the disks.
// Numbers are exact, and rounded up once.

// yearMs is how far a plan looks ahead. Without an end, each topic that is kept for ever would be too large.
const yearMs = 365 * daySeconds * 1000

const daySeconds = 24 * 60 * 60

// measured is what the disks tell, over all replicas.
type measured struct {
	sizes map[string]int64
	// rates are the bytes per second that producers write, of the topics that tell.
	rates   map[string]int64
	average *big.Rat // what a live topic has for each replica and millisecond that it keeps
	mean    *big.Rat // what a live topic has
	percent *big.Rat // 1 % of the capacity: the most that is expected of a topic that nobody knows
}

// Measure returns the cluster and the limit as measured accounting takes them.
func (c *Cluster) Measure(
	disks quota.Disks,
	offsets map[string][]quota.Offsets,
	settings quota.Settings,
) (*Cluster, quota.Limit) {
	m := &measured{sizes: map[string]int64{}, rates: map[string]int64{}, average: new(big.Rat), mean: new(big.Rat)}
	var stored, topics, timed int64
	for name, topic := range disks.Topics {
		if !strings.HasPrefix(name, c.TopicPrefix) {
			continue
		}
		live, known := c.Topics[name]
		size := c.stored(name, topic)
		m.sizes[name] = size
		stored += size
		if !known || !c.Counts(name) {
			continue
		}
		if usage := c.Usage(name, topic, offsets[name]); usage.Steady {
			m.rates[name] = *usage.BytesPerSecond
		}
		topics++
		m.mean.Add(m.mean, rat(size))
		if e := extentOf(live); e.window != nil {
			timed++
			m.average.Add(m.average, new(big.Rat).Quo(rat(size), product(e.window, e.replicas)))
		}
	}
	m.mean.Quo(m.mean, rat(max(topics, 1)))
	m.average.Quo(m.average, rat(max(timed, 1)))
	limit := settings.Measured(disks, stored)
	m.percent = big.NewRat(limit.CapacityBytes, 100)
	cluster := *c
	cluster.measured = m
	return &cluster, limit
}

// stored is what a topic has on the disks, over all replicas.
func (c *Cluster) stored(name string, topic quota.Stored) int64 {
	if live, known := c.Topics[name]; known {
		return topic.ReplicaBytes * max(live.ReplicationFactor, 1)
	}
	return topic.ReplicaBytes * topic.Replicas
}

// extent is what limits a topic's data on the brokers' disks; nil is no limit.
type extent struct {
	partitions, replicas *big.Rat
	window               *big.Rat // milliseconds
	least                *big.Rat // what the limit by size keeps of a partition
	most                 *big.Rat // the same with the segment that is written to
	segmentMs            *big.Rat
	segmentBytes         *big.Rat
	compacts             bool // older records of a key go
	compacted            bool // and no others do
}

func extentOf(state State) extent {
	e := extent{partitions: rat(max(state.Partitions, 1)), replicas: rat(max(state.ReplicationFactor, 1))}
	e.compacts = compacts(state)
	rules, err := retention.ReadRules(state.Settings)
	if err != nil {
		e.compacted = true
		return e
	}
	e.segmentMs, e.segmentBytes = rat(rules.SegmentMs), rat(rules.SegmentBytes)
	ms, bytes := rules.RetentionMs, rules.RetentionBytes
	if rules.Tiered {
		ms, bytes = rules.LocalMs, rules.LocalBytes
	}
	if window, bounded := ms.Bounded(); bounded {
		e.window = rat(max(window, 1))
	}
	if limit, bounded := bytes.Bounded(); bounded {
		e.least = rat(limit)
		e.most = new(big.Rat).Add(e.least, e.segmentBytes)
	}
	return e
}

// total is what some bytes of a partition are for the topic.
func (e extent) total(bytes *big.Rat) *big.Rat {
	return product(bytes, product(e.partitions, e.replicas))
}

// isHeldAt says that a topic of this size has reached its size limit.
func (e extent) isHeldAt(size int64) bool {
	return e.least != nil && rat(size).Cmp(e.total(e.least)) >= 0
}

// settlesAt is what a topic becomes at a steady rate; nil where nothing limits it. Data within the time limit is there,
// and on average half of each segment that is being written is older.
func (e extent) settlesAt(bytesPerSecond int64) *big.Rat {
	perMs := big.NewRat(bytesPerSecond, 1000)
	kept := product(perMs, e.window)
	if kept != nil {
		open := least(product(perMs, e.segmentMs), product(e.segmentBytes, e.partitions))
		kept = product(kept.Add(kept, open.Mul(open, big.NewRat(1, 2))), e.replicas)
	}
	return least(kept, e.total(e.most))
}

// settlesWithinYear is what a topic becomes in a year at most.
func (e extent) settlesWithinYear(bytesPerSecond int64) *big.Rat {
	e.window = least(e.window, rat(yearMs))
	return e.settlesAt(bytesPerSecond)
}

// keepsMoreThan says that records stay on the brokers' disks for longer, or up to a larger size.
func (e extent) keepsMoreThan(before extent) bool {
	return before.compacts && !e.compacts || e.compacted && !before.compacted ||
		isAbove(least(e.window, rat(yearMs)), before.window) ||
		isAbove(e.most, before.most)
}

// isAbove compares limits. Without one there is nothing above.
func isAbove(a, b *big.Rat) bool { return b != nil && (a == nil || a.Cmp(b) > 0) }

// Grows says whether a topic may take up more in one of these states than now. It needs no sizes.
func (c *Cluster) Grows(name string, states []State) bool {
	live, isLive := c.Topics[name]
	before := extentOf(live)
	return !isLive || slices.ContainsFunc(states, func(state State) bool {
		after := extentOf(state)
		return after.keepsMoreThan(before) || isAbove(after.replicas, before.replicas) ||
			after.most != nil && isAbove(after.partitions, before.partitions)
	})
}

// outlook is what a topic will take up.
type outlook struct {
	bytes *big.Rat
	// rate is the bytes per second that producers write, where that is what fills it; else 0.
	rate int64
	// unknown says why it may become more, and what would tell; else it is empty.
	unknown string
}

// expected is what a topic will take up: never less than now.
func (c *Cluster) expected(name string, planned State) reservation.Amount {
	return reservation.Bytes(roundUp(c.outlook(name, planned).bytes))
}

// outlook of a live topic rests on its rate where it keeps more, and else on its size.
func (c *Cluster) outlook(name string, planned State) outlook {
	live, isLive := c.Topics[name]
	before, after := extentOf(live), extentOf(planned)
	rate, isKnown := c.measured.rates[name]
	if planned.BytesPerSecond > 0 {
		rate, isKnown = planned.BytesPerSecond, true
	}
	isKnown = isKnown && !after.compacted
	if !isLive && !isKnown {
		return c.outlookNew(after)
	}
	var settled *big.Rat
	if isKnown {
		settled = after.settlesWithinYear(rate)
	}
	if !isLive {
		return outlook{bytes: settled, rate: rate}
	}
	size := rat(c.measured.sizes[name])
	will := outlook{bytes: new(big.Rat).Quo(product(size, after.replicas), before.replicas)}
	if isAbove(before.window, after.window) { // that is deleted before replicas are added
		will.bytes = least(will.bytes, settled)
	}
	if before.isHeldAt(c.measured.sizes[name]) && isAbove(after.partitions, before.partitions) {
		spread := new(big.Rat).Quo(product(will.bytes, after.partitions), before.partitions)
		will.bytes = larger(will.bytes, least(spread, settled))
	}
	will.bytes = larger(size, least(will.bytes, after.total(after.most)))
	switch {
	case !after.keepsMoreThan(before):
	case after.compacted:
		will.unknown = growsWithKeys
	case !isKnown && before.compacts:
		will.unknown = "The rate of a compacted topic cannot be measured. Set " + topicconfig.Throughput + "."
	case !isKnown:
		will.unknown = "Its rate can be measured once its records span a day. Until then, set " +
			topicconfig.Throughput + "."
	case settled.Cmp(will.bytes) > 0:
		will.bytes, will.rate = settled, rate
	}
	return will
}

// compacts says that offsets have gaps, so that they tell no rate.
func compacts(topic State) bool {
	policy, err := topic.Settings.Policy()
	return err != nil || policy.Compact
}

const growsWithKeys = "A compacted topic grows with its keys. The data source kafkastorage_disk_usage shows its size."

// outlookNew is that of a new topic that nobody knows: what the others have, and little of the disks.
func (c *Cluster) outlookNew(after extent) outlook {
	usual := c.measured.mean
	if !after.compacted {
		usual = product(c.measured.average, product(least(after.window, rat(yearMs)), after.replicas))
	}
	will := outlook{bytes: least(usual, after.total(after.most), c.measured.percent)}
	switch {
	case after.compacted && usual.Sign() == 0:
		will.unknown = growsWithKeys
	case usual.Sign() == 0:
		will.unknown = "No topic has data to compare it with. Set " + topicconfig.Throughput + "."
	case !after.compacted && after.window == nil:
		will.unknown = "It is kept forever, and its rate is not known. Set " + topicconfig.Throughput + "."
	}
	return will
}

// AdviseGrowth warns of a topic that may fill the disks, where nothing tells whether it does.
func (c *Cluster) AdviseGrowth(v quota.Verdict, limit quota.Limit, planned State) []problem.Problem {
	if c.measured == nil {
		return nil
	}
	after, will := extentOf(planned), c.outlook(v.Topic, planned)
	left := new(big.Int).Sub(big.NewInt(limit.Bytes), v.Live)
	left.Add(left, big.NewInt(c.measured.sizes[v.Topic]))
	if will.unknown == "" || !isAbove(after.total(after.most), new(big.Rat).SetInt(left)) {
		return nil
	}
	return []problem.Problem{problem.Warnf("name", "Growth of the topic is not known",
		"%q may fill the disks. %s", v.Topic, will.unknown)}
}

// CheckTrend warns that the disks will be full although nothing changes.
func (c *Cluster) CheckTrend(limit quota.Limit) []problem.Problem {
	type growth struct{ daily, most *big.Rat }
	var growing []growth
	for name, rate := range c.measured.rates {
		now := extentOf(c.Topics[name])
		grows := new(big.Rat).Sub(now.settlesWithinYear(rate), rat(c.measured.sizes[name]))
		if grows.Sign() > 0 {
			growing = append(growing, growth{product(rat(rate), product(rat(daySeconds), now.replicas)), grows})
		}
	}
	days := 1 + sort.Search(365, func(day int) bool {
		sum := new(big.Rat)
		for _, topic := range growing {
			sum.Add(sum, least(product(topic.daily, rat(int64(day+1))), topic.most))
		}
		return sum.Cmp(rat(limit.FreeBytes)) >= 0
	})
	if days > 365 || len(growing) == 0 {
		return nil
	}
	return []problem.Problem{problem.Warnf("", "Disks will be full without this plan",
		"At today's rates the disks will be full within %s, because topics have not reached their limits yet. The "+
			"data source kafkastorage_disk_usage shows which (settles_at_bytes).", units.Count(int64(days), "day"))}
}

// adviseTiers says how a new tiered topic stays small on the brokers' disks.
func (c *Cluster) adviseTiers(name string, planned State, capacity int64) []problem.Problem {
	rules, err := retention.ReadRules(planned.Settings)
	_, isLive := c.Topics[name]
	_, isSet := planned.Own[topicconfig.LocalRetentionBytes]
	if isLive || err != nil || capacity == 0 || !rules.Tiered || !c.Platform.Tiers() || isSet {
		return nil
	}
	good := capacity/100/(max(planned.Partitions, 1)*max(planned.ReplicationFactor, 1)) - rules.SegmentBytes
	good = max(good, rules.SegmentBytes)
	if limit, bounded := rules.LocalBytes.Bounded(); bounded && limit <= good {
		return nil
	}
	return []problem.Problem{{
		Severity: problem.Advice, At: topicconfig.RemoteStorageEnable,
		Title: "Tiered topic can fill the brokers' disks",
		Detail: fmt.Sprintf("%q: set %q = %q (%s per partition). Older records are then read from the remote tier, "+
			"and none are lost.", name, topicconfig.LocalRetentionBytes, fmt.Sprint(good), readable(good)),
	}}
}

// roundUp is the next integer, or the largest that there is.
func roundUp(r *big.Rat) int64 {
	up := new(big.Int).Sub(r.Denom(), big.NewInt(1))
	up.Quo(up.Add(up, r.Num()), r.Denom())
	if !up.IsInt64() {
		return math.MaxInt64
	}
	return up.Int64()
}

func rat(n int64) *big.Rat { return new(big.Rat).SetInt64(n) }

// product multiplies; without a limit there is none afterwards.
func product(a, b *big.Rat) *big.Rat {
	if a == nil || b == nil {
		return nil
	}
	return new(big.Rat).Mul(a, b)
}

func larger(a, b *big.Rat) *big.Rat {
	if a.Cmp(b) > 0 {
		return a
	}
	return b
}

// least is the smallest of some limits; nil where there is none.
func least(limits ...*big.Rat) (smallest *big.Rat) {
	for _, limit := range limits {
		if limit != nil && (smallest == nil || limit.Cmp(smallest) < 0) {
			smallest = limit
		}
	}
	return smallest
}
