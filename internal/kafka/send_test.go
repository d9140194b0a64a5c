// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

type dial = func(ctx context.Context, network, address string) (net.Conn, error)

// over returns a client that uses the given dialer.
func over(t *testing.T, timeout time.Duration, network dial, servers ...string) *kafka.Client {
	t.Helper()
	config := conn.Config{Servers: servers, ClientID: "test", RequestTimeout: timeout, Dial: network}
	client, err := kafka.New(config, kafka.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}

// connectionRefused is the error for a port with no listener.
var connectionRefused = &net.OpError{Op: "dial", Net: "tcp", Err: os.NewSyscallError("connect", syscall.ECONNREFUSED)}

// A starting cluster first refuses connections, then closes them, and finally serves. All callers share one wait.
func TestClient_WaitsForStartingCluster(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	var dials atomic.Int32
	client := over(t, 20*time.Second, func(ctx context.Context, network, address string) (net.Conn, error) {
		switch n := dials.Add(1); {
		case n <= 7:
			return nil, connectionRefused
		case n <= 12:
			ours, theirs := net.Pipe()
			return ours, theirs.Close()
		}
		return (&net.Dialer{}).DialContext(ctx, network, address)
	}, strings.Split(fake.Bootstrap(), ",")...)
	ctx := deadline(t, 40*time.Second)
	together(20, func(name string) {
		if err := client.Cluster.Lookup(ctx, name); !kafka.IsUnknownTopic(err) {
			t.Errorf("%v", err)
		}
	})

	if n := dials.Load(); n < 13 || n > 40 {
		t.Errorf("%d dials for 20 callers", n)
	}
}

// After the bootstrap has failed, later callers get the same error immediately. Only a cancellation is not cached.
func TestClient_CachesBootstrapFailure(t *testing.T) {
	var dials atomic.Int32
	client := over(t, 2*time.Second, func(context.Context, string, string) (net.Conn, error) {
		dials.Add(1)
		return nil, connectionRefused
	}, "192.0.2.1:9092")
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := client.Cluster.Snapshot(cancelled); !errors.Is(err, context.Canceled) {
		t.Errorf("cancelled: %v", err)
	}

	_, first := client.Cluster.Snapshot(deadline(t, 10*time.Second))
	tried := dials.Load()
	second := client.Cluster.Lookup(deadline(t, 10*time.Second), "t")
	if dials.Load() != tried {
		t.Errorf("%d dials more for the second", dials.Load()-tried)
	}

	for _, err := range []error{first, second} {
		var failed *conn.ConnectError
		if !errors.As(err, &failed) || failed.Title != "Connection to Kafka was refused" ||
			!errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("%v", err)
		}
	}
}

// Some bootstrap servers may accept connections without responding, or be behind a network that drops packets. They
// must not delay finding one that works.
func TestClient_SkipsHangingBootstrapServers(t *testing.T) {
	for name, hang := range map[string]func(ctx context.Context) (net.Conn, error){
		"silent": func(context.Context) (net.Conn, error) {
			ours, theirs := net.Pipe()
			go func() { _, _ = io.Copy(io.Discard, theirs) }()
			return ours, nil
		},
		"dropped": func(ctx context.Context) (net.Conn, error) { <-ctx.Done(); return nil, ctx.Err() },
	} {
		fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
		good, _, _ := strings.Cut(fake.Bootstrap(), ",")
		servers := []string{good}
		for i := range 9 {
			servers = append(servers, fmt.Sprintf("hanging-%d.invalid:9092", i))
		}

		client := over(t, time.Hour, func(ctx context.Context, network, address string) (net.Conn, error) {
			if strings.HasPrefix(address, "hanging") {
				return hang(ctx)
			}
			return (&net.Dialer{}).DialContext(ctx, network, address)
		}, servers...)
		_, err := client.Cluster.Snapshot(deadline(t, 9*time.Second)) // before the first dial gives up
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// A broker that never responds costs one attempt, not the whole request timeout.
func TestClient_FailsOverFromUnresponsiveBroker(t *testing.T) {
	t.Parallel()
	const timeout = 6 * time.Second
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := opened(t, fake, timeout)
		for _, write := range allWrites(deadline(t, time.Minute), client) {
			remove := fake.Disturb(t, kafkatest.Disturbance{
				Request: write.request, Writes: true, How: kafkatest.Delay, By: 10 * time.Second, Times: 1,
			})

			err := write.call()
			if failure(err) != nil || remove() != 1 {
				t.Errorf("%s: %v", write.request, err)
			}
		}
	})
}

// write is one kind of write.
type write struct {
	request string
	call    func() error
}

// allWrites returns one write of each kind, in a valid order.
func allWrites(ctx context.Context, client *kafka.Client) []write {
	return []write{
		{"CreateTopics", func() error { _, err := client.Topics.Create(ctx, asked("t")); return err }},
		{"CreatePartitions", func() error { return client.Topics.SetPartitions(ctx, "t", 5) }},
		{"IncrementalAlterConfigs", func() error {
			return client.Topics.Change(ctx, "t", set("segment.ms", "9000"))
		}},
		{"DeleteTopics", func() error { return client.Topics.Delete(ctx, "t", "") }},
	}
}

// A request on an abandoned connection must not be executed after later requests. The reset clears the broker's
// buffers.
func TestClient_ResetsAbandonedConnections(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = listener.Close() }()

	client := over(t, time.Second, nil, listener.Addr().String())
	go func() { _, _ = client.Cluster.Snapshot(t.Context()) }()
	conn, err := listener.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close() }()

	if _, err := io.Copy(io.Discard, conn); !errors.Is(err, syscall.ECONNRESET) { // the client gives up
		t.Errorf("the connection ended with %v", err)
	}
}
