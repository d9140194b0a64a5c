// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"maps"
	"math"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Topic is a topic as the cluster describes it.
type Topic struct {
	Name string
	// ID is the topic ID (KIP-516) in Kafka's base64 format, or empty if the cluster has no topic IDs.
	ID string
	// Internal is set if Kafka flags the topic as internal.
	Internal bool
	// Partitions is the number of partitions.
	Partitions int64
	// ReplicationFactor is the smallest replica count of any partition, because the replicas that a reassignment is
	// adding do not count yet.
	ReplicationFactor int64
	// Assignments are sorted by partition.
	Assignments []Assignment
	// Entries are the topic's settings by key, including inherited ones.
	Entries map[string]Entry
	// Rights are the principal's authorized operations on the topic.
	Rights Rights
	// MostReplicas is the largest replica count. During a reassignment, it includes both old and new replicas.
	MostReplicas int64
}

// Assignment describes the replicas of one partition.
type Assignment struct {
	Partition int64
	// Replicas are broker IDs, the preferred leader first.
	Replicas []int64
	// InSync are the in-sync replicas.
	InSync []int64
	// Leader is -1 if the partition has no leader.
	Leader int64
}

// Entry is one setting as the broker reports it.
type Entry struct {
	// Value is the effective value. HasValue is false for sensitive entries, whose values brokers hide.
	Value    string
	HasValue bool
	// Override is set for topic-level overrides (DYNAMIC_TOPIC_CONFIG). All other entries are inherited.
	Override bool
	// Source is the config source, such as STATIC_BROKER_CONFIG.
	Source string
	// ReadOnly and Sensitive are flags from the broker.
	ReadOnly, Sensitive bool
	// Type is the type that the broker reports, or Text if it reports none.
	Type topicconfig.Type
}

// Effective returns the settings that the broker uses for the topic.
func (t Topic) Effective() topicconfig.Settings {
	return t.collect(func(Entry) bool { return true })
}

// Overrides returns the topic-level overrides, except for sensitive and read-only ones, which cannot be managed.
func (t Topic) Overrides() topicconfig.Settings {
	return t.collect(func(e Entry) bool { return e.Override && !e.ReadOnly && !e.Sensitive })
}

// collect returns the entries that have a value and match the filter.
func (t Topic) collect(pass func(Entry) bool) topicconfig.Settings {
	settings := topicconfig.Settings{}
	for key, entry := range t.Entries {
		if entry.HasValue && pass(entry) {
			settings[key] = entry.Value
		}
	}

	return settings
}

// topicID formats an ID like Kafka's tools. The zero ID yields "".
func topicID(id [16]byte) string {
	if id == ([16]byte{}) {
		return ""
	}
	return base64.RawURLEncoding.EncodeToString(id[:])
}

func topicFromMetadata(response kmsg.MetadataResponseTopic) Topic {
	topic := Topic{
		ID: topicID(response.TopicID), Internal: response.IsInternal,
		Partitions: int64(len(response.Partitions)), Rights: rightsFrom(response.AuthorizedOperations),
	}

	if response.Topic != nil {
		topic.Name = *response.Topic
	}

	for _, partition := range response.Partitions {
		replicas := int64(len(partition.Replicas))
		if replicas > 0 && (topic.ReplicationFactor == 0 || replicas < topic.ReplicationFactor) {
			topic.ReplicationFactor = replicas
		}

		topic.MostReplicas = max(topic.MostReplicas, replicas)
		topic.Assignments = append(topic.Assignments, Assignment{
			Partition: int64(partition.Partition), Leader: int64(partition.Leader),
			Replicas: brokerIDs(partition.Replicas), InSync: brokerIDs(partition.ISR),
		})
	}

	slices.SortFunc(topic.Assignments, func(a, b Assignment) int { return cmp.Compare(a.Partition, b.Partition) })
	return topic
}

// brokerIDs converts node IDs to the type that other packages use.
func brokerIDs(ids []int32) []int64 {
	wide := make([]int64, 0, len(ids))
	for _, id := range ids {
		wide = append(wide, int64(id))
	}
	return wide
}

func entry(value *string, source kmsg.ConfigSource, readOnly, sensitive bool) Entry {
	e := Entry{
		HasValue:  value != nil && !sensitive,
		Override:  source == kmsg.ConfigSourceDynamicTopicConfig,
		Source:    source.String(),
		ReadOnly:  readOnly,
		Sensitive: sensitive,
	}

	if e.HasValue {
		e.Value = *value
	}

	return e
}

// entriesFromCreate converts the settings in a CreateTopics response (KIP-525). It returns nil if there are none, as
// before Kafka 2.4, or if they lack a config source.
func entriesFromCreate(response []kmsg.CreateTopicsResponseTopicConfig) map[string]Entry {
	if len(response) == 0 {
		return nil
	}

	entries := make(map[string]Entry, len(response))
	for _, config := range response {
		if config.Source <= 0 {
			return nil
		}
		source := kmsg.ConfigSource(config.Source)
		entries[config.Name] = entry(config.Value, source, config.ReadOnly, config.IsSensitive)
	}

	return entries
}

// entriesFromDescribe converts the settings in a DescribeConfigs response.
func entriesFromDescribe(response []kmsg.DescribeConfigsResponseResourceConfig) map[string]Entry {
	entries := make(map[string]Entry, len(response))
	for _, config := range response {
		described := entry(config.Value, config.Source, config.ReadOnly, config.IsSensitive)
		described.Type = declaredTypes[config.ConfigType]
		entries[config.Name] = described
	}

	return entries
}

// sortedNames returns a map's keys in order.
func sortedNames[V any](m map[string]V) []string {
	return slices.Sorted(maps.Keys(m))
}

// Rights is a principal's authorized operations (KIP-430), as a bit set of AclOperation codes. For a topic, 0 means
// that the cluster does not report them.
type Rights int32

// Operation is an ACL operation.
type Operation int

// The operations that the provider needs, with their AclOperation codes (Apache Kafka 4.4).
const (
	OperationCreate       Operation = 5
	OperationDelete       Operation = 6
	OperationAlter        Operation = 7
	OperationDescribe     Operation = 8
	OperationAlterConfigs Operation = 11
)

// Grants reports whether the operation is known to be allowed.
func (r Rights) Grants(operation Operation) bool {
	return r&(1<<operation) != 0
}

// Denies reports whether the operation is known to be denied.
func (r Rights) Denies(operation Operation) bool {
	return r != 0 && !r.Grants(operation)
}

// write reports whether any modifying operation is allowed.
func (r Rights) write() bool {
	return r.Grants(OperationCreate) || r.Grants(OperationDelete) || r.Grants(OperationAlter) ||
		r.Grants(OperationAlterConfigs)
}

// rightsFrom converts a topic's authorized operations. Metadata lists a topic only to principals with Describe, so a
// set without Describe means that the cluster does not report operations.
func rightsFrom(bits int32) Rights {
	if rights := Rights(bits); bits != math.MinInt32 && rights.Grants(OperationDescribe) {
		return rights
	}
	return 0
}

// MayWrite reports whether the principal is known to be allowed to modify a topic, which need not exist.
func (c *Client) MayWrite(ctx context.Context, name string) bool {
	topic, _ := c.lookup(ctx, name)
	return topic.Rights.write()
}

// allClusterOperations are the operations that Kafka reports for the cluster resource (AclEntry.supportedOperations).
const allClusterOperations Rights = 1<<kmsg.ACLOperationCreate | 1<<kmsg.ACLOperationAlter |
	1<<kmsg.ACLOperationDescribe | 1<<kmsg.ACLOperationClusterAction | 1<<kmsg.ACLOperationDescribeConfigs |
	1<<kmsg.ACLOperationAlterConfigs | 1<<kmsg.ACLOperationIdempotentWrite

// MayDeleteAnyTopic reports whether the principal appears to have Delete on the cluster, which in KRaft overrides the
// ACLs of topics (ControllerApis.handleDeleteTopics, Apache Kafka 4.4). Kafka does not report that operation, but an
// ACL for All includes it and shows as every other one.
func (c *Client) MayDeleteAnyTopic(ctx context.Context) bool {
	allowed, _ := c.deletesAny.get(func() (bool, error) {
		capabilities, err := c.Capabilities(ctx)
		if err != nil || !capabilities.KRaft {
			return false, err
		}

		rights, reported, err := c.rightsOnCluster(ctx)
		return reported && rights&allClusterOperations == allClusterOperations, err
	})

	return allowed
}

// isReadOnly reports whether the principal can neither modify a visible topic nor create topics, as is typical of
// plan-only credentials. It returns false if operations are not reported or no topic is visible.
func (c *Client) isReadOnly(ctx context.Context, topics map[string]Topic) (bool, error) {
	if len(topics) == 0 {
		return false, nil
	}

	for _, topic := range topics {
		if topic.Rights == 0 || topic.Rights.write() {
			return false, nil
		}
	}

	// This request comes last because most principals can modify some topic.
	rights, reported, err := c.rightsOnCluster(ctx)
	return reported && !rights.Grants(OperationCreate), err
}

// rightsOnCluster returns the principal's authorized operations on the cluster, and whether the broker reports them.
func (c *Client) rightsOnCluster(ctx context.Context) (rights Rights, reported bool, err error) {
	request := kmsg.NewPtrDescribeClusterRequest()
	request.IncludeClusterAuthorizedOperations = true
	cluster, _, err := answerTo[*kmsg.DescribeClusterResponse](ctx, c, request)
	var unsupported *UnsupportedError
	if errors.As(err, &unsupported) {
		return c.clusterRightsFromMetadata(ctx)
	}
	if err != nil {
		return 0, false, err
	}

	// A principal without Describe on the cluster gets an empty set (KafkaApis.handleDescribeCluster, Apache Kafka
	// 4.4).
	rights = Rights(cluster.ClusterAuthorizedOperations)
	return rights, cluster.ErrorCode == 0 && rights != math.MinInt32, nil
}

// clusterRightsFromMetadata is for Kafka 2.3 to 2.7, which have no DescribeCluster request (KIP-430, KIP-700).
func (c *Client) clusterRightsFromMetadata(ctx context.Context) (rights Rights, reported bool, err error) {
	request := onlyBrokers()
	request.IncludeClusterAuthorizedOperations = true
	response, _, err := c.metadata(ctx, request)
	if err != nil {
		return 0, false, err
	}

	return Rights(response.AuthorizedOperations), response.AuthorizedOperations != math.MinInt32, nil
}
