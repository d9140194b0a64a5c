// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
)

const titleACLWrite = "Cannot change ACLs"

// aclManager checks and applies the changes of all kafkastorage_access resources.
type aclManager struct {
	admin
	owners *ownership[access.ACL]

	// exclusive records for each planned [access.Identity] whether its first resource is exclusive.
	exclusive sync.Map

	reviewMu sync.Mutex
	review   *access.Review
	// reviewed has the result of each change that the review has seen.
	reviewed sync.Map

	// clusterMu makes the lock-out check and the deletion of cluster ACLs atomic.
	clusterMu sync.Mutex
}

// snapshot returns all ACLs as this process first read them. It must succeed before any other request.
func (m *aclManager) snapshot(ctx context.Context) (access.Set, []problem.Problem) {
	if problems := m.checkConfigured(); problems != nil {
		return nil, problems
	}
	if p := m.settings.Platform; p.InsteadOfACLs != "" {
		return nil, []problem.Problem{problem.Errorf("", p.Title+" does not support ACLs", "%s",
			p.InsteadOfACLs).Shared()}
	}

	acls, err := m.client.ACLs.Snapshot(ctx)
	return acls, m.readFailure(err)
}

// existing returns those of the ACLs that exist.
func (m *aclManager) existing(ctx context.Context, acls access.Set) (access.Set, []problem.Problem) {
	if _, problems := m.snapshot(ctx); problems != nil {
		return nil, problems
	}
	existing, err := m.client.ACLs.Existing(ctx, acls)
	return existing, m.readFailure(err)
}

// ofIdentity returns all ACLs of an identity.
func (m *aclManager) ofIdentity(ctx context.Context, identity access.Identity) (access.Set, []problem.Problem) {
	if problems := access.CheckLength("", identity.Principal, identity.Host); problems != nil {
		return nil, problems
	}
	if _, problems := m.snapshot(ctx); problems != nil {
		return nil, problems
	}
	acls, err := m.client.ACLs.OfIdentity(ctx, identity)
	return acls, m.readFailure(err)
}

// matching returns the ACLs that apply to a resource.
func (m *aclManager) matching(ctx context.Context, resource access.Pattern) (access.Set, []problem.Problem) {
	if problems := access.CheckLength("", resource.Name); problems != nil {
		return nil, problems
	}
	if _, problems := m.snapshot(ctx); problems != nil {
		return nil, problems
	}
	acls, err := m.client.ACLs.Matching(ctx, resource)
	return acls, m.readFailure(err)
}

// unlisted returns the ACLs that a resource deletes when it becomes exclusive. Later ones are found by a refresh.
func (m *aclManager) unlisted(
	ctx context.Context, state, plan *accessModel, owned []access.ACL,
) ([]access.ACL, []problem.Problem) {
	wasExclusive := plan.isExclusive() && state.isExclusive() && state.identity() == plan.identity()
	if !plan.isExclusive() || wasExclusive {
		return nil, nil
	}

	all, problems := m.ofIdentity(ctx, plan.identity())
	unlisted := all.Difference(plan.acls()).Difference(access.NewSet(owned...)).Sorted()
	return slices.DeleteFunc(unlisted, plan.mayList()), problems
}

// apply creates the planned ACLs and then deletes the others, so that no client loses a permission in between. It
// returns the ACLs that the resource is now responsible for, even after an error. state is nil for a new resource.
func (m *aclManager) apply(
	ctx context.Context, state, plan *accessModel, owned []access.ACL,
) (written []access.ACL, problems []problem.Problem) {
	if _, err := m.open(ctx); err != nil { // the checks of the plan have not run either
		return nil, []problem.Problem{tfrun.ConnectionProblem(err, m.settings)}
	}

	unlisted, problems := m.unlisted(ctx, state, plan, owned)
	if problems = append(problems, m.checkUnlisted(unlisted, state == nil)...); problem.HasError(problems) {
		return nil, problems
	}

	if written, problems = m.create(ctx, plan.acls().Sorted()); problems != nil {
		return written, problems
	}
	return written, m.delete(ctx, mergeKeys(subtractKeys(owned, written), unlisted))
}

func (m *aclManager) create(ctx context.Context, acls []access.ACL) ([]access.ACL, []problem.Problem) {
	var attempted []access.ACL
	problems := m.owners.write(acls, func() []problem.Problem {
		existing, problems := m.existing(ctx, access.NewSet(acls...))
		if problems != nil || len(existing) == len(acls) {
			return problems
		}

		// A failed resource must not adopt another state's ACLs, which its cleanup would delete.
		attempted = filterKeys(acls, func(acl access.ACL) bool { return !existing[acl] || m.owners.isOwn(acl) })
		return m.finishWrite(ctx, "created ACLs for", acls, m.client.ACLs.Create(ctx, access.NewSet(acls...)))
	})

	if problems != nil {
		return attempted, problems
	}
	return acls, nil
}

func (m *aclManager) delete(ctx context.Context, acls []access.ACL) []problem.Problem {
	return m.owners.delete(acls, func(acls []access.ACL) []problem.Problem {
		if _, problems := m.snapshot(ctx); problems != nil {
			return problems
		}

		deleted := access.NewSet(acls...)
		if len(deleted.OfType(access.Cluster)) > 0 {
			m.clusterMu.Lock()
			defer m.clusterMu.Unlock()
			if problems := m.checkLockOut(ctx, deleted); problem.HasError(problems) {
				return problems
			}
		}
		return m.finishWrite(ctx, "deleted ACLs of", acls, m.client.ACLs.Delete(ctx, deleted))
	})
}

func (m *aclManager) finishWrite(ctx context.Context, action string, acls []access.ACL, err error) []problem.Problem {
	switch {
	case errors.Is(err, kafka.ErrACLsNotVisible) && !errors.Is(err, context.Canceled):
		return []problem.Problem{problem.Errorf("", "ACL change is not visible",
			"Check whether another tool manages these ACLs, then plan again: %s", problem.Sentence(err))}
	case err != nil:
		return m.writeFailure(err, "the ACLs of "+acls[0].Principal, titleACLWrite, "Alter")
	}

	m.changes.Record(ctx, action, acls[0].Principal)
	return nil
}

func (m *aclManager) readFailure(err error) []problem.Problem {
	if kafka.HasNoAuthorizer(err) {
		return []problem.Problem{problem.Errorf("", "Cluster has no authorizer",
			"Set authorizer.class.name on the brokers and controllers. Without it, every client has full "+
				"access.").Shared()}
	}
	return m.requestFailure(err, "Cannot read ACLs", "Describe")
}
