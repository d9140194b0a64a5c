// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// The tables are cut off, because a comment on GitHub has at most 65,536 characters.
const (
	shownDisks  = 12
	shownTopics = 50
)

// fillTable shows the budget in bytes, and the fullest disks as percentages of their real size.
func fillTable(o storagelimit.Overview) string {
	var rows []string
	add := func(name string, f storagelimit.Fill, format func(bytes int64) string) {
		limit := "none"
		if o.IsEnforced {
			limit = format(f.Limit)
		}
		rows = append(rows, row(fmt.Sprintf("%s (%s)", name, readable(f.Size)), format(f.Now), format(f.WithoutPlan),
			format(f.WithPlan), format(f.WorstCase), limit, bar(f)))
	}

	if o.Budget != nil {
		add("budget", *o.Budget, readable)
	}
	for _, disk := range o.Disks[:min(shownDisks, len(o.Disks))] {
		name := fmt.Sprintf("broker %d", disk.Broker)
		if disk.Path != "" {
			name += ", " + code(disk.Path)
		}
		add(name, disk, func(bytes int64) string { return percent(bytes, disk.Size) })
	}
	if more := len(o.Disks) - shownDisks; more > 0 {
		rows = append(rows, row(fmt.Sprintf("and %d emptier disks", more)))
	}

	return table("| | now | without this plan | with it | worst case | limit | |\n|---|--:|--:|--:|--:|--:|---|\n",
		rows)
}

// bar draws what is used now, what is expected to be added, and what stays free.
func bar(f storagelimit.Fill) string {
	const width = 20
	cells := func(bytes int64) int { return int(min(2*width, saturating.MulDiv(bytes, 2*width, f.Size))+1) / 2 }

	used, expected := cells(f.Now), cells(max(f.WithPlan, f.Now))
	return code(strings.Repeat("█", used) + strings.Repeat("▒", expected-used) + strings.Repeat("░", width-expected))
}

func (p Plan) topicTable() string {
	var deleted, growing []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(p.Deleted))) {
		deleted = append(deleted, row(code(name), "**is deleted**"))
	}
	for _, topic := range p.Storage.Topics {
		growing = append(growing, row(code(topic.Name), describeGrowth(topic)))
	}
	return table("| topic | change |\n|---|---|\n", append(cutOff(deleted), cutOff(growing)...))
}

func describeGrowth(topic storagelimit.TopicGrowth) string {
	switch {
	case topic.IsUnknown:
		return "adds an unknown amount"
	case topic.IsGuess:
		return fmt.Sprintf("adds %s (a guess: its rate is unknown)", readable(topic.Bytes))
	}
	return "adds " + readable(topic.Bytes)
}

func cutOff(rows []string) []string {
	if more := len(rows) - shownTopics; more > 0 {
		return append(rows[:shownTopics], row(fmt.Sprintf("and %d more", more)))
	}
	return rows
}

func readable(bytes int64) string { return units.Readable(big.NewInt(bytes)) }

// percent rounds to one decimal.
func percent(bytes, size int64) string {
	return big.NewRat(saturating.MulDiv(bytes, 100_000, size), 1000).FloatString(1) + " %"
}
