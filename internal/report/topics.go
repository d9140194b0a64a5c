// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"cmp"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Topic is what a plan does to one topic.
type Topic struct {
	// Name is empty if it is only known after the apply.
	Name string
	// A topic that is replaced is both new and deleted.
	IsNew, IsDeleted bool
	// IsDeferred is set if it has values that are only known after the apply, so that its storage is not checked.
	IsDeferred bool
	// Before and After have the attributes and settings that change. One that is not known yet is missing in After.
	Before, After topicconfig.Settings
	Loss          plan.LossAmount
}

const (
	// unfoldedTopics are shown at once. One or two more are not worth a fold.
	unfoldedTopics = 8
	shownEdits     = 3

	topicsHead = "| topic | change | storage |\n|---|---|--:|\n"
)

// rankedTopics puts losses first, then growth of unknown size, and then the largest growth.
func (p Plan) rankedTopics() []Topic {
	rank := func(t Topic) []int64 {
		growth := p.Storage.Topics[t.Name]
		isUnknown := t.IsDeferred || growth.Certainty == storagelimit.OpenEnded
		return []int64{
			flag(t.Loss.IsPossible), t.Loss.Bytes, t.Loss.Records, flag(t.IsDeleted), flag(isUnknown), growth.Bytes,
		}
	}
	return slices.SortedFunc(slices.Values(p.Topics), func(a, b Topic) int {
		return cmp.Or(slices.Compare(rank(b), rank(a)), cmp.Compare(a.Name, b.Name))
	})
}

func flag(isSet bool) int64 {
	if isSet {
		return 1
	}
	return 0
}

// topicTables has a row for each topic that fits into some bytes, and counts the others.
func (p Plan) topicTables(topics []Topic, bytes int) string {
	const frame = 400 // for the heads, the fold and the count

	var rows []string
	for _, t := range topics[:min(len(topics), bytes/len(row("", "", "")))] {
		rows = append(rows, row(t.describeName(), t.describeChange(), p.describeCost(t)))
	}
	rows = rows[:fitting(rows, bytes-frame)]

	if len(rows) == len(topics) && len(rows) <= unfoldedTopics+2 {
		return table(topicsHead, rows)
	}

	first := min(unfoldedTopics, len(rows))
	rest := table(topicsHead, rows[first:])
	if omitted := topics[len(rows):]; len(omitted) > 0 {
		rest = paragraphs(rest, fmt.Sprintf("Not shown: %s.\n", countTopics(omitted)))
	}
	return paragraphs(table(topicsHead, rows[:first]), folded(countTopics(topics[first:]), rest))
}

func countTopics(topics []Topic) string {
	text := units.Count(int64(len(topics)), "more topic")
	losing := slices.IndexFunc(topics, func(t Topic) bool { return !t.Loss.IsPossible })
	if losing < 0 {
		losing = len(topics)
	}

	if losing == 0 {
		return text
	}
	return fmt.Sprintf("%s, of which %s may lose records", text, grouped(int64(losing)))
}

func (t Topic) describeName() string {
	if t.Name == "" {
		return "(known after apply)"
	}
	return cellCode(clip(t.Name, topicconfig.MaxNameLength))
}

func (t Topic) describeChange() string {
	switch {
	case t.IsNew && t.IsDeleted:
		return "replaced"
	case t.IsDeleted:
		return "deleted"
	case t.IsNew:
		return "new"
	case len(t.Before) == 0 && t.IsDeferred:
		return "known after apply"
	case len(t.Before) == 0:
		return "only in Terraform's state"
	}

	// What can delete records must not be among the settings that are omitted.
	keys := slices.SortedFunc(maps.Keys(t.Before), func(a, b string) int {
		mayLose := func(key string) int64 { return flag(slices.Contains(plan.LossSettings(), key)) }
		return cmp.Or(cmp.Compare(mayLose(b), mayLose(a)), cmp.Compare(a, b))
	})

	var edits []string
	for _, key := range keys[:min(shownEdits, len(keys))] {
		edits = append(edits, fmt.Sprintf("%s %s → %s",
			cellCode(clip(key, 2*cellColumns)), describeValue(t.Before, key), describeValue(t.After, key)))
	}
	if more := len(keys) - shownEdits; more > 0 {
		edits = append(edits, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(edits, "<br>")
}

func describeValue(settings topicconfig.Settings, key string) string {
	value, isKnown := settings[key]
	n, err := settings.Integer(key)

	switch words := settings.Readable(key); {
	case !isKnown:
		return "unknown"
	case value == "":
		return "none"
	case strings.ContainsAny(words, "0123456789"):
		return unbroken(words)
	case words != "":
		return words
	case err == nil:
		return grouped(n)
	}
	return code(clip(value, cellColumns/2))
}

func (p Plan) describeCost(t Topic) string {
	loss, growth := t.describeLoss(), p.describeGrowth(t)
	switch {
	case loss != "" && growth != "":
		return "**" + loss + "**<br>" + growth
	case loss != "":
		return "**" + loss + "**"
	case t.IsDeleted && !t.IsNew:
		return "is empty"
	}
	return cmp.Or(growth, "no growth")
}

func (t Topic) describeLoss() string {
	deletes := "deletes up to "
	if t.IsDeleted {
		deletes = "deletes "
	}

	switch {
	case t.Loss.Bytes > 0:
		return deletes + readable(t.Loss.Bytes)
	case t.Loss.Records > 0:
		return deletes + unbroken(units.Count(t.Loss.Records, "record"))
	case t.Loss.IsPossible:
		return "may delete records"
	}
	return ""
}

// describeGrowth returns "" if the topic does not grow.
func (p Plan) describeGrowth(t Topic) string {
	switch growth := p.Storage.Topics[t.Name]; {
	case p.isUnchecked(t):
		return "not checked"
	case growth.Certainty == storagelimit.OpenEnded:
		return "unknown: no rate and no size limit"
	case growth.Certainty == storagelimit.NotCounted:
		return "not counted"
	case growth.Certainty == storagelimit.Guessed:
		return "+" + readable(growth.Bytes) + " (a guess)"
	case growth.Bytes > 0:
		return "+" + readable(growth.Bytes)
	}
	return ""
}

// isUnchecked reports whether a topic's settings have not reached the ledger, as when an error came first.
func (p Plan) isUnchecked(t Topic) bool {
	_, isBooked := p.Storage.Topics[t.Name]
	_, changesRate := t.Before[topicconfig.Throughput]
	changesKafka := t.IsNew || int64(len(t.Before)) > flag(changesRate)
	return t.IsDeferred || changesKafka && !isBooked
}

func readable(bytes int64) string { return unbroken(units.Readable(big.NewInt(bytes))) }

func grouped(n int64) string { return units.Grouped(big.NewInt(n)) }
