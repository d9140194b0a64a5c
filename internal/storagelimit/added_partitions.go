// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Added partitions take over traffic, but no records. The old partitions therefore shrink while the added ones grow,
// and the sum of their peaks is more than a disk with both ever stores.
//
// For example, a topic gets 4 MiB a day, and has filled its retention of 730 days. Ten days ago, it went from one
// partition to two, so each now gets 2 MiB a day. These are their sizes in MiB, without segments:
//
//	       today  stays  leaves  arrives  in a year  counts alone
//	old     2900   1450     725        0       2175          2900
//	added     20     20       0      730        750           750
//
// Within the horizon of a year, 365 of the old partition's 730 days expire. That is 1450 MiB, and the other 1450 stay.
// What expires is replaced in the ratio of the old to the new number of partitions, here by half, so 725 MiB leave.
// Meanwhile, 365 × 2 MiB arrive in the added partition.
//
// Alone on a disk, each partition counts with its largest size. On the same disk, or in a budget, what arrives uses the
// room of what leaves. The smaller of those two sums is the overlap, and is subtracted: 2900 + 750 − 725 = 2925 MiB.
// TestAddedPartitions_Example checks these numbers.
//
// With a retention of up to a year, nothing stays.
//
// If the plan itself adds the partitions, no overlap is needed. The planned footprint has each partition's size
// at the horizon, and each disk counts the larger of its current and its planned sum.

// sizeWithPlannedPartitions is the size of an existing partition at the horizon, if the traffic is divided among the
// planned number of partitions.
func (p projection) sizeWithPlannedPartitions(id int64, log retention.Log, r traffic.Rate) size {
	before, after := p.Bounds.Partitions, p.with.Partitions

	// Compaction alone makes no room. If the plan also lets the topic keep more, for longer than the horizon, the
	// partition grows for months before it shrinks. In both cases, all that it stores today still counts.
	if p.with.Expires() || !p.with.CompactsOnly && !p.keepsMore {
		log = p.shared(log, before, after)
	}

	share := saturating.MulDiv(r.Expected, before, after)
	return p.sizeOf(id, log, traffic.Rate{Expected: share, High: share})
}

// sizeAfterAdditions is the size of a partition whose topic got more partitions before this plan, with the parts that
// leave and arrive. The rate is already the partition's share of the traffic.
func (p projection) sizeAfterAdditions(id int64, log retention.Log, r traffic.Rate) size {
	next := slices.IndexFunc(p.additions, func(a traffic.Addition) bool { return int64(a.First) > id })
	isOld, isAdded := next >= 0, next != 0 // a partition that was added before a later addition is both

	// The age of a tiered log is not read. An original partition needs one, because only its age shows that it stores
	// more than its new, lower rate explains.
	if !isAdded && log.OldestAgeMs == 0 {
		log.OldestAgeMs = p.filledMs
	}

	s := sizeAt(p.with, log, r)
	if isOld {
		settled := sizeAt(p.with, p.shared(log, int64(p.additions[next].First), p.Bounds.Partitions), r)
		s.leaving = s.expected - settled.expected
	}

	// Until the topic has filled its retention, nothing expires in the old partitions. What an added partition gains
	// that early needs room of its own, so only the rest counts as arriving.
	if isAdded {
		keptMs, _ := p.with.RetentionMs.Bounded()
		early := saturating.MulDiv(r.Expected, max(0, keptMs-p.coveredMs), units.DayMs)
		s.arriving = max(0, s.expected-log.StoredBytes-early)
	}
	return s
}

// shared scales the records of an old partition that expire within the horizon down to its new share of the traffic.
// A partition at its size limit is left as it is, because it may stay full while the added ones grow.
func (p projection) shared(log retention.Log, before, after int64) retention.Log {
	if !p.Bounds.IsAtSizeLimit(log.StoredBytes) {
		staying := p.staying(log)
		log.StoredBytes = saturating.Add(staying, saturating.MulDiv(log.StoredBytes-staying, before, after))
	}
	return log
}

// staying is the part of a log that does not expire within the horizon, if its bytes are spread evenly over its age.
func (p projection) staying(log retention.Log) int64 {
	keptMs, hasTimeLimit := p.with.RetentionMs.Bounded()
	ageMs := cmp.Or(log.OldestAgeMs, p.filledMs)
	switch {
	case hasTimeLimit && keptMs <= retention.HorizonMs:
		return 0
	case !hasTimeLimit || ageMs <= keptMs-retention.HorizonMs:
		return log.StoredBytes
	}
	return saturating.MulDiv(log.StoredBytes, keptMs-retention.HorizonMs, ageMs)
}

// covered returns how much of its retention the topic has filled. That is the time that it takes to write what it
// stores, but at most the age of its original partitions, because a bulk load adds bytes and no time.
func (p projection) covered() int64 {
	var ageMs int64
	var hasLostRecords bool
	for _, at := range p.Offsets[:p.additions[0].First] {
		ageMs, hasLostRecords = max(ageMs, at.OldestAgeMs), hasLostRecords || at.Start > 0
	}
	if ageMs == 0 {
		return p.filledMs
	}

	// The oldest record can be younger than the retention although the topic is full. If it keeps 20 days, and nothing
	// was written on a weekend 20 days ago, that record is 18 days old. Once a log has lost records, up to a week of
	// that gap therefore counts as a pause, and only the rest as retention that is still to be filled.
	if hasLostRecords {
		keptMs, _ := p.Bounds.RetentionMs.Bounded()
		ageMs = max(ageMs, min(keptMs, ageMs+units.WeekMs))
	}
	return min(p.filledMs, ageMs)
}
