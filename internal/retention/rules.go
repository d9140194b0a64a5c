// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention

import (
	"errors"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Limit is a number of milliseconds or bytes. The zero value is no limit.
type Limit struct {
	n       int64
	bounded bool
}

// AtMost is a limit of n, which is not negative.
func AtMost(n int64) Limit { return Limit{n, true} }

// Bounded returns the number, and false where there is no limit.
func (l Limit) Bounded() (n int64, bounded bool) { return l.n, l.bounded }

// Rules are the settings of a topic that decide how long its segments live.
type Rules struct {
	// RetentionMs and RetentionBytes limit what a topic keeps in both tiers, LocalMs and LocalBytes what a tiered one
	// keeps on the brokers.
	RetentionMs, RetentionBytes, LocalMs, LocalBytes Limit
	// Tiered says that closed segments are copied to the remote tier.
	Tiered bool
	// CopyLags says that this happens only after CopyLagMs or CopyLagBytes.
	CopyLags                bool
	CopyLagMs, CopyLagBytes Limit
	// SegmentBytes and SegmentMs close a segment. SegmentJitterMs and LeastIndexedBytes may do so sooner.
	SegmentBytes, SegmentMs, SegmentJitterMs, LeastIndexedBytes int64
	// FileDeleteDelayMs is how long the files of a deleted segment stay on the disk.
	FileDeleteDelayMs int64
}

// ErrCompacted is the answer for a compacted topic.
var ErrCompacted = errors.New("a compacted topic keeps the latest record of each key indefinitely, so it has no " +
	"retention timeline; use a topic with cleanup.policy = delete")

// ReadRules reads a topic's settings in force. A setting that is absent has Kafka's own default.
func ReadRules(settings topicconfig.Settings) (Rules, error) {
	r := reader{settings: settings.Over(topicconfig.KafkaDefaults())}
	policy, err := r.settings.Policy()
	if err != nil {
		return Rules{}, err
	}
	if policy.Compact && !policy.Delete {
		return Rules{}, ErrCompacted
	}
	rules := Rules{
		RetentionMs:       r.limit(topicconfig.RetentionMs),
		RetentionBytes:    r.limit(topicconfig.RetentionBytes),
		Tiered:            r.settings.IsTiered() && !r.settings.IsTrue(topicconfig.RemoteLogCopyDisable),
		SegmentBytes:      r.integer(topicconfig.SegmentBytes),
		SegmentMs:         r.integer(topicconfig.SegmentMs),
		SegmentJitterMs:   r.integer(topicconfig.SegmentJitterMs),
		FileDeleteDelayMs: r.integer(topicconfig.FileDeleteDelayMs),
	}
	if !policy.Delete && !r.settings.IsTiered() {
		// An empty policy deletes nothing, but RLMExpirationTask (RemoteLogManager.java) does not look at it.
		rules.RetentionMs, rules.RetentionBytes = Limit{}, Limit{}
	}
	if policy.Compact { // LogConfig.maxSegmentMs
		rules.SegmentMs = min(rules.SegmentMs, r.integer("max.compaction.lag.ms"))
	}
	rules.LocalMs = r.limitOr(topicconfig.LocalRetentionMs, -2, rules.RetentionMs)
	rules.LocalBytes = r.limitOr(topicconfig.LocalRetentionBytes, -2, rules.RetentionBytes)
	rules.CopyLagMs = r.limitOr(topicconfig.RemoteCopyLagMs, -1, rules.LocalMs)
	rules.CopyLagBytes = r.limitOr(topicconfig.RemoteCopyLagBytes, -1, rules.LocalBytes)
	rules.CopyLags = rules.CopyLagMs != AtMost(0) && rules.CopyLagBytes != AtMost(0)
	// The time index has 12 bytes for an entry, is full with one to go, and gets an entry for more than
	// index.interval.bytes (TimeIndex.isFull, LogSegment.append).
	entries := max(0, r.integer(topicconfig.SegmentIndexBytes)/12-1)
	rules.LeastIndexedBytes = entries * (r.integer(topicconfig.IndexIntervalBytes) + 1)
	return rules, r.err
}

// reader reads one setting after the other and keeps the first error.
type reader struct {
	settings topicconfig.Settings
	err      error
}

func (r *reader) integer(key string) int64 {
	n, err := r.settings.Integer(key)
	if r.err == nil {
		r.err = err
	}
	return n
}

// limit reads a limit. Any negative number is none (LogConfig), and so is the largest, which many write for "forever".
func (r *reader) limit(key string) Limit {
	if n := r.integer(key); n >= 0 && n < Never {
		return AtMost(n)
	}
	return Limit{}
}

// limitOr reads a limit for which one negative number stands for another limit.
func (r *reader) limitOr(key string, follows int64, other Limit) Limit {
	if r.integer(key) == follows {
		return other
	}
	return r.limit(key)
}
