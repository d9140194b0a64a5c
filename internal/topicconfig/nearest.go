// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"strings"
)

// Nearest returns the most likely correction of a misspelled key, or "" if no candidate is close or the best two are
// tied. It ignores case and treats underscores and hyphens as periods.
func Nearest(key string, candidates []string) string {
	folded := fold(key)
	// Allow one typo per five characters, up to three.
	nearest, best, tied := "", min(3, len(folded)/5)+1, false
	for _, candidate := range candidates {
		switch d := editDistance(folded, fold(candidate)); {
		case d < best:
			nearest, best, tied = candidate, d, false
		case d == best:
			tied = true
		}
	}

	if tied {
		return ""
	}
	return nearest
}

func fold(key string) string {
	return strings.NewReplacer("_", ".", "-", ".").Replace(strings.ToLower(strings.TrimSpace(key)))
}

// editDistance is the optimal string alignment distance: the number of insertions, deletions, substitutions and
// adjacent transpositions that turn a into b.
func editDistance(a, b string) int {
	var before, above []int
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}

	for i := 1; i <= len(a); i++ {
		before, above, row = above, row, make([]int, len(b)+1)
		row[0] = i
		for j := 1; j <= len(b); j++ {
			replace := above[j-1]
			if a[i-1] != b[j-1] {
				replace++
			}
			row[j] = min(above[j]+1, row[j-1]+1, replace)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
	}

	return row[len(b)]
}
