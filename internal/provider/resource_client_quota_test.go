// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const (
	titleQuotaExists = "Client quota exists already"
	titleDeadQuota   = "Quota of client ids reaches nobody"
)

// clientQuota is one quota.
func clientQuota(label, body string) string {
	return fmt.Sprintf("resource \"kafkastorage_client_quota\" %q {\n  %s\n}\n", label, body)
}

// A quota changes in place, also for whom it is, and leaves the rates of others alone.
func TestClientQuota_ChangesInPlace(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	other := clientQuota("b", "user = \"orders\"\n  consumer_byte_rate = 7000")
	w.Converge(other + clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 1000\n  request_percentage = 0.1"))
	for _, body := range []string{
		"user = \"orders\"\n  producer_byte_rate = 2000\n  request_percentage = 150.125",
		"user = \"orders\"\n  producer_byte_rate = 2000",
		"user = \"<default>\"\n  producer_byte_rate = 2000",
		"user = \"orders\"\n  client_id = \"app\"\n  producer_byte_rate = 9007199254740992",
		"ip = \"10.0.0.1\"\n  connection_creation_rate = 5",
	} {
		w.Write(other + clientQuota("a", body))
		w.Plan(tftest.Changes).Contains(t, "0 to add, 1 to change, 0 to destroy")
		w.Converge(other + clientQuota("a", body))
	}
	w.Converge(other + clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 1\n  "+createFirst))
	w.Apply(tftest.Success, "-replace=kafkastorage_client_quota.a")
	w.Plan(tftest.NoChanges)
	w.Taint("kafkastorage_client_quota.a")
	w.Apply(tftest.Success)
	w.Converge(other)
	w.Destroy(tftest.Success)
}

// What Kafka would accept in silence is an error at plan, or a warning where a rate can reach nobody.
func TestClientQuota_Refusals(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	a := clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 1000")
	w.Converge(a)
	for _, test := range []struct{ configuration, title, says string }{
		{
			a + clientQuota("b", "user = \"User:billing\"\n  producer_byte_rate = 1"),
			"Client quota would match nobody", `user = "billing"`,
		},
		{a + clientQuota("b", "user = \"billing\""), "Client quota is incomplete", "producer_byte_rate"},
		{
			a + clientQuota("b", "user = \"orders\"\n  producer_byte_rate = 1"),
			titleTwoResources, "producer_byte_rate of user orders",
		},
		{a + clientQuota("b", "producer_byte_rate = 1"), "Client quota is incomplete", "client_id"},
		{a + clientQuota("b", "user = \"\"\n  producer_byte_rate = 1"), "Invalid Attribute Value Length", "user"},
	} {
		w.ExpectError(test.configuration, test.title, test.says)
	}
	w.Write(forget("kafkastorage_client_quota.a"))
	w.Apply(tftest.Success)
	other := clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 2000")
	w.ExpectError(other, titleQuotaExists, "1000", "adopt_existing")
	w.Write(
		unknownUntilApply(
			"l",
			"2000",
		) + clientQuota(
			"a",
			"user = \"orders\"\n  producer_byte_rate = terraform_data.l.output",
		),
	)
	w.Apply(tftest.Failure).Contains(t, titleQuotaExists)
	w.Converge(a) // the same value is taken over

	client := clientQuota("c", "client_id = \"app\"\n  producer_byte_rate = 1000")
	w.Write(a + client + clientQuota("d", "user = \"<default>\"\n  consumer_byte_rate = 1000"))
	w.Plan(tftest.Changes).Omits(t, "Warning")
	both := a + client + clientQuota("d", "user = \"<default>\"\n  producer_byte_rate = 1000")
	w.Write(both)
	w.Plan(tftest.Changes).Contains(t, titleDeadQuota)
	w.Apply(tftest.Success)
	w.Plan(tftest.NoChanges).Omits(t, "Warning")

	fake.Fail(t, kafkatest.Fault{Request: "DescribeClientQuotas", Code: "UNSUPPORTED_VERSION"})
	w.Plan(tftest.Failure).Contains(t, "Client quotas cannot be read", "a later Kafka")
}

// An import takes an entity over by the ids of kafka_quota and by our own, with all of its rates.
func TestClientQuota_Import(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	for id, entity := range map[string]string{
		"orders|user":            `user = "orders"`,
		"entity-default|user":    `user = "<default>"`,
		"<default>|client-id":    `client_id = "<default>"`,
		"or|user|ders|client-id": "user = \"or\"\n  client_id = \"ders\"",
		"10.0.0.1|ip":            `ip = "10.0.0.1"`,
		"a|b|user":               `user = "a|b"`,
	} {
		rates := "\n  producer_byte_rate = 1\n  consumer_byte_rate = 2"
		if entity[:2] == "ip" {
			rates = "\n  connection_creation_rate = 1"
		}
		w.Converge(clientQuota("a", entity+rates))
		w.MustRun(tftest.Success, "state", "rm", "kafkastorage_client_quota.a")
		w.MustRun(tftest.Success, "import", "-no-color", "kafkastorage_client_quota.a", id)
		w.Plan(tftest.NoChanges)
	}
	w.MustRun(tftest.Success, "state", "rm", "kafkastorage_client_quota.a")
	w.MustRun(tftest.Failure, "import", "-no-color", "kafkastorage_client_quota.a", "orders").
		Contains(t, "Invalid import id")
}

// A list block finds all credentials and all client quotas, each with what an import of it needs.
func TestClientQuota_Lists(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(user("a", "orders", "512", `password = "first"`) + user("b", "billing", "256", `password = "second"`) +
		clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 1") +
		clientQuota("b", "client_id = \"<default>\"\n  producer_byte_rate = 1"))
	for kind, want := range map[string][]string{
		"kafkastorage_scram_credential": {`"billing" (SCRAM-SHA-256)`, `"orders" (SCRAM-SHA-512)`},
		"kafkastorage_client_quota":     {"client-id <default>", "user orders"},
	} {
		if got, said := listed(t, fake, kind, 0, nil); !slices.Equal(got, want) || said != 0 {
			t.Errorf("%s: %q, with %d messages", kind, got, said)
		}
		if got, _ := listed(t, fake, kind, 1, nil); !slices.Equal(got, want[:1]) {
			t.Errorf("one %s: %q", kind, got)
		}
	}
}
