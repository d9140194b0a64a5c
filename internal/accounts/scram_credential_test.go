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
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const (
	titleSendsPassword = "Password of an existing user will be overwritten"
	titleNoPassword    = "Set exactly one of password and password_wo"
	titleUserExists    = "User already exists"
	createFirst        = "lifecycle { create_before_destroy = true }"
	userA              = "kafkastorage_scram_credential.a"
)

// onWriteOnly returns a workspace, or skips the test if Terraform lacks write-only arguments.
func onWriteOnly(t *testing.T, head string) *tftest.Workspace {
	t.Helper()
	tftest.SkipBelow(t, "1.11.0")
	return tftest.WithProvider(t, head)
}

// The plan warns if a change sets the password although the diff does not show a rotation.
func TestScramCredential_ChangesInPlace(t *testing.T) {
	t.Parallel()
	w := onWriteOnly(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	w.Converge(tftest.ScramUser("a", "orders", "512", tftest.WriteOnlyPassword("first", 1)))
	for _, test := range []struct {
		configuration string
		warns         bool
	}{
		{tftest.ScramUser("a", "orders", "512", tftest.WriteOnlyPassword("second", 2)), false},
		{tftest.ScramUser("a", "orders", "512", "iterations = 8192\n"+tftest.WriteOnlyPassword("second", 2)), true},
		{tftest.ScramUser("a", "billing", "256", "iterations = 8192\n"+tftest.WriteOnlyPassword("second", 2)), false},
		{tftest.ScramUser("a", "billing", "256", "iterations = 4096\n  password = \"third\""), false},
		{tftest.ScramUser("a", "billing", "256", "iterations = 8192\n  password = \"third\""), false},
	} {
		plan := w.ApplyConfig(test.configuration)
		plan.Contains(t, "0 to add, 1 to change, 0 to destroy")
		if got := plan.Count(titleSendsPassword) > 0; got != test.warns {
			t.Errorf("warns %t:\n%s", got, plan.Text)
		}
		w.Plan(tftest.NoChanges).Omits(t, "Warning")
	}
	w.Write(tftest.ScramUser("a", "billing", "256", "iterations = 8192\n  password_wo = \"third\""))
	w.Plan(tftest.Changes).Omits(t, titleSendsPassword)
}

func TestScramCredential_WarnsIfAWriteOnlyPasswordIsNotSent(t *testing.T) {
	t.Parallel()
	user := func(body string) string { return tftest.ScramUser("a", "orders", "512", body) }
	w := onWriteOnly(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	w.ApplyConfig(user(`password = "first-secret"`))

	w.ExpectPlan(user(`password_wo = "second-secret"`), "Warning: Update keeps the old", "password_wo_version = 1").
		Omits(t, "-secret")
	w.ExpectPlan(user(tftest.WriteOnlyPassword("second-secret", 1)))
	w.ExpectPlan(user(`password_wo = "first-secret"`))
	w.ExpectPlan(tftest.UnknownUntilApply("p", `"first-secret"`) + user("password_wo = terraform_data.p.output"))
	w.ExpectPlan(user(""))
}

func TestScramCredential_PlanChecks(t *testing.T) {
	t.Parallel()
	const secret, conflict = "a-secret", "Error: Two resources manage the same SCRAM credential"
	const noPassword, password = "Error: " + titleNoPassword, `password = "` + secret + `"` + "\n"
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := onWriteOnly(t, plainKafka(fake))
	a, b := tftest.ScramUser("a", "orders", "256", password), tftest.ScramUser("b", "orders", "512", password)
	w.ApplyConfig(a + b)
	add := func(name, body string) string { return a + b + tftest.ScramUser("c", name, "512", body) }

	for name, test := range map[string]struct{ configuration, title, detail string }{
		"duplicate": {add("orders", password), conflict, `"orders" (SCRAM-SHA-512)`},
		"renamed":   {a + tftest.ScramUser("renamed", "orders", "512", password), conflict, "moved {"},
		"swapped": {tftest.ScramUser("a", "orders", "512", password) + tftest.ScramUser("b", "orders", "256",
			password), conflict, "mv"},
	} {
		t.Run(name, func(t *testing.T) { // depending on the order, "User already exists" appears too
			w.For(t).Write(test.configuration)
			w.For(t).Plan(tftest.Failure).Contains(t, test.title, test.detail)
		})
	}

	for name, test := range map[string]struct{ configuration, title, detail string }{
		"no password":    {add("new", ""), noPassword, `"new" (SCRAM-SHA-512)`},
		"empty password": {add("new", `password = ""`), noPassword, ""},
		"both passwords": {add("new", password+tftest.WriteOnlyPassword(secret, 1)), noPassword, ""},
		"new iterations": {tftest.ScramUser("a", "orders", "256", "iterations = 8192") + b, noPassword, ""},
		"few iterations": {add("new", password+"iterations = 4095"), "Error: Invalid Attribute Value", "4096"},
		"newline": {
			add("new", tftest.WriteOnlyPassword(secret+"\n", 1)), "Warning: Password has leading or",
			"chomp()",
		},
		"principal": {add("User:bob ", password), "Warning: Name may be mistyped", `mean "bob"`},
	} {
		t.Run(name, func(t *testing.T) {
			w.For(t).ExpectPlan(test.configuration, test.title, test.detail).Omits(t, secret)
		})
	}

	w.Header = providerBlock(fake.Bootstrap(), "platform = \"msk\"\n  advice = false")
	w.ExpectError(add("new", password), "Cluster does not support managing SCRAM credentials", "AWS Secrets Manager")
}

func TestScramCredential_ImportAndAdoption(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	orders := tftest.ScramUser("a", "orders", "512", `password = "a-secret"`)
	tftest.WithProvider(t, plainKafka(fake)).ApplyConfig(orders)

	w.Env["KAFKASTORAGE_ADOPT_EXISTING"] = "true"
	w.ApplyConfig(orders).Contains(t, titleSendsPassword, "1 to add")
	delete(w.Env, "KAFKASTORAGE_ADOPT_EXISTING")
	w.MustRun(tftest.Success, "state", "rm", userA)

	w.MustRun(tftest.Failure, "import", "-no-color", userA, "orders|SCRAM-SHA-512|other").Omits(t, `"other"`)
	w.MustRun(tftest.Success, "import", "-no-color", userA, "orders|SCRAM-SHA-512")
	w.Plan(tftest.Changes).Contains(t, titleSendsPassword, "0 to add, 1 to change")
	w.Write(tftest.ScramUser("a", "orders", "512", ""))
	w.Plan(tftest.NoChanges)
	w.Plan(tftest.Failure, "-replace="+userA).Contains(t, titleNoPassword)
}

func TestScramCredential_ImportWithoutAPasswordKeepsTheIterations(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	orders := func(body string) string { return tftest.ScramUser("a", "orders", "512", body) }
	tftest.WithProvider(t, plainKafka(fake)).ApplyConfig(orders("password = \"a-secret\"\niterations = 8192"))

	imported := fmt.Sprintf("import {\n  to = %s\n  id = \"orders|SCRAM-SHA-512\"\n}\n", userA)
	w.ApplyConfig(imported+orders("")).Contains(t, "1 imported, 0 added, 0 changed")

	w.ExpectError(orders("iterations = 4096"), titleNoPassword)
	w.ExpectPlan(orders(`password = "a-secret"`), "8192 -> 4096")
}

func TestScramCredential_KeepsTheIterationsUntilThePasswordIsSet(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := onWriteOnly(t, plainKafka(fake))
	orders := func(body string) string { return tftest.ScramUser("a", "orders", "512", body) }
	expectIterations := func(want string) {
		t.Helper()
		credentials := kafkatest.NewAuditor(t, fake.Bootstrap()).Credentials()
		kafkatest.ExpectObjects(t, credentials, "orders SCRAM-SHA-512 "+want)
	}
	tftest.WithProvider(t, plainKafka(fake)).ApplyConfig(orders("password = \"a-secret\"\niterations = 8192"))

	imported := fmt.Sprintf("import {\n  to = %s\n  id = \"orders|SCRAM-SHA-512\"\n}\n", userA)
	w.ApplyConfig(imported+orders(`password_wo = "another"`)).Contains(t, "1 imported, 0 added, 0 changed")
	expectIterations("8192")

	// Only the apply learns whether an unknown version sets the password.
	w.Converge(orders(tftest.WriteOnlyPassword("another", 1) + "\niterations = 8192"))
	unknownVersion := orders("password_wo = \"another\"\npassword_wo_version = terraform_data.version.output")
	w.Converge(unknownUntilApply("version", "1") + unknownVersion)
	expectIterations("8192")

	w.Converge(unknownUntilApply("version", "2") + unknownVersion)
	expectIterations("4096")
}

func TestScramCredential_RenameOntoAnExistingUser(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	const name, password = `corp\"$${x}`, `password = "a-secret"`
	tftest.WithProvider(t, plainKafka(fake)).Converge(tftest.ScramUser("a", name, "512", password))
	w := tftest.WithProvider(t, plainKafka(fake))
	w.ExpectError(tftest.ScramUser("a", name, "512", password), titleUserExists, `id = "corp\\\"$${x}|SCRAM-SHA-512"`)
	w.Converge(tftest.ScramUser("a", "own", "512", password))
	w.Write(unknownUntilApply("l", fmt.Sprintf("%q", name)) + tftest.ScramUser("a", "${terraform_data.l.output}", "512",
		password))
	w.Apply(tftest.Failure).Contains(t, "User is not known until apply", titleUserExists)
}

// No password appears in logs, and a write-only one appears in neither the plan nor the state.
func TestScramCredential_KeepsPasswordsSecret(t *testing.T) {
	t.Parallel()
	const secret = "a-secret"
	w := onWriteOnly(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	w.Env["TF_LOG"], w.Env["TF_LOG_PATH"] = "TRACE", filepath.Join(w.Dir, "log")
	for _, test := range []struct {
		variable, body string
		stored         bool
	}{
		{"ephemeral", "password_wo = var.secret\n  password_wo_version = 1", false},
		{"sensitive", "password = var.secret", true},
	} {
		w.Env["TF_VAR_secret"] = secret
		variable := "variable \"secret\" {\n  type = string\n  " + test.variable + " = true\n}\n"
		w.Write(variable + tftest.ScramUser("a", "orders", "512", test.body))
		output := w.MustRun(tftest.Changes, "plan", "-no-color", "-detailed-exitcode", "-out=plan.tfplan").Text
		shown := w.MustRun(tftest.Success, "show", "-json", "plan.tfplan").Text
		output += w.MustRun(tftest.Success, "apply", "-no-color", "plan.tfplan").Text
		if strings.Contains(output+string(must(os.ReadFile(w.Env["TF_LOG_PATH"]))), secret) {
			t.Errorf("%s: the password is in the output or the log", test.variable)
		}
		if strings.Contains(shown, secret) != test.stored || w.Stores(secret) != test.stored {
			t.Errorf("%s: the password is in a file: %t", test.variable, !test.stored)
		}
	}
}

func TestScramCredential_MechanismHasSeveralSpellings(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	upper := tftest.ScramUser("a", "app", "512", `password = "a-secret"`)
	lower := strings.Replace(upper, "SCRAM-SHA", "scram-sha", 1)

	w.Converge(lower)
	kafkatest.ExpectObjects(t, kafkatest.NewAuditor(t, fake.Bootstrap()).Credentials(), "app SCRAM-SHA-512 4096")
	w.Write(upper)
	w.Plan(tftest.NoChanges)

	w.Converge(strings.Replace(upper, "a-secret", "another", 1))
	kafkatest.ExpectObjects(t, kafkatest.NewAuditor(t, fake.Bootstrap()).Credentials(), "app SCRAM-SHA-512 4096")
}

func TestScramCredential_WarnsOfANewNameThatIsNotASCII(t *testing.T) {
	t.Parallel()
	const warning = "Warning: User will not be able to authenticate"
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	user := func(mechanism, password string) string {
		return tftest.UnknownUntilApply("name", `"jürgen"`) + fmt.Sprintf(`
resource "kafkastorage_scram_credential" "a" {
  username  = terraform_data.name.output
  mechanism = "SCRAM-SHA-%s"
  password  = %q
}`, mechanism, password)
	}

	w.ApplyConfig(user("512", "first")).Contains(t, warning)
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
	w.ExpectPlan(user("512", "second"))
	w.ExpectPlan(user("256", "first"), warning)
}
