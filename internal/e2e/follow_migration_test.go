// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const (
	migrationGuide = "guides/migrating.md"
	onlyMoves      = "0 to add, 0 to change, 0 to destroy"
)

func migrationInstructions() []instruction {
	return []instruction{
		{name: "migrate in two commits", follow: migrateInTwoCommits},
		{name: "migrate a copy of a module", follow: migrateCopyOfModule},
		{name: "move a topic whose type has changed", title: titleExists, follow: moveChangedType("the topic")},
		{name: "move a user whose type has changed", title: titleUserExists, follow: moveChangedType("the credential")},
		{name: "move a quota whose type has changed", title: titleQuotaExists, follow: moveChangedType("the quota")},
		{name: "restore accounts that the old provider has deleted", follow: restoreDeletedAccounts},
		{name: "keep a setting that the migration would remove", follow: keepRemovedSetting},
		{name: "migrate a duplicate ACL", title: titleSameACL, follow: migrateDuplicateACL},
		{name: "migrate a duplicate entry", title: titleSameACL, follow: migrateDuplicateEntry},
		{name: "merge the ACLs of the old provider", follow: mergeOldACLs},
		{name: "merge ACLs after the migration", follow: mergeMigratedACLs},
		{name: "keep the password that the migration would change", follow: keepOldPassword},
		{name: "tier and migrate a topic of the old provider", title: titleTwoOwners, follow: tierAndMigrate},
		{name: "roll back before the apply", follow: rollBackBeforeApply},
		{name: "roll back after later changes", follow: rollBackAfterChanges},
	}
}

// application has one resource of each type that both providers have.
type application struct {
	partitions, retentionDays, rate int
	// readTopic is the one topic that it may read.
	readTopic, password string
}

var (
	atMigration = application{partitions: 1, retentionDays: 30, rate: 1000, readTopic: "revoked", password: "the-first"}
	aMonthLater = application{partitions: 2, retentionDays: 60, rate: 2000, readTopic: "t", password: "the-second"}
)

func (a application) config() string {
	return fmt.Sprintf(`config = { "retention.ms" = %d }`, int64(a.retentionDays)*86_400_000)
}

func (a application) old() string {
	return oldTopic(a.partitions, a.config()) + oldACL("t", `"`+a.readTopic+`"`, "") + oldCredential(a.password) +
		oldQuota(a.rate)
}

func (a application) migrated() string { return topic("t", a.partitions, a.config()) + a.accounts() }

func (a application) accounts() string {
	return tftest.Access("t", "User:app", tftest.ReadTopics(a.readTopic)) +
		tftest.ScramUser("t", "app", "512", fmt.Sprintf("password = %q", a.password)) +
		tftest.UserQuota("t", "app", a.rate, "")
}

func (a application) endsWith(configuration string) ending {
	return ending{
		configuration: configuration, acls: readACLs("app", a.readTopic),
		passwords: map[string]string{"app": a.password}, quotas: []string{producerRate("app", a.rate)},
	}
}

// beginMigration applies a configuration of the old provider, and writes its moved blocks.
func (f *follower) beginMigration(old string) {
	f.T.Helper()
	f.useOldProvider()
	f.ApplyConfig(old)
	writeMovedBlocks(f.Workspace)
}

func (f *follower) deleteFiles(names ...string) {
	f.T.Helper()
	for _, name := range names {
		f.must(os.Remove(filepath.Join(f.Dir, name)))
	}
}

func migrateInTwoCommits(t *testing.T, f *follower) ending {
	f.beginMigration(atMigration.old())
	f.fill("t")
	f.ApplyConfig(atMigration.migrated()).Contains(t, onlyMoves)

	f.readManual(migrationGuide, "the second commit removes the `migration.tf` files", "Remove the old provider too")
	f.deleteFiles("migration.tf", "old.tf", "old_override.tf")
	return atMigration.endsWith(atMigration.migrated())
}

func migrateCopyOfModule(t *testing.T, f *follower) ending {
	module := func(resources string) *tftest.Workspace {
		w := tftest.NewWorkspace(t, resources)
		w.WriteFiles(map[string]string{"old_override.tf": requiresOldProvider})
		return w
	}
	call := func(called *tftest.Workspace) string {
		configuration := fmt.Sprintf("module \"app\" {\n  source = %q\n  count = 1\n}\n",
			must(filepath.Rel(f.Dir, called.Dir)))
		f.Write(configuration)
		f.MustRun(tftest.Success, "get")
		return configuration
	}
	f.useOldProvider()
	f.ApplyConfig(call(module(atMigration.old())))
	f.fill("t")

	f.readManual(migrationGuide, "migrate a copy of the module, and switch the callers to it one by one")
	copied := module(atMigration.old())
	writeMovedBlocks(copied)
	copied.Write(atMigration.migrated())
	switched := call(copied)
	f.Apply(tftest.Success).Contains(t, onlyMoves)
	return atMigration.endsWith(switched)
}

// moveChangedType changes all types without moved blocks. The quota gets another rate, or it would be adopted.
func moveChangedType(object string) func(*testing.T, *follower) ending {
	return func(t *testing.T, f *follower) ending {
		f.useOldProvider()
		f.ApplyConfig(atMigration.old())
		f.fill("t")
		changed := atMigration
		changed.rate++

		output := f.provoke(changed.migrated())
		_, message, _ := strings.Cut(output.Flat(), "Error: "+f.title)
		beforeBlock, _, _ := strings.Cut(message, "import {")
		tftest.Result{Text: beforeBlock}.Contains(t,
			"changed its resource type, add a moved block", "adopt "+object+" in that case, because the old resource")

		f.ApplyConfig(changed.migrated() + movedBlock("kafka_topic.t", topicT) + movedBlock("kafka_acl.t", accessT) +
			movedBlock("kafka_user_scram_credential.t", userT) + movedBlock("kafka_quota.t", quotaT))
		return changed.endsWith(changed.migrated())
	}
}

// The targeted apply makes the old provider delete last, which is the harmful order.
func restoreDeletedAccounts(_ *testing.T, f *follower) ending {
	f.useOldProvider()
	f.ApplyConfig(oldACL("t", `"revoked"`, "") + oldCredential(atMigration.password) + oldQuota(atMigration.rate))
	f.Header = providerBlock(f.fake.Bootstrap(), "adopt_existing = true")
	f.ApplyConfig(atMigration.accounts(), "-target="+accessT, "-target="+userT, "-target="+quotaT)
	f.Apply(tftest.Success)
	f.expectAccounts(ending{})

	f.readManual(migrationGuide, "apply again to restore the ACLs, users and client quotas")
	f.Apply(tftest.Success)
	return atMigration.endsWith(atMigration.accounts())
}

func keepRemovedSetting(t *testing.T, f *follower) ending {
	f.beginMigration(oldTopic(1, atMigration.config()))
	f.fill("t")
	f.ExpectPlan(topic("t", 1, ""), `- "retention.ms"`)

	f.readManual(migrationGuide, "To keep the setting, add it to `config`.")
	f.ApplyConfig(topic("t", 1, atMigration.config())).Contains(t, onlyMoves)
	expectOverrides(t, f.fake, "t", map[string]string{"retention.ms": "2592000000"})
	return ending{configuration: topic("t", 1, atMigration.config())}
}

func migrateDuplicateACL(t *testing.T, f *follower) ending {
	f.beginMigration(oldACL("t", `"a"`, "") + oldACL("u", `"a"`, ""))
	remaining := tftest.Access("t", "User:app", tftest.ReadTopics("a"))
	f.provoke(remaining + tftest.Access("u", "User:app", tftest.ReadTopics("a")))

	f.readManual(migrationGuide, "Delete one of the new blocks, and replace its `moved` block with [a `removed` block]")
	file := filepath.Join(f.Dir, "migration.tf")
	writeText(t, file, strings.Replace(readText(file),
		movedBlock("kafka_acl.u", "kafkastorage_access.u"), removedBlock("kafka_acl.u"), 1))
	f.ApplyConfig(remaining)
	return ending{configuration: remaining, acls: readACLs("app", "a")}
}

func migrateDuplicateEntry(t *testing.T, f *follower) ending {
	const both, one = `for_each = { first = "a", second = "a" }`, `for_each = { second = "a" }`
	migrated := func(entries string) string {
		return tftest.Access("t", "User:app", entries+"\ntopics = { read = [each.value] }")
	}
	f.beginMigration(oldACL("t", "each.value", both))
	f.provoke(migrated(both))

	f.readManual(migrationGuide, "run `terraform state rm` on that entry of the `kafka_acl` instead, and then exclude")
	f.state("rm", `kafka_acl.t["first"]`)
	f.ApplyConfig(migrated(one)).Contains(t, onlyMoves)
	return ending{configuration: migrated(one), acls: readACLs("app", "a")}
}

func mergeOldACLs(t *testing.T, f *follower) ending {
	examples := blocksOf(docs(migrationGuide), "hcl")
	old, merged := examples[0], examples[2]
	f.useOldProvider()
	f.Header += "variable \"name\" { default = \"app\" }\nvariable \"consumes\" { type = list(string) }\n"
	f.Env["TF_VAR_consumes"] = `["kept", "revoked"]`
	f.ApplyConfig(old)

	f.readManual(migrationGuide, "List **every** ACL of the old resources in a new resource for its principal",
		"Remove the unwanted ACLs from the new resources, and apply again.")
	f.ApplyConfig(merged).Contains(t, "0 to destroy")
	if n := f.fake.Requests()["DeleteACLs"]; n > 0 {
		t.Errorf("the merge has sent %d deletions", n)
	}

	f.Env["TF_VAR_consumes"] = `["kept"]`
	f.Apply(tftest.Success)
	return ending{configuration: merged, acls: readACLs("app", "kept")}
}

func mergeMigratedACLs(t *testing.T, f *follower) ending {
	examples := blocksOf(docs(migrationGuide), "hcl")
	const variables = "variable \"name\" { default = \"app\" }\nvariable \"consumes\" { default = [\"a\", \"b\"] }\n"
	f.beginMigration(variables + examples[0])
	f.ApplyConfig(variables+examples[1]).Contains(t, onlyMoves)

	f.readManual(migrationGuide, "once the migration has been applied, the `kafkastorage_access`")
	f.deleteFiles("migration.tf")
	merged := variables + strings.Replace(examples[2], "kafka_acl", "kafkastorage_access", 1)
	f.ApplyConfig(merged).Contains(t, "0 to destroy")
	if n := f.fake.Requests()["DeleteACLs"]; n > 0 {
		t.Errorf("the merge has sent %d deletions", n)
	}
	return ending{configuration: merged, acls: readACLs("app", "a", "b")}
}

func keepOldPassword(t *testing.T, f *follower) ending {
	mistyped := atMigration
	mistyped.password = "another"
	f.beginMigration(atMigration.old())
	f.ExpectPlan(mistyped.migrated(), "~ password", "1 to change")

	f.readManual(migrationGuide, "| changes `password` or", "Use the old resource's value.")
	f.ApplyConfig(atMigration.migrated()).Contains(t, onlyMoves)
	return atMigration.endsWith(atMigration.migrated())
}

// The old provider first changes the topic beside the tiered storage resource.
func tierAndMigrate(t *testing.T, f *follower) ending {
	const ignored = `
  lifecycle {
    ignore_changes = [
      config["remote.storage.enable"], config["local.retention.ms"],
      config["local.retention.bytes"], config["remote.log.copy.disable"],
    ]
  }`
	f.readManual(tieredPage, "add each setting to the topic's `ignore_changes`")
	oldTiers := tiered("kafka_topic.t.name", tieredForAnHour)
	f.useOldProvider()
	f.ApplyConfig(oldTopic(1, atMigration.config()+ignored) + oldTiers)
	f.fill("t")
	f.ApplyConfig(oldTopic(1, aMonthLater.config()+ignored) + oldTiers)

	writeMovedBlocks(f.Workspace)
	f.provoke(topic("t", 1, aMonthLater.config()+ignored) + tiered(reference, tieredForAnHour))
	f.readManual(migrationGuide, "Remove the tiered storage settings from the topic's `ignore_changes`.")
	migrated := topic("t", 1, aMonthLater.config()) + tiered(reference, tieredForAnHour)
	f.ApplyConfig(migrated)
	expectOverrides(t, f.fake, "t",
		map[string]string{enableKey: "true", localKey: "3600000", "retention.ms": "5184000000"})
	return ending{configuration: migrated}
}

func rollBackBeforeApply(t *testing.T, f *follower) ending {
	f.beginMigration(atMigration.old())
	f.fill("t")
	f.ExpectPlan(atMigration.migrated(), onlyMoves)

	f.readManual(migrationGuide, "If you have not applied the migration, revert the configuration.")
	f.deleteFiles("migration.tf")
	return atMigration.endsWith(atMigration.old())
}

func rollBackAfterChanges(t *testing.T, f *follower) ending {
	const harmless = "0 to change, 0 to destroy"
	f.beginMigration(atMigration.old())
	f.fill("t")
	f.ApplyConfig(atMigration.migrated())
	f.ApplyConfig(aMonthLater.migrated())

	f.readManual(migrationGuide,
		"delete the `moved` blocks of the migration",
		"Give the old resources the **current** partitions, settings, ACLs, passwords and quota rates.",
		"Replace each resource of this provider with [a `removed` block that has `destroy = false`]",
		"Add an `import` block for each topic to the root module, with the topic's name as its `id`.",
		"**Apply only if the plan says `"+harmless+"`**")
	f.deleteFiles("migration.tf")
	blocks := importBlock("kafka_topic.t", "t")
	for _, address := range []string{topicT, accessT, userT, quotaT} {
		blocks += removedBlock(address)
	}

	// The check of the last step stops a reader who has restored an outdated topic.
	f.ExpectPlan(oldTopic(atMigration.partitions, aMonthLater.config())+blocks, "1 to destroy")
	f.ExpectPlan(oldTopic(aMonthLater.partitions, atMigration.config())+blocks, "1 to change")

	f.ApplyConfig(aMonthLater.old()+blocks).Contains(t, "1 to import, 3 to add, "+harmless)
	expectOverrides(t, f.fake, "t", map[string]string{"retention.ms": "5184000000"})
	return aMonthLater.endsWith(aMonthLater.old())
}
