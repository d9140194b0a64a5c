// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic

import (
	"cmp"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// history is how fast a partition was written in the last week. All rates are bytes per day.
type history struct {
	// spanMs is the time that the records cover, and average is their rate.
	spanMs, average int64
	// days are the whole days that the records cover, and hours are the last hours that could be counted. Both begin
	// with the latest.
	days, hours []int64
	// partialDay is the rate of the records before the whole days. dayBefore is the rate of the second day from its
	// first record on, so that a weekend does not dilute it. Both are 0 if there are too few records.
	partialDay, dayBefore int64
}

// histories returns the history of each partition. A partition whose days or hours were not counted follows the pattern
// of the largest partition whose days were.
func (l Log) histories(m meter) []history {
	all := make([]history, l.Bounds.Partitions)

	var sample history
	largest := int64(-1)
	for id := range all {
		all[id] = l.countedHistory(id, m)
		if l.partition(id).Days != nil && all[id].average > 0 && l.sizeOf(id) > largest {
			sample, largest = all[id], l.sizeOf(id)
		}
	}

	for id := range all {
		if sample.average > 0 && l.partition(id).Days == nil {
			all[id].follow(sample)
		}
	}
	return all
}

func (l Log) countedHistory(id int, m meter) history {
	p := l.partition(id)
	if p.Failure != nil {
		return history{}
	}

	h := history{spanMs: spanOf(p), average: m.perDay(p.End-p.Recent, l.periodMs(id))}
	for _, records := range p.Hours {
		h.hours = append(h.hours, m.perDay(records, units.HourMs))
	}

	for i, records := range p.Days {
		if i == h.wholeDays() {
			h.partialDay = m.perDayAfterFirst(records, h.spanMs%units.DayMs)
			break
		}
		h.days = append(h.days, m.bytesOf(records))
	}
	if p.Days != nil {
		h.dayBefore = m.perDayAfterFirst(p.Days[1], p.DayBeforeMs)
	}
	return h
}

func (h *history) wholeDays() int { return int(h.spanMs / units.DayMs) }

// follow fills in the missing days and hours from another partition, in proportion to their averages over the time
// that both cover.
func (h *history) follow(sample history) {
	reference := cmp.Or(sample.averageOfLast(h.wholeDays()), sample.average)
	scaled := func(rate int64) int64 { return saturating.MulDiv(rate, h.average, reference) }

	h.partialDay, h.dayBefore = scaled(sample.partialDay), scaled(sample.dayBefore)
	for _, rate := range sample.days[:min(len(sample.days), h.wholeDays())] {
		h.days = append(h.days, scaled(rate))
	}
	for _, rate := range sample.hours[min(len(sample.hours), len(h.hours)):] {
		h.hours = append(h.hours, scaled(rate))
	}
}

// averageOfLast is the rate of some of the last days. For none or all of them, it is that of the whole history.
func (h *history) averageOfLast(days int) int64 {
	if days == 0 || days >= len(h.days) {
		return h.average
	}
	return sum(h.days[:days]) / int64(days)
}

// lastHours returns the rate of each of the last hours. One that was not counted has the rate of the last day, or else
// the average, because missing evidence must not look like a pause.
func (h *history) lastHours() []int64 {
	assumed := h.average
	if len(h.days) > 0 {
		assumed = h.days[0]
	}
	return slices.Concat(h.hours, slices.Repeat([]int64{assumed}, sustainedHours-len(h.hours)))
}

// sustained is the rate that each of the last hours has reached. A load that is shorter does not raise it.
func (h *history) sustained() int64 { return slices.Min(h.lastHours()) }

// isFirstDayALoad reports whether a log began a day ago with traffic that has not come again at the same hour.
func (h *history) isFirstDayALoad() bool {
	return h.spanMs < units.DayMs+sustainedHours*units.HourMs && slices.Max(h.lastHours()) < h.average/dailySwing
}

// Traffic has risen if it exceeds risePercent of what is usual. An ordinary hour can differ from its day by a factor of
// dailySwing: office hours alone make that three. The quietest hour of the night, in which the nightly check tends
// to run, can lie below its day by a factor of nightlyLull.
const (
	risePercent = 150
	dailySwing  = 4
	nightlyLull = 6
)

// expected is the median day, which neither a weekend nor a bulk load moves. The history must have a whole day.
func (h *history) expected(keepsAWeek bool) int64 {
	if repeated := h.repeated(); hasRisen(repeated, h.average) {
		return repeated
	}

	rate := median(h.days)
	if slices.Contains(h.days, 0) { // a record that was dated some days ahead hides those days, even afterwards
		rate = max(rate, min(h.average, h.days[0], h.lastHours()[0]))
	}
	if keepsAWeek { // such a log always holds the quiet days too
		rate = min(rate, h.average)
	}
	return rate
}

// repeated is the rate that both of the last two days have reached.
func (h *history) repeated() int64 {
	if len(h.days) < 2 {
		return 0
	}
	return min(h.days[0], h.days[1])
}

// current raises the expected rate by a recent rise, as far as the last hours or the day before confirm it.
func (h *history) current(expected int64) int64 {
	switch sustained := h.sustained(); {
	case h.isFlooded():
		return max(expected, sustained)
	case !h.hasLastDayRisen():
		return expected
	case sustained >= h.days[0]/nightlyLull:
		return max(expected, h.days[0])
	default:
		return max(expected, sustained, h.repeated())
	}
}

// isFlooded reports whether the sustained rate is more than the time of day explains. It is compared with the busiest
// earlier day. If the log has none, the average stands in, which the flood itself has raised already.
func (h *history) isFlooded() bool {
	if len(h.days) == 0 || len(h.days) == 1 && h.partialDay == 0 {
		return h.sustained()/2 > h.average
	}
	return h.sustained()/dailySwing > slices.Max(append([]int64{h.partialDay, h.dayBefore}, h.days[1:]...))
}

// hasLastDayRisen compares the last day with the median day. A rise that lasts becomes the median, so it also looks for
// a step since the first days of the week, which no weekend explains, or since the start of a shorter log.
func (h *history) hasLastDayRisen() bool {
	switch days := h.days; {
	case len(days) < 2:
		return false
	case hasRisen(days[0], median(days)):
		return true
	case len(days) == daysPerWeek:
		return slices.Min(days[:3])/2 > slices.Max(days[4:])
	default:
		return h.partialDay > 0 && days[0]/dailySwing > h.partialDay
	}
}

func hasRisen(now, usual int64) bool { return now > saturating.MulDiv(usual, risePercent, 100) }

func sum(rates []int64) (total int64) {
	for _, rate := range rates {
		total = saturating.Add(total, rate)
	}
	return total
}

func median(days []int64) int64 {
	sorted := slices.Clone(days) // slices.Sorted would allocate several times for each partition
	slices.Sort(sorted)
	return sorted[(len(sorted)-1)/2]
}
