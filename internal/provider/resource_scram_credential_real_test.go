// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package provider_test

import (
	"context"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// A client writes on while its password changes, and needs the new one to log in again. While names and mechanisms
// change, no user is ever without a credential, and no client without its quota.
func TestRealScramCredential_LocksNobodyOut(t *testing.T) {
	c := freshSecure(t)
	c.create(kafkatest.RealTopic{Name: "t", Partitions: 1})
	c.SetGrants(t, "orders", kafkatest.Grant{Operations: []string{"Write"}, TopicPrefix: "t"})
	w := tftest.WithProvider(t, c.provider("", noTLS))
	quota := clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 100000000")
	w.Converge(quota + user("a", "orders", "512", written("first", 1)))
	c.Settle(t)
	writer := c.ClientAs(t, "orders", "first")
	written1 := c.during(func(ctx context.Context) error { return writer.Produce(ctx, "t", "record") }, func() {
		w.Converge(quota + user("a", "orders", "512", written("second", 2)))
		c.Settle(t)
	})
	if err := c.ClientAs(t, "orders", "first").Produce(t.Context(), "t", "record"); err == nil {
		t.Error("the old password still logs in")
	}
	c.do(func(ctx context.Context) error { return c.ClientAs(t, "orders", "second").Produce(ctx, "t", "record") })

	credentials, quotas, err := c.client.Accounts(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	looked := c.during(func(ctx context.Context) error {
		hasCredentials, hasQuotas, err := c.client.Accounts(ctx)
		if err == nil && (hasCredentials < credentials || hasQuotas < quotas) {
			t.Errorf("%d of %d credentials, %d of %d quotas", hasCredentials, credentials, hasQuotas, quotas)
		}
		return err
	}, func() {
		w.Converge(clientQuota("a", "user = \"billing\"\n  producer_byte_rate = 200000000") +
			user("a", "billing", "512", written("second", 2)))
		w.Converge(clientQuota("a", "client_id = \"billing\"\n  consumer_byte_rate = 200000000") +
			user("a", "billing", "256", written("second", 2)))
	})
	t.Logf("written %d times while the password changed; looked %d times", written1, looked)
	w.Destroy(tftest.Success)
}

// during does one thing again and again while another one runs, and returns how often.
func (c secureCluster) during(again func(context.Context) error, run func()) (times int) {
	c.t.Helper()
	stop, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		for ; ; times++ {
			select {
			case <-stop:
				return
			default:
			}
			if err := again(c.t.Context()); err != nil {
				c.t.Errorf("after %d times: %v", times, err)
				return
			}
		}
	}()
	run()
	close(stop)
	<-done
	return times
}

// A missing right, and what the broker would refuse, are errors at plan.
func TestRealScramCredential_MissingRights(t *testing.T) {
	c := freshSecure(t)
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	describes := kafkatest.Grant{Operations: []string{"Describe", "DescribeConfigs"}}
	c.SetGrants(t, kafkatest.UserWriter, describes)
	w.ExpectError(user("a", "orders", "512", written("first", 1)), "Kafka refuses to change the user",
		"--allow-principal User:writer --operation Alter --cluster")
	quota := clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 1000")
	w.ExpectError(quota, "Kafka refuses the client quota", "--operation AlterConfigs --cluster")
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Grant{Operations: []string{"Alter", "AlterConfigs"}})
	w.ExpectError(clientQuota("a", "ip = \"10.0.0.0/8\"\n  connection_creation_rate = 1"),
		"Kafka refuses the client quota").
		Omits(t, "client library")
	w.ExpectError(clientQuota("a", "user = \"orders\"\n  producer_byte_rate = 0.5"), "Kafka refuses the client quota")
	w.Converge(quota + user("a", "orders", "512", written("first", 1)))
	c.SetGrants(t, kafkatest.UserWriter)
	w.Plan(tftest.Failure).
		Contains(t, "Users cannot be read", "Client quotas cannot be read", "--operation DescribeConfigs --cluster")
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Grant{Operations: []string{"Alter", "AlterConfigs"}})
	w.Destroy(tftest.Success)
}
