// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// alarm is a disk or a budget that is above its limit, or is going to be.
type alarm struct {
	on *constraint
	// hoursLeft is only set if isReached: a disk can be expected above its limit although current rates fit.
	hoursLeft int64
	isReached bool

	shares map[*topic]*share
}

// share is the part of one topic in an alarm.
type share struct {
	topic  *topic
	stored int64
	// current and usual are bytes per day.
	current, usual int64
	// soon is what it adds until the limit is reached, and lasting what it adds until it has settled.
	soon, lasting int64
}

// growth ignores a topic whose segments merely fill until they are deleted, and one that takes too long to matter.
func (s *share) growth() int64 { return min(s.soon, s.lasting) }

func (s *share) hasRisen() bool { return s.current > saturating.MulDiv(s.usual, 3, 2) }

func (a *alarm) share(t *topic) *share {
	if a.shares[t] == nil {
		a.shares[t] = &share{topic: t}
	}
	return a.shares[t]
}

// horizonHours is how far ahead growth explains the alarm.
func (a *alarm) horizonHours() int64 {
	if !a.isReached {
		return retention.HorizonMs / units.HourMs
	}
	return max(a.hoursLeft, 24)
}

// maxCauses is how many causes get a sentence of their own. On a full cluster, every disk can have another.
const maxCauses = 4

// describeAlarms has one sentence for each of the most urgent causes, about the disk that has the least time left.
func (l *Ledger) describeAlarms(alarms []*alarm) (sentences []string) {
	slices.SortStableFunc(alarms, func(a, b *alarm) int {
		return cmp.Or(cmp.Compare(a.horizonHours(), b.horizonHours()), cmp.Compare(a.hoursLeft, b.hoursLeft),
			cmp.Compare(b.on.fill(), a.on.fill()))
	})
	l.findShares(alarms)

	type cause struct {
		kind  kind
		topic *topic
	}

	var omitted []*alarm
	for _, group := range groupBy(alarms, func(a *alarm) cause { return cause{a.on.kind, a.cause()} }) {
		first := group[0]
		if len(sentences) >= maxCauses && first.on.kind == diskBytes {
			omitted = append(omitted, group...)
			continue
		}

		sentence := first.describeTime() + l.describeTogether(first.on) + first.describeCauses()
		if len(group) > 1 {
			sentence += fmt.Sprintf(" The same cause affects %s.", nameDisks(group[1:]))
		}
		sentences = append(sentences, sentence)
	}

	if omitted != nil {
		sentences = append(sentences, fmt.Sprintf("Other causes take %s above the limit.", nameDisks(omitted)))
	}
	return sentences
}

// findShares fills in the shares of alarms.
func (l *Ledger) findShares(alarms []*alarm) {
	if len(alarms) == 0 {
		return
	}

	byConstraint := map[*constraint]*alarm{}
	for _, a := range alarms {
		byConstraint[a.on] = a
		l.findStored(a)
	}

	l.eachPartition(func(p livePartition) {
		var affected []*alarm
		for _, on := range p.places {
			if a := byConstraint[on]; a != nil {
				affected = append(affected, a)
			}
		}

		// A forecast only moves forward in time.
		slices.SortFunc(affected, func(a, b *alarm) int { return cmp.Compare(a.horizonHours(), b.horizonHours()) })

		lasting := p.lastingGrowth()
		for _, a := range affected {
			s := a.share(p.topic)
			s.current, s.usual = saturating.Add(s.current, p.rate.Current), saturating.Add(s.usual, p.rate.Expected)
			s.soon, s.lasting = s.soon+p.growthBy(a.horizonHours()), saturating.Add(s.lasting, lasting)
		}
	})
}

func (l *Ledger) findStored(a *alarm) {
	a.shares = map[*topic]*share{}
	for partition, bytes := range a.on.replicas {
		if b := l.bookings[partition.Topic]; b != nil {
			a.share(b.topic).stored += bytes
		}
	}
	if a.on.kind != budgetBytes {
		return
	}

	for name, b := range l.bookings {
		if l.covers(name) {
			a.share(b.topic).stored = b.topic.Stored.Bytes
		}
	}
}

// top returns up to three shares with the largest amounts. It omits those under a tenth of the first.
func (a *alarm) top(amount func(*share) int64) []*share {
	all := slices.SortedFunc(maps.Values(a.shares), func(x, y *share) int {
		return cmp.Or(cmp.Compare(amount(y), amount(x)), cmp.Compare(x.topic.name, y.topic.name))
	})
	if len(all) == 0 {
		return nil
	}

	least := max(amount(all[0])/10, 1)
	return slices.DeleteFunc(all[:min(3, len(all))], func(s *share) bool { return amount(s) < least })
}

// growers are the topics that add most, if that is at least a small plan's worth.
func (a *alarm) growers() []*share {
	return a.top(func(s *share) int64 {
		if s.lasting < percentOf(a.on.size, smallPlanPercent) {
			return 0
		}
		return s.growth()
	})
}

func (a *alarm) largest() []*share { return a.top(func(s *share) int64 { return s.stored }) }

// isAboutGrowth reports whether the fastest topic explains the alarm alone, unlike a large one that no longer grows.
func (a *alarm) isAboutGrowth() bool {
	growers := a.growers()
	if len(growers) == 0 || a.on.used > a.on.limit {
		return false
	}
	return growers[0].hasRisen() || growers[0].stored+growers[0].growth() > a.on.limit/2
}

// cause returns the topic that is most to blame, or nil for files that are not topics.
func (a *alarm) cause() *topic {
	switch largest := a.largest(); {
	case a.isAboutGrowth():
		return a.growers()[0].topic
	case len(largest) == 0 || a.on.isMostlyOtherFiles():
		return nil
	default:
		return largest[0].topic
	}
}

func (a *alarm) describeTime() string {
	on := a.on
	name := "The budget"
	if on.kind == diskBytes {
		name = strings.ToUpper(on.String()[:1]) + on.String()[1:]
	}

	var used total
	used.add(on.used)
	now := fmt.Sprintf("%s is at %s", name, on.describeFill(&used))

	switch {
	case !a.isReached:
		return fmt.Sprintf("%s, and last week's traffic would take it to %s, above its limit of %s.",
			now, on.describeFill(&on.expected), on.describeLimit())
	case a.hoursLeft == 0:
		return fmt.Sprintf("%s, above its limit of %s.", now, on.describeLimit())
	}
	return fmt.Sprintf("%s, and reaches its limit of %s in about %s.", now, on.describeLimit(), roughly(a.hoursLeft))
}

// describeTogether explains a disk that is expected to get much fuller although no topic grows for good.
func (l *Ledger) describeTogether(on *constraint) string {
	bytes := l.togetherOn(on)
	if !on.isWorthNaming(bytes) {
		return ""
	}
	return fmt.Sprintf(" Segments that fill together add %s to its expected size.", readable(bytes))
}

func roughly(hours int64) string {
	const hoursPerMonth = 730
	switch {
	case hours <= urgentHours:
		return units.Count(hours, "hour")
	case hours < 2*hoursPerMonth:
		return fmt.Sprint((hours+12)/24, " days")
	}
	return fmt.Sprint((hours+hoursPerMonth/2)/hoursPerMonth, " months")
}

func (a *alarm) describeCauses() string {
	var text string
	if largest := a.largest(); len(largest) > 0 && !a.isAboutGrowth() {
		text = " Largest: " + describeShares(largest, (*share).describeSize) + "."
	}
	if growers := a.growers(); len(growers) > 0 {
		text += " Growing fastest: " + describeShares(growers, (*share).describeRate) + "."
	}
	if a.on.hasManyOtherFiles() {
		text += fmt.Sprintf(" Files other than topics use %s.", readable(a.on.otherFiles()))
	}
	return text
}

func describeShares(shares []*share, describe func(*share) string) string {
	var parts []string
	for _, s := range shares {
		parts = append(parts, fmt.Sprintf("%q %s", s.topic.name, describe(s)))
	}
	return strings.Join(parts, ", ")
}

func (s *share) describeRate() string {
	text := fmt.Sprintf("by %s a day", readable(s.current))
	if s.hasRisen() {
		text += fmt.Sprintf(" (usually %s)", readable(s.usual))
	}
	return text
}

func (s *share) describeSize() string {
	if s.topic.Bounds.Compacts {
		return readable(s.stored) + " (compacted)"
	}
	return readable(s.stored)
}

// nameDisks lists the disks of some alarms.
func nameDisks(alarms []*alarm) string {
	var disks []*constraint
	for _, a := range alarms {
		disks = append(disks, a.on)
	}
	slices.SortFunc(disks, func(a, b *constraint) int {
		return cmp.Or(cmp.Compare(a.broker, b.broker), cmp.Compare(a.path, b.path))
	})

	var brokers []int64
	var names []string
	for _, d := range disks {
		brokers, names = append(brokers, d.broker), append(names, d.String())
	}
	if !slices.ContainsFunc(disks, func(d *constraint) bool { return d.path != "" }) {
		names = []string{nameBrokers(brokers)}
	}
	return enumerate(names)
}
