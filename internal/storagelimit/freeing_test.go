// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// Deleting "gone" makes enough room for "new". Each partition of "t" stores 14 MiB from seven days.
func TestFreeing_OnlyNamesTopicsThatThenCountLess(t *testing.T) {
	t.Parallel()
	const tiers, compacts = "remote.storage.enable=true", "cleanup.policy=compact,delete"
	keeping := func(days, mebibytes int64, settings ...string) plan.State {
		return topic(3, 1, days*day, mebibytes*mib, settings...)
	}

	budget := measured
	budget.CapacityBytes = 900 * mib
	limits := map[string]struct {
		settings  storagelimit.Settings
		diskBytes int64
	}{
		"reserved": {reserved, 100 * gib}, "measured": {budget, 100 * gib}, "disks": {measured, 300 * mib},
		"partitions": {storagelimit.Settings{MaxPartitions: 6, Enforcement: storagelimit.Error}, gib},
		"replicas":   {storagelimit.Settings{MaxReplicasPerBroker: 2, Enforcement: storagelimit.Error}, gib},
	}

	for name, test := range map[string]struct {
		before, after plan.State
		frees         string // the names of the limits
	}{
		"a shorter retention":           {keeping(7, 40), keeping(1, 40), "measured disks"},
		"the same without a size limit": {timed(7), timed(1), "reserved measured disks"},
		"a size limit that stays empty": {keeping(7, 40), keeping(7, 30), "reserved"},
		"a size limit that deletes":     {keeping(7, 40), keeping(7, 4), "reserved measured disks"},
		"a shorter local retention": {
			keeping(7, 40, tiers), keeping(7, 40, tiers, "local.retention.ms=86400000"), "measured disks",
		},
		"a compacted topic's retention": {keeping(7, 40, compacts), keeping(1, 40, compacts), ""},
		"a compacted topic's limit":     {keeping(7, 40, compacts), keeping(7, 4, compacts), "reserved measured disks"},
	} {
		for kind, limit := range limits {
			f := newFixture(3, limit.diskBytes).aged("t", test.before, 2*mib, 7*day)
			f.idle("gone", keeping(7, 150), 150*mib)

			_, problems := f.plan(limit.settings, storagelimit.Proposal{Topic: "gone", Deletes: true},
				change("t", test.after, 0), change("new", keeping(7, 150), 10_000))
			_, message := verdict(problems)

			want := `This plan also deletes topic "gone", but`
			if strings.Contains(test.frees, kind) {
				want = `This plan also deletes topic "gone", and shrinks topic "t", but`
			}
			if !strings.Contains(message, want) {
				t.Errorf("%s, %s: want %q in:\n%s", name, kind, want, message)
			}
		}
	}
}

// "t" is at its size limit, so it counts minutes of traffic beyond its reservation on the disks.
func TestFreeing_OmitsTheRetentionOfAFullReservation(t *testing.T) {
	t.Parallel()
	for _, budgetPercent := range []int64{85, 100} {
		f := small().aged("t", sized(3, 1, 40), 6*mib, 7*day).idle("gone", sized(3, 1, 150), 150*mib)
		settings := reserved
		settings.LimitPercent, settings.DiskLimitPercent = budgetPercent, 85

		_, problems := f.plan(settings, storagelimit.Proposal{Topic: "gone", Deletes: true},
			change("t", topic(3, 1, day, 40*mib), 0), change("new", sized(3, 1, 80), 0))
		if _, message := verdict(problems); !strings.Contains(message, `also deletes topic "gone", but`) {
			t.Error(message)
		}
	}
}
