// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// An existing topic's first size limit can only delete records, so it is never rejected. Its reservation is deferred:
// it counts from the next plan on. This file warns if it will then not fit.

// deferOnDisks adds the deferred reservation to a topic's loads on the disks.
func (l *Ledger) deferOnDisks(b *booking, loads demand) {
	if b.firstReservation == 0 {
		return
	}

	next := l.settle(b.topic, Outcome{State: &b.state}, b.change.DeclaredRate).demand
	for i, own := range loads {
		countedNow := own.on.storedBy(b.topic) + own.expected
		loads[i].deferred = max(0, next.on(own.on).expected-countedNow)
	}
}

func warnFirstReservation(l *Ledger, b *booking) []problem.Problem {
	if b.deferred() == 0 || !l.settings.HasCapacity() {
		return nil
	}

	partition := l.cluster.BoundsOf(b.state).MaxBytes()
	var effect string
	switch {
	case l.expected.leftOf(l.settings.Budget().Bytes) < l.deferred.value():
		effect = "later growth will be rejected"
	case l.projects() && !slices.ContainsFunc(l.disks.all, func(d *constraint) bool { return d.size >= partition }):
		effect = "a full partition does not fit on any disk"
	default:
		return nil
	}

	return []problem.Problem{problem.Warnf(settingOf(b), "New size limit exceeds the available storage",
		"Topic %q had no size limit and now reserves %s. This plan passes, but %s. "+
			"Choose a lower size limit, or add storage.", b.topic.name, readable(b.firstReservation), effect)}
}

// CheckFirstLimit warns, once for the plan, about first size limits that fit the budget, but take a disk above its
// limit. It stays a warning under strict enforcement.
func (c Checker) CheckFirstLimit(topic string) []problem.Problem {
	b := c.Ledger.bookings[topic]
	if c.Enforcement == Off || b == nil || warnFirstReservation(c.Ledger, b) != nil {
		return nil
	}

	for _, own := range b.demand {
		if own.deferred == 0 || own.on.isHidden {
			continue
		}

		next := saturating.Add(own.on.expected.value(), own.on.deferred.value())
		if next > own.on.unscaledLimit() {
			return c.warnFirstLimit(b, own.on, next)
		}
	}
	return nil
}

func (c Checker) warnFirstLimit(b *booking, on *constraint, bytes int64) []problem.Problem {
	found := problem.Warnf(settingOf(b), "New size limit exceeds the disk limit",
		"Topic %q had no size limit and now reserves %s. This plan passes, but the next one counts its new size "+
			"limits in full, and they can fill %s to %s or more. The limit is %d%%.\n"+
			"Add storage, or choose a lower size limit if the topic may delete its records sooner. Also check the "+
			"other new size limits, because this warning only names one.",
		b.topic.name, readable(b.firstReservation), on, units.FormatPercent(bytes, on.size, 0), on.limitPercent)
	found.Kind = problem.StorageRisk

	if !c.Repeats.Claim(c.Subject, found.Shared()) {
		return nil
	}
	return []problem.Problem{found}
}
