// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

// What is not a topic of a known provider is refused, and never becomes a topic without a name.
func TestMove_RefusesOtherResources(t *testing.T) {
	t.Parallel()
	server, _ := schemas(t)
	for kind, state := range map[string]string{
		"kafka_acl": `{"name": "t"}`, "kafka_topic": `{"topic": "t"}`, "confluent_kafka_topic": `{"topic_name": null}`,
	} {
		answer, err := server.MoveResourceState(t.Context(), &tfprotov6.MoveResourceStateRequest{
			SourceTypeName: kind, SourceState: &tfprotov6.RawState{JSON: []byte(state)}, TargetTypeName: topicKind,
		})
		if err != nil || len(answer.Diagnostics) != 1 || answer.TargetState != nil {
			t.Errorf("%s %s: %v %+v", kind, state, err, answer)
		}
	}
}

// With two moved blocks in a row, the second one moves what the first has made.
func TestMove_GoesOn(t *testing.T) {
	t.Parallel()
	server, _ := schemas(t)
	answer, err := server.MoveResourceState(t.Context(), &tfprotov6.MoveResourceStateRequest{
		SourceTypeName: topicKind, SourceState: &tfprotov6.RawState{JSON: []byte(`{"name": "t"}`)},
		TargetTypeName: topicKind,
	})
	if err != nil || len(answer.Diagnostics) != 0 || answer.TargetState == nil {
		t.Errorf("%v %+v", err, answer)
	}
}

// The guide's command writes a block for each resource: moved with the keys of its modules, removed without. Keys may
// have any character, and modules are often named after the one resource that they have.
func TestMove_CommandOfTheGuide(t *testing.T) {
	t.Parallel()
	const state = `{"resources": [
		{"mode": "managed", "type": "kafka_topic", "name": "this",
			"module": "module.kafka_topic[\"c.d]\\\"\"].module.x[0]"},
		{"mode": "managed", "type": "kafka_acl", "name": "this",
			"module": "module.kafka_topic[\"c.d]\\\"\"].module.x[0]"},
		{"mode": "managed", "type": "kafka_acl", "name": "this", "module": "module.kafka_topic[\"e\"].module.x[0]"},
		{"mode": "managed", "type": "kafka_quota", "name": "all"},
		{"mode": "managed", "type": "random_pet", "name": "all"},
		{"mode": "data", "type": "kafka_topic", "name": "all"}]}`
	const want = `moved {
  from = kafka_quota.all
  to   = kafkastorage_client_quota.all
}
moved {
  from = module.kafka_topic["c.d]\""].module.x[0].kafka_topic.this
  to   = module.kafka_topic["c.d]\""].module.x[0].kafkastorage_topic.this
}
removed {
  from = module.kafka_topic.module.x.kafka_acl.this
  lifecycle {
    destroy = false
  }
}
`
	script := "terraform() { cat <<'END'\n" + state + "\nEND\n}\n" + blocksOf(docs("guides/migrating.md"), "shell")[0]
	shell := exec.CommandContext(t.Context(), "bash", "-c", script)
	shell.Dir = t.TempDir()
	if output, err := shell.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	if got := readText(filepath.Join(shell.Dir, "move.tf")); got != want {
		t.Error(got)
	}
}

// What the cluster does not tell of users and quotas is taken over: a password or its version, and which rates belong
// to the resource. A resource that this provider has moved already moves on.
func TestMove_KeepsWhatTheClusterDoesNotTell(t *testing.T) {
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
			answer, err := server.MoveResourceState(t.Context(), &tfprotov6.MoveResourceStateRequest{
				SourceTypeName: test.from, TargetTypeName: test.to,
				SourceState: &tfprotov6.RawState{JSON: []byte(test.state)},
			})
			if err != nil || len(answer.Diagnostics) != 0 {
				t.Fatalf("%s: %v %+v", test.from, err, answer)
			}
			kind := schemas.ResourceSchemas[test.to].ValueType()
			want := known((&tfprotov6.RawState{JSON: []byte(test.want)}).Unmarshal(kind))
			if got := known(answer.TargetState.Unmarshal(kind)); !got.Equal(want) {
				t.Errorf("%s %s: %s, want %s", test.from, test.state, got, want)
			}
			test.from, test.state = test.to, test.want
		}
	}
}
