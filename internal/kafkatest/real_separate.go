// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"fmt"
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

	id        int32
	arguments []string
	dir       string
	process   *realProcess
}

// StartSeparate starts a [Separate] cluster for one test. Its failover takes as long as Kafka's does by default.
func StartSeparate(tb testing.TB, opts RealOptions) *Separate {
	tb.Helper()
	testenv.RequireJava(tb)
	classPath, err := installKafka(opts)
	if err != nil {
		tb.Fatalf("kafkatest: %v", err)
	}

	s := &Separate{Real: &Real{opts: opts, dir: tb.TempDir()}}
	files, err := s.configure()
	if err != nil {
		tb.Fatalf("kafkatest: %v", err)
	}

	cluster := clusterID()
	var starts sync.WaitGroup // nodes start concurrently because each waits for the quorum
	for i, file := range files {
		id := int32(i + 1)
		node := &SeparateNode{Address: s.brokers[i], id: id, dir: filepath.Join(s.dir, fmt.Sprint("node-", id))}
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

// CreateLedBy creates a topic with one partition, which has the given leader and a replica on every node.
func (s *Separate) CreateLedBy(tb testing.TB, name string, leader *SeparateNode) {
	tb.Helper()
	replicas := []int32{leader.id}
	for _, node := range s.nodes {
		if node != leader {
			replicas = append(replicas, node.id)
		}
	}

	topic := kmsg.NewCreateTopicsRequestTopic()
	topic.Topic, topic.NumPartitions, topic.ReplicationFactor = name, -1, -1
	topic.ReplicaAssignment = []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Replicas: replicas}}
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = append(request.Topics, topic)

	response, err := request.RequestWith(tb.Context(), newClient(tb, s.brokers))
	if err != nil || response.Topics[0].ErrorCode != 0 {
		tb.Fatal(err, response)
	}
}

// AwaitFailover waits until all other nodes name another leader than the failed one for a topic's first partition.
func (s *Separate) AwaitFailover(tb testing.TB, name string, failed *SeparateNode) {
	tb.Helper()
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = []kmsg.MetadataRequestTopic{{Topic: &name}}

	for _, node := range s.nodes {
		if node == failed {
			continue
		}

		broker := newClient(tb, []string{node.Address}).SeedBrokers()[0]
		if err := poll(startTimeout, func() (bool, error) {
			response, err := request.RequestWith(tb.Context(), broker)
			if err != nil { // a busy node can miss a request
				return false, tb.Context().Err()
			}

			leader := response.Topics[0].Partitions[0].Leader
			return leader >= 0 && leader != failed.id, nil
		}); err != nil {
			tb.Fatalf("kafkatest: no other node has taken over: %v", err)
		}
	}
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
