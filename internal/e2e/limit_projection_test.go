// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func TestStorageLimit_CountsRatesOfUnchangedTopics(t *testing.T) {
	t.Parallel()
	fake := smallDisks(t, nil)
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))
	w.Converge(declared("a", 850, ""))

	fake.ForgetRequests()
	w.Plan(tftest.NoChanges)
	if requests := fake.Requests(); requests["DescribeLogDirs"]+requests["ListOffsets"] > 0 {
		t.Errorf("a plan without changes measures the cluster: %v", requests)
	}

	w.ExpectError(declared("a", 850, "")+declared("b", 850, "depends_on = [kafkastorage_topic.a]"),
		titleLimit, `Topic "b" at 850 B/s would fill`, "with kafkastorage_topic.b")
	w.ExpectError(declared("a", 850, "depends_on = [kafkastorage_topic.b]")+declared("b", 850, ""),
		titleLimit, `Topic "b" at 850 B/s would fill`, "with kafkastorage_topic.a")

	w.Write(declared("a", 85_000_000, ""))
	w.Apply(tftest.Success).Contains(t, "Warning: "+titleLimit)
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
}

func TestStorageLimit_LowerRateGetsSegmentAdvice(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, providerBlock(smallDisks(t, nil).Bootstrap(), ""))
	daily := func(rate string) string {
		return topic("t", 1, "throughput_bytes_per_second = "+rate+"\n"+`config = { "retention.ms" = 86400000 }`)
	}

	w.Converge(daily("1000000"))
	w.Write(daily("100"))
	w.Plan(tftest.Changes).Contains(t, titleOutlives)
}

func TestStorageLimit_DataSourceAgreesWithResources(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, withQuota(smallDisks(t, map[string]int64{"old": 222 << 20}), "kafka", 900<<20, ""))
	const config = `config = { "retention.bytes" = 73400320, "segment.bytes" = 4194304, "segment.index.bytes" = 1024 }`
	const numbers = `Topic "new" needs 666.3 MiB, but only 99.0 MiB is available`

	w.ExpectError(topic("new", 3, config), titleLimit, numbers, `"old" 666.0 MiB`)
	w.ExpectError(dataBlock("enforce = true\nplanned_topics = { new = { partitions = 3, "+config+" } }"),
		titleLimit, numbers)

	w.Converge(dataBlock(""))
	w.ExpectState("data.kafkastorage_reserved_storage.all", map[string]string{
		"live_bytes": "0", "available_bytes": fmt.Sprint(765 << 20),
		"unreserved_bytes": fmt.Sprint(666 << 20), "headroom_bytes": fmt.Sprint(99 << 20),
		"live_partitions": "1", "peak_partitions": "1", "peak_replicas_per_broker": "1",
		"summary": `"0 B reserved, 0 B after this plan, plus 666.0 MiB beyond reservations, limit 765.0 MiB, ` +
			`99.0 MiB left"`,
	})
}

func TestStorageLimit_WarnsOnceIfSizesCannotBeRead(t *testing.T) {
	t.Parallel()
	permissions := kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs", "Create", "AlterConfigs")
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
		Permissions: append(permissions, kafkatest.Permission{Operation: "DescribeConfigs"}),
	})
	w := tftest.WithProvider(t, withQuota(fake, "kafka", 1<<40, ""))

	w.Write(topic("a", 1, gibibyte) + topic("b", 1, gibibyte))
	got := w.Plan(tftest.Changes)
	got.Contains(t, "Warning: "+titleNoDisks, "--operation Describe --cluster")
	got.Omits(t, "similar warning")
	w.Converge(topic("a", 1, gibibyte) + dataBlock(""))
}

func TestPartitionLimits_SumOverThePlan(t *testing.T) {
	t.Parallel()
	const title = "Partition limit exceeded"
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t,
		providerBlock(fake.Bootstrap(), "platform = \"event_streams\"\nstorage_quota { max_partitions = 10 }"))

	w.ExpectError(topic("a", 6, "")+topic("b", 6, ""), title, "12 partitions", "partitions = 5 on the 2 new")
	w.Converge(topic("a", 6, "") + topic("b", 4, ""))

	w.Header = plainKafka(fake)
	for _, variable := range []string{"KAFKASTORAGE_MAX_PARTITIONS", "KAFKASTORAGE_MAX_REPLICAS_PER_BROKER"} {
		w.Env[variable] = "9"
		w.ExpectError(topic("a", 7, ""), title) // the deletion frees nothing in the same plan
		w.Write(topic("a", 6, gibibyte))
		w.Plan(tftest.Changes)
		delete(w.Env, variable)
	}
}

// The topic's only partition stores 100 MiB on broker 0. Broker 1 has 85 MiB free, and broker 2 is empty.
func TestReplicationFactor_RespectsFreeSpaceAndCordons(t *testing.T) {
	t.Parallel()
	for _, quota := range []string{"storage_quota {}", ""} {
		fake := kafkatest.StartFake(t, tieredFake())
		reassignments := fake.Reassignments(t)
		w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), quota))
		disks := kafkatest.FakeDisks{TotalBytes: 200 << 20}
		fake.SetDisks(disks)
		w.ApplyConfig(topic("t", 1, "replication_factor = 1"))
		reassignments.Place("t", 0, 0)

		disks.Topics, disks.UsedOn = map[string]int64{"t": 100 << 20}, map[int32]int64{0: 100 << 20, 1: 115 << 20}
		disks.Cordoned = []int32{2}
		fake.SetDisks(disks)
		w.ExpectError(topic("t", 1, "replication_factor = 3"), "Replication factor needs a cordoned broker", "broker 2")
		if quota != "" {
			w.ExpectError(topic("t", 1, "replication_factor = 2"), titleLimit, "would fill broker 1 to 108%")
		}

		disks.Cordoned = nil
		fake.SetDisks(disks)
		w.ApplyConfig(topic("t", 1, "replication_factor = 2")).Omits(t, "Warning")
		if got := reassignments.Replicas("t", 0); !slices.Equal(got, []int32{0, 2}) {
			t.Errorf("with %q, the replicas are on %v", quota, got)
		}
	}
}

// The large topic is planned again after the small one was created, and the disks have filled up since the plan.
func TestStorageLimit_ApplyStopsOnlyForAFullDisk(t *testing.T) {
	t.Parallel()
	for used, isCreated := range map[int64]bool{110 << 20: true, 150 << 20: false} {
		fake := smallDisks(t, nil)
		w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))
		w.Write(declared("small", 1, "") + declared("large", 850, "depends_on = [kafkastorage_topic.small]"))
		w.Plan(tftest.Changes, "-out=saved")

		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 300 << 20, UsedBytes: used})
		got := w.Run("apply", "-no-color", "saved")
		got.Contains(t, titleLimit)
		if !fake.Has("small") || fake.Has("large") != isCreated || (got.Code == tftest.Success) != isCreated {
			t.Errorf("with %d MiB used, the large topic exists: %t\n%s", used>>20, fake.Has("large"), got.Text)
		}
	}
}

// The busy topic fills a segment of 1 GiB in 11 minutes, and the quiet one in 9 days.
func TestAdvice_AboutSegmentsUsesTheMeasuredRate(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), ""))
	keep := func(hours int) string { return configured(fmt.Sprint(`"retention.ms" = `, hours*3_600_000)) }
	w.ApplyConfig(keep(24))
	ages := kafkatest.Every(time.Minute, 121)
	fake.WriteAged(t, "t", 1, ages)

	w.Write(keep(3))
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{"t": 11 << 30}})
	w.Plan(tftest.Changes).Omits(t, titleOutlives)
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{"t": 10 << 20}})
	w.Plan(tftest.Changes).Contains(t, titleOutlives)
}

// Broker 1 has ten replicas already. The provider reads the disks only to place the new replicas.
func TestReplicationFactor_RespectsTheReplicaLimit(t *testing.T) {
	t.Parallel()
	for _, more := range []string{"", `topic_prefix = "t"`} {
		fake := kafkatest.StartFake(t, tieredFake())
		reassignments := fake.Reassignments(t)
		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 200 << 20, UsedOn: map[int32]int64{2: 100 << 20}})
		w := tftest.WithProvider(t, plainKafka(fake))
		w.ApplyConfig(topic("t", 4, "replication_factor = 1") + topic("other", 10, "replication_factor = 1"))
		for id := range int32(10) {
			reassignments.Place("t", id%4, 0)
			reassignments.Place("other", id, 1)
		}

		w.Header = providerBlock(fake.Bootstrap(), "storage_quota {\nmax_replicas_per_broker = 10\n"+more+"\n}")
		w.ApplyConfig(topic("t", 4, "replication_factor = 2") + topic("other", 10, "replication_factor = 1"))
		for id := range int32(4) {
			if got := reassignments.Replicas("t", id); !slices.Contains(got, 2) {
				t.Errorf("with %q, partition %d is on %v", more, id, got)
			}
		}
	}
}
