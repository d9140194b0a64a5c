// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"errors"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// If the cluster creates a topic just before a full outage, Create looks for it until its context ends, even beyond the
// request timeout.
func TestCreate_FindsItsTopicAfterALongOutage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := opened(t, fake, time.Second)
		fake.Disturb(t, kafkatest.Disturbance{Request: "CreateTopics", Writes: true, How: kafkatest.CutAfter})
		fake.Disturb(t, kafkatest.Disturbance{Request: "Metadata", How: kafkatest.CutBefore, Times: 15})
		topic, err := client.Topics.Create(deadline(t, time.Minute), asked("t"))
		if !errors.Is(err, kafka.ErrCreatorUnknown) || topic.ID == "" {
			t.Errorf("%+v: %v", topic, err)
		}
	})
}

func TestBrokerWith_AsksEachBrokerOnce(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	client := opened(t, fake, 10*time.Second)
	fake.CreateTopic(t, "late", 1, nil)
	for topic, want := range map[string]bool{"late": true, "gone": false, "gone too": false} {
		if got := client.Cluster.BrokerWith(deadline(t, 20*time.Second), topic); (got != "") != want {
			t.Errorf("%s: %q", topic, got)
		}
	}

	if n := fake.Requests()["Metadata"]; n != 3 {
		t.Errorf("%d requests to 3 brokers", n)
	}
}

func TestCreate_WaitsForPendingDeletion(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Version: "2.7"})
	client := opened(t, fake, 10*time.Second)
	remove := fake.Fail(t, kafkatest.Fault{Request: "CreateTopics", Code: "TOPIC_ALREADY_EXISTS", Times: 3})

	_, err := client.Topics.Create(deadline(t, time.Minute), asked("t"))
	if rejected := remove(); err != nil || rejected != 3 || !fake.Has("t") {
		t.Errorf("after %d rejections: %v", rejected, err)
	}
}
