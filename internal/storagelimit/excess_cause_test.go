// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// A month at 850 B/s is 2.1 GiB, and the limit is 765 MiB.
func TestExcess_SaysIfCompactionIsNotCounted(t *testing.T) {
	t.Parallel()
	const both, one = "cleanup.policy=compact,delete", `compacted topic "t0"`
	month := topic(3, 1, 31*day, unlimited, both)
	lagging := topic(3, 1, day, unlimited, "cleanup.policy=compact", "min.compaction.lag.ms=2678400000")
	existing := func() *fixture { return small().with("t0", topic(3, 1, day, unlimited, both), mib, day) }
	beside := func(own, other int64) []storagelimit.Proposal {
		return append(several("u", 1, timed(31), other), several("t", 1, month, own)...)
	}

	for name, test := range map[string]struct {
		cluster  *fixture
		settings storagelimit.Settings
		changes  []storagelimit.Proposal
		want     string
	}{
		"on a disk":             {existing(), measured, several("t", 1, month, 850), one},
		"in a reserved budget":  {existing(), reserved, several("t", 1, month, 850), one},
		"several topics":        {small(), measured, several("t", 9, month, 850), "9 compacted topics"},
		"beside a small topic":  {existing(), measured, beside(850, 10), one},
		"beside the real cause": {existing(), measured, beside(10, 850), ""},
		"uncompacted":           {small(), measured, several("t", 1, timed(31), 850), ""},
		"by its reservation":    {small(), reserved, several("t", 1, topic(3, 1, 31*day, gib, both), 850), ""},
		"by its backlog":        {small(), measured, several("t", 1, lagging, 850), ""},
	} {
		t.Run(name, func(t *testing.T) {
			_, problems := test.cluster.plan(test.settings, test.changes...)
			got, message := verdict(problems)

			_, rest, _ := strings.Cut(message, "The plan counts ")
			if counted, _, _ := strings.Cut(rest, " as if no key repeated."); got != rejected || counted != test.want {
				t.Errorf("%s\n%s", got, message)
			}
		})
	}
}

// A partition reserves its size limit and a segment of 4 MiB.
func TestExcess_SaysWhatAnExistingTopicNeedsMore(t *testing.T) {
	t.Parallel()
	for want, cluster := range map[string]*fixture{
		`Topic "t" needs 904.0 MiB, but`:      newFixture(3, 9*gib),
		`Topic "t" needs 600.0 MiB more, but`: newFixture(3, 9*gib).idle("t", sized(1, 1, 300), mib),
	} {
		_, problems := cluster.plan(reserved, change("t", sized(1, 1, 900), 0))
		if _, message := verdict(problems); !strings.HasPrefix(message, want) {
			t.Errorf("want %q:\n%s", want, message)
		}
	}
}
