// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Command sandbox runs a simulated cluster on the loopback interface until it is interrupted. Getting started is
// written for it.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

const (
	gib = 1 << 30
	day = 24 * time.Hour

	diskBytes = 1024 * gib
)

// topics store 600 GiB: what their retention keeps, and half a segment for each partition. The traffic of "logs" rose
// yesterday, which is too recent for a plan, and is what the nightly check finds.
var topics = []kafkatest.FakeTraffic{
	{
		Topic: "orders", Partitions: 12, Retention: 7 * day,
		StoredBytes: 216 * gib, BytesPerDay: 30 * gib, LastDayBytes: 30 * gib,
	},
	{
		Topic: "payments", Partitions: 6, Retention: 30 * day,
		StoredBytes: 93 * gib, BytesPerDay: 3 * gib, LastDayBytes: 3 * gib,
	},
	{
		Topic: "logs", Partitions: 12, Retention: 7 * day,
		StoredBytes: 291 * gib, BytesPerDay: 24 * gib, LastDayBytes: 141 * gib,
	},
}

const greeting = `A simulated Kafka cluster is running. It has 3 brokers of 1 TiB, and the topics
orders, payments and logs store 600 GiB on each. In another terminal, run:

  export KAFKASTORAGE_BOOTSTRAP_SERVERS=%s
  export KAFKASTORAGE_TLS_ENABLED=false

This is not Kafka: it accepts settings that a broker rejects, and its traffic is
made up. Press Ctrl-C to stop it and discard your changes.
`

func main() {
	port := flag.Int("port", 0, "the port of the first broker; 0 chooses a free one")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx, *port, os.Stdout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "sandbox:", err)
		os.Exit(1)
	}
}

// run serves the cluster until ctx ends. It never moves to another port, because a reader who copies the guide's
// address would then apply to whatever listens there.
func run(ctx context.Context, port int, out io.Writer) error {
	options := kafkatest.TieredFake()
	options.Port = port
	cluster, err := kafkatest.NewFake(options)
	if err != nil {
		return fmt.Errorf("%w\nTo use a free port instead of %d, run: make sandbox PORT=0", err, port)
	}
	defer cluster.Close()

	if err := cluster.SimulateTraffic(diskBytes, topics); err != nil {
		return err
	}

	fmt.Fprintf(out, greeting, cluster.Cluster.ListenAddrs()[0])
	<-ctx.Done()
	return nil
}
