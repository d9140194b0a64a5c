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

const titleQuotaExists = "Client quota already exists"

// userQuota returns a block with a user's producer_byte_rate and the additional arguments in body.
func userQuota(label, user string, rate any, body string) string {
	return clientQuota(label, fmt.Sprintf("user = %q\n  producer_byte_rate = %v\n  %s", user, rate, body))
}

// clientQuota returns a kafkastorage_client_quota block.
func clientQuota(label, body string) string {
	return fmt.Sprintf("resource \"kafkastorage_client_quota\" %q {\n  %s\n}\n", label, body)
}

// Even the entity changes in place, and the rates of another resource are unaffected.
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
		w.ApplyConfig(other+clientQuota("a", body)).Contains(t, "0 to add, 1 to change, 0 to destroy")
		w.Plan(tftest.NoChanges).Omits(t, "Warning")
	}
	w.Converge(other)
}

func TestClientQuota_PlanChecks(t *testing.T) {
	t.Parallel()
	const invalid, mistyped, missing = "Error: Invalid client quota", "Warning: Name may be", "Error: Missing Attribute"
	const rate = "producer_byte_rate = 1"
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `plan_validation = "offline"`))

	for name, test := range map[string]struct{ entity, rate, title, detail string }{
		"principal":    {`user = "User:b"`, rate, "Error: Client quota would not match any user", `user = "b"`},
		"no rate":      {`user = "b"`, "", missing, "producer_byte_rate"},
		"no entity":    {"", rate, missing, "client_id"},
		"empty user":   {`user = ""`, rate, "Error: Invalid Attribute Value Length", "user"},
		"duplicate":    {`user = "a"`, rate, "Error: Two resources manage the same client quota", "rate of user a"},
		"zero":         {`user = "b"`, "producer_byte_rate = 0", invalid, "greater than 0"},
		"fraction":     {`user = "b"`, "producer_byte_rate = 0.5", invalid, "whole number"},
		"wrong entity": {`ip = "10.0.0.1"`, rate, invalid, "requires user or client_id"},
		"asterisk":     {`user = "*"`, rate, mistyped, `"<default>"`},
		"default":      {`client_id = "default"`, rate, mistyped, `"<default>"`},
	} {
		t.Run(name, func(t *testing.T) {
			configuration := userQuota("a", "a", 1, "") + clientQuota("b", test.entity+"\n"+test.rate)
			w.For(t).ExpectPlan(configuration, test.title, test.detail)
		})
	}
}

func TestClientQuota_Adoption(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	tftest.WithProvider(t, plainKafka(fake)).ApplyConfig(userQuota("a", "orders", 5000, ""))

	w.Env["KAFKASTORAGE_ADOPT_EXISTING"] = "true"
	w.ExpectPlan(userQuota("a", "orders", 10, ""), "Warning: Existing client quota", "from 5000 to 10")
	delete(w.Env, "KAFKASTORAGE_ADOPT_EXISTING")
	w.ExpectError(userQuota("a", "orders", 10, ""), titleQuotaExists, "5000", "adopt_existing")

	w.Write(unknownUntilApply("l", "10") + userQuota("a", "orders", "terraform_data.l.output", ""))
	w.Apply(tftest.Failure).Contains(t, titleQuotaExists)
	w.Converge(userQuota("a", "orders", 5000, "")) // an equal value needs no consent
}

func TestClientQuota_DefaultUserOverridesClientID(t *testing.T) {
	t.Parallel()
	_, w := onFake(t)
	client := clientQuota("c", "client_id = \"app\"\n  producer_byte_rate = 1000")
	w.ExpectPlan(client + clientQuota("d", "user = \"<default>\"\n  consumer_byte_rate = 1000"))

	w.ApplyConfig(client+userQuota("d", "<default>", 1000, "")).Contains(t, "overridden by the default user quota")
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
}

func TestClientQuota_IgnoresUnknownEntityTypes(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	fake.ListPrefixQuota()
	w.ExpectPlan(clientQuota("c", "client_id = \"app\"\n  producer_byte_rate = 1000"))
}

func TestClientQuota_UnsupportedByTheCluster(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	fake.Fail(t, kafkatest.Fault{Request: "DescribeClientQuotas", Code: "UNSUPPORTED_VERSION"})
	w.ExpectError(userQuota("a", "orders", 1, ""), "Cannot read client quotas", "Upgrade Kafka")
}

// An import includes all rates of the entity, and accepts the IDs of kafka_quota.
func TestClientQuota_Import(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	var resources, imports string
	for id, entity := range map[string]string{
		"orders|user":            `user = "orders"`,
		"entity-default|user":    `user = "<default>"`,
		"<default>|client-id":    `client_id = "<default>"`,
		"or|user|ders|client-id": "user = \"or\"\n  client_id = \"ders\"",
		"10.0.0.1|ip":            `ip = "10.0.0.1"`,
		"my-entity-default|user": `user = "my-entity-default"`,
		"a|b|user":               `user = "a|b"`,
	} {
		rates := "\n  producer_byte_rate = 1\n  consumer_byte_rate = 2"
		if entity[:2] == "ip" {
			rates = "\n  connection_creation_rate = 1"
		}
		label := fmt.Sprintf("q%x", id)
		resources += clientQuota(label, entity+rates)
		imports += fmt.Sprintf("import {\n  to = kafkastorage_client_quota.%s\n  id = %q\n}\n", label, id)
	}
	tftest.WithProvider(t, plainKafka(fake)).ApplyConfig(resources)
	w.ExpectPlan(resources+imports, "7 to import, 0 to add, 0 to change, 0 to destroy")

	w.Write(userQuota("a", "orders", 1, ""))
	w.MustRun(tftest.Failure, "import", "-no-color", "kafkastorage_client_quota.a", "orders").
		Contains(t, "Invalid import ID")
}

func TestList_CredentialsAndClientQuotas(t *testing.T) {
	fake, w := onFake(t)
	w.Converge(user("a", "orders", "512", `password = "first"`) + user("b", "billing", "256", `password = "second"`) +
		clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 1") +
		clientQuota("b", "client_id = \"<default>\"\n  producer_byte_rate = 1"))
	for kind, want := range map[string][]string{
		"kafkastorage_scram_credential": {`"billing" (SCRAM-SHA-256)`, `"orders" (SCRAM-SHA-512)`},
		"kafkastorage_client_quota":     {"client-id <default>", "user orders"},
	} {
		if got, diagnostics := listed(t, fake, kind, 0, nil); !slices.Equal(got, want) || diagnostics != 0 {
			t.Errorf("%s: %q, with %d messages", kind, got, diagnostics)
		}
		if got, _ := listed(t, fake, kind, 1, nil); !slices.Equal(got, want[:1]) {
			t.Errorf("one %s: %q", kind, got)
		}
	}
}
