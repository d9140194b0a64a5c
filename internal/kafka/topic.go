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
	// Name is the topic's name.
	Name string
	// ID is Kafka's topic id (KIP-516) in its own base64 spelling; empty where the
	// cluster gives none.
	ID string
	// Internal marks the topics that Kafka itself flags as internal.
	Internal bool
	// Partitions is the number of partitions.
	Partitions int64
	// ReplicationFactor is the smallest number of replicas of a partition: while a
	// reassignment adds replicas, the larger number is not reached yet.
	ReplicationFactor int64
	// Assignments say where the replicas are, by partition, ordered by id.
	Assignments []Assignment
	// Entries are the topic's settings, inherited ones included, by key.
	Entries map[string]Entry
	// Rights are what the principal may do with the topic, as the snapshot has it.
	Rights Rights
	// MostReplicas is the largest: while a partition is reassigned it has old and new replicas together.
	MostReplicas int64
}

// Assignment is where the replicas of one partition are.
type Assignment struct {
	// Partition is the partition's id.
	Partition int64
	// Replicas are the brokers that hold it, the preferred leader first.
	Replicas []int64
	// InSync are those of them that are in sync.
	InSync []int64
	// Leader is the broker that leads it; -1 while none does.
	Leader int64
}

// Entry is one setting as the broker reports it.
type Entry struct {
	// Value is the effective text; HasValue is false for sensitive entries, which
	// brokers report without one.
	Value    string
	HasValue bool
	// Override says that the topic itself sets it (DYNAMIC_TOPIC_CONFIG); anything
	// else is inherited.
	Override bool
	// Source is Kafka's name of where the value comes from, such as
	// STATIC_BROKER_CONFIG.
	Source string
	// ReadOnly and Sensitive are the broker's own marks.
	ReadOnly, Sensitive bool
	// Type is the type that the broker gives the setting; Text where it names none.
	Type topicconfig.Type
}

// Effective returns the settings that the broker uses for the topic.
func (t Topic) Effective() topicconfig.Settings {
	return t.collect(func(Entry) bool { return true })
}

// Overrides returns the settings that the topic itself sets and that can be
// managed: sensitive and read-only entries are left out.
func (t Topic) Overrides() topicconfig.Settings {
	return t.collect(func(e Entry) bool { return e.Override && !e.ReadOnly && !e.Sensitive })
}

// collect gathers the entries that have a value and pass.
func (t Topic) collect(pass func(Entry) bool) topicconfig.Settings {
	settings := topicconfig.Settings{}
	for key, entry := range t.Entries {
		if entry.HasValue && pass(entry) {
			settings[key] = entry.Value
		}
	}
	return settings
}

// topicID spells an id as Kafka's own tools do; the zero id is none.
func topicID(id [16]byte) string {
	if id == ([16]byte{}) {
		return ""
	}
	return base64.RawURLEncoding.EncodeToString(id[:])
}

// topicFromMetadata reads what metadata tells of a topic.
func topicFromMetadata(answer kmsg.MetadataResponseTopic) Topic {
	topic := Topic{
		ID: topicID(answer.TopicID), Internal: answer.IsInternal,
		Partitions: int64(len(answer.Partitions)), Rights: rightsFrom(answer.AuthorizedOperations),
	}
	if answer.Topic != nil {
		topic.Name = *answer.Topic
	}
	for _, partition := range answer.Partitions {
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

// brokerIDs are node ids as other packages use them.
func brokerIDs(ids []int32) []int64 {
	wide := make([]int64, 0, len(ids))
	for _, id := range ids {
		wide = append(wide, int64(id))
	}
	return wide
}

// entry reads a setting's value and marks.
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

// entriesFromCreate reads the settings that a CreateTopics answer carries (KIP-525).
// It is nil for an answer without them: from a cluster older than 2.4, and where
// entries do not say what sets them.
func entriesFromCreate(answer []kmsg.CreateTopicsResponseTopicConfig) map[string]Entry {
	if len(answer) == 0 {
		return nil
	}
	entries := make(map[string]Entry, len(answer))
	for _, config := range answer {
		if config.Source <= 0 {
			return nil
		}
		source := kmsg.ConfigSource(config.Source)
		entries[config.Name] = entry(config.Value, source, config.ReadOnly, config.IsSensitive)
	}
	return entries
}

// entriesFromDescribe reads a DescribeConfigs answer.
func entriesFromDescribe(answer []kmsg.DescribeConfigsResponseResourceConfig) map[string]Entry {
	entries := make(map[string]Entry, len(answer))
	for _, config := range answer {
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

// Rights are the operations that the principal is allowed on a topic (KIP-430), as
// the bits of Kafka's AclOperation; 0 where the cluster does not tell.
type Rights int32

// Operation is an operation of Kafka's access control on topics.
type Operation int

// The operations that this provider needs, by AclOperation's codes (Apache Kafka 4.4).
const (
	OperationCreate       Operation = 5
	OperationDelete       Operation = 6
	OperationAlter        Operation = 7
	OperationDescribe     Operation = 8
	OperationAlterConfigs Operation = 11
)

// Grants reports whether the cluster tells of a right.
func (r Rights) Grants(operation Operation) bool {
	return r&(1<<operation) != 0
}

// Denies reports whether the cluster tells of the rights, and this one is not among them.
func (r Rights) Denies(operation Operation) bool {
	return r != 0 && !r.Grants(operation)
}

// write reports whether any of the rights is one to change something.
func (r Rights) write() bool {
	return r.Grants(OperationCreate) || r.Grants(OperationDelete) || r.Grants(OperationAlter) ||
		r.Grants(OperationAlterConfigs)
}

// rightsFrom reads the bits. Metadata shows a topic only to those who may describe
// it, so bits without that one come from a cluster that does not tell.
func rightsFrom(bits int32) Rights {
	if rights := Rights(bits); bits != math.MinInt32 && rights.Grants(OperationDescribe) {
		return rights
	}
	return 0
}

// MayWrite reports whether the cluster tells of a right to change a topic of that name, which need not exist.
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

// readsOnly reports whether the principal may change nothing that the cluster shows: no
// topic grants a right to write, and the cluster none to create. Such credentials
// plan and never apply. Where any of it is not told, or there is no topic to tell it, the answer is no.
func (c *Client) readsOnly(ctx context.Context, topics map[string]Topic) (bool, error) {
	if len(topics) == 0 {
		return false, nil
	}
	for _, topic := range topics {
		if topic.Rights == 0 || topic.Rights.write() {
			return false, nil
		}
	}
	// Only now is it worth a request: most principals may write something.
	rights, told, err := c.rightsOnCluster(ctx)
	return told && !rights.Grants(OperationCreate), err
}

// rightsOnCluster are the principal's own. told is false where brokers do not tell them.
func (c *Client) rightsOnCluster(ctx context.Context) (rights Rights, told bool, err error) {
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
	// No bit at all is what Kafka answers to those who may not describe the cluster (KafkaApis.handleDescribeCluster,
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
