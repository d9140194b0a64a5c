// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/plancheck"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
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

func plansOnce(address string, action plancheck.ResourceActionType) resource.ConfigPlanChecks {
	return resource.ConfigPlanChecks{
		PreApply:             []plancheck.PlanCheck{plancheck.ExpectResourceAction(address, action)},
		PostApplyPostRefresh: []plancheck.PlanCheck{plancheck.ExpectEmptyPlan()},
	}
}

// secureCluster is a shared cluster with an authorizer and secure listeners.
type secureCluster struct {
	realCluster
	*kafkatest.RealSecurity

	files map[string]string // the client's certificates, keys and token
}

func freshSecure(t *testing.T) secureCluster {
	t.Helper()
	real := freshReal(t, kafkatest.RealOptions{Security: true, Nodes: 2, Tiered: true})
	real.AddScramUsers(t)
	c := secureCluster{realCluster: real, RealSecurity: real.Security(t)}
	stranger, err := kafkatest.NewAuthority("stranger")
	if err != nil {
		t.Fatal(err)
	}

	client, err := c.Authority.Issue(kafkatest.CertificateOptions{Name: kafkatest.UserRoot})
	if err != nil {
		t.Fatal(err)
	}

	expired, err := c.Authority.Issue(kafkatest.CertificateOptions{Name: kafkatest.UserRoot, Expired: true})
	if err != nil {
		t.Fatal(err)
	}

	c.files = map[string]string{
		"ca.pem": c.Authority.PEM, "stranger.pem": stranger.PEM, "client.pem": client.PEM, "client.key": client.Key,
		"expired.pem": expired.PEM, "expired.key": expired.Key, "token": c.Signer.Token(kafkatest.UserRoot) + "\n",
	}

	return c
}

// provider returns a provider block for a listener, with additional content. "" selects the plaintext listener.
func (c secureCluster) provider(listener, more string) string {
	address := c.Address(listener)
	if listener == "" {
		address = c.Bootstrap()
	}
	return fmt.Sprintf("provider \"kafkastorage\" {\n  bootstrap_servers = [%q]\n  request_timeout = \"10s\"\n"+
		"  advice = false\n  %s\n}\n", address, more)
}

// as returns a provider block that authenticates as a user, with additional content.
func (c secureCluster) as(user, more string) string {
	return c.provider(kafkatest.ListenerSASL, noTLS+saslBlock("plain", user, kafkatest.Password(user))+more)
}

// Nested blocks of the provider configuration.
const (
	noTLS   = "tls { enabled = false }\n"
	trusted = "tls { ca_pem = \"ca.pem\" }\n"
)

func saslBlock(mechanism, user, password string) string {
	return fmt.Sprintf("sasl {\n mechanism = %q\n username = %q\n password = %q\n}\n", mechanism, user, password)
}

const (
	mebibyte = 1 << 20
	oneDay   = 24 * time.Hour
	oneYear  = 365 * oneDay
)

// withDisksOf returns a cluster with disks of some MiB, and a workspace that checks them.
func withDisksOf(t *testing.T, mebibytes int64, arguments string) (realCluster, *tftest.Workspace) {
	t.Helper()
	c := freshReal(t, realRelayed)
	c.Relay.SetDisks(mebibytes*mebibyte, 0)
	return c, tftest.WithProvider(t, providerBlock(c.Bootstrap(), arguments+"\nadvice = false\nstorage_quota {}"))
}

// history is a topic with three replicas, and the records that each of its partitions has got.
type history struct {
	name       string
	partitions int
	retention  time.Duration
	settings   map[string]string
	// perDay is the size in MiB of 24 records in each partition together, so it is a daily rate for hourly records.
	perDay float64
	ages   []time.Duration
}

// write creates the topic. It sets the retention last, so that no broker deletes anything meanwhile.
func (c realCluster) write(h history) {
	c.t.Helper()
	settings := map[string]string{"retention.ms": "-1", "segment.bytes": fmt.Sprint(mebibyte)}
	maps.Copy(settings, h.settings)
	c.create(kafkatest.RealTopic{
		Name: h.name, Partitions: int64(h.partitions), ReplicationFactor: 3, Settings: settings,
	})

	size := int(h.perDay * mebibyte / 24 / float64(h.partitions))
	c.do(func(ctx context.Context) error {
		return kafkatest.WriteAgedTo(ctx, c.Bootstrap(), h.name, h.partitions, size, h.ages)
	})
	c.keep(h.name, h.retention)
}

func (c realCluster) alter(topic string, change kafkatest.RealChange) {
	c.t.Helper()
	c.do(func(ctx context.Context) error { return c.client.Alter(ctx, topic, change) })
}

// awaitDeletion waits until every partition has lost its records before an offset. Followers delete on their own, and
// can have other segments than their leader, so it also waits until no replica has more than bytesLeft.
func (c realCluster) awaitDeletion(topic string, offset, bytesLeft int64) {
	c.t.Helper()
	for partition := range must(c.client.Replicas(c.t.Context(), topic)) {
		c.AwaitOffsets(c.t, topic, int32(partition), func(o kafkatest.Offsets) bool {
			return o.EarliestLocal >= offset || o.Latest == 0 // some tests only write to one partition
		})
	}
	c.AwaitSize(c.t, topic, bytesLeft)
}

func hourly(hours int) []time.Duration { return kafkatest.Every(time.Hour, hours) }

// weekOf is a new topic that keeps a week of some MiB a day on each of three brokers.
func weekOf(perDay float64) string {
	return topic("new", 1, fmt.Sprintf(`replication_factor = 3
  throughput_bytes_per_second = %.0f
  config = { "segment.bytes" = 1048576 }`, perDay*mebibyte/86400))
}

// fillRemoteTier writes records to topic "t", and waits until 180 of them are only in the remote tier.
func (c realCluster) fillRemoteTier() {
	c.t.Helper()
	c.Produce(c.t, "t", tieredRecords, filledBytes)
	c.AwaitOffsets(c.t, "t", 0, func(o kafkatest.Offsets) bool { return o.EarliestLocal >= 180 })
}

// during calls again in a loop until run returns, and counts the calls.
func (c secureCluster) during(again func(context.Context) error, run func()) (times int) {
	c.t.Helper()
	stop, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		for ; ; times++ {
			select {
			case <-stop:
				return
			default:
			}
			if err := again(c.t.Context()); err != nil {
				c.t.Errorf("after %d times: %v", times, err)
				return
			}
		}
	}()
	run()
	close(stop)
	<-done
	return times
}

// Ten records of 100 kB fit in a 1 MiB segment, so 45 records give four rolled segments and an active one. A local
// retention of 1 MiB deletes three segments from the broker.
const (
	filledRecords = 45
	filledRolled  = 4
	filledLocal   = 30 // the resulting local log start offset
	filledBytes   = 100_000

	smallSegments = `"segment.bytes" = 1048576, "retention.ms" = 3600000, "retention.bytes" = 1073741824`
	smallLocal    = "local_retention_bytes = 1048576"
)

// freshZooKeeper returns the shared cluster of three ZooKeeper-mode brokers, without topics.
func freshZooKeeper(t *testing.T) secureCluster {
	t.Helper()
	real := freshReal(t, kafkatest.RealOptions{ZooKeeper: true, Nodes: 3, Security: true})

	return secureCluster{realCluster: real, RealSecurity: real.Security(t)}
}
