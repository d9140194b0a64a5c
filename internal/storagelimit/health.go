// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Problems is the nightly check of a ledger without changes: one sentence for each disk that traffic alone is going to
// take above its limit, each topic that has stopped deleting, and each broker or log directory that cannot be checked.
func (l *Ledger) Problems() []string {
	var problems []string
	for _, d := range l.disks.visible() {
		if d.expected.exceeds(d.limit) {
			problems = append(problems, fmt.Sprintf("The expected size of %s is %s, and the limit is %s.%s",
				d, d.describeFill(&d.expected), d.describeLimit(), l.describeGrowers(d)))
		}
	}

	for _, name := range slices.Sorted(maps.Keys(l.bookings)) {
		t := l.bookings[name].topic
		if cause := t.WhyNotDeleting(); t.exists && cause != "" {
			problems = append(problems, fmt.Sprintf("Topic %q stores %s, far more than its retention allows. %s",
				name, readable(t.Stored.Bytes), cause))
		}
	}

	for _, broker := range l.silentBrokers() {
		problems = append(problems, fmt.Sprintf("Broker %d does not report the size of its disks.", broker))
	}
	if l.measurements != nil {
		for _, dir := range l.measurements.Disks.Offline {
			problems = append(problems, fmt.Sprintf("Log directory %q of broker %d is offline.", dir.Path, dir.Broker))
		}
	}
	for _, unmeasured := range CheckUnmeasured(l) {
		sentence, _, _ := strings.Cut(unmeasured.Detail, "\n")
		problems = append(problems, sentence)
	}
	return problems
}

// describeGrowers names the topics that are going to add most to a disk.
func (l *Ledger) describeGrowers(d *constraint) string {
	growth := func(b *booking) int64 { return b.demand.on(d).expected }
	if growers := l.topTopics(d, growth); growers != "" {
		return " These topics grow most: " + growers + "."
	}
	return " No topic is growing."
}
