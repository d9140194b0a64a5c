// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"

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

func (u *Usage) readDisks(ctx context.Context, snapshot *Snapshot) (measurement.Disks, error) {
	const request = "DescribeLogDirs"
	responses, err := readFromBrokers(ctx, u.conn, func(ctx context.Context) (kadm.DescribedAllLogDirs, error) {
		return kadm.NewClient(u.conn.kgo).DescribeAllLogDirs(ctx, nil)
	})
	var failed *kadm.ShardErrors
	if errors.As(err, &failed) {
		if err = failed.Errs[0].Err; !failed.AllFailed {
			err = nil // the other responses show which broker is missing
		}
	}
	var response *kerr.Error
	switch {
	case errors.As(err, &response):
		return measurement.Disks{}, newError(request, "", response.Code, nil, "the cluster")
	case err != nil && isUnsupported(err):
		return measurement.Disks{}, &UnsupportedError{Request: request}
	case err != nil:
		return measurement.Disks{}, &UnreachableError{Request: request, Servers: u.conn.config.Servers, Cause: err}
	case u.isDenied(ctx, responses, snapshot):
		return measurement.Disks{}, newError(request, "", kerr.ClusterAuthorizationFailed.Code, nil, "the cluster")
	}
	return disksFrom(responses, snapshot), nil
}

// isDenied recognizes how Kafka before 3.2 denies the request: no broker lists a directory, although it must have one
// (KafkaApis.handleDescribeLogDirsRequest).
func (u *Usage) isDenied(ctx context.Context, responses kadm.DescribedAllLogDirs, snapshot *Snapshot) bool {
	if len(responses.Sorted()) > 0 {
		return false
	}

	capabilities, err := u.cluster.Capabilities(ctx)
	isOld := err == nil && capabilities.Version.Before(3, 2)
	return len(snapshot.Topics) > 0 || isOld
}

// disksFrom adds up the log directories, except remote ones.
func disksFrom(responses kadm.DescribedAllLogDirs, snapshot *Snapshot) measurement.Disks {
	disks := measurement.Disks{
		Brokers:      map[int64]measurement.Disk{},
		Unresponsive: unresponsiveBrokers(responses, snapshot),
	}
	for _, described := range responses.Sorted() {
		if strings.HasPrefix(described.Dir, "remote://") {
			continue
		}

		dir := logDirFrom(described)
		if described.Err != nil {
			disks.Offline = append(disks.Offline, dir)
			continue
		}

		disks.Dirs = append(disks.Dirs, dir)
		if dir.TotalBytes > 0 {
			broker := disks.Brokers[dir.Broker]
			broker.TotalBytes += dir.TotalBytes
			broker.UsedBytes += dir.UsedBytes
			disks.Brokers[dir.Broker] = broker
		}
	}

	disks.Topics = measurement.StoredByTopic(disks.Dirs, func(topic string) []placement.Assignment {
		return snapshot.Topics[topic].Assignments
	})
	return disks
}

func logDirFrom(described kadm.DescribedLogDir) measurement.LogDir {
	dir := measurement.LogDir{
		Broker:   int64(described.Broker),
		Path:     described.Dir,
		Cordoned: described.IsCordoned,
		Replicas: map[measurement.Partition]int64{},
	}
	if described.TotalBytes > 0 { // Kafka 3.3 and later
		dir.TotalBytes, dir.UsedBytes = described.TotalBytes, max(0, described.TotalBytes-described.UsableBytes)
	}

	described.Topics.Each(func(p kadm.DescribedLogDirPartition) {
		if !p.IsFuture { // the target of a move between directories
			dir.Replicas[measurement.Partition{Topic: p.Topic, ID: p.Partition}] = p.Size
		}
	})
	return dir
}

func unresponsiveBrokers(responses kadm.DescribedAllLogDirs, snapshot *Snapshot) []int64 {
	brokers := map[int64]bool{}
	for _, topic := range snapshot.Topics {
		for _, assignment := range topic.Assignments {
			for _, broker := range assignment.Replicas {
				if _, responded := responses[int32(broker)]; !responded {
					brokers[broker] = true
				}
			}
		}
	}
	return slices.Sorted(maps.Keys(brokers))
}
