// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

func withLargeSegments(partitions, replicas, days, bytes int64, settings ...string) plan.State {
	return topic(partitions, replicas, days*day, bytes, append(settings, fmt.Sprint("segment.bytes=", gib))...)
}

// namedSegment returns the size that the message of a plan gives for the active segments, or "".
func namedSegment(t *testing.T, f *fixture, settings storagelimit.Settings, planned storagelimit.Proposal) string {
	t.Helper()
	_, problems := f.plan(settings, planned)
	got, message := verdict(problems)
	if got != rejected && got != mayFill {
		t.Fatalf("got %q: %s", got, message)
	}

	_, rest, _ := strings.Cut(message, "needs up to ")
	size, _, _ := strings.Cut(rest, " for its active segment")
	return size
}

func TestSegments_AreNamedIfTheyAreHalfOfANewTopic(t *testing.T) {
	t.Parallel()
	budget := storagelimit.Settings{CapacityBytes: 10 * gib, LimitPercent: 85, Enforcement: storagelimit.Error}
	large := newFixture(3, 1000*gib)

	for name, test := range map[string]struct {
		cluster  *fixture
		settings storagelimit.Settings
		planned  plan.State
		rate     int64
		want     string
	}{
		"a tiny size limit": {newFixture(1, 3e9), measured, withLargeSegments(4, 1, 7, 1e6), 0, "1.0 GiB"},
		// A sixth of 10 KiB/s for the 604,800 seconds of segment.ms is 984.375 MiB.
		"a week's retention":     {large, budget, withLargeSegments(6, 3, 7, unlimited), 10240, "984.3 MiB"},
		"a longer retention":     {large, budget, withLargeSegments(6, 3, 8, unlimited), 10240, ""},
		"a limit of one segment": {large, budget, withLargeSegments(6, 3, 7, gib), 0, "1.0 GiB"},
		"a higher limit":         {large, budget, withLargeSegments(6, 3, 7, gib+1), 0, ""},
		"the fix lowers them":    {large, budget, withLargeSegments(6, 3, 7, 100*mib), 0, ""},
		"a flat reservation":     {large, budget, withLargeSegments(6, 3, 7, gib, "cleanup.policy=compact"), 1024, ""},
		"an existing topic": {
			newFixture(3, 1000*gib).idle("t", withLargeSegments(1, 3, 7, gib), mib), budget,
			withLargeSegments(6, 3, 7, gib), 0, "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := namedSegment(t, test.cluster, test.settings, change("t", test.planned, test.rate))
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

// The guides of the services list the settings that users can change.
func TestSegments_AreOnlyNamedWhereUsersCanChangeThem(t *testing.T) {
	t.Parallel()
	for want, platforms := range map[string][]platform.Platform{
		"1.0 GiB": {platform.Kafka, platform.EventStreams, platform.MSK, platform.ConfluentCloud},
		"":        {platform.MSKExpress, platform.MSKServerless, platform.ApsaraMQ, platform.ApsaraMQServerless},
	} {
		for _, p := range platforms {
			f, settings := newFixture(3, 1000*gib), reserved
			f.Platform = p
			if !p.HasSizeLimits {
				settings.Accounting = storagelimit.Measured
			}

			if got := namedSegment(t, f, settings, change("t", withLargeSegments(6, 3, 1, gib), 10240)); got != want {
				t.Errorf("%s: got %q, want %q", p.Title, got, want)
			}
		}
	}
}
