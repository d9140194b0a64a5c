// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
)

// AccountKind is what a plan manages for an account.
type AccountKind string

// The kinds, as a report names them.
const (
	ACLs        AccountKind = "ACLs"
	User        AccountKind = "SCRAM user"
	ClientQuota AccountKind = "client quota"
)

// Account is what a plan does to the ACLs of a principal, to a user or to a client quota.
type Account struct {
	Kind AccountKind
	// Name is the principal, or the entity of a client quota. It is empty if it is only known after the apply.
	Name  string
	Edits []Edit
}

// Action is what happens to an ACL, a credential or a rate.
type Action string

// The actions, as a report names them.
const (
	Adds      Action = "adds"
	Changes   Action = "changes"
	Removes   Action = "removes"
	MayRemove Action = "may remove"
	Replaces  Action = "removes and adds again"
	Moves     Action = "moves to another resource"
	// SetsPassword also stands for a new number of iterations, which Kafka only accepts with the password.
	SetsPassword Action = "sets the password for"
	IsUnknown    Action = "known after apply"
)

// Revocation is whether an edit takes access away.
type Revocation int

// The revocations. The zero value rules nothing out.
const (
	Revokes Revocation = iota - 1
	MayRevoke
	KeepsAccess
)

// Edit is a change of one ACL, credential or rate. It never contains a secret.
type Edit struct {
	Action     Action
	Object     string
	Revocation Revocation
	// Before and After are the values of a rate, if it has any.
	Before, After string
}

// revocation is the most serious one among the edits.
func (a Account) revocation() Revocation {
	worst := KeepsAccess
	for _, edit := range a.Edits {
		worst = min(worst, edit.Revocation)
	}
	return worst
}

// isEveryone reports whether the account stands for all principals, and therefore cannot be counted as one.
func (a Account) isEveryone() bool { return a.Kind == ACLs && a.Name == access.AnyPrincipal }

// revocationForEveryone is the most serious one among the ACLs for all principals.
func (p Plan) revocationForEveryone() Revocation {
	worst := KeepsAccess
	for _, a := range p.Accounts {
		if a.isEveryone() {
			worst = min(worst, a.revocation())
		}
	}
	return worst
}

// revoked counts the single principals that lose access, and the others that may. A user and its ACLs count once.
func (p Plan) revoked() (certain, possible int) {
	byName := map[string]Revocation{}
	for _, a := range p.Accounts {
		switch revocation := a.revocation(); {
		case revocation == KeepsAccess, a.isEveryone():
		case a.Name == "":
			possible++
		default:
			byName[a.Name] = min(byName[a.Name], revocation)
		}
	}

	certain = count(slices.Collect(maps.Values(byName)), func(r Revocation) bool { return r == Revokes })
	return certain, possible + len(byName) - certain
}

// accountTables puts revocations first.
func (p Plan) accountTables(bytes int) string {
	accounts := slices.SortedFunc(slices.Values(p.Accounts), func(a, b Account) int {
		return cmp.Or(
			cmp.Compare(a.revocation(), b.revocation()), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
	})

	head := row("Principal or client", "Type", "Change") + "|---|---|---|\n"
	return foldedTable(head, accounts, Account.row, countAccounts, bytes)
}

func countAccounts(accounts []Account) string {
	text := counted(len(accounts), "more change") + " of ACLs, users or client quotas"
	if revoking := count(accounts, func(a Account) bool { return a.revocation() != KeepsAccess }); revoking > 0 {
		return fmt.Sprintf("%s, of which %s may revoke access", text, grouped(int64(revoking)))
	}
	return text
}

func (a Account) row(lines int) string {
	edits := slices.SortedFunc(slices.Values(a.Edits), func(a, b Edit) int {
		return cmp.Or(cmp.Compare(a.Revocation, b.Revocation), cmp.Compare(a.Object, b.Object))
	})
	return row(cellName(a.Name), string(a.Kind), cellLines(edits, lines, Edit.describe))
}

func (e Edit) describe() string {
	text := string(e.Action)
	if e.Revocation != KeepsAccess {
		text = bold(text)
	}
	if e.Object != "" {
		text += " " + cellCode(clip(e.Object, 3*cellColumns))
	}
	return join(" ", text, join(" → ", e.Before, e.After))
}
