// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Forecasts returns how each partition develops at its current rate. One that has no rate, or that an application
// purges, keeps its size and has no forecast.
func (l Log) Forecasts(rates Estimates) []*retention.ReplicaForecast {
	forecasts := make([]*retention.ReplicaForecast, len(rates))
	m, stall := l.meter(), l.Stall()
	histories := l.histories(m)
	for id, rate := range rates {
		if rate.Source != Unknown && rate.Source != Purged {
			forecasts[id] = l.Bounds.ForecastReplica(l.past(id, m, histories[id]), rate.Current, l.hold(id, m, stall))
		}
	}
	return forecasts
}

// past returns when a partition got what it stores, the oldest period first.
func (l Log) past(id int, m meter, h history) []retention.Period {
	p := l.partition(id)
	span, recent := spanOf(p), m.bytesOf(p.End-p.Recent)
	if span == 0 && p.Failure == nil {
		span = units.WeekMs
	}

	var periods []retention.Period // the latest first
	var ms, bytes int64
	add := func(untilMs, untilBytes int64) {
		period := retention.Period{Ms: max(0, untilMs-ms), Bytes: max(0, untilBytes-bytes)}
		if left := l.sizeOf(id) - bytes; period.Bytes > left { // the rest is in the remote tier
			period = retention.Period{Ms: saturating.MulDiv(period.Ms, left, period.Bytes), Bytes: left}
		}
		if bytes < l.sizeOf(id) {
			periods, ms, bytes = append(periods, period), ms+period.Ms, bytes+period.Bytes
		}
	}

	if h.isFlooded() {
		add(sustainedHours*units.HourMs, saturating.MulDiv(h.sustained(), sustainedHours, 24))
	}

	var ofDays int64
	for i, day := range h.days {
		ofDays = saturating.Add(ofDays, day)
		add(int64(i+1)*units.DayMs, ofDays)
	}
	add(span, recent)

	oldest := l.OldestAgeMs(id)
	if oldest <= 0 {
		oldest = l.extrapolate(periods, ms, l.sizeOf(id)-bytes)
	}
	add(min(oldest, retention.HorizonMs), l.sizeOf(id))

	slices.Reverse(periods)
	return periods
}

// extrapolate returns the age of some bytes that precede known periods, if they were written like the earliest of
// those, up to the retention.
func (l Log) extrapolate(known []retention.Period, knownMs, bytes int64) int64 {
	age := int64(retention.HorizonMs)
	for _, period := range known {
		if period.Bytes > 0 && period.Ms > 0 { // rounding can leave a few bytes without a duration
			age = saturating.Add(knownMs, saturating.MulDiv(period.Ms, bytes, period.Bytes))
		}
	}

	if kept, expires := l.Bounds.RetentionMs.Bounded(); expires {
		return min(age, kept)
	}
	return age
}

// hold returns what keeps retention from deleting a partition's records.
func (l Log) hold(id int, m meter, stall Stall) retention.Hold {
	p := l.partition(id)
	switch {
	case p.Future != nil && p.Failure != nil:
		return retention.Hold{UntilMs: p.Future.AheadMs}
	case p.Future != nil:
		return retention.Hold{Position: m.bytesOf(max(0, p.Future.Offset-p.LocalStart)), UntilMs: p.Future.AheadMs}
	}
	return retention.Hold{IsTotal: stall == NotCopied || stall == NotDeleted}
}
