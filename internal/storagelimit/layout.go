// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"maps"
	"math"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
)

// newBudget returns the constraint of capacity_bytes. Only a measured budget lets small plans pass.
func newBudget(c *plan.Cluster, s Settings, stored int64) *constraint {
	budget := &constraint{kind: budgetBytes, size: s.CapacityBytes, used: stored}
	if c.TopicPrefix == "" {
		budget.limitTo(budget.size, s.LimitPercent, fullPercent(c.Platform))
	} else {
		budget.limitTo(budget.size, s.LimitPercent, 100) // a team's budget is not a disk
	}

	if s.Accounting != Measured {
		budget.allowance = -1
	}
	return budget
}

// limitTo sets the thresholds of a constraint on bytes. An error is about the size that it can grow to, and
// the worst case about the size that it has.
func (c *constraint) limitTo(size, limitPercent, fullPercent int64) {
	c.limitPercent, c.limit = limitPercent, percentOf(size, limitPercent)
	c.stop, c.full = percentOf(size, fullPercent), percentOf(c.size, fullPercent)

	almostFull := min(percentOf(size, almostFullPercent), c.stop)
	c.allowance = min(percentOf(size, smallPlanPercent), almostFull-c.used)
}

// newCount returns a constraint on a number, which has no exception for small plans.
func newCount(kind kind, most int64) *constraint {
	return &constraint{kind: kind, size: most, limit: most, stop: most, full: most, allowance: -1}
}

// layout has the constraints of one kind on which replicas are placed: the disks, or the brokers' numbers of replicas.
type layout struct {
	all             []*constraint
	byBroker        map[int64][]*constraint
	brokers         []placement.Broker // those that are online
	mayUseZooKeeper bool
	// totalBytes is the size of all disks, or 0 if no broker reports one.
	totalBytes int64
}

func newLayout(c *plan.Cluster, all []*constraint) *layout {
	l := &layout{all: all, byBroker: map[int64][]*constraint{}, mayUseZooKeeper: c.MayUseZooKeeper}
	for _, on := range all {
		l.byBroker[on.broker] = append(l.byBroker[on.broker], on)
	}
	l.brokers = l.withCordons(c.Brokers)
	return l
}

// withCordons marks the brokers whose log directories are all cordoned.
func (l *layout) withCordons(brokers []placement.Broker) []placement.Broker {
	brokers = slices.Clone(brokers)
	for i, broker := range brokers {
		isClosed := len(l.byBroker[broker.ID]) > 0 && len(l.uncordoned(broker.ID)) == 0
		brokers[i].Cordoned = broker.Cordoned || isClosed
	}
	return brokers
}

func (l *layout) uncordoned(broker int64) []*constraint {
	return slices.DeleteFunc(slices.Clone(l.byBroker[broker]), func(c *constraint) bool { return c.cordoned })
}

// visible returns the constraints whose size is known.
func (l *layout) visible() []*constraint {
	return slices.DeleteFunc(slices.Clone(l.all), func(c *constraint) bool { return c.isHidden })
}

// newReplicaCounts returns a constraint for each broker's number of replicas.
func newReplicaCounts(c *plan.Cluster, most int64, disks *layout) *layout {
	var counts []*constraint
	for _, broker := range allBrokers(c) {
		count := newCount(replicaCount, saturating.Mul(most, wholeReplica))
		count.broker = broker
		counts = append(counts, count)
	}

	l := newLayout(c, counts)
	l.brokers = disks.brokers
	return l
}

// newLogDirs returns a constraint for each log directory of the brokers that are online.
func newLogDirs(c *plan.Cluster, s Settings, reported measurement.Disks) *layout {
	brokers := int64(max(len(allBrokers(c)), 1))

	// Brokers that do not respond are taken for average ones, so that they do not change the others' size.
	var sum int64
	for _, broker := range reported.Brokers {
		sum = saturating.Add(sum, broker.TotalBytes)
	}
	sum = saturating.MulDiv(sum, brokers, int64(max(len(reported.Brokers), 1)))
	coversCluster := s.HasCapacity() && c.TopicPrefix == "" // a team's budget says nothing about the disks

	var disks []*constraint
	for _, broker := range c.Brokers {
		dirs := slices.DeleteFunc(slices.Clone(reported.Dirs), func(dir measurement.LogDir) bool {
			return dir.Broker != broker.ID
		})

		switch {
		case reported.Brokers[broker.ID].TotalBytes > 0:
			disks = append(disks, directories(dirs)...)
		case sum == 0 && coversCluster:
			disks = append(disks, wholeBroker(broker.ID, dirs, divideUp(s.CapacityBytes, brokers)))
		default:
			hidden := wholeBroker(broker.ID, dirs, math.MaxInt64)
			hidden.isHidden = true
			disks = append(disks, hidden)
		}
	}

	for _, d := range disks {
		d.limitTo(d.size, s.DiskLimitPercent, fullPercent(c.Platform))
		d.expected.add(d.used)
		d.worst.add(d.used)
	}

	l := newLayout(c, disks)
	l.totalBytes = sum
	if coversCluster && sum > 0 && s.CapacityBytes > sum {
		l.scaleToCapacity(c.Platform, s, reported)
	}
	return l
}

// scaleToCapacity gives each disk the limit of its share of capacity_bytes, because the disks may scale automatically.
func (l *layout) scaleToCapacity(p platform.Platform, s Settings, reported measurement.Disks) {
	// Missing disks can make a correct capacity look too large, and have a warning of their own.
	isComplete := len(reported.Unresponsive)+len(reported.Offline) == 0

	for _, d := range l.all {
		if isComplete && s.Accounting != Measured {
			d.unscaled = &threshold{d.limit, d.allowance}
		}
		d.limitTo(saturating.MulDiv(d.size, s.CapacityBytes, l.totalBytes), s.DiskLimitPercent, fullPercent(p))
	}
}

func directories(dirs []measurement.LogDir) []*constraint {
	var disks []*constraint
	for _, dir := range dirs {
		d := &constraint{
			kind: diskBytes, broker: dir.Broker, cordoned: dir.Cordoned, replicas: dir.Replicas,
			size: dir.TotalBytes, used: dir.UsedBytes,
		}
		if len(dirs) > 1 {
			d.path = dir.Path
		}
		disks = append(disks, d)
	}
	return disks
}

// wholeBroker merges the directories of a broker that does not report their sizes.
func wholeBroker(broker int64, dirs []measurement.LogDir, size int64) *constraint {
	d := &constraint{kind: diskBytes, broker: broker, size: size, replicas: map[measurement.Partition]int64{}}
	if len(dirs) == 1 {
		d.replicas = dirs[0].Replicas // a copy would take several MiB on a large cluster
	} else {
		for _, dir := range dirs {
			maps.Copy(d.replicas, dir.Replicas)
		}
	}

	for _, bytes := range d.replicas {
		d.used += bytes
	}
	return d
}

// allBrokers includes the brokers that have replicas but are offline.
func allBrokers(c *plan.Cluster) []int64 {
	brokers := map[int64]bool{}
	for _, broker := range c.Brokers {
		brokers[broker.ID] = true
	}
	for _, t := range c.Topics {
		for _, partition := range t.Assignments {
			for _, id := range partition.Replicas {
				brokers[id] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(brokers))
}

// fullPercent is the usage at which a disk counts as full: where the service may begin to delete unexpired records.
func fullPercent(p platform.Platform) int64 {
	percent := int64(100)
	for _, storage := range p.Purging() {
		percent = min(percent, storage.Cleanup.PurgePercent)
	}
	return percent
}
