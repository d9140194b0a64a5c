// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const proxyPassword = "secret-of-the-proxy"

// dataBlock returns a kafkastorage_reserved_storage block.
func dataBlock(body string) string {
	return "data \"kafkastorage_reserved_storage\" \"all\" {\n" + body + "\n}\n"
}

var providerBlock, plainKafka, unknownUntilApply = tftest.ProviderBlock, tftest.PlainKafka, tftest.UnknownUntilApply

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

func movedBlock(from, to string) string {
	return fmt.Sprintf("moved {\n  from = %s\n  to   = %s\n}\n", from, to)
}

func protected(c cluster) string {
	return providerBlock(c.Bootstrap(), "advice = false\ndata_loss_protection = true")
}

func retaining(ms, consent string) string {
	return topic("t", 1, `config = { "retention.ms" = `+ms+" }\n"+consent)
}

const allowsOneDay = `allow_data_loss = { "retention.ms" = 86400000 }`

const (
	bothProtections = "deletion_protection = true\n  data_loss_protection = true"
	tieredRecords   = 200
)

const (
	// reference makes Terraform plan the topic before its tiered storage.
	reference           = topicT + ".name"
	allowRemoteDeletion = "\n  delete_remote_data_on_disable = true"
	tieredOn            = `"remote.storage.enable" = true`
)

// minimalTopic is a topic that uses only the cluster's defaults.
const minimalTopic = "resource \"kafkastorage_topic\" \"t\" {\n  name = \"t\"\n}\n"

// declared is a topic with 7 days of retention. At 850 B/s it grows to 496 MiB.
func declared(name string, rate int, more string) string {
	return topic(name, 3, fmt.Sprintf(`replication_factor = 1
  throughput_bytes_per_second = %d
  config = { "segment.bytes" = 4194304 }
  %s`, rate, more))
}

const (
	enableKey = "remote.storage.enable"
	localKey  = "local.retention.ms"
	flagKey   = "remote.log.delete.on.disable"
	policyKey = "remote.log.msk.disable.policy"

	switchedOff = `config = { "remote.storage.enable" = false }` + allowRemoteDeletion
)

func onPlatform(c cluster, name string) string {
	return providerBlock(c.Bootstrap(), fmt.Sprintf("platform = %q\n  advice = false", name))
}

// rotatingProvider configures the provider with an argument that is unknown in the plan that changes the key.
func rotatingProvider(c cluster, key int, more string) string {
	return fmt.Sprintf(`
resource "terraform_data" "key" {
  input            = %q
  triggers_replace = %d
}
provider "kafkastorage" {
  bootstrap_servers = split(",", terraform_data.key.output)
  advice            = false
  tls { enabled = false }
  %s
}
`, c.Bootstrap(), key, more)
}

func importBlock(address, id string) string {
	return fmt.Sprintf("import {\n  to = %s\n  id = %q\n}\n", address, id)
}

func oauth(arguments ...string) string {
	return "sasl {\n mechanism = \"oauthbearer\"\n oauth {\n" + strings.Join(arguments, "\n") + "\n}\n}\n"
}
