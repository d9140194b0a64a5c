// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// otherDataSources fail a run if they show what an earlier one has read.
const otherDataSources = `
locals {
  topic = data.kafkastorage_topic.events.name
}

data "kafkastorage_cluster" "this" {}

data "kafkastorage_topics" "this" {
  name_prefix = local.topic
  lifecycle {
    postcondition {
      condition     = self.topics[local.topic].partitions == var.partitions
      error_message = "The partitions are outdated."
    }
  }
  depends_on = [data.kafkastorage_topic.events, kafkastorage_topic.events]
}

data "kafkastorage_reserved_storage" "this" {
  lifecycle {
    postcondition {
      condition     = self.live_partitions == var.partitions
      error_message = "The partitions are outdated."
    }
  }
  depends_on = [kafkastorage_topic.events]
}

data "kafkastorage_access" "this" {
  group = var.name
  lifecycle {
    postcondition {
      condition     = contains(self.clients[*].principal, "User:${var.name}") == (length(var.groups) > 0)
      error_message = "The ACLs are outdated."
    }
  }
  depends_on = [kafkastorage_access.this]
}

data "kafkastorage_disk_usage" "this" {
  depends_on = [kafkastorage_topic.events]
}

data "kafkastorage_retention_timeline" "this" {
  topic                       = local.topic
  throughput_bytes_per_second = var.bytes_per_second
  depends_on                  = [kafkastorage_topic.events]
}
`

func TestRealModule_PassesTerraformTest(t *testing.T) {
	testenv.SkipShort(t)
	passTerraformTest(t, tftest.NewWorkspace(t, ""), "")
}

// From Terraform 1.13 on, one process then serves all runs.
func TestRealModule_PassesWithAProviderBlock(t *testing.T) {
	testenv.SkipShort(t)
	w := tftest.NewWorkspace(t, "")
	w.UseNewest()
	passTerraformTest(t, w, "provider \"kafkastorage\" {}\n").Contains(t, titleOneByOne)
}

func passTerraformTest(t *testing.T, w *tftest.Workspace, providerInTestFile string) tftest.Result {
	t.Helper()
	c := freshSecure(t)
	w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"], w.Env["KAFKASTORAGE_TLS_ENABLED"] = c.Bootstrap(), "false"
	w.Env["KAFKASTORAGE_DISK_LIMIT_PERCENT"] = "100"
	w.WriteFiles(map[string]string{
		"main.tf": readText(root + "examples/module/main.tf"), "data.tf": otherDataSources,
		"service.tftest.hcl": providerInTestFile + readText(root+"examples/module/tests/service.tftest.hcl"),
	})

	got := w.MustRun(tftest.Success, "test", "-no-color")
	got.Contains(t, "3 passed, 0 failed")

	// The teardown disables tiered storage, and the provider cannot tell that the topic is deleted next.
	_, afterLastRun, _ := strings.Cut(got.Text, `run "change"... pass`)
	teardown := tftest.Result{Text: afterLastRun}
	teardown.Contains(t, titleCannotUndo)

	expected := got.Count(titleKeyOrdering) + teardown.Count(titleCannotUndo)
	if n := got.Count(titleOneByOne); n > 1 || got.Count("Warning:") > n+expected {
		t.Errorf("unexpected warnings:\n%s", got.Text)
	}

	c.Settle(t)
	auditor := kafkatest.NewAuditor(t, c.Bootstrap())
	objects := slices.Concat(auditor.ACLs(), auditor.Credentials(), auditor.Quotas())
	if c.has("module-test.events") || strings.Contains(strings.Join(objects, "\n"), "module-test") {
		t.Errorf("the teardown has left the topic or one of %q", objects)
	}
	return got
}
