// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention

import (
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Period is a time in which a log got some bytes at an even rate.
type Period struct{ Ms, Bytes int64 }

// Hold keeps a log from being deleted beyond a position, which counts bytes from its start. The zero Hold holds
// nothing.
type Hold struct {
	Position int64
	// UntilMs is the timestamp of the record there, from now. Time-based retention waits for it.
	UntilMs int64
	// IsTotal is set if size-based retention does not delete either.
	IsTotal bool
}

// ReplicaForecast follows one replica into the future. Unlike [Scenario.Project], it says when the replica has which
// size.
//
// Positions count bytes from the first that is stored today, and times are milliseconds from now.
type ReplicaForecast struct {
	engine
	past        []Period // the oldest first
	pastMs      int64
	storedBytes int64
	hold        Hold

	start int64 // the position of the oldest segment
	// overdueBytes should have been deleted already. Whatever delays that may last, so they free no space.
	overdueBytes int64
}

// ForecastReplica returns the future of a replica that stores what it got in the past periods, the oldest first, and is
// written at a rate from now on.
func (s Scenario) ForecastReplica(past []Period, bytesPerDay int64, hold Hold) *ReplicaForecast {
	f := &ReplicaForecast{engine: newEngineAt(s, true, rate{bytesPerDay, units.DayMs}), past: past, hold: hold}
	for _, period := range past {
		f.pastMs, f.storedBytes = f.pastMs+period.Ms, f.storedBytes+period.Bytes
	}

	f.overdueBytes = -f.GrowthBy(0)
	return f
}

// IsHeld reports whether something keeps retention from deleting for more than a day.
func (f *ReplicaForecast) IsHeld() bool { return f.hold.IsTotal || f.hold.UntilMs > units.DayMs }

// GrowthBy returns how much more the replica stores at a time than now, which can be negative. The times of successive
// calls must not decrease.
func (f *ReplicaForecast) GrowthBy(ms int64) int64 {
	f.deleteUpTo(f.expired(ms - f.CheckMs - f.Rules.FileDeleteDelayMs))
	return f.positionAt(ms) - f.storedBytes - f.start + f.overdueBytes
}

// expired returns the position before which retention allows deleting.
func (f *ReplicaForecast) expired(ms int64) (position int64) {
	if f.hold.IsTotal {
		return 0
	}

	age, size := f.Rules.OnBrokers()
	if keptMs, expires := age.Bounded(); expires {
		position = f.positionAt(ms - min(keptMs, 2*HorizonMs))
		if f.hold.UntilMs > 0 && ms-f.hold.UntilMs < keptMs {
			position = min(position, f.hold.Position)
		}
	}
	if keptBytes, isLimited := f.sizeLimit(size).Bounded(); isLimited {
		position = max(position, f.positionAt(ms)-keptBytes)
	}
	return position
}

// deleteUpTo deletes the segments that end before a position.
func (f *ReplicaForecast) deleteUpTo(position int64) {
	// Among that many segments, it no longer matters where each one ends.
	const many = 16

	for {
		length := f.segmentEnd() - f.start
		switch {
		case length <= 0 || length > position-f.start:
			return
		case length < (position-f.start)/many:
			f.start = position - length/2
			return
		}
		f.start += length
	}
}

// segmentEnd returns the position at which the oldest segment is rolled.
func (f *ReplicaForecast) segmentEnd() int64 {
	full := saturating.Add(f.start, f.Rules.SegmentBytes)
	if f.Cleanup.KeepsActiveSegment {
		return full
	}

	old := f.positionAt(f.timeAfter(f.start) + min(f.Rules.SegmentMs, 2*HorizonMs))
	return min(full, max(old, f.start+1))
}

// positionAt returns the end of the log at a time.
func (f *ReplicaForecast) positionAt(ms int64) int64 {
	if ms >= 0 {
		return saturating.Add(f.storedBytes, f.bytesWrittenIn(ms))
	}

	var position int64
	left := ms + f.pastMs
	for _, period := range f.past {
		if left < period.Ms {
			return position + saturating.MulDiv(period.Bytes, max(left, 0), max(period.Ms, 1))
		}
		position, left = position+period.Bytes, left-period.Ms
	}
	return position
}

// timeAfter returns when the byte after a position is written, or a time beyond the horizon if it never is.
func (f *ReplicaForecast) timeAfter(position int64) int64 {
	ms := -f.pastMs
	for _, period := range f.past {
		if position < period.Bytes {
			return ms + saturating.MulDiv(period.Ms, position, period.Bytes)
		}
		position, ms = position-period.Bytes, ms+period.Ms
	}
	return min(f.timeToWrite(position), 2*HorizonMs)
}
