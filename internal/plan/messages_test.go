// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan_test

import (
	"errors"
	"math/big"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Each change here breaks one rule, and only that one is reported.
func TestMessages_OfPlans(t *testing.T) {
	t.Parallel()
	tiered := topicconfig.Settings{"remote.storage.enable": "true", "local.retention.bytes": "1073741824"}
	live := map[string]topicconfig.Settings{"orders": {"retention.bytes": "1073741824"}, "tiered": tiered}
	none := topicconfig.Settings{}
	var all []problem.Problem
	one := func(problems []problem.Problem) {
		t.Helper()
		if len(problems) != 1 {
			t.Errorf("want one problem, got %+v", problems)
		}
		all = append(all, problems...)
	}
	check := func(platform reservation.Platform, before *plan.Topic, after plan.Topic) {
		t.Helper()
		c := cluster(live)
		c.Platform = platform
		c.Declared = map[string]topicconfig.Type{
			"retention.bytes":     topicconfig.Long,
			"retention.ms":        topicconfig.Long,
			"min.insync.replicas": topicconfig.Int,
		}
		one(c.Check(c.Diff(before, after)))
	}
	held := asked("orders", 3, 2, live["orders"])
	check("kafka", nil, asked("__consumer_offsets", 1, 1, none))
	check("kafka", &held, asked("orders", 2, 2, held.Settings))
	check("kafka", &held, asked("orders", 4, 2, held.Settings))
	check("kafka", &held, asked("orders", 3, 4, held.Settings))
	check("kafka", nil, asked("new", 1, 1, topicconfig.Settings{"retention.byte": "1"}))
	check("kafka", nil, asked("new", 1, 1, topicconfig.Settings{"log.retention.hours": "72"}))
	check("kafka", nil, asked("new", 1, 1, topicconfig.Settings{"message.format.version": "3.0-IV1"}))
	check("kafka", nil, asked("new", 1, 1, topicconfig.Settings{"message.timestamp.difference.max.ms": "1"}))
	check("kafka", nil, asked("new", 1, 1, topicconfig.Settings{"min.insync.replicas": "2"}))
	check("event_streams", nil, asked("new", 1, 2, none))
	check("event_streams", nil, asked("new", 1, 3, topicconfig.Settings{"retention.bytes": "1"}))
	check("msk_express", nil, asked("new", 1, 3, topicconfig.Settings{"segment.bytes": "1073741824"}))
	check("apsaramq", nil, asked("new", 1, 3, topicconfig.Settings{"segment.bytes": "1048576"}))
	check("apsaramq", nil, asked("new", 1, 3, topicconfig.Settings{"retention.ms": "3599999"}))
	managed := asked("tiered", 3, 2, tiered)
	check("kafka", &managed, asked("tiered", 3, 2, none))

	c := cluster(live)
	one(c.CheckDelete("__consumer_offsets"))
	one(c.CheckLoss("orders", quota.Stored{Partitions: map[int32]int64{0: 5 * gib, 1: 0, 2: 0}}, nil))
	one(c.CheckLoss("tiered", quota.Stored{}, []quota.Offsets{{}, {}, {End: 1500}}))
	one(c.CheckLoss("orders", quota.Stored{}, nil))
	loses := func(topic, settings string, local int64) {
		after := c.With(c.Topics[topic], topicconfig.Change{Set: settingsOf(settings)})
		loss, _ := c.Loss(topic, after)
		one(loss.Check(quota.Stored{Partitions: map[int32]int64{0: 40 * gib, 1: 0, 2: 0}}, []quota.Offsets{
			{LocalStart: local, Recent: 950, End: 1000}, {}, {},
		}))
	}
	loses("orders", "retention.ms=86400000", 0)
	loses("orders", "cleanup.policy=compact,delete retention.ms=86400000", 0)
	one(plan.Change{After: plan.Topic{Name: "orders", Unknown: map[string]bool{"config": true}}}.CheckUndecided())
	loses("tiered", "remote.storage.enable=false", 500)
	c.Platform = reservation.EventStreams
	one(c.CheckTiers("orders", c.Topics["orders"], nil, plan.Tiers{}))

	c = cluster(live)
	limits := quota.Settings{CapacityBytes: 100 * gib, LimitPercent: 90}.Limit()
	ledger, enforcement := quota.NewLedger(limits, c.Live()), quota.Error
	book := func(topic plan.Topic) {
		change := c.Diff(nil, topic)
		state := c.Result(change)
		reserved, err := c.Reserve(state)
		if err != nil {
			t.Fatal(err)
		}
		verdict := ledger.Book(quota.Change{Topic: topic.Name, Planned: reserved.Amount(), Gains: true})
		one(c.CheckLimit(verdict, limits, enforcement, state))
	}
	book(asked("clicks", 20, 2, topicconfig.Settings{"retention.bytes": "10737418240"}))
	book(asked("late", 1, 1, topicconfig.Settings{"retention.bytes": "1073741824"}))
	book(asked("endless", 1, 1, topicconfig.Settings{"retention.bytes": "-1"}))
	enforcement = quota.Warn
	book(asked("clicks", 20, 2, topicconfig.Settings{"retention.bytes": "10737418240"}))
	replaced := ledger.Book(quota.Change{Topic: "orders", Planned: reservation.Bytes(1)})
	one(c.CheckReplaced(replaced, limits))
	bounded := quota.Verdict{
		Change:         quota.Change{Topic: "orders", Planned: reservation.Bytes(gib)},
		BecomesBounded: true,
	}
	one(c.CheckLimit(bounded, limits, quota.Error, plan.State{}))

	one(c.CheckView(false, nil, quota.Error))
	one(c.CheckView(true, map[string]error{"orders": errors.New("the cluster's answer")}, quota.Warn))
	c.TopicPrefix = "payments."
	one(c.CheckView(false, nil, quota.Error))
	one(c.CheckCovered("orders"))
	one(c.CheckCovered("__metrics"))
	small := quota.Disks{Brokers: map[int64]quota.Disk{1: {TotalBytes: 50 * gib}}}
	one(c.CheckCapacity(limits, small))
	c.Platform = reservation.EventStreams
	one(c.CheckCapacity(limits, quota.Disks{}))

	hourly := quota.Offsets{Start: 9, LocalStart: 9, RemoteEnd: 9, Recent: 9, RecentAgeMs: 3_600_000, End: 18}
	measured, limits := cluster(live).Measure(quota.Disks{
		Brokers: map[int64]quota.Disk{1: {TotalBytes: 1000 * gib, UsedBytes: 840 * gib}, 2: {TotalBytes: 1000 * gib}},
		Topics:  map[string]quota.Stored{"orders": {ReplicaBytes: 300 * gib}},
	}, map[string][]quota.Offsets{"orders": {hourly, hourly, hourly}},
		quota.Settings{LimitPercent: 85, Enforcement: quota.Error, Accounting: quota.Measured})
	ledger = quota.NewLedger(limits, measured.Live())
	expect := func(settings topicconfig.Settings, bytesPerSecond int64) {
		topic := asked("clicks", 10, 2, settings)
		topic.BytesPerSecond = bytesPerSecond
		change := measured.Diff(nil, topic)
		state, amount := measured.Largest("clicks", []plan.State{measured.Result(change)})
		verdict := ledger.Book(quota.Change{Topic: "clicks", Planned: amount, Gains: true})
		one(measured.CheckLimit(verdict, limits, quota.Error, state))
	}
	expect(topicconfig.Settings{"remote.storage.enable": "true", "local.retention.ms": "86400000"}, 0)
	expect(topicconfig.Settings{"retention.ms": "-1"}, 0)
	expect(topicconfig.Settings{"retention.ms": "604800000"}, 1<<20)

	young := quota.Disks{
		Brokers: map[int64]quota.Disk{1: {TotalBytes: 1000 * gib}},
		Topics:  map[string]quota.Stored{"filling": {ReplicaBytes: 30 * gib}},
	}
	measured, limits = cluster(map[string]topicconfig.Settings{"filling": {}, "empty": {}}).
		Measure(young, map[string][]quota.Offsets{"filling": {hourly, hourly, hourly}},
			quota.Settings{LimitPercent: 85, Accounting: quota.Measured})
	one(measured.CheckTrend(limits))
	verdict := quota.Verdict{Change: quota.Change{Topic: "filling"}, Live: new(big.Int)}
	compacted := with(measured.Topics["filling"], topicconfig.Settings{"cleanup.policy": "compact"})
	one(measured.AdviseGrowth(verdict, limits, compacted))
	verdict.Topic = "empty"
	one(measured.AdviseGrowth(verdict, limits, kept(1, 1, -1, -1)))
	measured, limits = cluster(nil).Measure(quota.Disks{}, nil, quota.Settings{CapacityBytes: gib, LimitPercent: 85})
	one(measured.AdviseGrowth(verdict, limits, kept(1, 1, 1, -1)))

	kafkatest.Messages(t, "Plans and the storage limit", all)
}
