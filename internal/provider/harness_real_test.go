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
)

var (
	// realService enforces the rule of Event Streams once it has a capacity: three nodes in three
	// racks, the service's defaults, and ready to create any topic that a client merely asks about.
	realService = kafkatest.RealOptions{
		Nodes: 3, Racks: []string{"a", "b", "c"}, Policy: "event_streams", EventStreamsDefaults: true,
		Config: map[string]string{"auto.create.topics.enable": "true"},
	}
	// realTiered is one node that tiers within seconds.
	realTiered = kafkatest.RealOptions{Tiered: true}
)

// realTimeout bounds what a test asks the cluster for itself.
const realTimeout = time.Minute

// realCluster is a shared cluster, emptied for one test, with a plain client.
type realCluster struct {
	*kafkatest.Real
	t      *testing.T
	client *kafkatest.RealClient
}

// freshReal empties the cluster of these options; nothing is enforced.
func freshReal(t *testing.T, options kafkatest.RealOptions) realCluster {
	t.Helper()
	real := kafkatest.SharedReal(t, options)
	real.Reset(t)
	return realCluster{Real: real, t: t, client: real.Client(t)}
}

// do asks the cluster for something and settles it on all brokers.
func (c realCluster) do(what func(ctx context.Context) error) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), realTimeout)
	defer cancel()
	if err := what(ctx); err != nil {
		c.t.Fatal(err)
	}
	c.Settle(c.t)
}

// create creates a topic behind Terraform's back.
func (c realCluster) create(topic kafkatest.RealTopic) {
	c.t.Helper()
	c.do(func(ctx context.Context) error { return c.client.Create(ctx, topic) })
}

// sets asserts what a topic itself sets; nil where there is no such topic.
func (c realCluster) sets(topic string, want map[string]string) {
	c.t.Helper()
	c.do(func(ctx context.Context) error {
		overrides, err := c.client.Overrides(ctx, topic)
		if diff := cmp.Diff(want, overrides); diff != "" {
			c.t.Errorf("settings of %s (-want +got):\n%s", topic, diff)
		}
		return err
	})
}

// describe returns a topic's partitions and id; 0 where there is no such topic.
func (c realCluster) describe(topic string) (partitions int, id string) {
	c.t.Helper()
	c.do(func(ctx context.Context) (err error) {
		partitions, id, err = c.client.Describe(ctx, topic)
		return err
	})
	return partitions, id
}

// has says whether a topic exists.
func (c realCluster) has(topic string) bool {
	c.t.Helper()
	partitions, _ := c.describe(topic)
	return partitions > 0
}
