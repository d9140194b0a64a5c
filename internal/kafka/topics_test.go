// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// opened returns a client that has taken its snapshot, and clears the fake's request log.
func opened(t *testing.T, fake *kafkatest.Fake, timeout time.Duration) *kafka.Client {
	t.Helper()
	client := connect(t, fake, timeout)
	if _, err := client.Cluster.Snapshot(deadline(t, 20*time.Second)); err != nil {
		t.Fatal(err)
	}

	fake.ForgetRequests()
	return client
}

// asked returns the topic that the creation tests request.
func asked(name string) kafka.NewTopic {
	return kafka.NewTopic{
		Name: name, Partitions: 3, ReplicationFactor: 3, Settings: topicconfig.Settings{"retention.ms": "60000"},
	}
}

// set returns a change of one setting.
func set(key, value string) topicconfig.Alteration {
	return topicconfig.Alteration{Set: topicconfig.Settings{key: value}}
}

// together runs a call concurrently for n topic names.
func together(n int, call func(name string)) {
	var group sync.WaitGroup
	for i := range n {
		group.Go(func() { call(fmt.Sprintf("t%02d", i)) })
	}
	group.Wait()
}

// Validate-only requests return the same errors as the writes.
func TestValidate_ChangeNothingAndStopAfterFirstWrite(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "there", 2, map[string]string{"retention.ms": "1"})
	client := opened(t, fake, 10*time.Second)
	ctx := deadline(t, 30*time.Second)
	change := set("retention.ms", "2")
	if err := client.Topics.ValidateCreate(ctx, asked("new")); err != nil || fake.Has("new") {
		t.Errorf("create: %v", err)
	}

	if err := client.Topics.ValidateCreate(ctx, asked("there")); !kafka.IsTopicExists(err) {
		t.Errorf("create of what exists: %v", err)
	}

	if err := client.Topics.ValidateChange(ctx, "there", change); err != nil ||
		fake.Overrides("there")["retention.ms"] != "1" {
		t.Errorf("change: %v", err)
	}

	if err := client.Topics.ValidatePartitions(ctx, "there", 5); err != nil || fake.Partitions("there") != 2 {
		t.Errorf("partitions: %v", err)
	}

	if err := client.Topics.ValidateChange(ctx, "gone", change); !kafka.IsUnknownTopic(err) {
		t.Errorf("change of what does not exist: %v", err)
	}

	if err := client.Topics.Delete(ctx, "there", ""); err != nil {
		t.Fatal(err)
	}

	fake.ForgetRequests()
	err := errors.Join(
		client.Topics.ValidateCreate(ctx, asked("new")),
		client.Topics.ValidateChange(ctx, "there", change),
		client.Topics.ValidatePartitions(ctx, "there", 5),
	)
	if err != nil || len(fake.Requests()) != 0 {
		t.Errorf("after a write: %v, %v", err, fake.Requests())
	}
}

// After a lost response, the client library resends the request and gets TOPIC_ALREADY_EXISTS. The topic is
// probably ours, because it is newer than the snapshot and matches the request.
func TestCreate_SucceedsAfterLostResponse(t *testing.T) {
	t.Parallel()
	for name, d := range map[string]kafkatest.Disturbance{
		"the connection is cut after the response": {How: kafkatest.CutAfter, Times: 1},
		"it is cut before the response":            {How: kafkatest.CutBefore, Times: 1},
		"it is cut again and again":                {How: kafkatest.CutAfter, Times: 3},
		"the response exceeds the timeout":         {How: kafkatest.Delay, By: 3 * time.Second, Times: 1},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
				client := opened(t, fake, 2*time.Second)
				d.Request, d.Writes = "CreateTopics", true
				remove := fake.Disturb(t, d)
				topic, err := client.Topics.Create(deadline(t, 30*time.Second), asked("t"))
				if struck := remove(); failure(err) != nil || topic.Partitions != 3 || topic.ID == "" ||
					topic.Overrides()["retention.ms"] != "60000" || struck == 0 {
					t.Errorf("struck %d times: %+v, %v", struck, topic, err)
				}
			})
		})
	}
}

// A broker that loses the controller forwards the request again, and the new controller rejects the duplicate. Under
// the same controller, a slow rejection is only slow.
func TestCreate_ClaimsAnExistingTopicOnlyAfterAnElection(t *testing.T) {
	t.Parallel()
	for _, elections := range []int32{0, 1} {
		inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
			var epoch int32
			fake.SetControllerEpoch(func() int32 {
				epoch += elections
				return epoch
			})

			client := opened(t, fake, 10*time.Second)
			fake.CreateTopic(t, "t", 3, map[string]string{"retention.ms": "60000"})
			fake.Disturb(t, kafkatest.Disturbance{
				Request: "CreateTopics", Writes: true, How: kafkatest.Delay, By: 300 * time.Millisecond, Times: 1,
			})

			topic, err := client.Topics.Create(deadline(t, 30*time.Second), asked("t"))
			isClaimed := errors.Is(err, kafka.ErrCreatorUnknown) && topic.ID != ""
			isRejected := kafka.IsTopicExists(err) && topic.Name == ""
			if elections == 0 && !isRejected || elections > 0 && !isClaimed {
				t.Errorf("after %d elections: %+v, %v", elections, topic, err)
			}
		})
	}
}

// A topic that someone else has just created is never adopted on a healthy cluster. After a lost response, it is not
// adopted if it differs from the request.
func TestCreate_DoesNotAdoptForeignTopic(t *testing.T) {
	lost := &kafkatest.Disturbance{Request: "CreateTopics", Writes: true, How: kafkatest.CutBefore, Times: 1}
	for name, c := range map[string]struct {
		partitions int32
		settings   map[string]string
		lost       *kafkatest.Disturbance
	}{
		"no response was lost": {3, map[string]string{"retention.ms": "60000"}, nil},
		"other partitions":     {4, map[string]string{"retention.ms": "60000"}, lost},
		"another value":        {3, map[string]string{"retention.ms": "60001"}, lost},
		"a setting less":       {3, nil, lost},
		"a setting more":       {3, map[string]string{"retention.ms": "60000", "segment.ms": "1"}, lost},
	} {
		t.Run(name, func(t *testing.T) {
			fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
			client := opened(t, fake, 5*time.Second)
			fake.CreateTopic(t, "t", c.partitions, c.settings)
			if c.lost != nil {
				fake.Disturb(t, *c.lost)
			}

			topic, err := client.Topics.Create(deadline(t, 30*time.Second), asked("t"))
			if !kafka.IsTopicExists(err) || topic.Name != "" {
				t.Errorf("%+v, %v", topic, err)
			}
		})
	}
}

// The name becomes available once this process has deleted the topic.
func TestCreate_SendsNothingForExistingTopic(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "t", 1, nil)
	client := opened(t, fake, 5*time.Second)
	ctx := deadline(t, 30*time.Second)
	if _, err := client.Topics.Create(ctx, asked("t")); !kafka.IsTopicExists(err) || len(fake.Requests()) != 0 {
		t.Errorf("%v, %v", err, fake.Requests())
	}

	if err := client.Topics.Delete(ctx, "t", ""); err != nil {
		t.Fatal(err)
	}

	fake.Disturb(t, kafkatest.Disturbance{Request: "CreateTopics", Writes: true, How: kafkatest.CutAfter, Times: 1})
	if topic, err := client.Topics.Create(ctx, asked("t")); failure(err) != nil || topic.Partitions != 3 {
		t.Errorf("after the delete: %+v, %v", topic, err)
	}
}

// The call waits for the response and returns the topic with the error, so that the caller can record it.
func TestCreate_ReturnsTopicWhenInterrupted(t *testing.T) {
	t.Parallel()
	for name, d := range map[string]kafkatest.Disturbance{
		"the response is slow":          {Request: "CreateTopics", Writes: true, How: kafkatest.Delay, By: time.Second},
		"the topic's metadata are slow": {Request: "Metadata", How: kafkatest.Delay, By: time.Second},
		"the response is lost": {
			Request: "CreateTopics", Writes: true, How: kafkatest.Delay, By: 4 * time.Second,
		},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
				client := opened(t, fake, 3*time.Second)
				fake.Disturb(t, d)
				ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
				defer cancel()

				topic, err := client.Topics.Create(ctx, asked("t"))
				var invisible *kafka.NotVisibleError
				if topic.Name != "t" || topic.ID == "" || failure(err) != nil && !errors.As(err, &invisible) {
					t.Errorf("%+v, %v", topic, err)
				}
			})
		})
	}
}

// The error names the setting and the requested and actual values.
func TestWrites_FailIfValueIsNotStored(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "t", 1, map[string]string{"retention.ms": "1"})
		client := opened(t, fake, time.Second)
		ctx := deadline(t, 30*time.Second)
		fake.DiscardSettings("t")
		fake.DiscardSettings("new")
		for _, c := range []struct {
			write func() error
			want  string
		}{
			{func() error {
				return client.Topics.Change(ctx, "t", set("retention.ms", "2"))
			}, `topic "t": retention.ms is "1", but should be "2"`},
			{func() error {
				return client.Topics.Change(ctx, "t", topicconfig.Alteration{Remove: []string{"retention.ms"}})
			}, `topic "t": retention.ms is "1", but should be not set`},
			{func() error {
				topic, err := client.Topics.Create(ctx, asked("new"))
				if topic.ID == "" {
					t.Error("the new topic did not come back with the error")
				}
				return err
			}, `topic "new": retention.ms is "604800000", but should be "60000"`},
		} {
			var lost *kafka.NotStoredError
			if err := c.write(); !errors.As(err, &lost) || err.Error() != c.want {
				t.Errorf("%v, want %s", err, c.want)
			}
		}
	})
}

func TestChange_WaitsForLaggingBroker(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "t", 1, nil)
	client := opened(t, fake, 10*time.Second)
	fake.Fail(t, kafkatest.Fault{Request: "DescribeConfigs", Topic: "t", Code: "UNKNOWN_TOPIC_OR_PARTITION", Times: 3})
	if err := client.Topics.Change(deadline(t, 20*time.Second), "t", set("retention.ms", "2")); err != nil {
		t.Error(err)
	}

	fake.Fail(t, kafkatest.Fault{Request: "DescribeConfigs", Topic: "t", Code: "TOPIC_AUTHORIZATION_FAILED"})
	err := client.Topics.Change(deadline(t, 20*time.Second), "t", set("retention.ms", "3"))
	var unverified *kafka.UnverifiedError
	if !errors.As(err, &unverified) || fake.Overrides("t")["retention.ms"] != "3" {
		t.Errorf("a change that may not be read back: %v", err)
	}
}

// Brokers learn of a new topic at different times, and the tiered storage resource reads it immediately.
func TestReread_WaitsForLaggingBroker(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	client := opened(t, fake, 10*time.Second)
	if _, err := client.Topics.Create(deadline(t, 20*time.Second), asked("new")); err != nil {
		t.Fatal(err)
	}

	fake.Fail(t, kafkatest.Fault{Request: "Metadata", Topic: "new", Code: "UNKNOWN_TOPIC_OR_PARTITION", Times: 2})
	if _, err := client.Cluster.Reread(deadline(t, 20*time.Second), "new"); err != nil {
		t.Error(err)
	}
}

// A retry after a lost response fails because the partitions already exist. That counts as success only if the topic
// has the requested number.
func TestSetPartitions_SucceedsAfterLostResponse(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "t", 3, nil) // the result of the unacknowledged request
		client := opened(t, fake, 2*time.Second)
		fake.Fail(t, kafkatest.Fault{Request: "CreatePartitions", Topic: "t", Code: "INVALID_PARTITIONS"})
		// Brokers learn of the new partitions later.
		fake.Fail(t, kafkatest.Fault{Request: "Metadata", Topic: "t", Code: "UNKNOWN_TOPIC_OR_PARTITION", Times: 2})
		if err := client.Topics.SetPartitions(deadline(t, 20*time.Second), "t", 3); err != nil {
			t.Error(err)
		}

		var response *kafka.Error
		err := client.Topics.SetPartitions(deadline(t, 20*time.Second), "t", 4)
		if !errors.As(err, &response) || response.Code != "INVALID_PARTITIONS" {
			t.Errorf("want an error while the target is not reached: %v", err)
		}
	})
}

// Only credentials that can modify nothing are read-only. They never send CreateTopics, not even validate-only.
func TestSnapshot_ReportsAuthorizedOperations(t *testing.T) {
	reads := append(kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs"),
		kafkatest.Permission{Operation: "Describe"})
	for name, c := range map[string]struct {
		authorized []kafkatest.Permission
		readOnly   bool
		alters     bool
	}{
		"no access control": {nil, false, true},
		"reads":             {reads, true, false},
		"creates":           {slices.Concat(reads, []kafkatest.Permission{{Operation: "Create"}}), false, false},
		"alters one topic":  {slices.Concat(reads, kafkatest.PermissionsOn("t", "Alter")), false, true},
	} {
		fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Permissions: c.authorized})
		fake.CreateTopic(t, "t", 1, nil)
		snapshot, err := connect(t, fake, 10*time.Second).Cluster.Snapshot(deadline(t, 20*time.Second))
		if err != nil {
			t.Fatal(err)
		}

		authorized := snapshot.Topics["t"].AuthorizedOperations
		if snapshot.ReadOnly != c.readOnly || authorized.Grants(kafka.OperationAlter) != c.alters ||
			authorized.Denies(kafka.OperationAlter) == c.alters {
			t.Errorf("%s: read-only %t, operations %b", name, snapshot.ReadOnly, authorized)
		}
		if n := fake.Requests()["CreateTopics"]; c.readOnly != (n == 0) {
			t.Errorf("%s: %d creations were asked about", name, n)
		}
	}
}

// A read-only principal gets the defaults from a broker's settings, which only that broker can describe.
func TestSnapshot_DefaultsSkipUnresponsiveBroker(t *testing.T) {
	t.Parallel()
	onCluster := kafkatest.Permission{Operation: "DescribeConfigs"}
	authorized := append(kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs"), onCluster)
	inVirtualTime(t, kafkatest.FakeOptions{Permissions: authorized}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "t", 1, nil)
		remove := fake.Disturb(t, kafkatest.Disturbance{
			Request: "DescribeConfigs", Topic: "0", How: kafkatest.Delay, By: time.Minute,
		})

		snapshot, err := connect(t, fake, 6*time.Second).Cluster.Snapshot(deadline(t, 20*time.Second))
		if err != nil {
			t.Fatal(err)
		}

		// The client library tries once a second, and would do so six times before the request timeout.
		if attempts := remove(); attempts == 0 || attempts > 3 || len(snapshot.Defaults.Settings) == 0 {
			t.Errorf("after %d attempts: %v", attempts, snapshot.Defaults)
		}
	})
}

// Unknown topics are the exception, because the controller never lags.
func TestWrites_RetryRetriableErrors(t *testing.T) {
	t.Parallel()
	for _, code := range []string{
		"NOT_CONTROLLER", "REQUEST_TIMED_OUT", "THROTTLING_QUOTA_EXCEEDED", "COORDINATOR_LOAD_IN_PROGRESS",
	} {
		inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
			client := opened(t, fake, 10*time.Second)
			for _, write := range allWrites(deadline(t, time.Minute), client) {
				remove := fake.Fail(t, kafkatest.Fault{
					Request: write.request, Code: code, Writes: write.request != "DeleteTopics", Times: 2,
				})
				if err := write.call(); failure(err) != nil || remove() != 2 {
					t.Errorf("%s after %s: %v", write.request, code, err)
				}
			}
		})
	}
}

// The creation waits only if the snapshot had enough brokers.
func TestCreate_WaitsForRestartingBroker(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	client := opened(t, fake, 10*time.Second)
	remove := fake.Fail(t, kafkatest.Fault{Request: "CreateTopics", Code: "INVALID_REPLICATION_FACTOR", Times: 2})
	if _, err := client.Topics.Create(deadline(t, 30*time.Second), asked("t")); err != nil || remove() != 2 {
		t.Error(err)
	}

	remove = fake.Fail(t, kafkatest.Fault{Request: "CreatePartitions", Code: "INVALID_REPLICATION_FACTOR", Times: 2})
	if err := client.Topics.SetPartitions(deadline(t, 30*time.Second), "t", 5); err != nil || remove() != 2 {
		t.Error(err)
	}

	remove = fake.Fail(t, kafkatest.Fault{Request: "CreateTopics", Code: "INVALID_REPLICATION_FACTOR"})
	topic := asked("u")
	topic.ReplicationFactor = 4
	if _, err := client.Topics.Create(deadline(t, 30*time.Second), topic); err == nil || remove() != 1 {
		t.Error(err)
	}
}

// A broker that stops after the snapshot must not fail the plan, because the write would wait for it. If all brokers
// are up, the rejection stands.
func TestValidate_TolerateRestartingBroker(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "there", 2, nil)
		client := opened(t, fake, 10*time.Second)
		ctx := deadline(t, 30*time.Second)
		remove := fake.Fail(t, kafkatest.Fault{Request: "CreateTopics", Code: "INVALID_REPLICATION_FACTOR"})
		if err := client.Topics.ValidateCreate(ctx, asked("t")); err == nil || remove() < 2 {
			t.Errorf("with all brokers there: %v", err)
		}

		remove = fake.Fail(t, kafkatest.Fault{Request: "CreatePartitions", Code: "INVALID_REPLICATION_FACTOR"})
		fake.Leave(t, 1)
		four := asked("u")
		four.ReplicationFactor = 4
		byDefault := asked("v")
		byDefault.ReplicationFactor = -1
		err := errors.Join(client.Topics.ValidateCreate(ctx, asked("t")), client.Topics.ValidateCreate(ctx, byDefault),
			client.Topics.ValidatePartitions(ctx, "there", 5))
		if err != nil || remove() != 1 {
			t.Errorf("with one of three away: %v", err)
		}

		if err := client.Topics.ValidateCreate(ctx, four); err == nil {
			t.Error("a replication factor above the cluster's size was accepted")
		}
	})
}

// failure ignores that a creation was not confirmed, which is expected after a lost response.
func failure(err error) error {
	if errors.Is(err, kafka.ErrCreatorUnknown) {
		return nil
	}
	return err
}

// A broker that still shows the old value at the moment of an interrupt may merely lag.
func TestChange_InterruptIsNoLostSetting(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
		fake.CreateTopic(t, "t", 1, nil)
		client := opened(t, fake, 30*time.Second)
		fake.DiscardSettings("t")

		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(5*time.Second, cancel)
		if err := client.Topics.Change(ctx, "t", set("retention.ms", "2")); !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	})
}
