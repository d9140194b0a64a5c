// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// GroupProtocol is the protocol of a consumer group, as ListGroups names it.
type GroupProtocol string

// The group protocols. The consumer protocol (KIP-848) requires Kafka 4.0.
const (
	ClassicProtocol  GroupProtocol = "classic"
	ConsumerProtocol GroupProtocol = "consumer"
)

// JoinGroup starts a consumer that reads and commits the first records of a topic. It stays in the group until the
// test ends.
func (r *Real) JoinGroup(tb testing.TB, group string, protocol GroupProtocol, topic string, records int) {
	tb.Helper()
	options := []kgo.Opt{kgo.ConsumerGroup(group), kgo.ConsumeTopics(topic), kgo.DisableAutoCommit()}
	if protocol == ConsumerProtocol {
		options = append(options, kgo.ServerSideBalancer())
	}
	client := newClient(tb, r.brokers, options...)

	ctx, cancel := context.WithTimeout(tb.Context(), time.Minute)
	defer cancel()
	for records > 0 {
		fetches := client.PollRecords(ctx, records)
		if err := errors.Join(fetches.Err(), client.CommitRecords(ctx, fetches.Records()...)); err != nil {
			tb.Fatalf("kafkatest: consuming as %s: %v", group, err)
		}
		records -= fetches.NumRecords()
	}

	listed, err := r.Admin(tb).ListGroups(ctx)
	if err != nil || listed[group].GroupType != string(protocol) {
		tb.Fatalf("kafkatest: group %s is %+v, want the %s protocol: %v", group, listed[group], protocol, err)
	}
}
