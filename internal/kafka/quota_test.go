// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// throttled returns a client that a broker has throttled. From then on, the broker pauses the connection for six
// seconds at each creation, so ten of them take twice the request timeout.
func throttled(t *testing.T, fake *kafkatest.Fake) *kafka.Client {
	t.Helper()
	client := opened(t, fake, conn.DefaultRequestTimeout)
	fake.Throttle(time.Second)
	if _, err := client.Topics.Create(deadline(t, time.Minute), asked("first")); err != nil {
		t.Fatal(err)
	}

	fake.Disturb(t, kafkatest.Disturbance{Request: "CreateTopics", How: kafkatest.Delay, By: 6 * time.Second})
	fake.ForgetRequests()
	return client
}

func TestCreate_TakesTurnsOnceThrottled(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := throttled(t, fake)

		// The last creation meets a restarting broker. The wait for its turn has not used up the time for a retry.
		fake.Fail(t, kafkatest.Fault{Request: "CreateTopics", Code: "INVALID_REPLICATION_FACTOR", Skip: 9, Times: 1})
		together(10, func(name string) {
			topic, err := client.Topics.Create(deadline(t, 5*time.Minute), asked(name))
			if err != nil || topic.ID == "" {
				t.Errorf("%s has the ID %q: %v", name, topic.ID, err)
			}
		})

		if sent := fake.Requests()["CreateTopics"]; sent != 11 {
			t.Errorf("%d requests for ten topics and one retry", sent)
		}
	})
}

// A quota admits every second request, so a creation that went to the end of the queue could be throttled each time.
func TestCreate_KeepsItsTurnWhileItIsThrottled(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := throttled(t, fake)
		fake.Throttle(time.Second)
		together(3, func(name string) {
			if _, err := client.Topics.Create(deadline(t, time.Minute), asked(name)); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		})

		var sent []string
		for _, request := range fake.Received() {
			if request.Name == "CreateTopics" {
				sent = append(sent, request.Topics...)
			}
		}
		if len(sent) != 4 || sent[0] != sent[1] {
			t.Errorf("the requests were for %v", sent)
		}
	})
}

// The creations are retried for the request timeout, as if a broker were restarting.
func TestWrites_GiveUpTheirTurnForOtherRetries(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := opened(t, fake, conn.DefaultRequestTimeout)
		fake.Throttle(time.Second)
		if _, err := client.Topics.Create(deadline(t, time.Minute), asked("first")); err != nil {
			t.Fatal(err)
		}

		fake.Fail(t, kafkatest.Fault{Request: "CreateTopics", Code: "INVALID_REPLICATION_FACTOR"})
		var creations sync.WaitGroup
		creations.Go(func() {
			together(9, func(name string) {
				if _, err := client.Topics.Create(deadline(t, time.Minute), asked(name)); kafka.IsThrottled(err) {
					t.Errorf("%s: %v", name, err)
				}
			})
		})
		synctest.Wait()

		if err := client.Topics.Delete(deadline(t, 10*time.Second), "first", ""); err != nil {
			t.Error(err)
		}
		creations.Wait()
	})
}

func TestCreate_IsCanceledWhileItWaitsForItsTurn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := throttled(t, fake)
		ctx, cancel := context.WithCancel(t.Context())

		var calls sync.WaitGroup
		results := make(chan error, 10)
		calls.Go(func() {
			together(10, func(name string) {
				_, err := client.Topics.Create(ctx, asked(name))
				results <- err
			})
		})
		synctest.Wait()
		cancel()
		synctest.Wait() // no time has passed, so the creation in flight has no response yet

		ended := len(results)
		for range ended {
			if err := <-results; !errors.Is(err, context.Canceled) {
				t.Error(err)
			}
		}
		calls.Wait()
		if sent := fake.Requests()["CreateTopics"]; ended != 9 || sent != 1 {
			t.Errorf("%d creations ended at once, and %d were sent", ended, sent)
		}
	})
}

// The cluster executes a request whose response is lost, throttles its repetition, and then says that the topic exists.
func TestCreate_FindsItsTopicAfterAThrottledRetry(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := opened(t, fake, conn.DefaultRequestTimeout)
		fake.Disturb(t, kafkatest.Disturbance{Request: "CreateTopics", How: kafkatest.CutAfter, Times: 1})
		remove := fake.Fail(t,
			kafkatest.Fault{Request: "CreateTopics", Code: "THROTTLING_QUOTA_EXCEEDED", Skip: 1, Times: 2})

		topic, err := client.Topics.Create(deadline(t, time.Minute), asked("t"))
		if rejected := remove(); !errors.Is(err, kafka.ErrCreatorUnknown) || topic.ID == "" || rejected != 2 {
			t.Errorf("after %d throttled requests, the topic has the ID %q: %v", rejected, topic.ID, err)
		}
	})
}

// throttleInFlight throttles the first creation, when the others are already on their way. Each then occupies the
// connection for six seconds, so most outlast the request timeout.
func throttleInFlight(t *testing.T, fake *kafkatest.Fake) {
	t.Helper()
	fake.Throttle(time.Second)
	fake.Disturb(t, kafkatest.Disturbance{Request: "CreateTopics", How: kafkatest.Stall, By: 6 * time.Second})
}

func TestCreate_IsRepeatedAfterATimeoutBehindThrottledRequests(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := opened(t, fake, conn.DefaultRequestTimeout)
		throttleInFlight(t, fake)

		together(20, func(name string) {
			topic, err := client.Topics.Create(deadline(t, 5*time.Minute), asked(name))
			if err != nil && !errors.Is(err, kafka.ErrCreatorUnknown) || topic.ID == "" || !fake.Has(name) {
				t.Errorf("%s has the ID %q: %v", name, topic.ID, err)
			}
		})
	})
}

// A throttled creation has the turn until after the deletion's timeout. The broker may still execute the deletion.
func TestDelete_ReportsItsTimeoutIfItNeverGetsATurn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "old", 1, nil)
		client := opened(t, fake, conn.DefaultRequestTimeout)
		fake.Throttle(2 * time.Minute)
		fake.Disturb(t, kafkatest.Disturbance{Request: "CreateTopics", How: kafkatest.Stall, By: time.Second})
		fake.Disturb(t, kafkatest.Disturbance{Request: "DeleteTopics", How: kafkatest.Ignore})

		var creation sync.WaitGroup
		creation.Go(func() { _, _ = client.Topics.Create(deadline(t, 5*time.Minute), asked("new")) })
		defer creation.Wait()
		synctest.Wait()

		err := client.Topics.Delete(deadline(t, time.Minute), "old", "")
		var unanswered *conn.UnreachableError
		if !errors.As(err, &unanswered) || kafka.IsThrottled(err) {
			t.Errorf("the error does not say that a request is unanswered: %v", err)
		}
	})
}

// Ten creations take their turns for a minute.
func TestChange_TakesNoTurn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		client := throttled(t, fake)

		var creations sync.WaitGroup
		creations.Go(func() {
			together(10, func(name string) { _, _ = client.Topics.Create(deadline(t, 5*time.Minute), asked(name)) })
		})
		defer creations.Wait()
		synctest.Wait()

		if err := client.Topics.Change(deadline(t, 30*time.Second), "first", set("retention.ms", "1")); err != nil {
			t.Error(err)
		}
	})
}
