// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// forecastHours are the times at which the future is looked at: each of the first hours, and then in steps of 2%.
var forecastHours = func() (hours []int64) {
	for hour := int64(1); hour <= retention.HorizonMs/units.HourMs; hour += max(1, hour/50) {
		hours = append(hours, hour)
	}
	return hours
}()

// diskForecast is what becomes of a disk or the budget if all topics keep their current rates.
type diskForecast struct {
	on *constraint
	// growth is relative to today, at each of [forecastHours].
	growth []int64
}

// hoursLeft returns the whole hours until the limit is exceeded, or false if that takes more than a year.
func (f *diskForecast) hoursLeft() (int64, bool) {
	if f.on.used > f.on.limit {
		return 0, true
	}

	for i, bytes := range f.growth {
		if bytes > f.on.limit-f.on.used {
			return forecastHours[i], true
		}
	}
	return 0, false
}

// diskForecasts follows every replica for a year. A compacted or hidden topic keeps its size.
func (l *Ledger) diskForecasts() []*diskForecast {
	var all []*diskForecast
	byConstraint := map[*constraint]*diskForecast{}
	for _, on := range l.storage {
		if !on.isHidden {
			byConstraint[on] = &diskForecast{on, make([]int64, len(forecastHours))}
			all = append(all, byConstraint[on])
		}
	}

	growth := make([]int64, len(forecastHours))
	l.eachPartition(func(p livePartition) {
		for i, hour := range forecastHours {
			growth[i] = p.growthBy(hour)
		}
		for _, on := range p.places {
			if f := byConstraint[on]; f != nil {
				for i, bytes := range growth {
					f.growth[i] += bytes
				}
			}
		}
	})
	return all
}

// livePartition is a partition that has a forecast.
type livePartition struct {
	topic    *topic
	id       int32
	rate     traffic.Estimate
	forecast *retention.ReplicaForecast
	// places has a constraint once for each replica that it counts.
	places []*constraint
}

// growthBy is capped, so that no sum of replicas overflows. A replica that is between two loads frees no space, because
// the next load replaces what expires.
func (p livePartition) growthBy(hours int64) int64 {
	const most = 1 << 46 // 64 TiB
	growth := min(p.forecast.GrowthBy(hours*units.HourMs), most)
	if p.rate.IsBetweenLoads() {
		return max(growth, 0)
	}
	return growth
}

func (l *Ledger) eachPartition(visit func(livePartition)) {
	for _, b := range l.bookings {
		t := b.topic
		for id, forecast := range t.Forecasts(t.currentRates) {
			if forecast != nil && id < len(t.state.Assignments) {
				visit(livePartition{t, int32(id), t.currentRates[id], forecast, l.placesOf(t, int32(id))})
			}
		}
	}
}

func (l *Ledger) placesOf(t *topic, id int32) (places []*constraint) {
	for _, broker := range t.state.Assignments[id].Replicas {
		if disk := l.disks.find(broker, measurement.Partition{Topic: t.name, ID: id}); disk != nil {
			places = append(places, disk)
		}
		if l.budget != nil && l.covers(t.name) {
			places = append(places, l.budget)
		}
	}
	return places
}

// lastingGrowth is what a replica adds until it has settled at its current rate, or within a year. It omits the
// segment that fills and is deleted again.
func (p livePartition) lastingGrowth() int64 {
	if p.forecast.IsHeld() {
		return saturating.MulDiv(p.rate.Current, retention.HorizonMs, units.DayMs)
	}

	stored := p.topic.Stored.Partitions[p.id]
	size := p.topic.Bounds.Project(retention.Log{BytesPerDay: p.rate.Current, StoredBytes: stored})
	halfSegment := size.Peak - size.Average
	return max(0, size.Average-halfSegment-stored)
}
