// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention

// scheduleTiered schedules the copy and both deletions of a tiered segment. A segment is copied after it rolls,
// regardless of local retention, and is never deleted locally before that. Enabling tiered storage on an existing topic
// copies all rolled segments at once.
func (e engine) scheduleTiered(l *lifecycle) {
	if l.at[Rolled] == Never && !e.rollIdle(l) {
		return
	}
	copyDue := max(l.at[Rolled], e.TieredFrom)
	if e.Rules.CopyLags { // RemoteLogManager.RLMCopyTask, KIP-1241
		lag, _ := e.expiry(l, e.Rules.CopyLagMs, e.Rules.CopyLagBytes)
		copyDue = max(copyDue, lag)
	}
	copied := e.nextRun(copyDue, e.TaskMs)
	l.at[Copied] = copied

	// Total retention counts data in both tiers only once (RemoteLogManager.cleanupExpiredRemoteLogSegments).
	due, reason := e.expiry(l, e.Rules.RetentionMs, e.Rules.RetentionBytes)
	removed := e.nextRun(max(due, copied), e.TaskMs)
	l.at[DeletedRemotely], l.reason[DeletedRemotely] = removed, reason

	due, reason = e.expiry(l, e.Rules.LocalMs, e.Rules.LocalBytes)
	due = max(due, copied)
	if removed < due {
		due, reason = removed, ByLogStart
	}
	l.at[DeletedLocally], l.reason[DeletedLocally] = e.nextRun(due, e.CheckMs), reason
}

// rollIdle rolls an active segment whose local retention has expired (UnifiedLog.deletableSegments), and reports
// whether it did. Before Kafka 3.7, such a segment is never rolled, copied or deleted (KAFKA-15047).
func (e engine) rollIdle(l *lifecycle) bool {
	due, _ := e.expiry(l, e.Rules.LocalMs, e.Rules.LocalBytes)
	if due == Never || e.Version.Before(3, 7) {
		return false
	}
	l.at[Rolled], l.reason[Rolled] = e.nextRun(max(due, e.TieredFrom), e.CheckMs), ByRetention
	return true
}
