// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

func TestExcess_SaysIfCompactionIsNotCounted(t *testing.T) {
	t.Parallel()
	const both, sentence = "cleanup.policy=compact,delete", `The plan counts compacted topic "t" as if no key repeated.`
	raised := change("t", topic(3, 1, 31*day, unlimited, both), 850)
	lagging := topic(3, 1, day, unlimited, "cleanup.policy=compact", "min.compaction.lag.ms=2678400000")
	existing := func() *fixture { return small().with("t", topic(3, 1, day, unlimited, both), mib, day) }

	for name, test := range map[string]struct {
		cluster  *fixture
		settings storagelimit.Settings
		changes  []storagelimit.Proposal
		want     bool
	}{
		"on a disk":            {existing(), measured, []storagelimit.Proposal{raised}, true},
		"in a reserved budget": {existing(), reserved, []storagelimit.Proposal{raised}, true},
		"beside another topic": {existing(), measured, append(several("u", 1, timed(31), 999), raised), true},
		"uncompacted":          {small(), measured, several("t", 1, timed(31), 850), false},
		"by its reservation":   {small(), reserved, several("t", 1, topic(3, 1, 31*day, gib, both), 850), false},
		"by its backlog":       {small(), measured, several("t", 1, lagging, 850), false},
	} {
		t.Run(name, func(t *testing.T) {
			_, problems := test.cluster.plan(test.settings, test.changes...)
			got, message := verdict(problems)

			isRight := strings.Contains(message, sentence)
			if !test.want {
				isRight = !strings.Contains(message, "no key repeated")
			}
			if got != rejected || !isRight {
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
