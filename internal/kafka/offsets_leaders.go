// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// On a tiered partition, every search by timestamp waits in the broker's queue for remote reads, even if a local
// segment has the answer. The queue holds 100 and rejects the rest (remote.log.reader.max.pending.tasks), and consumers
// need it too. Before Kafka 4.0, a broker searches one partition after another, so a batch must also be small enough to
// finish in time.
const (
	tieredSearchBatch    = 20
	tieredSearchAttempts = 4
)

// timestamps are the special values of ListOffsets for the positions that need no search (ListOffsetsRequest.java,
// Apache Kafka 4.4).
var timestamps = map[traffic.Position]int64{
	traffic.LogEnd: -1, traffic.LogStart: -2, traffic.Newest: -3, traffic.LocalStart: -4, traffic.RemoteEnd: -5,
}

var errNoOffsets = errors.New("a leader did not report offsets in time")

type offsetAnswers = map[measurement.Partition]traffic.Answer

// leaders implements [traffic.Leaders] for one survey, whose ages all count from the same moment.
type leaders struct {
	ctx      context.Context
	usage    *Usage
	snapshot *Snapshot
	nowMs    int64
	// optionalTime is what is left for optional questions.
	optionalTime time.Duration
}

func (u *Usage) leaders(ctx context.Context, snapshot *Snapshot) *leaders {
	return &leaders{ctx, u, snapshot, time.Now().UnixMilli(), u.conn.RequestTimeout()}
}

// Ask sends ListOffsets requests.
func (l *leaders) Ask(question traffic.Question, partitions []measurement.Partition) offsetAnswers {
	if question.IsOptional {
		if l.optionalTime <= 0 {
			return unanswered(partitions, errNoOffsets)
		}
		defer func(began time.Time) { l.optionalTime -= time.Since(began) }(time.Now())
	}

	timestamp, isSpecial := timestamps[question.Position]
	if question.Position == traffic.Since {
		timestamp = max(0, l.nowMs-question.AgeMs)
	}

	switch {
	case question.Position == traffic.RemoteEnd && !l.knowsRemoteEnd():
		return nil
	case question.IsTiered && !isSpecial:
		return l.searchInBatches(partitions, timestamp)
	}

	answers := l.list(l.ctx, partitions, timestamp)
	if question.Position == traffic.Newest { // a record without a timestamp is reported with -1
		maps.DeleteFunc(answers, func(_ measurement.Partition, a traffic.Answer) bool { return a.AgeMs > l.nowMs })
	}
	return answers
}

// knowsRemoteEnd is false before Kafka 3.9 (KIP-1005), which takes that question for a search and reads remote
// segments.
func (l *leaders) knowsRemoteEnd() bool {
	capabilities, err := l.usage.cluster.Capabilities(l.ctx)
	return err == nil && capabilities.Version.AtLeast(3, 9)
}

// searchInBatches sends one batch at a time to each leader. A leader that does not respond gets no further batch.
func (l *leaders) searchInBatches(partitions []measurement.Partition, timestamp int64) offsetAnswers {
	answers := unanswered(partitions, errNoOffsets)

	var mu sync.Mutex
	var group sync.WaitGroup
	for _, led := range l.byLeader(partitions) {
		group.Go(func() {
			for batch := range slices.Chunk(led, tieredSearchBatch) {
				found, err := l.searchWithRetries(batch, timestamp)
				mu.Lock()
				maps.Copy(answers, found)
				mu.Unlock()
				if err != nil {
					return
				}
			}
		})
	}
	group.Wait()
	return answers
}

func (l *leaders) byLeader(partitions []measurement.Partition) map[int64][]measurement.Partition {
	groups := map[int64][]measurement.Partition{}
	for _, id := range partitions {
		leader := l.snapshot.Topics[id.Topic].Assignments[id.ID].Leader
		groups[leader] = append(groups[leader], id)
	}
	return groups
}

// searchWithRetries repeats the searches that failed. It returns an error if the time ran out.
func (l *leaders) searchWithRetries(batch []measurement.Partition, timestamp int64) (offsetAnswers, error) {
	ctx, cancel := l.usage.conn.WithAttemptTimeout(l.ctx)
	defer cancel()

	answers, attempts := offsetAnswers{}, 0
	err := l.usage.conn.Retry(ctx, func() error {
		maps.Copy(answers, l.list(ctx, batch, timestamp))
		batch = stillOpen(batch, answers)
		if attempts++; len(batch) == 0 || attempts == tieredSearchAttempts {
			return nil
		}
		return conn.Retriable(answers[batch[0]].Err)
	})
	return answers, err
}

func stillOpen(partitions []measurement.Partition, answers offsetAnswers) []measurement.Partition {
	return slices.DeleteFunc(slices.Clone(partitions), func(id measurement.Partition) bool {
		answer, isAnswered := answers[id]
		return isAnswered && answer.Err == nil
	})
}

// list sends one request to each leader. kadm can only ask for whole topics. If the request is repeated, the leaders
// that have answered are left alone.
func (l *leaders) list(ctx context.Context, partitions []measurement.Partition, timestamp int64) offsetAnswers {
	c, answers := l.usage.conn, offsetAnswers{}
	_, err := conn.ReadDirect(ctx, c.Connection, func(ctx context.Context) (_ struct{}, err error) {
		for _, shard := range c.Library().RequestSharded(ctx, listRequest(stillOpen(partitions, answers), timestamp)) {
			if response, ok := shard.Resp.(*kmsg.ListOffsetsResponse); ok && shard.Err == nil {
				l.collect(answers, response, conn.BrokerName(shard.Meta))
			}
			err = cmp.Or(err, shard.Err)
		}
		return struct{}{}, err
	})

	if err == nil || errors.Is(err, context.DeadlineExceeded) {
		err = errNoOffsets
	}
	all := unanswered(partitions, err)
	maps.Copy(all, answers)
	return all
}

func listRequest(partitions []measurement.Partition, timestamp int64) *kmsg.ListOffsetsRequest {
	byTopic := map[string][]kmsg.ListOffsetsRequestTopicPartition{}
	for _, id := range partitions {
		partition := kmsg.NewListOffsetsRequestTopicPartition()
		partition.Partition, partition.Timestamp = id.ID, timestamp
		byTopic[id.Topic] = append(byTopic[id.Topic], partition)
	}

	request := kmsg.NewPtrListOffsetsRequest()
	for name, requested := range byTopic {
		topic := kmsg.NewListOffsetsRequestTopic()
		topic.Topic, topic.Partitions = name, requested
		request.Topics = append(request.Topics, topic)
	}
	return request
}

// collect adds the partitions of a response to answers. A broker that is too old for a position has found nothing.
func (l *leaders) collect(answers offsetAnswers, response *kmsg.ListOffsetsResponse, broker string) {
	for _, topic := range response.Topics {
		for _, p := range topic.Partitions {
			var answer traffic.Answer
			switch {
			case p.ErrorCode == kerr.UnsupportedVersion.Code:
			case p.ErrorCode != 0:
				answer.Err = newError("ListOffsets", "", p.ErrorCode, nil, broker)
			case p.Offset >= 0:
				answer = traffic.Answer{IsFound: true, Offset: p.Offset, AgeMs: l.nowMs - p.Timestamp}
			}
			answers[measurement.Partition{Topic: topic.Topic, ID: p.Partition}] = answer
		}
	}
}

func unanswered(partitions []measurement.Partition, err error) offsetAnswers {
	answers := make(offsetAnswers, len(partitions))
	for _, id := range partitions {
		answers[id] = traffic.Answer{Err: err}
	}
	return answers
}
