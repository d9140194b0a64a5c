// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package server

import (
	"context"
	"slices"
	"sync"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Journal records what the server has told Terraform, whichever resource or validator it came from. A nil Journal
// records nothing. It is safe for concurrent use.
type Journal struct {
	mu      sync.Mutex
	outcome Outcome
	// sources are the problems behind the diagnostics, because the protocol has no field for a kind or a subject.
	sources map[diagnosticKey]problem.Problem
}

type diagnosticKey struct{ summary, detail string }

// NoteSource tells the journal about a problem that is about to be sent as a diagnostic.
func (j *Journal) NoteSource(p problem.Problem) {
	j.mu.Lock()
	defer j.mu.Unlock()

	if j.sources == nil {
		j.sources = map[diagnosticKey]problem.Problem{}
	}
	j.sources[diagnosticKey{shorten(p.Title), shorten(p.Message())}] = p
}

// Outcome is the content of a [Journal].
type Outcome struct {
	Problems []problem.Problem
	// HasChanges is set if a resource was imported or planned with a change, and HasApplied if one was applied.
	HasChanges, HasApplied bool
}

// Outcome returns what has been recorded so far.
func (j *Journal) Outcome() Outcome {
	j.mu.Lock()
	defer j.mu.Unlock()

	outcome := j.outcome
	outcome.Problems = slices.Clone(outcome.Problems)
	return outcome
}

func (j *Journal) record(update func(*Outcome)) {
	if j == nil {
		return
	}

	j.mu.Lock()
	defer j.mu.Unlock()
	update(&j.outcome)
}

func (j *Journal) recordDiagnostic(d *tfprotov6.Diagnostic) {
	found := problem.Problem{Severity: problem.Warning, Title: d.Summary, Detail: d.Detail}
	if d.Severity == tfprotov6.DiagnosticSeverityError {
		found.Severity = problem.Error
	}

	j.record(func(o *Outcome) {
		source := j.sources[diagnosticKey{d.Summary, d.Detail}]
		found.Kind, found.Subject, found.IsRepetition = source.Kind, source.Subject, source.IsRepetition
		found.Headline = source.Headline
		o.Problems = append(o.Problems, found)
	})
}

// recordPlan notes whether a plan has changes. It compares values, because Terraform encodes them differently.
func (s server) recordPlan(req *tfprotov6.PlanResourceChangeRequest, resp *tfprotov6.PlanResourceChangeResponse) {
	if s.journal == nil || resp == nil || resp.PlannedState == nil || req.PriorState == nil {
		return
	}

	valueType := s.schemas()[req.TypeName].ValueType()
	prior, priorErr := req.PriorState.Unmarshal(valueType)
	planned, plannedErr := resp.PlannedState.Unmarshal(valueType)
	if priorErr != nil || plannedErr != nil || !prior.Equal(planned) {
		s.journal.record(func(o *Outcome) { o.HasChanges = true })
	}
}

// resourceSchemas returns a function that reads the schemas once.
func resourceSchemas(framework frameworkServer) func() map[string]*tfprotov6.Schema {
	return sync.OnceValue(func() map[string]*tfprotov6.Schema {
		resp, _ := framework.GetProviderSchema(context.Background(), &tfprotov6.GetProviderSchemaRequest{})
		return resp.ResourceSchemas // the framework reports failures as diagnostics
	})
}
