// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// otherTopic is a topic resource of another provider, with the attributes that its documentation lists.
type otherTopic struct{ provider, kind, attributes string }

// The settings in these states are outdated: the refresh replaces them.
var otherTopics = []otherTopic{
	{"mongey/kafka", "kafka_topic", `{"id": %[1]q, "name": %[1]q, "partitions": 2, "replication_factor": 1,
		"config": {"retention.ms": "1"}}`},
	{"hashicorp/aws", "aws_msk_topic", `{"name": %q, "partition_count": 2, "replication_factor": 1,
		"cluster_arn": "arn:aws:kafka:us-west-2:1:cluster/c/1-3", "configs": "{\"retention.ms\": \"1\"}"}`},
	{"confluentinc/confluent", "confluent_kafka_topic", `{"id": "lkc-1/%[1]s", "topic_name": %[1]q,
		"partitions_count": 2, "config": {}, "kafka_cluster": [{"id": "lkc-1"}]}`},
	{"aiven/aiven", "aiven_kafka_topic", `{"id": "p/s/%[1]s", "topic_name": %[1]q, "partitions": 2, "replication": 1,
		"service_name": "s", "termination_protection": true, "config": [{"retention_ms": "1"}]}`},
	{"ibm-cloud/ibm", "ibm_event_streams_topic", `{"id": "crn:v1::::::::topic:%[1]s", "name": %[1]q,
		"partitions": 2, "resource_instance_id": "crn:v1::::::::", "config": null}`},
	{"aliyun/alicloud", "alicloud_alikafka_topic", `{"id": "alikafka-1:%[1]s", "topic": %[1]q, "partition_num": 2,
		"instance_id": "alikafka-1", "local_topic": false, "compact_topic": false, "remark": "r"}`},
}

// state is the resource in the state, with an instance for each key.
func (f otherTopic) state(keys []string) string {
	var instances []string
	for _, key := range keys {
		attributes := fmt.Sprintf(f.attributes, f.kind+"."+key)
		instances = append(instances, fmt.Sprintf(`{"index_key": %q, "attributes": %s}`, key, attributes))
	}
	return fmt.Sprintf(`{"mode": "managed", "type": %q, "name": %[1]q, "instances": [%s],
		"provider": "provider[\"registry.terraform.io/%s\"]"}`, f.kind, strings.Join(instances, ","), f.provider)
}

// successor returns the migrated configuration.
func (f otherTopic) successor() string {
	protection := "null"
	if strings.Contains(f.attributes, `"termination_protection": true`) {
		protection = "true"
	}
	return fmt.Sprintf(`
resource "kafkastorage_topic" %q {
  for_each            = local.topics
  name                = "%[1]s.${each.key}"
  partitions          = 2
  config              = each.value
  deletion_protection = %s
}
`, f.kind, protection)
}

// otherClients are a user and a client quota in the state of another provider.
const otherClients = `{"mode": "managed", "type": "kafka_user_scram_credential", "name": "u",
	"provider": "provider[\"registry.terraform.io/mongey/kafka\"]", "instances": [{"attributes": {
	"username": "moved", "scram_mechanism": "SCRAM-SHA-512", "scram_iterations": 8192, "password": "secret"}}]},
	{"mode": "managed", "type": "kafka_quota", "name": "q",
	"provider": "provider[\"registry.terraform.io/mongey/kafka\"]", "instances": [{"attributes": {
	"entity_name": "moved", "entity_type": "user", "config": {"producer_byte_rate": 1000}}}]}`

// movedSettings are topic overrides as the configuration spells them.
var movedSettings = []map[string]string{
	nil,
	{"retention.ms": "604800000"}, // Kafka's default
	{"cleanup.policy": "compact", "min.cleanable.dirty.ratio": "0.50"},
	{"remote.storage.enable": "true", "retention.ms": "86400000", "local.retention.ms": "3600000"},
	{"remote.storage.enable": "true", "retention.bytes": "5368709120", "local.retention.bytes": "1073741824"},
}

// The guide's command writes the moved blocks for all supported providers.
func TestRealMove_PlansClean(t *testing.T) {
	testenv.SkipShort(t)
	const each = 20
	c := freshReal(t, realTiered)
	w := tftest.WithProvider(t, plainKafka(c))
	topics := map[string]map[string]string{}
	for i := range each {
		topics[fmt.Sprintf("t.%02d", i)] = movedSettings[i%len(movedSettings)]
	}
	settings, err := json.Marshal(topics) // which is HCL too
	if err != nil {
		t.Fatal(err)
	}
	configuration := fmt.Sprintf("locals {\n  topics = %s\n}\n", settings)
	var resources []string
	for _, other := range otherTopics {
		c.do(func(ctx context.Context) error {
			var failures []error
			for key, settings := range topics {
				failures = append(failures, c.client.Create(ctx, kafkatest.RealTopic{
					Name: other.kind + "." + key, Partitions: 2, ReplicationFactor: 1, Settings: settings,
				}))
			}
			return errors.Join(failures...)
		})
		resources = append(resources, other.state(slices.Collect(maps.Keys(topics))))
		configuration += other.successor()
	}
	clients := tftest.ScramUser("u", "moved", "512", "iterations = 8192\n  password = \"secret\"") +
		tftest.ClientQuota("q", "user = \"moved\"\n  producer_byte_rate = 1000")
	w.Converge(clients) // as the other provider has left them
	resources = append(resources, otherClients)
	w.WriteFiles(map[string]string{"terraform.tfstate": fmt.Sprintf(
		`{"version": 4, "serial": 1, "lineage": "l", "resources": [%s]}`, strings.Join(resources, ","))})
	standIn(w)
	old := "resource \"kafka_user_scram_credential\" \"u\" {}\nresource \"kafka_quota\" \"q\" {}\n"
	for _, other := range otherTopics {
		old += fmt.Sprintf("resource %q %[1]q {}\n", other.kind)
	}
	w.Write(old)
	writeMovedBlocks(w)
	w.Write(configuration + clients)

	plan := w.Plan(tftest.Changes)
	plan.Contains(t, "Plan: 0 to add, 0 to change, 0 to destroy.")
	if n := plan.Count(" has moved to "); n != each*len(otherTopics)+2 {
		t.Errorf("%d resources have moved", n)
	}
	w.Apply(tftest.Success)
	w.Plan(tftest.NoChanges)
	w.Converge(configuration) // the cluster is shared
}

// standIn substitutes this provider for the old ones. Terraform starts them, but does not call their resources.
func standIn(w *tftest.Workspace) {
	w.T.Helper()
	built, err := tftest.ProviderDir()
	if err != nil {
		w.T.Fatal(err)
	}
	folder, overrides, settings := w.T.TempDir(), "dev_overrides {\n", w.Env["TF_CLI_CONFIG_FILE"]
	for _, other := range otherTopics {
		program := filepath.Join(folder, "terraform-provider-"+path.Base(other.provider))
		if err := os.Symlink(filepath.Join(built, "terraform-provider-kafkastorage"), program); err != nil {
			w.T.Fatal(err)
		}
		overrides += fmt.Sprintf("    %q = %q\n", other.provider, folder)
	}
	w.WriteFiles(map[string]string{"rc": strings.Replace(readText(settings), "dev_overrides {\n", overrides, 1)})
	w.Env["TF_CLI_CONFIG_FILE"] = filepath.Join(w.Dir, "rc")
}

// kafkaACLState returns a state with one kafka_acl resource in module.app.
func kafkaACLState(instances map[string]map[string]string) map[string]string {
	var list []any
	for key, attributes := range instances {
		list = append(list, map[string]any{"index_key": key, "schema_version": 1, "attributes": attributes})
	}
	return map[string]string{"terraform.tfstate": fmt.Sprintf(`{"version": 4, "serial": 1, "lineage": "l",
		"resources": [{"module": "module.app", "mode": "managed", "type": "kafka_acl", "name": "consumes",
		"instances": %s, "provider": "provider[\"registry.terraform.io/mongey/kafka\"]"}]}`, must(json.Marshal(list)))}
}

func TestRealMove_ACLModuleSharedByTwoStates(t *testing.T) {
	testenv.SkipShort(t)
	const variables = "variable \"name\" {}\nvariable \"consumes\" {}\n"
	c := freshSecure(t)
	examples := blocksOf(docs("guides/migrating.md"), "hcl")
	module := tftest.WithProvider(t, variables)
	module.Write(examples[0])
	writeMovedBlocks(module)

	var states []*tftest.Workspace
	for _, name := range []string{"first", "second"} {
		instances := map[string]map[string]string{}
		for i := range tftest.CasesOr(10) / 2 {
			instances[fmt.Sprint("t", i)] = map[string]string{
				"acl_principal": "User:" + name, "acl_host": "*", "acl_operation": "Read",
				"acl_permission_type": "Allow", "resource_type": "Topic", "resource_name": fmt.Sprint("t", i),
			}
		}
		topics := slices.Collect(maps.Keys(instances))

		w := tftest.WithProvider(t, plainKafka(c))
		w.ApplyConfig(tftest.Access("t", "User:"+name, tftest.ReadTopics(topics...)))
		w.WriteFiles(kafkaACLState(instances))
		w.Write(fmt.Sprintf("module \"app\" {\n source = %q\n name = %q\n consumes = %s\n}\n",
			must(filepath.Rel(w.Dir, module.Dir)), name, must(json.Marshal(topics))))
		standIn(w)
		w.MustRun(tftest.Success, "get")
		states = append(states, w)
	}
	c.Settle(t)
	before := kafkatest.NewAuditor(t, c.Bootstrap()).ACLs()

	module.Write(strings.Replace(examples[1], "read", "write", 1))
	states[0].Plan(tftest.Changes).Contains(t, `- "read"`, `+ "write"`)

	module.Write(examples[1])
	for _, w := range states {
		w.Apply(tftest.Success).Contains(t, "0 to add, 0 to change, 0 to destroy")
	}

	// No old provider reads a kafka_acl here, so this merges the moved resources instead.
	module.WriteFiles(map[string]string{"migration.tf": ""})
	module.Write(strings.Replace(examples[2], "kafka_acl", "kafkastorage_access", 1))
	states[0].Apply(tftest.Success).Contains(t, "1 to add, 0 to change, 0 to destroy")
	kafkatest.ExpectACLs(t, c, before...)
}
