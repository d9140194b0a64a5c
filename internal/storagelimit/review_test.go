// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// review plans reservations in GiB beside "live", which reserves 100 GiB. 0 is no size limit.
func review(settings storagelimit.Settings, planned map[string]int64) storagelimit.Review {
	live := map[string]plan.State{"live": reserving(100 * gib)}
	if _, ok := planned["free"]; ok {
		live["free"] = reserving(0)
	}

	var changes []storagelimit.Proposal
	for name, gibibytes := range planned {
		changes = append(changes, change(name, reserving(gibibytes*gib), 0))
	}
	ledger, problems := eventStreams(live).plan(settings, changes...)
	return storagelimit.NewReview(ledger, nil, problem.HasError(problems))
}

func TestReview_Summary(t *testing.T) {
	t.Parallel()
	for want, planned := range map[string]map[string]int64{
		"100.0 GiB after this plan, limit 180.0 GiB, 80.0 GiB left":         nil,
		"180.0 GiB after this plan, limit 180.0 GiB, 0 B left":              {"new": 80},
		"150.0 GiB after this plan, limit 180.0 GiB, 30.0 GiB left":         {"free": 50},
		"181.0 GiB after this plan, over the limit of 180.0 GiB by 1.0 GiB": {"new": 81},
		"60.0 GiB after this plan (up to 120.0 GiB during apply), limit 180.0 GiB, 60.0 GiB left": {
			"live": 40, "new": 20,
		},
		"90.0 GiB after this plan (up to 150.0 GiB during apply), limit 180.0 GiB, 30.0 GiB left": {
			"live": 40, "free": 50,
		},
	} {
		t.Run(want, func(t *testing.T) {
			if got := review(capacity(200*gib, 90), planned).Summary(); got != "100.0 GiB reserved, "+want {
				t.Errorf("%s, want %s", got, want)
			}
		})
	}

	const want = "100.0 GiB reserved, 100.0 GiB after this plan, no limit; " +
		"not counted: 1 topic without a size limit; 2 of 9 partitions"
	if got := review(storagelimit.Settings{MaxPartitions: 9}, map[string]int64{"new": 0}).Summary(); got != want {
		t.Error(got)
	}
}

// One disk is much fuller than the others.
func TestReview_HeadroomIsAnEvenlySpreadTopicThatPasses(t *testing.T) {
	t.Parallel()
	f := small().with("old", timed(21), 10*mib, 3*day).placed("hot", sized(1, 1, 126), 130*mib, 0)
	for _, settings := range []storagelimit.Settings{reserved, measured} {
		ledger, _ := f.plan(settings)
		review := storagelimit.NewReview(ledger, nil, false)
		if !strings.Contains(review.Summary(), "left until broker 0 reaches its limit") {
			t.Error(review.Summary())
		}

		// At this rate, the topic fills its size limit, and a retention check adds less than 100 KiB.
		for bytes, want := range map[int64]string{-100 << 10: passes, 100 << 10: rejected} {
			full := topic(3, 1, 30*day, review.Headroom/3+bytes-4*mib)
			_, problems := f.plan(settings, change("new", full, 600))
			if got, detail := verdict(problems); got != want {
				t.Errorf("%d bytes beyond %d: %q %s", bytes, review.Headroom, got, detail)
			}
		}
	}
}

func TestReview_UnreservedBytesAloneDoNotExceedTheLimit(t *testing.T) {
	t.Parallel()
	ledger, _ := small().idle("old", timed(7), 270*mib).plan(reserved)

	if r := storagelimit.NewReview(ledger, nil, false); r.Exceeded || r.Headroom != 0 {
		t.Errorf("exceeded: %t, headroom: %d; want false and 0", r.Exceeded, r.Headroom)
	}
}
