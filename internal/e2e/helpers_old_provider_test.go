// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const oldProviderSource = "registry.terraform.io/mongey/kafka"

// buildOldProvider builds the stand-in for Mongey/kafka, and returns its folder.
func buildOldProvider(t *testing.T) string {
	t.Helper()
	testenv.RequireTerraform(t)
	folder := t.TempDir()

	build := exec.CommandContext(t.Context(), "go", "build", "-buildvcs=false",
		"-o", filepath.Join(folder, "terraform-provider-kafka"), "./oldprovider")
	if output, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	return folder
}

// requiresOldProvider is an override file, because a module can only have one required_providers block.
const requiresOldProvider = `terraform {
  required_providers {
    kafka = { source = "` + oldProviderSource + `" }
  }
}
`

// useOldProvider installs and configures the stand-in for Mongey/kafka.
func (f *follower) useOldProvider() {
	f.T.Helper()
	const overrides = "dev_overrides {\n"
	settings := f.Env["TF_CLI_CONFIG_FILE"]
	writeText(f.T, settings, strings.Replace(readText(settings), overrides,
		overrides+fmt.Sprintf("    %q = %q\n", oldProviderSource, f.oldProvider), 1))

	f.WriteFiles(map[string]string{
		"old_override.tf": requiresOldProvider,
		"old.tf": fmt.Sprintf(`provider "kafka" {
  bootstrap_servers = split(",", %q)
  tls_enabled       = false
  sasl_username     = %q
  sasl_password     = %q
}
`, f.fake.Bootstrap(), kafkatest.UserRoot, kafkatest.Password(kafkatest.UserRoot)),
	})
}

// writeMovedBlocks runs the command of the migration guide.
func writeMovedBlocks(w *tftest.Workspace) {
	w.T.Helper()
	command := blocksOf(docs("guides/migrating.md"), "shell")[0]
	if got := w.StartProgram("sh", "-c", command).Wait(); got.Code != 0 {
		w.T.Fatal(got.Text)
	}
}

// oldTopic returns the topic "t" of Mongey/kafka, with additional arguments in body.
func oldTopic(partitions int, body string) string {
	return fmt.Sprintf(`resource "kafka_topic" "t" {
  name               = "t"
  partitions         = %d
  replication_factor = 3
  %s
}
`, partitions, body)
}

// oldACL returns a kafka_acl that allows the user app to read the topic that an expression names.
func oldACL(label, topic, body string) string {
	return fmt.Sprintf(`resource "kafka_acl" %q {
  acl_principal       = "User:app"
  acl_host            = "*"
  acl_operation       = "Read"
  acl_permission_type = "Allow"
  resource_type       = "Topic"
  resource_name       = %s
  %s
}
`, label, topic, body)
}

// oldCredential returns a credential of the user app.
func oldCredential(password string) string {
	return fmt.Sprintf(`resource "kafka_user_scram_credential" "t" {
  username        = "app"
  scram_mechanism = "SCRAM-SHA-512"
  password        = %q
}
`, password)
}

// oldQuota returns a client quota of the user app.
func oldQuota(producerRate int) string {
	return fmt.Sprintf(`resource "kafka_quota" "t" {
  entity_type = "user"
  entity_name = "app"
  config      = { producer_byte_rate = %d }
}
`, producerRate)
}
