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

// Outlook follows one replica into the future. Unlike [Scenario.Project], it says when the replica has which size.
//
// Positions count bytes from the first that is stored today, and times are milliseconds from now.
type Outlook struct {
	engine
	past        []Period // the oldest first
	pastMs      int64
	storedBytes int64
	hold        Hold

	start int64 // the position of the oldest segment
	// overdueBytes should have been deleted already. Whatever delays that may last, so they free no space.
	overdueBytes int64
}

// Outlook returns the future of a replica that stores what it got in the past periods, the oldest first, and is
// written at a rate from now on.
func (s Scenario) Outlook(past []Period, bytesPerDay int64, hold Hold) *Outlook {
	o := &Outlook{engine: newEngineAt(s, true, rate{bytesPerDay, units.DayMs}), past: past, hold: hold}
	for _, period := range past {
		o.pastMs, o.storedBytes = o.pastMs+period.Ms, o.storedBytes+period.Bytes
	}

	o.overdueBytes = -o.GrowthBy(0)
	return o
}

// IsHeld reports whether something keeps retention from deleting for more than a day.
func (o *Outlook) IsHeld() bool { return o.hold.IsTotal || o.hold.UntilMs > units.DayMs }

// GrowthBy returns how much more the replica stores at a time than now, which can be negative. The times of successive
// calls must not decrease.
func (o *Outlook) GrowthBy(ms int64) int64 {
	o.deleteUpTo(o.expired(ms - o.CheckMs - o.Rules.FileDeleteDelayMs))
	return o.positionAt(ms) - o.storedBytes - o.start + o.overdueBytes
}

// expired returns the position before which retention allows deleting.
func (o *Outlook) expired(ms int64) (position int64) {
	if o.hold.IsTotal {
		return 0
	}

	age, size := o.Rules.OnBrokers()
	if keptMs, expires := age.Bounded(); expires {
		position = o.positionAt(ms - min(keptMs, 2*HorizonMs))
		if o.hold.UntilMs > 0 && ms-o.hold.UntilMs < keptMs {
			position = min(position, o.hold.Position)
		}
	}
	if keptBytes, isLimited := o.sizeLimit(size).Bounded(); isLimited {
		position = max(position, o.positionAt(ms)-keptBytes)
	}
	return position
}

// deleteUpTo deletes the segments that end before a position.
func (o *Outlook) deleteUpTo(position int64) {
	// Among that many segments, it no longer matters where each one ends.
	const many = 16

	for {
		length := o.segmentEnd() - o.start
		switch {
		case length <= 0 || length > position-o.start:
			return
		case length < (position-o.start)/many:
			o.start = position - length/2
			return
		}
		o.start += length
	}
}

// segmentEnd returns the position at which the oldest segment is rolled.
func (o *Outlook) segmentEnd() int64 {
	full := saturating.Add(o.start, o.Rules.SegmentBytes)
	if o.Cleanup.KeepsActiveSegment {
		return full
	}

	old := o.positionAt(o.timeAfter(o.start) + min(o.Rules.SegmentMs, 2*HorizonMs))
	return min(full, max(old, o.start+1))
}

// positionAt returns the end of the log at a time.
func (o *Outlook) positionAt(ms int64) int64 {
	if ms >= 0 {
		return saturating.Add(o.storedBytes, o.bytesWrittenIn(ms))
	}

	var position int64
	left := ms + o.pastMs
	for _, period := range o.past {
		if left < period.Ms {
			return position + saturating.MulDiv(period.Bytes, max(left, 0), max(period.Ms, 1))
		}
		position, left = position+period.Bytes, left-period.Ms
	}
	return position
}

// timeAfter returns when the byte after a position is written, or a time beyond the horizon if it never is.
func (o *Outlook) timeAfter(position int64) int64 {
	ms := -o.pastMs
	for _, period := range o.past {
		if position < period.Bytes {
			return ms + saturating.MulDiv(period.Ms, position, period.Bytes)
		}
		position, ms = position-period.Bytes, ms+period.Ms
	}
	return min(o.timeToWrite(position), 2*HorizonMs)
}
