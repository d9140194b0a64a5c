// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
)

// Disks returns the contents of the brokers' log directories. They are read once per process, with one request to each
// broker, which requires Describe on the cluster.
func (u *Usage) Disks(ctx context.Context) (measurement.Disks, error) {
	return u.cachedDisks(ctx, &u.disks)
}

// FreshDisks returns a function like [Usage.Disks] that reads the log directories once more.
func (u *Usage) FreshDisks() func(context.Context) (measurement.Disks, error) {
	cache := &once[measurement.Disks]{}
	return func(ctx context.Context) (measurement.Disks, error) { return u.cachedDisks(ctx, cache) }
}

func (u *Usage) cachedDisks(ctx context.Context, cache *once[measurement.Disks]) (measurement.Disks, error) {
	snapshot, err := u.cluster.Snapshot(ctx)
	if err != nil {
		return measurement.Disks{}, err
	}
	return cache.get(func() (measurement.Disks, error) { return u.readDisks(ctx, snapshot) })
}

// readDisks only fails if no broker reports its disks. kadm's request to all brokers would first need metadata from one
// that it draws, which may be dead.
func (u *Usage) readDisks(ctx context.Context, snapshot *Snapshot) (measurement.Disks, error) {
	request := func() kmsg.Request { return kmsg.NewPtrDescribeLogDirsRequest() }
	responses, err := conn.AskEach[*kmsg.DescribeLogDirsResponse](ctx, u.conn.Connection, snapshot.Brokers, request)
	for broker, response := range responses {
		if response.ErrorCode != 0 {
			err = logDirsError(response.ErrorCode)
			delete(responses, broker)
		}
	}
	if len(responses) == 0 && err != nil {
		return measurement.Disks{}, err
	}

	if u.isDenied(ctx, responses, snapshot) {
		return measurement.Disks{}, logDirsError(kerr.ClusterAuthorizationFailed.Code)
	}
	return disksFrom(responses, snapshot), nil
}

func logDirsError(code int16) error { return newError("DescribeLogDirs", "", code, nil, "the cluster") }

// isDenied recognizes how Kafka before 3.2 denies the request: no broker lists a directory, although it must have one
// (KafkaApis.handleDescribeLogDirsRequest).
func (u *Usage) isDenied(
	ctx context.Context, responses map[int64]*kmsg.DescribeLogDirsResponse, snapshot *Snapshot,
) bool {
	for _, response := range responses {
		if len(response.Dirs) > 0 {
			return false
		}
	}

	capabilities, err := u.cluster.Capabilities(ctx)
	isOld := err == nil && capabilities.Version.Before(3, 2)
	return len(snapshot.Topics) > 0 || isOld
}

// disksFrom adds up the log directories, except remote ones.
func disksFrom(responses map[int64]*kmsg.DescribeLogDirsResponse, snapshot *Snapshot) measurement.Disks {
	disks := measurement.Disks{
		Brokers:      map[int64]measurement.Disk{},
		Unresponsive: unresponsiveBrokers(responses, snapshot),
	}
	for _, broker := range slices.Sorted(maps.Keys(responses)) {
		dirs := responses[broker].Dirs
		slices.SortFunc(dirs, func(a, b kmsg.DescribeLogDirsResponseDir) int { return cmp.Compare(a.Dir, b.Dir) })

		for _, described := range dirs {
			switch {
			case strings.HasPrefix(described.Dir, "remote://"):
			case described.ErrorCode != 0:
				disks.Offline = append(disks.Offline, logDirFrom(broker, described))
			default:
				disks.Dirs = append(disks.Dirs, logDirFrom(broker, described))
			}
		}
	}

	for _, dir := range disks.Dirs {
		if sum := disks.Brokers[dir.Broker]; dir.TotalBytes > 0 {
			sum.TotalBytes += dir.TotalBytes
			sum.UsedBytes += dir.UsedBytes
			disks.Brokers[dir.Broker] = sum
		}
	}

	disks.Topics = measurement.StoredByTopic(disks.Dirs, func(topic string) []placement.Assignment {
		return snapshot.Topics[topic].Assignments
	})
	return disks
}

func logDirFrom(broker int64, described kmsg.DescribeLogDirsResponseDir) measurement.LogDir {
	dir := measurement.LogDir{
		Broker:   broker,
		Path:     described.Dir,
		Cordoned: described.IsCordoned,
		Replicas: map[measurement.Partition]int64{},
	}
	if described.TotalBytes > 0 { // Kafka 3.3 and later
		dir.TotalBytes, dir.UsedBytes = described.TotalBytes, max(0, described.TotalBytes-described.UsableBytes)
	}

	for _, topic := range described.Topics {
		for _, p := range topic.Partitions {
			if !p.IsFuture { // the target of a move between directories
				dir.Replicas[measurement.Partition{Topic: topic.Topic, ID: p.Partition}] = p.Size
			}
		}
	}
	return dir
}

func unresponsiveBrokers(responses map[int64]*kmsg.DescribeLogDirsResponse, snapshot *Snapshot) []int64 {
	brokers := map[int64]bool{}
	for _, topic := range snapshot.Topics {
		for _, assignment := range topic.Assignments {
			for _, broker := range assignment.Replicas {
				if responses[broker] == nil {
					brokers[broker] = true
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(brokers))
}
