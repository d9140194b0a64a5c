// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// A connected producer is unaffected by a password rotation. During a rename, there is never a moment without a
// credential or a quota.
func TestRealScramCredential_ChangesWithoutInterruption(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.create(kafkatest.RealTopic{Name: "t", Partitions: 1})
	c.SetGrants(t, "orders", kafkatest.Grant{Operations: []string{"Write"}, TopicPrefix: "t"})
	w := tftest.WithProvider(t, c.provider("", noTLS))
	quota := tftest.ClientQuota("a", "user = \"orders\"\n  producer_byte_rate = 100000000")
	w.Converge(quota + tftest.ScramUser("a", "orders", "512", tftest.WriteOnlyPassword("first", 1)))
	c.Settle(t)
	writer := c.ClientAs(t, "orders", "first")
	produced := c.during(func(ctx context.Context) error { return writer.Produce(ctx, "t", "record") }, func() {
		w.Converge(quota + tftest.ScramUser("a", "orders", "512", tftest.WriteOnlyPassword("second", 2)))
		c.Settle(t)
	})
	if err := c.ClientAs(t, "orders", "first").Produce(t.Context(), "t", "record"); err == nil {
		t.Error("the old password still authenticates")
	}
	c.do(func(ctx context.Context) error { return c.ClientAs(t, "orders", "second").Produce(ctx, "t", "record") })

	credentials, quotas, err := c.client.Accounts(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	polled := c.during(func(ctx context.Context) error {
		hasCredentials, hasQuotas, err := c.client.Accounts(ctx)
		if err == nil && (hasCredentials < credentials || hasQuotas < quotas) {
			t.Errorf("%d of %d credentials, %d of %d quotas", hasCredentials, credentials, hasQuotas, quotas)
		}
		return err
	}, func() {
		w.Converge(tftest.ClientQuota("a", "user = \"billing\"\n  producer_byte_rate = 200000000") +
			tftest.ScramUser("a", "billing", "512", tftest.WriteOnlyPassword("second", 2)))
		w.Converge(tftest.ClientQuota("a", "client_id = \"billing\"\n  consumer_byte_rate = 200000000") +
			tftest.ScramUser("a", "billing", "256", tftest.WriteOnlyPassword("second", 2)))
	})
	t.Logf("produced %d records during the rotation; polled %d times", produced, polled)
	w.Destroy(tftest.Success)
}

func TestRealScramCredential_PlanFindsMissingPermissions(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	describes := kafkatest.Grant{Operations: []string{"Describe", "DescribeConfigs"}}
	c.SetGrants(t, kafkatest.UserWriter, describes)
	w.ExpectError(tftest.ScramUser("a", "orders", "512", tftest.WriteOnlyPassword("first", 1)),
		"Cannot change the SCRAM credential",
		"--allow-principal User:writer --operation Alter --cluster")
	quota := tftest.ClientQuota("a", "user = \"orders\"\n  producer_byte_rate = 1000")
	w.ExpectError(quota, "Cannot change the client quota", "--operation AlterConfigs --cluster")
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Grant{Operations: []string{"Alter", "AlterConfigs"}})
	w.ExpectError(tftest.ClientQuota("a", "ip = \"10.0.0.0/8\"\n  connection_creation_rate = 1"),
		"Cannot change the client quota").
		Omits(t, "client library")
	w.ExpectError(tftest.ClientQuota("a", "user = \"orders\"\n  producer_byte_rate = 0.5"), "Invalid client quota")
	w.Converge(quota + tftest.ScramUser("a", "orders", "512", tftest.WriteOnlyPassword("first", 1)))
	c.SetGrants(t, kafkatest.UserWriter)
	w.Plan(tftest.Failure).
		Contains(t, "Cannot read SCRAM credentials", "Cannot read client quotas",
			"--operation DescribeConfigs --cluster")
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Grant{Operations: []string{"Alter", "AlterConfigs"}})
	w.Destroy(tftest.Success)
}

func TestRealScramCredential_RenameAndDestroyEndAuthentication(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	w := tftest.WithProvider(t, plainKafka(c))
	auditor := kafkatest.NewSASLAuditor(t, c.Address(kafkatest.ListenerSASL))
	expectUsers := func(want ...string) {
		t.Helper()
		c.Settle(t)
		rejected := func(name string) bool { return !auditor.Authenticates(name, "secret") }
		kafkatest.ExpectObjects(t, slices.DeleteFunc([]string{"new", "old"}, rejected), want...)
	}

	for _, name := range []string{"old", "new"} {
		w.ApplyConfig(tftest.ScramUser("a", name, "512", `password = "secret"`))
		expectUsers(name)
	}

	c.SetGrants(t, "new", kafkatest.Grant{Operations: []string{"Alter", "DescribeConfigs"}})
	w.Header = c.provider(kafkatest.ListenerSASL, noTLS+saslBlock("scram-sha-512", "new", "secret"))
	w.ExpectError("", "Terraform would lock itself out", `"new" (SCRAM-SHA-512)`)
	w.ExpectPlan(tftest.ScramUser("a", "new", "512", `password = "other"`),
		"Warning: The provider's own password changes")

	w.Header = plainKafka(c)
	w.ApplyConfig("")
	expectUsers()
}

// The broker is the oracle: exactly the users that it does not authenticate get the warning, and only once.
func TestRealScramCredential_WarnsOfANameThatCannotAuthenticate(t *testing.T) {
	testenv.SkipShort(t)
	const warning = "Warning: User will not be able to authenticate"
	c := freshSecure(t)
	w := tftest.WithProvider(t, plainKafka(c))
	auditor := kafkatest.NewSASLAuditor(t, c.Address(kafkatest.ListenerSASL))

	for _, name := range []string{"jürgen", "j. doe+ci@example.com", "注文"} {
		applied := w.ApplyConfig(tftest.ScramUser("a", name, "512", `password = "secret"`))
		c.Settle(t)
		if authenticates := auditor.Authenticates(name, "secret"); authenticates == (applied.Count(warning) > 0) {
			t.Errorf("%q authenticates: %t\n%s", name, authenticates, applied.Text)
		}
		w.Plan(tftest.NoChanges).Omits(t, "Warning")
	}
	w.Destroy(tftest.Success).Omits(t, "Warning")
}
