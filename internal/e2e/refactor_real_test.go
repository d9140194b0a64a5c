// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Each edit keeps the topic tiered, although Terraform destroys its tiered storage resource. If an edit fails, the test
// follows the error.
func TestRealRefactoring_KeepsRemoteRecords(t *testing.T) {
	testenv.SkipShort(t)
	own, arguments := configured(smallSegments), smallLocal+allowRemoteDeletion
	inConfig := configured(smallSegments + `, "local.retention.bytes" = 1048576, ` + tieredOn)
	unknownTopic := own + unknownUntilApply("name", `"t"`) + tiered("terraform_data.name.output", arguments)

	for name, edit := range map[string]func(*tftest.Workspace, realCluster){
		"taint": func(w *tftest.Workspace, _ realCluster) {
			w.Taint(tieredT)
			w.Apply(tftest.Success)
		},
		"-replace": func(w *tftest.Workspace, _ realCluster) { w.Apply(tftest.Success, "-replace="+tieredT) },
		"unknown topic": func(w *tftest.Workspace, _ realCluster) {
			w.Write(unknownTopic)
			w.Run("apply", "-no-color", "-auto-approve").Contains(w.T, "Error: "+titleNotAllowed, "-target")
			w.Apply(tftest.Success, "-target=terraform_data.name")
		},
		"taint and unknown topic": func(w *tftest.Workspace, _ realCluster) {
			w.Taint(tieredT)
			w.Write(unknownTopic)
			w.Run("apply", "-no-color", "-auto-approve").Contains(w.T, "Error: "+titleNotAllowed, "terraform untaint")
			w.Run("untaint", tieredT)
			w.Apply(tftest.Success, "-target=terraform_data.name")
		},
		"move to config with an unknown provider": func(w *tftest.Workspace, c realCluster) {
			w.Header = rotatingProvider(c, 1, bothProtections)
			w.Write(inConfig)
			w.Run("apply", "-no-color", "-auto-approve").Contains(w.T, "Error: "+titleTwoOwners, "removed {")
			w.ApplyConfig(inConfig + removedBlock(tieredT))
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := freshReal(t, realTiered)
			w := tftest.WithProvider(t, rotatingProvider(c, 0, bothProtections))
			w.ApplyConfig(own + tiered(reference, arguments))
			c.fillRemoteTier()

			edit(w, c)

			w.Plan(tftest.NoChanges)
			if n := c.ConsumeAll(t, "t"); n != tieredRecords {
				t.Errorf("read %d of %d records", n, tieredRecords)
			}
		})
	}
}

// Without delete_remote_data_on_disable, the provider could not end the tiering, and a replacement must not ask for it.
func TestRealRefactoring_CreatingFirstKeepsRemoteRecords(t *testing.T) {
	testenv.SkipShort(t)
	c := freshReal(t, realTiered)
	w := tftest.WithProvider(t, plainKafka(c))
	w.ApplyConfig(configured(smallSegments) + tiered(reference, smallLocal+createFirst))
	c.fillRemoteTier()

	w.Plan(tftest.Changes, "-out=saved", "-replace="+tieredT)
	w.ExpectSavedPlanToApply().Omits(t, "Warning")

	w.Taint(tieredT)
	w.Plan(tftest.Changes, "-out=saved")
	w.ExpectSavedPlanToApply().Omits(t, "Warning")

	w.ApplyConfig(configured(smallSegments)+tiered(reference, smallLocal+allowRemoteDeletion+createFirst),
		"-replace="+tieredT).Omits(t, "Warning")

	if n := c.ConsumeAll(t, "t"); n != tieredRecords {
		t.Errorf("read %d of %d records", n, tieredRecords)
	}
}
