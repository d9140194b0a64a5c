// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package reservation

import (
	"fmt"
	"math"
	"math/big"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Rule is how a platform computes a reservation.
type Rule struct {
	// CompactedBytes is the flat reservation of a compacted partition.
	CompactedBytes int64
	// IndexFiles is the number of index files that count for each segment.
	IndexFiles int64
	// CountsReplicas is set if the reservation is multiplied by the replication factor.
	CountsReplicas bool
	// CountsLocalTier is set if a tiered topic reserves only its local retention.
	CountsLocalTier bool
}

// Input is what the reserved-size rule needs to know about a topic.
type Input struct {
	// Partitions must be at least 1.
	Partitions int64
	// ReplicationFactor must be at least 1. It is ignored if the rule does not count replicas.
	ReplicationFactor int64
	// Settings is the effective configuration. It must include cleanup.policy, retention.bytes, segment.bytes and
	// segment.index.bytes. remote.storage.enable, local.retention.bytes and remote.log.copy.disable are optional and
	// have Kafka's defaults.
	Settings topicconfig.Settings
}

// Reservation is a topic's reserved size and its components. RetentionBytes, SegmentBytes and IndexBytes add up to
// PerPartitionBytes.
type Reservation struct {
	Policy     topicconfig.Policy
	Partitions int64
	// Copies is the number of replicas that count: the replication factor, or 1.
	Copies int64
	// Segments is the number of segments in a full partition, including the active one. It is 0 for compacted and
	// unbounded topics.
	Segments int64
	// Tiered is set if tiered storage is enabled. Only the local tier is then reserved.
	Tiered bool
	// Limit is the setting that limits the topic's size: retention.bytes or local.retention.bytes. It is empty if
	// cleanup.policy does not include delete and no local limit applies.
	Limit string
	// RetentionBytes is the space for data retained on the brokers. It is a flat size for a compacted topic.
	RetentionBytes int64
	// SegmentBytes is the space for the active segment.
	SegmentBytes int64
	// IndexBytes is the space for the index files of each segment.
	IndexBytes int64
	// PerPartitionBytes is the reservation of one replica of one partition.
	PerPartitionBytes int64
	// ReservedBytes is the reservation of the whole topic.
	ReservedBytes int64
	// Unbounded is set if the topic has no size limit. All sizes except Remote are then meaningless.
	Unbounded bool
	// Remote is the maximum size in the remote tier, or 0 without tiered storage. It is independent of the replication
	// factor and is not part of ReservedBytes.
	Remote Amount

	indexFiles, indexSize, limit int64
}

// Amount returns the reservation of the whole topic.
func (r Reservation) Amount() Amount {
	if r.Unbounded {
		return Unbounded
	}
	return Bytes(r.ReservedBytes)
}

// Keys returns the settings on which a reservation depends.
func Keys() []string {
	return []string{
		topicconfig.CleanupPolicy, topicconfig.RetentionBytes, topicconfig.SegmentBytes, topicconfig.SegmentIndexBytes,
		topicconfig.RemoteStorageEnable, topicconfig.RemoteLogCopyDisable, topicconfig.LocalRetentionBytes,
	}
}

// Of computes a topic's reservation. The error names the invalid count or setting.
//
// The result is unbounded if cleanup.policy is empty (KIP-1161, Apache Kafka 4.2 and later) or retention.bytes is
// negative (UnifiedLog.java, Apache Kafka 4.4). It is also unbounded if it exceeds 2^63-1 bytes, because users often
// set the maximum value to mean "forever".
func (rule Rule) Of(topic Input) (Reservation, error) {
	if topic.Partitions < 1 {
		return Reservation{}, fmt.Errorf("partitions must be at least 1, got %d", topic.Partitions)
	}

	copies := int64(1)
	if rule.CountsReplicas {
		copies = topic.ReplicationFactor
	}
	if copies < 1 {
		return Reservation{}, fmt.Errorf("replication_factor must be at least 1, got %d", copies)
	}

	policy, err := topic.Settings.Policy()
	if err != nil {
		return Reservation{}, fmt.Errorf("reading the settings: %w", err)
	}

	r := Reservation{Policy: policy, Partitions: topic.Partitions, Copies: copies, indexFiles: rule.IndexFiles}
	if policy.Compact && !policy.Delete {
		r.RetentionBytes = rule.CompactedBytes
		r.PerPartitionBytes = rule.CompactedBytes
		total := r.total(big.NewInt(rule.CompactedBytes))
		r.ReservedBytes, r.Unbounded = total.Int64(), !total.IsInt64()
		return r, nil
	}

	retention, segment, index, err := parseSizes(topic.Settings)
	if err != nil {
		return Reservation{}, fmt.Errorf("reading the settings: %w", err)
	}

	limit, err := rule.sizeLimitOf(policy, topic.Settings, retention)
	if err != nil {
		return Reservation{}, fmt.Errorf("reading the settings: %w", err)
	}

	r.Tiered, r.Limit = limit.tiered, limit.key
	if limit.tiered {
		r.Remote = remoteSize(policy, topic.Partitions, retention, segment)
	}

	r.limit = max(limit.bytes, -1)
	if sized, fits := r.withSizes(limit.bytes, segment, index); fits && limit.key != "" && limit.bytes >= 0 {
		return sized, nil
	}

	r.Unbounded = true
	return r, nil
}

// SegmentCount returns the number of segments in a full partition, including the active one, or false if that
// overflows an int64. retention must not be negative, and segment must be positive.
func SegmentCount(retention, segment int64) (int64, bool) {
	rolled := retention / segment
	return rolled + 1, rolled < math.MaxInt64
}

// withSizes returns r with all sizes computed, or false if the total overflows an int64.
func (r Reservation) withSizes(retention, segment, index int64) (Reservation, bool) {
	segments, fits := SegmentCount(retention, segment)
	indexes := new(big.Int).Mul(big.NewInt(r.indexFiles*index), big.NewInt(segments))
	sum := new(big.Int).Add(big.NewInt(retention), big.NewInt(segment))
	sum.Add(sum, indexes)
	total := r.total(sum)

	r.Segments = segments
	r.RetentionBytes = retention
	r.SegmentBytes = segment
	r.IndexBytes = indexes.Int64()
	r.indexSize = index
	r.PerPartitionBytes = sum.Int64()
	r.ReservedBytes = total.Int64()
	return r, fits && total.IsInt64()
}

// total multiplies the size of one partition by the partitions and the counted replicas.
func (r Reservation) total(perPartition *big.Int) *big.Int {
	total := new(big.Int).Mul(perPartition, big.NewInt(r.Partitions))
	return total.Mul(total, big.NewInt(r.Copies))
}

func parseSizes(settings topicconfig.Settings) (retention, segment, index int64, err error) {
	if retention, err = settings.Integer(topicconfig.RetentionBytes); err != nil {
		return 0, 0, 0, err
	}
	if segment, err = atLeast(settings, topicconfig.SegmentBytes, 1); err != nil {
		return 0, 0, 0, err
	}
	if index, err = atLeast(settings, topicconfig.SegmentIndexBytes, 0); err != nil {
		return 0, 0, 0, err
	}

	return retention, segment, index, nil
}

// atLeast parses an integer setting with a minimum, below which the formula would divide by zero or go negative.
func atLeast(settings topicconfig.Settings, key string, minimum int64) (int64, error) {
	n, err := settings.Integer(key)
	if err == nil && n < minimum {
		err = &topicconfig.InvalidError{Key: key, Value: settings[key], Want: fmt.Sprintf("at least %d", minimum)}
	}
	return n, err
}
