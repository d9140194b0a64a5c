// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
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

// isManaged says that a name is the state's: it was refreshed, as a tainted one is, or this apply has deleted it.
func (n *nameUse) isManaged(name string) bool { return n.wasRead(name) || n.has(name, n.deleted) }

// refreshes says that Terraform has refreshed a resource in this process.
func (n *nameUse) refreshes() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.read) > 0
}

// planned are the names that plan calls have used so far.
func (n *nameUse) planned() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Collect(maps.Keys(n.used))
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

// checkNames refuses a plan in which one resource leaves a name and another takes it. before and after are the names
// that one resource has and gets; "" is none. what is the resource, in words.
func (s *session) checkNames(n *nameUse, what, before, after string) []problem.Problem {
	if after == "" && (n.wasCreated(before) || s.client != nil && !s.client.Exists(before)) {
		return nil // the new resource has the topic already, or it is gone
	}
	if before == after {
		after = ""
	}
	for _, name := range []string{before, after} {
		if name != "" && n.use(name) {
			return s.usedTwice(what, name)
		}
	}
	return nil
}

const howToMove = "\n  moved {\n    from = OLD_ADDRESS\n    to   = NEW_ADDRESS\n  }\n" +
	"If elements of a list moved up, or two resources changed places, use terraform state mv.\n" +
	"To destroy everything: terraform destroy -refresh=false"

// usedTwice is a name that would have two resources.
func (s *session) usedTwice(what, name string) []problem.Problem {
	found := problem.Errorf("name", "Topic is planned at two addresses",
		"One resource could delete the %s %q, which another one keeps.\n"+
			"If its block, module or key was renamed, add a moved block and plan again.", what, name)
	if s.isFirst(found.Title) {
		found.Detail += howToMove
	}
	return []problem.Problem{found}
}

// checkNew refuses to take over a topic that exists and is not this resource's: without adopt_existing, and always
// where the resource leaves another topic for it.
func (s *session) checkNew(before, after string) []problem.Problem {
	if after == "" || after == before || s.client == nil || !s.client.Exists(after) {
		return nil
	}
	if before != "" {
		return s.usedTwice("topic", after)
	}
	if s.settings.AdoptExisting || s.applies() || s.topics.wasRead(after) { // a tainted topic has been read
		return nil
	}
	found := topicExists(after, "")
	if !s.isFirst(found.Title) {
		found.Detail = fmt.Sprintf("%q is in the cluster too. If its block, module or key was renamed, it needs a "+
			"moved block.", after)
	}
	return []problem.Problem{found}
}

// topicExists is the creation of what is there already. more is another way to get there, with its cure.
func topicExists(name, more string) problem.Problem {
	return problem.Errorf("name", "Topic exists already",
		"%q is in the cluster, and not in the state. If\n%s"+
			"  its block, module or key was renamed: add a moved block.\n"+
			"  an apply was interrupted: KAFKASTORAGE_ADOPT_EXISTING=true terraform apply\n"+
			"  it was made elsewhere: import it.\n    import {\n      to = ADDRESS\n      id = %[1]q\n    }\n"+
			"Only destroying? Use terraform destroy -refresh=false, and this topic stays.", name, more)
}
