// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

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
	return option{assignments: []assignment{{p, bound.value}}, edits: bound.edits}, true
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

	count := []assignment{{position{booking: b, dial: partitionDial, key: partitionsKey}, partitions}}
	spread := l.edited(b, partitionsKey, partitions)
	if s.passes(spread) {
		return option{assignments: count, edits: []*booking{spread}}, true
	}

	p, ok := l.positionOn(sizeDial, spread)
	if !ok || p.planned == noLimit {
		return option{}, false
	}

	bytes := sizeDial.roundDown(saturating.MulDiv(p.planned, b.state.Partitions, partitions))
	both := option{assignments: append(count, assignment{p, bytes}), edits: []*booking{l.edited(spread, p.key, bytes)}}
	return both, p.takes(bytes) && l.allows(p, bytes) && s.passes(both.edits...)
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
