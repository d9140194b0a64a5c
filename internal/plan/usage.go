// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"math/big"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
)

// Usage is what a topic holds and how fast it is written. Nil is not known.
type Usage struct {
	// DiskBytes is on the brokers, over all replicas, and RemoteBytes in the remote tier.
	DiskBytes, RemoteBytes *int64
	// BytesPerSecond is what producers write, counted once.
	BytesPerSecond *int64
	// Steady says that the rate is one to plan with: records span a day, or older ones were deleted. What was loaded
	// once is no rate.
	Steady bool
	// SettlesAtBytes is what DiskBytes becomes at this rate; nil too where nothing limits it.
	SettlesAtBytes *int64
}

const hourMs = 60 * 60 * 1000

// Usage measures a topic by its size and the offsets of its partitions. Those of a compacted topic have gaps, so that
// only its size is known.
func (c *Cluster) Usage(name string, stored quota.Stored, partitions []quota.Offsets) Usage {
	size := c.stored(name, stored)
	usage := Usage{DiskBytes: &size}
	live, known := c.Topics[name]
	if !known || compacts(live) || int64(len(partitions)) < max(live.Partitions, 1) {
		return usage
	}
	limits := extentOf(live)
	var local, remote int64 // records
	perMs := new(big.Rat)   // records too
	wasWritten, isYoung := false, false
	for _, p := range partitions {
		local += p.End - p.LocalStart
		remote += p.RemoteEnd - p.Start
		if p.RecentAgeMs < -hourMs { // a producer's clock is wrong
			return usage
		}
		wasWritten = wasWritten || p.End > 0
		isYoung = isYoung || p.Start == 0 && p.Recent == 0 && p.End > 0 && p.RecentAgeMs < daySeconds*1000
		period := int64(quota.RecentMs)
		if p.Recent == p.Start && p.Start > 0 {
			period = max(p.RecentAgeMs, limits.shortestSpan(size))
		} else if p.Recent == p.Start { // there never was anything older
			period = max(p.RecentAgeMs, hourMs)
		}
		perMs.Add(perMs, big.NewRat(p.End-p.Recent, period))
	}
	bytes := func(records *big.Rat) *big.Rat {
		if local == 0 && records.Sign() > 0 { // no broker has any, so their size is not known
			return nil
		}
		return product(records, big.NewRat(stored.ReplicaBytes, max(local, 1)))
	}
	usage.RemoteBytes = rounded(bytes(rat(remote)))
	usage.BytesPerSecond = rounded(product(bytes(perMs), rat(1000)))
	usage.Steady = wasWritten && !isYoung && usage.BytesPerSecond != nil
	if usage.BytesPerSecond != nil {
		usage.SettlesAtBytes = rounded(limits.settlesAt(*usage.BytesPerSecond))
		if limits.window == nil && *usage.BytesPerSecond == 0 {
			usage.SettlesAtBytes = &size
		}
	}
	return usage
}

// shortestSpan is the least time, in milliseconds, that the records of a topic of this size stand for: an hour, so that
// a burst is not taken for the rate, unless the topic's limits keep less than that.
func (e extent) shortestSpan(size int64) int64 {
	if e.isHeldAt(size) {
		return hourMs / 60
	}
	return max(hourMs/60, roundUp(least(e.window, rat(hourMs))))
}

// rounded is nil for what is not known.
func rounded(r *big.Rat) *int64 {
	if r == nil {
		return nil
	}
	n := roundUp(r)
	return &n
}
