// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts_test

import (
	"fmt"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const titleQuotaExists = "Client quota already exists"

// Even the entity changes in place, and the rates of another resource are unaffected.
func TestClientQuota_ChangesInPlace(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	other := tftest.ClientQuota("b", "user = \"orders\"\n  consumer_byte_rate = 7000")
	w.Converge(other + tftest.ClientQuota("a",
		"user = \"orders\"\n  producer_byte_rate = 1000\n  request_percentage = 0.1"))
	for _, body := range []string{
		"user = \"orders\"\n  producer_byte_rate = 2000\n  request_percentage = 150.125",
		"user = \"orders\"\n  producer_byte_rate = 2000",
		"user = \"<default>\"\n  producer_byte_rate = 2000",
		"user = \"orders\"\n  client_id = \"app\"\n  producer_byte_rate = 9007199254740992",
		"ip = \"10.0.0.1\"\n  connection_creation_rate = 5",
	} {
		w.ApplyConfig(other+tftest.ClientQuota("a", body)).Contains(t, "0 to add, 1 to change, 0 to destroy")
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
		"curly quotes": {`user = "“b”"`, rate, mistyped, `mean "b"`},
		"default":      {`client_id = "default"`, rate, mistyped, `"<default>"`},
	} {
		t.Run(name, func(t *testing.T) {
			configuration := tftest.UserQuota("a", "a", 1, "") + tftest.ClientQuota("b", test.entity+"\n"+test.rate)
			w.For(t).ExpectPlan(configuration, test.title, test.detail)
		})
	}
}

func TestClientQuota_Adoption(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	tftest.WithProvider(t, plainKafka(fake)).ApplyConfig(tftest.UserQuota("a", "orders", 5000, ""))

	w.Env["KAFKASTORAGE_ADOPT_EXISTING"] = "true"
	w.ExpectPlan(tftest.UserQuota("a", "orders", 10, ""), "Warning: Existing client quota", "from 5000 to 10")
	delete(w.Env, "KAFKASTORAGE_ADOPT_EXISTING")
	w.ExpectError(tftest.UserQuota("a", "orders", 10, ""), titleQuotaExists, "5000", "adopt_existing")

	w.Write(unknownUntilApply("l", "10") + tftest.UserQuota("a", "orders", "terraform_data.l.output", ""))
	w.Apply(tftest.Failure).Contains(t, titleQuotaExists)
	w.Converge(tftest.UserQuota("a", "orders", 5000, "")) // an equal value needs no consent
}

func TestClientQuota_DefaultUserOverridesClientID(t *testing.T) {
	t.Parallel()
	_, w := onFake(t)
	client := tftest.ClientQuota("c", "client_id = \"app\"\n  producer_byte_rate = 1000")
	w.ExpectPlan(client + tftest.ClientQuota("d", "user = \"<default>\"\n  consumer_byte_rate = 1000"))

	w.ApplyConfig(client+tftest.UserQuota("d", "<default>", 1000, "")).Contains(t,
		"overridden by the default user quota")
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
}

func TestClientQuota_IgnoresUnknownEntityTypes(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	fake.ListPrefixQuota()
	w.ExpectPlan(tftest.ClientQuota("c", "client_id = \"app\"\n  producer_byte_rate = 1000"))
}

func TestClientQuota_UnsupportedByTheCluster(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	fake.Fail(t, kafkatest.Fault{Request: "DescribeClientQuotas", Code: "UNSUPPORTED_VERSION"})
	w.ExpectError(tftest.UserQuota("a", "orders", 1, ""), "Cannot read client quotas", "Upgrade Kafka")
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
		resources += tftest.ClientQuota(label, entity+rates)
		imports += fmt.Sprintf("import {\n  to = kafkastorage_client_quota.%s\n  id = %q\n}\n", label, id)
	}
	tftest.WithProvider(t, plainKafka(fake)).ApplyConfig(resources)
	w.ExpectPlan(resources+imports, "7 to import, 0 to add, 0 to change, 0 to destroy")

	w.Write(tftest.UserQuota("a", "orders", 1, ""))
	w.MustRun(tftest.Failure, "import", "-no-color", "kafkastorage_client_quota.a", "orders").
		Contains(t, "Invalid import ID")
}
