// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"maps"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// ApplyRetention deletes the simulated records that the topics' overrides no longer keep on the brokers. It returns the
// topics that have lost records for good, and not to the remote tier. Each topic must keep at least its last day.
func (f *Fake) ApplyRetention() (lost []string) {
	next := *f.simulation.Load()
	next.topics = maps.Clone(next.topics)

	for id, t := range next.topics {
		if info := f.Cluster.TopicInfo(t.Topic); info == nil || info.TopicID != id {
			delete(next.topics, id)
			lost = append(lost, t.Topic)
			continue
		}

		overrides := f.Overrides(t.Topic)
		if overrides["cleanup.policy"] == "compact" { // every record has its own key
			continue
		}

		before := t.StoredBytes + t.RemoteBytes
		total := t.kept(before, overrides["retention.ms"], overrides["retention.bytes"])
		t.StoredBytes, t.RemoteBytes = min(t.StoredBytes, total), 0
		if overrides["remote.storage.enable"] == "true" {
			t.StoredBytes = t.kept(t.StoredBytes, overrides["local.retention.ms"], overrides["local.retention.bytes"])
			t.RemoteBytes = total - t.StoredBytes
		}

		if t.StoredBytes+t.RemoteBytes < before {
			lost = append(lost, t.Topic)
		}
		next.topics[id] = t
	}

	f.simulation.Store(&next)
	return lost
}

// kept returns the stored bytes within a retention. A limit that is missing or negative keeps everything.
func (t FakeTraffic) kept(stored int64, ms, bytes string) int64 {
	kept := stored
	if limit, err := strconv.ParseInt(ms, 10, 64); err == nil && limit >= 0 {
		kept = min(kept, t.writtenWithin(time.Duration(limit)*time.Millisecond))
	}
	if limit, err := strconv.ParseInt(bytes, 10, 64); err == nil && limit >= 0 {
		kept = min(kept, limit*int64(t.Partitions))
	}
	return kept
}

// Simulated returns the traffic of a topic. It is zero if the topic was not simulated.
func (f *Fake) Simulated(topic string) FakeTraffic {
	traffic, _ := f.trafficOf(topic, 0)
	return traffic
}

// FreeRemovedReplicas keeps the brokers from reporting the replicas that a reassignment has taken from them. Call it
// before any client connects.
func (m *FakeReassignments) FreeRemovedReplicas() {
	complete, addresses := m.fake.wire.complete, m.fake.Cluster.ListenAddrs()
	m.fake.wire.complete = func(address string, request kmsg.Request, response kmsg.Response) bool {
		described, isDescribed := response.(*kmsg.DescribeLogDirsResponse)
		if isDescribed {
			m.omitRemoved(described, int32(slices.Index(addresses, address)))
		}
		return complete(address, request, response) || isDescribed
	}
}

func (m *FakeReassignments) omitRemoved(described *kmsg.DescribeLogDirsResponse, broker int32) {
	for _, dir := range described.Dirs {
		for i, topic := range dir.Topics {
			isRemoved := func(p kmsg.DescribeLogDirsResponseDirTopicPartition) bool {
				replicas := m.Replicas(topic.Topic, p.Partition)
				return replicas != nil && !slices.Contains(replicas, broker)
			}
			dir.Topics[i].Partitions = slices.DeleteFunc(topic.Partitions, isRemoved)
		}
	}
}

// ElectLeaders makes the first replica of each reassigned partition serve its offsets, as the metadata says it does.
func (m *FakeReassignments) ElectLeaders(tb testing.TB) {
	tb.Helper()
	m.mu.Lock()
	partitions := slices.Collect(maps.Keys(m.placed))
	m.mu.Unlock()

	for _, at := range partitions {
		leader := m.Replicas(at.topic, at.partition)[0]
		if err := m.fake.Cluster.MoveTopicPartition(at.topic, at.partition, leader); err != nil {
			tb.Fatal(err)
		}
	}
}

// WatchRemoteTier returns a function that reports whether a request has since switched a topic's tiered storage off.
// Kafka then deletes the remote tier, even if the next request switches it on again.
func (f *Fake) WatchRemoteTier() (isDeleted func(topic string) bool) {
	disables := func(c kmsg.IncrementalAlterConfigsRequestResourceConfig) bool {
		return c.Name == "remote.storage.enable" && (c.Value == nil || *c.Value != "true")
	}

	var deleted sync.Map
	f.Cluster.ControlKey(kmsg.IncrementalAlterConfigs.Int16(), func(request kmsg.Request) (kmsg.Response, error, bool) {
		f.Cluster.KeepControl()
		alter, _ := request.(*kmsg.IncrementalAlterConfigsRequest)
		for _, resource := range alter.Resources {
			if !alter.ValidateOnly && slices.ContainsFunc(resource.Configs, disables) {
				deleted.Store(resource.ResourceName, true)
			}
		}
		return nil, nil, false
	})

	return func(topic string) bool {
		_, isDeleted := deleted.Load(topic)
		return isDeleted
	}
}
