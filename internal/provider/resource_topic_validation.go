// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"errors"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// brokerValidator sends planned topic changes to the cluster as validate-only requests.
type brokerValidator struct {
	session *session
}

// validate asks the cluster what it would answer to a change. A topic that exists may be deleted earlier in the same
// plan, so that is no error. Once this process has written, the client asks nothing.
func (v *brokerValidator) validate(ctx context.Context, c *cluster, change plan.Change) []problem.Problem {
	name, verb := change.After.Name, "change"
	if !v.isEnabled(c) && (change.Before != nil || !v.session.client.MayWrite(ctx, name)) {
		return v.notValidated(nil)
	}
	var err error
	if change.Before == nil {
		if v.session.client.Exists(name) { // it is replaced
			if problems := v.session.guard.mayDelete(c, name); hasError(problems) {
				return problems
			}
		}
		verb = "create"
		err = v.session.client.ProbeCreate(ctx, newTopic(change.After))
	} else {
		for _, step := range change.Steps() {
			if err = v.probe(ctx, name, step); err != nil {
				break
			}
		}
	}
	if err == nil || kafka.IsTopicExists(err) {
		return nil
	} else if kafka.IsUnanswered(err) {
		return v.notValidated(err)
	}
	var answer *kafka.Error
	var moving *kafka.MovingError
	if errors.As(err, &moving) {
		return []problem.Problem{v.session.reporter.rejection(err, verb, name, change.Settings)}
	} else if !errors.As(err, &answer) {
		return v.session.reporter.connectionFailure(err)
	}
	if answer.Request == "CreateTopics" && kafka.IsAuthorization(err) && len(c.Topics) == 0 && !v.session.applies() &&
		!v.session.client.MayWrite(ctx, name) {
		return v.notValidated(nil) // credentials that only read, with no topic in sight that tells so
	}
	if answer.Code == "INVALID_TOPIC_EXCEPTION" {
		return []problem.Problem{problem.Warnf("name", "Topic name collides with another one",
			"%q: %s\nChoose another name. If this plan deletes the other topic, apply that first.",
			name, quote(answer))}
	}
	found := v.session.reporter.rejection(err, verb, name, change.Settings)
	if kafka.IsPolicyViolation(err) && v.session.settings.Quota.Enforcement != quota.Error {
		// KAFKASTORAGE_ENFORCEMENT has to work where a policy enforces the same limit
		found.Severity = problem.Warning
	}
	return []problem.Problem{found}
}

// probe asks for one step of an update with validate-only.
func (v *brokerValidator) probe(ctx context.Context, name string, step plan.Step) error {
	switch {
	case step.Partitions > 0:
		return v.session.client.ProbePartitions(ctx, name, step.Partitions)
	case step.ReplicationFactor > 0:
		return v.session.client.ProbeReplicas(ctx, name)
	}
	return v.session.client.ProbeChange(ctx, name, step.Settings)
}

// validateSettings is the same for settings of a topic that another resource manages.
func (v *brokerValidator) validateSettings(
	ctx context.Context, c *cluster, name string, settings topicconfig.Change,
) []problem.Problem {
	if !v.isEnabled(c) {
		return v.notValidated(nil)
	}
	err := v.session.client.ProbeChange(ctx, name, settings)
	switch {
	case err == nil:
		return nil
	case kafka.IsUnanswered(err):
		return v.notValidated(err)
	}
	return []problem.Problem{v.session.reporter.rejection(err, "change", name, settings)}
}

// notValidated says, once, that the cluster has not seen every change of the plan: because of its answer, or because
// the user may only read.
func (v *brokerValidator) notValidated(answer error) []problem.Problem {
	const title = "The cluster did not validate the whole plan"
	if v.session.applies() || v.session.settings.PlanValidation == providerconfig.ValidateOffline ||
		!v.session.reporter.isFirst(title) {
		return nil
	}
	why := "This user may only read topics."
	if kafka.IsThrottled(answer) {
		why = "Its quota for changes (controller_mutation_rate) is used up."
	} else if answer != nil {
		why = sentence(answer)
	}
	detail := why + " The apply may still be refused, by a policy or for a missing right.\n" +
		"To plan without asking the cluster, set plan_validation = \"offline\"."
	return []problem.Problem{{Severity: problem.Advice, Title: title, Detail: detail}}
}

// isEnabled says whether plans are validated by the cluster: not offline, and not with credentials that only read,
// because all that they would learn is what they may not do. Nobody applies with such credentials.
func (v *brokerValidator) isEnabled(c *cluster) bool {
	return v.session.settings.PlanValidation != providerconfig.ValidateOffline &&
		(v.session.applies() || !c.snapshot.ReadOnly)
}
