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

// AtMost returns a limit of n, which must not be negative.
func AtMost(n int64) Limit { return Limit{n, true} }

// Bounded returns the limit, or false if there is none.
func (l Limit) Bounded() (n int64, bounded bool) { return l.n, l.bounded }

// Exceeds reports whether l allows more than other.
func (l Limit) Exceeds(other Limit) bool { return other.bounded && (!l.bounded || l.n > other.n) }

// Rules are the topic settings that determine when segments roll and are deleted.
type Rules struct {
	// RetentionMs and RetentionBytes are the total retention. LocalMs and LocalBytes are the local retention of a
	// tiered topic.
	RetentionMs, RetentionBytes, LocalMs, LocalBytes Limit
	// Tiered is set if rolled segments are copied to the remote tier.
	Tiered bool
	// CopyLags is set if copying waits for CopyLagMs or CopyLagBytes.
	CopyLags                bool
	CopyLagMs, CopyLagBytes Limit
	// SegmentBytes and SegmentMs roll a segment. Jitter or a full index can roll it sooner.
	SegmentBytes, SegmentMs, SegmentJitterMs, MinIndexedBytes int64
	// FileDeleteDelayMs is how long the files of a deleted segment stay on the disk.
	FileDeleteDelayMs int64
}

// ErrCompacted is returned for a topic whose cleanup.policy is only compact.
var ErrCompacted = errors.New("a compacted topic keeps the latest record of each key indefinitely, so it has no " +
	"retention timeline; skip such topics")

// Keys returns the settings on which the rules depend.
func Keys() []string {
	return append(topicconfig.TieredKeys(),
		topicconfig.CleanupPolicy, topicconfig.RetentionMs, topicconfig.RetentionBytes, topicconfig.SegmentBytes,
		topicconfig.SegmentMs, topicconfig.SegmentJitterMs, topicconfig.SegmentIndexBytes,
		topicconfig.IndexIntervalBytes, topicconfig.FileDeleteDelayMs, topicconfig.MinCompactionLagMs,
		"max.compaction.lag.ms")
}

// ReadRules parses a topic's effective configuration. Missing settings have Kafka's defaults.
func ReadRules(settings topicconfig.Settings) (Rules, error) {
	rules, compactsOnly, err := ReadDiskRules(settings)
	if compactsOnly {
		return Rules{}, ErrCompacted
	}
	return rules, err
}

// ReadDiskRules is like [ReadRules], but also accepts a topic that is only compacted. The log cleaner leaves its
// records alone for min.compaction.lag.ms, so that acts as its retention. The latest record of each key comes in
// addition.
func ReadDiskRules(settings topicconfig.Settings) (rules Rules, compactsOnly bool, err error) {
	r := reader{settings: settings}
	policy, err := r.settingsWith(topicconfig.CleanupPolicy).Policy()
	if err != nil {
		return Rules{}, false, err
	}

	rules = Rules{
		RetentionMs:       r.limit(topicconfig.RetentionMs),
		RetentionBytes:    r.limit(topicconfig.RetentionBytes),
		Tiered:            r.settings.IsTiered() && !r.settings.IsTrue(topicconfig.RemoteLogCopyDisable),
		SegmentBytes:      r.integer(topicconfig.SegmentBytes),
		SegmentMs:         r.integer(topicconfig.SegmentMs),
		SegmentJitterMs:   r.integer(topicconfig.SegmentJitterMs),
		FileDeleteDelayMs: r.integer(topicconfig.FileDeleteDelayMs),
	}
	if !policy.Delete && !r.settings.IsTiered() {
		// An empty policy deletes nothing. Tiered topics differ: RLMExpirationTask (RemoteLogManager.java) ignores the
		// policy.
		rules.RetentionMs, rules.RetentionBytes = Limit{}, Limit{}
	}

	if compactsOnly = policy.Compact && !policy.Delete; compactsOnly {
		rules.RetentionMs = r.limit(topicconfig.MinCompactionLagMs)
	}
	if policy.Compact { // LogConfig.maxSegmentMs
		rules.SegmentMs = min(rules.SegmentMs, r.integer("max.compaction.lag.ms"))
	}

	rules.LocalMs = r.limitOr(topicconfig.LocalRetentionMs, topicconfig.SameAsTotal, rules.RetentionMs)
	rules.LocalBytes = r.limitOr(topicconfig.LocalRetentionBytes, topicconfig.SameAsTotal, rules.RetentionBytes)
	rules.CopyLagMs = r.limitOr(topicconfig.RemoteCopyLagMs, -1, rules.LocalMs)
	rules.CopyLagBytes = r.limitOr(topicconfig.RemoteCopyLagBytes, -1, rules.LocalBytes)
	rules.CopyLags = rules.CopyLagMs != AtMost(0) && rules.CopyLagBytes != AtMost(0)

	// A time index entry has 12 bytes and is added after more than index.interval.bytes. The index is full when one
	// slot is left (TimeIndex.isFull, LogSegment.append).
	entries := max(0, r.integer(topicconfig.SegmentIndexBytes)/12-1)
	rules.MinIndexedBytes = entries * (r.integer(topicconfig.IndexIntervalBytes) + 1)
	return rules, compactsOnly, r.err
}

// reader parses settings and keeps the first error.
type reader struct {
	settings topicconfig.Settings
	err      error
}

var kafkaDefaults = topicconfig.KafkaDefaults()

// settingsWith returns the topic's settings if they have the key, and otherwise Kafka's defaults. Merging the two for
// every topic would take most of the time of a storage check.
func (r *reader) settingsWith(key string) topicconfig.Settings {
	if _, isSet := r.settings[key]; isSet {
		return r.settings
	}
	return kafkaDefaults
}

func (r *reader) integer(key string) int64 {
	n, err := r.settingsWith(key).Integer(key)
	if r.err == nil {
		r.err = err
	}
	return n
}

// limit treats negative values as unlimited (LogConfig), and also the maximum, which users often set to mean "forever".
func (r *reader) limit(key string) Limit {
	if n := r.integer(key); n >= 0 && n < Never {
		return AtMost(n)
	}
	return Limit{}
}

// limitOr is like limit, but returns other if the setting has the given special value.
func (r *reader) limitOr(key string, special int64, other Limit) Limit {
	if r.integer(key) == special {
		return other
	}
	return r.limit(key)
}

// OnBrokers returns the retention that applies on the brokers' disks.
func (r Rules) OnBrokers() (ms, bytes Limit) {
	if r.Tiered {
		return r.LocalMs, r.LocalBytes
	}
	return r.RetentionMs, r.RetentionBytes
}
