// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"math/big"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// warnings are about a change that passes.
func (c *Checker) warnings(b *booking) []problem.Problem {
	problems := c.warnReplicaPlacement(b)
	if !c.ledger.limit.Exists() {
		return problems
	}

	problems = slices.Concat(problems, warnReplaced(c.ledger, b), warnFirstReservation(c.ledger, b))
	if !c.ledger.projects() || c.reported[totalExceeded] != "" || c.reported[diskExceeded] != "" {
		return problems
	}
	return slices.Concat(problems, c.warnIncidental(b), c.warnAllowance(b), c.warnDiskPlacement(b),
		c.warnAlmostFull(b), c.warnAmbiguousRates(b), c.warnUnknownGrowth(b))
}

// warnIncidental reports what would be errors if the plan asked for the growth.
func (c *Checker) warnIncidental(b *booking) []problem.Problem {
	l := c.ledger
	if l.kinds[incidentalGrowth] > 0 && l.limit.isExceededBy(&l.counted) {
		if !c.isFirst(totalExceededIncidentally, b) {
			return nil
		}
		grower := l.ranked(func(b *booking) int64 {
			if b.kind != incidentalGrowth {
				return 0
			}
			return max(b.needs(), 1)
		})[0]
		return []problem.Problem{problem.Warnf("name", titleStorage, "%s", describeTotal(l, grower))}
	}

	if _, overfull := l.disks.overfull(incidentalGrowth); !overfull || !c.isFirst(diskExceededIncidentally, b) {
		return nil
	}
	_, text := describeDisk(l, b, incidentalGrowth)
	return []problem.Problem{problem.Warnf("name", titleStorage, "%s", text)}
}

func (c *Checker) warnAllowance(b *booking) []problem.Problem {
	l := c.ledger
	if l.growingTopics() == 0 || !l.limit.isExceededBy(l.peak()) || !c.isFirst(allowanceUsed, b) {
		return nil
	}
	return []problem.Problem{problem.Warnf("", "Storage is above the limit",
		"This plan passes only because it adds at most %d %% of the capacity. From %d %% on, all growth is rejected. "+
			"Lower the retention of large topics, or add storage.\n\n%s",
		allowancePercent, ceilingPercent, totalsTable(l, l.peak()))}
}

func (c *Checker) warnDiskPlacement(b *booking) []problem.Problem {
	l := c.ledger
	i, atRisk := l.disks.atRisk()
	if !atRisk || !c.isFirst(diskAtRisk, b) {
		return nil
	}

	if movers := l.ranked(func(b *booking) int64 { return b.disks.largestMove() }); len(movers) > 0 {
		b = movers[0]
	}
	return []problem.Problem{problem.Warnf("", "Plan fits only with favorable replica placement",
		"Kafka places replicas regardless of free space, so topic %q may overfill %s, which has %s available.\n"+
			"Use more and smaller partitions, lower the retention, or reassign the replicas after the apply.",
		b.topic.name, l.diskLayout.bins[i], readable(l.disks.free(i)))}
}

func (c *Checker) warnAlmostFull(b *booking) []problem.Problem {
	safe := c.ledger.safeDisks()
	if c.reported[diskAtRisk] != "" || c.reported[diskAlmostFull] != "" || safe.fits() {
		return nil
	}
	c.reported[diskAlmostFull] = b.topic.name

	disk := "a disk"
	if i, found := safe.overfull(knownGrowth); found {
		disk = safe.layout.bins[i].String()
	}
	return []problem.Problem{problem.Warnf("", "Disk will be almost full",
		"This plan fills %s to more than %d %%, and writes between two retention checks can fill the rest.\n"+
			"Use more and smaller partitions, lower the retention, or reassign replicas.", disk, safe.percent)}
}

func (c *Checker) warnReplicaPlacement(b *booking) []problem.Problem {
	l := c.ledger
	i, atRisk := l.replicas.atRisk()
	if !atRisk || c.reported[replicasExceeded] != "" || !c.isFirst(replicasAtRisk, b) {
		return nil
	}
	return []problem.Problem{problem.Warnf("", "Broker may exceed the partition limit",
		"Kafka places replicas regardless of load, and %s already has %s of the %d that "+
			"max_replicas_per_broker allows.\n"+
			"Reassign partitions to other brokers after the apply.",
		l.brokerLayout.bins[i], &l.replicas.loads[i].total, l.settings.MaxReplicasPerBroker)}
}

// warnAmbiguousRates warns if the verdict depends on a rate that is only known within a range.
func (c *Checker) warnAmbiguousRates(b *booking) []problem.Problem {
	l := c.ledger
	if l.kinds[knownGrowth] == 0 || l.limit.isExceededBy(&l.counted) ||
		!l.limit.isExceededBy(new(big.Int).Add(&l.counted, &l.uncertain)) || !c.isFirst(ratesAmbiguous, b) {
		return nil
	}

	t := l.ranked(func(b *booking) int64 { return b.uncertain })[0].topic
	return []problem.Problem{problem.Warnf("", titleUnknownGrowth,
		"Topic %q is written at %s/s to %s/s; recently deleted records prevent a better measurement. This plan fits "+
			"at the lower rate only. Set %s on that topic.",
		t.name, readable(t.rate.low), readable(t.rate.high), topicconfig.Throughput)}
}

const titleUnknownGrowth = "Topic growth is unknown"

// warnUnknownGrowth warns about a topic whose settings allow it to fill the disks, if nothing tells whether it will.
func (c *Checker) warnUnknownGrowth(b *booking) []problem.Problem {
	l := c.ledger
	if len(b.change.States) == 0 || !l.hasSizes || b.reserved > 0 {
		return nil
	}

	after := boundsOf(b.state)
	available := new(big.Rat).SetInt(remaining(plus(l.limit.Bytes, b.counted), l.peak()))
	fitsTotal := !exceeds(product(after.maxSize(), rat(after.replicas)), available)
	if fitsTotal && !l.exceedsEveryDisk(b.state) {
		return nil
	}

	var reason string
	switch {
	case b.topic.exists:
		reason = whyUnmeasured(b, after)
	case !l.isEstimated(b.topic, after, b.change.DeclaredRate):
	case l.exceedsEveryDisk(b.state):
		reason = "Its size limit per partition is larger than any disk. Lower it, or set " +
			topicconfig.Throughput + "."
	case after.deletes && after.retentionMs == nil:
		reason = "It has no time-based retention, and its rate is unknown." + declareRate
	case l.averages.estimate(after) > 0 || !c.isFirst(noDataToCompare, b):
	case after.deletes:
		reason = "No topic has data yet, so new topics cannot be estimated." + declareRate
	default:
		reason = growsWithKeys
	}

	if reason == "" {
		return nil
	}
	return []problem.Problem{problem.Warnf("name", titleUnknownGrowth,
		"Topic %q may fill the disks. %s", b.topic.name, reason)}
}

const (
	declareRate   = " Set " + topicconfig.Throughput + "."
	growsWithKeys = "A compacted topic grows with its number of keys. Monitor it with the kafkastorage_disk_usage " +
		"data source."
)

// whyUnmeasured is empty if the growth of an existing topic is known, or if it does not grow.
func whyUnmeasured(b *booking, after bounds) string {
	t := b.topic
	after.retentionMs = smallest(after.retentionMs, rat(yearMs))

	switch {
	case !after.retainsMoreThan(t.bounds):
		return ""
	case !after.deletes:
		return growsWithKeys
	case t.bytesPerMs(b.change.DeclaredRate) != nil:
		return ""
	case t.bounds.compacts:
		return "The rate of a compacted topic cannot be measured." + declareRate
	case t.offsetsMissing:
		return "Its leaders did not report its offsets in time. Raise request_timeout, or set " +
			topicconfig.Throughput + "."
	}
	return "Its rate can only be measured once its records span a day." + declareRate
}

// warnReplaced warns about a replacement over the limit. It is not growth, but a service that enforces the limit may
// reject the creation after the deletion.
func warnReplaced(l *Ledger, b *booking) []problem.Problem {
	if !b.change.Replaces || !l.limit.isExceededBy(&l.reserved) {
		return nil
	}
	return []problem.Problem{problem.Warnf("name", "Replaced topic may not be created again",
		"Topic %q would be deleted and created again while the cluster is over its storage limit. A service that "+
			"enforces the limit may reject the creation. Free storage first.", b.topic.name)}
}

func warnFirstReservation(l *Ledger, b *booking) []problem.Problem {
	var effect string
	switch {
	case b.deferred() == 0:
		return nil
	case l.limit.isExceededBy(new(big.Int).Add(&l.counted, &l.deferred)):
		effect = "later growth will be rejected"
	case l.exceedsEveryDisk(b.state):
		effect = "a full partition does not fit on any disk"
	default:
		return nil
	}

	return []problem.Problem{problem.Warnf(settingOf(b), "New size limit exceeds the available storage",
		"Topic %q had no size limit and now reserves %s. This plan passes, but %s. "+
			"Choose a smaller size, or add storage.", b.topic.name, readable(b.firstReservation), effect)}
}
