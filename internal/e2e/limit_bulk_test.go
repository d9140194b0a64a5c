// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const (
	dayMs          = 86_400_000
	retentionMs    = "retention.ms"
	retentionBytes = "retention.bytes"
)

// bulkLimits are the arguments of storage_quota. The cluster has three disks of 1 TiB.
var bulkLimits = []string{
	"", "capacity_bytes = 3298534883328", "capacity_bytes = 2199023255552\naccounting = \"measured\"",
	"max_partitions = 150", "max_replicas_per_broker = 150", strictQuota,
	"capacity_bytes = 3298534883328\nmax_partitions = 150\nmax_replicas_per_broker = 160",
}

// randomBulkChange returns up to three groups of equal topics, and the traffic of those that exist. Together, they ask
// for about as much as the disks have, or for several times that.
func randomBulkChange(random *rand.Rand) (planned bulkPlan, traffic []kafkatest.FakeTraffic) {
	groups := 1 + random.IntN(3)
	for _, group := range []string{"a", "b", "c"}[:groups] {
		count, days := oneOf(random, 1, 2, 3, 5, 9, 12), oneOf[int64](random, 7, 14, 30)
		partitions := oneOf[int64](random, 3, 6, 12, 24, 48)
		bytes := oneOf[int64](random, 800, 1000, 1400, 3000) << 30 / int64(groups*count)

		values := topicValues{"partitions": partitions, "replication_factor": 3, "segment.bytes": 128 << 20}
		timeKey, isTiered := retentionMs, random.IntN(3) == 0
		if isTiered {
			values[retentionMs], timeKey = 90*dayMs, oneOf(random, localKey, "local_retention_ms")
		}

		// A new topic with a tiered storage resource counts as untiered, so only existing topics get one.
		isNew := random.IntN(2) == 0 && timeKey != "local_retention_ms"
		values[timeKey] = days * dayMs
		if isNew && !isTiered && random.IntN(3) == 0 {
			values[retentionBytes] = bytes / partitions
		}

		topics := equalTopics(group, count, bytes/days/86_400, values)
		for i := range topics {
			topics[i].isTiered = isTiered
		}
		if isNew {
			planned = append(planned, topics...)
			continue
		}

		today := topicValues{timeKey: oneOf[int64](random, 1, 2, 3) * dayMs, "partitions": oneOf(random, 3, partitions)}
		perDay := bytes / days
		for _, b := range topics {
			b.today, b.rate = values.with(today), 0
			planned, traffic = append(planned, b), append(traffic, kafkatest.FakeTraffic{
				Topic: b.name, Partitions: int32(today["partitions"]),
				Retention:   time.Duration(b.today[retentionMs]) * time.Millisecond,
				StoredBytes: perDay * (today[timeKey] / dayMs), BytesPerDay: perDay, LastDayBytes: perDay,
			})
		}
	}
	return planned, traffic
}

// bulkCluster has the existing topics of a plan, with today's settings.
func bulkCluster(t *testing.T, planned bulkPlan, traffic []kafkatest.FakeTraffic) *kafkatest.Fake {
	t.Helper()
	fake := kafkatest.StartFake(t, tieredFake())
	if err := fake.SimulateTraffic(1<<40, traffic); err != nil {
		t.Fatal(err)
	}

	for _, b := range planned {
		if b.today == nil {
			continue
		}

		settings := map[string]string{"segment.bytes": fmt.Sprint(b.today["segment.bytes"])}
		if b.isTiered {
			settings[enableKey] = "true"
			settings[localKey] = fmt.Sprint(b.today[localKey] + b.today["local_retention_ms"])
		}
		alter(t, fake, b.name, settings)
	}
	return fake
}

// judgeFairness rejects an edit that leaves a topic less than a quarter of what it asked for while an equal one keeps
// more, and one that takes something that a topic has today.
func judgeFairness(t *testing.T, planned, edited bulkPlan, errors []diagnostic) {
	t.Helper()
	for i, b := range edited {
		for key, asked := range planned[i].planned {
			value := b.planned[key]
			equalKeepsMore := slices.ContainsFunc(edited, func(other bulkTopic) bool {
				return other.group == b.group && other.planned[key] > value
			})
			if value < asked/4 && equalKeepsMore || key != localKey && value < b.today[key] {
				t.Errorf("%s of %s goes from %d to %d: %+v", key, b.name, asked, value, errors)
			}
		}
	}
}

func TestSuggestions_BulkChangesGetAFairEditThatPasses(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()

	cases, rejected, followed := tftest.CasesOr(2*len(bulkLimits)), 0, 0
	for seed := range cases {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			planned, traffic := randomBulkChange(rand.New(rand.NewPCG(6, uint64(seed))))
			w := limitedWorkspace(t, bulkCluster(t, planned, traffic), "kafka", bulkLimits[seed%len(bulkLimits)])

			errors := rejections(w, planned.String(), len(planned))
			if len(errors) == 0 {
				w.ExpectSavedPlanToApply()
				return
			}
			t.Logf("%+v", errors)

			edits := planned.followErrors(t, errors)
			for _, edited := range edits {
				judgeFairness(t, planned, edited, errors)
				expectHarmlessPass(w, edited, errors)
			}
			rejected, followed = rejected+1, followed+min(len(edits), 1)
			if len(edits) > 0 && !t.Failed() {
				w.ExpectSavedPlanToApply()
			}
		})
	}

	t.Logf("of %d plans, %d were rejected, and %d of those got an edit", cases, rejected, followed)
	if rejected == 0 || followed < rejected*3/4 {
		t.Error("too few plans were rejected and got an edit")
	}
}
