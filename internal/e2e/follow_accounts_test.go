// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func accountInstructions() []instruction {
	return []instruction{
		{name: "move renamed accounts", title: titleSameACL, follow: moveRenamedAccounts},
		{name: "move swapped accounts", title: titleSameUser, follow: moveSwappedAccounts},
		{name: "forget a resource that only has duplicates", title: titleSameACL, follow: forgetDuplicateAccess},
		{name: "finish a failed rename before the revert", title: titleSameUser, follow: finishFailedRename},
		{name: "import deposed accounts", title: titleSameUser, follow: importDeposedAccounts},
		{name: "merge ACLs, and then revoke", title: "The ACL may be missing briefly", follow: mergeAndRevoke},
		{name: "remove a deny for all others", title: "Deny ACL overrides every allow ACL", follow: removeWildcardDeny},
		{name: "list foreign ACLs", title: "Exclusive access would delete other ACLs", follow: listForeignACLs},
		{name: "import an existing user", title: titleUserExists, follow: importExistingUser},
		{name: "apply the existing rate first", title: titleQuotaExists, follow: applyExistingRate},
		{name: "adopt an existing rate", title: titleQuotaExists, follow: adoptExistingRate},
		{name: "import all rates of a quota", follow: importAllRates},
		// The fake does not reveal whether a principal is a super user. TestRealAccess_LockOut follows the error.
		{name: "keep the own ACL during a destroy", title: titleMayLockOut, follow: keepOwnAccess},
		{name: "forget the entry with the own ACL", title: titleMayLockOut, follow: forgetOwnEntry},
		{name: "grant the own permissions first", title: titleMayLockOut, follow: grantOwnPermissionsFirst},
		{name: "keep the own credential during a destroy", title: titleLockOut, follow: keepOwnCredential},
		{name: "authenticate as another user first", title: titleLockOut, follow: switchUserFirst},
		{name: "rotate the own password", follow: rotateOwnPassword},
	}
}

// readACLs returns the ACLs that allow a user to read topics.
func readACLs(user string, topics ...string) (acls []string) {
	for _, name := range topics {
		acls = append(acls, "User:"+user+" * ALLOW READ TOPIC LITERAL "+name)
	}
	return acls
}

func clusterACL(user, operation string) string {
	return "User:" + user + " * ALLOW " + operation + " CLUSTER LITERAL kafka-cluster"
}

func producerRate(user string, rate int) string {
	return fmt.Sprintf("{user=%s} producer_byte_rate %d", user, rate)
}

// credentialOf returns a credential whose password is that of [kafkatest.Password].
func credentialOf(label, user, more string) string {
	return tftest.ScramUser(label, user, "512", fmt.Sprintf("password = %q\n%s", kafkatest.Password(user), more))
}

func passwordsOf(users ...string) map[string]string {
	passwords := map[string]string{}
	for _, user := range users {
		passwords[user] = kafkatest.Password(user)
	}
	return passwords
}

// accountsOf returns an ACL, a credential and a client quota with one label.
func accountsOf(label, user string) string {
	return tftest.Access(label, "User:"+user, tftest.ReadTopics("t")) + credentialOf(label, user, "") +
		tftest.UserQuota(label, user, 1000, "")
}

// withAccountsOf is the ending of a configuration that has [accountsOf] for each user.
func withAccountsOf(configuration string, users ...string) ending {
	want := ending{configuration: configuration, passwords: passwordsOf(users...)}
	for _, user := range users {
		want.acls = append(want.acls, readACLs(user, "t")...)
		want.quotas = append(want.quotas, producerRate(user, 1000))
	}
	return want
}

var accountKinds = []string{"kafkastorage_access", "kafkastorage_scram_credential", "kafkastorage_client_quota"}

func moveRenamedAccounts(t *testing.T, f *follower) ending {
	f.ApplyConfig(accountsOf("t", "app"))
	renamed := accountsOf("u", "app")

	block, blocks := blockIn(t, f.provoke(renamed), "moved"), ""
	for _, kind := range accountKinds {
		blocks += strings.ReplaceAll(block, topicKind, kind)
	}
	f.ApplyConfig(renamed + blocks)
	return withAccountsOf(renamed, "app")
}

func moveSwappedAccounts(_ *testing.T, f *follower) ending {
	f.ApplyConfig(accountsOf("t", "one") + accountsOf("u", "two"))
	swapped := accountsOf("t", "two") + accountsOf("u", "one")

	f.provoke(swapped, "If resources were swapped, use terraform state mv.")
	for _, kind := range accountKinds {
		f.swap(kind+".t", kind+".u")
	}
	return withAccountsOf(swapped, "one", "two")
}

// The plan cannot see the duplicate, so the apply creates the first resource and rejects the second.
func forgetDuplicateAccess(t *testing.T, f *follower) ending {
	const principal = "User:${terraform_data.user.output}"
	user := unknownUntilApply("user", `"app"`)
	f.Write(user + tftest.Access("t", principal, tftest.ReadTopics("a")) +
		tftest.Access("u", principal, tftest.ReadTopics("a", "b")+"depends_on = ["+accessT+"]"))
	f.Apply(tftest.Failure).Contains(t, "Keep each in only one resource.")
	remaining := user + tftest.Access("u", principal, tftest.ReadTopics("a", "b"))

	f.provoke(remaining, "If you have removed a resource, and other resources list all of its ACLs, "+
		"run terraform state rm ADDRESS for the removed one.")
	f.state("rm", accessT)
	f.Apply(tftest.Success)
	return ending{configuration: remaining, acls: readACLs("app", "a", "b")}
}

const seeDeposedObjects = `If a replacement has failed, see "Deposed objects" in the Troubleshooting guide`

// Only Terraform 1.8 and OpenTofu leave an object deposed without a successor, so the case edits the state as they do.
func importDeposedAccounts(t *testing.T, f *follower) ending {
	accounts := accountsOf("t", "app")
	f.ApplyConfig(accounts)
	state := filepath.Join(f.Dir, "terraform.tfstate")
	writeText(t, state,
		strings.ReplaceAll(readText(state), `"schema_version"`, `"deposed": "00000001", "schema_version"`))

	f.provoke(accounts, seeDeposedObjects)
	f.readManual("guides/troubleshooting.md", "run `terraform state rm ADDRESS`, and import the resource again")
	var imports string
	for i, id := range []string{"User:app", "app|SCRAM-SHA-512", "app|user"} {
		f.readManual("guides/troubleshooting.md", "`"+strings.ReplaceAll(id, "|", `\|`)+"`")
		f.state("rm", accountKinds[i]+".t")
		imports += importBlock(accountKinds[i]+".t", id)
	}

	f.ApplyConfig(accounts + imports)
	return withAccountsOf(accounts, "app")
}

// The replacement creates the new user and quota, and fails to delete the old ones, which become deposed.
func finishFailedRename(t *testing.T, f *follower) ending {
	named := func(user string) string {
		return credentialOf("t", user, createFirst) + tftest.UserQuota("t", user, 1000, createFirst)
	}
	f.ApplyConfig(named("old"))
	for _, request := range []string{"AlterUserSCRAMCredentials", "AlterClientQuotas"} {
		f.fake.Fail(t, kafkatest.Fault{Request: request, Code: "UNKNOWN_SERVER_ERROR", Writes: true, Skip: 1, Times: 1})
	}
	f.Write(named("new"))
	f.Apply(tftest.Failure, "-replace="+userT, "-replace="+quotaT)

	f.provoke(named("old"), seeDeposedObjects)
	f.readManual("guides/troubleshooting.md", "## Deposed objects", "If the plan reverts a new name whose apply has "+
		"failed, first apply the new name again, which deletes the old one. Then revert it.")
	f.MustRun(tftest.Success, "show", "-no-color").Contains(t, "deposed")
	f.ApplyConfig(named("new"))
	f.ApplyConfig(named("old"))
	return ending{
		configuration: named("old"), passwords: passwordsOf("old"), quotas: []string{producerRate("old", 1000)},
	}
}

// The revoked entry belongs to a principal that the warning does not name.
func mergeAndRevoke(t *testing.T, f *follower) ending {
	const kept = `["app", "b"], ["app", "c"]`
	byPosition := func(entries string) string {
		return tftest.Access("t", "User:${each.value[0]}",
			"for_each = { for i, entry in ["+entries+"] : i => entry }\ntopics = { read = [each.value[1]] }")
	}
	f.ApplyConfig(byPosition(`["revoked", "a"], ` + kept))

	f.provoke(byPosition(kept),
		"first list every ACL of the old resources in one new resource for each principal",
		"Include the ACLs and principals that you want to revoke.",
		"Replace the old resources with a removed block that has destroy = false, and apply.",
		"remove the unwanted ACLs in a second apply")
	merged := tftest.Access("app", "User:app", tftest.ReadTopics("b", "c"))
	f.ApplyConfig(merged + tftest.Access("revoked", "User:revoked", tftest.ReadTopics("a")) + removedBlock(accessT))
	if n := f.fake.Requests()["DeleteACLs"]; n > 0 {
		t.Errorf("the merge has sent %d deletions", n)
	}

	f.ApplyConfig(merged)
	return ending{configuration: merged, acls: readACLs("app", "b", "c")}
}

// A deny that has been applied is no longer new, so it causes no warning.
func removeWildcardDeny(t *testing.T, f *follower) ending {
	allowed := tftest.Access("t", "User:app", tftest.ReadTopics("t"))
	denied := allowed + tftest.Access("others", "User:*", tftest.ReadTopics("t")+`permission = "deny"`)
	f.ApplyConfig(allowed)
	report := reportTo(f.Workspace)

	f.provoke(denied, "allow only those principals, and then remove these deny ACLs")
	report.take().Contains(t, "Revokes access for `User:*`")
	f.Converge(denied)
	f.ApplyConfig(allowed).Omits(t, "Warning")
	return ending{configuration: allowed, acls: readACLs("app", "t")}
}

func listForeignACLs(t *testing.T, f *follower) ending {
	exclusive := func(topics ...string) string {
		return tftest.Access("t", "User:app", tftest.ReadTopics(topics...)+"exclusive = true")
	}
	f.must(f.auditor.Client().GrantRead(t.Context(), "User:app", "foreign"))

	f.provoke(exclusive("own"), "Add these ACLs to the resource", "read topics foreign")
	f.ApplyConfig(exclusive("own", "foreign"))
	return ending{configuration: exclusive("own", "foreign"), acls: readACLs("app", "own", "foreign")}
}

func importExistingUser(t *testing.T, f *follower) ending {
	credential := credentialOf("t", "app", "")
	f.must(f.auditor.Client().SetPassword(t.Context(), "app", kafkatest.Password("app")))

	block := blockIn(t, f.provoke(credential, "Otherwise, import the credential"), "import")
	f.ApplyConfig(credential + strings.Replace(block, topicT, userT, 1))
	return ending{configuration: credential, passwords: passwordsOf("app")}
}

// setTwoRates gives the user app two rates outside Terraform. It returns the ending of a configuration that changes
// the producer's rate from 1000 to 2000, and has the additional arguments in more.
func (f *follower) setTwoRates(more string) ending {
	f.T.Helper()
	f.must(f.auditor.Client().SetRate(f.T.Context(), "app", "producer_byte_rate", 1000))
	f.must(f.auditor.Client().SetRate(f.T.Context(), "app", "consumer_byte_rate", 500))

	return ending{
		configuration: tftest.UserQuota("t", "app", 2000, more),
		quotas:        []string{producerRate("app", 2000), "{user=app} consumer_byte_rate 500"},
	}
}

func applyExistingRate(t *testing.T, f *follower) ending {
	want := f.setTwoRates("")

	f.provoke(want.configuration, "is 1000 in the cluster",
		"apply the cluster's value first, and your own value afterwards").Omits(t, "import")
	f.ApplyConfig(tftest.UserQuota("t", "app", 1000, ""))
	f.ApplyConfig(want.configuration)
	return want
}

func adoptExistingRate(_ *testing.T, f *follower) ending {
	want := f.setTwoRates("")

	f.provoke(want.configuration, "set adopt_existing = true in the provider block")
	f.Header = providerBlock(f.fake.Bootstrap(), "adopt_existing = true")
	f.ApplyConfig(want.configuration)
	return want
}

func importAllRates(_ *testing.T, f *follower) ending {
	want := f.setTwoRates("consumer_byte_rate = 500")

	f.readManual("resources/client_quota.md", "To manage them all, list them in the resource and import the quota")
	f.ApplyConfig(want.configuration + importBlock(quotaT, "app|user"))
	return want
}

// becomeAdministrator applies a configuration that allows the user tf to manage ACLs, and authenticates as that user.
func (f *follower) becomeAdministrator(configuration string) {
	f.T.Helper()
	f.must(f.auditor.Client().SetPassword(f.T.Context(), "tf", kafkatest.Password("tf")))
	f.ApplyConfig(configuration)
	f.authenticateAs("tf", kafkatest.Password("tf"))
}

const sameStepsAsForATopic = "without deleting it, follow [the same steps as for a topic]"

func keepOwnAccess(_ *testing.T, f *follower) ending {
	other := tftest.Access("other", "User:app", tftest.ReadTopics("revoked"))
	f.becomeAdministrator(other + tftest.Access("t", "User:tf", `cluster = ["alter"]`))

	f.readMessage(f.Plan(tftest.Changes, "-destroy"), applyRemovedBlock)
	f.readManual("guides/access.md", sameStepsAsForATopic)
	f.readManual("resources/topic.md", "with a `removed` block, and run `terraform apply`")
	f.ApplyConfig(other + removedBlock(accessT))
	f.Destroy(tftest.Success)
	return ending{acls: []string{clusterACL("tf", "ALTER")}, passwords: passwordsOf("tf")}
}

func forgetOwnEntry(_ *testing.T, f *follower) ending {
	administrators := func(users string) string {
		return tftest.Access("t", "User:${each.key}", "for_each = toset("+users+")\n"+`cluster = ["alter"]`)
	}
	f.becomeAdministrator(administrators(`["tf", "kept", "revoked"]`))

	f.provoke(administrators(`["kept"]`), forgetOneEntry)
	f.readManual("guides/access.md", sameStepsAsForATopic)
	f.readManual("resources/topic.md",
		"run `terraform state rm ADDRESS` instead, and exclude the entry from that resource")
	f.state("rm", accessT+`["tf"]`)
	f.Apply(tftest.Success)
	return ending{
		configuration: administrators(`["kept"]`), passwords: passwordsOf("tf"),
		acls: []string{clusterACL("tf", "ALTER"), clusterACL("kept", "ALTER")},
	}
}

func grantOwnPermissionsFirst(_ *testing.T, f *follower) ending {
	const operations = `cluster = ["alter", "describe_configs"]`
	everyone, own := tftest.Access("t", "User:*", `cluster = ["alter"]`), tftest.Access("own", "User:tf", operations)
	f.becomeAdministrator(everyone)

	f.provoke("", `Grant these permissions first, in a separate apply: principal = "User:tf" `+operations)
	f.ApplyConfig(everyone + own)
	f.ApplyConfig(own)
	return ending{
		configuration: own, passwords: passwordsOf("tf"),
		acls: []string{clusterACL("tf", "ALTER"), clusterACL("tf", "DESCRIBE_CONFIGS")},
	}
}

// manageOwnCredential applies a credential for the user tf, and authenticates as that user. The returned ACL allows the
// user to manage credentials, and is not in the state.
func (f *follower) manageOwnCredential(configuration string) (acls []string) {
	f.T.Helper()
	f.ApplyConfig(configuration + tftest.Access("t", "User:tf", `cluster = ["all"]`))
	f.state("rm", accessT)
	f.Write(configuration)
	f.authenticateAs("tf", kafkatest.Password("tf"))
	return []string{clusterACL("tf", "ALL")}
}

func keepOwnCredential(_ *testing.T, f *follower) ending {
	other := credentialOf("other", "revoked", "")
	acls := f.manageOwnCredential(other + credentialOf("t", "tf", ""))

	f.readMessage(f.Destroy(tftest.Failure), applyRemovedBlock)
	f.ApplyConfig(other + removedBlock(userT))
	f.Destroy(tftest.Success)
	return ending{acls: acls, passwords: passwordsOf("tf")}
}

func switchUserFirst(_ *testing.T, f *follower) ending {
	acls := f.manageOwnCredential(credentialOf("t", "tf", ""))

	f.provoke("", "Configure the provider with another user first.")
	f.authenticateAs(kafkatest.UserRoot, kafkatest.Password(kafkatest.UserRoot))
	f.Apply(tftest.Success)
	return ending{acls: acls}
}

func rotateOwnPassword(t *testing.T, f *follower) ending {
	tftest.SkipBelow(t, "1.11.0")
	const address = "kafkastorage_scram_credential.terraform"
	f.must(f.auditor.Client().SetPassword(t.Context(), "terraform", "the-old-one"))
	f.ApplyConfig(tftest.Access("t", "User:terraform", `cluster = ["alter"]`))
	f.state("rm", accessT)

	f.Header = ""
	f.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"], f.Env["KAFKASTORAGE_TLS_ENABLED"] = f.fake.Bootstrap(), "false"
	example := readText(root + "examples/resources/kafkastorage_scram_credential/resource_own_login.tf")
	f.Env["TF_VAR_terraform_password"], f.Env["TF_VAR_new_terraform_password"] = "the-old-one", "the-old-one"
	f.ApplyConfig(example + importBlock(address, "terraform|SCRAM-SHA-512"))

	f.readManual("resources/scram_credential.md", "Change the resource's password and version, and apply. "+
		"Then give the provider the new password before the next plan.")
	rotated := strings.Replace(example, `password_wo_version = "`, `password_wo_version = "after `, 1)
	f.Env["TF_VAR_new_terraform_password"] = "the-new-one"
	f.ApplyConfig(rotated)
	f.Env["TF_VAR_terraform_password"] = "the-new-one"
	return ending{
		configuration: rotated, acls: []string{clusterACL("terraform", "ALTER")},
		passwords: map[string]string{"terraform": "the-new-one"},
	}
}
