// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"maps"
	"slices"
)

// Rules are the restrictions that a hosted service puts on topics. A zero limit is Kafka's own.
type Rules struct {
	NameLength    Limits
	MaxPartitions int64
	// ReplicationFactor is the required one. If the service imposes it, it does not reject another but ignores it.
	ReplicationFactor        int64
	ImposesReplicationFactor bool

	// Allowed are the settings with Kafka's ranges, and Ranges those with the service's. No other setting is allowed.
	Allowed []string
	Ranges  map[string]Limits
	// LeastSuggested narrows a range for suggestions, where some of the service's plans or pages are stricter.
	LeastSuggested map[string]int64
	// OnlyAtCreation are the settings that an existing topic cannot change.
	OnlyAtCreation []string
}

// Keys returns the sorted names of the allowed settings.
func (r Rules) Keys() []string {
	return slices.Sorted(slices.Values(slices.AppendSeq(slices.Clone(r.Allowed), maps.Keys(r.Ranges))))
}

// Allows reports whether a topic may have a setting.
func (r Rules) Allows(key string) bool {
	_, hasRange := r.Ranges[key]
	return hasRange || slices.Contains(r.Allowed, key)
}

// Fit returns the largest value up to n that may be suggested. It returns false if the setting is not allowed or its
// minimum exceeds n.
func (r Rules) Fit(key string, n int64) (int64, bool) {
	if least, has := r.LeastSuggested[key]; !r.Allows(key) || has && n < least {
		return 0, false
	}
	if limits, has := r.Ranges[key]; has {
		return min(n, limits.Max), n >= limits.Min
	}
	return n, true
}

// Check validates the value of an allowed setting against the service's range.
func (r Rules) Check(key, value string) *InvalidError {
	spec, _ := SpecOf(key)
	if limits, has := r.Ranges[key]; has {
		spec.Limits = limits
	}
	return spec.check(value)
}
