// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// fate is what happens to a topic when a plan is saved and applied.
type fate string

const (
	planFails  fate = "The plan fails"
	applyFails fate = "The apply fails"
	isDeleted  fate = "The topic is deleted"
)

// protectionChange is a change that would delete the topic "t".
type protectionChange struct {
	name string
	// row begins the row of the guide's table. The row of -refresh=false covers two outcomes in each cell.
	row string
	// topicName and lifecycle go into the topic's block, and provider into that of the provider.
	topicName, lifecycle, provider string
	flag                           string
	taints, removesBlock           bool
	// hasNewKey replaces terraform_data.key, which makes a provider argument unknown.
	hasNewKey bool
	// hasNewInput changes terraform_data.input, whose output becomes unknown, and turns out to be "t".
	hasNewInput        bool
	applied, unapplied fate
}

func protectionChanges() []protectionChange {
	const (
		ordinary  = "A new `name`, `-replace`"
		destroy   = "`terraform destroy`"
		taintWith = "A taint, together with"
		replace   = "-replace=" + topicT
		adopts    = "adopt_existing = true"
		unknown   = "${terraform_data.input.output.name}"
	)

	return []protectionChange{
		{name: "rename", row: ordinary, topicName: "u", applied: planFails, unapplied: planFails},
		{
			name: "unknown name", row: ordinary, topicName: unknown, hasNewInput: true,
			applied: planFails, unapplied: planFails,
		},
		{name: "replace", row: ordinary, flag: replace, applied: planFails, unapplied: planFails},
		{
			name: "replace and ignore all", row: ordinary, flag: replace, lifecycle: "ignore_changes = all",
			applied: planFails, unapplied: planFails,
		},
		{
			name: "trigger", row: ordinary, lifecycle: "replace_triggered_by = [terraform_data.input]",
			hasNewInput: true, applied: planFails, unapplied: planFails,
		},
		{name: "taint", row: ordinary, taints: true, applied: planFails, unapplied: planFails},
		{
			name: "taint and ignore all", row: ordinary, taints: true, lifecycle: "ignore_changes = all",
			applied: planFails, unapplied: planFails,
		},

		{name: "destroy", row: destroy, flag: "-destroy", applied: planFails, unapplied: isDeleted},
		{name: "remove the block", row: destroy, removesBlock: true, applied: planFails, unapplied: isDeleted},
		{
			name: "rename and ignore the protection", row: "A new `name`, while", topicName: "u",
			lifecycle: "ignore_changes = [deletion_protection]", applied: planFails, unapplied: isDeleted,
		},
		{
			name: "replace and ignore the name", row: "`-replace`, while", topicName: "u", flag: replace,
			lifecycle: "ignore_changes = [name]", applied: applyFails, unapplied: isDeleted,
		},

		{
			name: "taint and rename", row: taintWith, taints: true, topicName: "u",
			applied: applyFails, unapplied: isDeleted,
		},
		{
			name: "taint with an unknown name", row: taintWith, taints: true, topicName: unknown, hasNewInput: true,
			applied: applyFails, unapplied: isDeleted,
		},
		{
			name: "taint and adopt", row: taintWith, taints: true, provider: adopts,
			applied: applyFails, unapplied: isDeleted,
		},
		{
			name: "taint with an unknown provider", row: taintWith, taints: true, hasNewKey: true,
			applied: applyFails, unapplied: isDeleted,
		},

		{
			name: "taint without a refresh", taints: true, flag: "-refresh=false",
			applied: planFails, unapplied: planFails,
		},
		{
			name: "taint and adopt without a refresh", taints: true, flag: "-refresh=false", provider: adopts,
			applied: applyFails, unapplied: isDeleted,
		},
	}
}

// protectionSource is a column of the table: the topic's deletion_protection in the state and in the configuration, and
// that of the provider.
type protectionSource struct {
	name, inState, configured string
	inProvider                bool
}

// Every cell of the guide's table is applied to a topic with a record.
func TestProtection_KeepsWhatTheGuidePromises(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()

	for _, change := range protectionChanges() {
		for source, want := range map[protectionSource]fate{
			{name: "applied", inState: "true", configured: "true"}:                    change.applied,
			{name: "provider", inState: "null", configured: "null", inProvider: true}: change.applied,
			{name: "unapplied", inState: "null", configured: "true"}:                  change.unapplied,
		} {
			t.Run(change.name+"/"+source.name, func(t *testing.T) {
				t.Parallel()
				change.expect(t, source, want)
			})
		}
	}
}

func TestProtection_CountsOnlyKnownAndAppliedConsent(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const unknown = "terraform_data.input.output.protection"

	for _, change := range []protectionChange{
		{name: "rename", topicName: "u", hasNewInput: true},
		{name: "replace", flag: "-replace=" + topicT, hasNewInput: true},
		{name: "taint", taints: true, hasNewInput: true},
	} {
		for source, want := range map[protectionSource]fate{
			{name: "applied false", inState: "false", configured: "true", inProvider: true}: isDeleted,
			{name: "unapplied false", inState: "true", configured: "false"}:                 planFails,
			{name: "unknown", inState: "null", configured: unknown}:                         isDeleted,
			{name: "unknown after true", inState: "true", configured: unknown}:              planFails,
		} {
			t.Run(change.name+"/"+source.name, func(t *testing.T) {
				t.Parallel()
				change.expect(t, source, want)
			})
		}
	}
}

func TestProtection_TableOfTheGuideIsTested(t *testing.T) {
	t.Parallel()
	for _, cells := range tableRows(t, docs("guides/data-loss.md"), "| Change | `true` is applied") {
		isTested := strings.Contains(cells[0], "-refresh=false")
		for _, change := range protectionChanges() {
			if change.row == "" || !strings.HasPrefix(cells[0], change.row) {
				continue
			}

			isTested = true
			if fate(cells[1]) != change.applied || fate(cells[2]) != change.unapplied {
				t.Errorf("the case %q contradicts the row %q", change.name, cells)
			}
		}
		if !isTested {
			t.Errorf("no case has the row %q", cells[0])
		}
	}
}

// configuration has the provider, and the topic unless the change removes it.
func (change protectionChange) configuration(c cluster, protection string, inProvider bool) string {
	var key int
	if change.hasNewKey {
		key++
	}

	text := rotatingProvider(c, key, fmt.Sprintf("deletion_protection = %t\n%s", inProvider, change.provider)) +
		unknownUntilApply("input", fmt.Sprintf(`{ name = "t", protection = true, isNew = %t }`, change.hasNewInput))
	if change.removesBlock {
		return text
	}
	return text + topicAt("t", cmp.Or(change.topicName, "t"), 1,
		"deletion_protection = "+protection+"\nlifecycle { "+change.lifecycle+" }")
}

func (change protectionChange) expect(t *testing.T, source protectionSource, want fate) {
	t.Helper()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.NewWorkspace(t, "")
	w.ApplyConfig(protectionChange{}.configuration(fake, source.inState, false))
	kafkatest.NewAuditor(t, fake.Bootstrap()).Produce("t")
	if change.taints {
		w.Taint(topicT)
	}

	w.Write(change.configuration(fake, source.configured, source.inProvider))
	got, output := planFails, tftest.Result{}
	planned, passes := w.SavePlan(strings.Fields(change.flag)...)
	if passes {
		got, output = applyFails, w.Run("apply", "-no-color", "-input=false", "saved")
	}
	if passes && output.Code == tftest.Success {
		got = isDeleted
	}

	output.Text = planned.Text + output.Text
	if isKept := fake.Records("t") == 1; got != want || isKept == (want == isDeleted) {
		t.Fatalf("%s, want: %s. The record is kept: %t\n%s", got, want, isKept, output.Text)
	}

	switch {
	case want == isDeleted:
		expectNoPromiseOfProtection(t, output)
	case want == planFails && change.flag == "-refresh=false": // the taint looks like a new resource
		output.Contains(t, "Error: "+titleExists)
	default:
		output.Contains(t, "Error: "+titleProtected)
	}
}

// expectNoPromiseOfProtection asserts that each sentence about protection is one of those that promise none.
func expectNoPromiseOfProtection(t *testing.T, output tftest.Result) {
	t.Helper()
	rest := strings.NewReplacer(
		"To protect topics, set deletion_protection = true.", "",
		"The apply may delete the topic despite deletion_protection", "",
		"The topic is not protected, because its resource sets deletion_protection = false.", "",
	).Replace(output.Flat())

	const inDiff = `protection = `
	if rest = regexp.MustCompile(inDiff).ReplaceAllString(rest, ""); strings.Contains(rest, "protect") {
		t.Errorf("the topic is deleted, but a message speaks of protection:\n%s", output.Text)
	}
}
