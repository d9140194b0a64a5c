// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts

import (
	"context"
	"errors"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
)

// admin is shared by the managers of ACLs, SCRAM credentials and client quotas, whose requests all need
// permissions on the cluster resource.
type admin struct {
	settings providerconfig.Settings
	client   *kafka.Client // nil if the bootstrap servers are missing or unknown
	open     func(context.Context) (ClusterFacts, error)
	reporter *tfrun.Reporter
	phase    *tfrun.Phase
	changes  *tfrun.ChangeLog
}

// report converts problems that refer to top-level attributes.
func (a admin) report(problems []problem.Problem) diag.Diagnostics {
	return a.reporter.Report(problems, path.Root)
}

// reportPlan is like report, for the plan of the named resource.
func (a admin) reportPlan(subject string, problems []problem.Problem) diag.Diagnostics {
	return a.reporter.ReportPlan(subject, problems, path.Root)
}

// canRefresh reports whether the cluster's address is known.
func (a admin) canRefresh(diags *diag.Diagnostics) bool {
	if a.client == nil && !a.settings.Unknown {
		diags.Append(a.reporter.ReportRefresh(a.checkConfigured()...)...)
	}
	return a.client != nil
}

// checkReadable fails a listing unless the cluster is known and can be reached.
func (a admin) checkReadable(ctx context.Context) diag.Diagnostics {
	if a.settings.Unknown {
		return diag.Diagnostics{tfrun.ClusterUnknown()}
	}
	if _, err := a.open(ctx); err != nil {
		return a.reporter.Unreachable(err)
	}
	return nil
}

// checkConfigured fails a request if the provider has no bootstrap servers.
func (a admin) checkConfigured() []problem.Problem {
	if a.client == nil {
		return []problem.Problem{tfrun.ConnectionProblem(tfrun.ErrNoServers, a.settings)}
	}
	return nil
}

// withCluster runs the checks of a plan that need the cluster. If its address is unknown, the apply runs them.
func (a admin) withCluster(ctx context.Context, check func(ClusterFacts) []problem.Problem) []problem.Problem {
	if a.settings.Unknown {
		return nil
	}
	c, err := a.open(ctx)
	if err != nil {
		return []problem.Problem{tfrun.ConnectionProblem(err, a.settings)}
	}

	return append(check(c), c.NotValidated...)
}

// checkAlterPermission stands in for a validate-only request, which Kafka lacks for ACLs and credentials.
func (a admin) checkAlterPermission(ctx context.Context, c ClusterFacts, title string) []problem.Problem {
	if !c.Validates {
		return nil
	}

	operations, err := a.client.Authorizer.ClusterOperations(ctx)
	if err != nil {
		return []problem.Problem{tfrun.ConnectionProblem(err, a.settings)}
	}
	if operations == nil || slices.Contains(operations, "alter") {
		return nil
	}
	return a.missingPermission(title, "Alter")
}

func (a admin) missingPermission(title, operation string) []problem.Problem {
	return []problem.Problem{problem.Problem{
		Title:  title,
		Detail: a.settings.Principal().Grant(problem.Cluster, operation),
	}.Shared()}
}

// requestFailure explains the error of a request that needs the given operation on the cluster. It accepts nil.
func (a admin) requestFailure(err error, title, operation string) []problem.Problem {
	var response *kafka.Error
	switch {
	case err == nil:
		return nil
	case kafka.IsTooOld(err):
		return []problem.Problem{problem.Errorf("", title,
			"Upgrade Kafka, or use the hosted service's own API: %s", problem.Sentence(err)).Shared()}
	case kafka.IsAuthorization(err):
		return a.missingPermission(title, operation)
	case errors.As(err, &response):
		return []problem.Problem{{Title: title, Detail: response.Quote()}}
	}
	return []problem.Problem{tfrun.ConnectionProblem(err, a.settings)}
}

// writeFailure is like requestFailure, for a request that changes what the subject names.
func (a admin) writeFailure(err error, subject, title, operation string) []problem.Problem {
	if errors.Is(err, context.Canceled) {
		return []problem.Problem{tfrun.InterruptedWrite("change " + subject)}
	}
	return a.requestFailure(err, title, operation)
}
