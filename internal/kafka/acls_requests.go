// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
)

// aclOperations are the operations, indexed by their codes (AclOperation, Kafka 4.4). kmsg lacks the last one.
var aclOperations = []string{
	2: access.OperationAll, "read", "write", "create", "delete", "alter", "describe", "cluster_action",
	"describe_configs", "alter_configs", "idempotent_write", "create_tokens", "describe_tokens", "two_phase_commit",
}

var aclTypes = map[kmsg.ACLResourceType]access.Type{
	kmsg.ACLResourceTypeTopic:           access.Topics,
	kmsg.ACLResourceTypeGroup:           access.Groups,
	kmsg.ACLResourceTypeCluster:         access.Cluster,
	kmsg.ACLResourceTypeTransactionalId: access.TransactionalIDs,
	kmsg.ACLResourceTypeDelegationToken: access.DelegationTokens,
	kmsg.ACLResourceTypeUser:            access.Users,
}

// clusterName is the only valid name of the cluster resource. Kafka accepts it as a literal and as a prefix, with the
// same effect, so both forms are read and deleted as one ACL.
const clusterName = "kafka-cluster"

func permissionType(identity access.Identity) kmsg.ACLPermissionType {
	if identity.Deny {
		return kmsg.ACLPermissionTypeDeny
	}
	return kmsg.ACLPermissionTypeAllow
}

func aclCreation(acl access.ACL) kmsg.CreateACLsRequestCreation {
	creation := kmsg.CreateACLsRequestCreation{
		Principal: acl.Principal, Host: acl.Host, PermissionType: permissionType(acl.Identity),
		ResourceName: acl.Name, ResourcePatternType: kmsg.ACLResourcePatternTypeLiteral,
		Operation: kmsg.ACLOperation(slices.Index(aclOperations, acl.Operation)),
	}
	for code, kind := range aclTypes {
		if kind == acl.Type {
			creation.ResourceType = code
		}
	}

	if acl.Type == access.Cluster {
		creation.ResourceName = clusterName
	}
	if acl.Prefixed {
		creation.ResourcePatternType = kmsg.ACLResourcePatternTypePrefixed
	}
	return creation
}

// aclFilters returns exact filters, because Kafka 2.2 rejects one that only leaves the pattern type open.
func aclFilters(acl access.ACL) []kmsg.DeleteACLsRequestFilter {
	creation := aclCreation(acl)
	filter := kmsg.DeleteACLsRequestFilter{
		Principal: &creation.Principal, Host: &creation.Host, PermissionType: creation.PermissionType,
		ResourceType: creation.ResourceType, ResourceName: &creation.ResourceName,
		ResourcePatternType: creation.ResourcePatternType, Operation: creation.Operation,
	}
	if acl.Type != access.Cluster {
		return []kmsg.DeleteACLsRequestFilter{filter}
	}

	prefixed := filter
	prefixed.ResourcePatternType = kmsg.ACLResourcePatternTypePrefixed
	return []kmsg.DeleteACLsRequestFilter{filter, prefixed}
}

// describeACLs lists the ACLs of an identity, or all ACLs if it is nil. It omits unknown resource types and operations.
func describeACLs(ctx context.Context, from conn.Sender, identity *access.Identity) (access.Set, error) {
	request := kmsg.NewPtrDescribeACLsRequest()
	request.ResourceType, request.ResourcePatternType = kmsg.ACLResourceTypeAny, kmsg.ACLResourcePatternTypeAny
	request.Operation, request.PermissionType = kmsg.ACLOperationAny, kmsg.ACLPermissionTypeAny
	if identity != nil {
		request.Principal, request.Host = &identity.Principal, &identity.Host
		request.PermissionType = permissionType(*identity)
	}

	response, broker, err := conn.Request[*kmsg.DescribeACLsResponse](ctx, from, request)
	if err != nil {
		return nil, err
	}
	if err := newError("DescribeAcls", "", response.ErrorCode, response.ErrorMessage, broker); err != nil {
		return nil, err
	}

	acls := access.Set{}
	for _, resource := range response.Resources {
		kind, known := aclTypes[resource.ResourceType]
		pattern := access.Pattern{Type: kind}
		if kind != access.Cluster {
			pattern.Name = resource.ResourceName
			pattern.Prefixed = resource.ResourcePatternType == kmsg.ACLResourcePatternTypePrefixed
		}

		for _, entry := range resource.ACLs {
			if !known || entry.Operation < kmsg.ACLOperationAll || int(entry.Operation) >= len(aclOperations) {
				continue
			}
			identity := access.Identity{
				Principal: entry.Principal, Host: entry.Host, Deny: entry.PermissionType == kmsg.ACLPermissionTypeDeny,
			}
			acls[access.ACL{Identity: identity, Pattern: pattern, Operation: aclOperations[entry.Operation]}] = true
		}
	}
	return acls, nil
}

func (a *ACLs) sendCreate(ctx context.Context, acls []access.ACL) error {
	request := kmsg.NewPtrCreateACLsRequest()
	for _, acl := range acls {
		request.Creations = append(request.Creations, aclCreation(acl))
	}

	response, broker, err := conn.Request[*kmsg.CreateACLsResponse](ctx, a.conn, request)
	if err != nil {
		return err
	}
	for _, result := range response.Results {
		err = cmp.Or(err, newError("CreateAcls", "", result.ErrorCode, result.ErrorMessage, broker))
	}
	return err
}

func (a *ACLs) sendDelete(ctx context.Context, acls []access.ACL) error {
	request := kmsg.NewPtrDeleteACLsRequest()
	for _, acl := range acls {
		request.Filters = append(request.Filters, aclFilters(acl)...)
	}

	response, broker, err := conn.Request[*kmsg.DeleteACLsResponse](ctx, a.conn, request)
	if err != nil {
		return err
	}
	for _, result := range response.Results {
		err = cmp.Or(err, newError("DeleteAcls", "", result.ErrorCode, result.ErrorMessage, broker))

		// With ZooKeeper, a failure is reported for the ACL instead of the filter (AclAuthorizer.deleteAcls).
		for _, match := range result.MatchingACLs {
			err = cmp.Or(err, newError("DeleteAcls", "", match.ErrorCode, match.ErrorMessage, broker))
		}
	}
	return err
}
