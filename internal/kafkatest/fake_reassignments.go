// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"
)

// FakeReassignments adds partition reassignment to a fake cluster. kfake places replicas in a fixed pattern and ignores
// reassignments.
//
// Its responses to Metadata and to both reassignment requests bypass the fake's faults.
type FakeReassignments struct {
	fake  *Fake
	relay *kgo.Client

	mu      sync.Mutex
	placed  map[fakePartition]*fakeReplicas
	last    int
	behind  int
	onBegin func()
}

type fakePartition struct {
	topic     string
	partition int32
}

// fakeReplicas are a partition's replicas in the metadata, and its running reassignment, if any.
type fakeReplicas struct {
	replicas, adding, removing []int32
	moving                     bool
	left                       int // remaining listings that show the reassignment
}

// relayVersion marks our own metadata requests, which are passed to kfake. Clients use a newer version.
const relayVersion = 12

// Reassignments enables reassignments. By default, each finishes after it has been listed once.
func (f *Fake) Reassignments(tb testing.TB) *FakeReassignments {
	tb.Helper()
	versions := kversion.Stable()
	versions.SetMaxKeyVersion(int16(kmsg.Metadata), relayVersion)
	relay, err := kgo.NewClient(append(f.clientOptions(), kgo.MaxVersions(versions))...)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(relay.Close)
	m := &FakeReassignments{fake: f, relay: relay, placed: map[fakePartition]*fakeReplicas{}, last: 1}
	f.Cluster.ControlKey(int16(kmsg.Metadata), m.metadata)
	f.Cluster.ControlKey(int16(kmsg.AlterPartitionAssignments), m.alter)
	f.Cluster.ControlKey(int16(kmsg.ListPartitionReassignments), m.list)
	return m
}

// Place assigns a partition's replicas. Without brokers, the metadata reports an error, as for a partition that is not
// ready.
func (m *FakeReassignments) Place(topic string, partition int32, brokers ...int32) {
	if len(brokers) > 0 {
		// The leader in the metadata must also be the one that serves offsets. The topic may not exist yet.
		_ = m.fake.Cluster.MoveTopicPartition(topic, partition, brokers[0])
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	m.placed[fakePartition{topic, partition}] = &fakeReplicas{replicas: brokers}
}

// Begin starts a reassignment outside the provider.
func (m *FakeReassignments) Begin(topic string, partition int32, target ...int32) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.begin(fakePartition{topic, partition}, target)
}

// Last sets how many more listings show a reassignment before it finishes. If negative, it never finishes.
func (m *FakeReassignments) Last(listings int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.last = listings
	for _, partition := range m.placed {
		partition.left = listings
	}
}

// Lag omits a topic's last partition from a number of metadata responses, like a lagging broker.
func (m *FakeReassignments) Lag(responses int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.behind = responses
}

// Cancel cancels reassignments and restores the old replicas.
func (m *FakeReassignments) Cancel() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, partition := range m.placed {
		partition.end(partition.adding)
	}
}

// OnBegin registers a callback for when a client starts a reassignment.
func (m *FakeReassignments) OnBegin(do func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.onBegin = do
}

// Replicas returns a partition's replicas as metadata shows them.
func (m *FakeReassignments) Replicas(topic string, partition int32) []int32 {
	m.mu.Lock()
	defer m.mu.Unlock()
	if placed := m.placed[fakePartition{topic, partition}]; placed != nil {
		return slices.Clone(placed.replicas)
	}
	return nil
}

// begin lists both the old and the new replicas. The caller must hold the lock.
func (m *FakeReassignments) begin(at fakePartition, target []int32) {
	partition := m.placed[at]
	if partition == nil {
		partition = &fakeReplicas{}
		m.placed[at] = partition
	}

	partition.end(partition.adding) // a new reassignment replaces a running one
	before := partition.replicas
	partition.adding, partition.removing = except(target, before), except(before, target)
	partition.replicas = append(slices.Clone(target), partition.removing...)
	partition.moving, partition.left = true, m.last
}

// end removes the old replicas.
func (r *fakeReplicas) end(going []int32) {
	r.replicas = except(r.replicas, going)
	r.adding, r.removing, r.moving = nil, nil, false
}

// except returns the elements of one list that are not in the other.
func except(list, other []int32) []int32 {
	return slices.DeleteFunc(slices.Clone(list), func(id int32) bool { return slices.Contains(other, id) })
}

// metadata returns kfake's response with the replicas of placed partitions substituted.
func (m *FakeReassignments) metadata(request kmsg.Request) (kmsg.Response, error, bool) {
	m.fake.Cluster.KeepControl()
	asked, ok := request.(*kmsg.MetadataRequest)
	if !ok || asked.Version <= relayVersion {
		return nil, nil, false
	}

	m.fake.note(request)
	var relayed kmsg.Response
	var err error
	m.fake.Cluster.SleepControl(func() { // lets the cluster serve the relayed request
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		own := *asked
		relayed, err = m.relay.Request(ctx, &own)
	})

	original, ok := relayed.(*kmsg.MetadataResponse)
	if err != nil || !ok {
		return nil, err, true
	}

	response, _ := asked.ResponseKind().(*kmsg.MetadataResponse)
	version := response.Version
	*response = *original
	response.Version = version
	m.mu.Lock()
	defer m.mu.Unlock()

	for t, topic := range response.Topics {
		for p, partition := range topic.Partitions {
			if topic.Topic == nil {
				continue
			}

			placed := m.placed[fakePartition{*topic.Topic, partition.Partition}]
			if placed == nil {
				continue
			}

			partition.Replicas, partition.Leader = placed.replicas, -1
			partition.ISR = except(placed.replicas, placed.adding)
			if len(partition.ISR) > 0 {
				partition.Leader = partition.ISR[0]
			} else {
				partition.ErrorCode = kerr.LeaderNotAvailable.Code
			}
			response.Topics[t].Partitions[p] = partition
		}

		if m.behind > 0 {
			m.behind--
			last := int32(len(topic.Partitions) - 1)
			response.Topics[t].Partitions = slices.DeleteFunc(topic.Partitions,
				func(p kmsg.MetadataResponseTopicPartition) bool { return p.Partition == last })
		}
	}

	return response, nil, true
}

// alter starts reassignments.
func (m *FakeReassignments) alter(request kmsg.Request) (kmsg.Response, error, bool) {
	m.fake.Cluster.KeepControl()
	alter, ok := request.(*kmsg.AlterPartitionAssignmentsRequest)
	if !ok {
		return nil, nil, false
	}

	m.fake.note(request)
	m.mu.Lock()
	defer m.mu.Unlock()

	response, _ := alter.ResponseKind().(*kmsg.AlterPartitionAssignmentsResponse)
	begun := false // an empty request only checks the permission
	for _, topic := range alter.Topics {
		result := kmsg.NewAlterPartitionAssignmentsResponseTopic()
		result.Topic = topic.Topic
		for _, partition := range topic.Partitions {
			m.begin(fakePartition{topic.Topic, partition.Partition}, partition.Replicas)
			begun = true
			part := kmsg.NewAlterPartitionAssignmentsResponseTopicPartition()
			part.Partition = partition.Partition
			result.Partitions = append(result.Partitions, part)
		}
		response.Topics = append(response.Topics, result)
	}

	if begun && m.onBegin != nil {
		m.onBegin()
	}

	return response, nil, true
}

// list returns the running reassignments, and finishes those that have been listed often enough.
func (m *FakeReassignments) list(request kmsg.Request) (kmsg.Response, error, bool) {
	m.fake.Cluster.KeepControl()
	list, ok := request.(*kmsg.ListPartitionReassignmentsRequest)
	if !ok {
		return nil, nil, false
	}

	m.fake.note(request)
	m.mu.Lock()
	defer m.mu.Unlock()

	response, _ := list.ResponseKind().(*kmsg.ListPartitionReassignmentsResponse)
	for at, placed := range m.placed {
		if !placed.moving || !lists(list, at) {
			continue
		}
		if placed.left == 0 {
			placed.end(placed.removing)
			continue
		}

		placed.left--
		part := kmsg.NewListPartitionReassignmentsResponseTopicPartition()
		part.Partition, part.Replicas = at.partition, slices.Clone(placed.replicas)
		part.AddingReplicas, part.RemovingReplicas = slices.Clone(placed.adding), slices.Clone(placed.removing)
		topic := kmsg.NewListPartitionReassignmentsResponseTopic()
		topic.Topic = at.topic
		topic.Partitions = append(topic.Partitions, part)
		response.Topics = append(response.Topics, topic)
	}

	return response, nil, true
}

// lists reports whether a request includes a partition. A request without topics includes all.
func lists(request *kmsg.ListPartitionReassignmentsRequest, at fakePartition) bool {
	if request.Topics == nil {
		return true
	}

	for _, topic := range request.Topics {
		if topic.Topic == at.topic && slices.Contains(topic.Partitions, at.partition) {
			return true
		}
	}

	return false
}
