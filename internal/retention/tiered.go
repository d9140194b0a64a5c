// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention

// tier schedules the copy and both deletions of a tiered segment. A segment is copied after it rolls, regardless of
// local retention, and is never deleted locally before that. Enabling tiered storage on an existing topic copies all
// rolled segments at once.
func (e engine) tier(l *life) {
	if l.at[Closed] == Never && !e.closeIdle(l) {
		return
	}
	copyDue := max(l.at[Closed], e.TieredFrom)
	if e.Rules.CopyLags { // RemoteLogManager.RLMCopyTask, KIP-1241
		lag, _ := e.due(l, e.Rules.CopyLagMs, e.Rules.CopyLagBytes)
		copyDue = max(copyDue, lag)
	}
	copied := e.round(copyDue, e.TaskMs)
	l.at[Copied] = copied

	// Total retention counts data in both tiers only once (RemoteLogManager.cleanupExpiredRemoteLogSegments).
	due, why := e.due(l, e.Rules.RetentionMs, e.Rules.RetentionBytes)
	removed := e.round(max(due, copied), e.TaskMs)
	l.at[DeletedRemotely], l.why[DeletedRemotely] = removed, why

	due, why = e.due(l, e.Rules.LocalMs, e.Rules.LocalBytes)
	due = max(due, copied)
	if removed < due {
		due, why = removed, ByLogStart
	}
	l.at[DeletedLocally], l.why[DeletedLocally] = e.round(due, e.CheckMs), why
}

// closeIdle rolls an active segment whose local retention has expired (UnifiedLog.deletableSegments), and reports
// whether it did. Before Kafka 3.7, such a segment is never rolled, copied or deleted (KAFKA-15047).
func (e engine) closeIdle(l *life) bool {
	due, _ := e.due(l, e.Rules.LocalMs, e.Rules.LocalBytes)
	if due == Never || e.Version.Before(3, 7) {
		return false
	}
	l.at[Closed], l.why[Closed] = e.round(max(due, e.TieredFrom), e.CheckMs), ByRetention
	return true
}
