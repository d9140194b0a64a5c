// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// describeSegments names the active segments of a new topic if they hold at least as much as its retention, unless the
// fix lowers them. The fix may be nil. Smaller segments alone need not be enough, so the sentence promises no fit.
func (e excess) describeSegments(b *booking, fix *remedy) string {
	if b.topic.exists || !e.on.isStorage() || fix.lowersSegments() || correctCapacityUnit(e.ledger) != "" {
		return ""
	}

	active, retained := e.ledger.partsOfReplica(b)
	if active < retained || !e.savesWithSegment(b, half.of(active)) {
		return ""
	}
	return fmt.Sprintf(" Each partition of topic %q needs up to %s for its active segment, so a %q below that can "+
		"save storage.", b.topic.name, readable(active), topicconfig.SegmentBytes)
}

func (r *remedy) lowersSegments() bool {
	return r != nil && slices.ContainsFunc(r.options, func(o option) bool {
		return o.assignments[0].dial == segmentDial
	})
}

// partsOfReplica returns what a full replica of a new topic has in its active segment, and within its retention.
func (l *Ledger) partsOfReplica(b *booking) (active, retained int64) {
	p := b.projection(l.cluster)
	active, retained = segmentDial.read(p.with), sizeDial.read(p.with)

	perDay := p.total.Over(p.with.Partitions).Expected
	if perDay == 0 || b.reserved > 0 && !p.with.CompactsOnly { // the size limit counts in full
		return active, retained
	}

	writtenIn := func(ms int64) int64 { return saturating.MulDiv(perDay, min(ms, retention.HorizonMs), units.DayMs) }
	return min(active, writtenIn(p.with.Rules.SegmentMs)), min(retained, writtenIn(timeDial.read(p.with)))
}

// savesWithSegment reports whether a new topic may have a segment size, and then adds less.
func (e excess) savesWithSegment(b *booking, bytes int64) bool {
	l := e.ledger
	_, isAllowed := l.cluster.Platform.Suggestion(l.cluster.StorageOf(b.state), topicconfig.SegmentBytes, bytes)
	if !isAllowed || bytes < topicconfig.MinSegmentBytes || len(l.quietest(b, b.state, []int64{bytes})) == 0 {
		return false
	}
	return e.addedBy(l.edited(b, topicconfig.SegmentBytes, bytes)) < e.addedBy(b)
}
