// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math/big"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const requestTimeout = 30 * time.Second

// PolicyTopic is the policy's reservation for one topic. Bytes is nil if it is Unbounded.
type PolicyTopic struct {
	Bytes     *big.Int
	Unbounded bool
}

// PolicyView is the reserved storage according to the Java policy, an independent check of the provider's numbers.
// Total excludes unbounded topics. Topics excludes names that start with two underscores.
type PolicyView struct {
	Total  *big.Int
	Topics map[string]PolicyTopic
}

// SetCapacity sets the capacity that the policy enforces. 0 disables enforcement.
func (r *Real) SetCapacity(tb testing.TB, bytes int64) {
	tb.Helper()
	r.callControl(tb, "/capacity", strconv.FormatInt(bytes, 10))
}

// Settle waits until every broker has applied all earlier changes.
func (r *Real) Settle(tb testing.TB) {
	tb.Helper()
	if r.opts.ZooKeeper {
		settleZooKeeper(tb, r)
		return
	}

	r.callControl(tb, "/settled", "")
}

// CheckPartitions returns the policy's reason for rejecting a partition count, or "". Kafka itself consults no policy
// when partitions are added.
func (r *Real) CheckPartitions(tb testing.TB, topic string, partitions int64) (rejection string) {
	tb.Helper()
	return string(r.callControl(tb, "/judge", fmt.Sprintf("%s %d", topic, partitions)))
}

// PolicyReserved returns the policy's current view, including all completed requests. Without a policy, it applies the
// event_streams rule.
func (r *Real) PolicyReserved(tb testing.TB) PolicyView {
	tb.Helper()
	var result struct {
		Total  *big.Int
		Topics map[string]string
	}

	if err := json.Unmarshal(r.callControl(tb, "/reserved", ""), &result); err != nil {
		tb.Fatal(err)
	}

	view := PolicyView{Total: result.Total, Topics: map[string]PolicyTopic{}}
	for name, text := range result.Topics {
		bytes, bounded := new(big.Int).SetString(text, 10)
		view.Topics[name] = PolicyTopic{Bytes: bytes, Unbounded: !bounded}
	}

	return view
}

// Reset deletes all topics and ACLs of a shared cluster and clears its capacity.
func (r *Real) Reset(tb testing.TB) {
	tb.Helper()
	if !r.opts.ZooKeeper {
		r.SetCapacity(tb, 0)
	}
	if r.opts.Security {
		r.deleteACLs(tb)
	}
	if r.opts.Relayed {
		r.Relay.SetDisks(0, 0)
	}

	client := newClient(tb, r.brokers)
	if err := poll(requestTimeout, func() (bool, error) {
		r.Settle(tb)
		metadata, err := kmsg.NewPtrMetadataRequest().RequestWith(tb.Context(), client)
		if err != nil {
			return false, err
		}

		var topics []string
		for _, topic := range metadata.Topics {
			if !strings.HasPrefix(*topic.Topic, "__") {
				topics = append(topics, *topic.Topic)
			}
		}

		if len(topics) == 0 {
			return true, nil
		}

		_, err = kadm.NewClient(client).DeleteTopics(tb.Context(), topics...)
		return false, err
	}); err != nil {
		tb.Fatalf("kafkatest: deleting all topics: %v", err)
	}
}

// callControl sends a request to the control server (ControlServer.java). It closes the connection so that no goroutine
// leaks.
func (r *Real) callControl(tb testing.TB, path, body string) []byte {
	tb.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()

	request, err := http.NewRequestWithContext(ctx, http.MethodPost, r.control+path, strings.NewReader(body))
	if err != nil {
		tb.Fatal(err)
	}

	request.Close = true
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		tb.Fatalf("kafkatest: %s: %v", path, err)
	}
	defer func() { _ = response.Body.Close() }()

	result, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		tb.Fatalf("kafkatest: %s: %s %s %v", path, response.Status, result, err)
	}

	return result
}
