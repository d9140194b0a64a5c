// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import "sync"

// byTopic holds one value for each topic name. The zero value is empty, and safe for concurrent use.
type byTopic[T any] struct {
	mu     sync.Mutex
	byName map[string]T
}

// of returns a topic's value, which is zero until it is updated.
func (b *byTopic[T]) of(name string) T {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.byName[name]
}

// update changes a topic's value atomically, and returns the result.
func (b *byTopic[T]) update(name string, change func(*T)) T {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.byName == nil {
		b.byName = map[string]T{}
	}

	value := b.byName[name]
	change(&value)
	b.byName[name] = value
	return value
}
