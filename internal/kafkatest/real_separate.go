// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// Separate is a real cluster with one process per node, so that nodes can be restarted individually. It has no policy.
type Separate struct {
	*Real
	nodes []*SeparateNode
}

// SeparateNode is one node of a [Separate] cluster.
type SeparateNode struct {
	// Address is that of its plaintext listener.
	Address string

	arguments []string
	dir       string
	process   *realProcess
}

// StartSeparate starts a [Separate] cluster for one test.
func StartSeparate(tb testing.TB, opts RealOptions) *Separate {
	tb.Helper()
	testenv.RequireJava(tb)
	classPath, err := installKafka(opts)
	if err != nil {
		tb.Fatalf("kafkatest: %v", err)
	}

	config := map[string]string{
		// Detect a failed node within seconds.
		"broker.session.timeout.ms":    "6000",
		"broker.heartbeat.interval.ms": "500",
	}

	maps.Copy(config, opts.Config)
	opts.Config = config
	s := &Separate{Real: &Real{opts: opts, dir: tb.TempDir()}}
	files, err := s.configure()
	if err != nil {
		tb.Fatalf("kafkatest: %v", err)
	}

	cluster := clusterID()
	var starts sync.WaitGroup // nodes start concurrently because each waits for the quorum
	for i, file := range files {
		node := &SeparateNode{Address: s.brokers[i], dir: filepath.Join(s.dir, fmt.Sprint("node-", i+1))}
		// Allow enough time for a controlled shutdown.
		node.arguments = append([]string{"-Dkafkastorage.stop.seconds=10"},
			javaArguments(classPath, opts, cluster, []string{file})...)
		s.nodes = append(s.nodes, node)
		starts.Go(func() {
			if err := node.Start(); err != nil {
				tb.Errorf("kafkatest: %v", err)
			}
		})
	}
	starts.Wait()
	tb.Cleanup(func() {
		for _, node := range s.nodes {
			if node.process != nil {
				node.process.kill()
			}
		}
	})

	if tb.Failed() {
		tb.FailNow()
	}

	return s
}

// Nodes returns the nodes, sorted by ID.
func (s *Separate) Nodes() []*SeparateNode { return s.nodes }

// ActiveController returns the leader of the metadata quorum. Metadata would name a random broker.
func (s *Separate) ActiveController(tb testing.TB) *SeparateNode {
	tb.Helper()
	topic := kmsg.NewDescribeQuorumRequestTopic()
	topic.Topic, topic.Partitions = "__cluster_metadata", []kmsg.DescribeQuorumRequestTopicPartition{{}}
	request := kmsg.NewPtrDescribeQuorumRequest()
	request.Topics = append(request.Topics, topic)

	response, err := request.RequestWith(tb.Context(), newClient(tb, s.brokers))
	if err != nil || len(response.Topics) == 0 {
		tb.Fatal(err, response)
	}
	return s.nodes[response.Topics[0].Partitions[0].LeaderID-1]
}

// Follower returns a node that is not the active controller.
func (s *Separate) Follower(tb testing.TB) *SeparateNode {
	tb.Helper()
	return s.nodes[(slices.Index(s.nodes, s.ActiveController(tb))+1)%len(s.nodes)]
}

// Start starts a node with its existing data and waits until it is ready. It retries if a client connection temporarily
// occupies the port.
func (n *SeparateNode) Start() error {
	if err := os.MkdirAll(n.dir, 0o700); err != nil {
		return err
	}

	for try := 0; ; try++ {
		process, err := startRealProcess(n.arguments, n.dir)
		if err != nil {
			return err
		}

		n.process = process
		_, err = process.awaitReady()
		if err == nil || try == 3 || !strings.Contains(err.Error(), "Address already in use") {
			return err
		}
		process.kill()
	}
}

// Stop performs a controlled shutdown, which transfers leadership first.
func (n *SeparateNode) Stop() error {
	if err := n.process.command.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}

	select {
	case <-n.process.done:
	case <-time.After(stopTimeout):
		n.process.kill()
	}

	return nil
}

// Signal sends a signal to a node, such as SIGSTOP, which freezes it.
func (n *SeparateNode) Signal(signal os.Signal) error {
	return n.process.command.Process.Signal(signal)
}

// Kill terminates a node immediately.
func (n *SeparateNode) Kill() { n.process.kill() }

// AwaitHealthy waits until all brokers are registered and all replicas are in sync.
func (s *Separate) AwaitHealthy(ctx context.Context, tb testing.TB) {
	tb.Helper()
	admin := s.Admin(tb)
	if err := poll(startTimeout, func() (bool, error) {
		metadata, err := admin.Metadata(ctx)
		if err != nil || len(metadata.Brokers) < len(s.nodes) {
			return false, ctx.Err()
		}

		for _, topic := range metadata.Topics {
			for _, partition := range topic.Partitions {
				if len(partition.ISR) < len(partition.Replicas) || partition.Leader < 0 {
					return false, nil
				}
			}
		}
		return true, nil
	}); err != nil {
		tb.Fatalf("kafkatest: the cluster has not recovered: %v", err)
	}
}
