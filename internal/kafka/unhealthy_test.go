// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"context"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
)

// A broker can also complete the handshake and ignore only the requests, as one with SASL and stuck handlers does.
// The callers queue for a mutex, so this test takes real time.
func TestClient_WaitsOnceForASilentBroker(t *testing.T) {
	t.Parallel()
	for _, requests := range [][]string{{""}, {"Metadata", "DescribeConfigs", "DescribeLogDirs", "ListOffsets"}} {
		fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 30})
		fake.CreateTopic(t, "old", 6, nil)
		servers := strings.Split(fake.Bootstrap(), ",")
		for _, request := range requests {
			fake.Disturb(t, kafkatest.Disturbance{Request: request, Broker: servers[0], How: kafkatest.Ignore})
		}

		var dials atomic.Int32
		client := over(t, 8*time.Second, func(ctx context.Context, network, address string) (net.Conn, error) {
			if address == servers[0] {
				dials.Add(1)
			}
			return (&net.Dialer{}).DialContext(ctx, network, address)
		}, servers[1])

		ctx := deadline(t, time.Minute)
		together(30, func(name string) {
			disks, diskErr := client.Usage.Disks(ctx)
			client.Usage.OffsetsOf(ctx, "old", 1)
			_, err := client.Topics.Create(ctx, asked(name))
			if failure(err) != nil || diskErr != nil || !slices.Equal(disks.Unresponsive, []int64{0}) {
				t.Errorf("%q: %v, %v, unresponsive %v", requests, err, diskErr, disks.Unresponsive)
			}
		})
		if n := dials.Load(); n != 1 {
			t.Errorf("%q: %d connections to the silent broker", requests, n)
		}
	}
}

// The default timeout allows a broker 7.5 seconds for each response.
func TestClient_TellsASlowBrokerFromASilentOne(t *testing.T) {
	t.Parallel()
	for delay, want := range map[time.Duration][]int64{7 * time.Second: nil, 8 * time.Second: {0}} {
		inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
			fake.CreateTopic(t, "old", 6, nil)
			servers := strings.Split(fake.Bootstrap(), ",")
			client, ctx := over(t, conn.DefaultRequestTimeout, fake.Dial, servers[1]), deadline(t, time.Hour)
			if _, err := client.Cluster.Snapshot(ctx); err != nil {
				t.Fatal(err)
			}

			fake.Disturb(t, kafkatest.Disturbance{Broker: servers[0], How: kafkatest.Stall, By: delay})
			if disks, err := client.Usage.Disks(ctx); err != nil || !slices.Equal(disks.Unresponsive, want) {
				t.Errorf("after %v, %v are unresponsive: %v", delay, disks.Unresponsive, err)
			}
		})
	}
}

// There is no other broker to turn to, so the slow response counts.
func TestClient_WaitsForTheLastBroker(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{Brokers: 1}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "old", 1, nil)
		client := opened(t, fake, conn.DefaultRequestTimeout)
		fake.Disturb(t, kafkatest.Disturbance{Request: "DescribeLogDirs", How: kafkatest.Stall, By: 9 * time.Second})

		if disks, err := client.Usage.Disks(deadline(t, time.Hour)); err != nil || len(disks.Dirs) != 1 {
			t.Errorf("%+v, %v", disks, err)
		}
	})
}

// Only the controller can create a topic here, so it gets another chance after it has been silent.
func TestClient_ReturnsToASilentBrokerThatItNeeds(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "old", 1, nil)
		client, ctx := opened(t, fake, 8*time.Second), deadline(t, time.Minute)

		repair := fake.Disturb(t, kafkatest.Disturbance{
			Broker: strings.Split(fake.Bootstrap(), ",")[2], How: kafkatest.Ignore,
		})
		if disks, err := client.Usage.Disks(ctx); err != nil || !slices.Equal(disks.Unresponsive, []int64{2}) {
			t.Fatal(disks.Unresponsive, err)
		}

		repair()
		if _, err := client.Topics.Create(ctx, asked("t")); failure(err) != nil || !fake.Has("t") {
			t.Error(err)
		}
	})
}

// The client library gives the first bootstrap server's ID to the one that replaces it.
func TestClient_SilentBootstrapServerHidesNoOtherBroker(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "old", 6, nil)
		first, _, _ := strings.Cut(fake.Bootstrap(), ",")
		fake.Disturb(t, kafkatest.Disturbance{Broker: first, How: kafkatest.Ignore})

		disks, err := connect(t, fake, 8*time.Second).Usage.Disks(deadline(t, time.Minute))
		if err != nil || !slices.Equal(disks.Unresponsive, []int64{0}) {
			t.Error(disks.Unresponsive, err)
		}
	})
}

// lateWriter sends at once, but returns a second later from each write after the handshake.
type lateWriter struct {
	net.Conn
	writes int
}

func (c *lateWriter) Write(p []byte) (int, error) {
	n, err := c.Conn.Write(p)
	if c.writes++; c.writes > 1 {
		time.Sleep(time.Second)
	}
	return n, err
}

// When the second bootstrap server responds, the client closes the connection on which it is writing to the first. That
// request never gets a response, although the broker is healthy.
func TestClient_RequestOnAClosedConnectionMakesNoBrokerSilent(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "old", 6, nil)
		servers := strings.Split(fake.Bootstrap(), ",")
		fake.Disturb(t, kafkatest.Disturbance{Broker: servers[1], How: kafkatest.Delay, By: time.Millisecond, Times: 1})

		var dials atomic.Int32
		client := over(t, 30*time.Second, func(ctx context.Context, network, address string) (net.Conn, error) {
			socket, err := fake.Dial(ctx, network, address)
			if err == nil && address == servers[0] && dials.Add(1) == 1 {
				return &lateWriter{Conn: socket}, nil
			}
			return socket, err
		}, servers[:2]...)

		ctx := deadline(t, time.Hour)
		if _, err := client.Cluster.Snapshot(ctx); err != nil {
			t.Fatal(err)
		}
		time.Sleep(10 * time.Second) // longer than the client waits for a response

		if disks, err := client.Usage.Disks(ctx); err != nil || len(disks.Unresponsive) > 0 {
			t.Errorf("%v are unresponsive: %v", disks.Unresponsive, err)
		}
	})
}

// The quota request waits behind a search on each connection, for longer than the client's patience.
func TestClient_BrokerThatSearchesIsNotSilent(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "t", 3, nil)
		ctx := deadline(t, time.Minute)
		for id := range int32(3) {
			if err := fake.Cluster.MoveTopicPartition("t", id, id); err != nil {
				t.Fatal(err)
			}
		}
		fake.WriteAged(t, "t", 3, kafkatest.Every(time.Hour, 3))

		client := opened(t, fake, 9*time.Second)
		fake.Disturb(t, kafkatest.Disturbance{Searches: true, How: kafkatest.Stall, By: 3 * time.Second, Times: 3})
		measured := make(chan measurement.Logs, 1)
		go func() { measured <- client.Usage.Logs(ctx) }()
		for len(measured) == 0 {
			if err := client.Cluster.Lookup(ctx, "t"); err != nil {
				t.Fatal(err)
			}
		}

		for id, p := range (<-measured)["t"] {
			if p.Failure != nil {
				t.Errorf("partition %d: %v", id, p.Failure)
			}
		}
	})
}

// CreateTopics has a connection of its own. After that one is lost, a request on the other still waits behind a search.
func TestClient_LostConnectionMakesNoBusyBrokerSilent(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		connection, err := conn.New(conn.Config{Servers: strings.Split(fake.Bootstrap(), ","), Dial: fake.Dial})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(connection.Close)
		broker, ctx := connection.Library().Broker(0), deadline(t, time.Hour)

		fake.Disturb(t, kafkatest.Disturbance{Request: "ListOffsets", How: kafkatest.Stall, By: 9 * time.Second})
		go func() { _, _ = broker.Request(ctx, kmsg.NewPtrListOffsetsRequest()) }()
		synctest.Wait()

		fake.Disturb(t, kafkatest.Disturbance{Request: "CreateTopics", How: kafkatest.CutBefore})
		if _, err := broker.Request(ctx, kmsg.NewPtrCreateTopicsRequest()); err == nil {
			t.Fatal("the connection was not lost")
		}
		synctest.Wait()

		if _, err := broker.Request(ctx, conn.OnlyBrokers()); err != nil {
			t.Error(err)
		}
	})
}

// Before a request to all brokers, the client library draws one for the metadata, and gives up after a few dead ones.
// One dead broker of three rarely causes that, so here most are dead.
func TestClient_CrashedBrokersHideNoOtherDisk(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{Brokers: 20}, func(t *testing.T, fake *kafkatest.Fake) {
		servers := strings.Split(fake.Bootstrap(), ",")
		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 30})

		var hasCrashed atomic.Bool
		client := over(t, 30*time.Second, func(ctx context.Context, network, address string) (net.Conn, error) {
			if hasCrashed.Load() && !slices.Contains(servers[:2], address) {
				return nil, connectionRefused
			}
			return fake.Dial(ctx, network, address)
		}, servers[0])

		ctx := deadline(t, time.Minute)
		if _, err := client.Cluster.Snapshot(ctx); err != nil {
			t.Fatal(err)
		}
		hasCrashed.Store(true)

		for range 8 {
			disks, err := client.Usage.FreshDisks()(ctx)
			if err != nil || disks.Brokers[0].TotalBytes == 0 || disks.Brokers[1].TotalBytes == 0 {
				t.Fatalf("%v, %v", disks.Brokers, err)
			}
		}
	})
}

// The only broker refuses two connections, so the client library has no other one to ask for the leader.
func TestClient_RepeatsAReadAfterARefusedConnection(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{Brokers: 1}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "t", 1, nil)

		var refusals atomic.Int32
		client := over(t, 30*time.Second, func(ctx context.Context, network, address string) (net.Conn, error) {
			if refusals.Add(-1) >= 0 {
				return nil, connectionRefused
			}
			return fake.Dial(ctx, network, address)
		}, fake.Bootstrap())

		ctx := deadline(t, time.Minute)
		if _, err := client.Usage.Disks(ctx); err != nil {
			t.Fatal(err)
		}

		refusals.Store(2)
		fake.Disturb(t, kafkatest.Disturbance{Request: "ListOffsets", How: kafkatest.CutBefore, Times: 1})
		if err := client.Usage.Logs(ctx)["t"][0].Failure; err != nil {
			t.Error(err)
		}
	})
}

// A broker forwards CreateTopics to the active controller, and does not respond until that does.
func TestClient_FrozenControllerLeavesTheBrokersDefaults(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{Config: map[string]string{"log.retention.ms": "1234"}},
		func(t *testing.T, fake *kafkatest.Fake) {
			fake.Disturb(t, kafkatest.Disturbance{Request: "CreateTopics", How: kafkatest.Ignore})

			snapshot, err := connect(t, fake, 4*time.Second).Cluster.Snapshot(deadline(t, time.Minute))
			if err != nil || snapshot.Defaults.Settings["retention.ms"] != "1234" {
				t.Errorf("%+v, %v", snapshot, err)
			}
		})
}
