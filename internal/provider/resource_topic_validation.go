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

// validate asks the cluster what it would answer to a change. A topic that exists may be deleted earlier in the same
// plan, so that is no error. Once this process has written, the client asks nothing.
func (s *session) validate(ctx context.Context, c *cluster, change plan.Change) []problem.Problem {
	name, verb := change.After.Name, "change"
	if !s.asksCluster(c) && (change.Before != nil || !s.client.MayWrite(ctx, name)) {
		return s.notValidated(nil)
	}
	var err error
	if change.Before == nil {
		if s.client.Exists(name) { // it is replaced
			if problems := s.mayDelete(c, name); hasError(problems) {
				return problems
			}
		}
		verb = "create"
		err = s.client.ProbeCreate(ctx, newTopic(change.After))
	} else {
		for _, step := range change.Steps() {
			if err = s.probe(ctx, name, step); err != nil {
				break
			}
		}
	}
	if err == nil || kafka.IsTopicExists(err) {
		return nil
	} else if kafka.IsUnanswered(err) {
		return s.notValidated(err)
	}
	var answer *kafka.Error
	var moving *kafka.MovingError
	if errors.As(err, &moving) {
		return []problem.Problem{s.refusal(err, verb, name, change.Settings)}
	} else if !errors.As(err, &answer) {
		return s.noAnswer(err)
	}
	if answer.Request == "CreateTopics" && kafka.IsAuthorization(err) && len(c.Topics) == 0 && !s.applies() &&
		!s.client.MayWrite(ctx, name) {
		return s.notValidated(nil) // credentials that only read, with no topic in sight that tells so
	}
	if answer.Code == "INVALID_TOPIC_EXCEPTION" {
		return []problem.Problem{problem.Warnf("name", "Topic name collides with another one",
			"%q: %s\nChoose another name. If this plan deletes the other topic, apply that first.",
			name, quote(answer))}
	}
	found := s.refusal(err, verb, name, change.Settings)
	if kafka.IsPolicyViolation(err) && s.settings.Quota.Enforcement != quota.Error {
		// KAFKASTORAGE_ENFORCEMENT has to work where a policy enforces the same limit
		found.Severity = problem.Warning
	}
	return []problem.Problem{found}
}

// probe asks for one step of an update with validate-only.
func (s *session) probe(ctx context.Context, name string, step plan.Step) error {
	switch {
	case step.Partitions > 0:
		return s.client.ProbePartitions(ctx, name, step.Partitions)
	case step.ReplicationFactor > 0:
		return s.client.ProbeReplicas(ctx, name)
	}
	return s.client.ProbeChange(ctx, name, step.Settings)
}

// validateSettings is the same for settings of a topic that another resource manages.
func (s *session) validateSettings(
	ctx context.Context, c *cluster, name string, settings topicconfig.Change,
) []problem.Problem {
	if !s.asksCluster(c) {
		return s.notValidated(nil)
	}
	err := s.client.ProbeChange(ctx, name, settings)
	switch {
	case err == nil:
		return nil
	case kafka.IsUnanswered(err):
		return s.notValidated(err)
	}
	return []problem.Problem{s.refusal(err, "change", name, settings)}
}

// notValidated says, once, that the cluster has not seen every change of the plan: because of its answer, or because
// the user may only read.
func (s *session) notValidated(answer error) []problem.Problem {
	const title = "The cluster did not validate the whole plan"
	if s.applies() || s.settings.PlanValidation == providerconfig.ValidateOffline || !s.isFirst(title) {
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

// checkCollision refuses two topics of one plan whose names are the same to Kafka.
func (s *session) checkCollision(name string) []problem.Problem {
	other, _ := s.metricNames.LoadOrStore(topicconfig.MetricName(name), name)
	if other == name {
		return nil
	}
	return []problem.Problem{problem.Errorf("name", "Two topics have names that collide",
		"Rename %q or %q: Kafka's metrics write a dot as an underscore, so it allows only one of them.", name, other)}
}
