// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"math/big"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
)

const (
	minuteMs = 60 * 1000
	hourMs   = 60 * minuteMs
	dayMs    = 24 * hourMs
	// yearMs is the horizon of a projection. Without one, no topic with infinite retention would ever fit.
	yearMs = 365 * dayMs
)

// bounds are the settings that limit a topic's data on the brokers' disks. For a tiered topic they are those of the
// local tier.
type bounds struct {
	partitions, replicas        int64
	retentionMs, retentionBytes *big.Rat // nil is unlimited
	segmentMs, segmentBytes     *big.Rat
	compacts                    bool // cleanup.policy includes compact
	deletes                     bool // retention applies
}

func boundsOf(state plan.State) bounds {
	b := bounds{
		partitions: max(state.Partitions, 1), replicas: max(state.ReplicationFactor, 1), compacts: state.Compacts(),
	}
	rules, err := retention.ReadRules(state.Settings)
	if err != nil {
		return b
	}

	b.deletes = true
	b.segmentMs, b.segmentBytes = rat(rules.SegmentMs), rat(rules.SegmentBytes)

	ms, bytes := rules.RetentionMs, rules.RetentionBytes
	if rules.Tiered {
		ms, bytes = rules.LocalMs, rules.LocalBytes
	}
	if limit, bounded := ms.Bounded(); bounded {
		b.retentionMs = rat(max(limit, 1))
	}
	if limit, bounded := bytes.Bounded(); bounded {
		b.retentionBytes = rat(limit)
	}
	return b
}

func (b bounds) onePartition() bounds {
	b.partitions = 1
	return b
}

// maxSize is the most that size-based retention allows one replica to store, including the active segments.
func (b bounds) maxSize() *big.Rat {
	if b.retentionBytes == nil {
		return nil
	}
	return product(new(big.Rat).Add(b.retentionBytes, b.segmentBytes), rat(b.partitions))
}

// isAtSizeLimit reports whether one replica of the given size has reached size-based retention.
func (b bounds) isAtSizeLimit(stored int64) bool {
	return stored > 0 && !exceeds(product(b.retentionBytes, rat(b.partitions)), rat(stored))
}

// steadySize is the size of one replica at a constant rate. Kafka deletes whole segments, so on average each partition
// keeps half a segment beyond time-based retention. Size-based retention counts with a whole one.
func (b bounds) steadySize(bytesPerMs *big.Rat) *big.Rat {
	segments := smallest(product(bytesPerMs, b.segmentMs), product(b.segmentBytes, rat(b.partitions)))

	byTime, bySize := product(bytesPerMs, b.retentionMs), product(b.retentionBytes, rat(b.partitions))
	if byTime != nil {
		byTime.Add(byTime, product(segments, big.NewRat(1, 2)))
	}
	if bySize != nil {
		bySize.Add(bySize, segments)
	}
	return smallest(byTime, bySize)
}

// retainsMoreThan reports whether a partition keeps its records for longer, or up to a larger size.
func (b bounds) retainsMoreThan(before bounds) bool {
	return before.compacts && !b.compacts || before.deletes && !b.deletes ||
		exceeds(b.retentionMs, before.retentionMs) ||
		exceeds(b.onePartition().maxSize(), before.onePartition().maxSize())
}

// allowsMoreThan reports whether the settings ask for more storage.
func (b bounds) allowsMoreThan(before bounds) bool {
	return b.retainsMoreThan(before) || b.replicas > before.replicas || exceeds(b.maxSize(), before.maxSize())
}

func (b bounds) hasMoreReplicasThan(before bounds) bool {
	return b.partitions > before.partitions || b.replicas > before.replicas
}

// rollsLaterThan reports whether segments take longer to fill, which delays their deletion.
func (b bounds) rollsLaterThan(before bounds) bool {
	return b.partitions > before.partitions || exceeds(b.segmentMs, before.segmentMs) ||
		exceeds(b.segmentBytes, before.segmentBytes)
}
