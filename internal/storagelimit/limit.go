// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
)

// Under measured accounting, a plan may exceed the limit if it adds at most allowancePercent of the capacity and the
// disks stay within ceilingPercent. Otherwise hardly any plan would pass on a busy cluster.
const (
	allowancePercent = 1
	ceilingPercent   = 95
)

// Limit is how much storage all topics together may use. The zero Limit is no limit.
type Limit struct {
	// Bytes is the largest total that passes.
	Bytes int64
	// CapacityBytes is the storage of which the limit is a percentage.
	CapacityBytes int64

	basis     string // how the limit is derived, such as "85 % of 3.0 TiB"
	allowance int64  // what one plan may add beyond the limit
	ceiling   int64  // the total at which the allowance ends
	freeBytes int64  // the growth at which the fullest broker is full
}

// Exists reports whether there is a limit.
func (l Limit) Exists() bool { return l.CapacityBytes > 0 }

func (l Limit) isExceededBy(total *big.Int) bool {
	return l.Exists() && total.Cmp(big.NewInt(l.Bytes)) > 0
}

// headroom is what a plan can still add, given the total and the plan's part of it. It is negative if the plan does not
// fit.
func (l Limit) headroom(total, growth *big.Int) *big.Int {
	allowed := slices.MinFunc([]*big.Int{remaining(l.allowance, growth), remaining(l.ceiling, total)}, (*big.Int).Cmp)
	return slices.MaxFunc([]*big.Int{remaining(l.Bytes, total), allowed}, (*big.Int).Cmp)
}

// ConfiguredLimit is limit_percent of capacity_bytes.
func ConfiguredLimit(s Settings) Limit {
	return Limit{
		Bytes: fraction(s.CapacityBytes, s.LimitPercent, 100), CapacityBytes: s.CapacityBytes,
		basis: fmt.Sprintf("%d %% of %s", s.LimitPercent, readable(s.CapacityBytes)),
	}
}

// measuredLimit lets topics grow evenly from their stored size until the fullest broker reaches limit_percent. A
// configured capacity counts as one broker.
func measuredLimit(s Settings, brokers map[int64]measurement.Disk, stored int64) Limit {
	if s.HasCapacity() {
		brokers = map[int64]measurement.Disk{0: {TotalBytes: s.CapacityBytes, UsedBytes: stored}}
	}

	fullest := func(percent int64) (broker, room int64) {
		left := func(id int64) int64 { return fraction(brokers[id].TotalBytes, percent, 100) - brokers[id].UsedBytes }
		broker = slices.MinFunc(slices.Sorted(maps.Keys(brokers)), func(a, b int64) int {
			return cmp.Compare(left(a), left(b))
		})
		return broker, left(broker) * int64(len(brokers))
	}
	broker, room := fullest(s.LimitPercent)
	_, toCeiling := fullest(ceilingPercent)
	_, free := fullest(100)

	var capacity int64
	for _, disk := range brokers {
		capacity = plus(capacity, disk.TotalBytes)
	}

	basis := fmt.Sprintf("%d %%; broker %d is %s %% full", s.LimitPercent, broker,
		Percent(big.NewInt(brokers[broker].UsedBytes), brokers[broker].TotalBytes, 0))
	if s.HasCapacity() {
		basis = ConfiguredLimit(s).basis
	}
	return Limit{
		Bytes: max(0, stored+room), CapacityBytes: capacity, basis: basis,
		allowance: fraction(capacity, allowancePercent, 100), ceiling: stored + toCeiling, freeBytes: free,
	}
}
