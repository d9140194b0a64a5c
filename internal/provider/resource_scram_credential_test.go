// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const (
	titleSendsPassword = "Password of an existing user is set"
	titleNoPassword    = "Password is missing, or there are two"
	titleUserExists    = "User exists already"
	titleTwoResources  = "Two resources for the same user or client"
	titleElsewhere     = "Users are not managed through Kafka here"
	createFirst        = "lifecycle { create_before_destroy = true }"
	userA              = "kafkastorage_scram_credential.a"
)

// The examples take their passwords from variables.
func init() {
	for _, name := range []string{"orders_password", "terraform_password", "new_terraform_password"} {
		if err := os.Setenv("TF_VAR_"+name, "of-an-example"); err != nil {
			panic(err)
		}
	}
}

// onWriteOnly is a workspace on a Terraform that has write-only attributes.
func onWriteOnly(t *testing.T, head string) *tftest.Workspace {
	t.Helper()
	tftest.SkipBelow(t, "1.11.0")
	return tftest.WithProvider(t, head)
}

// user is one credential; body is more of it.
func user(label, name, mechanism, body string) string {
	return fmt.Sprintf("resource \"kafkastorage_scram_credential\" %q {\n  username  = %q\n"+
		"  mechanism = \"SCRAM-SHA-%s\"\n  %s\n}\n", label, name, mechanism, body)
}

// written is a write-only password with its version.
func written(password string, version int) string {
	return fmt.Sprintf("password_wo = %q\n  password_wo_version = %d", password, version)
}

// Everything changes in place, and the plan says where it sends a password that it does not show.
func TestScramCredential_ChangesInPlace(t *testing.T) {
	t.Parallel()
	w := onWriteOnly(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	w.Converge(user("a", "orders", "512", written("first", 1)))
	for _, test := range []struct {
		configuration string
		warns         bool
	}{
		{user("a", "orders", "512", written("second", 2)), false},
		{user("a", "orders", "512", "iterations = 8192\n"+written("second", 2)), true},
		{user("a", "billing", "256", "iterations = 8192\n"+written("second", 2)), false},
		{user("a", "billing", "256", "iterations = 4096\n  password = \"third\""), false},
		{user("a", "billing", "256", "iterations = 8192\n  password = \"third\""), false},
	} {
		w.Write(test.configuration)
		plan := w.Plan(tftest.Changes)
		plan.Contains(t, "0 to add, 1 to change, 0 to destroy")
		if got := plan.Count(titleSendsPassword) > 0; got != test.warns {
			t.Errorf("warns %t:\n%s", got, plan.Text)
		}
		w.Converge(test.configuration)
	}
	w.Write(user("a", "billing", "256", "iterations = 8192\n  password_wo = \"third\""))
	w.Plan(tftest.Changes).Omits(t, titleSendsPassword) // and sends none
	w.Apply(tftest.Success, "-replace="+userA)
	w.Plan(tftest.NoChanges)
	w.Converge(user("a", "billing", "256", "iterations = 8192\n  password_wo = \"third\"\n  "+createFirst))
	w.Apply(tftest.Success, "-replace="+userA)
	w.Plan(tftest.NoChanges)
	w.Taint(userA)
	w.Apply(tftest.Success)
	w.Plan(tftest.NoChanges)
	w.Destroy(tftest.Success)
}

// What Kafka would accept in silence, or refuse only in the apply, is an error at plan, which repeats no password.
func TestScramCredential_Refusals(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := onWriteOnly(t, plainKafka(fake))
	const secret = "a-secret"
	a, b := user("a", "orders", "256", written(secret, 1)), user("b", "orders", "512", written(secret, 1))
	w.Converge(a + b)
	const both = "password = \"" + secret + "\"\n  password_wo = \"" + secret + "\""
	for _, test := range []struct{ configuration, title, says string }{
		{
			user("a", "orders", "512", written(secret, 1)) + user("b", "orders", "256", written(secret, 1)), // swapped
			titleTwoResources, "moved {",
		},
		{a + b + user("c", "orders", "512", written(secret, 1)), titleTwoResources, `"orders" (SCRAM-SHA-512)`},
		{a + b + user("c", "new", "512", ""), titleNoPassword, `"new" (SCRAM-SHA-512)`},
		{a + b + user("c", "new", "512", `password = ""`), titleNoPassword, ""},
		{a + b + user("c", "new", "512", both), titleNoPassword, ""},
		{user("a", "orders", "256", "iterations = 8192") + b, titleNoPassword, ""},
		{a + b + user("c", "new", "512", "iterations = 4095\n"+written(secret, 1)), "Invalid Attribute Value", "4096"},
	} {
		w.ExpectError(test.configuration, test.title, test.says).Omits(t, secret)
	}
	w.Write(a + user("renamed", "orders", "512", written(secret, 1)))
	w.Plan(tftest.Failure).Contains(t, titleTwoResources, "moved {")
	w.Write(forget("kafkastorage_scram_credential.b") + a)
	w.Apply(tftest.Success)
	w.ExpectError(a+b, titleUserExists, `id = "orders|SCRAM-SHA-512"`, "adopt_existing")
	w.MustRun(tftest.Failure, "import", "-no-color", "kafkastorage_scram_credential.b", "orders|SCRAM-SHA-512|other").
		Omits(t, `"other"`)
	w.MustRun(tftest.Success, "import", "-no-color", "kafkastorage_scram_credential.b", "orders|SCRAM-SHA-512")
	w.Plan(tftest.Changes).Contains(t, titleSendsPassword, "0 to add, 1 to change")
	w.Write(a + user("b", "orders", "512", ""))
	w.Plan(tftest.NoChanges)
	w.Write(forget("kafkastorage_scram_credential.b") + a)
	w.Apply(tftest.Success)
	w.Header = providerBlock(fake.Bootstrap(), "adopt_existing = true")
	w.Write(a + b)
	w.Plan(tftest.Changes).Contains(t, titleSendsPassword, "1 to add")
	w.Apply(tftest.Success)
	w.Header = providerBlock(fake.Bootstrap(), "platform = \"msk\"\n  advice = false")
	w.ExpectError(a+b+user("c", "new", "512", written(secret, 1)), titleElsewhere, "AWS Secrets Manager")
}

// Nobody's password is replaced in silence, also where the plan does not know the name.
func TestScramCredential_OfSomebodyElse(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	const name, password = `corp\"$${x}`, `password = "a-secret"`
	tftest.WithProvider(t, plainKafka(fake)).Converge(user("a", name, "512", password))
	w := tftest.WithProvider(t, plainKafka(fake))
	w.ExpectError(user("a", name, "512", password), titleUserExists, `id = "corp\\\"$${x}|SCRAM-SHA-512"`)
	w.Converge(user("a", "own", "512", password))
	w.Write(unknownUntilApply("l", fmt.Sprintf("%q", name)) + user("a", "${terraform_data.l.output}", "512", password))
	w.Apply(tftest.Failure).Contains(t, "User is not known until apply", titleUserExists)
}

// A password that Terraform does not store is in no file, plan or log; one that it stores is in no log.
func TestScramCredential_KeepsPasswordsSecret(t *testing.T) {
	t.Parallel()
	const secret = "a-secret"
	w := onWriteOnly(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	w.Env["TF_LOG"], w.Env["TF_LOG_PATH"] = "TRACE", filepath.Join(w.Dir, "log")
	for _, way := range []struct {
		variable, body string
		stored         bool
	}{
		{"ephemeral", "password_wo = var.secret\n  password_wo_version = 1", false},
		{"sensitive", "password = var.secret", true},
	} {
		w.Env["TF_VAR_secret"] = secret
		variable := "variable \"secret\" {\n  type = string\n  " + way.variable + " = true\n}\n"
		w.Write(variable + user("a", "orders", "512", way.body))
		said := w.MustRun(tftest.Changes, "plan", "-no-color", "-detailed-exitcode", "-out=plan.tfplan").Text
		shown := w.MustRun(tftest.Success, "show", "-json", "plan.tfplan").Text
		said += w.MustRun(tftest.Success, "apply", "-no-color", "plan.tfplan").Text
		if strings.Contains(said+readText(w.Env["TF_LOG_PATH"]), secret) {
			t.Errorf("%s: the password is in the output or the log", way.variable)
		}
		if strings.Contains(shown, secret) != way.stored || stores(w, secret) != way.stored {
			t.Errorf("%s: the password is in a file: %t", way.variable, !way.stored)
		}
	}
}
