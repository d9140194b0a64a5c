// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"fmt"
	"strings"
)

// groupBy collects the items that have the same key. The groups are in the order of their first items.
func groupBy[T any, K comparable](items []T, keyOf func(T) K) (groups [][]T) {
	positions := map[K]int{}
	for _, item := range items {
		key := keyOf(item)
		if _, isKnown := positions[key]; !isKnown {
			positions[key], groups = len(groups), append(groups, nil)
		}
		groups[positions[key]] = append(groups[positions[key]], item)
	}
	return groups
}

func andMore(count int) string {
	if count == 0 {
		return ""
	}
	return fmt.Sprintf(" (and %d more)", count)
}

// nameBrokers returns "broker 1" or "brokers 1, 2 and 3".
func nameBrokers(ids []int64) string {
	if len(ids) == 1 {
		return fmt.Sprint("broker ", ids[0])
	}

	var numbers []string
	for _, id := range ids {
		numbers = append(numbers, fmt.Sprint(id))
	}
	return "brokers " + enumerate(numbers)
}

// mostListed is how many items a list has before it only counts the rest.
const mostListed = 6

// enumerate joins the first few items with commas and "and".
func enumerate(items []string) string {
	if more := len(items) - mostListed + 1; more > 1 {
		items = append(items[:mostListed-1:mostListed-1], fmt.Sprint(more, " more"))
	}

	last := len(items) - 1
	if last == 0 {
		return items[0]
	}
	return strings.Join(items[:last], ", ") + " and " + items[last]
}
