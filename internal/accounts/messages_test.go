// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
)

func TestConvertKafkaACL(t *testing.T) {
	t.Parallel()
	for source, want := range map[kafkaACLState]string{
		{"User:a", "*", "Read", "Allow", "Topic", "*", ""}:                    "allow User:a from *: read topics *",
		{"User:a", "::1", "All", "Deny", "Group", "g*", "Literal"}:            `deny User:a from ::1: all groups g\*`,
		{"U:a", "*", "Write", "Allow", "TransactionalID", "x", "Prefixed"}:    "write transactional_ids x*",
		{"U:a", "*", "AlterConfigs", "Allow", "Cluster", "kafka-cluster", ""}: "alter_configs cluster",
		{"User:a", "*", "Any", "Allow", "Topic", "t", "Literal"}:              "not describe a single ACL",
		{"User:a", "*", "Read", "Allow", "Topic", "t", "Match"}:               "not describe a single ACL",
	} {
		converted, err := convertKafkaACL(source)
		model, _ := converted.state.(*accessModel)
		if got := fmt.Sprint(model.acls().Sorted(), err); !strings.Contains(got, want) {
			t.Errorf("%v: got %s, want %s", source, got, want)
		}
	}
}

func TestClientQuota_UnchangedInvalidValuesAreAccepted(t *testing.T) {
	t.Parallel()
	state := newClientQuotaModel(kafka.QuotaEntity{User: "User:orders"})
	state.ProducerByteRate = types.Float64Value(0)
	plan := *state
	plan.ConsumerByteRate = types.Float64Value(1)

	if problems := plan.checkNewValues(state); problems != nil {
		t.Error(problems)
	}
}

func managersOnFake(t *testing.T) *Managers {
	t.Helper()
	servers := strings.Split(kafkatest.StartFake(t, kafkatest.FakeOptions{}).Bootstrap(), ",")
	settings := providerconfig.Settings{Platform: platform.Kafka, Kafka: conn.Config{Servers: servers}}
	client, err := kafka.New(settings.Kafka, kafka.Options{})
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(client.Close)
	return NewManagers(settings, client, tfrun.New(settings, tfrun.Terraform{}), nil)
}

func TestMessages_ACLOwnership(t *testing.T) {
	t.Parallel()
	s := managersOnFake(t)
	identity := access.Identity{Principal: "User:app", Host: access.Wildcard}
	var acls []access.ACL
	for _, topic := range strings.Fields("a b c d e f") {
		pattern := access.ParsePattern(access.Topics, topic)
		acls = append(acls, access.ACL{Identity: identity, Pattern: pattern, Operation: "read"})
	}
	exclusive := newAccessModel(identity, nil)
	exclusive.Exclusive = types.BoolValue(true)

	all := slices.Concat(
		s.acls.owners.describe(map[overlap][]access.ACL{overlapDuplicate: acls[:1]}),
		s.acls.owners.describe(map[overlap][]access.ACL{overlapConflict: acls}),
		s.acls.owners.describe(map[overlap][]access.ACL{overlapTransfer: acls[:1]}),
		describeHidden(acls[:1]),
		s.acls.checkExclusive(newAccessModel(identity, nil)), s.acls.checkExclusive(exclusive),
		s.acls.checkUnlisted(acls[:1], true),
		s.acls.finishWrite(t.Context(), "", acls, kafka.ErrACLsNotVisible),
	)

	s.acls.settings.AdoptExisting, s.acls.settings.Kafka.SASL = true, &conn.SASL{Mechanism: conn.AWSIAM}
	all = slices.Concat(all,
		s.acls.checkUnlisted(acls[:1], true), s.acls.checkSideEffects(t.Context(), access.Change{}))

	s.acls.settings.Platform = platform.EventStreams
	_, unsupported := s.acls.snapshot(t.Context())
	kafkatest.Messages(t, "Access", append(all, unsupported...))
}

func TestMessages_CredentialsAndClientQuotas(t *testing.T) {
	t.Parallel()
	ctx, s := t.Context(), managersOnFake(t)
	user := &scramModel{scramIdentity: newScramIdentity("orders", "SCRAM-SHA-512")}
	key := kafka.QuotaKey{Entity: defaultUser, Rate: producerByteRate}
	if err := errors.Join(
		s.credentials.client.Accounts.SetCredential(ctx, user.credential(), "a-secret", 4096),
		s.credentials.client.Accounts.SetQuotas(ctx, kafka.ClientQuotas{key: 5242880}),
	); err != nil {
		t.Fatal(err)
	}

	all := user.checkPassword()
	for _, adopts := range []bool{false, true} {
		s.credentials.owners.adoptsExisting, s.clientQuotas.owners.adoptsExisting = adopts, adopts
		_, ofUser := s.credentials.checkExisting(ctx, user.credential())
		_, ofQuota := s.clientQuotas.checkExisting(ctx, kafka.ClientQuotas{key: 10}, []kafka.QuotaKey{key})
		all = slices.Concat(all, ofUser, ofQuota)
	}

	user.Password = types.StringValue("a-secret\n")
	accented := &scramModel{scramIdentity: newScramIdentity("jürgen", "SCRAM-SHA-512")}
	all = append(all, accented.checkSpelling(nil)...)
	writeOnly := &scramModel{scramIdentity: user.scramIdentity, PasswordWO: types.StringValue("another")}
	all = append(all, writeOnly.warnUnsentPassword(user)...)
	quota := newClientQuotaModel(kafka.QuotaEntity{ClientID: "app"})
	kafkatest.Messages(t, "Users and client quotas", slices.Concat(
		all, user.checkSpelling(nil), credentialsUnsupported(requiresNewerKafka), checkQuotaUser("User:orders"),
		checkQuotaUser("*"),
		quota.checkRate(producerByteRate, 0), quota.checkRate(producerByteRate, 0.5),
		quota.checkRate(connectionCreationRate, 1), s.clientQuotas.checkPrecedence(ctx, quota.allKeys()),
	))
}
