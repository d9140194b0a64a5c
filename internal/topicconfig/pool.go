// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"hash/maphash"
	"maps"
)

// Pool shares equal maps of settings. Most topics of a large cluster have one of a few configurations, and separate
// copies of them would be half of the provider's memory. It is not safe for concurrent use.
type Pool[V comparable] map[uint64]map[string]V

var poolSeed = maphash.MakeSeed()

// Share returns a map that equals the given one. Neither may be modified afterwards.
func (p Pool[V]) Share(settings map[string]V) map[string]V {
	type entry struct {
		key   string
		value V
	}

	var hash uint64
	for key, value := range settings {
		hash += maphash.Comparable(poolSeed, entry{key, value})
	}

	if shared, found := p[hash]; found && maps.Equal(shared, settings) {
		return shared
	}
	p[hash] = settings
	return settings
}
