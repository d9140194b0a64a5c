// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// This file draws the cases of the sweep, and describes them.

// sweepConfig is a topic resource. The local retention only applies if the topic is tiered.
type sweepConfig struct {
	partitions, replicas          int64
	ms, bytes                     int64
	segmentMs, segmentBytes       int64
	localMs, localBytes           int64
	tiered, stopsCopies, compacts bool // compacts is compact,delete, with keys that never repeat
	// declaredPercent is the declared rate, relative to the traffic so far. Above 100, producers follow it.
	declaredPercent int64
	generation      int // a replacement raises it
}

// likeTotal is the local retention that stands for the total one.
const likeTotal = -2

func (c sweepConfig) isValid() bool {
	within := func(local, total int64) bool { return total == unlimited || local <= total }
	return !c.tiered || !c.compacts && within(c.localMs, c.ms) && within(c.localBytes, c.bytes)
}

// outlastsAYear is about the retention on the brokers. No local retention of the sweep is that long.
func (c sweepConfig) outlastsAYear() bool {
	return c.localMs == likeTotal && (c.ms == unlimited || c.ms > 365*day)
}

// keepsAtMostADay is also about the retention on the brokers.
func (c sweepConfig) keepsAtMostADay() bool {
	isShort := func(ms int64) bool { return ms >= 0 && ms <= day }
	return isShort(c.ms) || isShort(c.localMs)
}

func (c *sweepConfig) endTiering() {
	c.tiered, c.stopsCopies, c.localMs, c.localBytes = false, false, likeTotal, likeTotal
}

type sweepEdit func(*sweepConfig)

type sweepQuota string

const (
	diskQuota           sweepQuota = "disks"
	measuredBudgetQuota sweepQuota = "measured budget"
)

// sweepCase is the life of a topic up to a plan. The topic was created ageMs ago, and got the earlier edits
// earlierMs ago. The plan makes the other edits.
type sweepCase struct {
	bytesPerDay, ageMs, earlierMs int64
	created                       sweepConfig
	earlier, edits                []sweepEdit
	hasNeighbor                   bool // the plan also creates a topic, a twentieth as large
	quota                         sweepQuota
}

// drawSweepCase must keep the order of its draws, because the counts of [sweepCauses] depend on it.
func drawSweepCase(seed uint64) sweepCase {
	r := rand.New(rand.NewPCG(16, seed))
	for {
		c := sweepCase{
			bytesPerDay: pick(r, 300*mib, 3*gib, 30*gib, 300*gib),
			ageMs:       pick[int64](r, 2, 4, 8, 20, 45, 100, 200, 370, 500, 1095)*day + r.Int64N(288)*checkMs,
			earlierMs:   pick[int64](r, 1, 4, 12, 25, 40, 72, 144, 240, 720)*hour + r.Int64N(12)*checkMs,
			quota:       pick(r, diskQuota, diskQuota, diskQuota, measuredBudgetQuota),
			created: sweepConfig{
				partitions: pick[int64](r, 3, 6, 12), replicas: pick[int64](r, 1, 2, 3, 3), ms: drawRetention(r),
				bytes: unlimited, segmentMs: 7 * day, segmentBytes: gib, localMs: likeTotal, localBytes: likeTotal,
			},
		}
		c.created = edited(c.created, c.drawEdits(r, r.IntN(6)))
		c.earlier, c.edits = c.drawEdits(r, r.IntN(2)), c.drawEdits(r, pick(r, 0, 1, 1, 2, 2))
		c.hasNeighbor = len(c.edits) == 0 || r.IntN(5) == 0
		if c.isValid() {
			return c
		}
	}
}

func drawRetention(r *rand.Rand) int64 {
	return pick(r, hour, 6*hour, day, 2*day, 3*day, 7*day, 7*day, 14*day, 30*day, 90*day, 180*day, 365*day, 400*day,
		730*day, 1095*day, 3650*day, unlimited, unlimited)
}

func (c sweepCase) drawEdits(r *rand.Rand, count int) (edits []sweepEdit) {
	for range count {
		ms, localMs := drawRetention(r), pick(r, likeTotal, hour, 6*hour, day, 3*day, 7*day, 30*day)
		bytes := c.bytesPerDay / c.created.partitions * pick[int64](r, 4, 18, 48, 240, 1000, 5000, 20_000) / 24
		segmentMs, segmentBytes := pick(r, hour, day, 7*day, 30*day), pick(r, 100*mib, 256*mib, gib, 2*gib-1)
		factor, replicas, declared := pick[int64](r, 2, 4), 1+r.Int64N(3), pick[int64](r, 0, 50, 100, 100, 200)

		edits = append(edits, pick[sweepEdit](r,
			func(c *sweepConfig) { c.ms = ms },
			func(c *sweepConfig) { c.ms = ms },
			func(c *sweepConfig) { c.ms = ms },
			func(c *sweepConfig) { c.bytes = bytes },
			func(c *sweepConfig) { c.bytes = bytes },
			func(c *sweepConfig) { c.bytes = max(unlimited, c.bytes*factor) },
			func(c *sweepConfig) { c.bytes = unlimited },
			func(c *sweepConfig) { c.segmentMs = segmentMs },
			func(c *sweepConfig) { c.segmentBytes = segmentBytes },
			func(c *sweepConfig) { c.partitions += 3 },
			func(c *sweepConfig) { c.partitions *= factor },
			func(c *sweepConfig) { c.replicas = replicas },
			func(c *sweepConfig) { c.compacts = !c.compacts },
			func(c *sweepConfig) { c.tiered, c.stopsCopies, c.localMs = true, false, localMs },
			func(c *sweepConfig) { c.tiered, c.stopsCopies, c.localBytes = true, false, bytes },
			func(c *sweepConfig) { c.stopsCopies, c.localMs, c.localBytes = c.tiered, likeTotal, likeTotal },
			func(c *sweepConfig) { c.endTiering() },
			func(c *sweepConfig) { c.declaredPercent = declared },
			func(c *sweepConfig) { c.generation++ },
			func(c *sweepConfig) { c.generation, c.partitions = c.generation+1, 3 },
		))
	}
	return edits
}

func edited(c sweepConfig, edits []sweepEdit) sweepConfig {
	for _, edit := range edits {
		edit(&c)
	}
	return c
}

// isValid reports whether Kafka accepts each step, each step changes something, and the past has steady traffic.
func (c sweepCase) isValid() bool {
	today := edited(c.created, c.earlier)
	planned := edited(today, c.edits)

	isAccepted := c.created.isValid() && today.isValid() && planned.isValid() && !c.created.stopsCopies
	changes := (len(c.earlier) == 0 || today != c.created) && (planned != today || len(c.edits) == 0 && c.hasNeighbor)
	isSteady := c.earlierMs < c.ageMs && today.generation == c.created.generation &&
		max(c.created.declaredPercent, today.declaredPercent) <= 100
	return isAccepted && changes && isSteady && max(today.partitions, planned.partitions) <= 48
}

func (c sweepCase) String() string {
	defaults := sweepConfig{
		bytes: unlimited, segmentMs: 7 * day, segmentBytes: gib, localMs: likeTotal, localBytes: likeTotal,
		generation: c.created.generation,
	}
	text := fmt.Sprintf("%s, %.1f GiB a day for %d days: %s",
		c.quota, float64(c.bytesPerDay)/float64(gib), c.ageMs/day, c.created.changesFrom(defaults))

	today := edited(c.created, c.earlier)
	if len(c.earlier) > 0 {
		text += fmt.Sprintf(" | %d hours ago: %s", c.earlierMs/hour, today.changesFrom(c.created))
	}
	if len(c.edits) > 0 {
		text += " | plan: " + edited(today, c.edits).changesFrom(today)
	}
	if c.hasNeighbor {
		text += " | plan: another topic"
	}
	return text
}

func (c sweepConfig) changesFrom(before sweepConfig) string {
	old := before.words()
	isOld := func(word string) bool { return slices.Contains(old, word) }
	return strings.Join(slices.DeleteFunc(c.words(), isOld), " ")
}

func (c sweepConfig) words() []string {
	in := func(n, unit int64, suffix string) string {
		if n < 0 {
			return fmt.Sprint(n)
		}
		return fmt.Sprintf("%.4g%s", float64(n)/float64(unit), suffix)
	}
	return []string{
		fmt.Sprint("partitions=", c.partitions), fmt.Sprint("replicas=", c.replicas),
		"ms=" + in(c.ms, day, "d"), "bytes=" + in(c.bytes, gib, "G"),
		"segment.ms=" + in(c.segmentMs, day, "d"), "segment.bytes=" + in(c.segmentBytes, gib, "G"),
		fmt.Sprint("tiered=", c.tiered), fmt.Sprint("copy.disable=", c.stopsCopies),
		"local.ms=" + in(c.localMs, day, "d"), "local.bytes=" + in(c.localBytes, gib, "G"),
		fmt.Sprint("compacts=", c.compacts), fmt.Sprint("declared=", c.declaredPercent, "%"),
		fmt.Sprint("generation=", c.generation),
	}
}
