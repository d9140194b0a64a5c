// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
)

// brokerCall is something that the provider asks of a [brokenCluster].
type brokerCall struct {
	name string
	role role
	// isFirst is set if the client has no snapshot yet.
	isFirst     bool
	needsGroups bool
	// leaderReads is how often the call reads offsets from the broken broker.
	leaderReads int
	// run reports whether it got what the healthy brokers have, and whether it got everything.
	run func(context.Context, *kafka.Client) (healthy, all bool)
}

var brokerCalls = []brokerCall{
	{name: "snapshot", role: asLeader, isFirst: true, run: readSnapshot},
	{name: "disks", role: asLeader, run: readDisks},
	{name: "offsets", role: asBystander, run: readHealthyOffsets},
	{name: "offsets", role: asLeader, leaderReads: repeatedReads, run: readOffsetsOf("exposed")},
	{name: "rates", role: asBystander, run: readRates},
	{name: "rates", role: asLeader, leaderReads: 1, run: readRates},
	{name: "groups", role: asBystander, needsGroups: true, run: readConsumers},
	{name: "groups", role: asCoordinator, needsGroups: true, run: readConsumers},
	{name: "no groups", role: asBystander, run: readNoConsumers},
	{name: "group names", role: asCoordinator, needsGroups: true, run: readGroupNames},
	{name: "topic names", role: asLeader, run: readTopicNames},
	{name: "no transactional IDs", role: asBystander, run: readNoTransactionalIDs},
	{name: "validation", role: asLeader, run: validateTopics},
	{name: "create", role: asLeader, run: createNewTopic},
	{name: "alter", role: asLeader, run: alterExposedTopic},
	{name: "delete", role: asLeader, run: deleteExposedTopic},
	{name: "ACLs", role: asLeader, run: manageACLs},
	{name: "SCRAM", role: asLeader, run: manageCredentials},
	{name: "quotas", role: asLeader, run: manageQuotas},
}

func succeeded(errs ...error) (healthy, all bool) {
	err := errors.Join(errs...)
	return err == nil, err == nil
}

func errorOf[T any](_ T, err error) error { return err }

func readRates(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	logs := c.Usage.Logs(ctx)
	has := func(topic string) bool { return len(logs[topic]) == 1 && logs[topic][0].Failure == nil }
	return has("healthy"), has("healthy") && has("exposed")
}

func readConsumers(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	groups := c.Usage.Consumers(ctx, "healthy").Groups
	isHealthy := func(group measurement.Group) bool { return strings.HasPrefix(group.Name, "healthy") }
	return slices.ContainsFunc(groups, isHealthy), len(groups) == 2
}

// An empty result is no reason to wait for the broken broker again.
func readNoConsumers(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	consumers := c.Usage.Consumers(ctx, "healthy")
	return len(consumers.Groups) == 0, !consumers.Incomplete
}

func readNoTransactionalIDs(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	isEmpty := len(c.Authorizer.ResourceNames(ctx, access.TransactionalIDs)) == 0
	return isEmpty, isEmpty
}

func readSnapshot(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	return succeeded(errorOf(c.Cluster.Snapshot(ctx)), errorOf(c.Cluster.Capabilities(ctx)),
		errorOf(c.Cluster.Reread(ctx, "exposed")), errorOf(c.Replicas.Reassignments(ctx)))
}

func readDisks(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	disks, _ := c.Usage.Disks(ctx)
	return disks.Brokers[0].TotalBytes > 0 && disks.Brokers[2].TotalBytes > 0, len(disks.Brokers) == 3
}

func readHealthyOffsets(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	found := c.Usage.OffsetsOf(ctx, "healthy", 1) != nil
	return found, found
}

// repeatedReads stand for the topics that a plan reads one after another.
const repeatedReads = 5

func readOffsetsOf(exposed string) func(context.Context, *kafka.Client) (healthy, all bool) {
	return func(ctx context.Context, c *kafka.Client) (healthy, all bool) {
		found := 0
		for range repeatedReads {
			found += len(c.Usage.OffsetsOf(ctx, exposed, 1))
		}
		return c.Usage.OffsetsOf(ctx, "healthy", 1) != nil, found == repeatedReads
	}
}

func readGroupNames(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	names := c.Authorizer.ResourceNames(ctx, access.Groups)
	return len(names) > 0, len(names) == 2
}

func readTopicNames(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	found := len(c.Authorizer.ResourceNames(ctx, access.Topics)) == 2
	return found, found
}

func validateTopics(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	return succeeded(c.Topics.ValidateCreate(ctx, kafka.NewTopic{Name: "new", Partitions: 1, ReplicationFactor: 2}),
		c.Topics.ValidateChange(ctx, "exposed", set("retention.ms", "2")),
		c.Topics.ValidatePartitions(ctx, "exposed", 2))
}

func createNewTopic(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	_, err := c.Topics.Create(ctx, kafka.NewTopic{Name: "new", Partitions: 3, ReplicationFactor: 2})
	return succeeded(err)
}

func alterExposedTopic(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	return succeeded(c.Topics.Change(ctx, "exposed", set("retention.ms", "2")),
		c.Topics.SetPartitions(ctx, "exposed", 2))
}

func deleteExposedTopic(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	topic, err := c.Cluster.Reread(ctx, "exposed")
	return succeeded(err, c.Topics.Delete(ctx, "exposed", topic.ID))
}

func manageACLs(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	acls := access.NewSet(access.ACL{
		Identity: access.Identity{Principal: "User:app", Host: access.Wildcard},
		Pattern:  access.Pattern{Type: access.Topics, Name: "exposed"}, Operation: "read",
	})
	return succeeded(errorOf(c.ACLs.Snapshot(ctx)), errorOf(c.Authorizer.ClusterOperations(ctx)),
		errorOf(c.Authorizer.Default(ctx)), c.ACLs.Create(ctx, acls), c.ACLs.Delete(ctx, acls))
}

func manageCredentials(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	user := kafka.Credential{User: "app", Mechanism: "SCRAM-SHA-256"}
	return succeeded(errorOf(c.Accounts.Credentials(ctx)), c.Accounts.SetCredential(ctx, user, "of-a-test", 4096),
		c.Accounts.DeleteCredential(ctx, user))
}

func manageQuotas(ctx context.Context, c *kafka.Client) (healthy, all bool) {
	key := kafka.QuotaKey{Entity: kafka.QuotaEntity{User: "app"}, Rate: "producer_byte_rate"}
	quotas := kafka.ClientQuotas{key: 1024}
	return succeeded(errorOf(c.Accounts.Quotas(ctx)), c.Accounts.ValidateQuotas(ctx, quotas, nil),
		c.Accounts.SetQuotas(ctx, quotas), c.Accounts.DeleteQuotas(ctx, []kafka.QuotaKey{key}))
}
