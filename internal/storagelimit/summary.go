// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"math/big"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

func (r Review) total() *big.Int { return new(big.Int).Add(r.Peak, r.Unreserved) }

// Summary is the review in one line.
func (r Review) Summary() string {
	l := r.ledger
	current, beyond := r.labels()
	text := fmt.Sprintf("%s %s, %s after this plan", units.Readable(r.Live), current, units.Readable(r.Final))
	if r.Final.Cmp(r.Peak) != 0 {
		text += fmt.Sprintf(" (up to %s during apply)", units.Readable(r.Peak))
	}
	if r.Unreserved.Sign() > 0 {
		text += fmt.Sprintf(", plus %s %s", units.Readable(r.Unreserved), beyond)
	}

	text += ", " + r.describeLimit()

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

// labels name the two parts of what existing topics count.
func (r Review) labels() (current, beyond string) {
	if r.ledger.isMeasured() {
		return "stored", "expected growth"
	}
	return "reserved", "beyond reservations"
}

// describeLimit only says "over the limit" if Exceeded is set, and names the disk if that decides.
func (r Review) describeLimit() string {
	l, limit := r.ledger, readable(r.Limit.Bytes)
	excess := new(big.Int).Sub(r.total(), big.NewInt(r.Limit.Bytes))

	switch on, status := mostCritical(l.storage); {
	case !r.Limit.Exists():
		return "no limit"
	case status == exceeded && on.kind == diskBytes:
		return describeDiskAbove(on, on.expected.value())
	case r.Exceeded && excess.Sign() > 0:
		return fmt.Sprintf("over the limit of %s by %s", limit, units.Readable(excess))
	case r.isRejected:
		return fmt.Sprintf("limit %s, but the plan is rejected", limit)
	case r.diskAbove != nil:
		return fmt.Sprintf("%s, %s left for a small plan",
			describeDiskAbove(r.diskAbove.on, r.diskAbove.Peak), readable(r.Headroom))
	case r.Exceeded:
		return fmt.Sprintf("over the limit, %s left for a small plan", readable(r.Headroom))
	case r.tightest != nil:
		return fmt.Sprintf("limit %s, %s left until %s reaches its limit", limit, readable(r.Headroom), r.tightest)
	}
	return fmt.Sprintf("limit %s, %s left", limit, readable(r.Headroom))
}

func describeDiskAbove(on *constraint, bytes int64) string {
	// Configurations may parse the summary, so its percent signs keep the space that messages do not have.
	fill := strings.ReplaceAll(units.FormatPercent(bytes, on.size, 0)+" of "+on.describeLimit(), "%", " %")
	return fmt.Sprintf("over the limit on %s (%s)", on, fill)
}
