// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"cmp"
	"maps"
	"slices"
)

// blindSpot is a row of the guide's table of what a plan cannot see.
type blindSpot string

const (
	newKeys         blindSpot = "new keys of a compacted topic"
	recentRise      blindSpot = "a rise of the last two days"
	undeclaredTopic blindSpot = "a new topic that declares nothing"
	skewOrBatches   blindSpot = "the skew and the batches of a new topic"
	peaksOutlast    blindSpot = "peaks that outlast the records"
	firstDay        blindSpot = "another topic's first day"
	pastTimestamps  blindSpot = "wrong timestamps that lie in the past"
	heldRecords     blindSpot = "records that a future timestamp holds back"
	uncountedDays   blindSpot = "the peaks of a week whose days cannot be counted"
	onlyRemote      blindSpot = "a tiered topic whose records are all remote"
)

// blindSpots has the topics whose traffic the provider cannot know.
type blindSpots map[string]blindSpot

func (w *world) blindSpots(planned []*simulatedTopic) blindSpots {
	blind := blindSpots{}
	for _, t := range w.topics {
		if spot := cmp.Or(t.blindSpot(w.now, isIn(planned, t.name)), t.blindSpotOfDamage(w.now)); spot != "" {
			blind[t.name] = spot
		}
	}
	return blind
}

func (t *simulatedTopic) blindSpot(now int64, isPlanned bool) blindSpot {
	isDeclared := t.declared > 0 && (isPlanned || !t.isForeign)
	history := t.historyHours(now)
	datedHistory := history - max(0, t.damage.clockError(now)) // a clock that is ahead prolongs the first day

	switch {
	case t.cleanup == byCompaction:
		return newKeys
	case t.hasRisenWithin(48, now):
		return recentRise
	case t.cleanup == byPurging:
	case history == 0 && !isDeclared:
		return undeclaredTopic
	case history == 0: // a declared rate does not say which partition gets the traffic, or when
		if t.isSkewed || t.workload == nightlyBatch {
			return skewOrBatches
		}
	case !isDeclared && history < t.cycleHours(), t.retentionHours < t.cycleHours():
		return peaksOutlast
	case !isDeclared && !isPlanned && datedHistory < 24 && t.logs[0].start == 0:
		return firstDay
	}
	return ""
}

func (t *simulatedTopic) blindSpotOfDamage(now int64) blindSpot {
	d := t.damage
	isAhead := d.skewHours > 0 && (d.kind == clockAhead || d.at+d.skewHours > now)
	losesDays := isAhead || d.kind == failedSearches || d.kind == missingLeaders

	switch {
	case d.kind == recordAhead && isAhead && t.cleanup != byPurging:
		return heldRecords
	case d.skewHours != 0 && !isAhead:
		return pastTimestamps
	case losesDays && (t.workload == weeklyCycle || t.hasRisenWithin(weekHours, now)):
		return uncountedDays
	case d.kind == raisedRetention && t.isOnlyRemote(): // the earlier, short retention has emptied the brokers
		return onlyRemote
	}
	return ""
}

func (t *simulatedTopic) isOnlyRemote() bool {
	hasLocalRecords := slices.ContainsFunc(t.logs, func(log partitionLog) bool { return log.bytes > 0 })
	return t.cleanup == byTiering && !hasLocalRecords
}

func (t *simulatedTopic) hasRisenWithin(hours, now int64) bool {
	since := now - t.eventHour
	return (t.workload == launch || t.workload == rise) && since >= 0 && since < hours
}

// historyHours is how long ago the oldest readable record of the last week was written.
func (t *simulatedTopic) historyHours(now int64) (hours int64) {
	for id := range t.logs {
		log := &t.logs[id]
		batches := log.batchesFrom(t.logStart(log))
		if i := slices.IndexFunc(batches, func(b batch) bool { return now-b.written <= weekHours }); i >= 0 {
			hours = max(hours, now-batches[i].written)
		}
	}
	return hours
}

// culprit returns the blind spot whose topics are going to add most to a disk that overfills.
func (w *world) culprit(blind blindSpots) (culprit blindSpot) {
	most := int64(-1)
	for _, spot := range slices.Compact(slices.Sorted(maps.Values(blind))) {
		only := maps.Clone(blind)
		maps.DeleteFunc(only, func(_ string, other blindSpot) bool { return other != spot })
		now, later := w.forecast().play(1, only), w.forecast().play(lookAheadHours, only)

		for i, size := range w.sizes {
			growth := later.all[i] - later.unexcused[i] - (now.all[i] - now.unexcused[i])
			if later.all[i] > size && growth > most {
				culprit, most = spot, growth
			}
		}
	}
	return culprit
}
