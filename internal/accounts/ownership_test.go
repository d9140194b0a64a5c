// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// accountsFixture is a fake cluster that requires authentication, with a workspace and an auditor for it.
type accountsFixture struct {
	*tftest.Workspace
	fake    *kafkatest.Fake
	auditor *kafkatest.Auditor
}

func newAccountsFixture(t *testing.T) accountsFixture {
	t.Helper()
	password := kafkatest.Password(kafkatest.UserRoot)
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Users: map[string]string{kafkatest.UserRoot: password}})
	sasl := fmt.Sprintf("sasl {\n mechanism = \"plain\"\n username = %q\n password = %q\n}",
		kafkatest.UserRoot, password)

	return accountsFixture{
		Workspace: tftest.WithProvider(t, providerBlock(fake.Bootstrap(), sasl)),
		fake:      fake,
		auditor:   kafkatest.NewSASLAuditor(t, fake.Bootstrap()),
	}
}

// accountsConfig is a configuration together with the cluster that it describes.
type accountsConfig struct {
	hcl          string
	acls, quotas []string
	passwords    map[string]string
}

// expect asserts that the cluster has exactly the objects of the configuration.
func (f accountsFixture) expect(want accountsConfig) {
	f.T.Helper()
	credentials := []string{kafkatest.UserRoot + " SCRAM-SHA-512 4096"}
	for name, password := range want.passwords {
		credentials = append(credentials, name+" SCRAM-SHA-512 4096")
		if !f.auditor.Authenticates(name, password) {
			f.T.Fatalf("%s cannot authenticate with the configured password", name)
		}
	}

	kafkatest.ExpectObjects(f.T, f.auditor.ACLs(), want.acls...)
	kafkatest.ExpectObjects(f.T, f.auditor.Quotas(), want.quotas...)
	kafkatest.ExpectObjects(f.T, f.auditor.Credentials(), credentials...)
}

func (f accountsFixture) applyAndExpect(config accountsConfig, flags ...string) {
	f.T.Helper()
	f.ApplyConfig(config.hcl, flags...)
	f.expect(config)
}

// account has one resource of each type, whose values depend on the revision. extra goes into each block.
func account(name string, revision int, extra string) accountsConfig {
	value := fmt.Sprint("v", revision)
	acl := "User:" + name + " * ALLOW READ TOPIC LITERAL "
	return accountsConfig{
		hcl: tftest.Access("a", "User:"+name, tftest.ReadTopics("kept", value)+extra) +
			tftest.ScramUser("a", name, "512", fmt.Sprintf("password = %q\n%s", value, extra)) +
			tftest.UserQuota("a", name, revision, extra),
		acls:      []string{acl + "kept", acl + value},
		quotas:    []string{fmt.Sprintf("{user=%s} producer_byte_rate %d", name, revision)},
		passwords: map[string]string{name: value},
	}
}

var replaceAccount = []string{
	"-replace=kafkastorage_access.a", "-replace=" + userA, "-replace=kafkastorage_client_quota.a",
}

func TestAccounts_Lifecycle(t *testing.T) {
	t.Parallel()
	f := newAccountsFixture(t)
	f.applyAndExpect(account("old", 1, ""))
	f.applyAndExpect(account("app", 2, ""))
	f.applyAndExpect(account("app", 3, ""), replaceAccount...)
	f.applyAndExpect(account("app", 4, createFirst), replaceAccount...)

	for _, flag := range replaceAccount {
		f.Taint(strings.TrimPrefix(flag, "-replace="))
	}
	f.applyAndExpect(account("app", 5, createFirst))
	f.Plan(tftest.NoChanges).Omits(t, "Warning")
	if markers := must(filepath.Glob(filepath.Join(f.Dir, ".terraform", "kafkastorage-*", "*"))); len(markers) > 0 {
		t.Errorf("%d replacement markers remain", len(markers))
	}

	f.Destroy(tftest.Success)
	f.expect(accountsConfig{})
}

func TestExclusiveAccess_Lifecycle(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	exclusive := func(topic string) string {
		return tftest.Access("t", "User:app", tftest.ReadTopics("kept", topic)+"exclusive = true\n"+createFirst)
	}
	w.ApplyConfig(exclusive("a"))
	w.ApplyConfig(exclusive("b"), "-replace="+accessT)
	w.Taint(accessT)
	w.ApplyConfig(exclusive("c"))
	reads(t, fake, "c", "kept")
}

// Neither a new plan nor one that was saved before the user existed may overwrite it.
func TestForeignAccount_Lifecycle(t *testing.T) {
	t.Parallel()
	f := newAccountsFixture(t)
	late := tftest.WithProvider(t, f.Header)
	late.Write(tftest.ScramUser("a", "app", "512", `password = "other"`) + tftest.UserQuota("a", "app", 2, ""))
	late.Plan(tftest.Changes, "-out=saved")
	f.applyAndExpect(account("app", 1, ""))

	late.Plan(tftest.Failure).Contains(t, "Error: "+titleUserExists, "Error: "+titleQuotaExists)
	late.Apply(tftest.Failure, "saved").Contains(t, "Error: "+titleUserExists, "Error: "+titleQuotaExists)
	late.ApplyConfig("")
	f.expect(account("app", 1, ""))
}

// A failed provisioner stops the replacement after the create, which leaves tainted and deposed objects. After an
// untaint, unchanged resources share their objects with the deposed ones.
func TestDeposedAccount_Lifecycle(t *testing.T) {
	t.Parallel()
	f := newAccountsFixture(t)
	f.applyAndExpect(account("app", 1, createFirst))

	for i, untaint := range []bool{false, true} {
		f.Write(account("app", i+2, createFirst+"\n"+`provisioner "local-exec" { command = "exit 1" }`).hcl)
		f.Apply(tftest.Failure, replaceAccount...)
		for _, flag := range replaceAccount {
			if untaint {
				f.MustRun(tftest.Success, "untaint", strings.TrimPrefix(flag, "-replace="))
			}
		}
		f.applyAndExpect(account("app", i+2, createFirst))
	}
}

// Without the markers, the apply cannot tell the replacement from a takeover.
func TestReplacementInAnotherDirectory_Lifecycle(t *testing.T) {
	t.Parallel()
	f := newAccountsFixture(t)
	f.applyAndExpect(account("app", 1, createFirst))
	next := account("app", 2, createFirst)
	f.Write(next.hcl)
	f.Plan(tftest.Changes, append([]string{"-out=saved"}, replaceAccount...)...)
	if err := os.RemoveAll(filepath.Join(f.Dir, ".terraform")); err != nil {
		t.Fatal(err)
	}

	f.Apply(tftest.Failure, "saved").Contains(t, titleUserExists, titleQuotaExists, "apply again in one directory")
	if !f.auditor.Authenticates("app", "v1") {
		t.Error("the password has changed")
	}

	// Terraform 1.8 and OpenTofu leave the old objects deposed, and the next plan refers to these steps.
	if retry := f.Run("plan", "-no-color"); retry.Code == tftest.Failure {
		retry.Contains(t, `see "Deposed objects" in the Troubleshooting guide`)
		f.MustRun(tftest.Success, "state", "rm", userA, "kafkastorage_client_quota.a")
		next.hcl += `
import {
  to = kafkastorage_scram_credential.a
  id = "app|SCRAM-SHA-512"
}
import {
  to = kafkastorage_client_quota.a
  id = "app|user"
}
`
	}
	f.applyAndExpect(next)
	f.Plan(tftest.NoChanges)
}

// A replacement is planned and discarded. Its markers must not help another workspace, or a rename without moved.
func TestMarkers_ServeOnlyTheirPlan(t *testing.T) {
	t.Parallel()
	f := newAccountsFixture(t)
	credential := func(label, password string) string {
		return tftest.ScramUser(label, "app", "512", fmt.Sprintf("password = %q\n%s", password, createFirst))
	}
	f.ApplyConfig(credential("a", "own"))
	f.Plan(tftest.Changes, "-replace="+userA)

	f.ExpectError(credential("renamed", "own"), "Two resources manage the same SCRAM credential")

	f.MustRun(tftest.Success, "workspace", "new", "other")
	f.Write(credential("a", "foreign"))
	f.Apply(tftest.Failure).Contains(t, "Error: "+titleUserExists)
	if !f.auditor.Authenticates("app", "own") {
		t.Error("the password has changed")
	}
}

func TestMarkers_PlanWarnsIfTheyCannotBeWritten(t *testing.T) {
	t.Parallel()
	f := newAccountsFixture(t)
	f.applyAndExpect(account("app", 1, createFirst))
	if err := os.MkdirAll(filepath.Join(f.Dir, ".terraform"), 0o700); err != nil {
		t.Fatal(err)
	}
	f.WriteFiles(map[string]string{".terraform/kafkastorage-replacements": ""}) // not a directory
	f.Taint(userA)
	f.Plan(tftest.Changes).Contains(t, "Warning: Replacement cannot be recorded", "TF_DATA_DIR")

	f.Env["TF_DATA_DIR"] = t.TempDir()
	f.Apply(tftest.Success).Omits(t, "cannot be recorded")
	f.applyAndExpect(account("app", 1, createFirst))
}

// The update creates the new objects and then fails to delete the old ones.
func TestInterruptedRename_Lifecycle(t *testing.T) {
	t.Parallel()
	before, after := account("old", 1, ""), account("new", 2, "")
	for name, final := range map[string]accountsConfig{"retry": after, "revert": before, "remove": {}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newAccountsFixture(t)
			f.ApplyConfig(before.hcl)
			skips := map[string]int{"DeleteACLs": 0, "AlterUserSCRAMCredentials": 1, "AlterClientQuotas": 1}
			for request, skip := range skips {
				f.fake.Fail(t, kafkatest.Fault{
					Request: request, Code: "UNKNOWN_SERVER_ERROR", Writes: true, Skip: skip, Times: 1,
				})
			}

			f.Write(after.hcl)
			if got := f.Apply(tftest.Failure); got.Count("Error:") != 3 {
				t.Errorf("want one error for each resource:\n%s", got.Text)
			}
			f.applyAndExpect(final)
		})
	}
}

// The failure leaves the ACL in the states of both resources.
func TestInterruptedMove_Lifecycle(t *testing.T) {
	t.Parallel()
	before := appReads("t", "a", "moved", "old")
	after := tftest.Access("t", "User:app",
		tftest.ReadTopics("a")+"depends_on = [kafkastorage_access.u]") + appReads("u", "moved")
	fake, w := onFake(t)
	w.ApplyConfig(before)
	interrupt := func() {
		fake.Fail(t, kafkatest.Fault{Request: "DeleteACLs", Code: "UNKNOWN_SERVER_ERROR", Times: 1})
		w.Write(after)
		w.Apply(tftest.Failure)
	}

	interrupt()
	w.ApplyConfig(before)
	reads(t, fake, "a", "moved", "old")

	interrupt()
	w.ApplyConfig(after)
	reads(t, fake, "a", "moved")
}
