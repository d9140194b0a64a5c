// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"fmt"
	"strings"
)

const diskHead = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 232" role="img" aria-label="%[1]s">
<style>
text { font: 13px sans-serif; fill: #768390 }
.disk { fill: none; stroke: #768390; stroke-width: 2 }
.limit { stroke: #e5534b; stroke-width: 3 } .end { text-anchor: end }
</style>
<text x="10" y="18" style="font-size: 15px">%[1]s</text>
`

// diskParts are the parts of a bar. The first three add up to the expected size, and all four to the worst case.
var diskParts = []struct{ label, style string }{
	{"used now", `fill="#768390"`},
	{"existing topics will add", `fill="#2f81f7"`},
	{"this plan adds", `fill="#bf8700"`},
	{"worst case", `fill="#bf8700" opacity="0.35"`},
}

// drawDisks renders one disk for each verdict.
func drawDisks() string {
	const top, height, step, limitPercent = 80, 24, 52, 85
	x := func(percent int) int { return 80 + percent*6 }

	var svg strings.Builder
	fmt.Fprintf(&svg, diskHead,
		"The expected size must stay within the storage limit, and the worst case within the disk")
	for i, part := range diskParts {
		fmt.Fprintf(&svg, `<rect %s x="%d" y="32" width="12" height="12"/><text x="%d" y="43">%s</text>`+"\n",
			part.style, x(0)+i*175, x(0)+i*175+18, part.label)
	}

	for row, disk := range []struct {
		verdict  string
		percents []int
	}{
		{"silent", []int{42, 11, 19, 18}},
		{"warning", []int{42, 11, 27, 30}},
		{"error", []int{42, 11, 39, 6}},
	} {
		y, end := top+row*step, 0
		for i, percent := range disk.percents {
			fmt.Fprintf(&svg, `<rect %s x="%d" y="%d" width="%d" height="%d"/>`+"\n",
				diskParts[i].style, x(end), y, x(percent)-x(0), height)
			end += percent
		}

		fmt.Fprintf(&svg, `<rect class="disk" x="%d" y="%d" width="%d" height="%d"/>`+"\n", x(0), y, x(100)-x(0),
			height)
		fmt.Fprintf(&svg, `<text x="10" y="%d">%s</text>`+"\n", y+17, disk.verdict)
		fmt.Fprintf(&svg, `<text x="%d" y="%d">expected %d%%, worst case %d%%</text>`+"\n",
			x(0), y+height+16, end-disk.percents[3], end)
	}

	fmt.Fprintf(&svg, `<path class="limit" d="M%d %dV%d"/>`+"\n", x(limitPercent), top-20, top+2*step+height+6)
	fmt.Fprintf(&svg, `<text class="end" x="%d" y="%d">limit: %d%%</text>`+"\n", x(limitPercent)-6, top-8,
		limitPercent)
	fmt.Fprintf(&svg, `<text class="end" x="%d" y="%d">full</text>`+"\n", x(100), top-8)
	return svg.String() + "</svg>\n"
}
