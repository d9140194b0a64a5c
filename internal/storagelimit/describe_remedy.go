// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// describeRemedy words the remedy for a constraint.
func (l *Ledger) describeRemedy(r *remedy, on *constraint) string {
	switch r.action {
	case editTopic:
		return "To fit, set " + l.describeOptions(r.options) + "."
	case capTopics:
		return describeCap(r)
	case limitSize:
		text := "Set the size limit that it needs, at most " + l.describeOptions(r.options) + "."
		if r.topics[0].topic.exists && r.options[0].assignments[0].key == topicconfig.RetentionBytes {
			text += " Kafka then deletes the oldest records of any partition that is larger."
		}
		return text
	case shrinkSegments:
		return fmt.Sprintf("Lower %q, %q and %q, or %s.",
			r.considered[0].key, topicconfig.SegmentBytes, topicconfig.SegmentIndexBytes, l.howToMakeRoom(on))
	case undoChanges:
		return fmt.Sprintf("%s Undo that, or %s.", describeGrowth(r.topics), l.howToMakeRoom(on))
	default:
		return "New replicas copy the whole log before retention shortens it. Apply the lower retention " +
			"first, and raise replication_factor once Kafka has deleted the old segments."
	}
}

// describeOptions lists the alternatives of a single topic.
func (l *Ledger) describeOptions(options []option) string {
	var alternatives []string
	for _, o := range options {
		var values []string
		for _, a := range o.assignments {
			values = append(values, a.write(l.describeFillTime(a)))
		}
		alternatives = append(alternatives, strings.Join(values, " and "))
	}
	return strings.Join(alternatives, ", or ")
}

// describeFillTime says how long an average partition takes to fill a size limit, if the rate is known.
func (l *Ledger) describeFillTime(a assignment) string {
	b := a.booking
	perDay := b.projection(l.cluster).total.Expected / max(b.state.Partitions, 1)
	keptMs := saturating.MulDiv(a.value, units.DayMs, perDay)
	if a.dial != sizeDial || !l.projects() || perDay == 0 || keptMs >= retention.HorizonMs {
		return ""
	}

	unit := int64(units.MinuteMs)
	if keptMs >= units.DayMs {
		unit = units.HourMs
	}
	return ", which this rate fills in " + units.FormatDuration(max(keptMs-keptMs%unit, unit))
}

// describeCap has one clause for each way to write the setting. It also names the topics that must not get the value.
func describeCap(r *remedy) string {
	var clauses []string
	for _, group := range groupBy(r.options[0].assignments, assignment.name) {
		clauses = append(clauses, group[0].write("")+" on "+describeCapped(r, group))
	}

	text := "To fit, set " + strings.Join(clauses, ", and ") + "."
	for _, group := range groupBy(r.reverted, position.name) {
		text += fmt.Sprintf(" Keep today's higher %s on %s.", group[0].name(), nameTopics(bookingsOf(group)))
	}
	if len(r.spared) > 0 {
		text += " Leave " + nameTopics(r.spared) + " as planned."
	}
	return text
}

// describeCapped names the topics that take a cap, so that a reader can also find those that the list omits.
func describeCapped(r *remedy, group []assignment) string {
	topics, which := bookingsOf(group), "new"
	if slices.ContainsFunc(topics, func(b *booking) bool { return b.topic.exists }) {
		which = "growing"
	}

	switch {
	case len(topics) == 1 || !r.areAll:
		return nameTopics(topics)
	case isLocal(group[0].key):
		which += " tiered"
	case slices.ContainsFunc(r.considered, func(p position) bool { return isLocal(p.key) }):
		which += " untiered"
	}
	return fmt.Sprintf("the %d %s topics that exceed it: %s", len(topics), which, listTopics(topics))
}

// describeGrowth says why some existing topics grow.
func describeGrowth(topics []*booking) string {
	switch changes := describeChanges(topics[0]); {
	case len(topics) == 1:
		return fmt.Sprintf("It grows because the plan sets %s.", changes)
	case len(groupBy(topics, describeChanges)) == 1:
		return fmt.Sprintf("The plan sets %s on %d topics: %s.", changes, len(topics), listTopics(topics))
	}
	return fmt.Sprintf("The plan grows %d existing topics: %s.", len(topics), listTopics(topics))
}

// name returns the setting as it is written in the configuration.
func (p position) name() string {
	if p.dial == partitionDial {
		return partitionsKey
	}
	return cmp.Or(p.booking.argumentFor(p.key), strconv.Quote(p.key))
}

// write formats a value as it is written in the configuration. The remark follows its readable form.
func (a assignment) write(remark string) string {
	text := readable(a.value)
	if a.dial == timeDial {
		text = units.FormatDuration(a.value)
	}

	switch {
	case a.dial == partitionDial:
		return fmt.Sprintf("%s = %d", a.name(), a.value)
	case a.booking.argumentFor(a.key) != "":
		return fmt.Sprintf("%s = %d (%s%s)", a.name(), a.value, text, remark)
	}
	return fmt.Sprintf(`%s = "%d" (%s%s)`, a.name(), a.value, text, remark)
}

func (p position) topic() *booking { return p.booking }

func bookingsOf[T interface{ topic() *booking }](positions []T) (bookings []*booking) {
	for _, p := range positions {
		bookings = append(bookings, p.topic())
	}
	return bookings
}
