// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// Each partition got 20 MiB in its first two hours. A few such days would fill its disk of 300 MiB.
func TestWorstCase_AsksForAFirstSizeLimitInAnEarlierApply(t *testing.T) {
	t.Parallel()
	const earlier = " in an earlier apply, without the topic's other changes."
	capped := func(days int64) plan.State { return topic(3, 1, days*day, 10*gib) }

	for name, test := range map[string]struct {
		before, after plan.State
		platform      platform.Platform
		want          string
	}{
		"no size limit": {
			timed(3), timed(4), platform.Kafka, "(retention.bytes)" + earlier + " Kafka deletes the records beyond " +
				"that limit, so set it just above what the largest partition needs.",
		},
		"a tiered topic":        {tieredFor(3), tieredFor(4), platform.Kafka, "(local.retention.bytes)" + earlier},
		"tiering only begins":   {timed(3), tieredFor(4), platform.Kafka, "retention or set a size limit."},
		"a size limit":          {capped(3), capped(4), platform.Kafka, "retention or a lower size limit."},
		"an ignored size limit": {timed(3), timed(4), platform.ApsaraMQServerless, "choose a shorter retention."},
	} {
		t.Run(name, func(t *testing.T) {
			f := small().with("t", test.before, 20*mib, 2*hour)
			f.Platform = test.platform

			_, problems := f.plan(measured, change("t", test.after, 0))
			_, message := verdict(problems)
			expectLineEnd(t, message, test.want)
		})
	}
}

// Two size limits of 130 MiB fit a disk of 300 MiB. With their segments, they reserve 804 MiB, where 765 are allowed.
func TestWorstCase_OnlyKeepsPlannedSizeLimitsThatFitTogether(t *testing.T) {
	t.Parallel()
	limited := topic(3, 1, 4*day, 130*mib)

	for want, settings := range map[string]storagelimit.Settings{"the planned": measured, "a lower": reserved} {
		f := small()
		for _, name := range []string{"a", "b"} {
			f.with(name, timed(3), 90*mib, 0).offsets(name, measurement.Offsets{
				End: 90, RecentAgeMs: 3 * day, OldestAgeMs: 3 * day, Days: []int64{80, 5, 5, 0, 0, 0, 0},
			})
		}

		other := change("new", sized(1, 1, 5), 1)
		_, problems := f.plan(settings, change("a", limited, 0), change("b", limited, 0), other)
		if got := fmt.Sprint(problems); !strings.Contains(got, "or set "+want+" size limit") {
			t.Errorf("want %s size limit: %s", want, got)
		}
	}
}
