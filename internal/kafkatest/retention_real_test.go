// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package kafkatest

import (
	"context"
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// A real broker deletes the first segment at the forecast time, both locally and remotely.
func TestRealRetention_MatchesForecast(t *testing.T) {
	testenv.SkipShort(t)
	const intervalMs = 1000
	real := StartReal(t, RealOptions{Tiered: true, Config: map[string]string{
		"log.retention.check.interval.ms":     fmt.Sprint(intervalMs),
		"remote.log.manager.task.interval.ms": fmt.Sprint(intervalMs),
		"log.initial.task.delay.ms":           "500",
	}})
	tiered := topicconfig.Settings{"retention.ms": "12000", "local.retention.ms": "4000"}
	tiered["remote.storage.enable"] = "true"
	for name, tt := range map[string]struct {
		settings    topicconfig.Settings
		tieredAfter time.Duration
	}{
		"plain":  {topicconfig.Settings{"retention.ms": "6000"}, 0},
		"sized":  {topicconfig.Settings{"retention.bytes": "6000000"}, 0},
		"tiered": {tiered, 0},
		"late":   {tiered, 8 * time.Second}, // tiered storage is enabled after data has been written
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			settings := tt.settings.Over(topicconfig.Settings{"segment.bytes": "1048576"})
			rules, err := retention.ReadRules(settings)
			if err != nil {
				t.Fatal(err)
			}

			s := retention.Scenario{Rules: rules, CheckMs: intervalMs, TaskMs: intervalMs}
			local, all := observe(t, real, name, settings, tt.tieredAfter, &s)
			timeline := retention.Forecast(s)
			for what, is := range map[string]struct {
				seen span
				want retention.Window
			}{
				"left the broker": {local, timeline.Segments[0].When[retention.DeletedLocally]},
				"was deleted":     {all, timeline.FirstMessage},
			} {
				const tolerance = 1500 // milliseconds, for a busy machine
				t.Logf("the first message %s at %d to %d ms, forecast %d to %d", what,
					is.seen.from-s.Start, is.seen.to-s.Start, is.want.Earliest-s.Start, is.want.Latest-s.Start)
				if is.seen.to < is.want.Earliest-tolerance || is.seen.from > is.want.Latest+tolerance {
					t.Errorf("the first message %s at another time than forecast", what)
				}
			}
		})
	}
}

// span is the interval in which an event occurred.
type span struct{ from, to int64 }

// observe writes a 100 kB record every 100 ms until the first one has been deleted from both tiers. It records the
// actual start times and write rate in the scenario.
func observe(
	t *testing.T, real *Real, topic string, settings topicconfig.Settings, tieredAfter time.Duration,
	s *retention.Scenario,
) (local, all span) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 45*time.Second)
	defer cancel()

	client := newClient(t, real.brokers,
		kgo.DefaultProduceTopic(topic), kgo.ProducerBatchCompression(kgo.NoCompression()))
	admin := real.Client(t)

	initial := maps.Clone(settings)
	if tieredAfter > 0 {
		delete(initial, "remote.storage.enable")
	}
	must(t, admin.Create(ctx, RealTopic{Name: topic, Settings: initial}))
	real.Settle(t)

	// The rate varies on a busy machine, so it is averaged over exactly the records that determine when the first
	// segment expires: those in it and, with size-based retention, those that must follow it.
	const recordBytes = 100_000
	decisiveBytes := s.Rules.SegmentBytes
	if retained, bounded := s.Rules.RetentionBytes.Bounded(); bounded {
		decisiveBytes += retained
	}

	decisiveRecord := int(decisiveBytes/recordBytes) - 1

	ticker := time.NewTicker(100 * time.Millisecond)
	defer ticker.Stop()

	for n, last := 0, int64(0); local.to == 0 || all.to == 0; n++ {
		now := time.Now()
		record := &kgo.Record{Value: make([]byte, recordBytes), Timestamp: now}
		if err := client.ProduceSync(ctx, record).FirstErr(); err != nil {
			t.Fatal(err)
		}

		switch {
		case n == 0:
			s.Start, s.TieredFrom = now.UnixMilli(), now.UnixMilli()
		case n == decisiveRecord:
			s.BytesPerSecond = decisiveBytes * 1000 / (now.UnixMilli() - s.Start)
		case tieredAfter > 0 && now.UnixMilli()-s.Start > tieredAfter.Milliseconds():
			must(t, admin.Alter(ctx, topic, RealChange{Set: pairs("remote.storage.enable=true")}))
			s.TieredFrom, tieredAfter = time.Now().UnixMilli(), 0
		}

		offsets, err := listOffsets(ctx, client, topic, 0)
		if err != nil {
			t.Fatal(err)
		}

		seen := span{last, time.Now().UnixMilli()}
		if local.to == 0 && offsets.EarliestLocal > 0 {
			local = seen
		}
		if all.to == 0 && offsets.Earliest > 0 {
			all = seen
		}
		last = now.UnixMilli()
		<-ticker.C
	}

	return local, all
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
