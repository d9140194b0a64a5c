// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package kafka_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// Each broker is killed or stopped and then restarted while topics are created, changed and deleted with Terraform's
// parallelism of ten. Nothing may fail, and no topic may be mistaken for someone else's.
func TestRealClient_SurvivesARollingRestart(t *testing.T) {
	testenv.SkipShort(t)
	cluster := kafkatest.StartSeparate(t, kafkatest.RealOptions{
		Nodes:  3,
		Config: map[string]string{"broker.session.timeout.ms": "6000", "broker.heartbeat.interval.ms": "500"},
	})
	cluster.AwaitHealthy(t.Context(), t)
	client := over(t, 30*time.Second, nil, strings.Split(cluster.Bootstrap(), ",")...)
	if _, err := client.Cluster.Snapshot(deadline(t, time.Minute)); err != nil {
		t.Fatal(err)
	}

	var restarted atomic.Bool
	go func() {
		defer restarted.Store(true)

		for i, node := range cluster.Nodes() {
			if i == 0 {
				node.Kill()
			} else if err := node.Stop(); err != nil {
				t.Error(err)
			}

			if err := node.Start(); err != nil {
				t.Error(err)
			}
			cluster.AwaitHealthy(t.Context(), t)
		}
	}()

	life := func(ctx context.Context, name string) error {
		topic := asked(name)
		topic.ReplicationFactor = 2
		if _, err := client.Topics.Create(ctx, topic); failure(err) != nil {
			return err
		}

		if err := client.Topics.Change(ctx, name, set("segment.ms", "9000")); err != nil {
			return err
		}
		return client.Topics.Delete(ctx, name, "")
	}

	rounds := 0
	for ctx := deadline(t, 5*time.Minute); !restarted.Load(); rounds++ {
		together(10, func(name string) {
			if err := life(ctx, fmt.Sprintf("%s-%d", name, rounds)); err != nil {
				t.Errorf("round %d, %s: %v", rounds, name, err)
			}
		})
	}

	t.Logf("%d topics lived while three brokers restarted", 10*rounds)
}
