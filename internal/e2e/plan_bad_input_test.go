// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Each of these would make a broker close the connection, or fill the terminal.
func TestBadInput_LongValuesGetOneShortError(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	const long = `locals { long = format("%040000d", 1) }` + "\n"

	for name, test := range map[string]struct{ provider, configuration string }{
		"topic name":     {"", `resource "kafkastorage_topic" "t" { name = local.long }`},
		"setting":        {"", configured(`"compression.type" = local.long`)},
		"setting name":   {"", configured(`(local.long) = 1`)},
		"principal":      {"", `resource "kafkastorage_access" "t" { principal = "User:${local.long}" }`},
		"group":          {"", tftest.Access("t", "User:a", "groups = { read = [local.long] }")},
		"permission":     {"", tftest.Access("t", "User:a", "permission = local.long")},
		"quota":          {"", tftest.ClientQuota("t", "user = local.long\nproducer_byte_rate = 1")},
		"user":           {"", tftest.ScramUser("t", "${local.long}", "512", `password = "a-secret"`)},
		"data source":    {"", `data "kafkastorage_access" "t" { group = local.long }`},
		"timeline":       {"", `data "kafkastorage_retention_timeline" "t" { topic = local.long }`},
		"function":       {"", `output "o" { value = provider::kafkastorage::parse_bytes("${local.long}x") }`},
		"client ID":      {"client_id = local.long", topic("t", 1, "")},
		"provider value": {"platform = local.long", topic("t", 1, "")},
		"import": {"", tftest.UserQuota("t", "a", 1, "") +
			"import {\nto = kafkastorage_client_quota.t\nid = \"${local.long}|user\"\n}"},
	} {
		w := tftest.WithProvider(t, long+providerBlock(fake.Bootstrap(), test.provider))
		w.Write(test.configuration)

		_, message, _ := strings.Cut(w.Plan(tftest.Failure).Text, "Error:")
		_, detail, _ := strings.Cut(message[strings.LastIndex(message, "local.long")+1:], "\n\n")
		if len(detail) > 1000 || strings.Contains(message, "Error:") || strings.Contains(message, "connection") {
			t.Errorf("%s: %.3000s", name, message)
		}
	}
}

func TestBadInput_NamesTheFix(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))

	w.ExpectError(topic("t", -1, ""), "Invalid Attribute Value", "between 1 and", "omit partitions")
	w.ExpectError(topic("t", 0, ""), "Invalid Attribute Value", "between 1 and")
	w.ExpectError(configured(`"retention.ms" = "3d"`), titleSetting, `provider::kafkastorage::parse_duration_ms("3d")`)
	w.ExpectError(configured(`"retention.bytes" = "5GiB"`), titleSetting, `provider::kafkastorage::parse_bytes("5GiB")`)
	w.ExpectError(`output "o" { value = provider::kafkastorage::segment_count(9223372036854775807, 1) }`,
		"Invalid function argument", "would exceed")
	w.ExpectError(tftest.Access("t", "User:legacy", "")+"import {\nto = kafkastorage_access.t\nid = \"legacy\"\n}",
		"No ACLs to import", `Use "User:legacy"`)
}

func TestBadInput_PrincipalWithoutAnyACLIsNotCalledReadOnly(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Permissions: kafkatest.PermissionsOn("other", "Read")})
	tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "")).
		ExpectError(topic("t", 1, "replication_factor = 1"), "Not authorized to create the topic", "kafka-acls.sh").
		Omits(t, "read-only")
}

func TestBadInput_TooManyPartitionsNeverReachABroker(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(topic("t", 2, ""))
	const title = "Too many partitions for one change"
	planned := func(arguments string) string {
		return `data "kafkastorage_reserved_storage" "s" { planned_topics = { n = { ` + arguments + ` } } }`
	}

	fake.ForgetRequests()
	w.ExpectError(topic("t", 2, "")+topic("n", 86_400_000, ""), title, "at most 10000")
	w.ExpectError(topic("t", 10_003, ""), title, "10001 new partitions")
	w.ExpectError(topic("t", 2, "")+planned("partitions = 10001"), "Invalid planned topic", "at most 10000")
	w.ExpectError(planned("replication_factor = 32768"), "Invalid Attribute Value")
	w.Write(unknownUntilApply("p", "86400000") +
		`resource "kafkastorage_topic" "t" {
		  name       = "t"
		  partitions = terraform_data.p.output
		}`)
	w.Apply(tftest.Failure).Contains(t, title)
	if sent := fake.Requests(); sent["CreatePartitions"] > 0 || fake.Partitions("t") != 2 || fake.Has("n") {
		t.Errorf("sent %v", sent)
	}

	w.Header = providerBlock(fake.Bootstrap(), `plan_validation = "offline"`)
	w.ExpectError(topic("t", 2, "")+topic("n", 1_000_000, ""), title)
	w.ExpectPlan(topic("t", 10_002, ""), titleKeyOrdering)
}

func TestBadInput_PartitionsAddedByHand(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(topic("t", 2, ""))

	other := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "adopt_existing = true"))
	other.ApplyConfig(topic("t", 5, ""))

	w.ExpectError(topic("t", 2, ""), titleFewer, "changed outside Terraform", "Set partitions = 5.").Omits(t, "taint")
	w.Converge(topic("t", 5, ""))
	w.ExpectError(topic("t", 2, ""), titleFewer, "terraform taint").Omits(t, "outside Terraform")
}

func TestBadInput_RemovedBlockOfAProtectedTopic(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "deletion_protection = true"))
	w.Converge(topic("a", 1, "") + topic("b", 1, ""))

	w.ExpectError(topic("a", 1, ""), titleProtected,
		"restore the topic's block", "deletion_protection = false on this topic")
	w.Converge(topic("a", 1, "") + topic("b", 1, "deletion_protection = false"))
	w.Converge(topic("a", 1, ""))
	w.ExpectError("", titleProtected)
	if !fake.Has("a") || fake.Has("b") {
		t.Error("want only topic a")
	}
}
