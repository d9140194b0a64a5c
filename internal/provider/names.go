// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"fmt"
	"sync"

	"github.com/hashicorp/terraform-plugin-framework/diag"
)

// nameUse knows which topics the calls of this process keep, leave and take. A provider never learns the addresses of
// its resources, so a renamed block looks like one topic that is deleted and another of the same name that is created.
// Terraform may run the two in either order, and the records are lost.
//
// The rule: each resource uses its names once. A name that is used twice is an error, whichever call comes second.
type nameUse struct {
	mu      sync.Mutex
	used    map[string]bool // by a plan call
	read    map[string]bool // by a refresh: Terraform manages the topic
	created map[string]bool // a create has begun
	deleted map[string]bool // a delete has begun
}

func newNameUse() *nameUse {
	return &nameUse{
		used:    map[string]bool{},
		read:    map[string]bool{},
		created: map[string]bool{},
		deleted: map[string]bool{},
	}
}

// note adds a name to one of the sets, and says whether it is in another one.
func (n *nameUse) note(name string, set, other map[string]bool) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	was := other[name]
	set[name] = true
	return was
}

// use notes that a plan call uses a name, and says whether another one does already.
func (n *nameUse) use(name string) (twice bool) { return n.note(name, n.used, n.used) }

// noteRead notes that Terraform has refreshed a resource of that name: it manages it.
func (n *nameUse) noteRead(name string) { n.note(name, n.read, n.read) }

// beginCreate notes that a create begins, and says whether a delete has begun before it.
func (n *nameUse) beginCreate(name string) (deleted bool) { return n.note(name, n.created, n.deleted) }

// beginDelete notes that a delete begins, and says whether a create has begun before it.
func (n *nameUse) beginDelete(name string) (created bool) { return n.note(name, n.deleted, n.created) }

func (n *nameUse) wasRead(name string) bool { return n.has(name, n.read) }

func (n *nameUse) wasCreated(name string) bool { return n.has(name, n.created) }

// refreshes says that Terraform has refreshed a resource in this process.
func (n *nameUse) refreshes() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.read) > 0
}

func (n *nameUse) has(name string, set map[string]bool) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return set[name]
}

// keeps says, with a warning, that a delete has to leave its name alone, because a create of this apply has it.
func (n *nameUse) keeps(name string, diags *diag.Diagnostics) bool {
	if !n.beginDelete(name) {
		return false
	}
	diags.AddWarning("Topic was kept", fmt.Sprintf("%q now belongs to another resource of this apply, so nothing of "+
		"it was deleted.", name))
	return true
}
