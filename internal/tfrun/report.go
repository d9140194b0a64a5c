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
}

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
	failed := problem.HasError(problems)

	shown := r.Repeats.Shorten(subject, slices.DeleteFunc(slices.Clone(problems), func(p problem.Problem) bool {
		isHiddenAdvice := p.Severity == problem.Advice && !r.ShowsAdvice()
		_, hasFailedRefresh := r.failedRefresh.Load(p.Cause)
		return isHiddenAdvice || subject != "" && hasFailedRefresh || failed && p.Severity != problem.Error
	}))
	for i := range shown {
		if failed {
			shown[i].Detail, shown[i].Bypass = shown[i].Message()+r.changes.summary(), ""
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
