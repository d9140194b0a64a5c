// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

func overviewOf(f *fixture, settings storagelimit.Settings, changes ...storagelimit.Proposal) storagelimit.Overview {
	outcomes := map[string]storagelimit.Outcome{}
	for _, c := range changes {
		if last := len(c.States) - 1; last >= 0 {
			outcomes[c.Topic] = storagelimit.Outcome{State: &c.States[last], IsDeleted: c.Replaces}
		}
	}

	ledger, _ := f.plan(settings, changes...)
	return ledger.Overview(outcomes, storagelimit.NoDisks)
}

func TestOverview_AgreesWithTheVerdict(t *testing.T) {
	t.Parallel()
	for _, s := range scenarios() {
		o := overviewOf(s.cluster, s.settings, s.changes...)
		isExceeded := o.Standing == storagelimit.Exceeding
		topics := slices.Collect(maps.Values(o.Topics))
		isUnchecked := slices.ContainsFunc(topics, func(g storagelimit.TopicGrowth) bool {
			return g.Certainty == storagelimit.NotChecked
		})

		agrees, isDecided := map[string]bool{
			rejected: isExceeded, warned: isExceeded, aboveLimit: isExceeded, passes: !isExceeded,
			unknown: isUnchecked, unbounded: isUnchecked,
		}[s.want]
		if isDecided && !agrees {
			t.Errorf("%s: the verdict is %q, but the overview is %+v", s.name, s.want, o)
		}
	}
}

func TestOverview_CountsAddedReplicasOnEachDisk(t *testing.T) {
	t.Parallel()
	f := small().idle("a", timed(30), 10*mib)

	o := overviewOf(f, measured, change("a", topic(3, 3, 30*day, unlimited), 0))
	for _, disk := range o.Fills {
		if disk.Before != 10*mib || disk.After != 30*mib {
			t.Errorf("%+v", disk)
		}
	}
	if got := o.Topics["a"].Bytes; got != 60*mib || len(o.Fills) != 3 {
		t.Errorf("the topic grows by %d bytes on %d disks", got, len(o.Fills))
	}
}

// Whatever the verdict adds for a topic of unknown rate is also part of the size afterwards.
func TestOverview_CountsGuessesAfterwards(t *testing.T) {
	t.Parallel()
	cluster := func() *fixture { return newFixture(1, 1000*gib).idle("other", timed(30), 100*gib) }
	limited := func(bytes int64) plan.State { return topic(1, 1, 7*day, bytes) }
	unmeasured := measurement.Offsets{Failure: errors.New("no result")}

	for name, test := range map[string]struct {
		cluster *fixture
		planned plan.State
	}{
		"a new topic":         {cluster(), timed(7)},
		"with a size limit":   {cluster(), limited(2 * gib)},
		"an empty topic":      {cluster().with("t", timed(7), 0, 0), timed(14)},
		"a higher size limit": {cluster().with("t", limited(gib), gib, 0).offsets("t", unmeasured), limited(9 * gib)},
	} {
		o := overviewOf(test.cluster, measured, change("t", test.planned, 0))
		growth, disk := o.Topics["t"], o.Fills[0]
		if growth.Bytes <= 0 || disk.After != disk.Peak || disk.After-disk.Before < growth.Bytes {
			t.Errorf("%s: the topic has %+v, and the disk %+v", name, growth, disk)
		}
	}
}

// The overview is computed in the two seconds that Terraform gives a provider to exit.
func BenchmarkOverview_5000ChangedTopics(b *testing.B) {
	f, outcomes := newFixture(12, 1000*gib), map[string]storagelimit.Outcome{}
	for i := range 5000 {
		f.with(fmt.Sprint(i), topic(12, 3, 7*day, unlimited), mib, 7*day)
		outcomes[fmt.Sprint(i)] = storagelimit.Outcome{State: new(topic(12, 3, 8*day, unlimited))}
	}

	ledger, _ := f.plan(measured)
	for name, outcome := range outcomes {
		ledger.Prepare(name, outcome)
	}
	for b.Loop() {
		ledger.Overview(outcomes, storagelimit.NoDisks)
	}
}
