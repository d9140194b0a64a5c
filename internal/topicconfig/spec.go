// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"math"
	"slices"
)

// Names of the topic settings that the provider interprets (TopicConfig.java, Apache Kafka 4.4).
const (
	CleanupPolicy     = "cleanup.policy"
	RetentionBytes    = "retention.bytes"
	RetentionMs       = "retention.ms"
	SegmentBytes      = "segment.bytes"
	SegmentIndexBytes = "segment.index.bytes"

	SegmentMs          = "segment.ms"
	SegmentJitterMs    = "segment.jitter.ms"
	IndexIntervalBytes = "index.interval.bytes"
	MaxMessageBytes    = "max.message.bytes"
	FileDeleteDelayMs  = "file.delete.delay.ms"
	DeleteRetentionMs  = "delete.retention.ms"

	MessageTimestampType       = "message.timestamp.type"
	MessageTimestampAfterMaxMs = "message.timestamp.after.max.ms"

	MinInsyncReplicas  = "min.insync.replicas"
	MinCompactionLagMs = "min.compaction.lag.ms"

	RemoteStorageEnable      = "remote.storage.enable"
	LocalRetentionMs         = "local.retention.ms"
	LocalRetentionBytes      = "local.retention.bytes"
	RemoteLogCopyDisable     = "remote.log.copy.disable"
	RemoteLogDeleteOnDisable = "remote.log.delete.on.disable"
	RemoteCopyLagMs          = "remote.copy.lag.ms"
	RemoteCopyLagBytes       = "remote.copy.lag.bytes"

	// MSKDisablePolicy must be set to Delete to disable tiered storage on Amazon MSK (MSK Developer Guide, disabling
	// tiered storage on a topic).
	MSKDisablePolicy = "remote.log.msk.disable.policy"

	LeaderThrottledReplicas   = "leader.replication.throttled.replicas"
	FollowerThrottledReplicas = "follower.replication.throttled.replicas"
)

// Broker settings for the default partition count and replication factor (ServerLogConfigs.java and
// ReplicationConfigs.java, Apache Kafka 4.4).
const (
	NumPartitions            = "num.partitions"
	DefaultReplicationFactor = "default.replication.factor"
)

// TieredKeys returns the tiered storage settings. They do not include the total retention.
func TieredKeys() []string {
	return []string{
		RemoteStorageEnable, LocalRetentionMs, LocalRetentionBytes,
		RemoteLogCopyDisable, RemoteCopyLagMs, RemoteCopyLagBytes,
	}
}

// DeleteOnDisableKeys returns the Kafka and Amazon MSK settings that permit deleting remote data when tiered storage is
// disabled.
func DeleteOnDisableKeys() []string {
	return []string{RemoteLogDeleteOnDisable, MSKDisablePolicy}
}

// KeySince returns the Kafka version that introduced a tiered storage setting (KIP-950 in 3.9, KIP-1241 in 4.4). It
// returns the zero Version for the original settings.
func KeySince(key string) Version {
	switch key {
	case RemoteLogCopyDisable, RemoteLogDeleteOnDisable:
		return Version{3, 9}
	case RemoteCopyLagMs, RemoteCopyLagBytes:
		return Version{4, 4}
	}
	return Version{}
}

// IsUnlisted reports whether key is a valid setting that brokers only list if it is set (ConfigDef.defineInternal in
// LogConfig.java, Apache Kafka 4.4).
func IsUnlisted(key string) bool {
	return key == "internal.segment.bytes"
}

// Type is the data type of a setting (ConfigDef.Type, Apache Kafka 4.4).
type Type int

// The types of topic settings. Keys that Kafka does not define are treated as strings.
const (
	String Type = iota
	Bool
	Int
	Long
	Double
	List
)

// Spec describes one topic setting.
type Spec struct {
	Key  string
	Type Type
	// Default is Kafka's default, normalized.
	Default string
	// Limits are the values that Kafka accepts.
	Limits Limits
	// BrokerKeys are the broker settings that supply the topic's default, in order of precedence.
	BrokerKeys []string
}

// Limits restricts the values of a setting beyond its type.
type Limits struct {
	// The inclusive range of a number. If both are 0, any number is allowed.
	Min, Max int64
	// NotZero excludes 0 from the range.
	NotZero bool
	// OneOf are the allowed strings or list items. If it is empty, any are allowed.
	OneOf []string
	// Replicas requires a list of partition:broker pairs, or a single *.
	Replicas bool
}

func atLeast(minimum int64) Limits {
	return Limits{Min: minimum, Max: math.MaxInt64}
}

// Between returns the limits of a number.
func Between(minimum, maximum int64) Limits {
	return Limits{Min: minimum, Max: maximum}
}

func oneOf(words ...string) Limits {
	return Limits{OneOf: words}
}

const maxLong = "9223372036854775807"

var (
	unrestricted    = Limits{}
	replicaList     = Limits{Replicas: true}
	cleanupPolicies = Limits{OneOf: []string{"delete", "compact"}}
)

// specs follows LogConfig.java, ServerTopicConfigSynonyms.java, BrokerCompressionType.java and CompressionType.java in
// Apache Kafka 4.4. It also has two keys that 4.0 removed.
//
// Three limits are wider than in 4.4, because older brokers accept more: segment.bytes (14 before 4.1, 1048576 since),
// flush.messages (0 before 4.0) and duplicates in cleanup.policy. retention.bytes has no minimum, because Kafka treats
// any negative value as unlimited.
var specs = []Spec{
	{CleanupPolicy, List, "delete", cleanupPolicies, []string{"log.cleanup.policy"}},
	{
		"compression.gzip.level", Int, "-1",
		Limits{Min: -1, Max: 9, NotZero: true},
		[]string{"compression.gzip.level"},
	},
	{"compression.lz4.level", Int, "9", Between(1, 17), []string{"compression.lz4.level"}},
	{
		"compression.type", String, "producer",
		oneOf("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer"),
		[]string{"compression.type"},
	},
	{"compression.zstd.level", Int, "3", Between(-131072, 22), []string{"compression.zstd.level"}},
	{DeleteRetentionMs, Long, "86400000", atLeast(0), []string{"log.cleaner.delete.retention.ms"}},
	{"errors.deadletterqueue.group.enable", Bool, "false", unrestricted, nil},
	{FileDeleteDelayMs, Long, "60000", atLeast(0), []string{"log.segment.delete.delay.ms"}},
	{"flush.messages", Long, maxLong, atLeast(0), []string{"log.flush.interval.messages"}},
	{"flush.ms", Long, maxLong, atLeast(0), []string{"log.flush.interval.ms", "log.flush.scheduler.interval.ms"}},
	{FollowerThrottledReplicas, List, "", replicaList, nil},
	{IndexIntervalBytes, Int, "4096", atLeast(0), []string{"log.index.interval.bytes"}},
	{LeaderThrottledReplicas, List, "", replicaList, nil},
	{LocalRetentionBytes, Long, "-2", atLeast(-2), []string{"log.local.retention.bytes"}},
	{LocalRetentionMs, Long, "-2", atLeast(-2), []string{"log.local.retention.ms"}},
	{"max.compaction.lag.ms", Long, maxLong, atLeast(1), []string{"log.cleaner.max.compaction.lag.ms"}},
	{
		"max.decompressed.message.bytes", Int, "2147483639",
		Between(1, 2147483639),
		[]string{"max.decompressed.message.bytes"},
	},
	{MaxMessageBytes, Int, "1048588", atLeast(0), []string{"message.max.bytes"}},
	{"message.downconversion.enable", Bool, "true", unrestricted, []string{"log.message.downconversion.enable"}},
	{"message.format.version", String, "3.0-IV1", unrestricted, []string{"log.message.format.version"}},
	{MessageTimestampAfterMaxMs, Long, "3600000", atLeast(0), []string{"log.message.timestamp.after.max.ms"}},
	{"message.timestamp.before.max.ms", Long, maxLong, atLeast(0), []string{"log.message.timestamp.before.max.ms"}},
	{
		MessageTimestampType, String, "CreateTime",
		oneOf("CreateTime", "LogAppendTime"),
		[]string{"log.message.timestamp.type"},
	},
	{"min.cleanable.dirty.ratio", Double, "0.5", Between(0, 1), []string{"log.cleaner.min.cleanable.ratio"}},
	{"min.compaction.lag.ms", Long, "0", atLeast(0), []string{"log.cleaner.min.compaction.lag.ms"}},
	{MinInsyncReplicas, Int, "1", atLeast(1), []string{"min.insync.replicas"}},
	{"preallocate", Bool, "false", unrestricted, []string{"log.preallocate"}},
	{RemoteCopyLagBytes, Long, "-1", atLeast(-1), []string{"log.remote.copy.lag.bytes"}},
	{RemoteCopyLagMs, Long, "0", atLeast(-1), []string{"log.remote.copy.lag.ms"}},
	{RemoteLogCopyDisable, Bool, "false", unrestricted, nil},
	{RemoteLogDeleteOnDisable, Bool, "false", unrestricted, nil},
	{RemoteStorageEnable, Bool, "false", unrestricted, nil},
	{RetentionBytes, Long, "-1", unrestricted, []string{"log.retention.bytes"}},
	{
		RetentionMs, Long, "604800000",
		atLeast(-1),
		[]string{"log.retention.ms", "log.retention.minutes", "log.retention.hours"},
	},
	{SegmentBytes, Int, "1073741824", atLeast(14), []string{"log.segment.bytes"}},
	{SegmentIndexBytes, Int, "10485760", atLeast(4), []string{"log.index.size.max.bytes"}},
	{SegmentJitterMs, Long, "0", atLeast(0), []string{"log.roll.jitter.ms", "log.roll.jitter.hours"}},
	{SegmentMs, Long, "604800000", atLeast(1), []string{"log.roll.ms", "log.roll.hours"}},
	{"unclean.leader.election.enable", Bool, "false", unrestricted, []string{"unclean.leader.election.enable"}},
}

var specsByKey = func() map[string]Spec {
	byKey := make(map[string]Spec, len(specs))
	for _, spec := range specs {
		byKey[spec.Key] = spec
	}
	return byKey
}()

// Specs returns every setting that Kafka defines for topics, ordered by key.
func Specs() []Spec {
	return slices.Clone(specs)
}

// SpecOf returns the spec of a key. An unknown key is described as a string without a default.
func SpecOf(key string) (spec Spec, known bool) {
	if spec, known = specsByKey[key]; known {
		return spec, true
	}
	return Spec{Key: key}, false
}

// KafkaDefaults returns Apache Kafka's built-in topic defaults, normalized.
func KafkaDefaults() Settings {
	defaults := make(Settings, len(specs))
	for _, spec := range specs {
		defaults[spec.Key] = spec.Default
	}
	return defaults
}
