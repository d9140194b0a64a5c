// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic

import (
	"errors"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// WhyNotDeleting returns the likely cause if a partition stores more than twice what its retention explains, or "".
func (l Log) WhyNotDeleting() string {
	if l.Bounds.CompactsOnly {
		return ""
	}

	rates := l.Rates(l.Bounds.RetentionMs)
	for id := range min(len(l.Offsets), len(rates)) {
		switch {
		case l.isBlockedByFuture(id):
			return "A record with a timestamp in the future keeps Kafka from deleting it."
		case !l.isBeyondSizeLimit(id, rates[id].High) && !l.hasExpiredSegments(id):
		case l.Bounds.Rules.Tiered:
			return "Check whether the brokers still copy its segments to the remote tier."
		default:
			return "Check the brokers' logs for the reason why its segments are not deleted."
		}
	}
	return ""
}

// isBeyondSizeLimit allows for what producers write between two retention checks.
func (l Log) isBeyondSizeLimit(id int, bytesPerDay int64) bool {
	allowed := max(l.Bounds.MaxBytes(), l.Bounds.Project(retention.Log{BytesPerDay: bytesPerDay}).Peak)
	return l.Bounds.HasSizeLimit() && l.sizeOf(id)/2 > allowed
}

// hasExpiredSegments reports whether more than two segments of records are older than the retention. Only the oldest
// segment can hold such records. Ages are known in whole days, up to a week, and some services only delete once a day.
func (l Log) hasExpiredSegments(id int) bool {
	p := l.Offsets[id]
	retentionMs, expires := l.Bounds.RetentionMs.Bounded()
	days := retentionMs/units.DayMs + 2
	if !expires || days > 7 || l.Bounds.Compacts {
		return false
	}

	firstUnexpired := p.Recent
	if p.Days != nil {
		firstUnexpired = p.End
		for _, records := range p.Days[:days] {
			firstUnexpired -= records
		}
	}

	expired := max(0, firstUnexpired-p.LocalStart)
	bytes := saturating.MulDiv(l.sizeOf(id), expired, max(p.End-p.LocalStart, 1))
	return bytes/2 > l.Bounds.Rules.SegmentBytes
}

// isBlockedByFuture reports whether a partition has outlived its retention because of one timestamp. A segment expires
// with its newest record, and Kafka deletes none of the segments after one that has not expired.
func (l Log) isBlockedByFuture(id int) bool {
	p := l.Offsets[id]
	beginsInFuture := errors.Is(p.Failure, ErrFutureTimestamp)
	isOverdue := retention.AtMost(max(p.OldestAgeMs, spanOf(p)) / 2).Exceeds(l.Bounds.RetentionMs)

	return p.HasFutureRecord && l.sizeOf(id) > l.Bounds.Rules.SegmentBytes &&
		(isOverdue || beginsInFuture && l.Bounds.Expires())
}
