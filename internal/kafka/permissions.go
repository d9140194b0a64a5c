// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"crypto/rand"
	"errors"
	"math"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
)

// AuthorizedOperations is a principal's authorized operations (KIP-430), as a bit set of AclOperation codes. For a
// topic, 0 means that the cluster does not report them.
type AuthorizedOperations int32

// Operation is an ACL operation.
type Operation int

// The operations that the provider needs, with their AclOperation codes (Apache Kafka 4.4).
const (
	OperationCreate       Operation = 5
	OperationDelete       Operation = 6
	OperationAlter        Operation = 7
	OperationDescribe     Operation = 8
	OperationAlterConfigs Operation = 11
)

// Grants reports whether the operation is known to be allowed.
func (r AuthorizedOperations) Grants(operation Operation) bool {
	return r&(1<<operation) != 0
}

// Denies reports whether the operation is known to be denied.
func (r AuthorizedOperations) Denies(operation Operation) bool {
	return r != 0 && !r.Grants(operation)
}

// allowWrites reports whether any modifying operation is allowed.
func (r AuthorizedOperations) allowWrites() bool {
	return r.Grants(OperationCreate) || r.Grants(OperationDelete) || r.Grants(OperationAlter) ||
		r.Grants(OperationAlterConfigs)
}

// operationsFrom converts a topic's authorized operations. Metadata lists a topic only to principals with Describe, so
// a set without Describe means that the cluster does not report operations.
func operationsFrom(bits int32) AuthorizedOperations {
	if authorized := AuthorizedOperations(bits); bits != math.MinInt32 && authorized.Grants(OperationDescribe) {
		return authorized
	}
	return 0
}

// Permissions reports what the provider's principal may do with topics.
type Permissions struct {
	conn    *connection
	cluster *ClusterReader

	describesAll, seesPrefix, deletesAny once[bool]
}

// MayWrite reports whether the principal is known to be allowed to modify a topic, which need not exist.
func (p *Permissions) MayWrite(ctx context.Context, name string) bool {
	topic, _ := p.conn.lookup(ctx, name)
	return topic.AuthorizedOperations.allowWrites()
}

// MayOnlyDescribe reports whether the principal may describe a topic, which need not exist, but is not known to be
// allowed to modify it.
func (p *Permissions) MayOnlyDescribe(ctx context.Context, name string) bool {
	topic, err := p.conn.lookup(ctx, name)
	return !IsAuthorization(err) && !topic.AuthorizedOperations.allowWrites()
}

// allClusterOperations are the operations that Kafka reports for the cluster resource (AclEntry.supportedOperations).
const allClusterOperations AuthorizedOperations = 1<<kmsg.ACLOperationCreate | 1<<kmsg.ACLOperationAlter |
	1<<kmsg.ACLOperationDescribe | 1<<kmsg.ACLOperationClusterAction | 1<<kmsg.ACLOperationDescribeConfigs |
	1<<kmsg.ACLOperationAlterConfigs | 1<<kmsg.ACLOperationIdempotentWrite

// MayDeleteAnyTopic reports whether the principal appears to have Delete on the cluster, which in KRaft overrides the
// ACLs of topics (ControllerApis.handleDeleteTopics, Apache Kafka 4.4). Kafka does not report that operation, but an
// ACL for All includes it and shows as every other one.
func (p *Permissions) MayDeleteAnyTopic(ctx context.Context) bool {
	allowed, _ := p.deletesAny.get(func() (bool, error) {
		capabilities, err := p.cluster.Capabilities(ctx)
		if err != nil || !capabilities.KRaft {
			return false, err
		}

		authorized, reported, err := p.conn.clusterOperations(ctx)
		return reported && authorized&allClusterOperations == allClusterOperations, err
	})

	return allowed
}

// isReadOnly reports whether the principal can neither modify a visible topic nor create topics, as is typical of
// plan-only credentials. It returns false if operations are not reported or no topic is visible.
func (c *ClusterReader) isReadOnly(ctx context.Context, topics map[string]Topic) (bool, error) {
	if len(topics) == 0 {
		return false, nil
	}

	for _, topic := range topics {
		if topic.AuthorizedOperations == 0 || topic.AuthorizedOperations.allowWrites() {
			return false, nil
		}
	}

	// This request comes last because most principals can modify some topic.
	authorized, reported, err := c.conn.clusterOperations(ctx)
	return reported && !authorized.Grants(OperationCreate), err
}

// clusterOperations returns the principal's authorized operations on the cluster, and whether the broker reports them.
func (c *connection) clusterOperations(
	ctx context.Context,
) (authorized AuthorizedOperations, reported bool, err error) {
	request := kmsg.NewPtrDescribeClusterRequest()
	request.IncludeClusterAuthorizedOperations = true
	cluster, _, err := conn.Request[*kmsg.DescribeClusterResponse](ctx, c, request)
	var unsupported *conn.UnsupportedError
	if errors.As(err, &unsupported) {
		return c.clusterOperationsFromMetadata(ctx)
	}
	if err != nil {
		return 0, false, err
	}

	// A principal without Describe on the cluster gets an empty set (KafkaApis.handleDescribeCluster, Apache Kafka
	// 4.4).
	authorized = AuthorizedOperations(cluster.ClusterAuthorizedOperations)
	return authorized, cluster.ErrorCode == 0 && authorized != math.MinInt32, nil
}

// clusterOperationsFromMetadata is for Kafka 2.3 to 2.7, which have no DescribeCluster request (KIP-430, KIP-700).
func (c *connection) clusterOperationsFromMetadata(
	ctx context.Context,
) (authorized AuthorizedOperations, reported bool, err error) {
	request := conn.OnlyBrokers()
	request.IncludeClusterAuthorizedOperations = true
	response, _, err := c.metadata(ctx, request)
	if err != nil {
		return 0, false, err
	}

	return AuthorizedOperations(response.AuthorizedOperations), response.AuthorizedOperations != math.MinInt32, nil
}

// MayDescribeAll reports whether the principal may describe every topic with the prefix, which must be the same in all
// calls. A topic listing silently omits unauthorized topics, so this requests a random name: Kafka reports it as
// unknown only to principals that may describe it.
func (p *Permissions) MayDescribeAll(ctx context.Context, prefix string) (bool, error) {
	ask := func(prefix string) func() (bool, error) {
		return func() (bool, error) {
			err := p.mayDescribe(ctx, prefix+rand.Text())
			if IsAuthorization(err) {
				return false, nil
			}
			return err == nil, err
		}
	}

	all, err := p.describesAll.get(ask(""))
	if err != nil || all || prefix == "" {
		return all, err
	}

	return p.seesPrefix.get(ask(prefix))
}

// mayDescribe returns nil if the principal may describe a topic, whether or not it exists.
func (p *Permissions) mayDescribe(ctx context.Context, name string) error {
	if err := p.cluster.Lookup(ctx, name); !IsUnknownTopic(err) {
		return err
	}
	return nil
}
