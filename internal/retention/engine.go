// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention

import "math/bits"

// engine computes either the earliest or the latest case of a scenario. At a constant rate, all segments are active for
// equally long, so each can be computed independently.
type engine struct {
	Scenario
	late     bool
	length   int64 // how long a segment is active
	closedBy Reason
}

// life records the time and the reason of each step of a segment.
type life struct {
	number int64
	newest int64 // the timestamp of its newest record
	at     [steps]int64
	why    [steps]Reason
}

// gone returns when the segment becomes unreadable.
func (l life) gone() int64 {
	if l.at[Copied] != Never {
		return l.at[DeletedRemotely]
	}
	return l.at[DeletedLocally]
}

func newEngine(s Scenario, late bool) engine {
	if s.Stop <= s.Start {
		s.Stop = Never
	}
	if s.CheckMs == 0 {
		s.CheckMs = 300000
	}
	if s.TaskMs == 0 {
		s.TaskMs = 30000
	}

	if s.BytesPerSecond == 0 && !late {
		s.BytesPerSecond = Never // the earliest case is a partition that fills segments instantly
	}

	e := engine{Scenario: s, late: late}
	size, time := s.Rules.SegmentBytes, s.Rules.SegmentMs
	switch {
	case s.ApsaraMQ != nil:
		time = Never
	case !late:
		size = min(size, s.Rules.LeastIndexedBytes)
		time -= min(time, s.Rules.SegmentJitterMs)
	}

	e.length, e.closedBy = e.timeToWrite(size), BySize
	if time < e.length {
		e.length, e.closedBy = time, ByTime
	}

	e.length = max(1, e.length)
	return e
}

// round returns when a periodic broker task acts on something that is due.
func (e engine) round(due, interval int64) int64 {
	if e.late {
		return plus(due, interval)
	}
	return due
}

// follow computes the lifecycle of a segment. Only an append rolls a segment by size or time (LogSegment.shouldRoll),
// so the last segment of an idle partition stays active.
func (e engine) follow(number int64) life {
	l := life{number: number, at: [steps]int64{e.Start + number*e.length, Never, Never, Never, Never}}
	full := plus(l.at[Opened], e.length)
	l.newest = min(full, e.Stop)
	if full < e.Stop {
		l.at[Closed], l.why[Closed] = full, e.closedBy
	}
	if e.ApsaraMQ != nil {
		e.deleteByDisk(&l)
		return l
	}

	untiered := l
	e.deleteByCheck(&untiered)
	if e.Rules.Tiered && untiered.at[DeletedLocally] >= e.TieredFrom {
		e.tier(&l)
		return l
	}
	return untiered
}

// deleteByCheck schedules the deletion of a segment without tiered storage (UnifiedLog.deleteOldSegments). The
// retention check rolls an expired active segment and deletes it immediately.
func (e engine) deleteByCheck(l *life) {
	due, why := e.due(l, e.Rules.RetentionMs, e.Rules.RetentionBytes)
	l.at[DeletedLocally], l.why[DeletedLocally] = e.round(due, e.CheckMs), why
	if l.at[Closed] == Never {
		l.at[Closed], l.why[Closed] = l.at[DeletedLocally], ByRetention
	}
}

// due returns when a segment expires: when its newest record reaches the age limit, or the data after it reaches the
// size limit.
func (e engine) due(l *life, age, size Limit) (int64, Reason) {
	old, behind := int64(Never), int64(Never)
	if ms, bounded := age.Bounded(); bounded {
		old = plus(l.newest, ms)
	}
	if bytes, bounded := size.Bounded(); bounded {
		if at := plus(l.newest, e.timeToWrite(bytes)); at <= e.Stop {
			behind = at
		}
	}

	if behind < old {
		return behind, BySize
	}
	return old, ByTime
}

// purged returns when a segment's files are removed from the broker's disk.
func (e engine) purged(l life) int64 { return plus(l.at[DeletedLocally], e.Rules.FileDeleteDelayMs) }

func (e engine) timeToWrite(bytes int64) int64 { return mulDiv(bytes, 1000, e.BytesPerSecond) }

func (e engine) written(ms int64) int64 { return mulDiv(e.BytesPerSecond, ms, 1000) }

// plus adds two non-negative numbers. It returns Never on overflow.
func plus(a, b int64) int64 {
	if a > Never-b {
		return Never
	}
	return a + b
}

// mulDiv returns a*b/c for non-negative numbers, with a 128-bit product. It returns Never on overflow or if c is 0.
func mulDiv(a, b, c int64) int64 {
	hi, lo := bits.Mul64(uint64(a), uint64(b))
	if hi >= uint64(c) {
		return Never
	}
	quotient, _ := bits.Div64(hi, lo, uint64(c))
	return int64(min(quotient, Never))
}
