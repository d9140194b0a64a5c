// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// accessCalls is what all calls that concern ACLs share.
type accessCalls struct {
	*kafka.Access
	written sync.Map // the [access.Set] that this apply has given an [access.Identity]

	mu    sync.Mutex
	taken access.Set // by this plan, of the ACLs on the cluster itself
}

// acls returns all ACLs of the cluster, or why there are none.
func (s *session) acls(ctx context.Context) (access.All, []problem.Problem) {
	if s.client == nil {
		return nil, []problem.Problem{connectionProblem(errNoServers, s.settings)}
	}
	if s.settings.Platform == reservation.EventStreams {
		return nil, []problem.Problem{problem.Errorf("", "Event Streams has no ACLs",
			"Use IAM in IBM Cloud: the role Reader lets a service ID consume, Writer produce, and Manager manage. "+
				"Limit it with the resource types topic, group, txnid and cluster.")}
	}
	all, err := s.access.Read(ctx)
	switch {
	case err == nil:
		return all, nil
	case kafka.HasNoAuthorizer(err):
		return nil, []problem.Problem{problem.Errorf("", "The cluster uses no ACLs",
			"Configure authorizer.class.name on its brokers and controllers. Until then everybody may do everything.")}
	}
	return nil, s.clientRefusal(err, "ACLs cannot be read", "Describe")
}

// check is every rule that needs the cluster.
func (m *accessModel) check(ctx context.Context, s *session, asked clientChange[accessModel]) []problem.Problem {
	all, problems := s.acls(ctx)
	if all == nil {
		return s.reporter.onlyFirst(problems)
	}
	change := newAccessChange(all, asked.state, m)
	if m != nil && m.owns() == nil || len(change.add)+len(change.take) == 0 {
		return nil
	}
	if problems := s.checkAlter(ctx, asked.asks, titleMayNotChange); problems != nil {
		return s.reporter.onlyFirst(problems)
	}
	problems = append(access.CheckMeaning(change.add), s.checkOwnRight(ctx, all, change)...)
	if len(change.others) > 0 && !s.settings.AdoptExisting {
		problems = append(problems, problem.Errorf("exclusive", "Exclusive access would remove other ACLs",
			"List them too, or set adopt_existing = true in the provider block to remove them:%s",
			someOf(change.others.Sorted())))
	} else if len(change.others) > 0 { // Terraform does not show them: they are in no state
		problems = append(problems, problem.Warnf("exclusive", "Exclusive access removes other ACLs",
			"To keep them, list them too:%s", someOf(change.others.Sorted())))
	}
	if login := s.settings.Kafka.SASL; login != nil && login.Mechanism == kafka.AWSIAM {
		problems = append(
			problems,
			s.reporter.onlyFirst([]problem.Problem{problem.Warnf("", "ACLs do not bind IAM identities",
				"They are for clients that log in with TLS or SCRAM. What an IAM identity may do is in "+
					"its IAM policy.")})...)
	}
	return append(problems, s.checkFirst(ctx, all, change.add)...)
}

const titleMayNotChange = "ACLs cannot be changed"

// someOf shows some of many things, one a line.
func someOf[T any](all []T) string {
	const shown = 5
	text := ""
	for _, one := range all[:min(shown, len(all))] {
		text += fmt.Sprintf("\n  %v", one)
	}
	if len(all) > shown {
		text += fmt.Sprintf("\n  and %d more", len(all)-shown)
	}
	return text
}

// checkFirst warns where the first ACL of a topic shuts those out who needed none.
func (s *session) checkFirst(ctx context.Context, all access.All, added access.Set) []problem.Problem {
	if s.applies() {
		return nil // the plan has told
	}
	snapshot, err := s.client.Snapshot(ctx)
	isOpen, also := s.access.IsOpen(ctx)
	if err = cmp.Or(err, also); err != nil {
		return s.reporter.connectionFailure(err)
	} else if !isOpen {
		return nil
	}
	shut := slices.DeleteFunc(all.Uncovered(access.Topics, snapshot.TopicNames()), func(topic string) bool {
		first := added.Covering(access.Topics, topic)
		return len(first) == 0 || first.Allows(access.AnyPrincipal, access.Wildcard, access.OperationAll)
	})
	if len(shut) == 0 {
		return nil
	}
	return []problem.Problem{problem.Warnf("topics", "First ACL of a topic shuts others out",
		"If allow.everyone.if.no.acl.found is true on the brokers, everybody may use these topics, and after this "+
			"apply only those whom an ACL allows. The guide to access shows how to close a cluster without an "+
			"interruption.%s",
		someOf(shut))}
}

// checkOwnRight refuses to take the right to change ACLs from this provider's own login. Where that is not known, it
// warns whoever loses the right. What other calls of this plan take away counts too, what they add does not: Terraform
// may do that later.
func (s *session) checkOwnRight(ctx context.Context, all access.All, change accessChange) []problem.Problem {
	taken, added := change.take.OfType(access.Cluster), change.add.OfType(access.Cluster)
	if len(taken)+len(added) == 0 {
		return nil
	}
	isOpen, err := s.access.IsOpen(ctx)
	if err != nil {
		return s.reporter.connectionFailure(err)
	}
	before := all.Covering(access.Cluster, "")
	after := s.access.take(taken, before).Union(added)
	if own := s.ownPrincipal(); own != "" {
		some, all := access.Loses(before, after, isOpen, own)
		if !some {
			return nil
		}
		lost := problem.Errorf("", "Terraform would lock itself out",
			"After this, no ACL lets %s, the login of this provider, change ACLs. Allow it first, in an apply of its "+
				"own, also if it is a super user:\n  principal = %[1]q\n  cluster   = [\"alter\"]\n"+
				"To stop managing these ACLs and keep them, use a removed block.", own)
		if reopens := isOpen && len(before.Difference(taken).Union(added)) == 0; !all || reopens {
			lost.Severity = problem.Warning
		}
		return []problem.Problem{lost}
	}
	for _, principal := range before.Union(after).Principals() {
		if some, _ := access.Loses(before, after, isOpen, principal); some {
			return []problem.Problem{problem.Warnf("", "A principal loses the right to change ACLs",
				"%s may no longer change ACLs after this. If that is the login of this provider, Terraform "+
					"locks itself out.",
				principal)}
		}
	}
	return nil
}

// take notes ACLs on the cluster that this plan takes away, and returns what is left.
func (c *accessCalls) take(taken, before access.Set) access.Set {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.taken = c.taken.Union(taken)
	return before.Difference(c.taken)
}

// ownPrincipal is whom Kafka takes this provider for; empty where only the cluster knows.
func (s *session) ownPrincipal() string {
	config, user := s.settings.Kafka, s.settings.Login().User
	if config.SASL == nil && (config.TLS == nil || config.TLS.Certificate == "") {
		user = "ANONYMOUS"
	} else if user == "" {
		return ""
	}
	return "User:" + user
}

// accessRefusal is why ACLs were not changed.
func (s *session) accessRefusal(err error) []problem.Problem {
	var answer *kafka.Error
	var silent *kafka.UnreachableError
	if errors.As(err, &answer) || errors.As(err, &silent) {
		return s.clientRefusal(err, titleMayNotChange, "Alter")
	}
	return []problem.Problem{problem.Errorf("", "ACLs are not as they were sent",
		"After the change, %s Plan again.", sentence(err))}
}
