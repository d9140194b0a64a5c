// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package measurement has the types in which brokers report disks, offsets and consumer groups.
package measurement

// Disks is what the brokers' log dirs tell. It never changes.
type Disks struct {
	// Brokers are the disks of each broker, by node id; none before Kafka 3.3, which was the first to tell their size.
	Brokers map[int64]Disk
	// Topics is what they hold, by name: also topics that the principal may not describe.
	Topics map[string]Stored
	// Unresponsive are the brokers that have replicas and gave no answer.
	Unresponsive []int64
	// Dirs are the log directories that are online, and Offline those that have failed.
	Dirs, Offline []LogDir
}

// LogDir is a log directory. Its Disk is the volume that it is on, and is zero before Kafka 3.3.
type LogDir struct {
	Broker int64
	Path   string
	Disk
	// Replicas are the sizes of the replicas in the directory.
	Replicas map[Partition]int64
}

// Partition identifies a partition.
type Partition struct {
	Topic string
	ID    int32
}

// Disk is the size of a broker's disks, and how much of it is in use.
type Disk struct{ TotalBytes, UsedBytes int64 }

// Stored is what the disks hold of a topic.
type Stored struct {
	// ReplicaBytes is the size of one replica: for each partition that of the largest one, so that a broker which is
	// down shrinks nothing.
	ReplicaBytes int64
	// Replicas is how many replicas a partition has on the brokers that answered.
	Replicas int64
	// Partitions are the sizes that ReplicaBytes adds up, by partition; none where no broker with a replica answered.
	Partitions map[int32]int64
}

// Offsets tell how much of a partition was written when, and where it is.
type Offsets struct {
	// Start is the first record that can be read, LocalStart the first that a broker keeps.
	Start, LocalStart int64
	// RemoteEnd is where the records end that the remote tier has, End where all do.
	RemoteEnd, End int64
	// Recent is the first record of the last [RecentMs] or of another time that was asked for, and RecentAgeMs how old
	// it is.
	Recent, RecentAgeMs int64
}

// RecentMs is the time over which rates are measured: a week, because weekends differ from other days.
const RecentMs = 7 * 24 * 60 * 60 * 1000
