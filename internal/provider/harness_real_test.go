// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package provider_test

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

var (
	// realService imitates Event Streams: three nodes in three racks, the service's defaults, automatic topic creation,
	// and its storage rule once a capacity is set.
	realService = kafkatest.RealOptions{
		Nodes: 3, Racks: []string{"a", "b", "c"}, Policy: "event_streams", EventStreamsDefaults: true,
		Config: map[string]string{"auto.create.topics.enable": "true"},
	}
	// realTiered is one node that copies segments to remote storage within seconds.
	realTiered = kafkatest.RealOptions{Tiered: true}
)

// realTimeout limits a test's own requests to the cluster.
const realTimeout = time.Minute

// realCluster is a shared cluster, emptied for one test, with a plain client.
type realCluster struct {
	*kafkatest.Real
	t      *testing.T
	client *kafkatest.RealClient
}

// freshReal returns the shared cluster for these options, without topics and without a capacity.
func freshReal(t *testing.T, options kafkatest.RealOptions) realCluster {
	t.Helper()
	testenv.RequireTerraform(t)
	real := kafkatest.SharedReal(t, options)
	real.Reset(t)
	return realCluster{Real: real, t: t, client: real.Client(t)}
}

// dedicatedReal starts a cluster that stops when the test ends. A shared one would use CPU time until the last test.
func dedicatedReal(t *testing.T, options kafkatest.RealOptions) realCluster {
	t.Helper()
	testenv.RequireTerraform(t)
	real := kafkatest.StartReal(t, options)
	return realCluster{Real: real, t: t, client: real.Client(t)}
}

// do runs a request and waits until all brokers have seen its effect.
func (c realCluster) do(what func(ctx context.Context) error) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), realTimeout)
	defer cancel()

	if err := what(ctx); err != nil {
		c.t.Fatal(err)
	}

	c.Settle(c.t)
}

// create creates a topic outside Terraform.
func (c realCluster) create(topic kafkatest.RealTopic) {
	c.t.Helper()
	c.do(func(ctx context.Context) error { return c.client.Create(ctx, topic) })
}

// expectOverrides asserts a topic's overrides. nil expects the topic not to exist.
func (c realCluster) expectOverrides(topic string, want map[string]string) {
	c.t.Helper()
	c.do(func(ctx context.Context) error {
		overrides, err := c.client.Overrides(ctx, topic)
		if diff := cmp.Diff(want, overrides); diff != "" {
			c.t.Errorf("settings of %s (-want +got):\n%s", topic, diff)
		}
		return err
	})
}

// describe returns a topic's partition count and ID, or 0 if it does not exist.
func (c realCluster) describe(topic string) (partitions int, id string) {
	c.t.Helper()
	c.do(func(ctx context.Context) (err error) {
		partitions, id, err = c.client.Describe(ctx, topic)
		return err
	})
	return partitions, id
}

// has reports whether a topic exists.
func (c realCluster) has(topic string) bool {
	c.t.Helper()
	partitions, _ := c.describe(topic)
	return partitions > 0
}
