// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
)

// checkExclusive rejects an exclusive resource if another resource has the same identity.
func (m *aclManager) checkExclusive(plan *accessModel) []problem.Problem {
	if !plan.hasIdentity() {
		return nil
	}

	first, found := m.exclusive.LoadOrStore(plan.identity(), plan.isExclusive())
	firstIsExclusive, _ := first.(bool)
	if isEitherExclusive := firstIsExclusive || plan.isExclusive(); !found || !isEitherExclusive {
		return nil
	}
	return []problem.Problem{problem.Errorf("principal", "Exclusive access conflicts with another resource",
		"Several resources manage ACLs of %s, and one has exclusive = true, so it would delete the ACLs of the "+
			"others. Merge the resources or remove exclusive.", formatAccessID(plan.identity()))}
}

// withdrawExclusive forgets a plan that Terraform has discarded.
func (m *aclManager) withdrawExclusive(plan *accessModel) {
	if plan.isExclusive() {
		m.exclusive.Delete(plan.identity())
	}
}

// check compares a planned change with the cluster. state is nil for a create, and plan for a destroy.
func (m *aclManager) check(
	ctx context.Context, c ClusterFacts, state, plan *accessModel, change ownedChange[access.ACL],
) []problem.Problem {
	snapshot, problems := m.snapshot(ctx)
	if problems != nil {
		return problems
	}
	unlisted, problems := m.unlisted(ctx, state, plan, change.owned)
	if problems != nil {
		return problems
	}

	m.owners.note(unlisted, func(_ access.ACL, notes *objectNotes) { notes.isUnlisted = true })

	effect := access.Change{
		Added:   access.NewSet(change.gained...).Difference(snapshot),
		Removed: access.NewSet(slices.Concat(change.released, unlisted)...),
	}
	if len(effect.Added)+len(effect.Removed) == 0 {
		return nil
	}

	if state == nil { // they may be those of a tainted resource, or of this block under its old name
		problems = m.owners.planCreate(unlisted)
	}
	hasNewPrincipal := plan != nil && (state == nil || !state.Principal.Equal(plan.Principal))
	if len(effect.Added) > 0 && hasNewPrincipal {
		problems = append(problems, access.CheckPrincipalSpelling(plan.Principal.ValueString())...)
	}
	return slices.Concat(
		problems,
		m.checkAlterPermission(ctx, c, titleACLWrite),
		access.CheckNew(effect.Added, c.Version),
		m.checkUnlisted(unlisted, state == nil),
		m.checkSideEffects(ctx, effect),
	)
}

// checkUnlisted requires consent to delete ACLs that are in no state, which Terraform's diff cannot show.
func (m *aclManager) checkUnlisted(unlisted []access.ACL, isNew bool) []problem.Problem {
	if len(unlisted) == 0 {
		return nil
	}

	isReplacement := isNew && len(filterKeys(unlisted, m.owners.isOwn)) == len(unlisted)
	if isReplacement || m.settings.AdoptExisting {
		return []problem.Problem{problem.Warnf("exclusive", "Exclusive access deletes other ACLs",
			"To keep these ACLs, add them to the resource:%s", problem.List(unlisted))}
	}
	return []problem.Problem{problem.Errorf("exclusive", "Exclusive access would delete other ACLs",
		"Add these ACLs to the resource, or set adopt_existing = true in the provider block to delete them:%s\n"+
			tfrun.LostMarkerHint, problem.List(unlisted))}
}

func (m *aclManager) checkSideEffects(ctx context.Context, change access.Change) []problem.Problem {
	review, err := m.startReview(ctx)
	if err != nil {
		return m.readFailure(err)
	}

	// The review adds up the changes, so one that Terraform plans twice must count once.
	check, _ := m.reviewed.LoadOrStore(fmt.Sprint(change.Added.Sorted(), change.Removed.Sorted()),
		sync.OnceValue(func() []problem.Problem {
			return review.Check(change, func(kind access.Type) []string {
				return m.client.Authorizer.ResourceNames(ctx, kind)
			})
		}))
	problems := slices.Clone(check.(func() []problem.Problem)()) //nolint:forcetypeassert // stored just above

	if m.usesIAM() {
		problems = append(problems, problem.Warnf("", "ACLs do not apply to IAM identities",
			"These ACLs affect only clients that authenticate with mTLS or SCRAM. Use IAM policies for the "+
				"others.").Shared())
	}
	return problems
}

// checkLockOut is the last check before cluster ACLs are deleted. The plan knows neither the order of the deletions,
// nor that a replacement destroys first.
func (m *aclManager) checkLockOut(ctx context.Context, deleted access.Set) []problem.Problem {
	review, err := m.startReview(ctx)
	if err != nil {
		return m.readFailure(err)
	}
	before, problems := m.matching(ctx, access.Pattern{Type: access.Cluster})
	if problems != nil {
		return problems
	}
	return review.Caller.CheckLockOut(before, before.Difference(deleted), review.Default)
}

// startReview returns the review that all resources share.
func (m *aclManager) startReview(ctx context.Context) (*access.Review, error) {
	m.reviewMu.Lock()
	defer m.reviewMu.Unlock()
	if m.review != nil {
		return m.review, nil
	}

	acls, err := m.client.ACLs.Snapshot(ctx)
	if err != nil {
		return nil, err
	}
	authorized, err := m.client.Authorizer.ClusterOperations(ctx)
	if err != nil {
		return nil, err
	}
	fallback, err := m.defaultPermission(ctx)
	if err != nil {
		return nil, err
	}

	caller := access.NewCaller(m.principal(), authorized, acls.OfType(access.Cluster), fallback)
	if m.usesIAM() {
		caller.Standing = access.Exempt
	}

	m.review = access.NewReview(acls, caller, fallback)
	return m.review, nil
}

// defaultPermission returns what applies to a resource without ACLs.
func (m *aclManager) defaultPermission(ctx context.Context) (access.Default, error) {
	if m.settings.DefaultDeny {
		return access.DefaultDeny, nil
	}

	fallback, err := m.client.Authorizer.Default(ctx)
	if fallback == access.DefaultUnknown && m.settings.Platform.AllowsByDefault {
		fallback = access.DefaultMayAllow
	}
	return fallback, err
}

// principal returns the provider's own principal, or "" if the broker derives it from a certificate or a token.
func (m *aclManager) principal() string {
	config := m.settings.Kafka
	hasNoCertificate := config.TLS == nil || config.TLS.Certificate == ""
	if config.SASL == nil && hasNoCertificate {
		return "User:ANONYMOUS"
	}
	if user := m.settings.Principal().User; user != "" {
		return "User:" + user
	}
	return ""
}

func (m *aclManager) usesIAM() bool { return m.settings.Principal().System == problem.IAM }
