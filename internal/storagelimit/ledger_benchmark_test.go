// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
)

// Every growing plan first books the whole cluster. The partitions differ in rate and age, as real ones do.
func BenchmarkNewLedger_200000Partitions(b *testing.B) {
	const brokers, topics, partitions = 24, 10_000, 20
	for _, dirs := range [][]int64{{1 << 50}, {1 << 50, 1 << 50}} {
		b.Run(fmt.Sprint("log.dirs=", len(dirs)), func(b *testing.B) {
			f := newFixture(brokers, dirs...)
			for i := range topics {
				f.Topics[fmt.Sprint("t", i)] = topic(partitions, 3, 7*day, unlimited, "segment.bytes=1073741824")
			}

			for i := range topics * partitions {
				mebibytes, hours := int64(1+i%4999), int64(7*24+i%5)
				kibibytes := mebibytes << 10 * hours / 24
				disk := func(replica int) int { return (i + replica*len(dirs)) % len(f.Disks.Dirs) }
				f.addPartition(fmt.Sprint("t", i/partitions), []int{disk(0), disk(1), disk(2)}, kibibytes<<10,
					measurement.Offsets{
						Recent: kibibytes - 7*mebibytes<<10, End: kibibytes,
						RecentAgeMs: 7 * day, OldestAgeMs: hours * hour, Days: weekOf(mebibytes),
					})
			}

			for b.Loop() {
				f.plan(measured)
			}
		})
	}
}
