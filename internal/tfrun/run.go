// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package tfrun has what all resources must know about one run of Terraform, which the plugin protocol does not tell
// them: whether it plans or applies, what it has already changed and reported, and which plans it may discard.
package tfrun

import "github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"

// Run is one provider process. Its parts are safe for concurrent use.
type Run struct {
	Phase    *Phase
	Changes  *ChangeLog
	Drafts   *Drafts
	Markers  *Markers
	Reporter *Reporter
}

// New starts a run.
func New(settings providerconfig.Settings, terraform Terraform) Run {
	phase := &Phase{allowsDeferral: terraform.AllowsDeferral(), hasUnknownSettings: settings.Unknown}
	changes := &ChangeLog{}
	return Run{
		Phase: phase, Changes: changes,
		Drafts:   newDrafts(terraform.mayDiscardPlans()),
		Markers:  loadMarkers(settings.Kafka.Servers),
		Reporter: &Reporter{settings: settings, phase: phase, changes: changes},
	}
}
