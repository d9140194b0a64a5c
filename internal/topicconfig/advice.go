// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// advice is a substantial effect of valid settings that the user probably did not ask for.
type advice struct {
	kind        problem.Kind
	title, text string
	involved    keys
	// extent measures the effect, so that a change which does not worsen it stays quiet.
	extent float64
}

// adviceRules return nil if they have nothing to say. Unless noted, the source is UnifiedLog.java, Apache Kafka 4.4.
var adviceRules = []func(*check) *advice{
	adviseLateDeletion, adviseIgnoredRetention, adviseIgnoredTierSetting, adviseManySegments, adviseLargeMessages,
	adviseFullIndex, adviseNoLocalSavings, adviseShortLocalRetention, adviseInheritedInfiniteRetention,
	adviseInheritedSizeLimit, adviseEarlyDeletion, adviseEmptyPolicy, adviseTombstoneRetention,
}

// advise reports the effects that this change causes or worsens, unless the service forbids the setting that would
// correct them.
func advise(c *check) {
	before := &check{Capabilities: c.Capabilities, Change: Change{
		After: c.Before, Overridden: c.OverriddenBefore, Load: c.LoadBefore,
	}}
	for _, rule := range adviceRules {
		found := rule(c)
		if found == nil || !c.allows(found.involved[0]) {
			continue
		}
		if earlier := rule(before); earlier == nil || found.extent > earlier.extent {
			c.add(problem.Problem{Severity: problem.Advice, Kind: found.kind, Title: found.title},
				found.involved, found.text)
		}
	}
}

// TitleLateDeletion is the title of the advice about segments that stay active for long, which depends on the rate.
const TitleLateDeletion = "Records outlive retention.ms"

// adviseLateDeletion reports records that live more than three times as long as retention.ms, because retention does
// not delete the active segment while it receives records.
func adviseLateDeletion(c *check) *advice {
	policy, _ := c.policy()
	retention, active, ok := c.numbers(RetentionMs, SegmentMs)
	if !ok || !policy.Delete {
		return nil
	}
	if lag, ok := c.number("max.compaction.lag.ms"); ok && policy.Compact { // LogConfig.maxSegmentMs
		active = min(active, lag)
	}

	cause := c.describe(SegmentMs)
	if segment, ok := c.number(SegmentBytes); ok && c.Load.BytesPerSecond > 0 {
		if fill := segment * 1000 / c.Load.BytesPerSecond; fill < active {
			active, cause = fill, c.describe(SegmentBytes)+" at this throughput"
		}
	}

	// A retention below a minute is meant to empty the topic, or has the wrong unit.
	if retention < units.MinuteMs || looksLikeSeconds(retention) || active <= units.HourMs || active/2 <= retention {
		return nil
	}

	involved := keys{SegmentMs, RetentionMs}
	if c.Overridden[RetentionMs] { // otherwise the cluster's defaults cause it
		involved = append(involved, SegmentBytes, CleanupPolicy, Throughput, Partitions)
	}
	return &advice{
		kind: problem.LateDeletion, title: TitleLateDeletion, extent: float64(active) / float64(retention),
		involved: involved,
		text: fmt.Sprintf("has %s, so a segment can stay active for %s, and %s only starts after it rolls.%s",
			cause, formatDuration(active), c.describe(RetentionMs),
			c.suggest(SegmentMs, "at most ", max(retention, units.HourMs))),
	}
}

func adviseIgnoredRetention(c *check) *advice {
	policy, _ := c.policy()
	if !policy.Compact || policy.Delete || !c.isUntiered() {
		return nil
	}

	var ignored, described []string
	for _, key := range []string{RetentionMs, RetentionBytes} {
		if limit, ok := c.number(key); ok && c.Overridden[key] && limit > 0 && limit < math.MaxInt64 {
			ignored, described = append(ignored, key), append(described, c.describe(key))
		}
	}
	if len(ignored) == 0 {
		return nil
	}

	limit, _ := c.number(ignored[0])
	return &advice{
		title: "Retention has no effect on a compacted topic", involved: slices.Concat(ignored, keys{CleanupPolicy}),
		extent: -float64(limit), // the lower the limit, the more the user expects to be deleted
		text: fmt.Sprintf("has %s, but retention deletes nothing with cleanup.policy = compact. Remove %s, or set "+
			"cleanup.policy to \"compact,delete\" to delete old records even if they are the latest of their key.",
			strings.Join(described, " and "), strings.Join(ignored, " and ")),
	}
}

// compactWithLoss is how advice offers compaction as the cleanup.policy.
const compactWithLoss = "compact, which deletes all records except the latest of each key"

// adviseTombstoneRetention reports a delete.retention.ms that was probably taken for the retention of the delete
// policy. A topic with a retention of its own, or with Kafka's default value, more likely has it from a template.
func adviseTombstoneRetention(c *check) *advice {
	policy, _ := c.policy()
	ms, ok := c.number(DeleteRetentionMs)
	if !ok || !c.Overridden[DeleteRetentionMs] || !policy.Delete || policy.Compact {
		return nil
	}

	isSet := func(key string) bool { return c.Overridden[key] || c.Unknown[key] }
	defaultMs, _ := KafkaDefaults().Integer(DeleteRetentionMs)
	if ms == defaultMs || isSet(RetentionMs) || isSet(RetentionBytes) {
		return nil
	}

	var compaction string
	if !c.isTiered() { // a tiered topic cannot be compacted
		compaction = " If the topic is meant to be compacted, set cleanup.policy to " + compactWithLoss + "."
	}
	return &advice{
		title: "delete.retention.ms has no effect without compaction", involved: keys{DeleteRetentionMs},
		extent: float64(ms),
		text: fmt.Sprintf("has %s, which only applies to compacted topics. To choose when Kafka deletes records, set "+
			"retention.ms instead. To keep the default retention, remove delete.retention.ms.%s",
			c.describe(DeleteRetentionMs), compaction),
	}
}

// adviseIgnoredTierSetting leaves a topic alone that has been tiered, because some services still apply its settings.
func adviseIgnoredTierSetting(c *check) *advice {
	if !c.isUntiered() || c.wasTiered() || c.Overridden[MSKDisablePolicy] {
		return nil
	}

	defaults := KafkaDefaults()
	ignored := slices.DeleteFunc(TieredKeys(), func(key string) bool {
		isAllowed := c.allows(key) // otherwise that is the warning
		return !isAllowed || !c.Overridden[key] || c.Unknown[key] || Equal(key, c.After[key], defaults[key])
	})
	if len(ignored) == 0 {
		return nil
	}

	return &advice{
		title: "Setting has no effect without tiered storage", involved: ignored, extent: float64(len(ignored)),
		text: fmt.Sprintf("is not tiered, so Kafka ignores %s. Remove these settings, or enable tiered storage.",
			strings.Join(ignored, " and ")),
	}
}

// maxSegments exhausts Linux's default vm.max_map_count of 65,530, at two index files per segment (Apache Kafka
// documentation, Hardware and OS).
const maxSegments = 65_530 / 2

func adviseManySegments(c *check) *advice {
	policy, _ := c.policy()
	ms, bytes, ok := c.numbers(RetentionMs, RetentionBytes)
	if c.isCopying() {
		ms, _ = c.localLimit(byTime)
		bytes, _ = c.localLimit(bySize)
	}
	if !ok || !policy.Delete || policy.Compact { // the log cleaner merges segments
		return nil
	}

	key, limit := SegmentMs, int64(yearMs)
	switch {
	case bytes >= 0 && bytes < math.MaxInt64:
		key, limit = SegmentBytes, bytes
	case ms >= 0:
		limit = min(ms, limit)
	}

	// With segments of Kafka's or the cluster's default size, a huge limit is a safety cap and not a plan to fill it.
	segment, ok := c.number(key)
	defaultValue, _ := KafkaDefaults().Integer(key)
	segments := float64(limit) / float64(segment) * float64(c.Load.ReplicasPerBroker)
	isDefault := segment >= defaultValue || key == SegmentBytes && !c.Overridden[key]
	if !ok || isDefault || segments <= maxSegments {
		return nil
	}
	return &advice{
		title: "Topic can have too many segments", extent: segments,
		involved: keys{
			key, RetentionMs, RetentionBytes, LocalRetentionMs, LocalRetentionBytes, CleanupPolicy,
			Partitions,
		},
		text: fmt.Sprintf("has %s, so it can have %.0f segments on one broker. Above %d, a broker can run out of "+
			"memory maps (vm.max_map_count). Raise %s, or lower the retention.",
			c.describe(key), segments, maxSegments, key),
	}
}

// adviseLargeMessages tolerates 12 bytes, by which the default max.message.bytes exceeds the smallest segment.
func adviseLargeMessages(c *check) *advice {
	message, segment, ok := c.numbers(MaxMessageBytes, SegmentBytes)
	if !ok || message-12 <= segment {
		return nil
	}

	return &advice{
		title: "max.message.bytes exceeds the segment size", involved: keys{MaxMessageBytes, SegmentBytes},
		extent: float64(message - segment),
		text: fmt.Sprintf("has %s, but Kafka rejects batches that are larger than %s.%s",
			c.describe(MaxMessageBytes), c.describe(SegmentBytes), c.suggest(MaxMessageBytes, "at most ", segment)),
	}
}

// adviseFullIndex reports a time index that rolls segments at less than half their size. It gets an entry after more
// than index.interval.bytes, and keeps one slot free (LogSegment.java and TimeIndex.java).
func adviseFullIndex(c *check) *advice {
	index, hasIndex := c.number(SegmentIndexBytes)
	segment, interval, ok := c.numbers(SegmentBytes, IndexIntervalBytes)
	indexed := (index/timeEntryBytes - 1) * (interval + 1) // both are 32-bit settings
	if !ok || !hasIndex || index < timeEntryBytes || 2*indexed >= segment {
		return nil
	}

	entries := (segment + interval) / (interval + 1)
	return &advice{
		title: "Full index rolls segments early", involved: keys{SegmentIndexBytes, IndexIntervalBytes, SegmentBytes},
		extent: float64(segment - indexed),
		text: fmt.Sprintf("has %s. The index can be full after %s, long before the segment reaches %s.%s",
			c.describe(SegmentIndexBytes), formatSize(indexed), c.describe(SegmentBytes),
			c.suggest(SegmentIndexBytes, "at least ", timeEntryBytes*(entries+1))),
	}
}

func adviseNoLocalSavings(c *check) *advice {
	ms, bytes, ok := c.numbers(LocalRetentionMs, LocalRetentionBytes)
	isExplicit := c.Overridden[LocalRetentionMs] || c.Overridden[LocalRetentionBytes]
	if !ok || !c.isCopying() || isExplicit || ms != SameAsTotal || bytes != SameAsTotal {
		return nil
	}

	// Kafka does not copy the segments from before a disabling again, so a local retention would delete their records.
	if !c.Before.IsTiered() && c.Before.IsTrue(RemoteLogDeleteOnDisable) {
		return nil
	}

	return &advice{
		title:    "Tiered storage frees no local disk",
		involved: keys{LocalRetentionMs, LocalRetentionBytes, RemoteStorageEnable, RemoteLogCopyDisable},
		text: "keeps all data on the brokers until it expires, and a second copy in the remote tier. Set " +
			"local.retention.ms or local.retention.bytes to what the brokers should keep.",
	}
}

// defaultCheckIntervalMs is the default log.retention.check.interval.ms (ServerLogConfigs.java).
const defaultCheckIntervalMs = 5 * units.MinuteMs

// adviseShortLocalRetention reports a local retention that expires the active segment at every check. From Kafka 3.7
// on, that rolls it, and each small segment becomes a set of remote objects.
func adviseShortLocalRetention(c *check) *advice {
	if !c.isCopying() || c.Version.Before(3, 7) {
		return nil
	}

	key, minimum := LocalRetentionMs, cmp.Or(c.CheckIntervalMs, defaultCheckIntervalMs)
	if ms, ok := c.number(LocalRetentionMs); !ok || ms < 0 || ms >= minimum {
		bytes, segment, ok := c.numbers(LocalRetentionBytes, SegmentBytes)
		if !ok || bytes != 0 {
			return nil
		}
		key, minimum = LocalRetentionBytes, segment
	}
	return &advice{
		title: "Local retention ends before the next check", involved: keys{key, RemoteStorageEnable},
		text: fmt.Sprintf("has %s, so every retention check can roll a small segment and copy it to the remote tier.%s",
			c.describe(key), c.suggest(key, "at least ", minimum)),
	}
}

func adviseInheritedInfiniteRetention(c *check) *advice {
	ms, bytes, ok := c.numbers(RetentionMs, RetentionBytes)
	if !ok || !c.isCopying() || c.Overridden[RetentionMs] || ms >= 0 || bytes >= 0 {
		return nil
	}

	return &advice{
		title:    "Remote data is never deleted",
		involved: keys{RetentionMs, RetentionBytes, RemoteStorageEnable, RemoteLogCopyDisable},
		text: "inherits the cluster's infinite retention. Set retention.ms on the topic, to -1 if that is " +
			"intended.",
	}
}

func adviseInheritedSizeLimit(c *check) *advice {
	policy, _ := c.policy()
	ms, bytes, ok := c.numbers(RetentionMs, RetentionBytes)
	keepsForever := c.Overridden[RetentionMs] && (ms < 0 || ms == math.MaxInt64)
	inheritsLimit := !c.Overridden[RetentionBytes] && bytes >= 0 && bytes < math.MaxInt64
	if !ok || !policy.Delete || !keepsForever || !inheritsLimit {
		return nil
	}

	return &advice{
		title:    "Inherited retention.bytes still deletes records",
		involved: keys{RetentionMs, RetentionBytes, CleanupPolicy},
		text: fmt.Sprintf("has no time-based retention, but Kafka deletes its oldest records beyond %s. Set "+
			"retention.bytes on the topic to what each partition should keep.", c.describe(RetentionBytes)),
	}
}

// adviseEarlyDeletion reports a size limit that the user did not choose, and that ends less than halfway through the
// retention that the user did choose.
func adviseEarlyDeletion(c *check) *advice {
	policy, _ := c.policy()
	ms, bytes, ok := c.numbers(RetentionMs, RetentionBytes)
	choosesTime := c.Overridden[RetentionMs] && ms > 0 && ms < math.MaxInt64
	inheritsLimit := !c.Overridden[RetentionBytes] && bytes > 0
	if !ok || !policy.Delete || policy.Compact || !choosesTime || !inheritsLimit || c.Unknown[Partitions] {
		return nil
	}

	needed := saturating.MulDiv(c.Load.BytesPerSecond, ms, units.SecondMs)
	if needed/2 <= bytes {
		return nil
	}

	const gib = 1 << 30
	var whole string
	if rounded := saturating.Add(needed, gib-1) / gib * gib; c.accepts(RetentionBytes, rounded) {
		whole = " To last for retention.ms, each partition needs " + formatValue(RetentionBytes, rounded) +
			", and the cluster needs room for that."
	}
	return &advice{
		title:    "Inherited retention.bytes shortens the retention",
		involved: keys{RetentionBytes, RetentionMs, CleanupPolicy, Throughput},
		extent:   float64(needed) / float64(bytes),
		text: fmt.Sprintf("has %s, but at this throughput, %s can delete records after %s. Set retention.bytes on the "+
			"topic to what each partition should keep.%s",
			c.describe(RetentionMs), c.describe(RetentionBytes),
			formatDuration(saturating.MulDiv(bytes, units.SecondMs, c.Load.BytesPerSecond)), whole),
	}
}

// adviseEmptyPolicy reports a value that is valid, but more often comes from an empty variable.
func adviseEmptyPolicy(c *check) *advice {
	policy, ok := c.policy()
	if _, isSet := c.After[CleanupPolicy]; !ok || !isSet || policy.Delete || policy.Compact || !c.isUntiered() {
		return nil
	}

	return &advice{
		title: "Empty cleanup.policy keeps all records", involved: keys{CleanupPolicy},
		text: "has an empty cleanup.policy, so Kafka deletes nothing. If that is not intended, set cleanup.policy " +
			"to delete, which deletes the records beyond the retention, or to " + compactWithLoss + ".",
	}
}
