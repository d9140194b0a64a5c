// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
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
				"that limit, so choose more than the largest partition has to keep.",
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
