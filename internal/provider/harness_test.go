// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/provider"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func TestMain(m *testing.M) { tftest.Main(func() int { return kafkatest.Main(m) }) }

var providerBlock, plainKafka, unknownUntilApply = tftest.ProviderBlock, tftest.PlainKafka, tftest.UnknownUntilApply

var tieredFake = kafkatest.TieredFake

// factories serve the provider inside the test process.
var factories = map[string]func() (tfprotov6.ProviderServer, error){
	"kafkastorage": func() (tfprotov6.ProviderServer, error) { return server.New(provider.New("test")()), nil },
}

// onNewest selects the newest Terraform instead of the one on PATH, if .ci/test provides it.
func onNewest(t *testing.T) {
	t.Helper()
	testenv.RequireTerraform(t)
	if newest := tftest.Newest(); newest != "" {
		t.Setenv("TF_ACC_TERRAFORM_PATH", newest)
	}
}

// cluster is a fake or real Kafka cluster.
type cluster interface{ Bootstrap() string }

// withQuota configures a platform and a storage limit, with more appended to storage_quota.
func withQuota(c cluster, platform string, capacity int64, more string) string {
	return providerBlock(c.Bootstrap(),
		fmt.Sprintf("platform = %q\n  storage_quota {\n    capacity_bytes = %d\n    %s\n  }", platform, capacity, more))
}

// eventStreams configures the provider for an Event Streams instance, of which 90% may be reserved.
func eventStreams(c cluster, capacity int64, more string) string {
	return withQuota(c, "event_streams", capacity, more)
}

// topic returns a topic resource with additional arguments in body.
func topic(name string, partitions int, body string) string {
	return topicAt(name, name, partitions, body)
}

// topicAt is like [topic], but with a label that differs from the name.
func topicAt(label, name string, partitions int, body string) string {
	return fmt.Sprintf("resource \"kafkastorage_topic\" %q {\n  name       = %q\n  partitions = %d\n  %s\n}\n",
		label, name, partitions, body)
}

// configured returns topic "t" with one partition and the given config entries.
func configured(settings string) string {
	return topic("t", 1, "config = { "+settings+" }")
}

// tiered returns a tiered storage resource with additional arguments in body.
func tiered(topic, body string) string {
	return fmt.Sprintf("resource \"kafkastorage_topic_tiered_storage\" \"t\" {\n  topic = %s\n  %s\n}\n", topic, body)
}

// removedBlock returns a removed block with destroy = false.
func removedBlock(address string) string {
	return fmt.Sprintf("removed {\n  from = %s\n  lifecycle {\n    destroy = false\n  }\n}\n", address)
}

// alter changes a topic's settings outside Terraform.
func alter(t *testing.T, fake *kafkatest.Fake, topic string, settings map[string]string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()

	if err := fake.Alter(ctx, topic, settings); err != nil {
		t.Fatal(err)
	}
}

// expectOverrides asserts a topic's overrides.
func expectOverrides(t *testing.T, fake *kafkatest.Fake, topic string, want map[string]string) {
	t.Helper()
	if diff := cmp.Diff(want, fake.Overrides(topic), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("settings of %s (-want +got):\n%s", topic, diff)
	}
}

// importTopic imports the named topic as kafkastorage_topic.t.
func importTopic(w *tftest.Workspace, name string) {
	w.T.Helper()
	w.MustRun(tftest.Success, "import", "-no-color", "-input=false", topicT, name)
}

// expectBetween asserts that an attribute in the state is a number within two bounds.
func expectBetween(t *testing.T, values map[string]any, attribute string, least, most int64) {
	t.Helper()
	number, _ := values[attribute].(json.Number)
	if got, err := number.Int64(); err != nil || got < least || got > most {
		t.Errorf("%s is %v, want %d to %d", attribute, values[attribute], least, most)
	}
}
