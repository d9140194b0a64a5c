// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"regexp"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// firstLine is enough to decide. It begins with what cannot be undone, and continues with the storage.
func (p Plan) firstLine(causes []cause) string {
	harm, headlines := p.describeHarm(), p.repeatHeadlines(causes)

	var fill string
	if headlines == "" && !p.isRejected() {
		fill = p.describeFill()
	}
	return join(" ",
		p.describeRejection(causes), bold(harm), p.describeStorage(harm == ""), headlines, p.describeUnchecked(),
		p.describeChanges(), fill, p.describeLaterGrowth(), describeWarnings(causes), p.describeScope(),
	) + "\n"
}

var quoted = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// repeatHeadlines has the limits and figures of the errors, or else of the warnings. What a message quotes is a user's
// text, so it becomes code.
func (p Plan) repeatHeadlines(causes []cause) string {
	var headlines []string
	for _, c := range causes {
		if c.Severity == problem.Error || !p.isRejected() {
			headlines = append(headlines, c.Headline)
		}
	}

	return quoted.ReplaceAllStringFunc(join(" ", headlines...), func(text string) string {
		return code(clip(text[1:len(text)-1], 2*cellColumns))
	})
}

func (p Plan) isRejected() bool { return problem.HasError(p.Problems) }

func (p Plan) describeRejection(causes []cause) string {
	switch {
	case !p.isRejected():
		return ""
	case p.hasProblem(problem.Error, problem.LimitExceeded):
		return bold("Rejected: does not fit.")
	}
	return bold("Rejected") + " by the error " + code(clip(causes[0].Title, 2*cellColumns)) + "."
}

func (p Plan) hasProblem(severity problem.Severity, kind problem.Kind) bool {
	return slices.ContainsFunc(p.Problems, func(found problem.Problem) bool {
		return found.Severity == severity && found.Kind == kind
	})
}

// describeHarm counts every loss of records, access or protection, also those that the tables omit.
func (p Plan) describeHarm() string {
	var parts []string
	add := func(verb, what string, certain, possible int, noun string) {
		if certain > 0 {
			parts, noun = append(parts, join(" ", p.does(verb), what, counted(certain, noun))), "more "+noun
		}
		if possible > 0 {
			parts = append(parts, join(" ", "may", verb, what, counted(possible, noun)))
		}
	}

	losing := count(p.Topics, Topic.losesRecords)
	add("delete", "records in", losing, count(p.Topics, Topic.mayLoseRecords)-losing, "topic")
	add("delete", "", count(p.Topics, func(t Topic) bool {
		return t.IsDeleted && t.Loss.IsChecked && !t.Loss.IsPossible
	}), 0, "empty topic")

	forEveryone := " access for " + code(access.AnyPrincipal) + " (any principal)"
	switch p.revocationForEveryone() {
	case Revokes:
		parts = append(parts, p.does("revoke")+forEveryone)
	case MayRevoke:
		parts = append(parts, "may revoke"+forEveryone)
	case KeepsAccess:
	}

	revoked, mayBeRevoked := p.revoked()
	add("revoke", "access for", revoked, mayBeRevoked, "principal")
	add("remove", "deletion protection from", count(p.Topics, func(t Topic) bool { return t.LosesProtection }), 0,
		"topic")

	return sentence(enumerate(parts, ", and "))
}

// does returns the form of a verb that has the plan as its subject.
func (p Plan) does(verb string) string {
	if p.isRejected() {
		return "would " + verb
	}
	return verb + "s"
}

// describeChanges only denies a loss of records if every resource was seen, and every change was checked.
func (p Plan) describeChanges() string {
	changes := len(p.Topics) + len(p.Accounts)
	switch {
	case changes == 0 && p.isRejected():
		return ""
	case changes == 0 && p.SeesResources:
		return bold("No change to topics, access or client quotas is planned.")
	case changes == 0:
		return bold("The listed topics keep their settings.")
	}

	text := enumerate(p.changedThings(), " and ")
	if p.isRejected() {
		return sentence(text + " would change")
	}

	plurals := count(p.Accounts, func(a Account) bool { return a.Kind == ACLs })
	text += verb(changes+plurals, " changes", " change")

	keepsRecords := count(p.Topics, Topic.mayLoseRecords)+count(p.Topics, Topic.isLossUnchecked) == 0
	switch {
	case len(p.Topics) == 0 && p.describeHarm() == "":
		return bold(sentence(text))
	case len(p.Topics) > 0 && p.SeesResources && keepsRecords:
		text += ", and no records are deleted"
	}
	return sentence(text)
}

// changedThings counts the rows of each kind. A row whose name is unknown may turn out to be one of the others, and
// Terraform does not plan what refers to a resource with an error.
func (p Plan) changedThings() (things []string) {
	add := func(prefix, noun string, names []string) {
		known := count(names, func(name string) bool { return name != "" })
		switch {
		case len(names) == 0:
		case p.isRejected() && p.SeesResources:
			things = append(things, prefix+"at least "+counted(max(known, 1), noun))
		case len(names) > 1 && known < len(names):
			things = append(things, prefix+"up to "+counted(len(names), noun))
		default:
			things = append(things, prefix+counted(len(names), noun))
		}
	}

	var topics []string
	for _, t := range p.Topics {
		topics = append(topics, t.Name)
	}
	accounts := map[AccountKind][]string{}
	for _, a := range p.Accounts {
		if !a.isEveryone() {
			accounts[a.Kind] = append(accounts[a.Kind], a.Name)
		}
	}

	add("", "topic", topics)
	add("", "user", accounts[User])
	add("", "client quota", accounts[ClientQuota])
	add("the ACLs of ", "principal", accounts[ACLs])
	if slices.ContainsFunc(p.Accounts, Account.isEveryone) {
		things = append(things, "the ACLs of "+code(access.AnyPrincipal))
	}
	return things
}

func describeWarnings(causes []cause) string {
	if !slices.ContainsFunc(causes, func(c cause) bool { return c.Severity != problem.Error }) {
		return ""
	}
	return "See the warnings below."
}

func (p Plan) describeScope() string {
	if p.SeesResources {
		return ""
	}
	return "Only the listed topics are covered: check the plan for deletions and other resources."
}
