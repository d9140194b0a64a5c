// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// option is one way in which a single topic fits.
type option struct {
	// text has the settings as they are written in the configuration.
	text string
	edit *booking
	// value replaces planned, which is 0 if the option takes nothing from an amount that the plan has asked for.
	value, planned int64
}

// options returns the settings with which a topic fits. None of them deletes records that it keeps today.
func (s search) options(b *booking) (options []option) {
	if s.passes(b) { // only the sum of several topics is too much
		return nil
	}

	for _, d := range []dial{partitionDial, timeDial, sizeDial} {
		if !slices.Contains(s.dials, d) {
			continue
		}

		found, ok := s.lowered(d, b)
		if !ok && d == partitionDial {
			found, ok = s.morePartitions(b)
		}
		if ok {
			options = append(options, found)
		}
	}
	return options
}

func describeOptions(options []option) string {
	var texts []string
	for _, o := range options {
		texts = append(texts, o.text)
	}
	return "To fit, set " + strings.Join(texts, ", or ") + "."
}

// lowered turns one dial of a topic down until it fits.
func (s search) lowered(d dial, b *booking) (option, bool) {
	p, ok := s.ledger.positionOn(d, b)
	if !ok {
		return option{}, false
	}

	// The remote tier keeps the records. With a second resource, though, the topic would pass through today's value.
	if isLocal(p.key) && !b.change.HasTierResource {
		p.today = 0
	}
	return s.optionAt(p)
}

func (s search) optionAt(p position) (option, bool) {
	bound, ok := s.highestBound([]position{p}, 1)
	if !ok {
		return option{}, false
	}

	found := option{text: s.ledger.describeValue(p, bound.value), edit: bound.edits[0], value: bound.value}
	if p.planned != noLimit || p.dial == timeDial {
		found.planned = p.planned
	}
	return found, true
}

// describeValue formats a setting. If the rate is known, it says how long an average partition takes to fill a size.
func (l *Ledger) describeValue(p position, value int64) string {
	b := p.booking
	perDay := b.projection(l.cluster).total.Expected / max(b.state.Partitions, 1)
	keptMs := saturating.MulDiv(value, units.DayMs, perDay)
	if p.dial != sizeDial || !l.projects() || perDay == 0 || keptMs >= retention.HorizonMs {
		return p.write(value, "")
	}

	unit := int64(units.MinuteMs)
	if keptMs >= units.DayMs {
		unit = units.HourMs
	}
	return p.write(value, ", which this rate fills in "+units.FormatDuration(max(keptMs-keptMs%unit, unit)))
}

// morePartitions spreads the same data evenly over all disks.
func (s search) morePartitions(b *booking) (option, bool) {
	l := s.ledger
	disks := int64(len(l.disks.spread(0, 1, 1)))
	if disks < 2 || len(s.ignored) > 0 || exceededBy(b, budgetBytes) != nil {
		return option{}, false
	}

	partitions := (b.state.Partitions/disks + 1) * disks
	rules := l.cluster.Platform.Topics
	if rules != nil && rules.MaxPartitions > 0 && partitions > rules.MaxPartitions {
		return option{}, false
	}

	spread := option{text: position{dial: partitionDial, booking: b}.write(partitions, "")}
	spread.edit = l.edited(b, partitionsKey, partitions)
	if s.passes(spread.edit) {
		return spread, true
	}

	p, ok := l.positionOn(sizeDial, spread.edit)
	if !ok || p.planned == noLimit {
		return option{}, false
	}

	bytes := sizeDial.roundDown(saturating.MulDiv(p.planned, b.state.Partitions, partitions))
	spread.text += " and " + l.describeValue(p, bytes)
	spread.edit = l.edited(spread.edit, p.key, bytes)
	return spread, p.takes(bytes) && l.allows(p, bytes) && s.passes(spread.edit)
}

// withTinySegments returns the key of a new topic's size limit, and the edit that makes that limit, its segments and
// its indexes very small. The edit is nil if they cannot be set.
func (l *Ledger) withTinySegments(b *booking) (key string, edit *booking) {
	const mebibyte = 1 << 20

	p, ok := l.positionOn(sizeDial, b)
	if !ok || b.topic.exists || !l.cluster.Platform.Allows(l.cluster.StorageOf(b.state), topicconfig.SegmentBytes) {
		return "", nil
	}

	edit = l.edited(l.edited(b, p.key, mebibyte), topicconfig.SegmentBytes, mebibyte)
	return p.key, l.edited(edit, topicconfig.SegmentIndexBytes, mebibyte/64)
}

// copiesWhatItDeletes reports whether a change adds replicas and also lowers the retention of stored records.
func (l *Ledger) copiesWhatItDeletes(b *booking) bool {
	t, after := b.topic, l.cluster.BoundsOf(b.state)
	keepsLess := t.Bounds.RetentionMs.Exceeds(after.RetentionMs) ||
		t.Bounds.RetentionBytes.Exceeds(after.RetentionBytes)
	copiesRecords := t.exists && t.Stored.ReplicaBytes > 0 && after.Replicas > t.Bounds.Replicas
	return l.projects() && copiesRecords && keepsLess
}
