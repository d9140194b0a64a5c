// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package access

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Change is what one resource does to the ACLs of the cluster.
type Change struct {
	Added, Removed Set
}

// Names returns the sorted names of the existing resources of a type, as far as the caller can see them.
type Names func(Type) []string

// Review finds the side effects of the ACL changes in one plan. Terraform applies resources in any order, so each
// change is checked as if the other resources had deleted their ACLs but not yet created any.
// A Review is safe for concurrent use.
type Review struct {
	Caller  Caller
	Default Default

	mu                             sync.Mutex
	acls, onCluster                Set      // before the plan
	removed                        Set      // by the changes checked so far
	initial, remaining             coverage // with and without the removed ACLs
	callerInitial, callerRemaining *Index   // the same for the ACLs that apply to the caller
	// weakened are the patterns that have lost an ACL, but are still protected by others.
	weakened map[Pattern]bool
}

// NewReview starts the review of a plan for a cluster with the given ACLs.
func NewReview(acls Set, caller Caller, fallback Default) *Review {
	own := acls.Filter(caller.isSubjectOf)
	return &Review{
		Caller: caller, Default: fallback,
		acls: acls, onCluster: acls.OfType(Cluster), removed: Set{},
		initial: newCoverage(acls), remaining: newCoverage(acls),
		callerInitial: NewIndex(own), callerRemaining: NewIndex(own),
		weakened: map[Pattern]bool{},
	}
}

// Check adds a change to the plan and returns its side effects.
func (r *Review) Check(change Change, names Names) []problem.Problem {
	r.mu.Lock()
	defer r.mu.Unlock()

	change.Removed = change.Removed.Filter(func(acl ACL) bool { return r.acls[acl] && !r.removed[acl] })
	maps.Copy(r.removed, change.Removed)
	r.callerRemaining.Remove(change.Removed)

	problems := slices.Concat(r.checkCallerOnCluster(change), r.checkCallerOnTopics(change))
	if r.Default != DefaultMayAllow {
		return problems
	}
	return slices.Concat(problems,
		r.checkFirstOnCluster(change), r.checkFirst(change, names), r.checkLast(change, names),
		r.checkLastTogether(change))
}

func (r *Review) checkCallerOnCluster(change Change) []problem.Problem {
	added := change.Added.OfType(Cluster)
	relevant := added.Union(change.Removed.OfType(Cluster))
	if len(r.onCluster) > 0 { // an additional allow ACL then revokes nothing
		relevant = relevant.Filter(func(acl ACL) bool { return acl.Deny || !added[acl] })
	}
	if len(relevant) == 0 {
		return nil
	}

	// Resources that have not been planned yet may remove all the remaining ACLs.
	mayEndEmpty := len(added) == 0
	after := r.onCluster.Difference(r.removed).Union(added)
	return r.Caller.checkLockOut(transition{r.onCluster, after, r.Default}, mayEndEmpty)
}

// checkCallerOnTopics warns if the provider could no longer refresh a topic.
func (r *Review) checkCallerOnTopics(change Change) []problem.Problem {
	if r.Caller.Standing == Exempt {
		return nil
	}

	added := NewIndex(change.Added.Filter(r.Caller.isSubjectOf))
	var lost []Pattern
	for _, pattern := range change.Added.Union(change.Removed).OfType(Topics).patterns() {
		if r.callerLosesTopic(pattern, added.Matching(pattern)) {
			lost = append(lost, pattern)
		}
	}
	if len(lost) == 0 {
		return nil
	}

	return []problem.Problem{problem.Warnf(string(Topics), "Terraform may lose access to topics",
		"Unless it is a super user, the provider's principal can no longer read the configuration of these topics. "+
			"If it manages them, make sure that it keeps create, delete, describe, describe_configs, alter and "+
			"alter_configs:%s", problem.List(lost))}
}

func (r *Review) callerLosesTopic(pattern Pattern, added Set) bool {
	// A deny ACL also overrides allow ACLs on narrower patterns, and those of a principal that is unknown here.
	for acl := range added {
		if acl.Deny && (acl.includes("describe") || acl.includes("describe_configs")) {
			return true
		}
	}
	if r.Caller.Principal == "" {
		return false
	}

	t := transition{r.callerInitial.Matching(pattern), r.callerRemaining.Matching(pattern).Union(added), DefaultDeny}
	if r.Default == DefaultMayAllow && !r.initial.protects(pattern) {
		t.fallback = DefaultMayAllow
	}
	return max(t.loss(r.Caller.Principal, "describe"), t.loss(r.Caller.Principal, "describe_configs")) != lossNone
}

const (
	ifDefaultAllow = "If allow.everyone.if.no.acl.found is false on the brokers, set default_deny = true in the " +
		"provider block. Otherwise "
	seeGuide = `see "Securing a default-allow cluster" in the ACL guide`
)

func (r *Review) checkFirstOnCluster(change Change) []problem.Problem {
	added := change.Added.OfType(Cluster)
	if len(added) == 0 || len(r.onCluster) > 0 || added[allowAll(Pattern{Type: Cluster})] {
		return nil
	}
	return []problem.Problem{problem.Warnf(string(Cluster), "First cluster ACL can stop replication",
		ifDefaultAllow+"this ACL revokes all cluster operations from every principal without an allow ACL. Brokers "+
			"need cluster_action to replicate.\nMake sure that brokers and controllers are super users, or "+
			seeGuide+".")}
}

// checkFirst warns about resources that get their first ACL. A literal name that does not exist has no clients yet.
func (r *Review) checkFirst(change Change, names Names) []problem.Problem {
	var closed []Pattern
	for _, pattern := range change.Added.patterns() {
		if pattern.Type == Cluster || r.initial.protects(pattern) || change.Added.allowsEveryone(pattern) {
			continue
		}
		if pattern.Prefixed || pattern.isWildcard() {
			closed = append(closed, pattern)
		}
		closed = append(closed, slices.DeleteFunc(names.matching(pattern), r.initial.protects)...)
	}
	if len(closed) == 0 {
		return nil
	}

	return []problem.Problem{problem.Warnf(string(closed[0].Type), "First ACL blocks other clients",
		ifDefaultAllow+"these resources are open to everyone now, and afterwards only to principals with an allow "+
			"ACL. To avoid an outage, "+seeGuide+".%s", listPatterns(closed))}
}

// checkLast warns about resources that lose their last ACL through this change alone. It includes names that do not
// seem to exist, because that very ACL may hide them from the caller.
func (r *Review) checkLast(change Change, names Names) []problem.Problem {
	added, removed := newCoverage(change.Added), newCoverage(change.Removed)
	staysProtected := func(pattern Pattern) bool {
		return slices.ContainsFunc(pattern.covering(),
			func(p Pattern) bool { return r.initial[p]+added[p] > removed[p] })
	}

	var opened []Pattern
	for _, pattern := range change.Removed.patterns() {
		switch {
		case change.Removed.allowsEveryone(pattern):
		case staysProtected(pattern):
			r.weakened[pattern] = true
		default:
			opened = append(opened, pattern)
			opened = append(opened, slices.DeleteFunc(names.matching(pattern), staysProtected)...)
		}
	}
	if len(opened) == 0 {
		return nil
	}
	return []problem.Problem{warnOpened(opened...)}
}

// checkLastTogether warns about patterns that lose their last ACL through several changes. Each gets its own warning,
// so that the warnings do not depend on the order of the changes.
func (r *Review) checkLastTogether(change Change) []problem.Problem {
	// A resource creates before it deletes, so an ACL that it replaces leaves no gap.
	added, removed := newCoverage(change.Added), newCoverage(change.Removed)
	for pattern, count := range added {
		if removed.protects(pattern) {
			r.remaining[pattern] += count
		}
	}
	for pattern, count := range removed {
		if !added.protects(pattern) {
			r.remaining[pattern] -= count
		}
	}

	var problems []problem.Problem
	for pattern := range r.weakened {
		if len(removed) > 0 && !r.remaining.protects(pattern) {
			delete(r.weakened, pattern)
			problems = append(problems, warnOpened(pattern))
		}
	}
	return problems
}

func warnOpened(patterns ...Pattern) problem.Problem {
	return problem.Warnf(string(patterns[0].Type), "Removing the last ACL opens access to everyone",
		ifDefaultAllow+"every principal has full access to a resource without ACLs. To keep these resources "+
			"protected, leave at least one ACL on them:%s", listPatterns(patterns))
}

func allowAll(pattern Pattern) ACL {
	return ACL{Identity{Principal: AnyPrincipal, Host: Wildcard}, pattern, OperationAll}
}

// allowsEveryone reports whether the set has an ACL with the same effect on the pattern as default allow.
func (s Set) allowsEveryone(pattern Pattern) bool {
	return slices.ContainsFunc(pattern.covering(), func(covering Pattern) bool { return s[allowAll(covering)] })
}

// matching returns the existing resources that the pattern matches, as literal patterns.
func (n Names) matching(pattern Pattern) []Pattern {
	if pattern.isWildcard() {
		pattern.Name, pattern.Prefixed = "", true
	}

	names := n(pattern.Type)
	first, _ := slices.BinarySearch(names, pattern.Name)
	var resources []Pattern
	for _, name := range names[first:] {
		if matches := name == pattern.Name || pattern.Prefixed && strings.HasPrefix(name, pattern.Name); !matches {
			break
		}
		resources = append(resources, Pattern{Type: pattern.Type, Name: name})
	}
	return resources
}

func listPatterns(patterns []Pattern) string {
	return problem.List(slices.Compact(slices.SortedFunc(slices.Values(patterns), comparePatterns)))
}
