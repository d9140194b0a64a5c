// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// What the provider says about users and client quotas.
func TestMessages_OfClients(t *testing.T) {
	t.Parallel()
	const secret = "a-secret"
	ctx, fake := t.Context(), kafkatest.StartFake(t, kafkatest.FakeOptions{})
	settings := providerconfig.Settings{Kafka: kafka.Config{Servers: strings.Split(fake.Bootstrap(), ",")}}
	s, err := newSession(settings, "test", false)
	if err != nil {
		t.Fatal(err)
	}
	defer s.client.Close()

	user := &scramModel{Iterations: types.Int64Value(4096), Password: types.StringValue(secret)}
	user.Username, user.Mechanism = types.StringValue("orders"), types.StringValue("SCRAM-SHA-512")
	quota := &clientQuotaModel{ProducerByteRate: types.Float64Value(5242880)}
	quota.User = types.StringValue("orders")
	asked := clientChange[scramModel]{given: user, isNew: true}
	refused := append(user.write(ctx, s, asked), quota.write(ctx, s, clientChange[clientQuotaModel]{})...)
	if refused != nil {
		t.Fatal(refused)
	}
	var all []problem.Problem
	for range 3 {
		all = append(all, s.checkOwners(nil, []string{"producer_byte_rate of user billing"})...)
	}
	all = append(all, user.check(ctx, s, asked)...)
	s.settings.AdoptExisting = true
	all = append(all, user.check(ctx, s, asked)...)
	s.settings.AdoptExisting = false
	withoutPassword := &scramModel{scramIdentity: user.scramIdentity}
	all = append(all, user.check(ctx, s, clientChange[scramModel]{given: withoutPassword})...)
	s.settings.Platform = reservation.MSK
	all = append(all, user.check(ctx, s, asked)...)

	check := func(change func(*clientQuotaModel)) {
		other := *quota
		change(&other)
		all = append(all, other.check(ctx, s, clientChange[clientQuotaModel]{isKnown: true, isNew: true})...)
	}
	check(func(m *clientQuotaModel) { m.ProducerByteRate = types.Float64Value(1048576) })
	check(func(m *clientQuotaModel) { m.ProducerByteRate = types.Float64Null() })
	check(func(m *clientQuotaModel) { m.User = types.StringValue("User:orders") })
	s.clients.use("producer_byte_rate of user <default>")
	check(func(m *clientQuotaModel) { m.User, m.ClientID = types.StringNull(), types.StringValue("app") })
	if slices.ContainsFunc(all, func(p problem.Problem) bool { return strings.Contains(p.Detail, secret) }) {
		t.Error("a password is in a message")
	}
	kafkatest.Messages(t, "Users and client quotas", all)
}
