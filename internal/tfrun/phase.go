// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tfrun

import (
	"fmt"
	"slices"
	"sync/atomic"
)

// Terraform is what Terraform says about itself when it configures the provider.
type Terraform struct {
	Version        string
	ClaimsDeferral bool
	// HasValidated is set if this process has validated the provider block before.
	HasValidated bool
}

// SharesProcess reports whether this process serves all runs of a test file, as it does since Terraform 1.13 if the
// file has the provider block (moduletest/graph/node_provider.go). Every other command validates the block first,
// except in Stacks, which always allow deferral.
func (c Terraform) SharesProcess() bool {
	return c.isAtLeast(13) && !c.HasValidated && !c.ClaimsDeferral
}

// isAtLeast reports whether the version is 1.minor or later. An unreadable version counts as old.
func (c Terraform) isAtLeast(minor int) bool {
	var ownMajor, ownMinor int
	_, _ = fmt.Sscanf(c.Version, "%d.%d", &ownMajor, &ownMinor)
	return ownMajor > 1 || ownMinor >= minor
}

// AllowsDeferral is true during an apply with Terraform 1.9 and later, and always in Stacks. OpenTofu 1.11.0 to 1.11.3
// claim it wrongly, and the request does not distinguish them from the Terraform releases with the same numbers.
func (c Terraform) AllowsDeferral() bool {
	ambiguous := []string{"1.11.0", "1.11.1", "1.11.2", "1.11.3"}
	return c.ClaimsDeferral && !slices.Contains(ambiguous, c.Version)
}

// mayDiscardPlans reports whether this may be a plan with -minimal-refresh, which Terraform 1.17 added.
func (c Terraform) mayDiscardPlans() bool { return c.isAtLeast(17) && !c.ClaimsDeferral }

// Phase guesses whether this process plans or applies; the plugin protocol does not say.
type Phase struct {
	allowsDeferral bool
	// hasUnknownSettings is set if the provider configuration is unknown, which it never is during an apply.
	hasUnknownSettings bool
	hasRefreshed       atomic.Bool
}

// Applies can be wrong in both directions. Use it only to avoid repeating a message of the plan, or to postpone a check
// that the write repeats.
func (p *Phase) Applies() bool { return p.allowsDeferral && !p.hasRefreshed.Load() }

// IsPlanning is only true in a plan, but not in one with -refresh=false.
func (p *Phase) IsPlanning() bool { return p.hasUnknownSettings || p.hasRefreshed.Load() }

// NoteRefresh records a refresh, which only happens in a plan.
func (p *Phase) NoteRefresh() { p.hasRefreshed.Store(true) }
