// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

func (f *fixture) on(p platform.Platform) *fixture {
	f.Platform, f.NewTopic.Settings = p, p.Defaults
	return f
}

// inherits has the defaults of a platform, and one replica.
func inherits(p platform.Platform, partitions int64, settings topicconfig.Settings) plan.State {
	return plan.State{
		Partitions: partitions, ReplicationFactor: 1, Overrides: settings, Settings: settings.Over(p.Defaults),
	}
}

func serviceScenarios() []scenario {
	const gb = 1_000_000_000

	instance := func(usedPercent int64) *fixture {
		return newFixture(3, 100*gb).on(platform.ApsaraMQ).idle("old", timed(3), usedPercent*gb)
	}
	cloud := func(partitions, rate int64) []storagelimit.Proposal {
		return []storagelimit.Proposal{change("new", inherits(platform.ApsaraMQ, partitions, nil), rate)}
	}

	bought := measured
	bought.CapacityBytes = 300 * gb
	small := measured
	small.CapacityBytes = 100 * gb
	widened := []storagelimit.Proposal{change("old", inherits(platform.ApsaraMQ, 300, nil), 0)}
	lenient := measured
	lenient.LimitPercent = 95
	cautious := measured
	cautious.LimitPercent = 70

	serverless := instance(92).on(platform.ApsaraMQServerless)
	const deletes = "deletes unexpired records once a disk reaches 85% (cloud storage) or 83% (local storage)"
	return []scenario{
		// 300 active segments reach 1 GiB each, although three days of traffic are only 7.8 GB.
		{"ApsaraMQ keeps active segments", instance(0), bought, cloud(300, 30_000), rejected, "set partitions = "},
		{"ApsaraMQ may keep a segment without a rate", instance(0), small, cloud(300, 0), mayFill, "300 partitions"},
		{"ApsaraMQ with few partitions and no rate", instance(0), small, cloud(12, 0), passes, ""},
		{"ApsaraMQ may keep the segments of added partitions", instance(0), small, widened, mayFill, "300 partitions"},
		{
			"ApsaraMQ Serverless rolls segments", instance(0).on(platform.ApsaraMQServerless), small, cloud(300, 0),
			passes, "",
		},
		{"ApsaraMQ with few partitions", instance(0), bought, cloud(3, 30_000), passes, ""},
		{"ApsaraMQ has no exception for small plans", instance(92), bought, cloud(3, 1), rejected, deletes},
		{"ApsaraMQ deletes below a high limit", instance(88), lenient, cloud(3, 1), mayFill, deletes},
		{"ApsaraMQ Serverless has no thresholds", serverless, bought, cloud(3, 1), aboveLimit, ""},
		// Three days are 65% of the disks, and four are 86%. From 75%, the service no longer waits for 04:00.
		{"ApsaraMQ cleans up sooner when full", instance(0), measured, cloud(3, 750_000), passes, ""},
		{"ApsaraMQ cleans up daily", instance(0), cautious, cloud(3, 750_000), rejected, "add storage"},
	}
}

// A new service is one value. This one sells usable storage, of which it allows half, reserves 5 GiB for a compacted
// partition, and ignores indexes.
func TestCheck_MadeUpPlatform(t *testing.T) {
	t.Parallel()
	madeUp := platform.Platform{
		Name: "made_up", Title: "Made-up Streams",
		Defaults:    topicconfig.KafkaDefaults(),
		Reservation: reservation.Rule{CompactedBytes: 5 * gib}, LimitPercent: 50, HasSizeLimits: true,
	}
	settings := storagelimit.Settings{
		CapacityBytes: 20 * gib, LimitPercent: madeUp.LimitPercent, Enforcement: storagelimit.Error,
	}

	for _, test := range []struct {
		partitions int64
		settings   topicconfig.Settings
		want, text string
	}{
		{2, topicconfig.Settings{"cleanup.policy": "compact"}, passes, ""},
		{3, topicconfig.Settings{"cleanup.policy": "compact"}, rejected, "reserves 5.0 GiB for each partition."},
		{5, topicconfig.Settings{"retention.bytes": fmt.Sprint(gib)}, passes, ""},
		{5, topicconfig.Settings{"retention.bytes": fmt.Sprint(gib + 1)}, rejected, "partitions = 4"},
	} {
		t.Run(fmt.Sprintf("%d partitions with %v", test.partitions, test.settings), func(t *testing.T) {
			state := inherits(madeUp, test.partitions, test.settings)
			state.ReplicationFactor = 3

			_, problems := small().on(madeUp).plan(settings, change("new", state, 0))
			if got, detail := verdict(problems); got != test.want || !strings.Contains(detail, test.text) {
				t.Errorf("%+v: %s\n%s", test, got, detail)
			}
		})
	}
}

// Whatever room is left, a suggestion only names what the service accepts.
func TestSuggestions_StayWithinTheServicesRules(t *testing.T) {
	t.Parallel()
	suggested := regexp.MustCompile(`"([a-z.]+)"(?: = "(\d+)")?`)
	services := []platform.Platform{
		platform.EventStreams, platform.MSKExpress, platform.MSKServerless, platform.ApsaraMQ,
		platform.ApsaraMQServerless,
	}

	for _, p := range services {
		for capacity := 64 * mib; capacity < 64*gib; capacity += capacity / 16 {
			settings, own := reserved, topicconfig.Settings{"retention.bytes": fmt.Sprint(100 * gib)}
			if !p.HasSizeLimits {
				settings, own = measured, nil
			}
			settings.CapacityBytes = capacity

			_, problems := newFixture(1, capacity).on(p).plan(settings, change("N", inherits(p, 1, own), 300_000))
			_, detail := verdict(problems)
			for _, match := range suggested.FindAllStringSubmatch(detail, -1) {
				key, value := match[1], match[2]
				isTooSmall := key == "retention.bytes" && len(value) < len("10000001") && value != ""
				isRejected := !p.Topics.Allows(key) || value != "" && p.Topics.Check(key, value) != nil
				if isRejected || !p.StorageOf(nil, 0).IsConfigurable || isTooSmall && p.Topics.LeastSuggested != nil {
					t.Fatalf("%s: %s", p.Title, detail)
				}
			}
		}
	}
}

// The limit is 170 GiB, and the instance keeps records for three days. 1 MB/s are 80 GiB a day, and each partition with
// cloud storage adds a segment of 1 GiB.
func TestCheck_IgnoredSettingsFreeNothing(t *testing.T) {
	t.Parallel()
	type settings = topicconfig.Settings
	oneDay, fiveDays := settings{"retention.ms": "86400000"}, settings{"retention.ms": "432000000"}
	smallSegments, budget := settings{"segment.bytes": "1048576"}, measured
	budget.CapacityBytes = 200 * gib

	for name, test := range map[string]struct {
		platform          platform.Platform
		reported, planned settings // reported is nil for a new topic
		partitions, rate  int64
		want              string
	}{
		"a shorter retention":       {platform.ApsaraMQ, nil, oneDay, 12, 1e6, rejected},
		"the instance's retention":  {platform.ApsaraMQ, nil, nil, 12, 5e5, passes},
		"a longer retention":        {platform.ApsaraMQ, nil, fiveDays, 12, 5e5, rejected},
		"no retention":              {platform.ApsaraMQ, nil, settings{"retention.ms": "-1"}, 12, 5e5, rejected},
		"small segments":            {platform.ApsaraMQ, nil, smallSegments, 300, 3e4, rejected},
		"one lower and one higher":  {platform.ApsaraMQ, nil, smallSegments.Over(fiveDays), 90, 25e4, rejected},
		"a reported retention":      {platform.ApsaraMQ, oneDay, nil, 12, 1e6, passes},
		"reported segments":         {platform.ApsaraMQ, smallSegments, nil, 300, 3e4, passes},
		"segments of an old topic":  {platform.ApsaraMQ, oneDay, smallSegments, 300, 3e4, rejected},
		"storage that has settings": {platform.ApsaraMQServerless, nil, oneDay, 12, 1e6, passes},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(3, 1024*gib).on(test.platform)
			state := inherits(test.platform, 3, test.reported)
			if test.reported != nil {
				state.MaxReplicas = 1
				state = f.idle("t", state, 0).Topics["t"]
			}

			state = f.With(state, topicconfig.Alteration{Set: test.planned})
			state.Partitions = test.partitions
			_, problems := f.plan(budget, change("t", state, test.rate))
			if got, detail := verdict(problems); got != test.want || strings.Contains(detail, `" = "`) {
				t.Errorf("%q\n%s", got, detail)
			}
		})
	}
}

func TestAdvice_NamesNoIgnoredSetting(t *testing.T) {
	t.Parallel()
	lenient := measured
	lenient.LimitPercent = 95

	full := newFixture(3, 100*gib).on(platform.ApsaraMQ).idle("old", timed(3), 88*gib)
	_, problems := full.plan(lenient, change("new", inherits(platform.ApsaraMQ, 3, nil), 1))
	ledger, _ := full.offsets("old", measurement.Offsets{Failure: traffic.ErrFutureTimestamp}).plan(lenient)

	for _, advice := range []string{problems[0].Detail, ledger.Gaps()[0].Fix} {
		if strings.Contains(advice, "retention") || strings.Contains(advice, "size limit") {
			t.Error(advice)
		}
	}
}
