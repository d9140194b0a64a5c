// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

const (
	shownFills          = 12
	pathBytes, gapBytes = 72, 400

	fillsHead = "| | now | without this plan | with it | worst case | limit |\n|---|--:|--:|--:|--:|--:|\n"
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

	percent, worst, limit := percentFormat(fill, 1), "unknown", "none"
	if !fill.IsOpenEnded {
		worst = percent(fill.WorstCase)
	}
	if p.Storage.IsEnforced {
		limit = percent(fill.Limit)
	}
	return row(name, percent(fill.Now), percent(fill.WithoutPlan), percent(fill.WithPlan), worst, limit)
}

// percentFormat returns a function that formats bytes as a percentage of a fill's size. It adds decimals, up to three,
// until the size with the plan differs from that without it, and from the limit.
func percentFormat(fill storagelimit.Fill, decimals int) func(bytes int64) string {
	const mostDecimals = 3
	format := func(bytes int64) string {
		share := big.NewRat(bytes, max(fill.Size, 1))
		return share.Mul(share, big.NewRat(100, 1)).FloatString(decimals) + unbroken(" %")
	}

	looksEqual := func(other int64) bool { return other != fill.WithPlan && format(other) == format(fill.WithPlan) }
	for decimals < mostDecimals && (looksEqual(fill.WithoutPlan) || looksEqual(fill.Limit)) {
		decimals++
	}
	return format
}
