// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// zooKeeperVariable selects the Kafka version for tests that run on any ZooKeeper-mode cluster.
const zooKeeperVariable = "TEST_ZOOKEEPER_KAFKA"

// ZooKeeperVersion returns the version of Kafka that runs in ZooKeeper mode by default: 2.8.2, or the value of
// TEST_ZOOKEEPER_KAFKA, which `make test-versions` sets.
func ZooKeeperVersion() string { return cmp.Or(os.Getenv(zooKeeperVariable), "2.8.2") }

// AtLeast reports whether the cluster runs the given version of Kafka or a later one.
func (r *Real) AtLeast(major, minor int) bool { return r.opts.atLeast(major, minor) }

func (o RealOptions) atLeast(major, minor int) bool {
	version := make([]int, 2)
	_, _ = fmt.Sscanf(o.version(), "%d.%d", &version[0], &version[1]) // Maven rejects any other form

	return slices.Compare(version, []int{major, minor}) >= 0
}

// StopBroker shuts down a broker of a ZooKeeper-mode cluster and returns a function that restarts it. Broker 1 is the
// initial controller. [Real.Settle] needs all brokers.
func (r *Real) StopBroker(tb testing.TB, id int) (restart func()) {
	tb.Helper()
	r.callControl(tb, "/stop", strconv.Itoa(id))

	return sync.OnceFunc(func() { r.callControl(tb, "/start", strconv.Itoa(id)) })
}

// zooKeeperState is the topic metadata that is stored in ZooKeeper.
type zooKeeperState struct {
	Deleting int
	Topics   map[string]struct{ Partitions map[int32][]int32 }
}

// settleZooKeeper implements [Real.Settle]. Topics, configs and ACLs reach the brokers independently of each other.
func settleZooKeeper(tb testing.TB, r *Real) {
	tb.Helper()
	r.settling.Lock()
	defer r.settling.Unlock()

	client := newClient(tb, r.brokers)
	defer client.Close()
	ctx, brokers := tb.Context(), client.SeedBrokers()

	err := poll(requestTimeout, func() (bool, error) {
		var state zooKeeperState
		if err := json.Unmarshal(r.callControl(tb, "/topics", ""), &state); err != nil {
			return false, err
		}

		lags := func(broker *kgo.Broker) bool { return !state.isKnownTo(ctx, broker, len(brokers)) }
		return state.Deleting == 0 && !slices.ContainsFunc(brokers, lags), nil
	})
	if err != nil {
		tb.Fatalf("kafkatest: waiting for topic metadata: %v", err)
	}

	r.configMarkers++
	if err := awaitConfigs(ctx, kadm.NewClient(client), len(brokers), r.configMarkers); err != nil {
		tb.Fatalf("kafkatest: waiting for configs: %v", err)
	}

	if err := poll(requestTimeout, func() (bool, error) { return haveSameACLs(ctx, brokers) }); err != nil {
		tb.Fatalf("kafkatest: waiting for ACLs: %v", err)
	}
}

// isKnownTo reports whether a broker's metadata lists all brokers, and exactly these topics with a leader for every
// partition.
func (s zooKeeperState) isKnownTo(ctx context.Context, broker *kgo.Broker, brokers int) bool {
	metadata, err := kmsg.NewPtrMetadataRequest().RequestWith(ctx, broker)
	if err != nil || len(metadata.Brokers) != brokers || len(metadata.Topics) != len(s.Topics) {
		return false
	}

	for _, topic := range metadata.Topics {
		want := s.Topics[*topic.Topic].Partitions
		differs := func(p kmsg.MetadataResponseTopicPartition) bool {
			return p.Leader < 0 || !slices.Equal(p.Replicas, want[p.Partition])
		}
		if len(topic.Partitions) != len(want) || slices.ContainsFunc(topic.Partitions, differs) {
			return false
		}
	}

	return true
}

// awaitConfigs changes a harmless broker config and waits until every broker reports the new value. Brokers process
// config changes in order, so by then they have applied all earlier topic configs, SCRAM credentials and quotas.
func awaitConfigs(ctx context.Context, admin *kadm.Client, brokers, marker int) error {
	key, value := "max.connections.per.ip", strconv.Itoa(math.MaxInt32-marker)
	state := []kadm.AlterConfig{{Name: key, Value: &value}} // Kafka 2.2 has no incremental changes
	if _, err := admin.AlterBrokerConfigsState(ctx, state); err != nil {
		return err
	}

	isMarker := func(config kadm.Config) bool { return config.Key == key && config.MaybeValue() == value }
	for i := range int32(brokers) {
		err := poll(requestTimeout, func() (bool, error) {
			described, err := admin.DescribeBrokerConfigs(ctx, i+1)
			return err == nil && slices.ContainsFunc(described[0].Configs, isMarker), nil
		})
		if err != nil {
			return err
		}
	}

	return nil
}

// haveSameACLs reports whether all brokers list the same ACLs. The broker that writes an ACL lists it immediately.
func haveSameACLs(ctx context.Context, brokers []*kgo.Broker) (bool, error) {
	request := kmsg.NewPtrDescribeACLsRequest()
	request.ResourceType, request.ResourcePatternType = kmsg.ACLResourceTypeAny, kmsg.ACLResourcePatternTypeAny
	request.Operation, request.PermissionType = kmsg.ACLOperationAny, kmsg.ACLPermissionTypeAny

	listings := map[string]bool{}
	for _, broker := range brokers {
		response, err := request.RequestWith(ctx, broker)
		if err != nil {
			return false, err
		}

		var acls []string
		for _, on := range response.Resources {
			for _, acl := range on.ACLs {
				acls = append(acls, fmt.Sprintln(on.ResourceType, on.ResourcePatternType, on.ResourceName, acl))
			}
		}
		slices.Sort(acls)
		listings[strings.Join(acls, "")] = true
	}

	return len(listings) == 1, nil
}
