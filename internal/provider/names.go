// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"fmt"
	"sync/atomic"

	"github.com/hashicorp/terraform-plugin-framework/diag"
)

// nameUse tracks the topic names that this process has planned, refreshed, created and deleted. A provider never learns
// resource addresses, so a renamed block looks like a deletion and a creation of the same topic. Terraform may run them
// in either order, which loses the records.
//
// Each resource therefore registers its names once, and a second registration of a name is an error.
type nameUse struct {
	byTopic[nameRecord]
	// hasCreated is set once any create has begun, so this process is certainly an apply.
	hasCreated atomic.Bool
}

// nameRecord is what has happened to one name.
type nameRecord struct {
	isUsed    bool // by a plan call
	isRead    bool // by a refresh: Terraform manages the topic
	isNew     bool // a resource without a prior state has planned it
	isCreated bool // a create has begun
	isDeleted bool // a delete has begun
}

// use registers a planned name, and reports whether another resource has already done so.
func (n *nameUse) use(name string) (twice bool) {
	n.update(name, func(r *nameRecord) { twice, r.isUsed = r.isUsed, true })
	return twice
}

// withdraw releases the names of a plan that Terraform has discarded.
func (n *nameUse) withdraw(names ...string) {
	for _, name := range names {
		n.update(name, func(r *nameRecord) { r.isUsed = false })
	}
}

// noteRead records that Terraform has refreshed, and therefore manages, a topic.
func (n *nameUse) noteRead(name string) { n.update(name, func(r *nameRecord) { r.isRead = true }) }

// beginCreate records the start of a create, and reports whether a delete started before it.
func (n *nameUse) beginCreate(name string) (deleted bool) {
	n.hasCreated.Store(true)
	return n.update(name, func(r *nameRecord) { r.isCreated = true }).isDeleted
}

// beginDelete records the start of a delete, and reports whether it may continue. If this apply has already created the
// topic for another resource, it adds a warning and returns false.
func (n *nameUse) beginDelete(name string, diags *diag.Diagnostics) bool {
	if record := n.update(name, func(r *nameRecord) { r.isDeleted = true }); !record.isCreated {
		return true
	}

	diags.AddWarning("Topic was kept", fmt.Sprintf("Topic %q now belongs to another resource in this apply, so it "+
		"was not deleted.", name))
	return false
}

func (n *nameUse) wasPlanned(name string) bool { return n.of(name).isUsed }

func (n *nameUse) wasRead(name string) bool { return n.of(name).isRead }

func (n *nameUse) wasCreated(name string) bool { return n.of(name).isCreated }

// noteNew records the plan of a resource that is new or tainted.
func (n *nameUse) noteNew(name string) { n.update(name, func(r *nameRecord) { r.isNew = true }) }

// unplanned returns the names that were refreshed but not planned, if a tainted resource can have given them up.
func (n *nameUse) unplanned() (names []string) {
	n.mu.Lock()
	defer n.mu.Unlock()

	var hasNewName bool
	for name, r := range n.byName {
		hasNewName = hasNewName || r.isNew && !r.isRead
		if r.isRead && !r.isUsed {
			names = append(names, name)
		}
	}
	if !hasNewName {
		return nil
	}
	return names
}
