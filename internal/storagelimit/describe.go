// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// needs is the growth that a message attributes to a topic.
func (b *booking) needs() int64 {
	if b.growth > 0 {
		return b.growth
	}
	return b.topic.projectedSize(boundsOf(b.state), b.change.DeclaredRate) - b.topic.storedBytes()
}

func (l *Ledger) largestGrower() *booking {
	return l.ranked(func(b *booking) int64 {
		if b.kind < estimatedGrowth {
			return 0
		}
		return max(b.growth, 1)
	})[0]
}

// describeTotal explains why a topic does not fit within the total.
func describeTotal(l *Ledger, b *booking) string {
	total := l.peak()
	if b.kind == incidentalGrowth {
		total = &l.counted
	}

	needs, left := b.needs(), remaining(l.limit.Bytes, total)
	if b.growth > 0 || b.kind == incidentalGrowth {
		addTo(left, needs)
	}
	available := clamp(left)

	text := fmt.Sprintf("Topic %q needs %s%s", b.topic.name, readable(needs), describeRate(l, b))
	switch {
	case available == 0:
		text += ", but no storage is available."
	case readable(available) == readable(needs):
		text += fmt.Sprintf(" (%d bytes), but only %d bytes are available.", needs, available)
	default:
		text += fmt.Sprintf(", but only %s is available.", readable(available))
	}
	return text + "\n" + suggest(l, b) + "\n\n" + totalsTable(l, total)
}

// describeRate names the rate if it determines the topic's size.
func describeRate(l *Ledger, b *booking) string {
	rate, after := b.topic.bytesPerMs(b.change.DeclaredRate), boundsOf(b.state)
	if rate == nil || rate.Sign() == 0 || !l.projects() || !after.deletes || b.reserved > 0 {
		return ""
	}
	return fmt.Sprintf(" at %s/s", readable(roundUp(product(rate, rat(1000)))))
}

// totalsTable shows what a total consists of, in one unit. Terraform does not wrap indented lines.
func totalsTable(l *Ledger, total *big.Int) string {
	limit, unit := big.NewInt(l.limit.Bytes), &l.growth
	if unit.Sign() == 0 || limit.Sign() > 0 && limit.Cmp(unit) < 0 {
		unit = limit
	}

	var text strings.Builder
	row := func(name, sign string, bytes *big.Int, note string) {
		if note != "" {
			note = "   (" + note + ")"
		}
		fmt.Fprintf(&text, "  %-19s %s %12s%s\n", name, sign, units.ReadableAs(bytes, unit), note)
	}

	current, beyond := l.labels()
	row(current+" now", " ", &l.current, describeUncounted(l, func(b *booking) reservation.Amount {
		return b.topic.reserved
	}))
	if rest := new(big.Int).Sub(total, &l.current); rest.Sub(rest, &l.growth).Sign() > 0 {
		row(beyond, "+", rest, "")
	}
	if l.growingTopics() > 0 {
		row("this plan so far", "+", &l.growth, units.Count(l.growingTopics(), "topic"))
	}
	row("limit", " ", limit, l.limit.basis)
	return text.String() + largestTopics(l, func(b *booking) int64 { return b.counted }, readable)
}

// labels name the two parts of what existing topics count.
func (a *accountant) labels() (current, beyond string) {
	if a.isMeasured() {
		return "stored", "projected growth"
	}
	return "reserved", "beyond reservations"
}

// describeUncounted says how many topics are missing from the totals because their size is unknown.
func describeUncounted(l *Ledger, reserved func(*booking) reservation.Amount) string {
	var uncounted int64
	for name, b := range l.bookings {
		if l.cluster.Counts(name) && reserved(b) == reservation.Unbounded && (!l.hasSizes || b.unbounded) {
			uncounted++
		}
	}
	if uncounted == 0 {
		return ""
	}
	return fmt.Sprintf("not counted: %s without a size limit", units.Count(uncounted, "topic"))
}

func largestTopics(l *Ledger, value func(*booking) int64, format func(int64) string) string {
	var names []string
	ranked := l.ranked(value)
	for _, b := range ranked[:min(3, len(ranked))] {
		names = append(names, fmt.Sprintf("%q %s", b.topic.name, format(value(b))))
	}
	return "  largest topics: " + cmp.Or(strings.Join(names, ", "), "none")
}

// describeDisk explains why the plan does not fit on the disks. It names the caller's topic if that contributes, and
// otherwise one that does.
func describeDisk(l *Ledger, caller *booking, kind growthKind) (*booking, string) {
	i, overfull := l.disks.overfull(kind)
	if !overfull {
		return describeUnplaceable(l, caller)
	}

	growth := func(b *booking) int64 {
		if !slices.ContainsFunc(b.disks.placed, func(p placedReplicas) bool { return p.bin == i && p.kind == kind }) {
			return 0
		}
		return max(b.disks.sizeIn(i), 1)
	}
	b := caller
	if growth(b) == 0 {
		b = l.ranked(growth)[0]
	}

	disk, stored := l.diskLayout.bins[i], map[string]int64{}
	for partition, bytes := range disk.replicas {
		stored[partition.Topic] += bytes
	}
	needs := growth(b)
	others := new(big.Int).Sub(&l.disks.loads[i].total, big.NewInt(needs))
	largest := largestTopics(
		l,
		func(b *booking) int64 { return plus(stored[b.topic.name], b.disks.sizeIn(i)) },
		readable,
	)

	return b, fmt.Sprintf("Topic %q needs another %s on %s, but only %s is available there.\n%s\n\n"+
		"  used now               %12s\n  growth of other topics %12s\n  disk size              %12s\n%s",
		b.topic.name, readable(needs), disk, readable(clamp(remaining(disk.size, others))), suggest(l, b),
		readable(disk.used), readable(clamp(others)-disk.used), readable(disk.size), largest)
}

func describeUnplaceable(l *Ledger, caller *booking) (*booking, string) {
	replicaSize := func(b *booking) int64 {
		var size int64
		for _, u := range b.disks.unplaced {
			size = max(size, u.size)
		}
		return size
	}

	free, total := l.disks.freeSpace()
	b := cmp.Or(l.bookings[l.disks.unplaceableTopic(free)], caller)
	if replicaSize(b) == 0 {
		b = l.ranked(replicaSize)[0]
	}

	return b, fmt.Sprintf("Topic %q needs %s for each new replica, and no placement of the new replicas fits on the "+
		"disks.\n%s\n\n  new replicas in this plan  %12s\n  available on all disks     %12s\n"+
		"  most available on one disk %12s\n%s",
		b.topic.name, readable(replicaSize(b)), suggest(l, b), units.Readable(&l.disks.unplacedTotal), readable(total),
		readable(slices.Max(free)), largestTopics(l, func(b *booking) int64 { return b.counted }, readable))
}

func describeUnbounded(l *Ledger, b *booking) string {
	key, bytes, ok := search{l, b}.retentionBytes(b.state)
	fix := fmt.Sprintf("Free storage first, and set %q.", cmp.Or(key, topicconfig.RetentionBytes))
	if ok {
		fix = fmt.Sprintf("To fit, set %s.", bytesSetting(key, bytes))
		if b.topic.exists && key == topicconfig.RetentionBytes {
			fix += " Kafka then deletes what a partition has beyond that size."
		}
	}

	if boundsOf(b.state).retentionMs != nil && l.projects() {
		fix += "\nIf your topics use time-based retention, set accounting = \"measured\" in storage_quota instead."
	}
	return fmt.Sprintf("Topic %q could grow beyond any storage limit. %s", b.topic.name, fix)
}

func describePartitions(l *Ledger, b *booking) string {
	limit := l.settings.MaxPartitions
	fix := "Delete other topics first, or raise max_partitions."
	if most := b.partitions - (l.partitions - limit); most >= max(b.topic.state.Partitions, 1) {
		fix = fmt.Sprintf("To fit, set partitions = %d.", most)
	}

	return fmt.Sprintf(
		"Topic %q adds %s, which makes %d in total (without replicas), but max_partitions is %d.\n%s\n%s",
		b.topic.name,
		units.Count(b.addedPartitions(), "partition"),
		l.partitions,
		limit,
		fix,
		largestTopics(l, func(b *booking) int64 { return b.partitions }, func(n int64) string { return fmt.Sprint(n) }),
	)
}

func describeReplicas(l *Ledger, b *booking) string {
	limit := l.settings.MaxReplicasPerBroker
	fix := "Delete or reassign other topics first, or add brokers."
	if most, ok := (search{l, b}).fewerPartitions(); ok {
		fix = fmt.Sprintf("To fit, set partitions = %d.", most)
	}

	return fmt.Sprintf(
		"With topic %q, a broker would have at least %d replicas, but max_replicas_per_broker is %d.\n%s",
		b.topic.name,
		max(l.replicas.fullest(), limit+1),
		limit,
		fix,
	)
}
