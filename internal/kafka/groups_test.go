// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

func TestConsumers_DeniedGroupHidesOnlyItself(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "t", 1, nil)
	ctx, client := deadline(t, 30*time.Second), connect(t, fake, 30*time.Second)

	admin, err := kadm.NewOptClient(kgo.SeedBrokers(fake.Cluster.ListenAddrs()...))
	if err != nil {
		t.Fatal(err)
	}
	defer admin.Close()

	var offsets kadm.Offsets
	offsets.AddOffset("t", 0, 7, -1)
	for _, group := range []string{"denied", "readable"} {
		if err := admin.CommitAllOffsets(ctx, group, offsets); err != nil {
			t.Fatal(err)
		}
	}
	fake.Cluster.Fault(kfake.Fault{
		Keys: []kmsg.Key{kmsg.OffsetFetch}, Group: "denied", Err: kerr.GroupAuthorizationFailed, Count: -1,
	})

	got := client.Usage.Consumers(ctx, "t")
	if !got.Incomplete || len(got.Groups) != 1 || got.Groups[0].Name != "readable" || got.Groups[0].Committed[0] != 7 {
		t.Errorf("%+v", got)
	}
}
