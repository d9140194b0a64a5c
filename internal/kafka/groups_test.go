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

// commit gives some groups the offset 7 in topic "t".
func commit(t *testing.T, fake *kafkatest.Fake, groups ...string) {
	t.Helper()
	admin, err := kadm.NewOptClient(kgo.SeedBrokers(fake.Cluster.ListenAddrs()...))
	if err != nil {
		t.Fatal(err)
	}
	defer admin.Close()

	var offsets kadm.Offsets
	offsets.AddOffset("t", 0, 7, -1)
	for _, group := range groups {
		if err := admin.CommitAllOffsets(t.Context(), group, offsets); err != nil {
			t.Fatal(err)
		}
	}
}

func TestConsumers_DeniedGroupHidesOnlyItself(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "t", 1, nil)
	ctx, client := deadline(t, 30*time.Second), connect(t, fake, 30*time.Second)

	commit(t, fake, "denied", "readable")
	fake.Cluster.Fault(kfake.Fault{
		Keys: []kmsg.Key{kmsg.OffsetFetch}, Group: "denied", Err: kerr.GroupAuthorizationFailed, Count: -1,
	})

	got := client.Usage.Consumers(ctx, "t")
	if !got.Incomplete || len(got.Groups) != 1 || got.Groups[0].Name != "readable" || got.Groups[0].Committed[0] != 7 {
		t.Errorf("%+v", got)
	}
}

func TestConsumers_AreIncompleteIfATopicCannotBeNamed(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "t", 1, nil)
	commit(t, fake, "app")

	fake.Cluster.ControlKey(kmsg.OffsetFetch.Int16(), func(request kmsg.Request) (kmsg.Response, error, bool) {
		fake.Cluster.KeepControl()
		unknown := kmsg.OffsetFetchResponseGroupTopic{
			TopicID: [16]byte{1}, Partitions: []kmsg.OffsetFetchResponseGroupTopicPartition{{Offset: 7}},
		}
		return &kmsg.OffsetFetchResponse{Version: request.GetVersion(), Groups: []kmsg.OffsetFetchResponseGroup{
			{Group: "app", Topics: []kmsg.OffsetFetchResponseGroupTopic{unknown}},
		}}, nil, true
	})

	if got := connect(t, fake, 30*time.Second).Usage.Consumers(t.Context(), "t"); !got.Incomplete {
		t.Errorf("%+v", got)
	}
}
