// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// accessTo is a model of one ACL.
func accessTo(principal string, kind access.Type, operation, name string) *accessModel {
	m := &accessModel{}
	of := access.Identity{Principal: principal, Host: access.Wildcard}
	m.setIdentity(of)
	m.setACLs(access.Set{{Identity: of, Type: kind, Operation: operation, Name: name}: true})
	return m
}

// What the provider says about ACLs.
func TestMessages_OfAccess(t *testing.T) {
	t.Parallel()
	ctx, fake := t.Context(), kafkatest.StartFake(t, kafkatest.FakeOptions{
		Shown: map[string]string{"allow.everyone.if.no.acl.found": "true"},
	})
	fake.CreateTopic(t, "orders", 1, nil)
	settings := providerconfig.Settings{Kafka: kafka.Config{Servers: strings.Split(fake.Bootstrap(), ",")}}
	s, err := newSession(settings, "test", false)
	if err != nil {
		t.Fatal(err)
	}
	defer s.client.Close()

	all := slices.Concat(
		access.CheckOperation(access.Topics, "DescribeConfigs"), access.CheckOperation(access.Groups, "any"),
		access.CheckName(access.Topics, ""), access.CheckName(access.Topics, `\*`),
		access.CheckPrincipal("CN=billing"), access.CheckHost("localhost"),
	)
	var none clientChange[accessModel]
	all = append(all, accessTo("User:a", access.Groups, "write", "g").check(ctx, s, none)...)
	all = append(all, accessTo("User:a", access.Topics, "read", "orders").check(ctx, s, none)...)
	all = append(all, accessTo("User:a", access.Cluster, "describe", "").check(ctx, s, none)...)
	own := accessTo("User:ANONYMOUS", access.Cluster, "alter", "")
	for _, held := range []*accessModel{
		own, accessTo("User:a", access.Topics, "read", "x"), accessTo("User:b", access.Cluster, "describe", ""),
	} {
		if problems := held.write(ctx, s, none); problems != nil {
			t.Fatal(problems)
		}
	}
	exclusive := accessTo("User:a", access.Topics, "read", "y")
	exclusive.Exclusive = types.BoolValue(true)
	all = append(all, exclusive.check(ctx, s, none)...)
	s.settings.AdoptExisting = true
	all = append(all, exclusive.check(ctx, s, none)...)
	s.settings.Kafka.SASL = &kafka.SASL{Mechanism: kafka.AWSIAM}
	all = append(all, (*accessModel)(nil).check(ctx, s, clientChange[accessModel]{state: own})...)
	all = append(all, s.accessRefusal(errors.New("the cluster does not show what was added"))...)
	s.settings.Platform = reservation.EventStreams
	_, noACLs := s.acls(ctx)
	all = append(all, noACLs...)
	kafkatest.Messages(t, "Access", slices.CompactFunc(all, func(a, b problem.Problem) bool { return a == b }))
}
