// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// CheckFullDisk warns, once, about new partitions that have room elsewhere, but that Kafka may place on a disk above
// its limit. No edit of the topic avoids that, so it is no part of the verdict, also under strict enforcement.
func (c Checker) CheckFullDisk(topic string) []problem.Problem {
	l := c.Ledger
	on := l.fullDiskFor(l.bookings[topic])
	found := problem.Problem{Severity: problem.Warning, Title: "New replica may go to a disk above the limit"}
	if on == nil || !c.Repeats.Claim(c.Subject, found.Shared()) {
		return nil
	}

	fix := cmp.Or(strings.TrimSpace(describeOtherFiles(on)), "To make room, "+l.howToMakeRoom(on)+".")
	found.Detail = fmt.Sprintf("Kafka ignores free space, so it may place a replica of topic %q on %s, which is "+
		"expected to be %s full. The limit is %s.\n%s",
		topic, on, on.describeFill(&on.expected), on.describeLimit(), fix)
	return []problem.Problem{found}
}

// fullDiskFor returns the fullest disk that is above its limit without the plan and may get a topic's new partitions,
// or nil. A disk that is sure to get some is left to the verdict.
func (l *Ledger) fullDiskFor(b *booking) (fullest *constraint) {
	if b.addedToTopic() == 0 {
		return nil
	}

	for _, a := range l.disks.spread(b.topic.state.Partitions, b.addedToTopic(), l.cluster.BoundsOf(b.state).Replicas) {
		isAtRisk := a.on.baseline > a.on.limit && b.demand.on(a.on).reason == possible && !l.disks.isPassedOver(a)
		if isAtRisk && (fullest == nil || a.on.fill() > fullest.fill()) {
			fullest = a.on
		}
	}
	return fullest
}

// isPassedOver reports whether the other log directories of a broker take all its new replicas, because they have
// fewer. The broker gets at most the directory's allotment for each of its directories.
func (l *layout) isPassedOver(a allotment) bool {
	dirs := l.uncordoned(a.on.broker)

	var lead int64
	for _, dir := range dirs {
		lead += int64(max(0, len(a.on.replicas)-len(dir.replicas)))
	}
	return lead >= a.Most*int64(len(dirs))
}
