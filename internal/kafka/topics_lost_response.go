// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
)

// TOPIC_ALREADY_EXISTS can refer to the topic that the same request has created: the client library sends a request
// again if its connection fails, and a broker forwards it again if the controller changes. Kafka does not record who
// created a topic, so the client looks for evidence of either. A slow response alone is none.

// reforwardDelay is shorter than a broker needs to find a new controller.
const reforwardDelay = 250 * time.Millisecond

// controllerWatch notices elections of the KRaft controller.
type controllerWatch struct {
	mu        sync.Mutex
	isStarted bool
	isVisible bool // the principal may describe the quorum
	epoch     int32
	changedAt time.Time // when a new epoch was first seen
}

// startWatch reads the controller's epoch before the first creation. With ZooKeeper, brokers forward nothing.
func (t *Topics) startWatch(ctx context.Context) {
	w := &t.controller
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.isStarted {
		return
	}

	w.isStarted = true
	if capabilities, err := t.cluster.Capabilities(ctx); err == nil && capabilities.KRaft {
		w.epoch, w.isVisible = t.conn.controllerEpoch(ctx)
	}
}

// mayHaveRepeated reports whether a creation that was sent at the given time may have been executed twice.
func (t *Topics) mayHaveRepeated(ctx context.Context, sent time.Time) bool {
	if t.conn.HasLostCreationSince(sent) {
		return true
	}
	if time.Since(sent) < reforwardDelay {
		return false
	}

	w := &t.controller
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.isVisible { // a failing controller that is also a broker breaks connections
		return time.Since(t.conn.LastLostResponse()) < t.conn.RequestTimeout()
	}

	if epoch, hasLeader := t.conn.controllerEpoch(ctx); !hasLeader || epoch != w.epoch {
		w.epoch, w.changedAt = epoch, time.Now()
	}
	return w.changedAt.After(sent)
}

// controllerEpoch returns the leader epoch of the metadata quorum. It requires Describe on the cluster.
func (c *connection) controllerEpoch(ctx context.Context) (int32, bool) {
	topic := kmsg.NewDescribeQuorumRequestTopic()
	topic.Topic = "__cluster_metadata"
	topic.Partitions = append(topic.Partitions, kmsg.NewDescribeQuorumRequestTopicPartition())
	request := kmsg.NewPtrDescribeQuorumRequest()
	request.Topics = append(request.Topics, topic)

	response, _, err := conn.Request[*kmsg.DescribeQuorumResponse](ctx, c, request)
	if err != nil || response.ErrorCode != 0 || len(response.Topics) != 1 || len(response.Topics[0].Partitions) != 1 {
		return 0, false
	}

	quorum := response.Topics[0].Partitions[0]
	return quorum.LeaderEpoch, quorum.ErrorCode == 0
}
