// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"encoding/base64"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// timeoutMillis is the broker-side timeout of a write. It is shorter than one attempt, so that the broker's error
// arrives before the client gives up.
func (c *connection) timeoutMillis() int32 {
	return int32(max(1, c.RequestTimeout().Milliseconds()/6))
}

// sendCreate sends CreateTopics for one topic, and returns the topic as the response describes it (KIP-525).
func (c *connection) sendCreate(ctx context.Context, spec NewTopic, validateOnly bool) (Topic, error) {
	request := kmsg.NewPtrCreateTopicsRequest()
	request.TimeoutMillis, request.ValidateOnly = c.timeoutMillis(), validateOnly
	topic := kmsg.NewCreateTopicsRequestTopic()
	topic.Topic = spec.Name
	topic.NumPartitions, topic.ReplicationFactor = int32(spec.Partitions), int16(spec.ReplicationFactor)
	for _, key := range spec.Settings.Keys() {
		config := kmsg.NewCreateTopicsRequestTopicConfig()
		config.Name, config.Value = key, kmsg.StringPtr(spec.Settings[key])
		topic.Configs = append(topic.Configs, config)
	}

	request.Topics = append(request.Topics, topic)
	response, broker, err := conn.Request[*kmsg.CreateTopicsResponse](ctx, c, request)
	if err != nil {
		return Topic{}, err
	}
	if len(response.Topics) != 1 {
		return Topic{}, conn.UnexpectedResponse(request)
	}

	part := response.Topics[0]
	created := Topic{
		Name: spec.Name, ID: topicID(part.TopicID), Entries: entriesFromCreate(part.Configs),
		Partitions: spec.Partitions, ReplicationFactor: spec.ReplicationFactor,
	}

	if part.NumPartitions > 0 { // version 5 and later
		created.Partitions, created.ReplicationFactor = int64(part.NumPartitions), int64(part.ReplicationFactor)
	}
	if validateOnly && part.ErrorCode == 0 { // the principal may be unable to read the new topic's settings
		return created, newError("DescribeConfigs", spec.Name, part.ConfigErrorCode, nil, broker)
	}

	return created, newError("CreateTopics", spec.Name, part.ErrorCode, part.ErrorMessage, broker)
}

// sendPartitions sends CreatePartitions for one topic.
func (c *connection) sendPartitions(ctx context.Context, name string, total int64, validateOnly bool) error {
	request := kmsg.NewPtrCreatePartitionsRequest()
	request.TimeoutMillis, request.ValidateOnly = c.timeoutMillis(), validateOnly
	topic := kmsg.NewCreatePartitionsRequestTopic()
	topic.Topic, topic.Count = name, int32(total)
	request.Topics = append(request.Topics, topic)
	response, broker, err := conn.Request[*kmsg.CreatePartitionsResponse](ctx, c, request)
	if err != nil {
		return err
	}
	if len(response.Topics) != 1 {
		return conn.UnexpectedResponse(request)
	}

	return newError("CreatePartitions", name, response.Topics[0].ErrorCode, response.Topics[0].ErrorMessage, broker)
}

// sendChange sends IncrementalAlterConfigs (KIP-339) for one topic.
func (c *connection) sendChange(
	ctx context.Context, name string, change topicconfig.Alteration, validateOnly bool,
) error {
	request := kmsg.NewPtrIncrementalAlterConfigsRequest()
	request.ValidateOnly = validateOnly
	resource := kmsg.NewIncrementalAlterConfigsRequestResource()
	resource.ResourceType, resource.ResourceName = kmsg.ConfigResourceTypeTopic, name
	resource.Configs = alterations(change)
	request.Resources = append(request.Resources, resource)
	response, broker, err := conn.Request[*kmsg.IncrementalAlterConfigsResponse](ctx, c, request)
	if err != nil {
		return err
	}
	if len(response.Resources) != 1 {
		return conn.UnexpectedResponse(request)
	}

	part := response.Resources[0]
	return newError("IncrementalAlterConfigs", name, part.ErrorCode, part.ErrorMessage, broker)
}

// alterations converts a change to IncrementalAlterConfigs operations.
func alterations(change topicconfig.Alteration) []kmsg.IncrementalAlterConfigsRequestResourceConfig {
	var configs []kmsg.IncrementalAlterConfigsRequestResourceConfig
	for _, key := range change.Set.Keys() {
		config := kmsg.NewIncrementalAlterConfigsRequestResourceConfig()
		config.Name, config.Op, config.Value = key, kmsg.IncrementalAlterConfigOpSet, kmsg.StringPtr(change.Set[key])
		configs = append(configs, config)
	}

	for _, key := range change.Remove {
		config := kmsg.NewIncrementalAlterConfigsRequestResourceConfig()
		config.Name, config.Op = key, kmsg.IncrementalAlterConfigOpDelete
		configs = append(configs, config)
	}

	return configs
}

// sendDelete sends DeleteTopics for one topic. Version 6 and later can name it by its ID (KIP-516).
func (c *connection) sendDelete(ctx context.Context, name, id string) error {
	request := kmsg.NewPtrDeleteTopicsRequest()
	request.TimeoutMillis = c.timeoutMillis()
	request.TopicNames = []string{name}
	topic := kmsg.NewDeleteTopicsRequestTopic()
	if raw, _ := base64.RawURLEncoding.DecodeString(id); copy(topic.TopicID[:], raw) == 0 {
		topic.Topic = kmsg.StringPtr(name)
	}
	request.Topics = append(request.Topics, topic)
	response, broker, err := conn.Request[*kmsg.DeleteTopicsResponse](ctx, c, request)
	if err != nil {
		return err
	}
	if len(response.Topics) != 1 {
		return conn.UnexpectedResponse(request)
	}

	return newError("DeleteTopics", name, response.Topics[0].ErrorCode, response.Topics[0].ErrorMessage, broker)
}

// lookup reads a topic's current metadata.
func (c *connection) lookup(ctx context.Context, name string) (Topic, error) {
	request := kmsg.NewPtrMetadataRequest()
	request.IncludeTopicAuthorizedOperations = true
	topic := kmsg.NewMetadataRequestTopic()
	topic.Topic = kmsg.StringPtr(name)
	request.Topics = append(request.Topics, topic)
	response, broker, err := c.metadata(ctx, request)
	if err != nil {
		return Topic{}, err
	}
	if len(response.Topics) != 1 { // an omitted topic does not exist
		return Topic{}, newError("Metadata", name, kerr.UnknownTopicOrPartition.Code, nil, broker)
	}

	return topicFromMetadata(response.Topics[0]), newError("Metadata", name, response.Topics[0].ErrorCode, nil, broker)
}

// describeTopic reads a topic's current settings.
func (c *connection) describeTopic(ctx context.Context, name string) (map[string]Entry, error) {
	described, err := c.describe(ctx, []string{name})
	if err == nil {
		err = described.failed[name]
	}
	return described.entries[name], err
}

// metadata sends a metadata request without automatic topic creation. It bypasses the client library's cache, because
// the response must reflect the last write.
func (c *connection) metadata(
	ctx context.Context, request *kmsg.MetadataRequest,
) (*kmsg.MetadataResponse, string, error) {
	request.AllowAutoTopicCreation = false
	return conn.Request[*kmsg.MetadataResponse](ctx, c, request)
}

// liveBrokers reads the current brokers.
func (c *connection) liveBrokers(ctx context.Context) ([]placement.Broker, error) {
	response, _, err := c.metadata(ctx, conn.OnlyBrokers())
	if err != nil {
		return nil, err
	}
	return brokersFromMetadata(response), nil
}

// described is the result of one DescribeConfigs request.
type described struct {
	entries map[string]map[string]Entry
	failed  map[string]error
}

// describe reads the settings of several topics in one request. Errors of single topics are returned in failed. A topic
// that the response omits also counts as failed, never as having no settings.
func (c *connection) describe(ctx context.Context, names []string) (described, error) {
	request := kmsg.NewPtrDescribeConfigsRequest()
	for _, name := range names {
		resource := kmsg.NewDescribeConfigsRequestResource()
		resource.ResourceType = kmsg.ConfigResourceTypeTopic
		resource.ResourceName = name
		request.Resources = append(request.Resources, resource)
	}

	out := described{entries: map[string]map[string]Entry{}, failed: map[string]error{}}
	response, broker, err := conn.Request[*kmsg.DescribeConfigsResponse](ctx, c, request)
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
		c.options.markServiceManaged(out.entries[name])
	}

	for _, name := range names {
		if out.entries[name] == nil && out.failed[name] == nil {
			message := "the response omitted the topic"
			out.failed[name] = newError("DescribeConfigs", name, kerr.UnknownServerError.Code, &message, broker)
		}
	}

	return out, nil
}
