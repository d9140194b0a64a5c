// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// urgentHours is the time left at which a disk is a problem although its expected size fits. It covers a weekend.
const urgentHours = 72

// Health is the result of the nightly check.
type Health struct {
	// HoursLeft is the time until the first disk or the budget exceeds its limit. It is nil if none does within a
	// year.
	HoursLeft *int64
	// Problems has a sentence for each cause that fills a disk or the budget, and for everything that was not checked.
	Problems []string
	// Brokers has the sizes of the brokers that report their disks, by ID.
	Brokers map[int64]BrokerSize
}

// CheckHealth is the nightly check. It looks at what the topics store, whatever the accounting of the quota is.
func CheckHealth(c *plan.Cluster, quota Settings, m Measurements) Health {
	settings := quota.Observing()
	if !c.Platform.Reservation.CountsReplicas { // the budget is that of one copy, but all are measured
		settings.CapacityBytes = saturating.Mul(settings.CapacityBytes, max(c.NewTopic.ReplicationFactor, 1))
	}

	l := NewLedger(c, settings, &m)
	health := Health{Brokers: l.brokerSizes()}

	var alarms []*alarm
	for _, forecast := range l.diskForecasts() {
		hours, isReached := forecast.hoursLeft()
		if isReached && (health.HoursLeft == nil || hours < *health.HoursLeft) {
			health.HoursLeft = &hours
		}
		if on := forecast.on; isReached && hours <= urgentHours || on.expected.exceeds(on.limit) {
			alarms = append(alarms, &alarm{on: on, hoursLeft: hours, isReached: isReached})
		}
	}

	health.Problems = slices.Concat(l.describeAlarms(alarms), l.describeStalls(), l.describeGaps())
	return health
}

// describeStalls has one sentence for each reason why topics have stopped deleting.
func (l *Ledger) describeStalls() (sentences []string) {
	var stalled []*topic
	for _, b := range l.ranked(func(b *booking) int64 { return b.topic.Stored.Bytes }) {
		t := b.topic
		stall := t.Stall()
		isGap := stall == traffic.FutureRecord && (t.isUnmeasured() || !l.isSignificant(t))
		if stall != traffic.NoStall && !isGap {
			stalled = append(stalled, t)
		}
	}

	for _, topics := range groupBy(stalled, (*topic).explainStall) {
		var names []string
		for _, t := range topics {
			names = append(names, fmt.Sprintf("%q (%s)", t.name, readable(t.Stored.Bytes)))
		}
		sentences = append(sentences,
			fmt.Sprintf("Retention has stopped deleting in %s. %s", enumerate(names), topics[0].explainStall()))
	}
	return sentences
}

func (t *topic) explainStall() string {
	switch t.Stall() {
	case traffic.FutureRecord:
		return "A record has a timestamp in the future. " + t.howToEndHold()
	case traffic.NotCopied:
		return "If tiered storage was just enabled, or the retention or the segment size was just lowered, Kafka is " +
			"still catching up. Otherwise, check whether the brokers still copy segments to the remote tier."
	default:
		return "If the retention or the segment size was just lowered, Kafka is still catching up. Otherwise, check " +
			"the brokers' logs for the reason."
	}
}

func (l *Ledger) describeGaps() (sentences []string) {
	if p := l.cluster.Platform; !p.HasDisks && l.budget == nil {
		sentences = append(sentences, fmt.Sprintf("Storage is not checked, because %s has no disks of a fixed size. "+
			"Set capacity_bytes in storage_quota.", p.Title))
	}

	for _, gap := range l.gaps {
		if gap.Kind != HiddenOthers { // with topic_prefix, a team asks about its own topics
			sentences = append(sentences, strings.Join(strings.Fields(gap.What+" "+gap.Fix), " "))
		}
	}
	return sentences
}

// BrokerSize is what a broker's disks are going to hold, in their fullest hour and with every replica at its peak.
type BrokerSize struct{ ExpectedBytes, PeakBytes int64 }

func (l *Ledger) brokerSizes() map[int64]BrokerSize {
	sizes := map[int64]BrokerSize{}
	add := func(on *constraint, expected, peak int64) {
		if s := sizes[on.broker]; on.kind == diskBytes && !on.isHidden {
			sizes[on.broker] = BrokerSize{saturating.Add(s.ExpectedBytes, expected), saturating.Add(s.PeakBytes, peak)}
		}
	}

	for _, d := range l.disks.all {
		add(d, d.used, d.used)
	}
	for _, b := range l.bookings {
		for _, own := range b.demand {
			add(own.on, own.expected, own.peak)
		}
	}
	return sizes
}
