// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"math/big"
	"strconv"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// describeReserved explains why a topic that needs some bytes does not fit within the reserved budget.
func describeReserved(l *Ledger, b *booking, needs int64) string {
	available := max(0, needs+l.expected.leftOf(l.settings.Budget().Bytes))

	amount := readable(needs)
	if b.topic.exists {
		amount += " more"
	}

	text := fmt.Sprintf("Topic %q needs %s%s", b.topic.name, amount, describeRate(l, b))
	switch {
	case available == 0:
		return text + ", but no storage is available."
	case readable(available) == readable(needs):
		return text + fmt.Sprintf(" (%d bytes), but only %d bytes are available.", needs, available)
	}
	return text + fmt.Sprintf(", but only %s is available.", readable(available))
}

// describeCompactedReservation says so if a topic's reservation does not follow from its retention.
func describeCompactedReservation(l *Ledger, b *booking) string {
	if !l.cluster.BoundsOf(b.state).CompactsOnly || b.reserved < b.total.expected {
		return ""
	}

	rule, each := l.cluster.Platform.Reservation, "partition"
	if rule.CountsReplicas {
		each += " and replica"
	}
	return fmt.Sprintf(" A compacted topic reserves %s for each %s.", readable(rule.CompactedBytes), each)
}

// describeRate names the rate if it determines the topic's size.
func describeRate(l *Ledger, b *booking) string {
	expected := b.projection(l.cluster).total.Expected
	if expected == 0 || !l.projects() || b.reserved >= max(b.total.expected, 1) {
		return ""
	}
	return " at " + perSecond(expected)
}

// reservedTable shows what the total consists of. Terraform does not wrap indented lines.
func reservedTable(l *Ledger) string {
	var text strings.Builder
	row := func(name, sign string, bytes *big.Int, note string) {
		if note != "" {
			note = "   (" + note + ")"
		}
		fmt.Fprintf(&text, "  %-19s %s %12s%s\n", name, sign, rowSize(bytes), note)
	}

	row("reserved now", " ", l.current.exact(), describeUncounted(l, func(b *booking) reservation.Amount {
		return b.topic.reserved
	}))
	added := l.budget.added.exact()
	added.Add(added, big.NewInt(l.raisedOn(l.budget)))
	if rest := l.expected.exact(); rest.Sub(rest, l.current.exact()).Sub(rest, added).Sign() > 0 {
		row("beyond reservations", "+", rest, "")
	}
	row("this plan", "+", added, l.describeCounted())
	row("limit", " ", big.NewInt(l.settings.Budget().Bytes), l.describeBudget())
	return strings.TrimSuffix(text.String(), "\n")
}

// rowSize shows a few TiB in GiB, because a total and its limit would otherwise look the same.
func rowSize(bytes *big.Int) string {
	if gibibytes := saturate(bytes) >> 30; gibibytes >= 1024 && gibibytes < 100_000 {
		return units.Grouped(big.NewInt(gibibytes)) + " GiB"
	}
	return units.Readable(bytes)
}

func (l *Ledger) describeBudget() string {
	return fmt.Sprintf("%d%% of %s", l.settings.LimitPercent, readable(l.settings.CapacityBytes))
}

// describeUncounted says how many topics are missing from the totals because their size is unknown.
func describeUncounted(l *Ledger, reserved func(*booking) reservation.Amount) string {
	var uncounted int64
	for name, b := range l.bookings {
		isUncounted := l.measurements == nil || b.unbounded
		if l.cluster.Counts(name) && reserved(b) == reservation.Unbounded && isUncounted {
			uncounted++
		}
	}
	if uncounted == 0 {
		return ""
	}
	return fmt.Sprintf("not counted: %s without a size limit", units.Count(uncounted, "topic"))
}

// heldBy is what a topic stores on a constraint, together with its load.
func (c *constraint) heldBy(b *booking) int64 {
	return saturating.Add(c.storedBy(b.topic), b.demand.on(c).expected)
}

// topTopics lists the three topics with the largest amounts.
func (l *Ledger) topTopics(on *constraint, amount func(*booking) int64) string {
	var names []string
	ranked := l.ranked(amount)
	for _, b := range ranked[:min(3, len(ranked))] {
		names = append(names, fmt.Sprintf("%q %s", b.topic.name, on.format(amount(b))))
	}
	return strings.Join(names, ", ")
}

// format writes an amount in the constraint's unit.
func (c *constraint) format(amount int64) string {
	switch c.kind {
	case partitionCount:
		return strconv.FormatInt(amount, 10)
	case replicaCount:
		return strconv.FormatInt(divideUp(amount, wholeReplica), 10)
	default:
		return readable(amount)
	}
}

// whatToDeclare names the settings that make a topic's size known.
func whatToDeclare(l *Ledger, b *booking) string {
	key, _, canLimit := l.cluster.SuggestedRetention(b.state, func(string, int64) bool { return true })
	if !canLimit || !l.cluster.Platform.HasSizeLimits || b.stopsCopying() {
		return "Set its " + topicconfig.Throughput + "."
	}
	return fmt.Sprintf("Set its %s, or %q in its config.", topicconfig.Throughput, key)
}
