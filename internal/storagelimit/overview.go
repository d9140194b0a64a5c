// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"math"
	"slices"
)

// Overview is what a report shows of a ledger.
type Overview struct {
	// IsEnforced is set if a limit is checked, and IsExceeded if the plan does not fit within one.
	IsEnforced, IsExceeded bool
	// Budget is nil without capacity_bytes. Disks begin with the fullest.
	Budget *Fill
	Disks  []Fill
	// Topics are those that are new or grow, the largest first.
	Topics []TopicGrowth
	Gaps   []Gap
}

// Fill is the budget or a disk, in bytes.
type Fill struct {
	Broker int64
	Path   string // empty unless the broker has several log directories

	Size, Limit                           int64
	Now, WithoutPlan, WithPlan, WorstCase int64
	// IsScaled is set if the limit assumes that the disk grows to its share of capacity_bytes.
	IsScaled bool
}

// TopicGrowth is what a plan adds with one topic, over all replicas that count.
type TopicGrowth struct {
	Name  string
	Bytes int64
	// IsGuess is set if the topic counts like an average one, and IsUnknown if it may grow by any amount.
	IsGuess, IsUnknown bool
}

// Overview sums up the changes that were added.
func (l *Ledger) Overview() Overview {
	_, status := mostCritical(slices.Concat(l.storage, l.replicas.all, []*constraint{l.partitions}))
	o := Overview{IsEnforced: l.settings.Enforced(), IsExceeded: status == exceeded, Gaps: l.gaps}
	if l.budget != nil {
		o.Budget = new(l.budget.overview(l.current.value()))
	}

	disks := l.disks.visible()
	slices.SortStableFunc(disks, func(a, b *constraint) int { return cmp.Compare(b.fill(), a.fill()) })
	for _, d := range disks {
		o.Disks = append(o.Disks, d.overview(d.used))
	}

	for _, b := range l.ranked(l.reportedGrowth) {
		o.Topics = append(o.Topics, TopicGrowth{
			Name: b.topic.name, Bytes: max(b.total.added, b.deferred()),
			IsGuess: b.isEstimate && b.reserved == 0, IsUnknown: l.reportedGrowth(b) == math.MaxInt64,
		})
	}
	return o
}

func (c *constraint) overview(now int64) Fill {
	return Fill{
		Broker: c.broker, Path: c.path, Size: c.size, Limit: c.limit, IsScaled: c.isScaled(),
		Now: now, WithoutPlan: c.withoutPlan(), WithPlan: c.expected.value(), WorstCase: c.worst.value(),
	}
}

// reportedGrowth ranks the topics of an overview. Growth of unknown size comes first, and a new topic is always listed.
func (l *Ledger) reportedGrowth(b *booking) int64 {
	switch {
	case len(b.change.States) == 0:
		return 0
	case b.unbounded || warnUnknownGrowth(l, b) != nil:
		return math.MaxInt64
	case !b.topic.exists:
		return max(b.total.added, 1)
	}
	return max(b.total.added, b.deferred())
}
