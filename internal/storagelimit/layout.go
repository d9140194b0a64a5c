// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
)

// bin is a place for replicas: a log directory or broker with a size in bytes, or a broker with a limit on replicas.
type bin struct {
	broker     int64
	path       string // empty if the bin is the whole broker
	size, used int64
	replicas   map[measurement.Partition]int64 // the part of used that belongs to each replica
}

func (b bin) String() string {
	if b.path == "" {
		return fmt.Sprintf("broker %d", b.broker)
	}
	return fmt.Sprintf("log directory %q of broker %d", b.path, b.broker)
}

// unknownSize is the size of a disk that cannot be checked.
const unknownSize = math.MaxInt64

// layout is the bins of a cluster. Everything else refers to a bin by its index.
type layout struct {
	bins     []bin
	brokers  []int64
	byBroker map[int64][]int
}

func newLayout(bins []bin) *layout {
	l := &layout{bins: bins, byBroker: map[int64][]int{}}
	for i, b := range bins {
		if l.byBroker[b.broker] == nil {
			l.brokers = append(l.brokers, b.broker)
		}
		l.byBroker[b.broker] = append(l.byBroker[b.broker], i)
	}
	return l
}

// find returns the bin of a replica. There is none if its broker or log directory is offline.
func (l *layout) find(broker int64, partition measurement.Partition) (int, bool) {
	bins := l.byBroker[broker]
	for _, i := range bins {
		if _, found := l.bins[i].replicas[partition]; found || len(bins) == 1 {
			return i, true
		}
	}
	return 0, false
}

func (l *layout) largestBin() int64 {
	var size int64
	for _, b := range l.bins {
		size = max(size, b.size)
	}
	return size
}

// allBrokers includes the brokers that have replicas but are offline.
func allBrokers(c *plan.Cluster) []int64 {
	brokers := slices.Clone(c.BrokerIDs)
	for _, t := range c.Topics {
		for _, replicas := range t.Assignments {
			brokers = append(brokers, replicas...)
		}
	}
	slices.Sort(brokers)
	return slices.Compact(brokers)
}

func newBrokerLayout(c *plan.Cluster, maxReplicas int64) *layout {
	var bins []bin
	for _, broker := range allBrokers(c) {
		bins = append(bins, bin{broker: broker, size: maxReplicas})
	}
	return newLayout(bins)
}

func newDiskLayout(c *plan.Cluster, capacity int64, disks measurement.Disks) *layout {
	share := divideUp(capacity, int64(max(len(allBrokers(c)), 1)))

	var bins []bin
	for _, broker := range c.BrokerIDs {
		dirs := slices.DeleteFunc(
			slices.Clone(disks.Dirs),
			func(dir measurement.LogDir) bool { return dir.Broker != broker },
		)
		reported := disks.Brokers[broker].TotalBytes

		switch {
		case reported > 0:
			bins = append(bins, directoryBins(dirs, reported, share)...)
		case share > 0 && c.TopicPrefix == "" && len(disks.Brokers) == 0: // a team's budget is not a disk size
			bins = append(bins, brokerBin(broker, dirs, share))
		default:
			bins = append(bins, brokerBin(broker, dirs, unknownSize))
		}
	}
	return newLayout(bins)
}

// directoryBins scales a broker's directories up to its share of capacity_bytes, to allow for storage autoscaling.
func directoryBins(dirs []measurement.LogDir, reported, share int64) []bin {
	var bins []bin
	for _, dir := range dirs {
		b := bin{
			broker: dir.Broker, size: fraction(dir.TotalBytes, max(reported, share), reported), used: dir.UsedBytes,
			replicas: dir.Replicas,
		}
		if len(dirs) > 1 {
			b.path = dir.Path
		}
		bins = append(bins, b)
	}
	return bins
}

// brokerBin merges the directories of a broker that does not report their sizes.
func brokerBin(broker int64, dirs []measurement.LogDir, size int64) bin {
	b := bin{broker: broker, size: size, replicas: map[measurement.Partition]int64{}}
	if len(dirs) == 1 {
		b.replicas = dirs[0].Replicas // a copy would take several MiB on a large cluster
	} else {
		for _, dir := range dirs {
			maps.Copy(b.replicas, dir.Replicas)
		}
	}

	for _, bytes := range b.replicas {
		b.used += bytes
	}
	return b
}
