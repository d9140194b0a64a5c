// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

const gib int64 = 1 << 30

// cluster has three brokers, and topics with the given overrides, 3 partitions and 2 replicas.
func cluster(topics map[string]topicconfig.Settings) *plan.Cluster {
	c := &plan.Cluster{
		Platform: platform.Kafka, Topics: map[string]plan.State{},
		Brokers:  []placement.Broker{{ID: 1}, {ID: 2}, {ID: 3}},
		NewTopic: plan.State{Partitions: 1, ReplicationFactor: 2, Settings: topicconfig.KafkaDefaults()},
		Capabilities: topicconfig.Capabilities{
			Version: topicconfig.Version{Major: 4, Minor: 4},
			System:  topicconfig.SupportOn,
		},
	}

	for name, overrides := range topics {
		c.Topics[name] = plan.State{
			Partitions:        3,
			ReplicationFactor: 2,
			Overrides:         overrides,
			Settings:          overrides.Over(topicconfig.KafkaDefaults()),
		}
	}

	return c
}

// topicConfig returns a configuration without unknown values.
func topicConfig(name string, partitions, replicas int64, settings topicconfig.Settings) plan.TopicSpec {
	return plan.TopicSpec{
		Name:              name,
		Partitions:        partitions,
		ReplicationFactor: replicas,
		Settings:          settings,
		Unknown:           map[string]bool{},
	}
}

func TestComplete_OmittedCountsCauseNoChange(t *testing.T) {
	t.Parallel()
	c := cluster(map[string]topicconfig.Settings{"t": {}})
	if got := c.Complete(nil, topicConfig("new", 0, 0, nil)); got.Partitions != 1 || got.ReplicationFactor != 2 {
		t.Errorf("a new topic gets the cluster's defaults: %+v", got)
	}

	before := topicConfig("t", 3, 0, nil) // replication_factor = -1 stays in the state as it was written
	after := c.Complete(&before, topicConfig("t", 0, 0, nil))
	if change := c.Diff(&before, after); !change.Empty() || after.Partitions != 3 || after.ReplicationFactor != 2 {
		t.Errorf("an existing topic must keep its counts: %+v", after)
	}

	c.NewTopic.Partitions = 0
	if got := c.Complete(nil, topicConfig("new", 0, 0, nil)); !got.Unknown["partitions"] {
		t.Error("an unreadable default must be unknown")
	}
}

// Omitting the settings must not disable tiered storage. Disabling it must send the consent flag in the same request.
func TestDiff_DisablesTieredStorageOnlyExplicitly(t *testing.T) {
	t.Parallel()
	tiered := topicconfig.Settings{"remote.storage.enable": "true", "local.retention.ms": "5", "flush.ms": "1"}
	c := cluster(map[string]topicconfig.Settings{"t": tiered})
	before := topicConfig("t", 3, 2, tiered)
	change := c.Diff(&before, topicConfig("t", 3, 2, nil))
	if diff := cmp.Diff([]string{"flush.ms"}, change.Settings.Remove); diff != "" {
		t.Error(diff)
	}

	if c.Diff(&before, topicConfig("t", 3, 2, topicconfig.Settings{"flush.ms": "1"})).Empty() {
		t.Error("the change is empty, so there is no warning that tiered storage stays enabled")
	}

	off := topicConfig("t", 3, 2, topicconfig.Settings{"remote.storage.enable": "false"})
	off.MayDeleteRemote = true
	want := topicconfig.Settings{"remote.storage.enable": "false", "remote.log.delete.on.disable": "true"}
	if diff := cmp.Diff(want, c.Diff(&before, off).Settings.Set); diff != "" {
		t.Error(diff)
	}

	c.Platform = platform.MSK
	if got := c.Diff(&before, off).Settings.Set["remote.log.msk.disable.policy"]; got != "Delete" {
		t.Errorf("on Amazon MSK the consent is %q", got)
	}
}

// A state with replication_factor = -1 does not say how many replicas the topic has.
func TestDiff_FromDefaultReplicationFactor(t *testing.T) {
	t.Parallel()
	c := cluster(map[string]topicconfig.Settings{"t": nil})
	before := topicConfig("t", 3, 0, nil)
	if steps := c.Diff(&before, topicConfig("t", 3, 3, nil)).Steps(); len(steps) != 1 ||
		steps[0].ReplicationFactor != 3 {
		t.Errorf("from 2 replicas to 3: %+v", steps)
	}
}

// No step may reserve more than the larger of the old and new size, or put min.insync.replicas above the replication
// factor.
func TestSteps_NeverReserveMoreThanBeforeOrAfter(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		draw := func(name string) plan.TopicSpec {
			return topicConfig("t", 3, rapid.Int64Range(1, 3).Draw(t, name+" replicas"), topicconfig.Settings{
				"retention.bytes":     fmt.Sprint(rapid.Int64Range(0, 9).Draw(t, name+" retention") * gib),
				"min.insync.replicas": "1",
			})
		}

		before, after := draw("before"), draw("after")
		before.Settings["min.insync.replicas"] = fmt.Sprint(before.ReplicationFactor)
		after.Settings["min.insync.replicas"] = fmt.Sprint(after.ReplicationFactor)
		after.Partitions += rapid.Int64Range(0, 3).Draw(t, "more partitions")
		c := cluster(map[string]topicconfig.Settings{"t": before.Settings})
		reserve := func(topic plan.TopicSpec) int64 {
			reserved, err := c.Reserve(plan.State{
				Partitions:        topic.Partitions,
				ReplicationFactor: topic.ReplicationFactor,
				Settings:          topic.Settings.Over(topicconfig.KafkaDefaults()),
			})
			if err != nil {
				t.Fatal(err)
			}
			return reserved.ReservedBytes
		}

		most, now := max(reserve(before), reserve(after)), before
		for _, step := range c.Diff(&before, after).Steps() {
			now.Settings = step.Settings.Set.Over(now.Settings)
			now.Partitions, now.ReplicationFactor = max(now.Partitions, step.Partitions), max(step.ReplicationFactor, 0)
			if step.ReplicationFactor == 0 {
				now.ReplicationFactor = before.ReplicationFactor
			}

			before.ReplicationFactor = now.ReplicationFactor
			if got := reserve(now); got > most {
				t.Fatalf("a step reserves %d bytes, want at most %d", got, most)
			}
			if least := now.Settings["min.insync.replicas"]; least > fmt.Sprint(now.ReplicationFactor) {
				t.Fatalf("min.insync.replicas %s with %d replicas", least, now.ReplicationFactor)
			}
		}

		if diff := cmp.Diff(after, now); diff != "" {
			t.Fatalf("the steps do not lead to the plan:\n%s", diff)
		}
	})
}

// Kafka also places replicas of new topics on brokers that are restarting, which metadata does not list.
func TestCheck_AllowsNewTopicDuringBrokerRestart(t *testing.T) {
	t.Parallel()
	c := cluster(nil)
	c.Brokers = c.Brokers[:2]
	if problems := c.Check(c.Diff(nil, topicConfig("new", 1, 3, nil))); problems != nil {
		t.Errorf("rejected: %+v", problems)
	}
}

// A service's documentation may be out of date, so violations are warnings. Unchanged settings are not checked.
func TestCheck_ServiceRestrictionsOnlyWarn(t *testing.T) {
	t.Parallel()
	const name, factor = "Topic name is too long for this platform", "Replication factor is fixed on this platform"
	const key = "Topic setting is not allowed on this platform"
	const number = "Topic setting is out of range on this platform"
	for _, test := range []struct {
		platform      string
		name, setting string
		replicas      int64
		want          string
	}{
		{"event_streams", "t", "max.message.bytes=1000", 3, key},
		{"event_streams", "t", "retention.bytes=102399", 3, number},
		{"event_streams", "t", "segment.ms=299999", 3, number},
		{"event_streams", "t", "segment.ms=300000", 3, ""},
		{"event_streams", "t", "segment.ms=300000", 2, factor},
		{"event_streams", strings.Repeat("x", 201), "segment.ms=300000", 3, name},
		{"msk_express", "t", "segment.bytes=1073741824", 3, key},
		{"msk_express", "t", "max.compaction.lag.ms=604799999", 3, number},
	} {
		c := cluster(nil)
		c.Platform, _ = platform.Named(test.platform)
		setting, value, _ := strings.Cut(test.setting, "=")
		topic := topicConfig(test.name, 1, test.replicas, topicconfig.Settings{setting: value})
		problems := c.Check(c.Diff(nil, topic))
		if len(problems) > 0 && problems[0].Severity == problem.Advice {
			problems = nil
		}

		if len(problems) > 0 != (test.want != "") ||
			test.want != "" && (problems[0].Title != test.want || problems[0].Severity != problem.Warning) {
			t.Errorf("%s %s with %d replicas: %+v", test.platform, test.setting, test.replicas, problems)
		}
		if problems := c.Check(c.Diff(&topic, topic)); len(problems) > 0 {
			t.Errorf("%s %s was there before: %+v", test.platform, test.setting, problems)
		}
	}
}

// Only the value Delete shows that tiered storage was permanently disabled. None is the default.
func TestCheck_MSKDisablePolicy(t *testing.T) {
	t.Parallel()
	for policy, warns := range map[string]bool{"Delete": true, "None": false} {
		c := cluster(map[string]topicconfig.Settings{"t": {"remote.log.msk.disable.policy": policy}})
		c.Platform = platform.MSK
		before := topicConfig("t", 3, 2, nil)
		after := topicConfig("t", 3, 2, topicconfig.Settings{"remote.storage.enable": "true"})
		stays := func(p problem.Problem) bool { return p.Title == "Tiered storage cannot be re-enabled on Amazon MSK" }
		if problems := c.Check(c.Diff(&before, after)); slices.ContainsFunc(problems, stays) != warns {
			t.Errorf("%s: %+v", policy, problems)
		}
	}
}

// Kafka 3.7 and later cap min.insync.replicas at the replication factor, so a high default is harmless there.
func TestCheck_InSyncReplicas(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		overrides, inherited string // min.insync.replicas of a topic with two replicas
		minor                int    // of Kafka 3
		warns                bool
	}{
		{"3", "1", 9, true}, {"2", "3", 6, false}, {"", "3", 6, true}, {"", "3", 7, false},
	} {
		c := cluster(nil)
		c.Capabilities.Version = topicconfig.Version{Major: 3, Minor: test.minor}
		c.NewTopic.Settings = topicconfig.Settings{"min.insync.replicas": test.inherited}.Over(c.NewTopic.Settings)
		settings := topicconfig.Settings{}
		if test.overrides != "" {
			settings["min.insync.replicas"] = test.overrides
		}
		if problems := c.Check(c.Diff(nil, topicConfig("new", 1, 2, settings))); len(problems) > 0 != test.warns {
			t.Errorf("%+v: %+v", test, problems)
		}
	}
}

func TestCheck_InSyncReplicasAsksForMoreReplicasFirst(t *testing.T) {
	t.Parallel()
	const (
		onlyLower = "Set min.insync.replicas to at most 1."
		cost      = "while a broker restarts, the topic needs more replicas than min.insync.replicas"
	)
	for name, test := range map[string]struct {
		platform     platform.Platform
		brokers      int
		cannotChange bool // the topic exists, and Kafka cannot reassign it
		want         string
	}{
		"five brokers":       {platform.Kafka, 5, false, "Set replication_factor = 3, or"},
		"two brokers":        {platform.Kafka, 2, false, "Set replication_factor = 2, or"},
		"one broker":         {platform.Kafka, 1, false, onlyLower},
		"Kafka 2.3":          {platform.Kafka, 3, true, onlyLower},
		"a fixed factor":     {platform.EventStreams, 2, false, "Set replication_factor = 3, or"},
		"replicated storage": {platform.ApsaraMQ, 3, false, onlyLower},
	} {
		c := cluster(map[string]topicconfig.Settings{"t": nil})
		c.Platform, c.Brokers = test.platform, make([]placement.Broker, test.brokers)

		var before *plan.TopicSpec
		if test.cannotChange {
			before, c.Lacks = new(topicConfig("t", 3, 1, nil)), []plan.Feature{plan.Reassignments}
		}

		got := fmt.Sprint(c.Check(c.Diff(before, topicConfig("t", 3, 1, settingsOf("min.insync.replicas=2")))))
		if !strings.Contains(got, test.want) || !strings.Contains(got, cost) {
			t.Errorf("%s: %s", name, got)
		}
	}
}

// The topic has two replicas, and inherits a min.insync.replicas of 3.
func TestCheck_WarnsIfWritesFailDuringACopy(t *testing.T) {
	t.Parallel()
	const key = topicconfig.MinInsyncReplicas
	c := cluster(map[string]topicconfig.Settings{"t": {}})
	c.Topics["t"].Settings[key] = "3"
	before := topicConfig("t", 3, 2, nil)

	plain := c.Diff(&before, topicConfig("t", 3, 3, nil))
	if got := fmt.Sprint(c.Check(plain)); !strings.Contains(got, `set "min.insync.replicas" = 2 in config`) {
		t.Error(got)
	}

	advised := c.Diff(&before, topicConfig("t", 3, 3, topicconfig.Settings{key: "2"}))
	if got, steps := c.Check(advised), advised.Steps(); got != nil || steps[0].Settings.Set[key] != "2" {
		t.Errorf("%+v, in the steps %+v", got, steps)
	}
}

// Producers fail while min.insync.replicas exceeds the replicas that are in sync. Here it falls back to the cluster's
// default, which equals the new replication factor.
func TestSteps_RemovedMinInSyncReplicasFitsTheReplicas(t *testing.T) {
	t.Parallel()
	before := topicConfig("t", 3, 2, settingsOf("min.insync.replicas=2"))
	c := cluster(map[string]topicconfig.Settings{"t": before.Settings})

	for replicas, position := range map[int64]int{1: 0, 3: 1} {
		c.NewTopic.Settings["min.insync.replicas"] = strconv.FormatInt(replicas, 10)
		steps := c.Diff(&before, topicConfig("t", 3, replicas, nil)).Steps()
		if len(steps) != 2 || !cmp.Equal(steps[position].Settings.Remove, []string{"min.insync.replicas"}) {
			t.Errorf("to %d replicas: %+v", replicas, steps)
		}
	}
}
