// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package report renders the outcome of a plan in Markdown, for the people who review it. The report file and the
// data source's report attribute both come from [Plan.Markdown].
package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// Plan is what a report shows.
type Plan struct {
	// Server and TopicPrefix tell the reports of several providers apart. Without a server, there is no heading.
	Server, TopicPrefix string
	// Storage is the zero value if the plan did not need the ledger.
	Storage storagelimit.Overview
	// Deleted are the names of the topics that the plan deletes, also to create them again.
	Deleted  []string
	Problems []problem.Problem
}

// Markdown returns the report. It begins with the verdict, and ends with a newline.
func (p Plan) Markdown() string {
	parts := []string{
		p.heading(), "**" + p.verdict() + "**\n", fillTable(p.Storage), p.notes(), p.topicTable(), p.messages(),
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "\n")
}

func (p Plan) heading() string {
	switch {
	case p.Server == "":
		return ""
	case p.TopicPrefix == "":
		return fmt.Sprintf("### Kafka at %s\n", code(p.Server))
	}
	return fmt.Sprintf("### Topics %s of Kafka at %s\n", code(p.TopicPrefix+"*"), code(p.Server))
}

func (p Plan) verdict() string {
	isRejected, fits := problem.HasError(p.Problems), p.Storage.IsEnforced && !p.Storage.IsExceeded
	switch {
	case isRejected && p.Storage.IsEnforced && !fits:
		return "This plan does not fit."
	case isRejected:
		return "This plan is rejected."
	case len(p.Problems) > 0 && fits:
		return "This plan fits, with a warning."
	case len(p.Problems) > 0:
		return "This plan passes, with a warning."
	case fits:
		return "This plan fits."
	}
	return "This plan passes."
}

// messages lists the errors and then the warnings, each once and in a stable order.
func (p Plan) messages() string {
	problems := slices.Clone(p.Problems)
	slices.SortFunc(problems, func(a, b problem.Problem) int {
		// The full message of a cause is longer than its repetitions.
		return cmp.Or(cmp.Compare(a.Severity, b.Severity), cmp.Compare(a.Title, b.Title),
			cmp.Compare(len(b.Detail), len(a.Detail)), cmp.Compare(a.Detail, b.Detail))
	})

	var messages []string
	for _, found := range problems {
		label := "Warning"
		if found.Severity == problem.Error {
			label = "Error"
		}
		messages = append(messages, block(fmt.Sprintf("%s: %s\n%s", label, found.Title, found.Detail)))
	}
	return strings.Join(slices.Compact(messages), "\n")
}

func (p Plan) notes() string {
	var notes strings.Builder
	if slices.ContainsFunc(p.Storage.Disks, func(disk storagelimit.Fill) bool { return disk.IsScaled }) {
		notes.WriteString("The limit of the disks is scaled up to `capacity_bytes`.\n")
	}
	for _, gap := range p.Storage.Gaps {
		notes.WriteString(code(gap.What) + "\n")
	}
	return notes.String()
}
