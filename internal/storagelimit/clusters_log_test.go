// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"math"
	"math/rand/v2"
	"sort"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// This file is the truth of the test of whole clusters, and shares no formula with the provider. Unlike the log of the
// sweep, this one has varying traffic and constant settings. Times are hours since the cluster began.

const (
	clusterNow = 504 * 24
	clusterEnd = clusterNow + 365*24

	clusterRecordBytes = 200
	checksPerHour      = float64(hour / checkMs)
)

func hoursOf(ms int64) float64 { return float64(ms) / float64(hour) }

// trafficShape is a row of the reference's table. Unless it is steady, it has a daily cycle and slower weekends.
type trafficShape struct {
	name string
	// spread is the standard deviation of the logarithm of a day's traffic.
	spread float64
}

var (
	steadyTraffic = trafficShape{name: "Steady"}
	trafficShapes = []trafficShape{steadyTraffic, {"Varying", 0.1}, {"Bursty", 0.3}}
)

// trafficCurve has the traffic of a topic up to each hour. A steady hour adds 1.
type trafficCurve []float64

// drawCurve begins at some hour of the week.
func drawCurve(r *rand.Rand, shape trafficShape, hourOfWeek int) trafficCurve {
	weekdays := [7]float64{1, 1, 1, 1, 1, 0.6, 0.6}

	curve, noise := make(trafficCurve, clusterEnd+2), 1.0
	for h := range len(curve) - 1 {
		rate := 1.0
		if at := h + hourOfWeek; shape != steadyTraffic {
			if at%24 == 0 {
				noise = math.Exp(shape.spread * r.NormFloat64())
			}
			rate = noise * (1 + 0.6*math.Sin(float64(at)*math.Pi/12)) * weekdays[at/24%7]
		}
		curve[h+1] = curve[h] + rate
	}
	return curve
}

func (c trafficCurve) at(time float64) float64 {
	i := min(max(int(time), 0), len(c)-2)
	return c[i] + (time-float64(i))*(c[i+1]-c[i])
}

func (c trafficCurve) timeOf(amount float64) float64 {
	i := min(max(sort.SearchFloat64s(c, amount)-1, 0), len(c)-2)
	return float64(i) + (amount-c[i])/(c[i+1]-c[i])
}

// curveSegment ends at a byte of its log. It leaves the brokers at one time, and the log at another.
type curveSegment struct{ end, leavesBrokers, leavesLog float64 }

// curveLog is the whole life of a partition.
type curveLog struct {
	curve                 trafficCurve
	created, bytesPerHour float64
	segments              []curveSegment
}

func (l *curveLog) writtenBy(time float64) float64 {
	return max(0, l.curve.at(time)-l.curve.at(l.created)) * l.bytesPerHour
}

func (l *curveLog) timeOf(bytes float64) float64 {
	return l.curve.timeOf(bytes/l.bytesPerHour + l.curve.at(l.created))
}

// play rolls all segments, and schedules their deletions.
func (l *curveLog) play(c sweepConfig) {
	for time, end := l.created, 0.0; time < clusterEnd; {
		end = min(end+float64(c.segmentBytes), l.writtenBy(time+hoursOf(c.segmentMs)))
		time = l.timeOf(end)

		deletedAt := func(ms, bytes int64) float64 {
			due := math.Inf(1)
			if ms >= 0 {
				due = time + hoursOf(ms)
			}
			if bytes >= 0 {
				due = min(due, l.timeOf(end+float64(bytes)))
			}
			return math.Ceil(due*checksPerHour) / checksPerHour
		}
		total := deletedAt(c.ms, c.bytes)
		l.segments = append(l.segments, curveSegment{end, min(total, deletedAt(c.localMs, c.localBytes)), total})
	}
}

// endOfLast returns the end of the last segment that is done, or 0.
func (l *curveLog) endOfLast(isDone func(curveSegment) bool) float64 {
	if i := sort.Search(len(l.segments), func(i int) bool { return !isDone(l.segments[i]) }); i > 0 {
		return l.segments[i-1].end
	}
	return 0
}

func (l *curveLog) localStart() float64 {
	return l.endOfLast(func(s curveSegment) bool { return s.leavesBrokers <= clusterNow })
}

// hourlySizes has what a replica or a disk stores now, and after each hour of the next year.
type hourlySizes [clusterEnd - clusterNow + 1]float64

func (l *curveLog) sizes() (sizes hourlySizes) {
	left, deleted, first := l.segments, 0.0, l.curve.at(l.created)
	for i := range sizes {
		for len(left) > 0 && left[0].leavesBrokers <= float64(clusterNow+i) {
			deleted, left = left[0].end, left[1:]
		}
		sizes[i] = (l.curve[clusterNow+i]-first)*l.bytesPerHour - deleted
	}
	return sizes
}

// curveTopic has a log for each partition.
type curveTopic []*curveLog

// LookUp answers ListOffsets.
func (t curveTopic) LookUp(
	lookup traffic.Lookup, ids []measurement.Partition,
) map[measurement.Partition]traffic.Result {
	results := map[measurement.Partition]traffic.Result{}
	for _, id := range ids {
		l := t[id.ID]
		at, end := l.endOfLast(func(s curveSegment) bool { return s.leavesLog <= clusterNow }), l.writtenBy(clusterNow)
		switch lookup.Position {
		case traffic.LogStart, traffic.Oldest:
		case traffic.LocalStart:
			at = l.localStart()
		case traffic.RemoteEnd:
			at = l.endOfLast(func(s curveSegment) bool { return s.end < end }) - clusterRecordBytes
		case traffic.LogEnd:
			at = end
		case traffic.Newest:
			at = end - clusterRecordBytes
		case traffic.Since:
			at = max(at, l.writtenBy(clusterNow-hoursOf(lookup.AgeMs)))
		}

		results[id] = traffic.Result{
			IsFound: at >= 0, Offset: int64(max(at, 0) / clusterRecordBytes),
			AgeMs: int64((clusterNow-l.timeOf(at))*float64(hour)) - 1, // no real search hits its timestamp exactly
		}
	}
	return results
}
