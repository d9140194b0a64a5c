// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package measurement

import "github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"

// Stored is a topic's size on the brokers' disks.
type Stored struct {
	// Bytes is the size of all replicas. One that is not reported counts like its partition, so that an offline broker
	// does not lower it.
	Bytes int64
	// ReplicaBytes is the sum of Partitions.
	ReplicaBytes int64
	// Partitions has the size of each partition's leader, whose offsets are the ones that can be read. Followers roll
	// their own segments, and can store far more. If the leader is not reported, the largest replica stands in. A
	// partition is missing if none is.
	Partitions map[int32]int64
}

// StoredByTopic adds up log directories. assignments returns a topic's partitions, or nil if it is hidden.
func StoredByTopic(dirs []LogDir, assignments func(topic string) []placement.Assignment) map[string]Stored {
	reported := map[Partition][]replica{}
	for _, dir := range dirs {
		for partition, bytes := range dir.Replicas {
			reported[partition] = append(reported[partition], replica{dir.Broker, bytes})
		}
	}

	topics := map[string]Stored{}
	for partition, replicas := range reported {
		assignment := placement.Assignment{Leader: -1}
		if all := assignments(partition.Topic); int(partition.ID) < len(all) {
			assignment = all[partition.ID]
		}

		topic := topics[partition.Topic]
		if topic.Partitions == nil {
			topic.Partitions = map[int32]int64{}
		}

		size := leaderSize(replicas, assignment.Leader)
		topic.Partitions[partition.ID] = size
		topic.ReplicaBytes += size
		topic.Bytes += totalSize(replicas, assignment.Replicas, size)
		topics[partition.Topic] = topic
	}
	return topics
}

// replica is the size of a partition on one broker.
type replica struct{ broker, bytes int64 }

func sizeOn(replicas []replica, broker int64) (bytes int64, isReported bool) {
	for _, r := range replicas {
		if r.broker == broker {
			return r.bytes, true
		}
	}
	return 0, false
}

func leaderSize(replicas []replica, leader int64) int64 {
	if bytes, isReported := sizeOn(replicas, leader); isReported {
		return bytes
	}

	var largest int64
	for _, r := range replicas {
		largest = max(largest, r.bytes)
	}
	return largest
}

// totalSize adds up the replicas on the assigned brokers, or all if those are unknown.
func totalSize(replicas []replica, assigned []int64, ifUnreported int64) (sum int64) {
	if len(assigned) == 0 {
		for _, r := range replicas {
			sum += r.bytes
		}
	}

	for _, broker := range assigned {
		bytes, isReported := sizeOn(replicas, broker)
		if !isReported {
			bytes = ifUnreported
		}
		sum += bytes
	}
	return sum
}
