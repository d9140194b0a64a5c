// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
)

// Growth is the difference between two projected sizes. "timed" and "far" are written at 1,000 B/s, "sized" is at its
// size limit, "young" has ten minutes of records, and "keys" is compacted. Segments have 10 bytes, of which 5 outlive
// time-based retention on average.
func TestProjection_GrowthOfEveryKindOfChange(t *testing.T) {
	t.Parallel()
	const perDay = 86_400_000
	const compact, both = "cleanup.policy=compact", "cleanup.policy=compact,delete"
	tiered := []string{"remote.storage.enable=true", "local.retention.ms=3600000"}
	kept := func(partitions, replicas, ms, bytes int64, settings ...string) plan.State {
		return topic(partitions, replicas, ms, bytes, append(settings, "segment.bytes=10")...)
	}

	f := newFixture(4, 250_000_000_000).
		with("timed", kept(1, 2, day, -1), perDay, day).
		with("sized", kept(2, 1, -1, 290), 300, day).
		with("young", kept(1, 2, hour, -1), hour, hour/6).
		with("both", kept(1, 1, day, -1, both), perDay, day).
		with("keys", kept(1, 1, day, -1, compact), 1000, day).
		with("far", kept(1, 2, 7*day, -1, tiered...), hour, day)
	f.Offsets["far"] = []measurement.Offsets{{LocalStart: 2300, RemoteEnd: 2300, RecentAgeMs: day, End: 2400}}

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
		"more partitions":              {"timed", kept(9, 2, day, -1), 0, 0, false},
		"longer":                       {"timed", kept(1, 2, 3*day, -1), 0, 2 * 2 * perDay, false},
		"longer, up to a size limit":   {"timed", kept(1, 2, 3*day, perDay+20), 0, 50, false},
		"longer, higher rate declared": {"timed", kept(1, 2, 3*day, -1), 2000, 2 * 4 * perDay, false},
		"forever is a year":            {"timed", kept(1, 2, -1, -1), 0, 2*365*perDay - 10, false},
		"more replicas":                {"timed", kept(1, 3, day, -1), 0, perDay + 5, false},
		"tiered off":                   {"far", kept(1, 2, 7*day, -1), 0, 2*7*perDay - 2*hour, false},
		"size limit raised":            {"sized", kept(2, 1, -1, 590), 0, 600, false},
		"size limit removed, slow":     {"sized", kept(2, 1, hour, -1), 0, 3010, false},
		"more partitions, size limit":  {"sized", kept(3, 1, -1, 290), 0, 300, false},
		"longer, rate unknown":         {"young", kept(1, 2, day, -1), 0, 0, true},
		"forever, rate unknown":        {"young", kept(1, 2, -1, -1), 0, 0, true},
		"rate unknown, a limit fits":   {"young", kept(1, 2, day, perDay), 0, 0, false},
		"more replicas, rate unknown":  {"young", kept(1, 3, hour, -1), 0, hour, false},
		"compact to delete":            {"keys", kept(1, 1, day, -1), 0, 0, true},
		"compact to delete, declared":  {"keys", kept(1, 1, day, -1), 1000, perDay - 1000 + 5, false},
		"compact to both":              {"keys", kept(1, 1, day, -1, both), 0, 0, false},
		"both to delete":               {"both", kept(1, 1, day, -1), 0, 0, true},
		"delete to both":               {"timed", kept(1, 2, day, -1, both), 0, 0, false},
		"delete to compact":            {"timed", kept(1, 2, day, -1, compact), 0, 0, true},
		"compacted, more replicas":     {"keys", kept(1, 2, day, -1, compact), 0, 1000, false},
		"new, rate declared":           {"new", kept(1, 3, day, -1), 1000, 3*perDay + 15, false},
		"new, declared, forever":       {"new", kept(1, 3, -1, -1), 100, 3 * 365 * perDay / 10, false},
		"new, declared, absurd rate":   {"new", kept(1, 3, day, 90), 1 << 62, 300, false},
		"new, declared, size limit":    {"new", kept(1, 3, day, 90), 1000, 300, false},
		"new, like the others":         {"new", kept(7, 2, day, -1), 0, 2 * perDay, false},
		"new, like the others, tiered": {"new", kept(7, 2, day, -1, tiered...), 0, 2 * hour, false},
		"new, 1 % of the disks":        {"new", kept(1, 3, 300*day, -1), 0, 10_000_000_000, false},
		"new, forever":                 {"new", kept(1, 3, -1, -1), 0, 10_000_000_000, true},
	} {
		planned := change(test.topic, test.after, test.declared)
		ledger, problems := f.plan(measured, planned)

		if got := ledger.GrowthOf(test.topic).Bytes; got != test.want {
			t.Errorf("%s: grows by %d, want %d", name, got, test.want)
		}
		if (len(problems) > 0) != test.warns {
			t.Errorf("%s: %+v", name, problems)
		}
		if !planned.NeedsCheck(&f.Cluster) && (test.want > 0 || test.warns) {
			t.Errorf("%s: the provider would not read the disks", name)
		}
	}
}
