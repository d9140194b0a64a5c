// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"math"
	"math/big"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Review is the outcome of a whole plan, for other modules and for the people who approve it.
type Review struct {
	// Limit includes the allowance of measured accounting, if that gives a plan more room.
	Limit Limit
	// Live, Final and Peak are reservations or stored bytes: now, after the apply, and at most during it.
	Live, Final, Peak *big.Int
	// Unreserved is what counts in addition to Peak.
	Unreserved *big.Int
	// Headroom is the known growth that still fits. It is 0 without a limit.
	Headroom int64
	// Exceeded is set if Peak is over the limit, or the growth in the plan does not fit.
	Exceeded bool

	LivePartitions, PeakPartitions, PeakReplicasPerBroker int64

	ledger   *Ledger
	released map[string]bool
}

// NewReview sums up a ledger to which all changes were added. Released topics will be deleted.
func NewReview(l *Ledger, released []string) Review {
	r := Review{
		Limit: l.limit, Live: &l.current, Final: new(big.Int), Peak: new(big.Int), Unreserved: new(big.Int),
		PeakPartitions: l.partitions, ledger: l, released: map[string]bool{},
	}
	for _, name := range released {
		r.released[name] = true
	}

	replicas := newPlacement(l.brokerLayout) // the ledger only tracks replicas if they are limited
	for name, b := range l.bookings {
		final, _ := r.final(b).Bounded()
		peak := max(b.current, final)
		addTo(r.Final, final)
		addTo(r.Peak, peak)
		addTo(r.Unreserved, max(0, b.counted-peak))

		r.LivePartitions += b.partitions - b.addedPartitions()
		replicas.update(name, l.replicaDemand(b.topic, b.change.States), adding)
	}
	r.PeakReplicasPerBroker = replicas.fullest()

	if !l.limit.Exists() {
		return r
	}

	r.Limit.Bytes = clamp(new(big.Int).Add(r.Live, l.limit.headroom(r.Live, new(big.Int))))
	headroom := l.limit.headroom(r.total(), &l.growth)
	r.Exceeded = r.Limit.isExceededBy(r.Peak) || !l.fitsTotal() || !l.disks.fits()

	r.Headroom = clamp(headroom)
	if _, free := l.disks.freeSpace(); l.projects() {
		r.Headroom = min(r.Headroom, clamp(remaining(free, &l.disks.unplacedTotal)))
	}
	if r.Exceeded {
		r.Headroom = 0
	}
	return r
}

// final is what a topic reserves or is expected to store after the apply.
func (r Review) final(b *booking) reservation.Amount {
	l, name := r.ledger, b.topic.name
	switch {
	case r.released[name] || !l.covers(name):
		return reservation.Bytes(0)
	case l.isMeasured() && b.growth > 0:
		return reservation.Bytes(b.counted)
	case l.isMeasured():
		return reservation.Bytes(b.current)
	case len(b.change.States) > 0:
		return reserve(l.cluster, b.state)
	}
	return b.topic.reserved
}

func (r Review) total() *big.Int { return new(big.Int).Add(r.Peak, r.Unreserved) }

// Summary is the review in one line.
func (r Review) Summary() string {
	l := r.ledger
	current, beyond := l.labels()
	text := fmt.Sprintf("%s %s, %s after this plan", units.Readable(r.Live), current, units.Readable(r.Final))
	if r.Final.Cmp(r.Peak) != 0 {
		text += fmt.Sprintf(" (up to %s during apply)", units.Readable(r.Peak))
	}
	if r.Unreserved.Sign() > 0 {
		text += fmt.Sprintf(", plus %s %s", units.Readable(r.Unreserved), beyond)
	}

	limit := readable(r.Limit.Bytes)
	switch left := remaining(r.Limit.Bytes, r.total()); {
	case !r.Limit.Exists():
		text += ", no limit"
	case left.Sign() < 0:
		text += fmt.Sprintf(", over the limit of %s by %s", limit, units.Readable(left.Neg(left)))
	case !l.disks.fits():
		text += fmt.Sprintf(", limit %s, but a disk would be overfilled", limit)
	default:
		text += fmt.Sprintf(", limit %s, %s left", limit, readable(r.Headroom))
	}

	if uncounted := describeUncounted(l, r.final); uncounted != "" {
		text += "; " + uncounted
	}
	if most := l.settings.MaxPartitions; most > 0 {
		text += fmt.Sprintf("; %d of %d partitions", r.PeakPartitions, most)
	}
	if most := l.settings.MaxReplicasPerBroker; most > 0 {
		text += fmt.Sprintf("; %d of %d replicas per broker", r.PeakReplicasPerBroker, most)
	}
	return text
}

// Report is the review in Markdown. Topic names need no escaping inside backticks.
func (r Review) Report() string {
	var text strings.Builder
	text.WriteString("**" + r.Summary() + "**\n")

	if r.Limit.Exists() {
		row := func(name string, bytes *big.Int) {
			fmt.Fprintf(&text, "| %s | %s | %s %% |\n", name, units.Readable(bytes), Percent(bytes, r.Limit.Bytes, 1))
		}

		current, beyond := r.ledger.labels()
		text.WriteString("\n| | size | of the limit |\n|---|--:|--:|\n")
		row(current+" now", r.Live)
		if r.Unreserved.Sign() > 0 {
			row(beyond, r.Unreserved)
		}
		row("with this plan", r.total())
		row(fmt.Sprintf("limit (%s)", r.Limit.basis), big.NewInt(r.Limit.Bytes))
	}

	const shown = 10
	growing := r.growing()
	if len(growing) > 0 {
		text.WriteString("\n| topic | adds |\n|---|--:|\n")
	}
	for _, b := range growing[:min(shown, len(growing))] {
		adds := readable(max(b.growth, b.deferred()))
		if b.unbounded {
			adds = "no size limit"
		}
		fmt.Fprintf(&text, "| `%s` | %s |\n", b.topic.name, adds)
	}
	if more := len(growing) - shown; more > 0 {
		fmt.Fprintf(&text, "| and %d more | |\n", more)
	}
	return text.String()
}

// growing returns the topics that are new or grow: those without a size limit first, then by growth.
func (r Review) growing() []*booking {
	return r.ledger.ranked(func(b *booking) int64 {
		switch {
		case b.unbounded:
			return math.MaxInt64
		case !b.topic.exists && len(b.change.States) > 0:
			return max(b.growth, 1)
		}
		return max(b.growth, b.deferred())
	})
}
