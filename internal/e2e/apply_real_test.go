// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The controller takes 400 ms for every write. KAFKASTORAGE_CASES sets the number of races.
func TestRealApply_TwoStatesNeverOwnOneTopic(t *testing.T) {
	testenv.SkipShort(t)
	c := dedicatedReal(t, kafkatest.RealOptions{Config: map[string]string{"controller.quorum.append.linger.ms": "400"}})
	for race := range tftest.CasesOr(1) {
		var configuration string
		for i := range 20 {
			configuration += topic(fmt.Sprintf("race%d_%d", race, i), 1, "")
		}

		both := []*tftest.Workspace{tftest.WithProvider(t, plainKafka(c)), tftest.WithProvider(t, plainKafka(c))}
		for _, w := range both {
			w.Write(configuration)
			w.Plan(tftest.Changes, "-out=saved")
		}
		applies := []*tftest.Process{both[0].Start("apply", "saved"), both[1].Start("apply", "saved")}

		owners := map[string]int{}
		for i, w := range both {
			applies[i].Wait().Omits(t, "not confirmed")
			for address := range strings.FieldsSeq(w.Run("state", "list").Text) {
				owners[address]++
			}
		}
		for i := range 20 {
			if name := fmt.Sprintf("race%d_%d", race, i); owners[topicKind+"."+name] != 1 || !c.has(name) {
				t.Errorf("%s is in %d states", name, owners[topicKind+"."+name])
			}
		}
	}
}

// The guide's throttle holds a copy back, causes no drift, and is removed completely. In between, the message about a
// reassignment that an interrupted apply has left must say how to cancel it.
func TestRealApply_ThrottledReplicationFactor(t *testing.T) {
	testenv.SkipShort(t)
	c := freshReal(t, realService)
	w := tftest.WithProvider(t, plainKafka(c))
	orders := func(factor int, more string) string {
		return topicAt("t", "orders", 1, fmt.Sprintf("replication_factor = %d\n%s", factor, more))
	}
	const writable = `config = { "min.insync.replicas" = 1 }` + "\n"
	w.ApplyConfig(orders(1, ""))
	c.do(func(ctx context.Context) error { return c.Fill(ctx, "orders", 1, 16<<20) })
	w.ExpectPlan(orders(3, ""), "Writes fail until the new replicas are in sync", `"min.insync.replicas" = 1`)

	variables := fmt.Sprintf("SERVERS=%s BROKER_IDS='1 2 3'\n", c.Bootstrap())
	recipe := blocksOf(docs("resources/topic.md"), "shell")
	c.Shell(t, variables+strings.ReplaceAll(recipe[0], "10485760", "1024"))
	w.Write(orders(3, writable+`timeouts = { update = "3s" }`))
	w.Apply(tftest.Failure).Contains(t, titleReassigning)
	c.do(func(ctx context.Context) error { return c.client.Produce(ctx, "orders", "during the copy") })

	w.Write(orders(1, writable))
	message := w.Plan(tftest.NoChanges).Text
	file := filepath.Join(t.TempDir(), "reassignment.json")
	writeText(t, file, regexp.MustCompile(`\{"version.*`).FindString(message))
	command := regexp.MustCompile(`kafka-reassign-partitions.sh.*`).FindString(message)
	c.Shell(t, strings.NewReplacer("HOST", c.Bootstrap(), "FILE", file).Replace(command))
	c.Settle(t)
	w.Plan(tftest.NoChanges).Omits(t, "Warning")

	c.Shell(t, variables+recipe[1])
	w.Converge(orders(3, writable))
	c.expectOverrides("orders", map[string]string{"min.insync.replicas": "1"})
	if listed := c.Shell(t, variables+`kafka-topics.sh --list --bootstrap-server "$SERVERS"`); listed != "orders\n" {
		t.Errorf("the cluster has the topics %q", listed)
	}
}

// A principal without any ACL runs each command that the plan prints, until the plan passes.
func TestRealAdvice_GrantsWhatIsMissing(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.SetGrants(t, kafkatest.UserWriter)
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, "storage_quota {}\n"))
	w.Write(topic("t", 1, "replication_factor = 1"))

	grants := regexp.MustCompile(`kafka-acls.sh .*`)
	for range 5 {
		got := w.Run("apply", "-no-color", "-auto-approve")
		if got.Code == tftest.Success && c.has("t") {
			return
		}
		for _, command := range grants.FindAllString(got.Text, -1) {
			c.Shell(t, command+" --bootstrap-server "+c.Bootstrap())
		}
		c.Settle(t)
	}
	t.Errorf("the permissions are still not enough:\n%s", w.Run("plan", "-no-color").Text)
}

// Kafka keeps all records of a topic with an empty policy.
func TestRealTopic_ImportsAnEmptyCleanupPolicy(t *testing.T) {
	c := freshReal(t, realTiered)
	c.create(kafkatest.RealTopic{Name: "t", Partitions: 1, Settings: map[string]string{"cleanup.policy": ""}})
	w := tftest.WithProvider(t, providerBlock(c.Bootstrap(), "data_loss_protection = true"))
	w.Write(configured(`"cleanup.policy" = ""`))

	importTopic(w, "t")
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
	w.ExpectError(topic("t", 1, ""), titleNotAllowed, `"cleanup.policy" = ""`)
}

// The broker deletes the topic, and Ctrl-C arrives before the provider has seen that.
func TestRealApply_InterruptedDeletionShowsInTheNextPlan(t *testing.T) {
	testenv.SkipShort(t)
	c := freshReal(t, realRelayed)
	w := tftest.WithProvider(t, providerBlock(c.Bootstrap(), "advice = false"))
	w.Converge(topic("t", 1, ""))

	w.Write("")
	expectInterrupted(t, interruptAt(w, c.Relay, "DeleteTopics", func() func() int {
		return c.Relay.Disturb(t, kafkatest.Disturbance{Request: "Metadata", Topic: "t", How: kafkatest.Ignore})
	}))

	c.Settle(t)
	if c.has("t") {
		t.Fatal("the topic still exists")
	}
	w.Plan(tftest.NoChanges)

	w.Write(topic("t", 1, ""))
	w.Plan(tftest.Changes).Contains(t, "1 to add, 0 to change, 0 to destroy")
}
