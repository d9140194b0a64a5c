// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import "sync"

// records holds one record for each topic name. The zero value is empty, and safe for concurrent use.
type records[Record any] struct {
	mu     sync.Mutex
	byName map[string]Record
}

// of returns a topic's record, which is zero until it is updated.
func (r *records[Record]) of(name string) Record {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.byName[name]
}

// update changes a topic's record atomically, and returns the result.
func (r *records[Record]) update(name string, change func(*Record)) Record {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byName == nil {
		r.byName = map[string]Record{}
	}

	record := r.byName[name]
	change(&record)
	r.byName[name] = record
	return record
}
