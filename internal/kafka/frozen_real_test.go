// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real && unix

package kafka_test

import (
	"fmt"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// A frozen broker keeps its connections open and never responds. Clients that bootstrapped from it must fail over in
// time, including the third of them that take it for the controller, since metadata names a random broker. One client
// may fail by picking it three times to refresh the seeds; without that refresh, four to six of twelve fail.
func TestRealClient_SurvivesAFrozenBroker(t *testing.T) {
	testenv.SkipShort(t)
	cluster := kafkatest.StartSeparate(t, kafkatest.RealOptions{
		Nodes: 3,
		// The failover is shorter than one attempt.
		Config: map[string]string{"broker.session.timeout.ms": "2000", "broker.heartbeat.interval.ms": "500"},
	})

	cluster.AwaitHealthy(t.Context(), t)
	frozen := cluster.Follower(t)
	clients := map[string]*kafka.Client{}
	for i := range 12 {
		client := over(t, 12*time.Second, nil, frozen.Address)
		if _, err := client.Cluster.Snapshot(deadline(t, time.Minute)); err != nil {
			t.Fatal(err)
		}
		clients[fmt.Sprintf("t%02d", i)] = client
	}

	if err := frozen.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}

	var failed atomic.Int32
	together(len(clients), func(name string) {
		topic := asked(name)
		topic.ReplicationFactor = 2
		if _, err := clients[name].Topics.Create(deadline(t, time.Minute), topic); failure(err) != nil {
			t.Log(err)
			failed.Add(1)
		}
	})

	if n := failed.Load(); n > 1 {
		t.Errorf("%d of %d clients gave up", n, len(clients))
	}
}
