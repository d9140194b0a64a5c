// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// RealClient sends plain requests. It shares no code with the provider, so tests can use it as a reference.
type RealClient struct {
	admin *kadm.Client
	kafka *kgo.Client
}

// Client returns a client that is closed when the test ends.
func (r *Real) Client(tb testing.TB) *RealClient {
	tb.Helper()
	client := newClient(tb, r.brokers)
	return &RealClient{admin: kadm.NewClient(client), kafka: client}
}

// AutoCreatingClient is like [Real.Client], but asks the brokers to create a missing topic, as Java's producer does.
func (r *Real) AutoCreatingClient(tb testing.TB) *RealClient {
	tb.Helper()
	client := newClient(tb, r.brokers, kgo.AllowAutoTopicCreation())
	return &RealClient{admin: kadm.NewClient(client), kafka: client}
}

// RealTopic is a topic to create. A count of 0 selects the cluster's default.
type RealTopic struct {
	Name              string
	Partitions        int64
	ReplicationFactor int64
	Settings          map[string]string
}

// RealChange is a change of a topic's overrides.
type RealChange struct {
	Set    map[string]string
	Remove []string
}

// RealSetting is the value of a setting, and whether it is a topic-level override.
type RealSetting struct {
	Value    string
	Override bool
}

// Create creates a topic.
func (c *RealClient) Create(ctx context.Context, topic RealTopic) error {
	return c.create(ctx, topic, false)
}

// ValidateCreate is the validate-only form of Create.
func (c *RealClient) ValidateCreate(ctx context.Context, topic RealTopic) error {
	return c.create(ctx, topic, true)
}

func (c *RealClient) create(ctx context.Context, topic RealTopic, isValidation bool) error {
	settings := map[string]*string{}
	for key, value := range topic.Settings {
		settings[key] = &value
	}

	send := c.admin.CreateTopics
	if isValidation {
		send = c.admin.ValidateCreateTopics
	}

	partitions, replicas := int32(cmp.Or(topic.Partitions, -1)), int16(cmp.Or(topic.ReplicationFactor, -1))
	responses, err := send(ctx, partitions, replicas, settings, topic.Name)
	if err != nil {
		return err
	}

	if response := responses[topic.Name]; response.Err != nil {
		return fmt.Errorf("%s: %w: %s", topic.Name, response.Err, response.ErrMessage)
	}

	return nil
}

// Invalid reports whether the cluster rejected settings as invalid.
func Invalid(err error) bool {
	return errors.Is(err, kerr.InvalidConfig) || errors.Is(err, kerr.InvalidRequest)
}

// Alter changes a topic's overrides.
func (c *RealClient) Alter(ctx context.Context, topic string, change RealChange) error {
	var changes []kadm.AlterConfig
	for key, value := range change.Set {
		changes = append(changes, kadm.AlterConfig{Op: kadm.SetConfig, Name: key, Value: &value})
	}

	for _, key := range change.Remove {
		changes = append(changes, kadm.AlterConfig{Op: kadm.DeleteConfig, Name: key})
	}

	responses, err := c.admin.AlterTopicConfigs(ctx, changes, topic)
	if err != nil {
		return err
	}

	if response := responses[0]; response.Err != nil {
		return fmt.Errorf("%s: %w: %s", topic, response.Err, response.ErrMessage)
	}

	return nil
}

// Delete deletes a topic.
func (c *RealClient) Delete(ctx context.Context, topic string) error {
	_, err := c.admin.DeleteTopic(ctx, topic)
	return err
}

// Settings returns a topic's settings, or nil if it does not exist.
func (c *RealClient) Settings(ctx context.Context, topic string) (map[string]RealSetting, error) {
	responses, err := c.admin.DescribeTopicConfigs(ctx, topic)
	if err != nil {
		return nil, err
	}
	if errors.Is(responses[0].Err, kerr.UnknownTopicOrPartition) {
		return nil, nil
	}

	settings := map[string]RealSetting{}
	for _, config := range responses[0].Configs {
		override := config.Source == kmsg.ConfigSourceDynamicTopicConfig
		settings[config.Key] = RealSetting{Value: config.MaybeValue(), Override: override}
	}

	return settings, responses[0].Err
}

// Overrides returns a topic's overrides, or nil if it does not exist.
func (c *RealClient) Overrides(ctx context.Context, topic string) (map[string]string, error) {
	settings, err := c.Settings(ctx, topic)
	if err != nil || settings == nil {
		return nil, err
	}

	overrides := map[string]string{}
	for key, setting := range settings {
		if setting.Override {
			overrides[key] = setting.Value
		}
	}

	return overrides, nil
}

// Describe returns a topic's partition count and ID, or 0 if it does not exist.
func (c *RealClient) Describe(ctx context.Context, topic string) (partitions int, id string, err error) {
	topics, err := c.admin.ListTopics(ctx, topic)
	if err != nil || errors.Is(topics[topic].Err, kerr.UnknownTopicOrPartition) {
		return 0, "", err
	}
	return len(topics[topic].Partitions), topics[topic].ID.String(), topics[topic].Err
}

// RealPartition lists a partition's replicas by broker ID, the preferred leader first.
type RealPartition struct {
	Replicas, InSync []int32
	Leader           int32
}

// Replicas returns a topic's assignment, sorted by partition.
func (c *RealClient) Replicas(ctx context.Context, topic string) ([]RealPartition, error) {
	topics, err := c.admin.ListTopics(ctx, topic)
	if err != nil {
		return nil, err
	}

	var partitions []RealPartition
	for _, p := range topics[topic].Partitions.Sorted() {
		partitions = append(partitions, RealPartition{Replicas: p.Replicas, InSync: p.ISR, Leader: p.Leader})
	}

	return partitions, topics[topic].Err
}

// BeginReassignment starts to reassign a topic's first partition to a broker, throttled so that it never finishes.
func (c *RealClient) BeginReassignment(ctx context.Context, topic string, to int32) error {
	if err := c.throttle(ctx, kadm.SetConfig); err != nil {
		return err
	}

	all := map[string]string{
		"leader.replication.throttled.replicas":   "*",
		"follower.replication.throttled.replicas": "*",
	}

	if err := c.Alter(ctx, topic, RealChange{Set: all}); err != nil {
		return err
	}

	_, err := c.admin.AlterPartitionAssignments(ctx, kadm.AlterPartitionAssignmentsReq{topic: {0: {to}}})
	return err
}

// CancelReassignment cancels the reassignment that BeginReassignment started.
func (c *RealClient) CancelReassignment(ctx context.Context, topic string) error {
	cancel := kadm.AlterPartitionAssignmentsReq{topic: {0: nil}}
	if _, err := c.admin.AlterPartitionAssignments(ctx, cancel); err != nil {
		return err
	}
	return c.throttle(ctx, kadm.DeleteConfig)
}

// throttle sets or removes a replication throttle of one byte per second.
func (c *RealClient) throttle(ctx context.Context, how kadm.IncrementalOp) error {
	rate := "1"
	_, err := c.admin.AlterBrokerConfigs(ctx, []kadm.AlterConfig{
		{Op: how, Name: "leader.replication.throttled.rate", Value: &rate},
		{Op: how, Name: "follower.replication.throttled.rate", Value: &rate},
	})
	return err
}

// Produce writes records to a topic sequentially.
func (c *RealClient) Produce(ctx context.Context, topic string, records ...string) error {
	for _, record := range records {
		if err := c.kafka.ProduceSync(ctx, &kgo.Record{Topic: topic, Value: []byte(record)}).FirstErr(); err != nil {
			return err
		}
	}
	return nil
}

// AdvanceOffsets writes records to an unused partition and deletes them, so that it is empty at a high offset.
func (r *Real) AdvanceOffsets(tb testing.TB, topic string, partition int32, count int) {
	tb.Helper()
	client := newClient(tb, r.brokers, kgo.RecordPartitioner(kgo.ManualPartitioner()))

	records := make([]*kgo.Record, count)
	for i := range records {
		records[i] = &kgo.Record{Topic: topic, Partition: partition}
	}

	if err := client.ProduceSync(tb.Context(), records...).FirstErr(); err != nil {
		tb.Fatal(err)
	}

	var end kadm.Offsets
	end.Add(kadm.Offset{Topic: topic, Partition: partition, At: int64(count)})
	deleted, err := kadm.NewClient(client).DeleteRecords(tb.Context(), end)
	if err := errors.Join(err, deleted.Error()); err != nil {
		tb.Fatal(err)
	}
}

// Fill writes bytes into each partition of a topic.
func (r *Real) Fill(ctx context.Context, topic string, partitions, bytes int) error {
	const size = 100_000
	for p := range partitions {
		if err := r.produce(ctx, topic, int32(p), bytes/size, size); err != nil {
			return err
		}
	}

	return nil
}

// produce writes uncompressed records of the given size, one per batch.
func (r *Real) produce(ctx context.Context, topic string, partition int32, records, size int) error {
	client, err := kgo.NewClient(kgo.SeedBrokers(r.brokers...), kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchCompression(kgo.NoCompression()), kgo.ProducerBatchMaxBytes(int32(max(1<<20, size+1<<10))))
	if err != nil {
		return err
	}
	defer client.Close()

	for range records {
		record := &kgo.Record{Topic: topic, Partition: partition, Value: make([]byte, size)}
		if err := client.ProduceSync(ctx, record).FirstErr(); err != nil {
			return err
		}
	}

	return nil
}

// Consume reads n records of a topic from its beginning.
func (r *Real) Consume(ctx context.Context, topic string, n int) ([]string, error) {
	client, err := kgo.NewClient(kgo.SeedBrokers(r.brokers...), kgo.ConsumeTopics(topic),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))
	if err != nil {
		return nil, err
	}
	defer client.Close()

	var records []string
	for len(records) < n {
		fetches := client.PollFetches(ctx)
		if err := errors.Join(fetches.Err0(), ctx.Err()); err != nil {
			return records, fmt.Errorf("after %d of %d records: %w", len(records), n, err)
		}
		fetches.EachRecord(func(record *kgo.Record) { records = append(records, string(record.Value)) })
	}

	return records, nil
}

// ConsumeAll reads all of a topic's records, local or remote, and returns their number.
func (r *Real) ConsumeAll(tb testing.TB, topic string) int {
	tb.Helper()
	records, err := r.consumeAll(tb.Context(), topic)
	if err != nil {
		tb.Fatalf("kafkatest: consuming %s: %v", topic, err)
	}
	return len(records)
}

func (r *Real) consumeAll(ctx context.Context, topic string) ([]string, error) {
	ctx, cancel := context.WithTimeout(ctx, tieringTimeout)
	defer cancel()

	client, err := kgo.NewClient(kgo.SeedBrokers(r.brokers...))
	if err != nil {
		return nil, err
	}
	defer client.Close()

	starts, err := kadm.NewClient(client).ListStartOffsets(ctx, topic)
	if err != nil {
		return nil, err
	}

	ends, err := kadm.NewClient(client).ListEndOffsets(ctx, topic)
	n := 0
	ends.Each(func(end kadm.ListedOffset) { n += int(end.Offset - starts[topic][end.Partition].Offset) })
	if err != nil {
		return nil, err
	}

	return r.Consume(ctx, topic, n)
}

// Traffic is a background producer.
type Traffic struct {
	real   *Real
	topic  string
	stop   context.CancelFunc
	done   chan struct{}
	sent   []string
	failed error
}

// StartTraffic starts writing numbered records, one at a time with acks=all.
func (r *Real) StartTraffic(tb testing.TB, topic string) *Traffic {
	tb.Helper()
	producer := newClient(tb, r.brokers, kgo.RecordPartitioner(kgo.RoundRobinPartitioner()))
	ctx, stop := context.WithCancel(context.Background())
	t := &Traffic{real: r, topic: topic, stop: stop, done: make(chan struct{})}
	go func() {
		defer close(t.done)

		for ctx.Err() == nil && t.failed == nil {
			value := fmt.Sprint("record ", len(t.sent))
			record := &kgo.Record{Topic: topic, Value: []byte(value)}
			t.failed = producer.ProduceSync(context.Background(), record).FirstErr()
			t.sent = append(t.sent, value)
		}
	}()
	tb.Cleanup(func() { stop(); <-t.done })
	return t
}

// Stop stops the producer and returns the number of acknowledged records, and those that the topic has lost.
func (t *Traffic) Stop() (acknowledged int, lost []string, err error) {
	t.stop()
	<-t.done
	if t.failed != nil {
		return len(t.sent), nil, t.failed
	}

	records, err := t.real.consumeAll(context.Background(), t.topic)
	read := map[string]bool{}
	for _, record := range records {
		read[record] = true
	}

	return len(t.sent), slices.DeleteFunc(slices.Clone(t.sent), func(value string) bool { return read[value] }), err
}
