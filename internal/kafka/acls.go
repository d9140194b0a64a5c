// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
)

// Access reads and changes a cluster's ACLs.
type Access struct {
	client *Client
	first  once[access.All]
	isOpen once[bool]

	mu  sync.Mutex
	now access.All // the first reading, and what this process has changed since
}

// Access returns what reads and changes the ACLs of the cluster.
func (c *Client) Access() *Access { return &Access{client: c} }

// aclOperations are Kafka's operations by their codes (AclOperation, Kafka 4.4), of which the client library lacks one.
var aclOperations = []string{
	2: access.OperationAll, "read", "write", "create", "delete", "alter", "describe", "cluster_action", "describe_configs",
	"alter_configs", "idempotent_write", "create_tokens", "describe_tokens", "two_phase_commit",
}

var aclTypes = map[kmsg.ACLResourceType]access.Type{
	kmsg.ACLResourceTypeTopic:           access.Topics,
	kmsg.ACLResourceTypeGroup:           access.Groups,
	kmsg.ACLResourceTypeCluster:         access.Cluster,
	kmsg.ACLResourceTypeTransactionalId: access.TransactionalIDs,
	kmsg.ACLResourceTypeDelegationToken: access.DelegationTokens,
	kmsg.ACLResourceTypeUser:            access.Users,
}

// clusterName is the only name of the resource type CLUSTER.
const clusterName = "kafka-cluster"

// toWire is an ACL as requests have it.
func toWire(acl access.ACL) kmsg.CreateACLsRequestCreation {
	wire := kmsg.NewCreateACLsRequestCreation() // of a literal name
	wire.Principal, wire.Host, wire.ResourceName = acl.Principal, acl.Host, acl.Name
	wire.Operation = kmsg.ACLOperation(slices.Index(aclOperations, acl.Operation))
	wire.PermissionType = kmsg.ACLPermissionTypeAllow
	if acl.Deny {
		wire.PermissionType = kmsg.ACLPermissionTypeDeny
	}
	for code, kind := range aclTypes {
		if kind == acl.Type {
			wire.ResourceType = code
		}
	}
	if acl.Type == access.Cluster {
		wire.ResourceName = clusterName
	} else if acl.Prefixed {
		wire.ResourcePatternType = kmsg.ACLResourcePatternTypePrefixed
	}
	return wire
}

// Read returns all ACLs: those of the process's first reading, with what it has changed since.
func (a *Access) Read(ctx context.Context) (access.All, error) {
	first, err := a.first.get(func() (access.All, error) {
		all := access.All{}
		acls, err := a.describe(ctx, nil)
		for acl := range acls {
			if all[acl.Identity] == nil {
				all[acl.Identity] = access.Set{}
			}
			all[acl.Identity][acl] = true
		}
		return all, err
	})
	if err != nil {
		return nil, err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.now == nil {
		a.now = first
	}
	return a.now, nil
}

// describe reads the ACLs of an identity, or all. ACLs of a kind that this client does not know are left out.
func (a *Access) describe(ctx context.Context, of *access.Identity) (access.Set, error) {
	request := kmsg.NewPtrDescribeACLsRequest()
	request.ResourceType, request.ResourcePatternType = kmsg.ACLResourceTypeAny, kmsg.ACLResourcePatternTypeAny
	request.Operation, request.PermissionType = kmsg.ACLOperationAny, kmsg.ACLPermissionTypeAny
	if of != nil {
		request.Principal, request.Host = &of.Principal, &of.Host
		request.PermissionType = toWire(access.ACL{Identity: *of}).PermissionType
	}
	response, broker, err := answerTo[*kmsg.DescribeACLsResponse](ctx, a.client, request)
	if err != nil {
		return nil, err
	}
	if err := newError("DescribeAcls", "", response.ErrorCode, response.ErrorMessage, broker); err != nil {
		return nil, err
	}
	acls := access.Set{}
	for _, resource := range response.Resources {
		kind, known := aclTypes[resource.ResourceType]
		for _, entry := range resource.ACLs {
			if !known || int(entry.Operation) >= len(aclOperations) {
				continue
			}
			acl := access.ACL{
				Identity: access.Identity{
					Principal: entry.Principal, Host: entry.Host,
					Deny: entry.PermissionType == kmsg.ACLPermissionTypeDeny,
				},
				Type: kind, Operation: aclOperations[entry.Operation],
			}
			if kind != access.Cluster { // which Kafka also takes as a prefix, to the same effect
				acl.Name = resource.ResourceName
				acl.Prefixed = resource.ResourcePatternType == kmsg.ACLResourcePatternTypePrefixed
			}
			acls[acl] = true
		}
	}
	return acls, nil
}

// IsOpen says whether clients may use what no ACL is about. Brokers do not show the value of the setting, only that it
// is set; to those who may not see even that, the answer is no.
func (a *Access) IsOpen(ctx context.Context) (bool, error) {
	return a.isOpen.get(func() (bool, error) {
		brokers, err := a.client.liveBrokers(ctx)
		if err != nil || len(brokers) == 0 {
			return false, err
		}
		request := kmsg.NewPtrDescribeConfigsRequest()
		resource := kmsg.NewDescribeConfigsRequestResource()
		resource.ResourceType = kmsg.ConfigResourceTypeBroker
		resource.ResourceName = strconv.FormatInt(brokers[0].ID, 10)
		resource.ConfigNames = []string{"allow.everyone.if.no.acl.found"}
		request.Resources = append(request.Resources, resource)
		response, _, err := answerTo[*kmsg.DescribeConfigsResponse](ctx, a.client, request)
		return err == nil && len(response.Resources) == 1 && len(response.Resources[0].Configs) == 1, err
	})
}

// Change adds ACLs, then takes others away, and reads back what it has done. Brokers learn of changes in their order,
// so no client is without a right that it had and keeps.
func (a *Access) Change(ctx context.Context, add, take access.Set) error {
	if err := a.create(ctx, add.Sorted()); err != nil {
		return err
	}
	if err := a.delete(ctx, take.Sorted()); err != nil {
		return err
	}
	identities := map[access.Identity]bool{}
	for acl := range add.Union(take) {
		identities[acl.Identity] = true
	}
	for identity := range identities {
		shown, err := a.await(ctx, identity, add, take)
		if err != nil {
			return err
		}
		a.mu.Lock()
		a.now = maps.Clone(a.now) // others may be reading the old one
		a.now[identity] = shown
		a.mu.Unlock()
	}
	return nil
}

// create sends one request. ACLs that exist are no error.
func (a *Access) create(ctx context.Context, acls []access.ACL) error {
	if len(acls) == 0 {
		return nil
	}
	request := kmsg.NewPtrCreateACLsRequest()
	for _, acl := range acls {
		request.Creations = append(request.Creations, toWire(acl))
	}
	return a.client.write(ctx, 1, func(ctx context.Context) error {
		response, broker, err := answerTo[*kmsg.CreateACLsResponse](ctx, a.client, request)
		if err != nil {
			return err
		}
		for _, result := range response.Results {
			if err := newError("CreateAcls", "", result.ErrorCode, result.ErrorMessage, broker); err != nil {
				return err
			}
		}
		return nil
	})
}

// delete sends one request. ACLs that are gone are no error.
func (a *Access) delete(ctx context.Context, acls []access.ACL) error {
	if len(acls) == 0 {
		return nil
	}
	request := kmsg.NewPtrDeleteACLsRequest()
	for _, acl := range acls {
		filter, wire := kmsg.NewDeleteACLsRequestFilter(), toWire(acl)
		filter.ResourceType, filter.ResourceName = wire.ResourceType, &wire.ResourceName
		if filter.ResourcePatternType = wire.ResourcePatternType; acl.Type == access.Cluster {
			filter.ResourcePatternType = kmsg.ACLResourcePatternTypeAny // see describe
		}
		filter.Principal, filter.Host = &wire.Principal, &wire.Host
		filter.Operation, filter.PermissionType = wire.Operation, wire.PermissionType
		request.Filters = append(request.Filters, filter)
	}
	return a.client.write(ctx, 1, func(ctx context.Context) error {
		response, broker, err := answerTo[*kmsg.DeleteACLsResponse](ctx, a.client, request)
		if err != nil {
			return err
		}
		for _, result := range response.Results {
			if err := newError("DeleteAcls", "", result.ErrorCode, result.ErrorMessage, broker); err != nil {
				return err
			}
		}
		return nil
	})
}

// await waits until a broker shows what was sent, and returns all that it shows of an identity: brokers learn of
// changes a moment after the controller.
func (a *Access) await(
	ctx context.Context, identity access.Identity, added, taken access.Set,
) (shown access.Set, err error) {
	ctx, cancel := a.client.within(ctx, a.client.config.RequestTimeout)
	defer cancel()
	err = a.client.retry(ctx, func() error {
		if shown, err = a.describe(ctx, &identity); err != nil {
			return unlessRefused(err)
		}
		for acl := range added {
			if acl.Identity == identity && !shown[acl] {
				return passing(fmt.Errorf("the cluster does not show what was added, %v", acl))
			}
		}
		for acl := range taken {
			if shown[acl] {
				return passing(fmt.Errorf("the cluster still shows what was removed, %v", acl))
			}
		}
		return nil
	})
	return shown, err
}

// HasNoAuthorizer reports whether the cluster has no ACLs because nothing would look at them.
func HasNoAuthorizer(err error) bool { return errors.Is(err, kerr.SecurityDisabled) }
