// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// Unless the case says otherwise, the first partition gets 10 records an hour, and keeps a day.
func TestForecasts_GrowByWhatIsWrittenAndNotDeleted(t *testing.T) {
	t.Parallel()
	expect := func(name string, hours, want int64, c cluster) {
		t.Run(name, func(t *testing.T) {
			c.settings = c.settings.Over(keeping(24)).Over(topicconfig.Settings{"segment.bytes": "1"})
			// One more record arrives in the six minutes that Kafka takes to delete a segment.
			if got := c.log().Forecasts(c.rates())[0].GrowthBy(hours * hour); got < want || got > want+1 {
				t.Errorf("it grows by %d in %d hours, want %d", got, hours, want)
			}
		})
	}

	full := latest(240)
	expect("full", 48, 0, cluster{partitions: one(full)})
	expect("half full", 18, 240/2, cluster{partitions: one(latest(240 / 2))})
	expect("no leader", 12, 0, cluster{partitions: []ages{full, full}, fails: failing(traffic.LogEnd, 0)})
	expect("ten local days", 24, 0, cluster{partitions: one(latest(10 * 240)), settings: keepingLocally(10 * 24)})
	expect("a flood replaces quiet hours", 21, 21*(100-10), cluster{partitions: one(full[:210], hourly(100, 3, 0))})
	expect("deletions have stopped", 48, 48*10, cluster{partitions: one(latest(2 * 240))})
	expect("uploads have stopped", 48, 48*10, cluster{partitions: one(latest(2 * 240)), settings: tiered})
	expect("only the records before a future one expire", 48, 48*10-100,
		cluster{partitions: one(full[:100], ages{yearAhead}, full[100+1:])})
}

func TestForecasts_AreMissingForPartitionsThatKeepTheirSize(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]cluster{
		"compacted": {partitions: one(latest(240)), settings: compactDelete},
		"purged":    {partitions: one(latest(60)), deleted: 9, settings: keeping(-1)},
	} {
		t.Run(name, func(t *testing.T) {
			if got := c.log().Forecasts(c.rates())[0]; got != nil {
				t.Errorf("the forecast is %+v, want none", got)
			}
		})
	}
}
