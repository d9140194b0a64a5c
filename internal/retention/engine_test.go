// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
)

// The partition gets 1 KiB/s. Brokers check the retention every five minutes.
func TestForecast_WhenTheFirstSegmentRollsAndIsDeleted(t *testing.T) {
	t.Parallel()
	type window = retention.Window
	oneDay := rules(t, "retention.ms", "86400000")
	expiry := window{Earliest: 25 * hour, Latest: 25*hour + 5*minute}
	localStorage := platform.ApsaraMQ.StorageOf(nil, 3).Cleanup

	for _, test := range []struct {
		name            string
		scenario        retention.Scenario
		rolled, deleted window
	}{
		{
			"jitter takes up to an hour off segment.ms",
			retention.Scenario{Rules: rules(t, "segment.ms", "86400000", "segment.jitter.ms", "3600000")},
			window{Earliest: 23 * hour, Latest: day},
			window{Earliest: 8*day - hour, Latest: 8*day + 5*minute},
		},
		{"the retention check rolls an idle segment", retention.Scenario{Rules: oneDay, Stop: hour}, expiry, expiry},
		{
			"it also expires on a full disk of ApsaraMQ",
			retention.Scenario{Rules: oneDay, Stop: hour, Cleanup: localStorage, DiskUsedPercent: 85},
			expiry, expiry,
		},
		{
			"ApsaraMQ has no local retention", retention.Scenario{
				Rules: tiered(t, "retention.ms", "86400000", "local.retention.ms", "1"),
				Stop:  hour, Cleanup: localStorage,
			}, expiry, expiry,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.scenario.BytesPerSecond = kib
			when := retention.Forecast(test.scenario).Segments[0].When
			if when[retention.Rolled] != test.rolled || when[retention.DeletedLocally] != test.deleted {
				t.Errorf("rolled %+v, deleted %+v", when[retention.Rolled], when[retention.DeletedLocally])
			}
		})
	}
}

// A load of 90 MiB is a day old, and 10 MiB follow each day. A week and a segment of those are 74 MiB.
func TestProject_SizeLimitAlsoDeletesABulkLoad(t *testing.T) {
	t.Parallel()
	for limit, want := range map[string]int64{"-1": 90 + 74, "125829120": 120 + 4} {
		s := retention.Scenario{Rules: rules(t, "retention.bytes", limit, "segment.bytes", "4194304")}
		got := s.Project(retention.Log{BytesPerDay: 10 * mib, StoredBytes: 100 * mib, OldestAgeMs: day})
		if got.Peak/mib != want {
			t.Errorf("retention.bytes = %s: %d MiB, want %d", limit, got.Peak/mib, want)
		}
	}
}
