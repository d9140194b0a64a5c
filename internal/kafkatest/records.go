// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"math"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// Undated is the age of a record without a timestamp, as producers before Kafka 0.10 wrote it.
const Undated time.Duration = math.MaxInt64

// WriteAged is [WriteAgedTo] for a topic's first partition.
func WriteAged(ctx context.Context, servers, topic string, size int, ages []time.Duration) error {
	return WriteAgedTo(ctx, servers, topic, 1, size, ages)
}

// WriteAgedTo writes backdated records to each of a topic's first partitions. A negative age dates a record ahead. Each
// record has its own key, and its own batch because segments roll only between batches.
func WriteAgedTo(ctx context.Context, servers, topic string, partitions, size int, ages []time.Duration) error {
	return writeAged(ctx, []kgo.Opt{kgo.SeedBrokers(strings.Split(servers, ",")...)}, topic, partitions, size, ages)
}

// WriteAged is [WriteAgedTo] with records of 100 bytes. It also reaches a cluster in memory.
func (f *Fake) WriteAged(tb testing.TB, topic string, partitions int, ages []time.Duration) {
	tb.Helper()
	if err := writeAged(tb.Context(), f.clientOptions(), topic, partitions, 100, ages); err != nil {
		tb.Fatal(err)
	}
}

func writeAged(ctx context.Context, cluster []kgo.Opt, topic string, partitions, size int, ages []time.Duration) error {
	client, err := kgo.NewClient(append(cluster,
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchCompression(kgo.NoCompression()), kgo.ProducerBatchMaxBytes(int32(size+500)),
	)...)
	if err != nil {
		return err
	}
	defer client.Close()

	now, value := time.Now(), make([]byte, size)
	var records []*kgo.Record
	for i, age := range ages {
		timestamp := now.Add(-age)
		if age == Undated {
			timestamp = time.UnixMilli(-1)
		}

		for partition := range int32(partitions) {
			records = append(records, &kgo.Record{
				Topic: topic, Partition: partition, Key: strconv.AppendInt(nil, int64(i), 10), Value: value,
				Timestamp: timestamp,
			})
		}
	}

	return client.ProduceSync(ctx, records...).FirstErr()
}

// Every returns evenly spaced record ages that end with 0.
func Every(step time.Duration, records int) []time.Duration {
	ages := make([]time.Duration, records)
	for i := range ages {
		ages[i] = time.Duration(records-1-i) * step
	}
	return ages
}
