// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const protectsData = "data_loss_protection = true"

// These edits ask for the end of the remote tier of topic "t".
func TestTieringRemoval_WorksWhenItIsAskedFor(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	resource, referring := tiered(`"t"`, tieringInResource), tiered(reference, tieringInResource)
	other, both := tiered(`"u"`, tieringInResource), configured(weekInConfig)+referring
	together := configured(weekInConfig) +
		tiered(reference, tieringInResource+"\n  lifecycle { replace_triggered_by = ["+topicT+"] }")

	for name, test := range map[string]struct {
		edit                     refactoring
		isUnknown, isUnprotected bool
	}{
		"block removed":       {edit: refactoring{before: resource}},
		"both blocks removed": {edit: refactoring{before: both}},
		"disabled": {
			edit: refactoring{before: resource, after: tiered(`"t"`, "enabled = false"+allowRemoteDeletion)},
		},
		"another topic": {edit: refactoring{before: resource, after: other}},
		"another topic creating first": {
			edit: refactoring{before: resource, after: tiered(`"u"`, tieringInResource+createFirst)},
		},
		"topic replaced": {edit: refactoring{before: together, after: together, replace: topicT}},
		"topic renamed with an unknown provider": {
			edit: refactoring{before: both, after: topicAt("t", "new", 1, "") + referring}, isUnknown: true,
		},
		"topic gets an unknown name": {
			edit: refactoring{before: both, after: lateName + topicAt("t", "${"+unknownT+"}2", 1, "") + referring},
		},
		"block removed with an unknown provider": {
			edit: refactoring{before: resource}, isUnknown: true, isUnprotected: true,
		},
		"another topic while tainted": {
			edit: refactoring{before: resource, after: other, taint: tieredT}, isUnprotected: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake, protection := tieredCluster(t), fmt.Sprint("data_loss_protection = ", !test.isUnprotected)
			isDeleted := fake.WatchRemoteTier()
			w := test.edit.start(t, rotatingProvider(fake, 0, protection))
			if test.isUnknown {
				w.Header = rotatingProvider(fake, 1, protection)
			}

			shown, passes := test.edit.plan(w)
			if !passes {
				t.Fatal(shown.Text)
			}
			shown.Text += w.ExpectSavedPlanToApply().Text

			shown.Contains(t, `Topic "t" stores 7.0 GiB`)
			if !isDeleted("t") && fake.Requests()["DeleteTopics"] == 0 {
				t.Error("the remote tier is still there")
			}
		})
	}
}

// What Terraform hands from a plan to Delete could differ between its versions, so this is a short test.
func TestTieringRemoval_NeedsAPlanThatShowsTheLoss(t *testing.T) {
	t.Parallel()
	fake, resource := tieredCluster(t), tiered(`"t"`, tieringInResource)
	isDeleted := fake.WatchRemoteTier()
	w := tftest.WithProvider(t, rotatingProvider(fake, 0, protectsData))
	w.ApplyConfig(resource)

	w.Apply(tftest.Success, "-replace="+tieredT).Omits(t, "Warning")
	w.Taint(tieredT)
	w.Apply(tftest.Success, "-refresh=false").Omits(t, "Warning")

	w.Header = rotatingProvider(fake, 1, protectsData)
	w.ExpectError("", titleNotAllowed, "The provider configuration is not known", "-target")
	w.Apply(tftest.Success, "-target=terraform_data.key")

	w.Taint(tieredT)
	w.Write(tiered(`"u"`, tieringInResource+createFirst))
	w.Apply(tftest.Failure).Contains(t, "Error: "+titleNotAllowed, "deletes up to 6.0 GiB", "plan again")
	if isDeleted("t") {
		t.Fatal("the remote tier was deleted")
	}

	w.Apply(tftest.Success).Contains(t, "Warning: "+titleDeletes)
	w.Destroy(tftest.Success).Contains(t, "Warning: "+titleDeletes)
	if !isDeleted("t") || !isDeleted("u") {
		t.Error("a remote tier is still there")
	}
}

// A failed apply saves in the state that its plan has shown the loss. The next plan cannot look at the topic.
func TestTieringRemoval_ReliesOnNoEarlierPlan(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := tieredCluster(t)
	w := tftest.WithProvider(t, rotatingProvider(fake, 0, ""))
	w.ApplyConfig(tiered(`"t"`, tieringInResource))
	restore := fake.Fail(t, kafkatest.Fault{Request: "IncrementalAlterConfigs", Code: "TOPIC_AUTHORIZATION_FAILED"})
	w.Write("")
	w.Apply(tftest.Failure)
	restore()

	w.Header = rotatingProvider(fake, 1, "")
	w.ApplyConfig("").Contains(t, "Warning: "+titleDeletes, "deletes up to 6.0 GiB")
}

// No -target makes such a provider configuration known.
func TestTieringRemoval_WorksWithAProviderThatIsAlwaysUnknown(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := tieredCluster(t)
	isDeleted := fake.WatchRemoteTier()
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), protectsData+"\nclient_id = \"ci-${timestamp()}\""))
	w.ApplyConfig(tiered(`"t"`, tieringInResource))

	w.Destroy(tftest.Failure).Contains(t, "Error: "+titleNotAllowed, "enabled = false")

	w.ApplyConfig(tiered(`"t"`, "enabled = false\n"+tieringInResource)).Contains(t, "Warning: "+titleDeletes)
	w.Destroy(tftest.Success)
	if !isDeleted("t") {
		t.Error("the remote tier is still there")
	}
}

func TestTieringRemoval_NamesTheMissingDirectory(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake, referring := tieredCluster(t), tiered(reference, tieringInResource+createFirst)
	isDeleted := fake.WatchRemoteTier()
	w := refactoring{before: configured(weekInConfig) + referring}.start(t, protected(fake))

	w.Write(topicAt("t", "new", 1, "") + referring)
	w.Plan(tftest.Changes, "-out=saved")
	if err := os.RemoveAll(filepath.Join(w.Dir, ".terraform")); err != nil {
		t.Fatal(err)
	}

	w.Apply(tftest.Failure, "saved").Contains(t, "Error: "+titleNotAllowed, asksForPlanMarkers, "plan again")
	if isDeleted("t") || !fake.Has("t") {
		t.Fatal("the records were deleted")
	}

	w.Plan(tftest.Changes, "-out=saved").Contains(t, "Warning: "+titleDeletes)
	w.ExpectSavedPlanToApply()
}

// The brokers stop answering ListOffsets after the plan, which the check of the storage in Delete waits for.
func TestTieringRemoval_IsNotFailedByTheCheckForAWarning(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := tieredCluster(t)
	r := refactoring{before: tiered(`"t"`, tieringInResource+"\n  timeouts = { delete = \"5s\" }")}
	w := r.start(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))

	w.Plan(tftest.Changes, "-destroy", "-out=saved")
	remove := fake.Disturb(t, kafkatest.Disturbance{Request: "ListOffsets", How: kafkatest.Ignore})
	w.Apply(tftest.Success, "saved")
	if ignored, enabled := remove(), fake.Overrides("t")[enableKey]; ignored == 0 || enabled != "false" {
		t.Errorf("after %d requests without a response, %s is %q", ignored, enableKey, enabled)
	}
}
