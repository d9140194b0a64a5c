// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package measurement has the types in which brokers report disks, offsets and consumer groups.
package measurement

import "slices"

// Disks is an immutable snapshot of the brokers' log directories.
type Disks struct {
	// Brokers has the total disk space by broker ID. It is empty before Kafka 3.3, which added disk sizes.
	Brokers map[int64]Disk
	// Topics has the sizes by topic name, including topics that the principal may not describe.
	Topics map[string]Stored
	// Unresponsive are the brokers that have replicas but did not respond.
	Unresponsive []int64
	// Dirs are the log directories that are online, and Offline those that have failed.
	Dirs, Offline []LogDir
}

// LogDir is a log directory. Its Disk is the volume that it is on, and is zero before Kafka 3.3.
type LogDir struct {
	Broker int64
	Path   string
	Disk
	// Cordoned is set if the directory takes no new replicas (KIP-1066).
	Cordoned bool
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

// IsCordoned reports whether a broker takes no new replicas, because all its log directories are cordoned.
func (d Disks) IsCordoned(broker int64) bool {
	isOpen := func(dir LogDir) bool { return dir.Broker == broker && !dir.Cordoned }
	isCordoned := func(dir LogDir) bool { return dir.Broker == broker && dir.Cordoned }
	return slices.ContainsFunc(d.Dirs, isCordoned) && !slices.ContainsFunc(d.Dirs, isOpen)
}

// UsedPercent is the usage of the fullest broker, rounded down. It is 0 if no broker reports its disk size.
func (d Disks) UsedPercent() int64 {
	var most int64
	for _, disk := range d.Brokers {
		most = max(most, disk.UsedBytes/max(disk.TotalBytes/100, 1))
	}
	return most
}
