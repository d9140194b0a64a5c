// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

var moduleNames = []string{"a", "b", "c", "d"}

// These modules have a resource for each of [moduleNames].
const (
	moduleVariables = `
variable "names" {}
variable "key_prefix" { default = "" }
variable "name_prefix" { default = "" }
variable "partitions" { default = 2 }
`
	moduleOfTopics = `
resource "kafkastorage_topic" "t" {
  for_each   = { for name in var.names : "${var.key_prefix}${name}" => name }
  name       = "${var.name_prefix}${each.value}"
  partitions = var.partitions
}
`
	moduleOfACLs = `
resource "kafkastorage_access" "t" {
  for_each  = toset(var.names)
  principal = "User:${each.key}"
  topics    = { read = [each.key] }
}
`
)

// call returns a module block, and installs the module.
func (f *follower) call(label, arguments string) string {
	f.T.Helper()
	block := fmt.Sprintf("module %q {\n  source = \"./module\"\n  names = [\"%s\"]\n  %s\n}\n",
		label, strings.Join(moduleNames, `", "`), arguments)

	f.Write(block)
	f.MustRun(tftest.Success, "get")
	return block
}

// moduleMistake concerns every resource of a module, which is called "m" unless label says otherwise.
type moduleMistake struct {
	module           string // the default is moduleOfTopics
	isApplied        bool   // before the mistake
	label, arguments string
	cause            func(*testing.T, *follower)

	// Every error must match fix, and must not mention misleading before it.
	fix, misleading string
}

func setVariable(name, value string) func(*testing.T, *follower) {
	return func(_ *testing.T, f *follower) { f.Env[name] = value }
}

func failRequests(request, code string) func(*testing.T, *follower) {
	return func(t *testing.T, f *follower) { f.fake.Fail(t, kafkatest.Fault{Request: request, Code: code}) }
}

func moduleMistakes() map[string]moduleMistake {
	// The fake would only close the connection. This is the response of a real broker.
	wrongPassword := failRequests("SASLAuthenticate", "SASL_AUTHENTICATION_FAILED")
	withoutPermissions := func(t *testing.T, f *follower) {
		f.must(f.auditor.Client().SetPassword(t.Context(), "team", kafkatest.Password("team")))
		f.authenticateAs("team", kafkatest.Password("team"))
	}

	return map[string]moduleMistake{
		"TLS on a listener without it": {
			cause: setVariable("KAFKASTORAGE_TLS_ENABLED", "true"), fix: "set tls.enabled = false",
		},
		"a closed port": {
			cause: func(t *testing.T, f *follower) { f.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"] = closedPort(t) },
			fix:   "Correct the port.*bootstrap_servers",
		},
		"no servers": {
			cause: setVariable("KAFKASTORAGE_BOOTSTRAP_SERVERS", ""), fix: "Set bootstrap_servers",
		},
		"a wrong password for topics": {cause: wrongPassword, fix: "Check that the credentials.*sasl"},
		"a wrong password for ACLs": {
			module: moduleOfACLs, cause: wrongPassword, fix: "Check that the credentials.*sasl",
		},
		"no permission for topics": {
			cause: failRequests("CreateTopics", "TOPIC_AUTHORIZATION_FAILED"), fix: "--operation Create",
		},
		"no permission for ACLs": {
			module: moduleOfACLs, cause: withoutPermissions, fix: "--operation Describe --cluster",
		},
		"no authorizer": {
			module: moduleOfACLs, cause: failRequests("DescribeACLs", "SECURITY_DISABLED"),
			fix: "Set authorizer.class.name",
		},
		"an empty state": {
			isApplied: true, cause: func(_ *testing.T, f *follower) { f.state("rm", "module.m") },
			fix: "add a moved block.*unless another configuration manages the topic, import it", misleading: "import",
		},
		"a renamed module": {isApplied: true, label: "n", fix: "add a moved block", misleading: "= false"},
		"renamed keys": {
			isApplied: true, arguments: `key_prefix = "x"`, fix: "add a moved block", misleading: "= false",
		},
		"renamed topics": {
			isApplied: true, arguments: `name_prefix = "x"`, fix: "deletion_protection = false", misleading: "moved",
		},
		"tainted topics": {
			isApplied: true, fix: "terraform untaint ADDRESS", misleading: "moved",
			cause: func(_ *testing.T, f *follower) {
				for _, name := range moduleNames {
					f.Taint(fmt.Sprintf("module.m.%s[%q]", topicT, name))
				}
			},
		},
		"fewer partitions": {
			isApplied: true, arguments: "partitions = 1",
			fix: "Set partitions to 2.*deletion_protection = false.*clients.*terraform taint",
		},
		"a renamed module of ACLs": {
			module: moduleOfACLs, isApplied: true, label: "n", fix: "moved {.*Deposed objects", misleading: "state rm",
		},
	}
}

// Terraform prints the full error at a random place, so a reader must find the fix in whichever error is on the screen.
func TestModuleMistakes_EveryErrorNamesTheFix(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()

	for name, test := range moduleMistakes() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFollower(t, instruction{}, "")
			f.Header = "provider \"kafkastorage\" {\n  deletion_protection = true\n}\n"
			f.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"], f.Env["KAFKASTORAGE_TLS_ENABLED"] = f.fake.Bootstrap(), "false"
			f.must(os.Mkdir(filepath.Join(f.Dir, "module"), 0o700))
			f.WriteFiles(map[string]string{
				"module/main.tf": tftest.RequiredProviders + moduleVariables + cmp.Or(test.module, moduleOfTopics),
			})

			if test.isApplied {
				f.ApplyConfig(f.call("m", ""))
			}
			if test.cause != nil {
				test.cause(t, f)
			}
			code, all := planInFull(f.Workspace, f.call(cmp.Or(test.label, "m"), test.arguments))

			if code != tftest.Failure || len(all) == 0 {
				t.Fatalf("exit %d with %+v", code, all)
			}
			for _, d := range all {
				got := tftest.Result{Text: d.Summary + ": " + d.Detail}
				got.Omits(t, f.Env["KAFKASTORAGE_SASL_PASSWORD"])

				fix := regexp.MustCompile("^(.*?)" + test.fix).FindStringSubmatch(got.Flat())
				if fix == nil || test.misleading != "" && strings.Contains(fix[1], test.misleading) {
					t.Errorf("the first fix is not %q:\n%s", test.fix, got.Text)
				}
			}
		})
	}
}
