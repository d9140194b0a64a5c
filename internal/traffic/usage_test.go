// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// A replica has 604,800,000 bytes, which are 1,000 per second if all are from the last week. Three
// replicas that keep 23 hours, in segments of two hours, settle at a day of writes each, plus the six minutes until
// the next retention check and the deletion of the files.
func TestUsage(t *testing.T) {
	t.Parallel()
	const stored, threeDays = 604_800_000, 3 * (86_400 + 360)
	const week = 7 * day
	keep := func(ms string) topicconfig.Settings {
		return topicconfig.Settings{"retention.ms": ms, "segment.ms": "7200000"}
	}
	sized := topicconfig.Settings{"retention.bytes": "1000", "segment.bytes": "24"}.Over(keep("-1"))
	type offsets = []measurement.Offsets
	tenMinutes := offsets{{Start: 9, LocalStart: 9, RemoteEnd: 9, Recent: 9, RecentAgeMs: hour / 6, End: 18}}
	const unknown, young = -1, "a minute old, with segments that are full sooner"
	// Segments roll at whole milliseconds.
	withinAMillisecond := cmp.Comparer(func(a, b int64) bool { return max(a-b, b-a) <= max(a, b)/100_000 })
	for name, tt := range map[string]struct {
		settings              topicconfig.Settings
		offsets               offsets
		remote, rate, settles int64
	}{
		"half of it is recent": {
			keep("82800000"),
			offsets{{Start: 500, LocalStart: 500, RemoteEnd: 500, Recent: 1000, RecentAgeMs: week, End: 1500}},
			0, 500, 500 * threeDays,
		},
		"a day old": {keep("82800000"), offsets{{RecentAgeMs: day, End: 9}}, 0, 7000, 7000 * threeDays},
		young: {
			keep("82800000"),
			offsets{{RecentAgeMs: hour / 60, End: 9}},
			0, 168_000,
			3 * (168_000*(23*3600+360) + 1<<29),
		},
		"far beyond its size limit": {
			sized,
			offsets{{Recent: 250, RecentAgeMs: week, End: 750}, {Recent: 250, RecentAgeMs: 9 * week, End: 250}},
			0, 500, 3 * (stored + 500*365*86_400),
		},
		"one partition idle": {
			keep("82800000"),
			offsets{{RecentAgeMs: week, End: 500}, {Recent: 500, RecentAgeMs: 9 * week, End: 500}},
			0, 500, 500 * threeDays,
		},
		"kept for ten minutes": {keep("600000"), tenMinutes, 0, 1_008_000, 3 * (1_008_000*(600+360) + 1<<29)},
		"full in ten minutes":  {sized, tenMinutes, 0, 1_008_000, 3 * (1012 + 1_008_000*360)},
		"paused or purged":     {keep("82800000"), tenMinutes, 0, unknown, unknown},
		"55 of 60 records deleted in the only segment": {
			topicconfig.Settings{"retention.ms": "-1"},
			offsets{{Start: 55, LocalStart: 55, RemoteEnd: 55, Recent: 55, RecentAgeMs: 5 * hour, End: 60}},
			0, unknown, unknown,
		},
		"30 of 60 records deleted in the only segment": {
			keeping(-1),
			offsets{{Start: 30, LocalStart: 30, RemoteEnd: 30, Recent: 30, RecentAgeMs: day, End: 60}},
			0, unknown, unknown,
		},
		"29 of 60 records deleted in the only segment": {
			keeping(-1),
			offsets{{Start: 29, LocalStart: 29, RemoteEnd: 29, Recent: 29, RecentAgeMs: day, End: 60}},
			0, stored / 86_400, unknown,
		},
		"written, and in the remote tier only": {
			tiered, offsets{{LocalStart: 5, RemoteEnd: 5, RecentAgeMs: day, End: 5}}, unknown, unknown, unknown,
		},
		"one partition idle, without a limit": {
			keep("-1"), offsets{{RecentAgeMs: week, End: 5}, {Recent: 5, End: 5}}, 0, 1000 / 2, unknown,
		},
		"retention was raised": {
			keep("-1"),
			offsets{{Start: 900, LocalStart: 900, RemoteEnd: 900, Recent: 900, RecentAgeMs: day, End: 1000}},
			0, 7000, unknown,
		},
		"a partition was added": {
			keep("-1"), offsets{{RecentAgeMs: day, End: 90}, {RecentAgeMs: hour, End: 10}}, 0, 7000, unknown,
		},
		"tiered": {
			keep("82800000"),
			offsets{{LocalStart: 3000, RemoteEnd: 3500, Recent: 2000, RecentAgeMs: week, End: 4000}},
			3.5 * stored, 2000, 2000 * threeDays,
		},
		"idle, and in the remote tier only": {
			keep("82800000"),
			offsets{{LocalStart: 500, RemoteEnd: 500, Recent: 500, RecentAgeMs: 9 * week, End: 500}},
			unknown, 0, 0,
		},
		"idle, without a limit": {keep("-1"), offsets{{Recent: 5, RecentAgeMs: 9 * week, End: 5}}, 0, 0, 3 * stored},
		"without a limit":       {keep("-1"), offsets{{RecentAgeMs: week, End: 5}}, 0, 1000, unknown},
		"dated in the future": {
			keep("-1"), offsets{{Failure: traffic.ErrFutureTimestamp}}, unknown, unknown, unknown,
		},
		"compacted": {
			topicconfig.Settings{"cleanup.policy": "compact,delete"},
			offsets{{RecentAgeMs: week, End: 5}},
			unknown, unknown, unknown,
		},
		"retention has deleted all records": {
			keep("600000"), offsets{{Start: 9, LocalStart: 9, RemoteEnd: 9, Recent: 9, End: 9}}, 0, 0, 0,
		},
		"no timestamps": {keep("82800000"), offsets{{Recent: 5, End: 5, IsUndated: true}}, 0, 0, 3 * stored},
		"no offsets":    {keep("-1"), nil, unknown, unknown, unknown},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := plan.Cluster{Topics: map[string]plan.State{"t": {
				Partitions: int64(len(tt.offsets)), ReplicationFactor: 3,
				Settings: tt.settings.Over(topicconfig.KafkaDefaults()),
			}}}
			sizes := map[int32]int64{}
			for id := range tt.offsets {
				sizes[int32(id)] = stored / int64(len(tt.offsets))
			}

			got := traffic.UsageOf(&cluster, "t",
				measurement.Stored{Bytes: 3 * stored, ReplicaBytes: stored, Partitions: sizes}, tt.offsets)
			known := func(n int64) *int64 {
				if n == unknown {
					return nil
				}
				return &n
			}
			if diff := cmp.Diff(traffic.Usage{
				DiskBytes: known(3 * stored), RemoteBytes: known(tt.remote),
				BytesPerSecond: known(tt.rate), SettlesAtBytes: known(tt.settles),
			}, got, withinAMillisecond); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// A partition without a leader reports no offsets. A rate without it would be too low.
func TestUsage_HasNoRateWithoutALeader(t *testing.T) {
	t.Parallel()
	leaderless := plan.Cluster{Topics: map[string]plan.State{"t": {Partitions: 2, Settings: keeping(23)}}}
	partial := traffic.UsageOf(&leaderless, "t", measurement.Stored{ReplicaBytes: 9},
		[]measurement.Offsets{{RecentAgeMs: day, End: 9}})
	if partial.BytesPerSecond != nil {
		t.Errorf("%d bytes per second from one of two partitions", *partial.BytesPerSecond)
	}
}
