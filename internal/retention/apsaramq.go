// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention

// ApsaraMQ selects the retention rules of ApsaraMQ for Kafka with cloud storage, from its pages "When are historical
// messages deleted" and "Why is an expired message retained" (2026).
//
// Segments only roll by size, and the active segment is never deleted. Below 75 % disk usage, expired segments are
// deleted once a day. From 75 %, they are deleted periodically. From 85 %, the oldest segments are deleted even if they
// have not expired.
type ApsaraMQ struct {
	// DiskUsedPercent is the disk usage, assumed to be constant.
	DiskUsedPercent int64
	// UTCOffsetMs is the time zone of the daily cleanup.
	UTCOffsetMs int64
}

const (
	dayMs      = 24 * 60 * 60 * 1000
	dailyRunMs = 4 * 60 * 60 * 1000
	// The documentation only says "periodically", so this assumes Kafka's default interval.
	apsaraCheckIntervalMs = 5 * 60 * 1000

	periodicPercent, oldestPercent = 75, 85
)

// runsDaily reports whether expired segments are only deleted once a day.
func (e engine) runsDaily() bool {
	return e.ApsaraMQ != nil && e.ApsaraMQ.DiskUsedPercent < periodicPercent
}

// scheduleApsaraMQ schedules the deletion of a segment under ApsaraMQ's rules.
func (e engine) scheduleApsaraMQ(l *lifecycle) {
	if l.at[Rolled] == Never {
		return
	}

	due, reason := e.expiry(l, e.Rules.RetentionMs, Limit{})
	switch {
	case e.ApsaraMQ.DiskUsedPercent >= oldestPercent:
		due, reason = e.nextRun(l.at[Rolled], apsaraCheckIntervalMs), ByDisk
	case !e.runsDaily():
		due = e.nextRun(due, apsaraCheckIntervalMs)
	case due != Never:
		run := dailyRunMs - e.ApsaraMQ.UTCOffsetMs
		due = plus(due, ((run-due)%dayMs+dayMs)%dayMs)
	}

	l.at[DeletedLocally], l.reason[DeletedLocally] = due, reason
}
