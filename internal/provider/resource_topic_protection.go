// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Deletion protection has two rules. A deletion only sees the state, so protectionOf the state decides it, in the plan
// and again in Delete. The plan of a replacement also sees the configuration, so protectsFromReplacement decides it.

// protectionOf combines the deletion_protection of a resource with that of the provider.
func (g *topicGuard) protectionOf(topic *topicModel) plan.Protection {
	switch own := topic.DeletionProtection; {
	case own.ValueBool(), own.IsNull() && g.settings.DeletionProtection:
		return plan.Protected
	case own.IsNull():
		return plan.Unprotected
	}
	return plan.Exempt
}

// priorProtection is what a topic's state and the provider say about replacing it. If two states have the same topic,
// as a deposed object and its successor do, the higher value counts.
type priorProtection int

const (
	// replaceable means that the state has an applied false, or that no call has seen a state with this name.
	replaceable priorProtection = iota
	leftToConfiguration
	protectedAlready
)

// noteProtection remembers the protection of a topic's state, which neither the plan of a tainted resource nor the
// second plan of a replacement can see.
func (g *topicGuard) noteProtection(state *topicModel) {
	var prior priorProtection
	switch g.protectionOf(state) {
	case plan.Exempt:
		return
	case plan.Unprotected:
		prior = leftToConfiguration
	case plan.Protected:
		prior = protectedAlready
	}

	g.findings.update(state.name(), func(f *findings) { f.protection = max(f.protection, prior) })
}

// protectsFromReplacement decides every rename, replacement and taint: the state, the provider and the configuration
// each protect a topic, unless the state has an applied false. An unknown value does not count, because it may turn out
// to be false.
func (g *topicGuard) protectsFromReplacement(name string, config *topicModel) bool {
	prior := g.findings.of(name).protection
	return prior == protectedAlready || prior == leftToConfiguration && config.DeletionProtection.ValueBool()
}

const titleProtected = "Topic is protected from deletion"

const howToDeleteProtected = "If the deletion is intended, restore the topic's block as it was, set " +
	"deletion_protection = false on this topic, and apply. Then plan the deletion again.\n" +
	"If the topic is tainted, run terraform untaint ADDRESS first."

// topicProtected returns the error for a deletion that no moved block prevents, such as that for a new name.
func topicProtected(name string) []problem.Problem {
	return []problem.Problem{problem.Errorf("", titleProtected,
		"Topic %q would be deleted with all its records.\n"+howToDeleteProtected, name)}
}

// removedTopicProtected returns the error for the plan of a destroy. A renamed block looks the same to the provider.
func removedTopicProtected(name string) []problem.Problem {
	return []problem.Problem{problem.Errorf("", titleProtected,
		"Topic %q would be deleted with all its records.\n"+
			"If you have renamed its block, module or key, add a moved block, and keep the topic's name.\n"+
			howToDeleteProtected, name)}
}

// replacedTopicProtected returns the error for -replace and replace_triggered_by.
func replacedTopicProtected(name string) []problem.Problem {
	problems := topicProtected(name)
	problems[0].Detail += "\nThis plan replaces the topic. To keep it, or to apply deletion_protection first, " +
		"plan without -replace and replace_triggered_by. To replace it afterwards, use -replace."
	return problems
}

// taintedTopicProtected returns the error for a taint. A copied or renamed block looks the same to the provider, so the
// message must hold for those too.
func taintedTopicProtected(name string) []problem.Problem {
	found := problem.Errorf("name", titleProtected,
		"Topic %q is protected, but Terraform plans to create it again.\n"+
			"If the resource is tainted, run terraform untaint ADDRESS to keep the topic.\n"+
			"If you have renamed its block, module or key, add a moved block.", name).Shared()
	found.Brief = found.Detail + " " + problem.SeeOtherError
	found.Detail += " If the configuration lists the topic twice, remove the block that was added last.\n" +
		"To replace or destroy the topic and lose all its records, untaint it, and apply " +
		"deletion_protection = false with its current partitions. Then taint it again, or destroy it."
	return []problem.Problem{found}
}
