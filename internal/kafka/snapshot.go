// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Snapshot is the state of the cluster when the process first read it. It is immutable.
type Snapshot struct {
	ClusterID string
	// Brokers are sorted by ID.
	Brokers []Broker
	// Topics are the fully readable topics, by name.
	Topics map[string]Topic
	// Unreadable are the topics whose settings could not be read, with the reason.
	Unreadable map[string]error
	// Defaults apply to new topics.
	Defaults Defaults
	// ReadOnly means that the principal can neither create topics nor change any visible one.
	ReadOnly bool
	// Declared maps the cluster's topic settings to their types. It is empty if the cluster's list is incomplete.
	Declared map[string]topicconfig.Type
}

// Broker is a member of the cluster.
type Broker struct {
	ID int64
	// Rack is broker.rack, or empty.
	Rack string
}

// TopicNames returns the sorted names of the readable topics.
func (s *Snapshot) TopicNames() []string {
	return sortedNames(s.Topics)
}

// UnreadableNames returns the sorted names of the unreadable topics.
func (s *Snapshot) UnreadableNames() []string {
	return sortedNames(s.Unreadable)
}

const (
	// describeSize is the number of topics per DescribeConfigs request. The response is about 350 kB.
	describeSize = 250
	// describeParallel is the maximum number of concurrent DescribeConfigs requests.
	describeParallel = 4
)

// Snapshot returns the snapshot of the cluster, taking it on the first call.
func (c *Client) Snapshot(ctx context.Context) (*Snapshot, error) {
	return c.snapshot.get(func() (*Snapshot, error) { return c.Read(ctx) })
}

// cachedSnapshot returns the snapshot, or nil if none has been taken.
func (c *Client) cachedSnapshot() *Snapshot {
	c.snapshot.mu.Lock()
	defer c.snapshot.mu.Unlock()
	return c.snapshot.value
}

// once caches a value that is read once per process; concurrent callers share the read. Errors are cached too, so that
// an unreachable cluster costs one timeout instead of one per topic. Only a cancellation is not cached.
type once[T any] struct {
	mu    sync.Mutex
	taken bool
	value T
	err   error
}

func (o *once[T]) get(read func() (T, error)) (T, error) {
	o.mu.Lock()
	defer o.mu.Unlock()

	if !o.taken {
		value, err := read()
		if err != nil && isCancelled(err) {
			return value, err
		}
		o.value, o.err, o.taken = value, err, true
	}

	return o.value, o.err
}

// Read takes a new snapshot with one metadata request, one DescribeConfigs request per batch of topics, and the
// requests for defaults. Plans must use [Client.Snapshot] instead.
func (c *Client) Read(ctx context.Context) (*Snapshot, error) {
	request := kmsg.NewPtrMetadataRequest()
	request.Topics = nil // all topics
	request.IncludeTopicAuthorizedOperations = true
	response, name, err := c.metadata(ctx, request)
	if err != nil {
		return nil, err
	}

	snapshot := &Snapshot{Topics: map[string]Topic{}, Unreadable: map[string]error{}}
	if response.ClusterID != nil {
		snapshot.ClusterID = *response.ClusterID
	}

	snapshot.Brokers = brokersFromMetadata(response)
	for _, topic := range response.Topics {
		read := topicFromMetadata(topic)
		if err := newError("Metadata", read.Name, topic.ErrorCode, nil, name); err != nil {
			if !IsUnknownTopic(err) {
				snapshot.Unreadable[read.Name] = err
			}
			continue
		}
		snapshot.Topics[read.Name] = read
	}

	if snapshot.ReadOnly, err = c.isReadOnly(ctx, snapshot.Topics); err != nil {
		return nil, err
	}

	if err := c.describeAll(ctx, snapshot); err != nil {
		return nil, err
	}

	if snapshot.Defaults, err = c.defaults(ctx, snapshot); err != nil {
		return nil, err
	}

	snapshot.Declared = snapshot.declaredSettings()
	return snapshot, nil
}

// BrokerWith returns the name of a broker that knows the topic, or "". A broker that is catching up omits topics, so
// its response alone does not prove a deletion. Each broker is asked once per process.
func (c *Client) BrokerWith(ctx context.Context, topic string) string {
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
// that do not respond quickly.
func (c *Client) metadataByBroker(
	ctx context.Context, topics []kmsg.MetadataRequestTopic,
) map[int64]*kmsg.MetadataResponse {
	snapshot := c.cachedSnapshot()
	if snapshot == nil {
		return nil
	}

	ctx, cancel := c.withTimeout(ctx, c.config.RequestTimeout/6)
	defer cancel()

	var mu sync.Mutex
	var group sync.WaitGroup
	responses := map[int64]*kmsg.MetadataResponse{}
	for _, broker := range snapshot.Brokers {
		group.Go(func() {
			request := kmsg.NewPtrMetadataRequest()
			request.Topics, request.AllowAutoTopicCreation = topics, false
			response, err := request.RequestWith(ctx, c.kgo.Broker(int(broker.ID)))
			if err != nil {
				return
			}

			mu.Lock()
			defer mu.Unlock()
			responses[broker.ID] = response
		})
	}
	group.Wait()

	return responses
}

// MayDescribeAll reports whether the principal may describe every topic with the prefix, which must be the same in all
// calls. A topic listing silently omits unauthorized topics, so this requests a random name: Kafka reports it as
// unknown only to principals that may describe it.
func (c *Client) MayDescribeAll(ctx context.Context, prefix string) (bool, error) {
	ask := func(prefix string) func() (bool, error) {
		return func() (bool, error) {
			err := c.mayDescribe(ctx, prefix+rand.Text())
			if IsAuthorization(err) {
				return false, nil
			}
			return err == nil, err
		}
	}

	all, err := c.describesAll.get(ask(""))
	if err != nil || all || prefix == "" {
		return all, err
	}

	return c.seesPrefix.get(ask(prefix))
}

// mayDescribe returns nil if the principal may describe a topic, whether or not it exists.
func (c *Client) mayDescribe(ctx context.Context, name string) error {
	if err := c.Lookup(ctx, name); !IsUnknownTopic(err) {
		return err
	}
	return nil
}

// brokersFromMetadata returns the live brokers, sorted by ID.
func brokersFromMetadata(response *kmsg.MetadataResponse) []Broker {
	var brokers []Broker
	for _, broker := range response.Brokers {
		b := Broker{ID: int64(broker.NodeID)}
		if broker.Rack != nil {
			b.Rack = *broker.Rack
		}
		brokers = append(brokers, b)
	}

	slices.SortFunc(brokers, func(a, b Broker) int { return cmp.Compare(a.ID, b.ID) })
	return brokers
}

// liveBrokers reads the current brokers.
func (c *Client) liveBrokers(ctx context.Context) ([]Broker, error) {
	response, _, err := c.metadata(ctx, onlyBrokers())
	if err != nil {
		return nil, err
	}
	return brokersFromMetadata(response), nil
}

// metadata sends a metadata request without automatic topic creation. It bypasses the client library's cache, because
// the response must reflect the last write.
func (c *Client) metadata(ctx context.Context, request *kmsg.MetadataRequest) (*kmsg.MetadataResponse, string, error) {
	request.AllowAutoTopicCreation = false
	return sendRequest[*kmsg.MetadataResponse](ctx, c, request)
}

// describeAll adds the settings to every topic in the snapshot.
func (c *Client) describeAll(ctx context.Context, snapshot *Snapshot) error {
	names := sortedNames(snapshot.Topics)
	failed := map[string]error{}
	batches := make([]described, (len(names)+describeSize-1)/describeSize)
	var group errgroup.Group
	group.SetLimit(describeParallel)
	for i, batch := range slices.Collect(slices.Chunk(names, describeSize)) {
		group.Go(func() (err error) {
			batches[i], err = c.describe(ctx, batch)
			return err
		})
	}

	if err := group.Wait(); err != nil {
		return err
	}

	for _, batch := range batches {
		maps.Copy(failed, batch.failed)
		for name, entries := range batch.entries {
			topic := snapshot.Topics[name]
			topic.Entries = entries
			snapshot.Topics[name] = topic
		}
	}

	for _, name := range sortedNames(failed) {
		err := failed[name]
		if IsUnknownTopic(err) { // the topic was just deleted, or this broker has not seen its creation yet
			var late Topic
			if late, err = c.Reread(ctx, name); err == nil {
				topic := snapshot.Topics[name]
				topic.Entries = late.Entries
				snapshot.Topics[name] = topic
				continue
			}
		}

		if isCancelled(err) {
			return err
		}

		delete(snapshot.Topics, name)
		if !IsUnknownTopic(err) {
			snapshot.Unreadable[name] = err
		}
	}

	return nil
}

// described is the result of one DescribeConfigs request.
type described struct {
	entries map[string]map[string]Entry
	failed  map[string]error
}

// describe reads the settings of several topics in one request. Errors of single topics are returned in failed. A topic
// that the response omits also counts as failed, never as having no settings.
func (c *Client) describe(ctx context.Context, names []string) (described, error) {
	request := kmsg.NewPtrDescribeConfigsRequest()
	for _, name := range names {
		resource := kmsg.NewDescribeConfigsRequestResource()
		resource.ResourceType = kmsg.ConfigResourceTypeTopic
		resource.ResourceName = name
		request.Resources = append(request.Resources, resource)
	}

	out := described{entries: map[string]map[string]Entry{}, failed: map[string]error{}}
	response, broker, err := sendRequest[*kmsg.DescribeConfigsResponse](ctx, c, request)
	if err != nil {
		return out, err
	}

	pool := topicconfig.Pool[Entry]{}
	for _, resource := range response.Resources {
		name := resource.ResourceName
		if err := newError("DescribeConfigs", name, resource.ErrorCode, resource.ErrorMessage, broker); err != nil {
			out.failed[name] = err
			continue
		}
		out.entries[name] = pool.Share(entriesFromDescribe(resource.Configs))
		c.config.markServiceManaged(out.entries[name])
	}

	for _, name := range names {
		if out.entries[name] == nil && out.failed[name] == nil {
			message := "the response omitted the topic"
			out.failed[name] = newError("DescribeConfigs", name, kerr.UnknownServerError.Code, &message, broker)
		}
	}

	return out, nil
}
