// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

const (
	minute   = int64(60 * 1000)
	hour     = 60 * minute
	day      = 24 * hour
	kib, mib = int64(1 << 10), int64(1 << 20)
)

func rules(t *testing.T, pairs ...string) retention.Rules {
	t.Helper()
	settings := topicconfig.Settings{}
	for i := 0; i < len(pairs); i += 2 {
		settings[pairs[i]] = pairs[i+1]
	}

	r, err := retention.ReadRules(settings)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func tiered(t *testing.T, pairs ...string) retention.Rules {
	t.Helper()
	return rules(t, append([]string{"remote.storage.enable", "true"}, pairs...)...)
}

// mskExample is the example (T0 to T3) on Amazon MSK's page "Tiered storage": 5 days of total retention and 2 days of
// local retention. Tiered storage is enabled at noon, with one rolled segment and the active one.
func mskExample(t *testing.T) retention.Scenario {
	t.Helper()
	return retention.Scenario{
		Rules:          tiered(t, "retention.ms", "432000000", "local.retention.ms", "172800000"),
		BytesPerSecond: 49710, TieredFrom: day / 2,
	}
}

func TestForecast_EnablingTieredStorageOnExistingData(t *testing.T) {
	t.Parallel()
	full := int64(1<<30) * 1000 / 49710
	got := retention.Forecast(mskExample(t)).Segments[0].When
	for step, want := range map[retention.Step]retention.Window{
		retention.Rolled:          {Earliest: full, Latest: full},
		retention.Copied:          {Earliest: day / 2, Latest: day/2 + 30000},                // T1
		retention.DeletedLocally:  {Earliest: full + 2*day, Latest: full + 2*day + 5*minute}, // T2
		retention.DeletedRemotely: {Earliest: full + 5*day, Latest: full + 5*day + 30000},    // T3
	} {
		if got[step] != want {
			t.Errorf("%s %s at %+v, want %+v", step.Tier(), step.Kind(), got[step], want)
		}
	}
}

// From Kafka 3.7, a retention check rolls an idle active segment. Earlier versions keep it forever (KAFKA-15047).
func TestForecast_IdleTieredSegment(t *testing.T) {
	t.Parallel()
	s := mskExample(t)
	s.Stop = hour
	want := retention.Window{Earliest: hour + 5*day, Latest: hour + 5*day + 30000}
	if got := retention.Forecast(s).FirstMessage; got != want {
		t.Errorf("deleted at %+v, want %+v", got, want)
	}

	s.Version = topicconfig.Version{Major: 3, Minor: 6}
	if got := retention.Forecast(s); got.FirstMessage.Latest != retention.Never || got.MaxAge != (retention.Limit{}) {
		t.Errorf("on 3.6 deleted at %+v, want never", got.FirstMessage)
	}
}

func TestForecast_UnknownRateRangesFromBusyToIdle(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		rules            retention.Rules
		earliest, latest int64
	}{
		{rules(t, "retention.ms", "259200000"), 3*day + 1, 10*day + 5*minute},
		{rules(t, "retention.bytes", "1073741824"), 1, 14*day + 5*minute},
		{tiered(t, "local.retention.ms", "86400000", "segment.ms", "86400000"), 7*day + 1, 8*day + minute/2},
	} {
		got := retention.Forecast(retention.Scenario{Rules: tt.rules})
		want := retention.Window{Earliest: tt.earliest, Latest: tt.latest}
		if got.FirstMessage != want || len(got.Segments) != 1 || got.PeakLocal != (retention.Limit{}) {
			t.Errorf("%+v, want %+v", got, want)
		}
	}
}

// A copy lag (KIP-1241) also delays the local deletion.
func TestForecast_CopyLag(t *testing.T) {
	t.Parallel()
	s := mskExample(t)
	s.TieredFrom = 0
	s.Rules = tiered(t, "local.retention.ms", "7200000", "remote.copy.lag.ms", "-1")
	when := retention.Forecast(s).Segments[0].When
	copied, left, due := when[retention.Copied], when[retention.DeletedLocally], when[retention.Rolled].Latest+2*hour
	if copied.Earliest != due || left.Latest != due+30000+5*minute {
		t.Errorf("copied %+v, left the brokers %+v, want from %d on", copied, left, due)
	}
}

// With size-based retention, the peak is the limit plus one segment plus the data written during the check interval
// (300 s) and the file deletion delay (60 s). With time-based retention, it is the rate times the sum of the retention,
// the time to roll and those two delays.
func TestForecast_Peaks(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		rules         retention.Rules
		rate          int64
		local, remote int64
	}{
		{
			rules(t, "retention.bytes", "1073741824", "segment.bytes", "536870912", "retention.ms", "-1"),
			mib, 1988100096, 0,
		},
		{rules(t), mib, 635629993984, 0},
		{rules(t), kib, 1238999040, 0},
		{tiered(t, "segment.bytes", "134217728", "local.retention.ms", "43200000"), mib, 45810188288, 634344439808},
	} {
		got := retention.Forecast(retention.Scenario{Rules: tt.rules, BytesPerSecond: tt.rate})
		if got.PeakLocal != retention.AtMost(tt.local) || got.PeakRemote != retention.AtMost(tt.remote) {
			t.Errorf("peaks %+v and %+v, want %d and %d", got.PeakLocal, got.PeakRemote, tt.local, tt.remote)
		}
	}
}

func apsara(t *testing.T, rate, stop, percent int64) retention.Scenario {
	t.Helper()
	return retention.Scenario{
		Rules: rules(t, "retention.ms", "259200000"), BytesPerSecond: rate, Stop: stop,
		Cleanup: platform.ApsaraMQ.Storages[0].Cleanup, DiskUsedPercent: percent, FixedSegmentMs: true,
	}
}

// A segment rolls after 1 GiB, expires three days later, and is deleted at the next 04:00. The maximum age is that of a
// segment that just misses the daily cleanup.
func TestForecast_ApsaraMQ(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		rate, stop, percent int64
		earliest, latest    int64
	}{
		{kib, 0, 0, 364 * hour, 364 * hour},
		{8 * kib, 0, 74, 124 * hour, 124 * hour},
		{10 * kib, 0, 0, 124 * hour, 124 * hour},
		{100 * kib, 0, 0, 76 * hour, 76 * hour},
		{mib, 0, 0, 76 * hour, 76 * hour},
		{8 * kib, 0, 75, 390272000, 390572000},
		{8 * kib, 0, 85, 131072000, 131372000},
		{kib, day, 0, retention.Never, retention.Never}, // a segment that is never full
	} {
		want := retention.Window{Earliest: tt.earliest, Latest: tt.latest}
		if got := retention.Forecast(apsara(t, tt.rate, tt.stop, tt.percent)).FirstMessage; got != want {
			t.Errorf("%+v: deleted at %+v", tt, got)
		}
	}

	china := apsara(t, 8*kib, 0, 0)
	china.UTCOffsetMs = 8 * hour
	got := retention.Forecast(china)
	if got.FirstMessage.Latest != 4*day+20*hour || got.MaxAge != retention.AtMost(131072000+4*day) {
		t.Errorf("in China's time zone: %+v", got)
	}
}

func TestReadRules_CompactedTopic(t *testing.T) {
	t.Parallel()
	_, err := retention.ReadRules(topicconfig.Settings{"cleanup.policy": "compact"})
	if !errors.Is(err, retention.ErrCompacted) {
		t.Errorf("got %v", err)
	}
	if got := rules(t, "cleanup.policy", "compact,delete", "max.compaction.lag.ms", "3600000").SegmentMs; got != hour {
		t.Errorf("segments roll after %d ms, want an hour", got)
	}
}

func TestSummary(t *testing.T) {
	t.Parallel()
	minuteOnly, threeDays := rules(t, "retention.ms", "60000"), rules(t, "retention.ms", "259200000")
	tenGiB := rules(t, "retention.bytes", "10737418240", "retention.ms", "-1")
	live := mskExample(t)
	idle := live
	idle.Stop, idle.Version = hour, topicconfig.Version{Major: 3, Minor: 6}
	ibm := func(ms string) retention.Scenario {
		limits := rules(t, "retention.ms", ms, "retention.bytes", "1073741824", "segment.bytes", "536870912")
		return retention.Scenario{Rules: limits, BytesPerSecond: 2427}
	}

	for _, tt := range []struct {
		scenario retention.Scenario
		want     string
	}{
		{
			retention.Scenario{Rules: threeDays, BytesPerSecond: kib},
			"Kept for 3 d, but up to 10 d, because a segment stays active for 7 d; segment.ms = 86400000 reduces " +
				"that to 4 d.",
		},
		{
			retention.Scenario{Rules: threeDays, Start: day},
			"Kept for 3 d, but up to 10 d, because a segment stays active for 7 d at low throughput; " +
				"segment.ms = 86400000 reduces that to 4 d.",
		},
		{
			retention.Scenario{Rules: rules(t, "retention.bytes", "10737418240", "segment.ms", "86400000")},
			"Kept for 7 d, but up to 8 d, because a segment stays active for 1 d at low throughput. " +
				"A busy partition keeps only 10 GiB.",
		},
		{retention.Scenario{Rules: tenGiB}, "Kept until 10 GiB of newer records are written."},
		{retention.Scenario{Rules: threeDays, BytesPerSecond: 100 * mib}, "Kept for 3 d."},
		{
			retention.Scenario{Rules: minuteOnly, BytesPerSecond: mib},
			"Kept for 1 min, but up to 23 min 4 s, because a segment stays active for 17 min 4 s " +
				"and the brokers check every 5 min.",
		},
		{
			retention.Scenario{Rules: minuteOnly, BytesPerSecond: 100 * mib},
			"Kept for 1 min, but up to 6 min 10 s, because the brokers only check every 5 min.",
		},
		{
			retention.Scenario{Rules: rules(t, "retention.bytes", "10737418240"), BytesPerSecond: mib},
			"Kept for only 2 h 50 min to 3 h 12 min instead of 7 d, because a partition keeps 10 GiB.",
		},
		{
			retention.Scenario{Rules: tenGiB, BytesPerSecond: mib},
			"Kept for 2 h 50 min to 3 h 12 min, until 10 GiB of newer records are written.",
		},
		// IBM's example has 200 MiB a day. That is 1 GiB in 5.12 days, and a segment of 512 MiB in another 2.56.
		{ibm("604800000"), "Kept for 5 d 2 h to 7 d 16 h instead of 7 d, because a partition keeps 1 GiB."},
		{ibm("2592000000"), "Kept for only 5 d 2 h to 7 d 16 h instead of 30 d, because a partition keeps 1 GiB."},
		{
			retention.Scenario{Rules: tenGiB, BytesPerSecond: kib, Stop: hour},
			"Kept forever, because too little data follows the first segment to reach retention.bytes.",
		},
		{
			retention.Scenario{Rules: rules(t, "retention.ms", "-1"), BytesPerSecond: kib},
			"Kept forever, because the topic has no retention limit.",
		},
		{
			retention.Scenario{Rules: rules(t, "retention.ms", "9223372036854775807")},
			"Kept forever, because the topic has no retention limit.",
		},
		{
			live,
			"Kept for 5 d, but up to 5 d 6 h, because a segment stays active for 6 h. " +
				"On the brokers for up to 2 d 6 h, then in the remote tier only.",
		},
		{idle, "Kept forever, because Kafka before 3.7 never rolls the active segment of an idle tiered topic."},
		{
			apsara(t, 8*kib, 0, 0),
			"Kept for 3 d, but up to 5 d 12 h, because a segment stays active for 1 d 12 h " +
				"and expired segments are deleted daily at 04:00.",
		},
		{apsara(t, 8*kib, 0, 80), "Kept for 3 d, but up to 4 d 12 h, because a segment stays active for 1 d 12 h."},
		{
			apsara(t, 8*kib, 0, 87),
			"Kept for at most 1 d 12 h instead of 3 d, because ApsaraMQ deletes the oldest segments while its " +
				"disk is 87 % full.",
		},
		// The 12 partitions share 20,000 B/s, so each takes 7 d 11 h to fill a segment.
		{
			apsara(t, 20_000/12, 0, 86),
			"Kept for at most 7 d 11 h, because ApsaraMQ deletes the oldest segments while its disk is 86 % full. " +
				"From 85 % disk usage, a record can be deleted as soon as its segment rolls, even if it has not " +
				"expired.",
		},
		{
			apsara(t, 0, 0, 86),
			"Kept for 3 d, but forever at low throughput, because ApsaraMQ deletes full segments only, " +
				"and this one never reaches 1 GiB. From 85 % disk usage, a record can be deleted as soon as its " +
				"segment rolls, even if it has not expired.",
		},
		{
			apsara(t, 0, 0, 0),
			"Kept for 3 d, but forever at low throughput, because ApsaraMQ deletes full segments only, " +
				"and this one never reaches 1 GiB.",
		},
		{
			apsara(t, 8*kib, day, 0),
			"Kept forever, because ApsaraMQ deletes full segments only, and this one never reaches 1 GiB.",
		},
	} {
		if diff := cmp.Diff(tt.want, retention.Summary(tt.scenario)); diff != "" {
			t.Error(diff)
		}
	}
}

func TestTableAndMermaid(t *testing.T) {
	t.Parallel()
	s := mskExample(t)
	s.Stop = day / 4 // in the first segment
	timeline := retention.Forecast(s)
	const table = `
earliest     latest       segment  event    reason     tier
0d 00:00:00  0d 00:00:00  0        opened              local
2d 06:00:00  2d 06:05:00  0        closed   retention  local
2d 06:00:00  2d 06:05:30  0        copied              remote
2d 06:00:00  2d 06:10:30  0        deleted  time       local
5d 06:00:00  5d 06:00:30  0        deleted  time       remote
`
	if diff := cmp.Diff(strings.TrimPrefix(table, "\n"), retention.Table(s, timeline)); diff != "" {
		t.Error(diff)
	}

	const mermaid = `gantt
    title Segments of one partition
    dateFormat x
    axisFormat %m-%d %H:%M
    section Segment 0
    written : active, 0, 194700000
    local : 194400000, 195030000
    remote : done, 194400000, 453630000
`
	if diff := cmp.Diff(mermaid, retention.Mermaid(s, timeline)); diff != "" {
		t.Error(diff)
	}
}
