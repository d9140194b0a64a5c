// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"math/big"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
)

// Usage is what a topic stores and how fast it is written. A nil value is unknown.
type Usage struct {
	// DiskBytes is stored on the brokers, over all replicas, and RemoteBytes in the remote tier.
	DiskBytes, RemoteBytes *int64
	// BytesPerSecond is what producers write, without replication.
	BytesPerSecond *int64
	// SettlesAtBytes is what DiskBytes becomes at this rate. It is also nil if nothing limits it.
	SettlesAtBytes *int64
}

// UsageOf measures a topic from its size and the offsets of its partitions.
func UsageOf(c *plan.Cluster, name string, stored measurement.Stored, partitions []measurement.Offsets) Usage {
	live, visible := c.Topics[name]
	if !visible {
		return Usage{DiskBytes: new(stored.ReplicaBytes * stored.Replicas)}
	}

	limits := boundsOf(live)
	usage := Usage{DiskBytes: new(stored.ReplicaBytes * limits.replicas)}
	log := topicLog{limits, stored, partitions}
	if !log.isMeasurable() {
		return usage
	}

	var remote int64
	for _, p := range partitions {
		remote += p.RemoteEnd - p.Start
	}
	usage.RemoteBytes = rounded(log.sizeOf(rat(remote)))

	measured := log.rate()
	if measured == nil || measured.isAmbiguous() {
		return usage
	}

	usage.BytesPerSecond = &measured.low
	usage.SettlesAtBytes = rounded(product(limits.steadySize(perMs(measured.low)), rat(limits.replicas)))
	if limits.retentionMs == nil && measured.low == 0 {
		usage.SettlesAtBytes = usage.DiskBytes
	}
	return usage
}

// measuredRate is how fast a topic is written.
type measuredRate struct {
	// low and high are in bytes per second. They differ if the log may contain deleted records.
	low, high int64
	// shares are the partitions' fractions of the rate.
	shares []*big.Rat
	// steady is false if the records cover too little time to tell a rate from a one-time load.
	steady bool
}

func (r *measuredRate) isAmbiguous() bool { return r.low < r.high }

// topicLog is the evidence from which a rate is measured.
type topicLog struct {
	bounds     bounds
	stored     measurement.Stored
	partitions []measurement.Offsets
}

// isMeasurable is false if offsets have gaps from compaction, are missing, or have timestamps in the future.
func (l topicLog) isMeasurable() bool {
	return l.bounds.deletes && !l.bounds.compacts && int64(len(l.partitions)) >= l.bounds.partitions &&
		!slices.ContainsFunc(l.partitions, func(p measurement.Offsets) bool { return p.RecentAgeMs < -hourMs })
}

// local returns the records on the brokers and their size in one replica.
func (l topicLog) local() (records, bytes int64) {
	bytes = l.stored.ReplicaBytes
	for id, p := range l.partitions {
		records += p.End - p.LocalStart
		if p.End > 0 && p.End == p.LocalStart {
			bytes -= l.stored.Partitions[int32(id)] // only deleted records are left
		}
	}
	return records, bytes
}

// sizeOf estimates the size of a number of records. It is nil if the brokers have none to compare with.
func (l topicLog) sizeOf(records *big.Rat) *big.Rat {
	local, bytes := l.local()
	if local == 0 && records.Sign() > 0 {
		return nil
	}
	return product(records, big.NewRat(bytes, max(local, 1)))
}

// rate returns nil if the rate cannot be measured.
func (l topicLog) rate() *measuredRate {
	if !l.isMeasurable() {
		return nil
	}

	span := l.spanMs()
	total, recordsPerMs := new(big.Rat), make([]*big.Rat, len(l.partitions))
	for id, p := range l.partitions {
		recordsPerMs[id] = big.NewRat(p.End-p.Recent, l.periodMs(id, span))
		total.Add(total, recordsPerMs[id])
	}

	bytesPerSecond := product(l.sizeOf(total), rat(1000))
	if bytesPerSecond == nil {
		return nil
	}
	if total.Sign() == 0 {
		return &measuredRate{
			steady: slices.ContainsFunc(l.partitions, func(p measurement.Offsets) bool { return p.End > 0 }),
		}
	}

	atRetention := l.isAtRetention(span)
	rate := &measuredRate{high: roundUp(bytesPerSecond), steady: atRetention || span >= dayMs}
	rate.low = rate.high
	if !atRetention {
		rate.low = roundUp(product(bytesPerSecond, l.readableFraction(recordsPerMs)))
	}

	for _, records := range recordsPerMs {
		rate.shares = append(rate.shares, new(big.Rat).Quo(records, total))
	}
	return rate
}

// spanMs is the age of the oldest record, up to the measuring period.
func (l topicLog) spanMs() int64 {
	var span int64
	for _, p := range l.partitions {
		if p.Recent > p.Start {
			return measurement.RecentMs
		}
		if p.Recent < p.End {
			span = max(span, p.RecentAgeMs)
		}
	}
	return span
}

// periodMs is the time in which a partition received its recent records. Unless retention keeps less, that is the
// topic's span and at least an hour, so that neither a burst nor a new partition inflates the rate.
func (l topicLog) periodMs(id int, span int64) int64 {
	p := l.partitions[id]
	switch {
	case p.Recent > p.Start:
		return measurement.RecentMs
	case p.Start == 0:
		return max(span, hourMs)
	case l.isAtSizeLimit(id):
		return max(p.RecentAgeMs, minuteMs)
	}
	return max(p.RecentAgeMs, minuteMs, roundUp(smallest(l.bounds.retentionMs, rat(max(span, hourMs)))))
}

func (l topicLog) isAtSizeLimit(id int) bool {
	return l.bounds.isAtSizeLimit(l.stored.ReplicaBytes) ||
		l.bounds.onePartition().isAtSizeLimit(l.stored.Partitions[int32(id)])
}

// isAtRetention reports whether records were deleted and retention explains it. It does not explain a topic that an
// application purges with DeleteRecords, as Kafka Streams does with its repartition topics.
func (l topicLog) isAtRetention(span int64) bool {
	isOld := !exceeds(product(l.bounds.retentionMs, big.NewRat(3, 4)), rat(span))
	for id, p := range l.partitions {
		if p.Start > 0 && (isOld || l.isAtSizeLimit(id)) {
			return true
		}
	}
	return false
}

// readableFraction is a lower bound for the part of the log that belongs to readable records. DeleteRecords leaves
// records in each partition's first segment, which makes the others look larger. Kafka does not report segment
// boundaries, so this cannot be told from a retention that was raised recently. The bound is therefore only used if it
// halves the rate, or if no segment can have rolled for retention to delete.
func (l topicLog) readableFraction(recordsPerMs []*big.Rat) *big.Rat {
	records, bytes := l.local()
	allRecords, readableBytes, hasRolled := rat(records), rat(bytes), false
	for id, p := range l.partitions {
		if p.Start == 0 || p.LocalStart > p.Start || p.Start == p.End {
			continue
		}

		perSegment := product(recordsPerMs[id], l.bounds.segmentMs)
		allRecords.Add(allRecords, smallest(rat(p.Start), perSegment))
		readableBytes.Sub(readableBytes, l.bounds.segmentBytes)
		hasRolled = hasRolled || exceeds(rat(p.End), perSegment) ||
			exceeds(rat(l.stored.Partitions[int32(id)]), l.bounds.segmentBytes)
	}

	lowest := larger(allRecords.Quo(rat(records), allRecords), readableBytes.Quo(readableBytes, rat(max(bytes, 1))))
	if hasRolled && !exceeds(big.NewRat(1, 2), lowest) {
		return rat(1)
	}
	return lowest
}

func perMs(bytesPerSecond int64) *big.Rat { return big.NewRat(bytesPerSecond, 1000) }

func rounded(r *big.Rat) *int64 {
	if r == nil {
		return nil
	}
	return new(roundUp(r))
}
