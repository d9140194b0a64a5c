// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"testing"
)

func TestIsHardlyWritten_WithFewerThan100Records(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		cluster cluster
		want    bool
	}{
		"99 records":          {cluster{partitions: []ages{latest(50), latest(49)}}, true},
		"100 records":         {cluster{partitions: []ages{latest(50), latest(50)}}, false},
		"99 deleted records":  {cluster{partitions: one(), deleted: 99}, true},
		"100 deleted records": {cluster{partitions: one(), deleted: 100}, false},
		"no timestamps":       {cluster{partitions: one(latest(99)), isUndated: true}, false},
	} {
		t.Run(name, func(t *testing.T) {
			if got := test.cluster.log().IsHardlyWritten(); got != test.want {
				t.Errorf("%t, want %t", got, test.want)
			}
		})
	}
}

func TestOldestAgeMs_SkipsAFewLateRecordsThatHaveExpired(t *testing.T) {
	t.Parallel()
	fewLate := one(burst(5, 30*24), daily(95))
	for name, test := range map[string]struct {
		partitions      []ages
		keptHours, want int64
	}{
		"5 of 100 are late":       {fewLate, 24, day},
		"6 of 100 are late":       {one(burst(6, 30*24), daily(94)), 24, 30 * day},
		"they have not expired":   {fewLate, 31 * 24, 30 * day},
		"they never expire":       {fewLate, -1, 30 * day},
		"a day late":              {one(ages{24 + 24}, daily(99)), 24, 2 * day},
		"over a day late":         {one(ages{24 + 25}, daily(99)), 24, day},
		"no record follows":       {one(ages{30 * 24}), 24, 30 * day},
		"a future record follows": {one(ages{30 * 24, yearAhead}, daily(98)), 24, 30 * day},
	} {
		t.Run(name, func(t *testing.T) {
			c := &cluster{partitions: test.partitions, settings: keeping(test.keptHours)}
			if got := c.log().OldestAgeMs(0); got != test.want {
				t.Errorf("%d ms, want %d", got, test.want)
			}
		})
	}
}
