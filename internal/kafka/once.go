// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import "sync"

// once caches a value that is read once per process; concurrent callers share the read. Errors are cached too, so that
// an unreachable cluster costs one timeout instead of one per topic. Only a cancellation is not cached.
type once[T any] struct {
	mu    sync.Mutex
	taken bool
	value T
	err   error
}

func (o *once[T]) get(read func() (T, error)) (T, error) {
	o.mu.Lock()
	defer o.mu.Unlock()

	if !o.taken {
		value, err := read()
		if err != nil && isCancelled(err) {
			return value, err
		}
		o.value, o.err, o.taken = value, err, true
	}

	return o.value, o.err
}
