// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// The lookup by name finds nothing. Of the listings, broker 0's is empty, broker 1's fails, and broker 2's is right.
func TestAbsence_IsNotConfirmedByAnError(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	ctx, credential := deadline(t, time.Minute), kafka.Credential{User: "orders", Mechanism: "SCRAM-SHA-512"}
	if err := opened(t, fake, 30*time.Second).Accounts.SetCredential(ctx, credential, "a-secret", 4096); err != nil {
		t.Fatal(err)
	}

	fake.Cluster.ControlKey(kmsg.DescribeUserSCRAMCredentials.Int16(),
		func(request kmsg.Request) (kmsg.Response, error, bool) {
			fake.Cluster.KeepControl()
			describe, _ := request.(*kmsg.DescribeUserSCRAMCredentialsRequest)
			isLookup, broker := len(describe.Users) > 0, fake.Cluster.CurrentNode()

			response := kmsg.NewPtrDescribeUserSCRAMCredentialsResponse()
			response.Version = describe.Version
			if !isLookup && broker == 1 {
				response.ErrorCode = kerr.UnknownServerError.Code
			}
			return response, nil, isLookup || broker != 2
		})

	iterations, err := opened(t, fake, 30*time.Second).Accounts.Iterations(ctx, credential)
	if iterations != 4096 || err != nil {
		t.Errorf("got %d iterations, %v", iterations, err)
	}
}

// The first absence makes the client list all credentials, and that list still has the one that it deletes next.
func TestAbsence_OfADeletedCredentialIsBelieved(t *testing.T) {
	t.Parallel()
	fake, ctx := kafkatest.StartFake(t, kafkatest.FakeOptions{}), deadline(t, time.Minute)
	credential := kafka.Credential{User: "orders", Mechanism: "SCRAM-SHA-512"}
	if err := opened(t, fake, 30*time.Second).Accounts.SetCredential(ctx, credential, "a-secret", 4096); err != nil {
		t.Fatal(err)
	}

	accounts := opened(t, fake, 30*time.Second).Accounts
	if _, err := accounts.Iterations(ctx, kafka.Credential{User: "nobody", Mechanism: "SCRAM-SHA-512"}); err != nil {
		t.Fatal(err)
	}
	if err := accounts.DeleteCredential(ctx, credential); err != nil {
		t.Fatal(err)
	}

	if iterations, err := accounts.Iterations(ctx, credential); iterations != 0 || err != nil {
		t.Errorf("got %d iterations, %v", iterations, err)
	}
}
