// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// The leader of the first partition stops answering from each lookup on. The average of the risen topic is less than
// half its rate, so a silent fallback to the average would let an oversized plan pass.
func TestRates_StoppedLeaderLowersNoRateSilently(t *testing.T) {
	t.Parallel()
	risen, steady := daily(3000, 3000, 400, 400, 400, 400, 400), daily(240, 240, 240, 240, 240, 240, 240)

	for name, test := range map[string]struct {
		records  ages
		settings topicconfig.Settings
		perDay   int64
	}{
		"risen":          {risen, keeping(30 * 24), 3000},
		"steady":         {steady, keeping(30 * 24), 240},
		"risen, tiered":  {risen, keepingLocally(30 * 24), 3000},
		"steady, tiered": {steady, keepingLocally(30 * 24), 240},
	} {
		for _, partitions := range []int{1, 3} {
			t.Run(fmt.Sprintf("%s, %d partitions", name, partitions), func(t *testing.T) {
				c := cluster{partitions: slices.Repeat([]ages{test.records}, partitions), settings: test.settings}
				want := slices.Repeat([]traffic.Rate{{Expected: test.perDay, High: test.perDay}}, partitions)
				if got := ratesOf(c.rates()); !slices.Equal(got, want) {
					t.Fatalf("a healthy read gives %v, want %v", got, want)
				}

				for _, first := range lookupsOf(c) {
					c.fails = stoppingAt(first)
					log := c.log()
					got := log.Rates(log.Bounds.RetentionMs)

					isReported := !got.AreKnown() && log.Failure() != nil
					if !isReported && !slices.Equal(ratesOf(got), want) {
						t.Errorf("from %+v on: got %v, want %v or a failure", first, ratesOf(got), want)
					}
				}
			})
		}
	}
}

func ratesOf(estimates traffic.Estimates) (rates []traffic.Rate) {
	for _, estimate := range estimates {
		rates = append(rates, estimate.Rate)
	}
	return rates
}

// lookupsOf returns what a healthy read asks the leader of the first partition.
func lookupsOf(c cluster) (sent []traffic.Lookup) {
	c.fails = func(lookup traffic.Lookup, id measurement.Partition) bool {
		if id.ID == 0 {
			sent = append(sent, lookup)
		}
		return false
	}

	c.readOffsets(1)
	return sent
}

// stoppingAt makes one lookup and all later ones fail in the first partition.
func stoppingAt(first traffic.Lookup) func(traffic.Lookup, measurement.Partition) bool {
	hasStopped := false
	return func(lookup traffic.Lookup, id measurement.Partition) bool {
		hasStopped = hasStopped || lookup == first
		return hasStopped && id.ID == 0
	}
}
