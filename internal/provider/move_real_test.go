// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package provider_test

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
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// otherTopic is a topic resource of another provider, with the attributes that its documentation lists.
type otherTopic struct{ provider, kind, attributes string }

// The settings in these states are outdated: those of the cluster count.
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

// successor is the configuration that takes its place.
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

// movedSettings are what topics set, in the spelling of the configuration.
var movedSettings = []map[string]string{
	nil,
	{"retention.ms": "604800000"}, // Kafka's default
	{"cleanup.policy": "compact", "min.cleanable.dirty.ratio": "0.50"},
	{"remote.storage.enable": "true", "retention.ms": "86400000", "local.retention.ms": "3600000"},
	{"remote.storage.enable": "true", "retention.bytes": "5368709120", "local.retention.bytes": "1073741824"},
}

// The command of the guide writes moved blocks for the resources of each provider, and the plan with them changes
// nothing.
func TestRealMove_PlansClean(t *testing.T) {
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
	clients := user("u", "moved", "512", "iterations = 8192\n  password = \"secret\"") +
		clientQuota("q", "user = \"moved\"\n  producer_byte_rate = 1000")
	w.Converge(clients) // as the other provider has left them
	resources = append(resources, otherClients)
	w.Write(configuration + clients)
	w.WriteFiles(map[string]string{"terraform.tfstate": fmt.Sprintf(
		`{"version": 4, "serial": 1, "lineage": "l", "resources": [%s]}`, strings.Join(resources, ","))})
	standIn(w)
	command := blocksOf(docs("guides/migrating.md"), "shell")[0]
	if got := w.StartProgram("bash", "-euo", "pipefail", "-c", command).Wait(); got.Code != 0 {
		t.Fatal(got.Text)
	}

	plan := w.Plan(tftest.Changes)
	plan.Contains(t, "Plan: 0 to add, 0 to change, 0 to destroy.")
	if n := plan.Count(" has moved to "); n != each*len(otherTopics)+2 {
		t.Errorf("%d resources have moved", n)
	}
	w.Apply(tftest.Success)
	w.Plan(tftest.NoChanges)
	w.Converge(configuration) // the cluster is shared
}

// standIn gives Terraform something to start for the providers of a state, which it has to, but asks them nothing.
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
