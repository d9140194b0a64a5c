// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Traffic has risen if it exceeds risePercent of what is usual.
const risePercent = 150

// Rate is how fast a partition is written, in bytes per day.
type Rate struct{ Expected, High int64 }

// Plus adds two rates.
func (r Rate) Plus(other Rate) Rate {
	return Rate{saturating.Add(r.Expected, other.Expected), saturating.Add(r.High, other.High)}
}

// Over divides a rate evenly among partitions.
func (r Rate) Over(partitions int64) Rate { return r.scaled(1, partitions) }

func (r Rate) scaled(by, over int64) Rate {
	return Rate{saturating.MulDiv(r.Expected, by, over), saturating.MulDiv(r.High, by, over)}
}

// Basis is the evidence on which a rate rests.
type Basis int

// The rungs of the ladder, from the bottom.
const (
	// Unknown has no rate.
	Unknown Basis = iota
	// Siblings is the rate of the topic's other partitions, in proportion to the size.
	Siblings
	// Young is less than a day of records. A one-time load looks the same as a topic's first hours, so their average is
	// only the high rate.
	Young
	// Refilling is less than a day of records that are still being written, after retention has deleted earlier ones.
	// The retention has probably just been raised.
	Refilling
	// Purged is less than a day of records in a topic that never expires. An application deletes what it has read, as
	// Kafka Streams does with its repartition topics, so the partition does not grow.
	Purged
	// Average is at least a day of records, or all that the retention keeps.
	Average
	// Days are the records of whole days.
	Days
)

// Estimate is the rate of one partition.
type Estimate struct {
	Rate
	// Current is how fast it is written now. Only the nightly check uses it, because it follows every burst.
	Current int64
	Basis   Basis
}

// Estimates are the rates of all partitions of a topic.
type Estimates []Estimate

// AreKnown reports whether every partition has a rate.
func (e Estimates) AreKnown() bool {
	return len(e) > 0 && !slices.ContainsFunc(e, func(p Estimate) bool { return p.Basis == Unknown })
}

// Rates returns the rate of each partition, if it keeps its records for retentionMs.
func (l Log) Rates(retentionMs retention.Limit) Estimates {
	all, m := make(Estimates, l.Bounds.Partitions), l.meter()
	if !l.isMeasurable(m) {
		return all
	}

	keepsAWeek := retentionMs.Exceeds(retention.AtMost(units.WeekMs - 1))
	shape := l.shape()
	for id := range all {
		if p := l.partition(id); p.Failure == nil {
			average := m.perDay(p.End-p.Recent, l.periodMs(id))
			all[id] = l.estimate(id, average, dailyBytes(p, m, average, shape), keepsAWeek)
		}
	}

	l.inferFromSiblings(all)
	return all
}

// estimate is the ladder: the first case that applies decides.
func (l Log) estimate(id int, average int64, days []int64, keepsAWeek bool) Estimate {
	p := l.Offsets[id]
	hasLostRecords := p.Start > 0 && p.Recent == p.Start

	switch {
	case len(days) > 0:
		return estimateOfDays(days, average, keepsAWeek, !p.HasPaused)
	case spanOf(p) >= units.DayMs, l.isAtRetention(id):
		return Estimate{Rate{average, average}, average, Average}
	case hasLostRecords && !l.Bounds.Expires():
		return Estimate{Basis: Purged}
	case p.HasPaused:
		return Estimate{Rate{0, average}, 0, Young}
	case hasLostRecords:
		return Estimate{Rate{average, average}, average, Refilling}
	}
	return Estimate{Rate{0, average}, average, Young}
}

// wholeDays returns the records of those days that a partition's log covers.
func wholeDays(p measurement.Offsets) []int64 {
	return p.Days[:min(len(p.Days), int(spanOf(p)/units.DayMs))]
}

// shape returns the days of the largest partition that has any.
func (l Log) shape() (days []int64) {
	largest := int64(-1)
	for id, p := range l.Offsets {
		if own := wholeDays(p); len(own) > 0 && l.sizeOf(id) > largest {
			days, largest = own, l.sizeOf(id)
		}
	}
	return days
}

// dailyBytes returns what a partition got on each whole day, the latest first. If its own days were not counted, its
// average is spread like the topic's shape.
func dailyBytes(p measurement.Offsets, m meter, average int64, shape []int64) (days []int64) {
	if p.Days != nil {
		for _, records := range wholeDays(p) {
			days = append(days, m.bytesOf(records))
		}
		return days
	}

	shape = shape[:min(len(shape), int(spanOf(p)/units.DayMs))]
	var sum int64
	for _, records := range shape {
		sum += records
	}
	if sum == 0 {
		return nil
	}

	for _, records := range shape {
		days = append(days, saturating.MulDiv(average, records*int64(len(shape)), sum))
	}
	return days
}

// estimateOfDays expects the median day, which neither a weekend nor a bulk load moves. days begins with the latest.
func estimateOfDays(days []int64, average int64, keepsAWeek, isWritten bool) Estimate {
	e := Estimate{Rate: Rate{Expected: median(days), High: max(slices.Max(days), average)}, Basis: Days}

	// A record that was dated some days ahead makes those days look empty, even after its time has come.
	if isWritten && slices.Contains(days, 0) {
		e.Expected = max(e.Expected, average)
	}
	if keepsAWeek { // such a log always holds the quiet days too
		e.Expected = min(e.Expected, average)
	}
	if lately := slices.Min(days[:min(2, len(days))]); len(days) > 1 && hasRisen(lately, average) {
		e.Expected = lately
	}

	e.Current = e.Expected
	if hasRisen(days[0], median(days)) || hasDoubled(days) {
		e.Current = max(e.Current, days[0])
	}
	return e
}

func hasRisen(now, usual int64) bool { return now > saturating.MulDiv(usual, risePercent, 100) }

// hasDoubled reports whether a rise has lasted for so long that it is the median. No weekend halves three whole days.
func hasDoubled(days []int64) bool {
	return len(days) == daysPerWeek && slices.Min(days[:3])/2 > slices.Max(days[4:])
}

func median(days []int64) int64 { return slices.Sorted(slices.Values(days))[(len(days)-1)/2] }

// inferFromSiblings gives the partitions without a rate that of the others, if those are being written and store at
// least as much. A few stray records must not decide for a whole topic.
func (l Log) inferFromSiblings(all Estimates) {
	var known Rate
	var current, knownBytes, unknownBytes, siblings int64
	for id, e := range all {
		if e.Basis == Unknown {
			unknownBytes += l.sizeOf(id)
		} else {
			known, current = known.Plus(e.Rate), saturating.Add(current, e.Current)
			knownBytes, siblings = knownBytes+l.sizeOf(id), siblings+1
		}
	}
	if known.High == 0 || knownBytes == 0 || knownBytes < unknownBytes {
		return
	}

	for id, e := range all {
		bytes, isReported := l.Stored.Partitions[int32(id)]
		if !isReported {
			bytes = knownBytes / siblings
		}
		if e.Basis == Unknown {
			all[id] = Estimate{known.scaled(bytes, knownBytes), saturating.MulDiv(current, bytes, knownBytes), Siblings}
		}
	}
}
