// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// tieringTimeout limits the wait for the brokers' background tasks.
const tieringTimeout = time.Minute

func (r *Real) tierFolder() string { return filepath.Join(r.dir, "tier") }

// tieredProperties enable tiered storage, with intervals of seconds instead of minutes.
func tieredProperties(tier string) map[string]string {
	const remote = "org.apache.kafka.server.log.remote."
	const rlmm = "rlmm.config.remote.log.metadata."
	return map[string]string{
		"remote.log.storage.system.enable":          "true",
		"remote.log.storage.manager.class.name":     "kafkastorage.RemoteTier",
		"remote.log.storage.manager.impl.prefix":    "rsm.config.",
		"rsm.config.dir":                            tier,
		"remote.log.metadata.manager.class.name":    remote + "metadata.storage.TopicBasedRemoteLogMetadataManager",
		"remote.log.metadata.manager.listener.name": "PLAINTEXT",
		"remote.log.metadata.manager.impl.prefix":   "rlmm.config.",
		// The defaults require more than one broker.
		rlmm + "topic.replication.factor":         "1",
		rlmm + "topic.num.partitions":             "1",
		rlmm + "topic.min.isr":                    "1",
		rlmm + "initialization.retry.interval.ms": "200",
		"remote.log.manager.task.interval.ms":     "500",
		"log.retention.check.interval.ms":         "500",
		"log.segment.delete.delay.ms":             "200",
	}
}

// OpenedSegments returns how often the brokers have opened a remote segment.
func (r *Real) OpenedSegments(tb testing.TB) int {
	tb.Helper()
	count, err := strconv.Atoi(string(r.callControl(tb, "/opened", "")))
	if err != nil {
		tb.Fatal(err)
	}
	return count
}

// StopUploads makes every copy of a topic's segments to the remote tier fail, until the test ends.
func (r *Real) StopUploads(tb testing.TB, topic string) {
	tb.Helper()
	marker := filepath.Join(r.tierFolder(), topic+".stopped") // RemoteTier.java looks for it
	if err := os.WriteFile(marker, nil, 0o600); err != nil {
		tb.Fatal(err)
	}

	tb.Cleanup(func() {
		if err := os.Remove(marker); err != nil {
			tb.Error(err)
		}
	})
}

// Offsets are the boundaries of a partition's local and remote logs.
type Offsets struct {
	// Earliest is the log start offset, and EarliestLocal the local log start offset.
	Earliest, EarliestLocal int64
	// LatestTiered is the last offset in remote storage, or -1. Latest is the log end offset.
	LatestTiered, Latest int64
}

func listOffsets(ctx context.Context, client *kgo.Client, topic string, partition int32) (offsets Offsets, err error) {
	admin := kadm.NewClient(client)
	for _, each := range []struct {
		list func(context.Context, ...string) (kadm.ListedOffsets, error)
		into *int64
	}{
		{admin.ListStartOffsets, &offsets.Earliest},
		{admin.ListLocalLogStartOffsets, &offsets.EarliestLocal},
		{admin.ListLatestRemoteOffsets, &offsets.LatestTiered},
		{admin.ListEndOffsets, &offsets.Latest},
	} {
		listed, err := each.list(ctx, topic)
		offset, found := listed.Lookup(topic, partition)
		switch {
		case err != nil:
			return offsets, err
		case !found:
			return offsets, fmt.Errorf("%s-%d has no offsets", topic, partition)
		case offset.Err != nil:
			return offsets, offset.Err
		}
		*each.into = offset.Offset
	}

	return offsets, nil
}

// tierSegments returns the sorted, zero-padded base offsets of a partition's remote segments. For a recreated topic, it
// omits those of the predecessor.
func (r *Real) tierSegments(tb testing.TB, admin *kadm.Client, topic string, partition int32) []string {
	tb.Helper()
	topics, err := admin.ListTopics(tb.Context(), topic)
	if err != nil {
		tb.Fatal(err)
	}

	id := "*" // matches the remains of a deleted topic
	if detail := topics[topic]; detail.Err == nil {
		id = base64.RawURLEncoding.EncodeToString(detail.ID[:])
	}

	// Each directory TOPIC-PARTITION-ID contains files named OFFSET-ID.log.
	folder := fmt.Sprintf("%s-%d-%s", topic, partition, id)
	files, err := filepath.Glob(filepath.Join(r.tierFolder(), "*", folder, "*.log"))
	if err != nil {
		tb.Fatal(err)
	}

	var segments []string
	for _, file := range files {
		offset, _, _ := strings.Cut(filepath.Base(file), "-")
		segments = append(segments, offset)
	}

	slices.Sort(segments)
	return segments
}

// AwaitSegments waits until a partition has exactly the given number of remote segments.
func (r *Real) AwaitSegments(tb testing.TB, topic string, partition int32, segments int) {
	tb.Helper()
	admin := r.Admin(tb)
	var last []string
	if err := poll(tieringTimeout, func() (bool, error) {
		last = r.tierSegments(tb, admin, topic, partition)
		return len(last) == segments, nil
	}); err != nil {
		tb.Fatalf("kafkatest: want %d segments of %s in the tier, have %v: %v", segments, topic, last, err)
	}
}

// AwaitOffsets waits until a partition's offsets satisfy a condition, and returns them. Errors are retried because the
// leader may be changing.
func (r *Real) AwaitOffsets(tb testing.TB, topic string, partition int32, met func(Offsets) bool) Offsets {
	tb.Helper()
	client := newClient(tb, r.brokers)
	var last Offsets
	var failed error
	if err := poll(tieringTimeout, func() (bool, error) {
		last, failed = listOffsets(tb.Context(), client, topic, partition)
		return failed == nil && met(last), nil
	}); err != nil {
		tb.Fatalf("kafkatest: offsets of %s-%d, last seen %+v, %v: %v", topic, partition, last, failed, err)
	}

	return last
}

// AwaitSize waits until no replica of a topic stores more than some bytes.
func (r *Real) AwaitSize(tb testing.TB, topic string, bytes int64) {
	tb.Helper()
	admin := r.Admin(tb)

	var largest int64
	if err := poll(tieringTimeout, func() (bool, error) {
		dirs, err := admin.DescribeAllLogDirs(tb.Context(), nil)
		largest = 0
		dirs.Each(func(dir kadm.DescribedLogDir) {
			for _, replica := range dir.Topics[topic] {
				largest = max(largest, replica.Size)
			}
		})
		return err == nil && largest <= bytes, err
	}); err != nil {
		tb.Fatalf("kafkatest: a replica of %s has %d bytes, want at most %d: %v", topic, largest, bytes, err)
	}
}

// Produce writes records of the given size to a topic's first partition, one per batch.
func (r *Real) Produce(tb testing.TB, topic string, records, size int) {
	tb.Helper()
	if err := r.produce(tb.Context(), topic, 0, records, size); err != nil {
		tb.Fatalf("kafkatest: producing to %s: %v", topic, err)
	}
}
