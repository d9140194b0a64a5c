// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
)

// The topic has one partition on each of three disks, and gets a second. A full partition has a segment of 4 MiB
// beyond its retention.
func TestSettled_AddedPartitionsShareTheTraffic(t *testing.T) {
	t.Parallel()
	const both = "cleanup.policy=compact,delete"
	week := func(partitions int64, settings ...string) plan.State {
		return topic(partitions, 3, 7*day, unlimited, settings...)
	}
	steady := storing(week(1), 30*mib, 7)
	compacted := storing(week(1, both), 30*mib, 7)
	idle := newFixture(3, 1000*mib).idle("t0", week(1), 400*mib)
	loaded := newFixture(3, 1000*mib).written("t0", week(1), 5<<10, 5<<10, 405<<10, 5<<10, 5<<10, 5<<10, 5<<10)

	for _, test := range []struct {
		name                 string
		cluster              *fixture
		planned              plan.State
		declared, afterwards int64 // MiB a day, and MiB on each disk
	}{
		{"both partitions fill a size limit", steady, topic(2, 3, 14*day, 180*mib), 0, 2 * (180 + 4)},
		{"the traffic counts once", steady, week(2), 0, 7*30 + 2*4},
		{"so does a higher declared rate", steady, week(2), 60, 7*60 + 2*4},
		{"and that of a compacted topic", compacted, week(2, both), 30, 7*30 + 2*2},
		{"a low declared rate frees nothing", compacted, week(2, both), 1, 7 * 30},
		{"a bulk load stays", loaded, week(2), 0, 400 + 7*5 + 4},
		{"an idle topic keeps its size", idle, week(2), 0, 400},
	} {
		t.Run(test.name, func(t *testing.T) {
			o := overviewOf(test.cluster, measured, change("t0", test.planned, test.declared*mib/86_400))
			expectMiB(t, "afterwards", o.Fills[0].After, test.afterwards)
			if bytes := o.Topics["t0"].Bytes; bytes < 0 {
				t.Errorf("the report shows a saving of %d bytes", -bytes)
			}
		})
	}
}

// The topic has filled its size limit, so it is expected to fill the next one. Only its tombstones are not checked.
func TestSettled_GrowthThatIsPartlyCheckedCounts(t *testing.T) {
	t.Parallel()
	limited := func(mebibytes int64, tombstones string) plan.State {
		return topic(1, 3, 7*day, mebibytes*mib, "cleanup.policy=compact,delete", "delete.retention.ms="+tombstones)
	}
	f := newFixture(3, 1000*mib).with("t", limited(20, "86400000"), 24*mib, day)

	for _, test := range []struct {
		name              string
		limit, afterwards int64
	}{
		{"a higher size limit", 706, 706 + 4},
		{"a lower size limit", 8, 8 + 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			o := overviewOf(f, measured, change("t", limited(test.limit, "172800000"), 0))
			expectMiB(t, "afterwards", o.Fills[0].After, test.afterwards)
		})
	}
}

// The keys are not checked. The verdict leaves the reservation of 1 GiB for each replica to the next plan.
func TestSettled_UncheckedTopicShowsItsFirstReservation(t *testing.T) {
	t.Parallel()
	f := roomy().aged("t", timed(7), mib, 7*day)

	o := overviewOf(f, capacity(10*gib, 85), change("t", topic(3, 1, 7*day, unlimited, "cleanup.policy=compact"), 0))
	expectMiB(t, "the budget afterwards", o.Fills[0].After, 3*1024)
}
