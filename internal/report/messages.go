// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

const (
	unfoldedMessages = 3
	// messageBytes is above any message that quotes only names.
	messageBytes, allMessagesBytes = 2000, 7000
)

// cause is the message that stands for all with its title.
type cause struct {
	problem.Problem
	others int
}

// quotedName is the part of a title that differs by topic.
var quotedName = regexp.MustCompile(`"[^"]*"`)

// causes returns the errors, then the warnings about data loss, and then the others.
func (p Plan) causes() []cause {
	position := map[string]int{} // by quoted name
	for i, t := range p.rankedTopics() {
		position[`"`+t.Name+`"`] = i
	}
	kind := func(found problem.Problem) string {
		return fmt.Sprint(found.Severity == problem.Error, quotedName.ReplaceAllString(found.Title, ""))
	}

	// The first of each kind is a full message, about the topic that matters most.
	type ranked struct {
		problem.Problem
		rank []int64
	}
	var all []ranked
	for _, found := range p.Problems {
		all = append(all, ranked{found, []int64{
			flag(found.Severity != problem.Error), flag(!plan.IsAboutLoss(found.Title)),
			flag(strings.Contains(found.Detail, problem.SeeOtherError)),
			int64(position[quotedName.FindString(found.Title+found.Detail)]),
		}})
	}
	slices.SortFunc(all, func(a, b ranked) int {
		return cmp.Or(slices.Compare(a.rank, b.rank), cmp.Compare(a.Title, b.Title), cmp.Compare(a.Detail, b.Detail))
	})
	all = slices.CompactFunc(all, func(a, b ranked) bool { return a.Title == b.Title && a.Detail == b.Detail })

	var causes []cause
	index := map[string]int{}
	for _, found := range all {
		if i, isKnown := index[kind(found.Problem)]; isKnown {
			causes[i].others++
			continue
		}
		index[kind(found.Problem)] = len(causes)
		causes = append(causes, cause{Problem: found.Problem})
	}
	return causes
}

func (c cause) markdown() string {
	label := "Warning"
	if c.Severity == problem.Error {
		label = "Error"
	}

	text := fmt.Sprintf("%s: %s\n%s", label, c.Title, c.Detail)
	shown := block(text)
	for bytes := messageBytes; len(shown) > messageBytes; bytes /= 2 {
		shown = block(clip(text, bytes))
	}
	if c.others > 0 {
		shown += block(fmt.Sprintf("(and %s more like this)", grouped(int64(c.others))))
	}
	return shown
}

func messages(causes []cause) string {
	var texts []string
	for _, c := range causes {
		texts = append(texts, c.markdown()+"\n")
	}
	texts = texts[:fitting(texts, allMessagesBytes)]

	first := min(unfoldedMessages, len(texts))
	join := func(texts []string) string { return strings.TrimSuffix(strings.Join(texts, ""), "\n") }
	if first == len(causes) {
		return join(texts)
	}

	rest := join(texts[first:])
	if omitted := len(causes) - len(texts); omitted > 0 {
		rest = paragraphs(rest, fmt.Sprintf("Not shown: %s.\n", units.Count(int64(omitted), "more message")))
	}
	return paragraphs(join(texts[:first]), folded(units.Count(int64(len(causes)-first), "more message"), rest))
}
