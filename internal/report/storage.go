// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

const (
	shownFills          = 12
	pathBytes, gapBytes = 72, 400

	fillsHead = "| | Now | Without this plan | Afterwards | Peak | Worst case | Limit |\n" +
		"|---|--:|--:|--:|--:|--:|--:|\n"
)

// storage is the folded part about the budget, the disks, and what the provider cannot see.
func (p Plan) storage() string {
	fills, gaps := p.Storage.Fills, p.Storage.Gaps
	if len(fills)+len(gaps) == 0 {
		return ""
	}

	var rows []string
	for _, fill := range fills[:min(shownFills, len(fills))] {
		rows = append(rows, p.fillRow(fill))
	}

	parts := []string{table(fillsHead, rows)}
	if omitted := len(fills) - len(rows); omitted > 0 {
		parts = append(parts, fmt.Sprintf("Not shown: %d more that have more room.\n", omitted))
	}
	if slices.ContainsFunc(fills, func(fill storagelimit.Fill) bool { return fill.IsScaled }) {
		parts = append(parts, "The limit of the disks is scaled up to `capacity_bytes`.\n")
	}
	if p.Storage.Uncounted > 0 || slices.ContainsFunc(p.Topics, Topic.isUncounted) && len(rows) > 0 {
		parts = append(parts, "These figures omit the topics and the growth that could not be checked.\n")
	}
	for _, gap := range gaps {
		parts = append(parts, block(clip(strings.Join(strings.Fields(gap.What), " "), gapBytes)))
	}
	return folded(p.storageSummary(), paragraphs(parts...))
}

func (p Plan) storageSummary() string {
	var parts []string
	disks := len(p.Storage.Fills)
	if slices.ContainsFunc(p.Storage.Fills, func(fill storagelimit.Fill) bool { return fill.IsBudget }) {
		parts, disks = append(parts, "the budget"), disks-1
	}
	if disks > 0 {
		parts = append(parts, units.Count(int64(disks), "disk"))
	}
	if len(p.Storage.Gaps) > 0 {
		parts = append(parts, "what the provider cannot see")
	}
	return "Storage: " + strings.Join(parts, ", ")
}

func (p Plan) fillRow(fill storagelimit.Fill) string {
	name := unbroken(fmt.Sprint("broker ", fill.Broker))
	if fill.IsBudget {
		name = "budget"
	}
	name += fmt.Sprintf(" (%s)", readable(fill.Size))
	if fill.Path != "" {
		name += "<br>" + cellCode(clip(fill.Path, pathBytes))
	}

	cell := func(bytes int64) string {
		if p.isUnknown(bytes) {
			return "unknown"
		}
		return units.FormatPercent(bytes, fill.Size, 1)
	}

	worst, limit := cell(fill.WorstCase), "none"
	if slices.ContainsFunc(p.Topics, Topic.isStorageUnchecked) {
		worst = "unknown"
		if fill.WorstCase > fill.Size {
			worst = "at least " + cell(fill.WorstCase)
		}
	}
	if p.Storage.IsChecked {
		limit = limitPercent(fill)
	}
	return row(name, cell(fill.Now), cell(fill.Before), cell(fill.After), cell(fill.Peak), worst, limit)
}

// isUnknown reports whether a total is only zero because none of its topics could be counted.
func (p Plan) isUnknown(bytes int64) bool { return bytes == 0 && p.Storage.Uncounted > 0 }

func percent(fill storagelimit.Fill, bytes int64) string {
	return units.FormatPercent(bytes, fill.Size, 0)
}

// limitPercent rounds a scaled limit down, so that a size above it never looks equal to it.
func limitPercent(fill storagelimit.Fill) string {
	if fill.IsScaled {
		return grouped(saturating.MulDiv(fill.Limit, 100, fill.Size)) + "%"
	}
	return percent(fill, fill.Limit)
}
