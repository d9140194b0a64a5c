// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic

import (
	"errors"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Stall is the likely reason why a partition stores more than twice what its retention explains.
type Stall int

// The stalls.
const (
	NoStall Stall = iota
	// FutureRecord is a timestamp that lies ahead. A segment expires with its newest record, and Kafka deletes none of
	// the segments after one that has not expired.
	FutureRecord
	// NotCopied is a tiered partition, whose segments are only deleted once they are in the remote tier.
	NotCopied
	// NotDeleted has no known reason.
	NotDeleted
)

// Stall returns the stall of the first partition that has one.
func (l Log) Stall() Stall {
	for id, rate := range l.Rates(l.Bounds.RetentionMs) {
		if stall := l.stallOf(id, rate); stall != NoStall {
			return stall
		}
	}
	return NoStall
}

func (l Log) stallOf(id int, rate Estimate) Stall {
	if l.Bounds.CompactsOnly {
		return NoStall
	}

	isOverdue := l.hasExpiredRecords(id) || l.hasExpiredLongAgo(id)
	switch {
	case l.partition(id).Future != nil && (isOverdue || l.isHeldByFuture(id)):
		return FutureRecord
	case !isOverdue && !l.isBeyondSizeLimit(id, rate.High):
		return NoStall
	case l.Bounds.Rules.Tiered:
		return NotCopied
	}
	return NotDeleted
}

// isBeyondSizeLimit allows for what producers write between two retention checks.
func (l Log) isBeyondSizeLimit(id int, bytesPerDay int64) bool {
	allowed := max(l.Bounds.MaxBytes(), l.Bounds.Project(retention.Log{BytesPerDay: bytesPerDay}).Peak)
	return l.Bounds.HasSizeLimit() && l.sizeOf(id)/2 > allowed
}

// hasExpiredRecords reports whether the records that are older than the retention outweigh the others by two segments.
// Only the oldest segment can hold such records. Ages are known in whole days, up to a week.
func (l Log) hasExpiredRecords(id int) bool {
	p := l.partition(id)
	retentionMs, expires := l.Bounds.RetentionMs.Bounded()
	if !expires || retentionMs > units.WeekMs || l.Bounds.Compacts {
		return false
	}

	days := (retentionMs + units.DayMs - 1) / units.DayMs
	if l.Bounds.Cleanup.DailyBelowPercent > 0 {
		days++
	}

	unexpired := p.End - p.Recent
	if p.Days != nil && days < daysPerWeek {
		unexpired = 0
		for _, records := range p.Days[:max(days, 1)] {
			unexpired += records
		}
	}

	local := p.End - p.LocalStart
	excess := saturating.MulDiv(l.sizeOf(id), max(0, local-2*unexpired), max(local, 1))
	return days <= daysPerWeek && excess/2 > l.Bounds.Rules.SegmentBytes
}

// hasExpiredLongAgo reports whether the first record has outlived its segment by twice the retention. That segment may
// have had the default segment.ms of a week.
func (l Log) hasExpiredLongAgo(id int) bool {
	if l.Bounds.Compacts || l.Bounds.Cleanup.KeepsActiveSegment {
		return false
	}

	sinceRoll := l.OldestAgeMs(id) - max(l.Bounds.Rules.SegmentMs, units.WeekMs) - units.DayMs
	return sinceRoll > 0 && retention.AtMost(sinceRoll/2).Exceeds(l.Bounds.RetentionMs)
}

// isHeldByFuture reports whether a record that is dated days ahead is the first, or follows some that have long
// expired. Kafka rolls a segment for such a record, so it usually is the first once the earlier ones are deleted.
func (l Log) isHeldByFuture(id int) bool {
	p := l.partition(id)
	followsExpired := retention.AtMost(max(p.OldestAgeMs, 0) / 2).Exceeds(l.Bounds.RetentionMs)
	return l.Bounds.Expires() && p.Future.AheadMs > units.DayMs &&
		(errors.Is(p.Failure, ErrFutureTimestamp) || followsExpired)
}
