// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tfrun

import (
	"slices"
	"sync"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
)

// Reporter turns problems into diagnostics. It is safe for concurrent use.
type Reporter struct {
	settings providerconfig.Settings
	phase    *Phase
	changes  *ChangeLog
	Repeats  problem.Repeats
	// Observe, unless it is nil, receives each problem that becomes a diagnostic. Set it before the first call.
	Observe func(problem.Problem)

	failedRefresh sync.Map // set of the causes for which the refresh of a resource has returned an error
	failedPlan    sync.Map // set of the causes for which a plan call has returned an error that covers the plan
	withheld      sync.Map // the []problem.Problem that the write of each Resource returns
}

// Resource identifies a resource by its type and its subject.
type Resource struct{ Type, Subject string }

// Report converts the problems of any call except a plan.
func (r *Reporter) Report(problems []problem.Problem, attribute func(at string) path.Path) diag.Diagnostics {
	return r.ReportPlan("", problems, attribute)
}

// ReportRefresh converts the problems of a resource's refresh. A run whose refresh has failed cannot be applied, so
// each cause gets only one error there. The caller must keep the prior state, even if there is no diagnostic.
func (r *Reporter) ReportRefresh(problems ...problem.Problem) diag.Diagnostics {
	return r.Report(slices.DeleteFunc(slices.Clone(problems), func(p problem.Problem) bool {
		if p.Severity != problem.Error || p.Cause == "" {
			return false
		}
		_, isReported := r.failedRefresh.LoadOrStore(p.Cause, true)
		return isReported
	}), path.Root)
}

// ReportPlan converts the errors to diagnostics, or the warnings if there is no error. subject names the resource, and
// attribute maps a problem's location to a path in it. Errors also list the changes that this run has already made.
func (r *Reporter) ReportPlan(
	subject string, problems []problem.Problem, attribute func(at string) path.Path,
) diag.Diagnostics {
	return r.convert(r.shorten(subject, problems), attribute)
}

// ReportChange is [Reporter.ReportPlan] for a resource whose write begins with [Reporter.Withheld].
//
// One error is enough to fail a plan, but an apply continues with every resource that gets none, and a call cannot tell
// which of them it belongs to. If another call returns an error that covers the plan, the write gets its repetition.
func (r *Reporter) ReportChange(
	resource Resource, problems []problem.Problem, attribute func(at string) path.Path,
) diag.Diagnostics {
	var returned, withheld []problem.Problem
	for _, p := range r.shorten(resource.Subject, problems) {
		if r.isReturnedElsewhere(p) {
			withheld = append(withheld, p)
		} else {
			returned = append(returned, p)
		}
	}

	if withheld != nil {
		r.withheld.Store(resource, withheld)
	}
	return r.convert(returned, attribute)
}

// isReturnedElsewhere only relies on the plan of a resource, because a check block turns the error of a data source
// into a warning. It also notices a second full message, which the two resources of one topic can both get.
func (r *Reporter) isReturnedElsewhere(p problem.Problem) bool {
	switch {
	case p.Severity != problem.Error || !p.CoversPlan:
		return false
	case p.IsRepetition && r.Repeats.Claimant(p) != "":
		return true
	}

	_, isSecond := r.failedPlan.LoadOrStore(p.Cause, true)
	return isSecond
}

// Withheld returns the errors that [Reporter.ReportChange] has left to the write of a resource.
func (r *Reporter) Withheld(resource Resource, attribute func(at string) path.Path) diag.Diagnostics {
	stored, _ := r.withheld.Load(resource)
	problems, _ := stored.([]problem.Problem)
	return r.convert(problems, attribute)
}

// shorten returns the errors, or the warnings if there is no error, without what other messages have said.
func (r *Reporter) shorten(subject string, problems []problem.Problem) []problem.Problem {
	failed := problem.HasError(problems)
	return r.Repeats.Shorten(subject, slices.DeleteFunc(slices.Clone(problems), func(p problem.Problem) bool {
		isHiddenAdvice := p.Severity == problem.Advice && !r.ShowsAdvice()
		_, hasFailedRefresh := r.failedRefresh.Load(p.Cause)
		return isHiddenAdvice || subject != "" && hasFailedRefresh || failed && p.Severity != problem.Error
	}))
}

func (r *Reporter) convert(problems []problem.Problem, attribute func(at string) path.Path) diag.Diagnostics {
	shown := slices.Clone(problems)
	for i, p := range shown {
		if p.Severity == problem.Error {
			shown[i].Detail, shown[i].Bypass = p.Message()+r.changes.summary(), ""
		}
		if r.Observe != nil {
			r.Observe(shown[i])
		}
	}
	return Diagnostics(shown, attribute)
}

// ShowsAdvice is false if advice is disabled, and during an apply, which would only repeat that of its plan.
func (r *Reporter) ShowsAdvice() bool { return r.settings.Advice && !r.phase.Applies() }

// Diagnostics converts problems unchanged. It needs no session, so it also works during validation.
func Diagnostics(problems []problem.Problem, attribute func(at string) path.Path) diag.Diagnostics {
	var diags diag.Diagnostics
	for _, p := range problems {
		var d diag.Diagnostic = diag.NewWarningDiagnostic(p.Title, p.Message())
		if p.Severity == problem.Error {
			d = diag.NewErrorDiagnostic(p.Title, p.Message())
		}
		if p.At != "" {
			d = diag.WithPath(attribute(p.At), d)
		}
		diags.Append(d)
	}
	return diags
}

// Unreachable reports a connection failure.
func (r *Reporter) Unreachable(err error) diag.Diagnostics {
	return r.Report([]problem.Problem{ConnectionProblem(err, r.settings)}, path.Root)
}
