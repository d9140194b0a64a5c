// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// howToMakeRoom is the fix that changes no topic of the plan.
func (l *Ledger) howToMakeRoom(on *constraint) string {
	switch {
	case on.kind == partitionCount:
		return "delete other topics first, or raise max_partitions"
	case on.kind == replicaCount:
		return "delete or reassign other topics first, or add brokers"
	case l.reassignmentHelps(on):
		return "first reassign partitions to the brokers that have room"
	}
	return "add storage, or free some in an earlier apply"
}

// describeReassignment is a line that follows a suggested value, or "".
func (e excess) describeReassignment(r *remedy) string {
	if len(r.options) == 0 || !e.ledger.reassignmentHelps(e.on) {
		return ""
	}
	return "\nYou can also " + e.ledger.howToMakeRoom(e.on) + "."
}

// correctCapacityUnit is the fix for a capacity that cannot hold a single segment, or "" for any other.
func correctCapacityUnit(l *Ledger) string {
	capacity := l.settings.CapacityBytes
	if !l.settings.HasCapacity() || capacity >= topicconfig.MinSegmentBytes {
		return ""
	}

	const unit = "The unit of capacity_bytes is bytes. "
	switch p := l.cluster.Platform; {
	case p.CapacityGuide != "":
		return unit + fmt.Sprintf("The value depends on the instance's edition: see the provider's guide %q.",
			p.CapacityGuide)
	case p.SellsDecimalUnits:
		return unit + fmt.Sprintf("For %d GB, set capacity_bytes = %d.", capacity, capacity*1_000_000_000)
	}
	return unit + fmt.Sprintf("For %d GiB, set capacity_bytes = %d.", capacity, capacity<<30)
}

// describeShare says what the topic of a remedy adds, unless the cause has said so.
func (e excess) describeShare(r *remedy) string {
	if r.topic() == nil {
		return ""
	}

	b := e.ledger.bookings[r.topic().topic.name] // the search may have had the fix of another error booked
	if len(e.growers) == 1 && b == e.growers[0] {
		return ""
	}

	rate, adds := "", "adds"
	if e.on.isStorage() {
		rate = describeRate(e.ledger, b)
	}
	if b == e.growers[0] && !e.hasEqual(b) {
		adds = "adds the most:"
	}
	return fmt.Sprintf("Topic %q%s %s %s. ", b.topic.name, rate, adds, e.on.format(e.addedBy(b)))
}

// describeAmounts is the fix without a remedy. It has an amount for each kind of limit that is exceeded.
func (e excess) describeAmounts() string {
	l, hasRoom := e.ledger, true

	var amounts []string
	for _, kind := range []kind{budgetBytes, diskBytes, partitionCount, replicaCount} {
		over := slices.DeleteFunc(slices.Clone(e.limits), func(c *constraint) bool {
			return c.kind != kind || c.judge() < declaredAboveLimit
		})
		on, _ := mostCritical(over)
		if on == nil {
			continue
		}

		amount := on.describeExcess()
		if len(over) > 1 {
			amount = "at least " + amount
		}
		amounts, hasRoom = append(amounts, amount), hasRoom && on.excess() < l.addedTo(on)
	}

	missing, makeRoom := strings.Join(amounts, " and "), l.howToMakeRoom(e.on)
	switch {
	case !hasRoom:
		return fmt.Sprintf("There is no room even without this plan. To make room for %s, %s.", missing, makeRoom)
	case e.on.judge() != exceeded:
		return fmt.Sprintf("To make room for %s, %s.", missing, makeRoom)
	}

	text := fmt.Sprintf("The plan must shrink by %s. Otherwise, %s.", missing, makeRoom)
	if e.on.isStorage() {
		return text
	}
	return text + l.describeAnyPartitionCost(e.growers...)
}

// describeExcess returns the amount above the limit, and where it is.
func (c *constraint) describeExcess() string {
	switch c.kind {
	case partitionCount:
		return units.Count(c.excess(), "partition")
	case replicaCount:
		return units.Count(divideUp(c.excess(), wholeReplica), "replica") + " on " + c.name()
	case budgetBytes:
		return readable(c.excess()) + " in the budget"
	default:
		return readable(c.excess()) + " on " + c.name()
	}
}

// describeFreeing names the topics that the plan deletes or shrinks, if that should be enough. It promises nothing,
// because only the next plan can measure what Kafka has freed.
func (e excess) describeFreeing() string {
	deleted, shrunk := e.freeing()
	if len(deleted)+len(shrunk) == 0 || !e.fitsOnceFreed(slices.Concat(deleted, shrunk)) {
		return ""
	}

	var changes []string
	if len(deleted) > 0 {
		changes = append(changes, "deletes "+nameTopics(deleted))
	}
	if len(shrunk) > 0 {
		changes = append(changes, "shrinks "+nameTopics(shrunk))
	}
	return fmt.Sprintf("This plan also %s, but a plan cannot use the room that it frees. If you intend that "+
		"change, you can apply it alone, and plan the rest once Kafka has freed the room.\n",
		strings.Join(changes, ", and "))
}

// describeChanges says why an existing topic may grow, or is empty.
func describeChanges(b *booking) string {
	causes, _ := changesOf(b)
	return strings.Join(causes, " and ")
}

// changesOf lists what both resources of an existing topic change about its size. Cuts of its retention are apart from
// the changes that may cause growth.
func changesOf(b *booking) (causes, cuts []string) {
	if !b.topic.exists {
		return nil, nil
	}

	add := func(list *[]string, change string) {
		if !slices.Contains(*list, change) {
			*list = append(*list, change)
		}
	}

	before := b.topic.state
	for _, after := range b.change.States {
		if after.Partitions != before.Partitions {
			add(&causes, fmt.Sprintf("partitions = %d", after.Partitions))
		}
		if after.ReplicationFactor != before.ReplicationFactor {
			add(&causes, fmt.Sprintf("replication_factor = %d", after.ReplicationFactor))
		}
	}
	for _, key := range sizeSettings {
		for _, after := range b.change.States {
			if topicconfig.Equal(key, before.Settings[key], after.Settings[key]) {
				continue
			}

			_, isOverride := after.Overrides[key]
			change := strings.Replace(after.Settings.Explain(key, isOverride), key, cmp.Or(b.argumentFor(key), key), 1)
			if b.topic.isCut(key, after) {
				add(&cuts, change)
			} else {
				add(&causes, change)
			}
		}
	}
	if b.change.RaisesRate {
		add(&causes, fmt.Sprintf("%s = %d", topicconfig.Throughput, b.change.DeclaredRate))
	}
	return causes, cuts
}

// nameTopics returns `topic "a"` or `topics "a" and "b"`.
func nameTopics(topics []*booking) string {
	if len(topics) == 1 {
		return "topic " + listTopics(topics)
	}
	return "topics " + listTopics(topics)
}

func listTopics(topics []*booking) string {
	var names []string
	for _, b := range topics {
		names = append(names, strconv.Quote(b.topic.name))
	}
	return enumerate(names)
}
