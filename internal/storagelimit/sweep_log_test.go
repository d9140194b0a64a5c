// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// This file is the truth of the sweep. It appends to segments and deletes them, and shares no formula with the
// provider. There are three brokers, and partitions come in threes, so that all disks store the same.

const (
	checkMs           int64 = 300_000 // log.retention.check.interval.ms
	steadyRecordBytes int64 = 64
)

// steadyPace is how many records a partition gets between two checks, from some time and offset on.
type steadyPace struct{ fromMs, offset, records int64 }

// steadyLog stands for all partitions that were created together.
type steadyLog struct {
	partitions, end int64
	segments        []int64 // their base offsets; the last is active
	remoteOnly      int     // so many of the first segments have left the brokers
	paces           []steadyPace
}

func (l *steadyLog) active() int64 { return l.segments[len(l.segments)-1] }

func (l *steadyLog) bytesFrom(offset int64) int64 { return (l.end - offset) * steadyRecordBytes }

func (l *steadyLog) localBytes() int64 { return l.bytesFrom(l.segments[l.remoteOnly]) }

func (l *steadyLog) offsetAt(ms int64) int64 {
	for _, p := range slices.Backward(l.paces) {
		if p.fromMs <= ms {
			return p.offset + (ms-p.fromMs)*p.records/checkMs
		}
	}
	return 0
}

func (l *steadyLog) timeOf(offset int64) int64 {
	for _, p := range slices.Backward(l.paces) {
		if p.offset <= offset {
			return p.fromMs + (offset-p.offset)*checkMs/p.records
		}
	}
	return 0
}

// writeUntil appends records, and rolls each segment that is full or spans segment.ms.
func (l *steadyLog) writeUntil(now int64, c *sweepConfig) {
	for end := l.offsetAt(now); l.end < end; {
		roll := min(l.active()+c.segmentBytes/steadyRecordBytes, l.offsetAt(l.timeOf(l.active())+c.segmentMs))
		l.end = max(l.end, min(end, roll))
		if l.end < end {
			l.segments = append(l.segments, l.end)
		}
	}
}

// checkRetention deletes segments. The remote tier copies each one as soon as it has rolled.
func (l *steadyLog) checkRetention(now int64, c *sweepConfig) {
	isDue := func(i int, ms, bytes int64) bool {
		if i+1 == len(l.segments) {
			return false
		}
		next := l.segments[i+1]
		return ms >= 0 && now-l.timeOf(next) >= ms || bytes >= 0 && l.bytesFrom(next) >= bytes
	}

	for isDue(0, c.ms, c.bytes) || !c.tiered && l.remoteOnly > 0 {
		l.segments, l.remoteOnly = l.segments[1:], max(0, l.remoteOnly-1)
	}
	for c.tiered && isDue(l.remoteOnly, c.localMs, c.localBytes) {
		l.remoteOnly++
	}
}

// steadyTopic is a topic whose traffic is spread evenly over time and partitions.
type steadyTopic struct {
	sweepConfig
	now, bytesPerDay int64
	logs             []steadyLog
}

// with returns a copy of the topic after an apply.
func (t steadyTopic) with(c sweepConfig) *steadyTopic {
	t.logs = slices.Clone(t.logs)
	if c.generation != t.generation {
		t.logs, t.partitions = nil, 0
	}
	if added := c.partitions - t.partitions; added > 0 {
		t.logs = append(t.logs, steadyLog{partitions: added, segments: []int64{0}})
	}

	records := t.bytesPerDay * max(100, c.declaredPercent) / 100 / (day / checkMs) / c.partitions / steadyRecordBytes
	for i, l := range t.logs {
		t.logs[i].segments = slices.Clone(l.segments)
		t.logs[i].paces = append(slices.Clip(l.paces), steadyPace{t.now, l.end, records})
	}
	t.sweepConfig = c
	return &t
}

// wait lets time pass until a retention check.
func (t *steadyTopic) wait(ms int64) {
	t.now += ms
	for i := range t.logs {
		t.logs[i].writeUntil(t.now, &t.sweepConfig)
		t.logs[i].checkRetention(t.now, &t.sweepConfig)
	}
}

// storedAt is the size of all replicas at some time until the next check.
func (t *steadyTopic) storedAt(ms int64) float64 {
	var records int64
	for _, l := range t.logs {
		records += (l.offsetAt(ms) - l.segments[l.remoteOnly]) * l.partitions
	}
	return float64(records * steadyRecordBytes * t.replicas)
}

// run returns the peak of some time. It looks before each check at first, and then at intervals of 0.35% of the time
// that has passed.
func (t *steadyTopic) run(ms int64) (peak float64) {
	for start := t.now; t.now < start+ms; t.wait(checkMs * (1 + (t.now-start)/day)) {
		peak = max(peak, t.storedAt(t.now+checkMs))
	}
	return peak
}

// spanMs is the age of the oldest record in either tier.
func (t *steadyTopic) spanMs() int64 { return t.now - t.logs[0].timeOf(t.logs[0].segments[0]) }

func (t *steadyTopic) isAtSizeLimit() bool {
	stored := t.logs[0].localBytes()
	return t.bytes >= 0 && stored >= t.bytes || t.localBytes >= 0 && stored >= t.localBytes
}

func (t *steadyTopic) logOf(id int64) *steadyLog {
	for i := 0; ; i++ {
		if id -= t.logs[i].partitions; id < 0 {
			return &t.logs[i]
		}
	}
}

// LookUp answers ListOffsets.
func (t *steadyTopic) LookUp(
	lookup traffic.Lookup, ids []measurement.Partition,
) map[measurement.Partition]traffic.Result {
	results := map[measurement.Partition]traffic.Result{}
	for _, id := range ids {
		l := t.logOf(int64(id.ID))
		found := traffic.Result{IsFound: true, Offset: l.segments[0]}
		switch lookup.Position {
		case traffic.LogStart, traffic.Oldest:
		case traffic.LocalStart:
			found.Offset = l.segments[l.remoteOnly]
		case traffic.RemoteEnd:
			found.Offset, found.IsFound = max(0, l.active()-1), l.active() > 0
		case traffic.LogEnd:
			found.Offset = l.end
		case traffic.Newest:
			found.Offset = l.end - 1
		case traffic.Since:
			found.Offset = max(found.Offset, l.offsetAt(t.now-lookup.AgeMs))
		}
		found.AgeMs = t.now - l.timeOf(found.Offset) - 1 // no real search hits its timestamp exactly
		results[id] = found
	}
	return results
}

// playedCase is a case with its true sizes, which include all replicas.
type playedCase struct {
	sweepCase
	today, neighbor *steadyTopic
	planned         sweepConfig
	// peak includes neighborPeak.
	peak, neighborPeak float64
}

func (c sweepCase) play() playedCase {
	t := steadyTopic{bytesPerDay: c.bytesPerDay}.with(c.created)
	t.wait(c.ageMs - c.earlierMs)
	t = t.with(edited(c.created, c.earlier))
	t.wait(c.earlierMs)

	p := playedCase{sweepCase: c, today: t, planned: edited(t.sweepConfig, c.edits)}
	p.peak = max(t.storedAt(t.now), t.with(p.planned).run(365*day))

	if c.hasNeighbor { // it is full after two hours, and then hardly varies
		p.neighbor = steadyTopic{bytesPerDay: int64(p.peak / 20 * 12 / 3)}.with(sweepConfig{
			partitions: 3, replicas: 3, ms: 2 * hour, bytes: unlimited, segmentMs: checkMs, segmentBytes: gib,
			declaredPercent: 100,
		})
		p.neighborPeak = p.neighbor.run(3 * hour)
		p.peak += p.neighborPeak
	}
	return p
}

// peakWithoutPlan is the peak if the topic is not edited.
func (p playedCase) peakWithoutPlan() float64 {
	return p.today.with(p.today.sweepConfig).run(365*day) + p.neighborPeak
}

// segmentsOf is one whole segment in each replica.
func (p playedCase) segmentsOf(c sweepConfig) float64 {
	perCheck := p.bytesPerDay * max(100, p.planned.declaredPercent) / 100 / c.partitions / (day / checkMs)
	return float64(min(c.segmentBytes, perCheck*(c.segmentMs/checkMs)) * c.partitions * c.replicas)
}

func (p playedCase) gotPartitions() bool  { return p.today.partitions > p.created.partitions }
func (p playedCase) addsPartitions() bool { return p.planned.partitions > p.today.partitions }
func (p playedCase) addsReplicas() bool   { return p.planned.replicas > p.today.replicas }
func (p playedCase) raisesTraffic() bool  { return p.planned.declaredPercent > 100 }
func (p playedCase) replaces() bool       { return p.planned.generation != p.today.generation }
