// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
)

// aclBatchSize is the number of ACLs in one request. A KRaft controller rejects more than 10,000 (AclControlManager),
// and ZooKeeper needs a round trip for each resource within the timeout of the request.
const aclBatchSize = 500

var numericPrincipal = regexp.MustCompile(`^User:\d+$`)

// ErrACLsNotVisible means that the cluster acknowledged a change of ACLs, but its brokers do not show it.
var ErrACLsNotVisible = errors.New("the brokers do not show the acknowledged change")

// ACLs reads and changes the ACLs of a cluster. It lists them once, and then keeps track of its own changes.
// It is safe for concurrent use.
type ACLs struct {
	conn     *connection
	writer   *writer
	snapshot once[access.Set]
	absent   secondOpinion[access.ACL, bool]

	mu      sync.Mutex
	current *access.Index
	// complete has the identities whose ACLs are known to be in current. It is nil if that holds for all identities.
	complete map[access.Identity]bool
}

// Snapshot returns all ACLs as of the first call. The caller must not modify the set.
func (a *ACLs) Snapshot(ctx context.Context) (access.Set, error) {
	return a.snapshot.get(func() (access.Set, error) {
		acls, err := describeACLs(ctx, a.conn, nil)
		if err != nil {
			return nil, err
		}

		a.current = access.NewIndex(acls)
		identities := acls.Identities()
		isNumeric := func(identity access.Identity) bool { return numericPrincipal.MatchString(identity.Principal) }
		if slices.ContainsFunc(identities, isNumeric) {
			a.complete = map[access.Identity]bool{}
			for _, identity := range identities {
				a.complete[identity] = true
			}
		}
		return acls, nil
	})
}

// query evaluates a lookup on an index that has all ACLs of the given identities.
//
// Confluent Cloud lists the ACLs of User:sa-123 under a numeric ID unless the request names the principal (Confluent
// Cloud documentation, "ACL Operations"). If the snapshot has numeric principals, a missing one is therefore requested.
func (a *ACLs) query(
	ctx context.Context, identities []access.Identity, lookup func(*access.Index) access.Set,
) (access.Set, error) {
	if _, err := a.Snapshot(ctx); err != nil {
		return nil, err
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	for _, identity := range identities {
		if a.complete == nil || a.complete[identity] {
			continue
		}
		acls, err := describeACLs(ctx, a.conn, &identity)
		if err != nil {
			return nil, err
		}
		a.current.Add(acls)
		a.complete[identity] = true
	}
	return lookup(a.current), nil
}

// Existing returns those of the given ACLs that exist. Another broker confirms that the others do not.
func (a *ACLs) Existing(ctx context.Context, acls access.Set) (access.Set, error) {
	found, err := a.known(ctx, acls)
	if err != nil {
		return nil, err
	}

	list := func(from conn.Sender) (map[access.ACL]bool, error) { return describeACLs(ctx, from, nil) }
	return found, a.absent.complete(ctx, a.writer, found, acls.Sorted(), list)
}

// known returns those of the given ACLs that the snapshot has, after the changes of this process.
func (a *ACLs) known(ctx context.Context, acls access.Set) (access.Set, error) {
	return a.query(ctx, acls.Identities(), func(index *access.Index) access.Set { return acls.Filter(index.Contains) })
}

// OfIdentity returns all ACLs of an identity.
func (a *ACLs) OfIdentity(ctx context.Context, identity access.Identity) (access.Set, error) {
	lookup := func(index *access.Index) access.Set { return index.OfIdentity(identity) }
	return a.query(ctx, []access.Identity{identity}, lookup)
}

// Matching returns the ACLs that apply to a resource.
func (a *ACLs) Matching(ctx context.Context, resource access.Pattern) (access.Set, error) {
	return a.query(ctx, nil, func(index *access.Index) access.Set { return index.Matching(resource) })
}

// Create creates the ACLs that do not exist yet, and waits until a broker shows them. After an error, any of them may
// exist.
func (a *ACLs) Create(ctx context.Context, acls access.Set) error {
	existing, err := a.known(ctx, acls)
	if err != nil {
		return err
	}

	missing := acls.Difference(existing)
	if err := a.write(ctx, missing, a.sendCreate); err != nil {
		return err
	}
	if err := a.await(ctx, missing, true); err != nil {
		return err
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	a.current.Add(missing)
	return nil
}

// Delete deletes ACLs, and waits until a broker no longer shows them. An ACL that does not exist is not an error.
func (a *ACLs) Delete(ctx context.Context, acls access.Set) error {
	if _, err := a.Snapshot(ctx); err != nil {
		return err
	}

	// A request that fails may still take effect, so Create must not rely on these ACLs from here on.
	a.mu.Lock()
	a.current.Remove(acls)
	a.mu.Unlock()

	if err := a.write(ctx, acls, a.sendDelete); err != nil {
		return err
	}
	return a.await(ctx, acls, false)
}

// write sends ACLs in batches. Those on the cluster resource come last, because they may revoke the permission to send
// another request.
func (a *ACLs) write(ctx context.Context, acls access.Set, send func(context.Context, []access.ACL) error) error {
	onCluster := acls.OfType(access.Cluster)
	for _, group := range []access.Set{acls.Difference(onCluster), onCluster} {
		for batch := range slices.Chunk(group.Sorted(), aclBatchSize) {
			err := a.writer.write(ctx, 1, func(ctx context.Context) error { return send(ctx, batch) })
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// await polls until a broker shows all of the ACLs or none of them. Brokers lag behind the controller.
func (a *ACLs) await(ctx context.Context, acls access.Set, present bool) error {
	ctx, cancel := a.conn.WithRequestTimeout(ctx)
	defer cancel()

	return a.conn.Retry(ctx, func() error {
		shown := access.Set{}
		for _, identity := range acls.Identities() {
			found, err := describeACLs(ctx, a.conn, &identity)
			if IsAuthorization(err) && len(acls.OfType(access.Cluster)) > 0 {
				return nil // the change has taken effect, and has revoked the caller's own permission
			}
			if err != nil {
				return retriableUnlessPermanent(err)
			}
			shown = shown.Union(found)
		}

		for acl := range acls {
			if shown[acl] != present {
				return conn.Retriable(fmt.Errorf("%w of %v", ErrACLsNotVisible, acl))
			}
		}
		return nil
	})
}

// HasNoAuthorizer reports whether an ACL request failed because the cluster has no authorizer.
func HasNoAuthorizer(err error) bool { return errors.Is(err, kerr.SecurityDisabled) }
