// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// Each partition gets 1,000 B/s, which is 86.4 MB a day and 29.4 GiB a year.
func TestOverview_SaysWhichTopicsOutgrowTheHorizon(t *testing.T) {
	t.Parallel()
	const declared, perDay, year = 3000, 86_400_000, 365 * day

	kept := func(ms, bytes int64, settings ...string) plan.State { return topic(3, 1, ms, bytes, settings...) }
	forever := func(settings ...string) plan.State { return kept(unlimited, unlimited, settings...) }
	empty := func() *fixture { return newFixture(3, 1000*gib) }
	aged := func(state plan.State, ageMs int64) *fixture { return empty().aged("t", state, perDay, ageMs) }
	create := func(state plan.State) storagelimit.Proposal { return change("t", state, declared) }
	update := func(state plan.State) storagelimit.Proposal { return change("t", state, 0) }

	replace := update(kept(500*day, unlimited))
	replace.Replaces = true

	const tiered = "remote.storage.enable=true"
	for name, test := range map[string]struct {
		cluster *fixture
		change  storagelimit.Proposal
		want    bool
	}{
		"forever":                  {empty(), create(forever()), true},
		"ten years":                {empty(), create(kept(10*year, unlimited)), true},
		"a year and a day":         {empty(), create(kept(year+day, unlimited)), true},
		"a year":                   {empty(), create(kept(year, unlimited)), false},
		"a distant size limit":     {empty(), create(kept(unlimited, 30*gib)), true},
		"a size limit in the year": {empty(), create(kept(unlimited, 29*gib)), false},
		"no rate":                  {empty(), change("t", forever(), 0), false},
		"compacted":                {empty(), create(forever("cleanup.policy=compact")), false},
		"only in the remote tier":  {empty(), create(forever(tiered, "local.retention.ms=86400000")), false},
		"a local size limit":       {empty(), create(forever(tiered, "local.retention.bytes=1073741824")), false},
		"in both tiers":            {empty(), create(forever(tiered)), true},

		"raised to forever":          {aged(timed(30), 30*day), update(forever()), true},
		"raised beyond the horizon":  {aged(timed(800), 30*day), update(timed(3650)), true},
		"raised, and reached":        {aged(timed(300), 300*day), update(timed(500)), false},
		"its stored bytes count":     {aged(timed(300), 300*day), update(kept(unlimited, 50*gib)), false},
		"more replicas":              {aged(forever(), 30*day), update(topic(3, 2, unlimited, unlimited)), true},
		"more partitions, reached":   {aged(timed(500), 300*day), update(topic(6, 1, 500*day, unlimited)), false},
		"lowered":                    {aged(forever(), 30*day), update(timed(3650)), false},
		"another setting":            {aged(forever(), 30*day), update(forever("flush.ms=1")), false},
		"idle":                       {empty().idle("t", timed(30), gib), update(forever()), false},
		"replaced, so it starts new": {aged(timed(500), 300*day), replace, true},
	} {
		t.Run(name, func(t *testing.T) {
			if got := overviewOf(test.cluster, measured, test.change).Topics["t"]; got.OutgrowsHorizon != test.want {
				t.Errorf("%+v", got)
			}
		})
	}

	budget := reserved
	budget.CapacityBytes = 3000 * gib
	if got := overviewOf(empty(), budget, create(kept(unlimited, 30*gib))).Topics["t"]; got.OutgrowsHorizon {
		t.Errorf("a reservation counts in full, but the topic has %+v", got)
	}
}
