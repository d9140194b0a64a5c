// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
)

// Growth is the difference between two peaks. "timed" and "far" are written at 1,000 B/s, "sized" is at its size limit,
// "unread" has no offsets, and "keys" is compacted. Segments have 1,000 bytes. At 1,000 B/s, a retention check and the
// deletion of the files let a partition grow by another 360,000.
func TestProjection_GrowthOfEveryKindOfChange(t *testing.T) {
	t.Parallel()
	const perDay = 86_400_000
	const compact, both = "cleanup.policy=compact", "cleanup.policy=compact,delete"
	tiered := []string{"remote.storage.enable=true", "local.retention.ms=3600000"}
	kept := func(partitions, replicas, ms, bytes int64, settings ...string) plan.State {
		return topic(partitions, replicas, ms, bytes, append(settings, "segment.bytes=1000")...)
	}
	const overhead = 361_000

	f := newFixture(4, 250_000_000_000).
		with("timed", kept(1, 2, day, -1), perDay, day).
		with("sized", kept(2, 1, -1, 2000), 3000, day).
		with("unread", kept(1, 2, hour, -1), hour, hour).
		with("both", kept(1, 1, day, -1, both), perDay, day).
		with("keys", kept(1, 1, day, -1, compact), 1000, day).
		with("far", kept(1, 2, 7*day, -1, tiered...), hour, day).
		offsets("far", measurement.Offsets{LocalStart: 2300, RemoteEnd: 2300, RecentAgeMs: day, End: 2400})
	delete(f.Offsets, "unread")
	delete(f.Offsets, "sized")
	const average = (2*perDay + 2*hour + 7000) / 6

	for name, test := range map[string]struct {
		topic          string
		after          plan.State
		declared, want int64
		warns          bool
	}{
		"shorter":                      {"timed", kept(1, 2, hour, -1), 0, 0, false},
		"a size limit":                 {"timed", kept(1, 2, day, 100), 0, 0, false},
		"fewer replicas":               {"timed", kept(1, 1, day, -1), 0, 0, false},
		"tiered on":                    {"timed", kept(1, 2, day, -1, tiered...), 0, 0, false},
		"more partitions":              {"timed", kept(10, 2, day, -1), 0, 2 * 9 * 1000, false},
		"longer":                       {"timed", kept(1, 2, 3*day, -1), 0, 2 * 2 * perDay, false},
		"longer, up to a size limit":   {"timed", kept(1, 2, 3*day, perDay+2000), 0, 2 * 2000, false},
		"longer, higher rate declared": {"timed", kept(1, 2, 3*day, -1), 2000, 2 * 4 * perDay, false},
		"forever is a year":            {"timed", kept(1, 2, -1, -1), 0, 2 * (365*perDay - overhead), false},
		"more replicas":                {"timed", kept(1, 3, day, -1), 0, perDay + overhead, false},
		"tiered off":                   {"far", kept(1, 2, 7*day, -1), 0, 2*7*perDay - 2*hour, false},
		"size limit raised":            {"sized", kept(2, 1, -1, 5000), 0, 2 * 3000, false},
		"size limit removed":           {"sized", kept(2, 1, -1, -1), 0, 0, true},
		"more partitions, size limit":  {"sized", kept(3, 1, -1, 2000), 0, 3000, false},
		"longer, rate unknown":         {"unread", kept(1, 2, day, -1), 0, 0, true},
		"forever, rate unknown":        {"unread", kept(1, 2, -1, -1), 0, 0, true},
		"rate unknown, a limit fits":   {"unread", kept(1, 2, day, perDay), 0, 0, false},
		"rate unknown, a huge limit":   {"unread", kept(1, 2, day, 1<<40), 0, 0, true},
		"more replicas, rate unknown":  {"unread", kept(1, 3, hour, -1), 0, hour, false},
		"compact to delete":            {"keys", kept(1, 1, day, -1), 0, 0, true},
		"compact to delete, declared":  {"keys", kept(1, 1, day, -1), 1000, perDay, false},
		"compact to both":              {"keys", kept(1, 1, day, -1, both), 0, 0, false},
		"both to delete":               {"both", kept(1, 1, day, -1), 0, 0, true},
		"delete to both":               {"timed", kept(1, 2, day, -1, both), 0, 0, false},
		"delete to compact":            {"timed", kept(1, 2, day, -1, compact), 0, 0, true},
		"compacted, more replicas":     {"keys", kept(1, 2, day, -1, compact), 0, 1000, false},
		"new, rate declared":           {"new", kept(1, 3, day, -1), 1000, 3 * (perDay + overhead), false},
		"new, declared, forever":       {"new", kept(1, 3, -1, -1), 100, 3 * 365 * perDay / 10, false},
		"new, declared, size limit":    {"new", kept(1, 3, day, 9000), 1000, 3 * (9000 + overhead), false},
		"new, like the others":         {"new", kept(1, 2, day, -1), 0, 2 * average, false},
		"new, forever":                 {"new", kept(1, 3, -1, -1), 0, 3 * average, true},
		"new, a small size limit":      {"new", kept(1, 3, day, 9000), 0, 3 * 10_000, false},
	} {
		t.Run(name, func(t *testing.T) {
			planned := change(test.topic, test.after, test.declared)
			ledger, problems := f.plan(measured, planned)

			if got := ledger.GrowthOf(test.topic).Bytes; got != test.want {
				t.Errorf("grows by %d, want %d", got, test.want)
			}
			if (len(problems) > 0) != test.warns {
				t.Errorf("%+v", problems)
			}
			if !planned.NeedsCheck(&f.Cluster) && (test.want > 0 || test.warns) {
				t.Error("the provider would not read the disks")
			}
		})
	}
}
