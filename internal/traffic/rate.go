// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package traffic turns what brokers report about a topic into write rates.
package traffic

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

const (
	// A partition's traffic has risen if each of its last two days exceeds risePercent of its average.
	risePercent = 150
	// A topic has hardly been written if it has had fewer than hardlyAnyRecords in its whole life.
	hardlyAnyRecords = 100
)

// Rate is how fast a partition is written, in bytes per day.
type Rate struct{ Expected, High int64 }

// Plus adds two rates.
func (r Rate) Plus(other Rate) Rate {
	return Rate{saturating.Add(r.Expected, other.Expected), saturating.Add(r.High, other.High)}
}

// Over divides a rate evenly among partitions.
func (r Rate) Over(partitions int64) Rate { return Rate{r.Expected / partitions, r.High / partitions} }

// Log is the evidence from which rates are measured.
type Log struct {
	Bounds  plan.Bounds
	Stored  measurement.Stored
	Offsets []measurement.Offsets
}

// isMeasurable is false if offsets have gaps from compaction, are missing, or have timestamps in the future.
func (l Log) isMeasurable() bool {
	return !l.Bounds.Compacts && int64(len(l.Offsets)) >= l.Bounds.Partitions &&
		!slices.ContainsFunc(l.Offsets, func(p measurement.Offsets) bool { return p.RecentAgeMs < -units.HourMs })
}

// local returns the records on the brokers and their size in one replica.
func (l Log) local() (records, bytes int64) {
	bytes = l.Stored.ReplicaBytes
	for id, p := range l.Offsets {
		records += p.End - p.LocalStart
		if p.End > 0 && p.End == p.LocalStart {
			bytes -= l.Stored.Partitions[int32(id)] // only deleted records are left
		}
	}
	return records, bytes
}

// isKnown is false if no records are left, or if recent ones are in the remote tier only, so that their size is
// unknown.
func (l Log) isKnown() bool {
	if !l.isMeasurable() {
		return false
	}

	records, _ := l.local()
	hasRecords := slices.ContainsFunc(l.Offsets, func(p measurement.Offsets) bool { return p.Start < p.End })
	return records > 0 || hasRecords && l.spanMs() == 0
}

// IsHardlyWritten reports whether the topic has had next to no records, as a dead-letter topic should.
func (l Log) IsHardlyWritten() bool {
	var records int64
	for _, p := range l.Offsets {
		records += p.End
	}
	return l.isMeasurable() && records < hardlyAnyRecords
}

// Rates returns the rate of each partition for a retention, or nil if they are unknown.
func (l Log) Rates(retentionMs retention.Limit) []Rate {
	if !l.isKnown() {
		return nil
	}

	keepsAWeek := retentionMs.Exceeds(retention.AtMost(units.WeekMs - 1))
	perDay := l.meter()
	rates := make([]Rate, len(l.Offsets))
	for id, p := range l.Offsets {
		span := spanOf(p)
		average := perDay(p.End-p.Recent, l.periodMs(id, span))

		var days []int64
		for _, records := range p.Days[:min(len(p.Days), int(span/units.DayMs))] {
			days = append(days, perDay(records, units.DayMs))
		}

		switch {
		case days != nil:
			rates[id] = rateOfDays(days, average, keepsAWeek)
		case span >= units.DayMs, l.isAtRetention(id):
			rates[id] = Rate{average, average}
		case !l.IsPurged(id):
			rates[id] = Rate{0, average} // a one-time load looks the same as a topic's first hours
		}
	}
	return rates
}

// rateOfDays expects the median day, which neither a weekend nor a bulk load moves. days begins with the latest.
func rateOfDays(days []int64, average int64, keepsAWeek bool) Rate {
	sorted := slices.Sorted(slices.Values(days))
	r := Rate{Expected: sorted[(len(sorted)-1)/2], High: max(sorted[len(sorted)-1], average)}
	if keepsAWeek { // such a log always holds the quiet days too
		r.Expected = min(r.Expected, average)
	}

	if lately := slices.Min(days[:min(2, len(days))]); len(days) > 1 && lately > saturating.MulDiv(average, risePercent, 100) {
		r.Expected = lately
	}
	return r
}

// meter returns a function that converts a number of records in a period to bytes per day.
func (l Log) meter() func(records, periodMs int64) int64 {
	local, bytes := l.local()
	return func(records, periodMs int64) int64 {
		return saturating.MulDiv(saturating.MulDiv(bytes, records, max(local, 1)), units.DayMs, periodMs)
	}
}

// spanOf is the time that a partition's recent records cover, up to a week. It is 0 if there are none.
func spanOf(p measurement.Offsets) int64 {
	switch {
	case p.Recent == p.End:
		return 0
	case p.Recent > p.Start:
		return units.WeekMs
	}
	return max(p.RecentAgeMs, 1)
}

func (l Log) spanMs() int64 {
	var span int64
	for _, p := range l.Offsets {
		span = max(span, spanOf(p))
	}
	return span
}

// periodMs is the time over which a partition's recent records are averaged. Unless retention keeps less, that is at
// least an hour, so that a burst does not inflate the rate.
func (l Log) periodMs(id int, span int64) int64 {
	if l.isAtRetention(id) {
		return max(spanOf(l.Offsets[id]), units.MinuteMs)
	}
	return max(span, units.HourMs)
}

// isAtRetention reports whether retention explains how few records a partition has.
func (l Log) isAtRetention(id int) bool {
	span := spanOf(l.Offsets[id])
	isOld := !l.Bounds.Rules.RetentionMs.Exceeds(retention.AtMost(span + span/3))
	isFull := !l.Bounds.Rules.Tiered && l.Bounds.IsAtSizeLimit(l.Stored.Partitions[int32(id)])
	return isFull || isOld && l.Offsets[id].Start > 0
}

// IsPurged reports whether an application deletes a partition's records with DeleteRecords, as Kafka Streams does with
// its repartition topics. It only holds for a topic that never expires. On any other, a log that is shorter than its
// retention more likely means that the retention was raised a few hours ago.
func (l Log) IsPurged(id int) bool {
	p := l.Offsets[id]
	return p.Start > 0 && p.Recent == p.Start && spanOf(p) < units.DayMs && !l.Bounds.Expires() && !l.isAtRetention(id)
}
