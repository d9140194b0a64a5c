// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// The replica stores 300 bytes from three days, and gets 100 a day. Times lie half a day after each midnight.
func TestReplicaForecast_GainsAndLosesWholeSegments(t *testing.T) {
	t.Parallel()
	const day, twoDays = "86400000", "172800000"
	for name, test := range map[string]struct {
		settings topicconfig.Settings
		perDay   int64
		hold     retention.Hold
		want     [4]int64
	}{
		"nothing expires": {
			topicconfig.Settings{"retention.ms": "-1"}, 100, retention.Hold{}, [4]int64{50, 150, 250, 350},
		},
		"daily segments": {
			topicconfig.Settings{"retention.ms": "259200000", "segment.ms": day},
			100,
			retention.Hold{},
			[4]int64{50, 50, 50, 50},
		},
		"segments of two days": {
			topicconfig.Settings{"retention.ms": twoDays, "segment.ms": twoDays},
			100,
			retention.Hold{},
			[4]int64{50, -50, 50, -50},
		},
		"a size limit": {
			topicconfig.Settings{"retention.bytes": "400", "segment.bytes": "100"},
			100,
			retention.Hold{},
			[4]int64{50, 150, 150, 150},
		},
		"the writes have ended": {
			topicconfig.Settings{"retention.ms": twoDays, "segment.ms": day},
			0,
			retention.Hold{},
			[4]int64{-100, -200, -300, -300},
		},
		"a record is dated tomorrow": {
			topicconfig.Settings{"retention.ms": day, "segment.ms": day},
			100,
			retention.Hold{Position: 100, UntilMs: units.DayMs},
			[4]int64{50, 150, -50, -50}, // the first segment is overdue, so its deletion does not count
		},
		"retention has stopped": {
			topicconfig.Settings{"retention.ms": day, "retention.bytes": "1"},
			100,
			retention.Hold{IsTotal: true},
			[4]int64{50, 150, 250, 350},
		},
	} {
		rules, err := retention.ReadRules(test.settings)
		if err != nil {
			t.Fatal(err)
		}

		past := []retention.Period{{Ms: 3 * units.DayMs, Bytes: 300}}
		forecast := retention.Scenario{Rules: rules}.ForecastReplica(past, test.perDay, test.hold)

		var got [4]int64
		for days := range got {
			got[days] = forecast.GrowthBy(int64(days)*units.DayMs + 12*units.HourMs)
		}
		if got != test.want {
			t.Errorf("%s: %v, want %v", name, got, test.want)
		}
	}
}
