// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package retention_test

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// broker simulates a scenario that starts at 0, one millisecond at a time.
type broker struct {
	retention.Scenario
	checks, copies, expiries int64 // the first run of each periodic task
	segments                 []*logSegment
}

type logSegment struct {
	bytes, first, newest           int64
	copied, leftBroker, leftRemote bool
}

// isExpired reports whether segment i has expired by time or by size.
func (b *broker) isExpired(i int, now int64, age, size retention.Limit) bool {
	behind := int64(0)
	for _, s := range b.segments[i+1:] {
		behind += s.bytes
	}
	ms, timed := age.Bounded()
	bytes, sized := size.Bounded()
	return timed && now-b.segments[i].newest > ms || sized && behind >= bytes
}

// check deletes local segments, oldest first, until it finds one that must stay.
func (b *broker) check(now int64, tiered bool) {
	for i := 0; i < len(b.segments) && b.segments[i].bytes > 0; i++ {
		s, active := b.segments[i], i == len(b.segments)-1
		age, size := b.Rules.RetentionMs, b.Rules.RetentionBytes
		if tiered {
			age, size = b.Rules.LocalMs, b.Rules.LocalBytes
		}

		switch {
		case s.leftBroker:
			continue
		case !s.leftRemote && !b.isExpired(i, now, age, size):
			return
		case active && tiered && b.Version.Before(3, 7):
			return
		case active:
			b.segments = append(b.segments, &logSegment{})
		}

		if tiered && !s.copied {
			return
		}
		s.leftBroker = true
	}
}

// firstDeleted returns when the first record is deleted, or Never if it still exists at until.
func (b *broker) firstDeleted(until int64) int64 {
	b.segments = []*logSegment{{}}
	for now := int64(0); now < until; now++ {
		tiered := b.Rules.Tiered && now >= b.TieredFrom
		if tiered && (now-b.TieredFrom)%b.TaskMs == b.expiries {
			for i, s := range b.segments {
				if s.copied && !s.leftRemote && !b.isExpired(i, now+1, b.Rules.RetentionMs, b.Rules.RetentionBytes) {
					break
				}
				s.leftRemote = s.copied
			}
		}

		if tiered && (now-b.TieredFrom)%b.TaskMs == b.copies {
			for _, s := range b.segments[:len(b.segments)-1] {
				s.copied = s.copied || !s.leftBroker
			}
		}
		if now%b.CheckMs == b.checks {
			b.check(now, tiered)
		}

		if first := b.segments[0]; first.leftRemote || first.leftBroker && !first.copied {
			return now
		}
		if now < b.Stop {
			b.append(now, b.BytesPerSecond/1000)
		}
	}

	return retention.Never
}

func (b *broker) append(now, bytes int64) {
	active := b.segments[len(b.segments)-1]
	if active.bytes > 0 && (active.bytes+bytes > b.Rules.SegmentBytes || now-active.first > b.Rules.SegmentMs) {
		active = &logSegment{}
		b.segments = append(b.segments, active)
	}
	if active.bytes == 0 {
		active.first = now
	}

	active.bytes, active.newest = active.bytes+bytes, now
}

// The simulated deletion must be within the forecast window, regardless of when the periodic tasks start.
func TestForecast_MatchesSimulatedBroker(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		limit := func(name string, most int64) retention.Limit {
			if rapid.IntRange(0, 3).Draw(t, name+" unlimited") == 0 {
				return retention.Limit{}
			}
			return retention.AtMost(rapid.Int64Range(1, most).Draw(t, name))
		}

		local := func(name string, total retention.Limit) retention.Limit {
			if n, bounded := total.Bounded(); bounded {
				return retention.AtMost(rapid.Int64Range(1, n).Draw(t, name))
			}
			return limit(name, 300)
		}

		rules := retention.Rules{
			RetentionMs:     limit("retention.ms", 600),
			RetentionBytes:  limit("retention.bytes", 900),
			Tiered:          rapid.Bool().Draw(t, "tiered"),
			SegmentBytes:    rapid.Int64Range(1, 400).Draw(t, "segment.bytes"),
			SegmentMs:       rapid.Int64Range(1, 400).Draw(t, "segment.ms"),
			MinIndexedBytes: 1 << 20,
		}

		rules.LocalMs = local("local.retention.ms", rules.RetentionMs)
		rules.LocalBytes = local("local.retention.bytes", rules.RetentionBytes)
		versions := []topicconfig.Version{{}, {Major: 3, Minor: 6}, {Major: 4, Minor: 1}}
		b := broker{Scenario: retention.Scenario{
			Rules: rules, BytesPerSecond: 1000, Stop: rapid.Int64Range(1, 1500).Draw(t, "stop"),
			Version:    rapid.SampledFrom(versions).Draw(t, "version"),
			TieredFrom: rapid.SampledFrom([]int64{0, 0, 100, 700}).Draw(t, "tiered from"),
			CheckMs:    rapid.Int64Range(1, 90).Draw(t, "check"),
			TaskMs:     rapid.Int64Range(1, 60).Draw(t, "task"),
		}}

		b.checks = rapid.Int64Range(0, b.CheckMs-1).Draw(t, "first check")
		b.copies = rapid.Int64Range(0, b.TaskMs-1).Draw(t, "first copy")
		b.expiries = rapid.Int64Range(0, b.TaskMs-1).Draw(t, "first expiry")

		// The forecast assumes a continuous rate, but the simulation writes once per millisecond.
		const slack = 2
		got, earliest, latest := b.firstDeleted(5000), int64(retention.Never), int64(0)
		for _, stop := range []int64{b.Stop - slack, b.Stop, b.Stop + slack} {
			shifted := b.Scenario
			shifted.Stop = max(1, stop)
			window := retention.Forecast(shifted).FirstMessage
			earliest, latest = min(earliest, window.Earliest), max(latest, window.Latest)
		}

		if got < earliest-slack || latest != retention.Never && got > latest+slack {
			t.Fatalf("deleted at %d, forecast for %d to %d: %+v", got, earliest, latest, b)
		}
	})
}
