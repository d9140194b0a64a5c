// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// partitionCut is a topic for which a message suggests another number of partitions.
type partitionCut struct {
	booking    *booking
	partitions int64
}

// partitionCuts returns the numbers of partitions in a remedy.
func (r *remedy) partitionCuts() (cuts []partitionCut) {
	for _, o := range r.options {
		for _, a := range o.assignments {
			if a.dial == partitionDial {
				cuts = append(cuts, partitionCut{a.booking, a.value})
			}
		}
	}

	for _, p := range r.reverted {
		if p.dial == partitionDial {
			cuts = append(cuts, partitionCut{p.booking, p.today})
		}
	}
	return cuts
}

func (r *remedy) cutsPartitionsOf(t *topic) bool {
	return slices.ContainsFunc(r.partitionCuts(), func(cut partitionCut) bool { return cut.booking.topic == t })
}

// describePartitionCost follows a remedy. It is empty unless its numbers of partitions keep fewer records than planned.
func (l *Ledger) describePartitionCost(r *remedy) string {
	cuts := r.partitionCuts()
	text := l.describeCuts(cuts, r.topics)
	if text == "" || len(cuts) > 1 {
		return text
	}

	cut := cuts[0]
	p := cut.booking.projection(l.cluster)
	keptMs, isKnown := p.sizeLimitLasts(cut.partitions)
	if !isKnown {
		return text
	}

	limit, _ := p.with.Rules.RetentionBytes.Bounded()
	if busiestMs, isUneven := p.timeToFillBusiest(limit, cut.partitions); isUneven {
		return text + " If the busiest partition keeps its rate, Kafka can delete its records after " +
			formatFillTime(busiestMs) + "."
	}
	return text + fmt.Sprintf(" With %s and a total rate of %s, Kafka can delete records after %s.",
		units.Count(cut.partitions, "partition"), perSecond(p.total.Expected), formatFillTime(keptMs))
}

// describeAnyPartitionCost follows advice that names no number, so the reader may choose the lowest one.
func (l *Ledger) describeAnyPartitionCost(topics ...*booking) string {
	var cuts []partitionCut
	for _, b := range topics {
		cuts = append(cuts, partitionCut{b, max(b.topic.state.Partitions, 1)})
	}
	return l.describeCuts(cuts, nil)
}

// describeCuts follows a sentence that has named some topics, or none.
func (l *Ledger) describeCuts(cuts []partitionCut, named []*booking) string {
	var losing []*booking
	for _, cut := range cuts {
		if cut.booking.projection(l.cluster).keepsLessWith(cut.partitions) {
			losing = append(losing, cut.booking)
		}
	}
	if len(losing) == 0 {
		return ""
	}

	limit := "inherited size limit"
	setsLimit := func(b *booking) bool { return b.state.Overrides[topicconfig.RetentionBytes] != "" }
	if slices.ContainsFunc(losing, setsLimit) {
		limit = "size limit"
	}
	return fmt.Sprintf(" The %s (retention.bytes) of %s applies to each partition, so fewer partitions hold less data.",
		limit, nameAgain(losing, named))
}

// nameAgain is like [nameTopics], but does not repeat the list of the sentence before.
func nameAgain(topics, named []*booking) string {
	isUnnamed := func(b *booking) bool { return !slices.Contains(named, b) }
	switch {
	case len(topics) == 1 || slices.ContainsFunc(topics, isUnnamed):
	case len(topics) == len(named):
		return "these topics"
	case len(topics) > mostListed:
		return fmt.Sprint(len(topics), " of these topics")
	}
	return nameTopics(topics)
}

// keepsLessWith reports whether a number of partitions lets the size limit delete records that the planned number
// keeps. A local size limit does not count, because the remote tier keeps those records.
func (p projection) keepsLessWith(partitions int64) bool {
	_, hasSizeLimit := p.with.Rules.RetentionBytes.Bounded()
	if partitions >= p.with.Partitions || !hasSizeLimit || p.with.Cleanup.IgnoresSizeLimit {
		return false
	}

	keptMs, isKnown := p.sizeLimitLasts(partitions)
	return !isKnown || isShorter(keptMs, p.with.Rules.RetentionMs)
}

// isShorter reports whether a size limit that is full after some time deletes records before a retention does.
func isShorter(keptMs int64, retentionMs retention.Limit) bool {
	return keptMs < retention.Never && retentionMs.Exceeds(retention.AtMost(keptMs))
}

// sizeLimitLasts returns how long the topic's rate takes to fill the total size limit of some partitions.
func (p projection) sizeLimitLasts(partitions int64) (ms int64, isKnown bool) {
	limit, _ := p.with.Rules.RetentionBytes.Bounded()
	return p.timeToFill(limit, partitions)
}

// timeToFill returns how long the topic's rate takes to write some bytes to each of some partitions.
func (p projection) timeToFill(bytes, partitions int64) (ms int64, isKnown bool) {
	if p.total.Expected == 0 {
		return retention.Never, p.isKnown && p.total.High == 0 // in its first day, a busy topic only has a high rate
	}
	return saturating.MulDiv(saturating.Mul(bytes, partitions), units.DayMs, p.total.Expected), p.isKnown
}

// timeToFillBusiest returns how long the busiest partition takes to get some bytes, if its rate is over 1.5 times the
// average. It keeps that rate among more partitions, as it does if one key causes it.
func (p projection) timeToFillBusiest(bytes, partitions int64) (ms int64, isUneven bool) {
	var busiest int64
	for id := range p.state.Partitions {
		_, r := p.partition(id)
		busiest = max(busiest, r.Expected)
	}

	if busiest == 0 || busiest <= saturating.MulDiv(p.total.Expected, 3, 2*min(partitions, p.state.Partitions)) {
		return 0, false
	}
	return saturating.MulDiv(bytes, units.DayMs, busiest), true
}
