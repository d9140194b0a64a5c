// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"slices"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// withEmptiedCache returns a client that has read the offsets, which empties the metadata cache of franz-go.
func withEmptiedCache(t *testing.T, fake *kafkatest.Fake) *kafka.Client {
	t.Helper()
	client := connect(t, fake, 30*time.Second)
	if logs := client.Usage.Logs(t.Context()); len(logs["t"]) != 1 {
		t.Fatalf("the offsets were not read: %+v", logs)
	}
	return client
}

// The principal is read-only. Any other validates a creation to read the defaults, which happens to expire the cache.
func TestLogs_HideNoTopicFromTheReviewOfACLs(t *testing.T) {
	t.Parallel()
	readOnly := kafkatest.FakeOptions{Permissions: slices.Concat(
		kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs"),
		kafkatest.PermissionsOn("", "Describe", "DescribeConfigs"),
	)}
	inVirtualTime(t, readOnly, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "t", 1, nil)

		names := withEmptiedCache(t, fake).Authorizer.ResourceNames(t.Context(), access.Topics)
		if !slices.Equal(names, []string{"t"}) {
			t.Errorf("the topics are %q", names)
		}
	})
}

// The other readers of the cache ask for certain topics, which the library fetches again.
func TestLogs_HideNoOffsetsOrConsumers(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "t", 1, nil)
	fake.WriteAged(t, "t", 1, kafkatest.Every(time.Hour, 9))
	commit(t, fake, "app")

	if got := withEmptiedCache(t, fake).Usage.OffsetsOf(t.Context(), "t", 1); len(got) != 1 || got[0].End != 9 {
		t.Errorf("the offsets are %+v", got)
	}
	if got := withEmptiedCache(t, fake).Usage.Consumers(t.Context(), "t"); len(got.Groups) != 1 || got.Incomplete {
		t.Errorf("the consumers are %+v", got)
	}
}
