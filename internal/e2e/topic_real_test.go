// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Covers cluster defaults, an in-place update that keeps records and 64-bit values, import, and deletion outside
// Terraform. Reading a deleted topic must not auto-create it.
func TestRealTopic_Lifecycle(t *testing.T) {
	c := freshReal(t, realService)
	w := tftest.WithProvider(t, plainKafka(c))
	w.Converge(minimalTopic)
	c.expectOverrides("t", map[string]string{})
	w.ExpectState(topicT, map[string]string{
		"partitions": "1", "replication_factor": "3", "config": "null", "reserved_bytes": "5020581888",
	})
	_, id := c.describe("t")
	records := []string{"one", "two", "three"}
	c.do(func(ctx context.Context) error { return c.client.Produce(ctx, "t", records...) })

	// 5 × 3 × (2^53 + 1 + 512 MiB + 20 MiB for each of 16777217 segments)
	const settings = `"max.compaction.lag.ms" = "9223372036854775807", "retention.bytes" = "9007199254740993",
		"min.cleanable.dirty.ratio" = "0.50", "cleanup.policy" = "delete, delete"`
	w.Converge(topic("t", 5, "config = { "+settings+" }"))
	grown := map[string]string{"partitions": "5", "reserved_bytes": "140385653002076175"}
	w.ExpectState(topicT, grown)
	if partitions, now := c.describe("t"); partitions != 5 || now != id {
		t.Errorf("%d partitions, id %s, which was %s", partitions, now, id)
	}
	c.do(func(ctx context.Context) error {
		got, err := c.Consume(ctx, "t", len(records))
		if len(got) != len(records) {
			t.Errorf("the records are now %v", got)
		}
		return err
	})

	w.MustRun(tftest.Success, "state", "rm", topicT)
	importTopic(w, "t")
	w.Plan(tftest.NoChanges)
	w.ExpectState(topicT, grown)

	c.do(func(ctx context.Context) error { return c.client.Delete(ctx, "t") })
	w.Plan(tftest.Changes).Contains(t, "1 to add, 0 to change, 0 to destroy")
	w.Destroy(tftest.Success, "-refresh=false")
	if c.has("t") {
		t.Error("a plan or a destroy has made the broker create the topic")
	}
}

func TestRealTopic_NewProtectionStopsAReplacement(t *testing.T) {
	c := freshReal(t, realService)
	w := tftest.WithProvider(t, plainKafka(c))
	triggered := func(trigger, protection string) string {
		return unknownUntilApply("trigger", trigger) + topic("t", 1,
			"deletion_protection = "+protection+"\nlifecycle { replace_triggered_by = [terraform_data.trigger] }")
	}

	w.ApplyConfig(triggered("1", "null"))
	c.do(func(ctx context.Context) error { return c.client.Produce(ctx, "t", "one", "two") })
	_, id := c.describe("t")

	w.Write(triggered("1", "true"))
	w.Apply(tftest.Failure, "-replace="+topicT).Contains(t, titleProtected)
	w.Plan(tftest.Changes).Contains(t, "0 to add, 1 to change, 0 to destroy")
	w.Write(triggered("2", "true"))
	w.Apply(tftest.Failure).Contains(t, titleProtected, "without -replace and replace_triggered_by")
	if _, now := c.describe("t"); now != id || c.ConsumeAll(t, "t") != 2 {
		t.Fatal("the topic or its records are gone")
	}

	// An applied false consents, even if the new topic is protected again.
	w.ApplyConfig(triggered("1", "false"))
	w.ApplyConfig(triggered("1", "true"), "-replace="+topicT)
	if _, now := c.describe("t"); now == id {
		t.Error("the topic was not replaced")
	}
}

// The reader of a taint's warning protects the topic, and later replaces it on purpose, with fewer partitions.
func TestRealTopic_NewProtectionStopsATaint(t *testing.T) {
	testenv.SkipShort(t)
	c := freshReal(t, realService)
	w := tftest.WithProvider(t, plainKafka(c))
	w.ApplyConfig(topic("t", 2, ""))
	c.do(func(ctx context.Context) error { return c.client.Produce(ctx, "t", "one", "two") })
	_, id := c.describe("t")

	w.Taint(topicT)
	w.Plan(tftest.Changes).Contains(t, titleDeletesData, "set deletion_protection = true")
	w.Write(topic("t", 2, "deletion_protection = true"))
	follow(w, w.Apply(tftest.Failure), "terraform untaint ADDRESS")
	w.Converge(topic("t", 2, "deletion_protection = true"))
	if _, now := c.describe("t"); now != id || c.ConsumeAll(t, "t") != 2 {
		t.Fatal("the topic or its records are gone")
	}

	fewer := topic("t", 1, "deletion_protection = true")
	follow(w, w.ExpectError(fewer, titleFewer), "terraform taint ADDRESS")
	follow(w, w.ExpectError(fewer, titleProtected,
		"untaint it, and apply deletion_protection = false with its current partitions. Then taint it again"),
		"terraform untaint ADDRESS")
	w.ApplyConfig(topic("t", 2, "deletion_protection = false"))
	w.Taint(topicT)
	w.Converge(fewer)
	if partitions, now := c.describe("t"); now == id || partitions != 1 {
		t.Errorf("the topic was not replaced, and has %d partitions", partitions)
	}
}

// A saved destroy plan must not delete a recreated topic, and a renamed block must not delete its topic.
func TestRealTopic_PreventsAccidentalDeletion(t *testing.T) {
	c := freshReal(t, realService)
	w := tftest.WithProvider(t, plainKafka(c))
	w.Converge(topic("t", 1, ""))
	w.Plan(tftest.Changes, "-destroy", "-out=saved")
	c.do(func(ctx context.Context) error { return c.client.Delete(ctx, "t") })
	c.create(kafkatest.RealTopic{Name: "t", Partitions: 1})
	_, id := c.describe("t")
	w.MustRun(tftest.Failure, "apply", "-no-color", "-input=false", "saved").Contains(t, titleIdentityMismatch)
	w.Apply(tftest.Success).Contains(t, titleIdentityMismatch, "1 changed")

	w.Write(topicAt("renamed", "t", 1, ""))
	w.Apply(tftest.Failure).Contains(t, titleNameConflict)
	if _, now := c.describe("t"); now != id {
		t.Errorf("the topic %s is now %q", id, now)
	}

	c.create(kafkatest.RealTopic{Name: "u", Partitions: 1})
	w.ExpectError(topic("t", 1, "")+topic("u", 1, ""), titleExists, "import {")
}

// New partitions get as many replicas as partition 0, which has too many during a reassignment.
func TestRealTopic_RejectsNewPartitionsDuringReassignment(t *testing.T) {
	c := freshReal(t, realService)
	w := tftest.WithProvider(t, plainKafka(c))
	const one = "replication_factor = 1\n  config = { \"min.insync.replicas\" = 1 }"
	w.Converge(topic("t", 1, one))
	c.do(func(ctx context.Context) error { return c.Fill(ctx, "t", 1, 3_000_000) })
	placed, err := c.client.Replicas(t.Context(), "t")
	if err != nil {
		t.Fatal(err)
	}

	away := 1 + placed[0].Replicas[0]%3
	c.do(func(ctx context.Context) error { return c.client.BeginReassignment(ctx, "t", away) })
	w.ExpectError(topic("t", 3, one), titleAlreadyReassigning)
	c.do(func(ctx context.Context) error { // what Kafka does without the check
		_, err := c.Admin(t).CreatePartitions(ctx, 1, "t")
		return err
	})

	c.do(func(ctx context.Context) error { return c.client.CancelReassignment(ctx, "t") })
	c.do(func(ctx context.Context) error {
		replicas, err := c.client.Replicas(ctx, "t")
		if len(replicas) != 2 || len(replicas[0].Replicas) != 1 || len(replicas[1].Replicas) != 2 {
			t.Errorf("%+v", replicas)
		}
		return err
	})
}

// A name that collides with an existing topic is only a warning, because the plan may delete that topic first.
func TestRealTopic_BrokerRejectionsFailPlan(t *testing.T) {
	c := freshReal(t, realService)
	w := tftest.WithProvider(t, plainKafka(c))
	w.ExpectError(configured(`"retention.byte" = 5`), titleUnknownSetting, "retention.bytes")
	w.ExpectError(configured(`"message.format.version" = 1`), titleUnknownSetting)
	w.ExpectError(configured(`"min.compaction.lag.ms" = 2000, "max.compaction.lag.ms" = 1000`), titleRejected,
		"INVALID_CONFIG")
	w.ExpectError(configured(`"flush.messages" = 0`), titleRejected, "INVALID_CONFIG")
	w.Converge(topicAt("t", "stock.levels", 1, ""))
	w.ExpectError(topicAt("t", "stock.levels", 1, "")+topicAt("u", "stock_levels", 1, ""), titleCollide)

	w.Write(topicAt("u", "stock_levels", 1, ""))
	w.Plan(tftest.Changes).Contains(t, titleCollides, "existing topic: stock.levels")
}

// Changes the replication factor from 1 to 3 to 2. No record may be lost, and replicas must be in different racks.
func TestRealTopic_ReassignmentUnderTraffic(t *testing.T) {
	c := freshReal(t, realService)
	w := tftest.WithProvider(t, plainKafka(c))
	const partitions = 6
	with := func(factor int) string {
		body := fmt.Sprintf("replication_factor = %d\n  config = { \"min.insync.replicas\" = 1 }", factor)
		return topic("t", partitions, body)
	}

	w.Converge(with(1))
	c.do(func(ctx context.Context) error { return c.Fill(ctx, "t", partitions, 1_000_000) })
	traffic := c.StartTraffic(t, "t")
	for _, factor := range []int{3, 2} {
		w.Converge(with(factor))
		c.do(func(ctx context.Context) error {
			placed, err := c.client.Replicas(ctx, "t")
			for p, partition := range placed {
				slices.Sort(partition.Replicas) // each broker has its own rack
				if len(slices.Compact(partition.Replicas)) != factor || len(partition.InSync) != factor {
					t.Errorf("partition %d: %+v", p, partition)
				}
			}
			return err
		})
	}

	if acknowledged, lost, err := traffic.Stop(); err != nil || len(lost) > 0 || acknowledged < 100 {
		t.Errorf("%d acknowledged, lost %d, %v", acknowledged, len(lost), err)
	}
	w.ExpectError(with(4), titleReplicas)
}

// The topic keeps its single replica while its resource omits replication_factor.
func TestRealTopic_MoreReplicasMeetMinInSyncReplicas(t *testing.T) {
	testenv.SkipShort(t)
	const minimum, advice = `config = { "min.insync.replicas" = 2 }` + "\n", "replication_factor = 3"
	c := freshReal(t, realRelayed)
	w := tftest.WithProvider(t, protected(c))
	w.ApplyConfig(topic("t", 1, `config = { "min.insync.replicas" = 1 }`+"\nreplication_factor = 1"))
	c.Produce(t, "t", filledRecords, 100)

	w.ExpectPlan(topic("t", 1, minimum), "Warning: min.insync.replicas exceeds", "Set "+advice+", or")

	w.ApplyConfig(topic("t", 1, minimum+advice)).Omits(t, "Warning")
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
	c.expectAllRecords()
}
