// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// withUnhealthyBroker returns a workspace that checks the disks, and the address of broker 0. That broker is neither a
// bootstrap server nor the controller.
func withUnhealthyBroker(t *testing.T, arguments string) (*kafkatest.Fake, *tftest.Workspace, string) {
	t.Helper()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
	unhealthy, others, _ := strings.Cut(fake.Bootstrap(), ",")

	header := providerBlock(others, arguments+"\nrequest_timeout = \"8s\"\nstorage_quota {}")
	return fake, tftest.WithProvider(t, header), unhealthy
}

// KAFKASTORAGE_CASES sets the number of rounds.
func TestUnhealthyBroker_IsWaitedForOncePerProcess(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake, w, broker := withUnhealthyBroker(t, "")
	configuration := topic("t", 6, "replication_factor = 3") + tftest.UserQuota("q", "a", 1, "")
	w.Converge(configuration)

	run := func(processes int, command func()) {
		waits := fake.Disturb(t, kafkatest.Disturbance{Broker: broker, How: kafkatest.Ignore})
		command()
		if n := waits(); n > processes {
			t.Errorf("%d waits in %d processes", n, processes)
		}
	}
	for round := range tftest.CasesOr(1) {
		for range 3 {
			run(1, func() { w.Plan(tftest.NoChanges).Omits(t, "Warning") })
		}

		name := fmt.Sprint("new", round)
		configuration += topic(name, 1, "replication_factor = 2")
		run(2, func() { w.ApplyConfig(configuration).Contains(t, titleUnresponsive, "disks of broker 0 are") })
		if !fake.Has(name) {
			t.Errorf("%s was not created", name)
		}
	}
}

func TestUnhealthyBroker_DoesNotDecideWhetherATopicIsEmpty(t *testing.T) {
	t.Parallel()
	fake, w, broker := withUnhealthyBroker(t, "data_loss_protection = true")
	w.Converge(topic("copied", 1, "replication_factor = 3") + topic("single", 1, "replication_factor = 1"))
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{"copied": 0}})
	for _, name := range []string{"copied", "single"} {
		if err := fake.Cluster.MoveTopicPartition(name, 0, 0); err != nil {
			t.Fatal(err)
		}
	}
	w.Write("")
	w.Plan(tftest.Changes, "-out=saved")

	fake.Disturb(t, kafkatest.Disturbance{Broker: broker, How: kafkatest.Ignore})
	got := w.Apply(tftest.Failure, "saved")
	got.Contains(t, `Topic "single" was kept`, "Broker 0 does not respond.")
	got.Omits(t, "who writes")
	if fake.Has("copied") || !fake.Has("single") {
		t.Errorf("want only the topic whose size is unknown:\n%s", got.Text)
	}
}

func TestUnhealthyBroker_DoesNotRemoveAccountsFromTheState(t *testing.T) {
	t.Parallel()
	for healthy := range int32(3) {
		fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
		w := tftest.WithProvider(t, plainKafka(fake))
		user := tftest.ScramUser("u", "orders", "512", `password = "a-secret"`)
		w.ApplyConfig(user + tftest.UserQuota("q", "orders", 1, "") +
			tftest.Access("a", "User:orders", tftest.ReadTopics("t")))

		fake.ListAccountsOnlyOn(healthy)

		w.Plan(tftest.NoChanges)
		tftest.WithProvider(t, plainKafka(fake)).ExpectError(user, "User already exists")
	}
}

func TestUnhealthyBroker_LateDeletionSparesTheNewTopic(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(topic("t", 1, ""))

	fake.Disturb(t, kafkatest.Disturbance{Request: "DeleteTopics", How: kafkatest.CutBefore, Times: 1})
	w.Apply(tftest.Success, "-replace="+topicT)
	fake.WriteAged(t, "t", 1, kafkatest.Every(time.Hour, 3))

	fake.DeliverLate(t)
	if partitions := fake.Cluster.PartitionInfos("t"); len(partitions) != 1 || partitions[0].HighWatermark != 3 {
		t.Errorf("the new topic has %+v", partitions)
	}
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
}

// The topic stores 70 MiB, of which each of the last two days has added 30. Keeping 14 days fits the limit of 255 MiB
// at the week's average, but not at that rate.
func TestUnhealthyBroker_FailedSearchKeepsTheAverageAndWarns(t *testing.T) {
	t.Parallel()
	fake := smallDisks(t, map[string]int64{"t": 70 << 20})
	quiet := kafkatest.Every(time.Hour, 7*24)[:5*24]
	fake.WriteAged(t, "t", 1, append(quiet, kafkatest.Every(4*time.Minute, 2*24*15)...))
	keeping := func(days int64) string {
		return configured(fmt.Sprintf(`"segment.ms" = 3600000, "retention.ms" = %d`, days*86_400_000))
	}

	w := limitedWorkspace(t, fake, "kafka")
	w.ApplyConfig(keeping(7))
	w.ExpectError(keeping(14), titleLimit)

	interrupted := func(configuration string, code int) tftest.Result {
		aDay := kafkatest.Fault{Request: "ListOffsets", Code: "UNKNOWN_SERVER_ERROR", Skip: 4, Times: 1}
		defer fake.Fail(t, aDay)()

		w.Write(configuration)
		return w.Plan(code)
	}

	const warning = `The growth of topic "t" may be underestimated`
	interrupted(keeping(30), tftest.Failure).Contains(t, titleLimit)
	if got := interrupted(keeping(14), tftest.Changes); got.Count(warning) != 1 || got.Count("similar") > 0 {
		t.Errorf("want one warning:\n%s", got.Text)
	}

	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "strict"
	interrupted(keeping(14), tftest.Failure).Contains(t, warning)
}
