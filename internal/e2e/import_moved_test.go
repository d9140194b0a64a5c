// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// An unsupported source must never become a topic without a name.
func TestMove_RejectsUnsupportedSources(t *testing.T) {
	t.Parallel()
	server, _ := schemas(t)
	for kind, state := range map[string]string{
		"kafka_acl": `{"name": "t"}`, "kafka_topic": `{"topic": "t"}`, "confluent_kafka_topic": `{"topic_name": null}`,
	} {
		response, err := server.MoveResourceState(t.Context(), &tfprotov6.MoveResourceStateRequest{
			SourceTypeName: kind, SourceState: &tfprotov6.RawState{JSON: []byte(state)}, TargetTypeName: topicKind,
		})
		if err != nil || len(response.Diagnostics) != 1 || response.TargetState != nil {
			t.Errorf("%s %s: %v %+v", kind, state, err, response)
		}
	}
}

// The source of the second moved block is this provider's own resource.
func TestMove_SupportsChainedMovedBlocks(t *testing.T) {
	t.Parallel()
	server, _ := schemas(t)
	response, err := server.MoveResourceState(t.Context(), &tfprotov6.MoveResourceStateRequest{
		SourceTypeName: topicKind, SourceState: &tfprotov6.RawState{JSON: []byte(`{"name": "t"}`)},
		TargetTypeName: topicKind,
	})
	if err != nil || len(response.Diagnostics) != 0 || response.TargetState == nil {
		t.Errorf("%v %+v", err, response)
	}
}

// The command writes each block into the module that declares the resource, where it covers all callers.
func TestMove_MigrationGuideCommand(t *testing.T) {
	t.Parallel()
	testenv.RequireTools(t, "sh")
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"main.tf": {Data: []byte(`resource "kafka_quota" "all" {}
resource "random_pet" "all" {}
data "kafka_topic" "all" {}
# resource "kafka_topic" "disabled" {}
`)},
		"my module/main.tf": {Data: []byte(`resource "kafka_topic" "this" {}
resource "kafka_acl" "this" {}
`)},
		".terraform/modules/remote/main.tf": {Data: []byte(`resource "kafka_topic" "cached" {}`)},
	})
	if err != nil {
		t.Fatal(err)
	}

	shell := exec.CommandContext(t.Context(), "sh", "-c", blocksOf(docs("guides/migrating.md"), "shell")[0])
	shell.Dir = dir
	if output, err := shell.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}

	for module, want := range map[string]string{
		".": movedBlock("kafka_quota.all", "kafkastorage_client_quota.all"),
		"my module": movedBlock("kafka_topic.this", "kafkastorage_topic.this") +
			movedBlock("kafka_acl.this", "kafkastorage_access.this"),
		".terraform/modules/remote": "",
	} {
		if got, _ := os.ReadFile(filepath.Join(dir, module, "migration.tf")); string(got) != want {
			t.Errorf("%s:\ngot  %q\nwant %q", module, got, want)
		}
	}
}

// A move keeps what a refresh cannot recover: the password or its version, and which rates the resource owns.
func TestMove_KeepsPasswordsAndRates(t *testing.T) {
	t.Parallel()
	server, schemas := schemas(t)
	for _, test := range []struct{ from, to, state, want string }{
		{
			"kafka_user_scram_credential", "kafkastorage_scram_credential",
			`{"id": "a|SCRAM-SHA-256", "username": "a", "scram_mechanism": "SCRAM-SHA-256", "scram_iterations": 8192,
				"password": "secret", "password_wo": null, "password_wo_version": null}`,
			`{"username": "a", "mechanism": "SCRAM-SHA-256", "iterations": 8192, "password": "secret"}`,
		},
		{
			"kafka_user_scram_credential", "kafkastorage_scram_credential",
			`{"username": "a", "scram_mechanism": "SCRAM-SHA-512", "scram_iterations": 4096, "password": "",
				"password_wo_version": "2026-q1"}`,
			`{"username": "a", "mechanism": "SCRAM-SHA-512", "iterations": 4096, "password_wo_version": "2026-q1"}`,
		},
		{
			"kafka_quota", "kafkastorage_client_quota",
			`{"entity_name": "app", "entity_type": "client-id", "config": {"consumer_byte_rate": 4000000}}`,
			`{"client_id": "app", "consumer_byte_rate": 4000000}`,
		},
		{
			"kafka_quota", "kafkastorage_client_quota",
			`{"entity_name": null, "entity_type": "user", "config": {"request_percentage": 150.5}}`,
			`{"user": "<default>", "request_percentage": 150.5}`,
		},
	} {
		for range 2 {
			response, err := server.MoveResourceState(t.Context(), &tfprotov6.MoveResourceStateRequest{
				SourceTypeName: test.from, TargetTypeName: test.to,
				SourceState: &tfprotov6.RawState{JSON: []byte(test.state)},
			})
			if err != nil || len(response.Diagnostics) != 0 {
				t.Fatalf("%s: %v %+v", test.from, err, response)
			}
			kind := schemas.ResourceSchemas[test.to].ValueType()
			want := must((&tfprotov6.RawState{JSON: []byte(test.want)}).Unmarshal(kind))
			if got := must(response.TargetState.Unmarshal(kind)); !got.Equal(want) {
				t.Errorf("%s %s: %s, want %s", test.from, test.state, got, want)
			}
			test.from, test.state = test.to, test.want
		}
	}
}
