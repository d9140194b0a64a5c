// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tfrun_test

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/path"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
)

// Each resource gets the error either in its plan or in its write, and exactly one of them in its plan.
func TestReporter_OneResourceFailsThePlanAndAllAreStopped(t *testing.T) {
	t.Parallel()
	found := []problem.Problem{problem.Errorf("", "Too much", "The plan does not fit.").OfWholePlan()}
	resources := []tfrun.Resource{
		{Type: "topic", Subject: "a"}, {Type: "topic", Subject: "b"}, {Type: "tiered storage", Subject: "a"},
	}

	for _, isDataSourceFirst := range []bool{false, true} {
		reporter := tfrun.New(providerconfig.Settings{}, tfrun.Terraform{}).Reporter
		if isDataSourceFirst {
			reporter.Report(found, path.Root)
		}

		for i, resource := range resources {
			inPlan := reporter.ReportChange(resource, found, path.Root).HasError()
			inWrite := reporter.Withheld(resource, path.Root).HasError()
			if inPlan != (i == 0) || inWrite == inPlan {
				t.Errorf("%v after a data source (%t): in the plan %t, in the write %t",
					resource, isDataSourceFirst, inPlan, inWrite)
			}
		}
		if reporter.Withheld(tfrun.Resource{Type: "tiered storage", Subject: "b"}, path.Root).HasError() {
			t.Error("a resource is stopped for the other one of its topic")
		}
	}
}

func TestReporter_PlanDoesNotRepeatAFailedRefresh(t *testing.T) {
	t.Parallel()
	found := problem.Errorf("", "No authorizer", "Set one.").Shared()
	reporter := tfrun.New(providerconfig.Settings{}, tfrun.Terraform{}).Reporter
	inRefresh, inPlan := reporter.ReportRefresh(found), reporter.ReportPlan("c", []problem.Problem{found}, path.Root)
	if len(inRefresh) != 1 || len(inPlan) != 0 {
		t.Errorf("the refresh has %v, and the plan %v", inRefresh, inPlan)
	}
}
