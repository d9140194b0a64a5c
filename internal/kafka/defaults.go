// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"strconv"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Defaults are the values that a new topic gets unless it specifies its own.
type Defaults struct {
	// Partitions and ReplicationFactor are num.partitions and default.replication.factor, or 0 if unknown.
	Partitions, ReplicationFactor int64
	// Settings are the default topic settings, or empty if unknown.
	Settings topicconfig.Settings
	// Denied is the authorization error that left Settings empty, if any.
	Denied *Error

	entries map[string]Entry // the settings that the controller reported
}

// probeName is the suffix of the topic name in the validate-only request for defaults. It requires no permission: if
// the request is denied, the defaults come from a broker.
const probeName = "kafkastorage-defaults-probe"

// defaults sends a validate-only CreateTopics request without settings. The response has the controller's static
// defaults, which are the effective ones and in KRaft may differ from what a broker reports. If a policy or an ACL
// rejects the request, the controller does not respond, or the cluster is too old to return settings, a broker's
// settings are the fallback. A read-only principal skips the request, because authorizers log and count denials.
func (c *ClusterReader) defaults(ctx context.Context, snapshot *Snapshot, isReadOnly bool) (Defaults, error) {
	if isReadOnly {
		return c.defaultsFromBroker(ctx, snapshot, Defaults{})
	}

	probing, cancel := c.conn.WithAttemptTimeout(ctx)
	defer cancel()

	var defaults Defaults
	var err error
	for _, name := range c.probeNames(snapshot) {
		if defaults, err = c.defaultsFromCreate(probing, name); !IsAuthorization(err) {
			break
		}
	}

	switch {
	case err == nil && len(defaults.Settings) > 0:
		return defaults, nil
	case isCancelled(err):
		return Defaults{}, err
	}
	return c.defaultsFromBroker(ctx, snapshot, defaults)
}

// probeNames returns the topic names to try. A team can often create topics only under a prefix, so the names start
// with the configured prefix or with a topic on which the principal has Create.
func (c *ClusterReader) probeNames(snapshot *Snapshot) []string {
	names := []string{c.conn.options.TopicPrefix + probeName}
	for _, name := range snapshot.TopicNames() {
		if snapshot.Topics[name].AuthorizedOperations.Grants(OperationCreate) {
			return append(names, name+"-"+probeName)
		}
	}

	return names
}

func (c *ClusterReader) defaultsFromCreate(ctx context.Context, name string) (Defaults, error) {
	probe := NewTopic{Name: name, Partitions: -1, ReplicationFactor: -1}
	topic, err := c.conn.sendCreate(ctx, probe, true)
	if err != nil {
		return Defaults{}, err
	}

	defaults := Defaults{Partitions: topic.Partitions, ReplicationFactor: topic.ReplicationFactor}
	if _, complete := topic.Entries[topicconfig.RetentionBytes]; complete {
		defaults.Settings, defaults.entries = topic.Effective(), topic.Entries
	}

	return defaults, nil
}

// defaultsFromBroker completes known from a broker's settings.
func (c *ClusterReader) defaultsFromBroker(ctx context.Context, snapshot *Snapshot, known Defaults) (Defaults, error) {
	values, err := c.brokerSettings(ctx, snapshot)
	var rejected *Error
	switch {
	case errors.As(err, &rejected):
		if errors.Is(err, kerr.ClusterAuthorizationFailed) { // broker settings require a cluster permission
			known.Denied = rejected
		}
		return known, nil // callers fall back to the platform's defaults
	case err != nil:
		return Defaults{}, err
	case values == nil:
		return known, nil
	}

	known.Settings = topicconfig.FromBroker(values)
	known.Partitions = firstNumber(known.Partitions, values[topicconfig.NumPartitions])
	known.ReplicationFactor = firstNumber(known.ReplicationFactor, values[topicconfig.DefaultReplicationFactor])
	return known, nil
}

// firstNumber returns known if it is positive, or else the positive number in text, or else 0.
func firstNumber(known int64, text string) int64 {
	if known > 0 {
		return known
	}

	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < 1 {
		return 0
	}

	return n
}

// commonSettings are the settings that every supported Kafka lists (LogConfig of Apache Kafka 2.2). A service
// that omits one of them lists only a subset, so it may accept unlisted settings.
var commonSettings = []string{
	topicconfig.CleanupPolicy, "compression.type", "delete.retention.ms", "file.delete.delay.ms",
	"flush.messages", "flush.ms", "index.interval.bytes", "max.message.bytes",
	"message.timestamp.type", "min.cleanable.dirty.ratio", "min.compaction.lag.ms", "min.insync.replicas",
	"preallocate", topicconfig.RetentionBytes, topicconfig.RetentionMs, topicconfig.SegmentBytes,
	topicconfig.SegmentIndexBytes, "segment.jitter.ms", "segment.ms", "unclean.leader.election.enable",
}

// declaredSettings returns the topic settings that the cluster lists, with their types. It merges those of existing
// topics with the controller's, which can differ during a rolling upgrade. It returns nil if the list is incomplete.
func (s *Snapshot) declaredSettings() map[string]topicconfig.Type {
	declared := map[string]topicconfig.Type{}
	for key := range s.Defaults.entries {
		declared[key] = topicconfig.String
	}

	for _, topic := range s.Topics {
		for key, entry := range topic.Entries {
			if entry.Type != topicconfig.String || declared[key] == topicconfig.String {
				declared[key] = entry.Type
			}
		}
	}

	for _, key := range commonSettings {
		if _, listed := declared[key]; !listed {
			return nil
		}
	}

	return declared
}

// declaredTypes maps the types that DescribeConfigs reports from version 3 on (KIP-569). Others, such as PASSWORD and
// CLASS, are treated as strings.
var declaredTypes = map[kmsg.ConfigType]topicconfig.Type{
	kmsg.ConfigTypeBoolean: topicconfig.Bool,
	kmsg.ConfigTypeInt:     topicconfig.Int,
	kmsg.ConfigTypeShort:   topicconfig.Int,
	kmsg.ConfigTypeLong:    topicconfig.Long,
	kmsg.ConfigTypeDouble:  topicconfig.Double,
	kmsg.ConfigTypeList:    topicconfig.List,
}
