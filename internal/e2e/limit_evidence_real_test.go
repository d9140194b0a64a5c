// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// realRelayed has three brokers whose disks can look small. They accept any timestamp, as Kafka 3 does by default.
var realRelayed = kafkatest.RealOptions{
	Nodes: 3, Relayed: true, Tiered: true,
	Config: map[string]string{"log.message.timestamp.after.max.ms": "9223372036854775807"},
}

func (c realCluster) keep(topic string, retention time.Duration) {
	c.t.Helper()
	c.alter(topic, kafkatest.RealChange{Set: map[string]string{"retention.ms": fmt.Sprint(retention.Milliseconds())}})
}

// "other" is going to keep 420 MiB, so there is no room for 150 more.
func TestRealEvidence_WrongTimestampHidesNoGrowth(t *testing.T) {
	testenv.SkipShort(t)
	for name, test := range map[string]struct {
		hours, writtenAgo int
		age               time.Duration
	}{
		"a year ahead":            {5 * 24, 4 * 24, -oneYear},
		"before the week":         {9 * 24, 8 * 24, -oneYear},
		"its time has come since": {5 * 24, 4 * 24, time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			c, w := withDisksOf(t, 500, "")
			c.write(history{
				name: "other", partitions: 3, retention: 14 * oneDay, perDay: 30,
				ages: slices.Insert(hourly(test.hours), test.hours-test.writtenAgo, test.age),
			})
			w.ExpectError(weekOf(21), titleLimit, "would fill broker")
		})
	}
}

// Every search finds the first record, so nothing tells how old the others are.
func TestRealEvidence_FirstRecordInTheFutureIsReported(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 100, "")
	c.write(history{
		name: "other", partitions: 1, retention: 14 * oneDay, perDay: 6, ages: slices.Insert(hourly(5*24), 0, -oneYear),
	})
	w.ExpectPlan(weekOf(4), "Warning: Write rates cannot be measured", `"other"`, "dated in the future")
}

// "other" is going to keep 120 MiB, so there is no room for 112 more.
func TestRealEvidence_RaisedRetentionHidesNoGrowth(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 200, "")
	c.write(history{name: "other", partitions: 3, retention: 6 * time.Hour, perDay: 40, ages: hourly(12)})

	// A partition that still has its first record is less than a day old, so its measured rate would be zero.
	c.awaitDeletion("other", 6, 7*mebibyte/2) // six records of 569 KiB remain

	c.keep("other", 3*oneDay)
	w.ExpectError(weekOf(16), titleLimit, "would fill broker")
}

// Last week's load has expired, and this week's ended two hours ago.
func TestRealEvidence_LoadThatHasEndedIsNoRate(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 200, "")
	ages := kafkatest.Every(time.Minute, 60)
	for i := range ages {
		ages[i] += 2 * time.Hour
	}
	c.write(history{
		name: "other", partitions: 1, retention: 3 * oneDay, perDay: 12,
		ages: append([]time.Duration{7 * oneDay, 7 * oneDay}, ages...),
	})
	c.awaitDeletion("other", 2, 61*mebibyte/2) // 60 records of 512 KiB remain, with their headers

	w.ExpectPlan(weekOf(1))
}

// The leader has a segment for each two hours, and the new replica copies six days into one segment. When the retention
// is cut to a day, only the leader can delete.
func TestRealEvidence_FollowerWithOneLargeSegmentIsNoTraffic(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 100, "")
	kept := func(replicas int, retention time.Duration, more string) string {
		return topic("t", 1, fmt.Sprintf("replication_factor = %d\nconfig = { \"retention.ms\" = %d%s }",
			replicas, retention.Milliseconds(), more))
	}
	const size = 23 * 3600

	w.ApplyConfig(kept(1, 7*oneDay, `, "segment.ms" = 7200000`))
	c.do(func(ctx context.Context) error {
		return kafkatest.WriteAged(ctx, c.Bootstrap(), "t", size, hourly(144))
	})
	w.ApplyConfig(kept(1, 7*oneDay, ""))
	w.Header = plainKafka(c)
	w.ApplyConfig(kept(2, 7*oneDay, ""))
	w.ApplyConfig(kept(2, oneDay, ""))
	c.AwaitOffsets(t, "t", 0, func(o kafkatest.Offsets) bool { return o.EarliestLocal >= 118 })

	w.Write(kept(2, oneDay, "") + `data "kafkastorage_topic" "t" { name = "t" }`)
	w.Apply(tftest.Success)
	measured := w.StateOf("data.kafkastorage_topic.t")
	expectBetween(t, measured, "throughput_bytes_per_second", 23, 25)
	expectBetween(t, measured, "disk_bytes", (144+24)*size, (144+28)*size)

	w.Header = providerBlock(c.Bootstrap(), "advice = false\nstorage_quota {}")
	w.ExpectPlan(kept(2, 21*oneDay, ""))
}

// The delay is to the timeout as 3 seconds are to the default.
func TestRealEvidence_SlowSearchesHideNoGrowth(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 100, `request_timeout = "10s"`)
	c.write(history{name: "other", partitions: 3, retention: 14 * oneDay, perDay: 6, ages: hourly(7 * 24)})

	c.Relay.Disturb(t, kafkatest.Disturbance{Searches: true, How: kafkatest.Stall, By: time.Second})
	w.ExpectError(weekOf(4), titleLimit, "would fill broker")
}

// The quotas are planned while the brokers search. The delay is to the timeout as 10 seconds are to the default.
func TestRealEvidence_SearchingBrokerIsNotSilent(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 100, `request_timeout = "9s"`)
	c.write(history{name: "other", partitions: 3, retention: 14 * oneDay, perDay: 6, ages: hourly(7 * 24)})

	configuration := weekOf(4)
	for i := range 40 {
		var after string
		if i > 0 {
			after = fmt.Sprintf("depends_on = [kafkastorage_client_quota.q%d]", i-1)
		}
		configuration += tftest.UserQuota(fmt.Sprint("q", i), fmt.Sprint("user", i), 1, after)
	}

	c.Relay.Disturb(t, kafkatest.Disturbance{Searches: true, How: kafkatest.Stall, By: 3 * time.Second, Times: 3})
	w.ExpectError(configuration, titleLimit, "would fill broker").Omits(t, "Warning")
}

// Before Kafka 4.0, a request handler waits for each remote segment (KIP-1075). Every topic gets a tenth of its traffic
// on weekends, and today is Monday morning, so the local logs only have the weekend.
func TestRealEvidence_TieredTopicsAreMeasuredWithFewRemoteReads(t *testing.T) {
	testenv.SkipShort(t)
	const topics, partitions, size = 10, 8, 10_000
	c := dedicatedReal(t, kafkatest.RealOptions{Version: "3.9.2", Tiered: true, Relayed: true})
	ages := slices.DeleteFunc(hourly(9*24), func(age time.Duration) bool {
		return age%(7*oneDay) < 2*oneDay && age%(10*time.Hour) != 0
	})

	for i := range topics {
		name := fmt.Sprint("t", i)
		c.create(kafkatest.RealTopic{Name: name, Partitions: partitions, Settings: map[string]string{
			"remote.storage.enable": "true", "retention.ms": "-1", "segment.ms": fmt.Sprint(oneDay.Milliseconds()),
		}})
		c.do(func(ctx context.Context) error {
			return kafkatest.WriteAgedTo(ctx, c.Bootstrap(), name, partitions, size, ages)
		})
		c.alter(name, kafkatest.RealChange{Set: map[string]string{"local.retention.ms": "129600000"}})
	}
	for i := range topics * partitions {
		c.AwaitOffsets(t, fmt.Sprint("t", i/partitions), int32(i%partitions), func(o kafkatest.Offsets) bool {
			return o.Latest-o.EarliestLocal <= 5
		})
	}

	// A day and a half, and half a segment, are 48 records on weekdays, but only 35 at the week's average.
	c.Relay.SetDisks(topics*partitions*50*size, 0)
	w := tftest.WithProvider(t, providerBlock(c.Bootstrap(), "advice = false\nstorage_quota {}"))
	before := c.OpenedSegments(t)
	w.ExpectError(topic("new", 1, "throughput_bytes_per_second = 1"), titleLimit)

	opened := c.OpenedSegments(t) - before
	t.Logf("%d remote segments were opened", opened)
	if opened < topics*partitions || opened > 2*topics*partitions {
		t.Error("want one or two for each partition")
	}
}
