// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
)

// ClusterReader reads topics and brokers. It holds the snapshot, and knows which topics this process has changed since,
// so that it can recognize a broker that lags behind.
type ClusterReader struct {
	conn *connection

	metadata     once[*Snapshot] // the snapshot without any settings
	snapshot     once[*Snapshot]
	capabilities once[Capabilities]
	elsewhere    once[map[string]string] // topic name to a broker that lists it

	deleted sync.Map // set of topic names
	created sync.Map // topic name to topic ID
	grown   sync.Map // topic name to partition count
}

// Snapshot returns the snapshot of the cluster, taking it on the first call.
func (c *ClusterReader) Snapshot(ctx context.Context) (*Snapshot, error) {
	return c.snapshot.get(func() (*Snapshot, error) { return c.read(ctx) })
}

// cachedSnapshot returns the snapshot, or nil if none has been taken.
func (c *ClusterReader) cachedSnapshot() *Snapshot {
	c.snapshot.mu.Lock()
	defer c.snapshot.mu.Unlock()
	return c.snapshot.value
}

// Exists reports whether a topic is in the snapshot, readable or not, and has not been deleted by this process.
func (c *ClusterReader) Exists(name string) bool {
	snapshot := c.cachedSnapshot()
	if _, deleted := c.deleted.Load(name); snapshot == nil || deleted {
		return false
	}

	_, unreadable := snapshot.Unreadable[name]
	_, readable := snapshot.Topics[name]
	return readable || unreadable
}

// Lookup requests one topic by name. Unlike a listing of all topics, it distinguishes a missing topic
// ([IsUnknownTopic]) from a hidden one ([IsAuthorization]).
func (c *ClusterReader) Lookup(ctx context.Context, name string) error {
	_, err := c.conn.lookup(ctx, name)
	return err
}

// Reread reads a topic's current state, including this process's writes. Never derive planned values from it, because
// Terraform requires them to match between plan and apply. For a missing topic, the error matches [IsUnknownTopic].
func (c *ClusterReader) Reread(ctx context.Context, name string) (topic Topic, err error) {
	ctx, cancel := c.conn.WithRequestTimeout(ctx)
	defer cancel()

	err = c.conn.Retry(ctx, func() error {
		topic, err = c.conn.lookup(ctx, name)
		id, isOurs := c.created.Load(name)
		isPredecessor := err == nil && id != "" && id != topic.ID
		if lags := IsUnknownTopic(err) || isPredecessor; isOurs && lags {
			return conn.Retriable(cmp.Or(err, error(kerr.UnknownTopicOrPartition)))
		}
		if err != nil {
			return err
		}

		if topic.Entries, err = c.conn.describeTopic(ctx, name); IsUnknownTopic(err) {
			return conn.Retriable(err) // the topic is in the metadata, so this broker lags
		}
		return err
	})
	if err != nil {
		return Topic{}, err
	}

	return topic, nil
}

// lookupComplete is like lookup, but fails if partitions that this process added are missing. Each request may go to a
// different broker, so one complete response does not guarantee the next.
func (c *ClusterReader) lookupComplete(ctx context.Context, name string) (Topic, error) {
	topic, err := c.conn.lookup(ctx, name)
	grown, _ := c.grown.Load(name)
	if partitions, _ := grown.(int64); err == nil && topic.Partitions < partitions {
		err = errors.New("metadata does not show all partitions yet")
	}
	return topic, err
}

// BrokerWith returns the name of a broker that knows the topic, or "". A broker that is catching up omits topics, so
// its response alone does not prove a deletion. Each broker is asked once per process.
func (c *ClusterReader) BrokerWith(ctx context.Context, topic string) string {
	found, _ := c.elsewhere.get(func() (map[string]string, error) {
		found := map[string]string{}
		for id, response := range c.metadataByBroker(ctx, nil) {
			for _, topic := range response.Topics {
				if topic.Topic != nil && topic.ErrorCode == 0 {
					found[*topic.Topic] = fmt.Sprintf("broker %d", id)
				}
			}
		}
		return found, nil
	})

	return found[topic]
}

// metadataByBroker requests the given topics, or all topics if nil, from each broker of the snapshot. It omits brokers
// that do not respond.
func (c *ClusterReader) metadataByBroker(
	ctx context.Context, topics []kmsg.MetadataRequestTopic,
) map[int64]*kmsg.MetadataResponse {
	snapshot := c.cachedSnapshot()
	if snapshot == nil {
		return nil
	}

	responses, _ := conn.AskEach[*kmsg.MetadataResponse](ctx, c.conn.Connection, snapshot.Brokers, func() kmsg.Request {
		request := kmsg.NewPtrMetadataRequest()
		request.Topics, request.AllowAutoTopicCreation = topics, false
		return request
	})
	return responses
}
