// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package kafka_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// A quota of two topics per second (KIP-599) allows a burst and throttles the rest. With Terraform's parallelism of
// ten, all topics are eventually created, although that exceeds the request timeout.
func TestRealCreate_WaitsForTheMutationQuota(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const topics, timeout = 60, 10 * time.Second
	real := kafkatest.StartReal(t, kafkatest.RealOptions{})
	admin := real.Admin(t)
	id := "test"
	altered, err := admin.AlterClientQuotas(t.Context(), []kadm.AlterClientQuotaEntry{{
		Entity: kadm.ClientQuotaEntity{{Type: "client-id", Name: &id}},
		Ops:    []kadm.AlterClientQuotaOp{{Key: "controller_mutation_rate", Value: 2}},
	}})
	if err != nil || altered[0].Err != nil {
		t.Fatal(err, altered)
	}

	client := over(t, timeout, nil, strings.Split(real.Bootstrap(), ",")...)
	if _, err := client.Cluster.Snapshot(deadline(t, time.Minute)); err != nil {
		t.Fatal(err)
	}

	ctx := deadline(t, 2*time.Minute)
	together(10, func(name string) {
		for i := range topics / 10 {
			topic := kafka.NewTopic{Name: fmt.Sprint(name, "-", i), Partitions: 1, ReplicationFactor: 1}
			if _, err := client.Topics.Create(ctx, topic); err != nil {
				t.Errorf("%s-%d: %v", name, i, err)
			}
		}
	})

	listed, err := admin.ListTopics(t.Context())
	if err != nil || len(listed) != topics {
		t.Errorf("%d topics: %v", len(listed), err)
	}

	// A caller whose deadline is shorter than the throttle time gets the throttling error, and creates nothing.
	late := kafka.NewTopic{Name: "late", Partitions: 50, ReplicationFactor: 1}
	_, err = client.Topics.Create(deadline(t, time.Second), late)
	for err == nil { // the first request over the quota still succeeds
		later := kafka.NewTopic{Name: "later", Partitions: 1, ReplicationFactor: 1}
		_, err = client.Topics.Create(deadline(t, time.Second), later)
	}

	if !kafka.IsThrottled(err) {
		t.Error(err)
	}

	// Validate-only requests also use quota. The first throttled one cancels those in flight, which would time out.
	plan := over(t, timeout, nil, strings.Split(real.Bootstrap(), ",")...)
	together(10, func(name string) {
		topic := kafka.NewTopic{Name: "plan-" + name, Partitions: 50, ReplicationFactor: 1}
		if err := plan.Topics.ValidateCreate(deadline(t, time.Minute), topic); err != nil && !kafka.IsThrottled(err) {
			t.Errorf("%s: %v", name, err)
		}
	})
}
