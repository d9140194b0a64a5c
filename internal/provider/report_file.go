// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/report"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
)

// reportFile gets one Markdown section from each process that plans changes. No call tells a provider that a plan is
// complete, so the section is written when the process ends.
type reportFile struct {
	path    string
	journal server.Journal
}

// checkWritable warns if the file cannot be written. It does not create the file, because pipelines take its existence
// for a sign of changes.
func (f *reportFile) checkWritable() diag.Diagnostics {
	file, err := os.OpenFile(f.path, os.O_WRONLY|os.O_APPEND, 0)
	if errors.Is(err, fs.ErrNotExist) {
		if file, err = os.CreateTemp(filepath.Dir(f.path), ".kafkastorage-"); err == nil {
			defer os.Remove(file.Name())
		}
	}
	if err == nil {
		_ = file.Close()
		return nil
	}

	return diag.Diagnostics{diag.NewWarningDiagnostic("Report cannot be written", fmt.Sprintf(
		"The file %q cannot be written: %s\nSet %s to a file in a writable directory.",
		providerconfig.WithoutJoinedVariable(f.path), problem.Sentence(errors.Unwrap(err)),
		providerconfig.EnvReportFile))}
}

// write appends the report, unless the process has applied, or has planned neither a change nor an error. The session
// is nil if the provider was not configured, as when Terraform has rejected the configuration while validating it.
//
// Terraform kills the process two seconds after it has asked it to end, so nothing here may send a request.
func (f *reportFile) write(s *session) error {
	outcome := f.journal.Outcome()
	isApply := outcome.HasApplied || s != nil && s.phase.Applies()
	if isApply || !outcome.HasChanges && !problem.HasError(outcome.Problems) {
		return nil
	}

	var plan report.Plan
	if s != nil {
		plan = s.plannedSoFar(outcome.Problems)
	}
	plan.Problems, plan.SeesResources, plan.MayBeIncomplete = outcome.Problems, true, true

	file, err := os.OpenFile(f.path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return fmt.Errorf("writing the report: %w", err)
	}

	// A single write keeps the sections of several providers apart.
	_, err = file.WriteString("\n" + plan.Markdown())
	return errors.Join(err, file.Close())
}
