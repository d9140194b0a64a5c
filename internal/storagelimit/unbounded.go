// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// rejectUnbounded is for a topic that reserved accounting cannot count. Each such topic gets a full message. Another
// accounting concerns the whole plan, so only the first of them waits for that, and tries it.
func (c Checker) rejectUnbounded(b *booking) problem.Problem {
	l, name := c.Ledger, b.topic.name
	seen := c.coverage()

	var alternative string
	canMeasure := l.projects() && l.measurements != nil
	if canMeasure && c.Repeats.Claim(c.Subject, problem.Problem{Cause: "accounting"}) {
		if seen = c.awaitPlan(); seen == wholePlan && l.fitsIfMeasured() {
			alternative = "\nThe plan also fits with accounting = \"measured\" in storage_quota."
		}
	}

	return problem.Problem{
		Severity: c.Enforcement.severity(), At: settingOf(b), Title: titleUnbounded, Bypass: howToOverride,
		Detail: fmt.Sprintf("Topic %q could grow beyond any storage limit. %s%s",
			name, l.howToBound(l.bookings[name], seen), alternative),
	}
}

// howToBound names the largest size limit that fits. Only the topic's owner knows how much less is enough.
func (l *Ledger) howToBound(b *booking, seen coverage) string {
	p, canLimit := l.positionOn(sizeDial, b)
	p.today = 0 // the message says what a first size limit deletes
	key := cmp.Or(p.key, topicconfig.RetentionBytes)

	fix := cmp.Or(correctCapacityUnit(l), fmt.Sprintf("Free storage first, and set %q.", key))
	if seen == partOfApply {
		fix = fmt.Sprintf("Plan again to see which %q fits.", key)
	} else if found, fits := (search{ledger: l, acceptsWarning: true}).optionAt(p); canLimit && fits {
		fix = l.describeRemedy(&remedy{action: limitSize, topics: []*booking{b}, options: []option{found}}, l.budget)
	}

	if _, expires := l.cluster.BoundsOf(b.state).RetentionMs.Bounded(); expires && l.projects() {
		fix += "\nFor time-based retention, set the topic's " + topicconfig.Throughput + " instead."
	}
	return fix
}

// fitsIfMeasured reports whether the same changes would pass the storage limit under measured accounting.
func (l *Ledger) fitsIfMeasured() bool {
	settings := l.settings
	settings.Accounting = Measured

	measured := NewLedger(l.cluster, settings, l.measurements)
	for name, b := range l.bookings {
		if b.change.Topic == "" { // no resource has planned the topic
			continue
		}

		measured.Add(b.change)
		isUncertain := measured.isUndeclared(measured.bookings[name]) || measured.bookings[name].known.warns()
		if isUncertain && settings.Enforcement == Strict {
			return false
		}
	}
	return settings.accepts(measured.storage)
}
