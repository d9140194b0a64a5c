// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

func TestCheck_ServiceRules(t *testing.T) {
	t.Parallel()
	const outlive = "Records outlive retention.ms"
	for _, test := range []struct {
		platform         platform.Platform
		name, settings   string
		partitions, rate int64
		title, text      string
	}{
		{platform.ApsaraMQ, "abc", "retention.ms=259200000", 360, 0, "", ""},
		{platform.ApsaraMQ, "orders.created", "", 1, 0, "", ""},
		{platform.ApsaraMQ, "ab", "", 1, 0, "Topic name is too short for this platform", "at least 3"},
		{platform.ApsaraMQ, strings.Repeat("x", 65), "", 1, 0, "Topic name is too long for this platform", "most 64"},
		{platform.ApsaraMQServerless, strings.Repeat("x", 65), "retention.ms=86400000", 1, 0, "", ""},
		{platform.ApsaraMQ, "abc", "", 361, 0, "Topic has too many partitions for this platform", "at most 360"},
		{platform.ApsaraMQ, "abc", "cleanup.policy=compact max.message.bytes=10485760", 1, 0, "", ""},
		{
			platform.ApsaraMQ, "abc", "cleanup.policy=compact max.message.bytes=20000000", 1, 0,
			"Topic setting is out of range on this platform", "10485760",
		},
		{
			platform.ApsaraMQ, "abc", "retention.ms=86400000", 1, 0,
			"Topic settings may have no effect on this platform", "cloud storage",
		},
		// 1 GiB takes 124 days at 100 B/s, and six days at 2,071 B/s.
		{platform.ApsaraMQ, "abc", "", 300, 30000, outlive, "124 days 6 hours"},
		{platform.ApsaraMQ, "abc", "", 15, 30000, outlive, "at most 14,"},
		{platform.ApsaraMQ, "abc", "", 14, 30000, "", ""},
		// Cloud storage needs two partitions, and a partition needs 2,071 B/s.
		{platform.ApsaraMQ, "abc", "", 3, 4200, outlive, "at most 2,"},
		{platform.ApsaraMQ, "abc", "", 3, 4100, outlive, "No setting ends that"},
		{platform.ApsaraMQ, "abc", "", 1, 100, outlive, "No setting ends that"},
		{platform.MSKServerless, "t", "retention.ms=3600000 cleanup.policy=compact,delete", 1, 0, "", ""},
		{platform.MSKServerless, "t", "segment.ms=3600000", 1, 0, "Topic setting is not allowed on this platform", ""},
		{
			platform.EventStreams, "t", "segment.index.size=1048576", 1, 0,
			"Topic setting is not allowed on this platform", `Use "segment.index.bytes" = "1048576" instead`,
		},
	} {
		c := cluster(nil)
		c.Platform, c.NewTopic.Settings = test.platform, test.platform.Defaults
		topic := topicConfig(test.name, test.partitions, max(test.platform.FixedReplicationFactor(), 1),
			settingsOf(test.settings))
		topic.BytesPerSecond = test.rate

		change := c.Diff(nil, topic)
		found := append(c.Check(change), problem.Problem{})[0]
		if found.Title != test.title || !strings.Contains(found.Detail, test.text) {
			t.Errorf("%s, %s, %d partitions: %+v", test.platform.Title, test.settings, test.partitions, found)
		}

		c.Topics[test.name] = c.Result(change)
		if problems := c.Check(c.Diff(&topic, topic)); len(problems) > 0 {
			t.Errorf("%s, %s was there before: %+v", test.platform.Title, test.settings, problems)
		}
	}
}

func TestCheck_ServiceRulesForExistingTopics(t *testing.T) {
	t.Parallel()
	c := cluster(map[string]topicconfig.Settings{"t": nil})
	before := topicConfig("t", 3, 2, nil)

	c.Platform = platform.MSKExpress
	if !problem.HasError(c.Check(c.Diff(nil, before))) {
		t.Error("Express would create a new topic with another replication factor than planned")
	}
	if problems := c.Check(c.Diff(&before, topicConfig("t", 3, 2, settingsOf("retention.ms=-1")))); len(problems) > 0 {
		t.Errorf("the replication factor is unchanged: %+v", problems)
	}

	c.Platform = platform.ApsaraMQ
	for settings, warnings := range map[string]int{"": 1, "cleanup.policy=compact": 0} { // cloud and local storage
		if found := c.Check(c.Diff(nil, topicConfig("new", 1, 3, settingsOf(settings)))); len(found) != warnings {
			t.Errorf("three replicas with %q: %+v", settings, found)
		}
	}

	c.Platform = platform.MSKServerless
	if !problem.HasError(c.Check(c.Diff(nil, before))) {
		t.Error("Serverless would create a new topic with another replication factor than planned")
	}
	problems := c.Check(c.Diff(&before, topicConfig("t", 3, 2, settingsOf("cleanup.policy=compact"))))
	if len(problems) != 1 || problems[0].Title != "Topic setting cannot change on this platform" {
		t.Errorf("%+v", problems)
	}
}

// ApsaraMQ is assumed to give cloud storage to a topic with one replica.
func TestCheck_WarnsThatAnExistingTopicMayIgnoreItsRetention(t *testing.T) {
	t.Parallel()
	for replicas, want := range map[int64]string{1: "Topic settings may have no effect on this platform", 3: ""} {
		c := cluster(map[string]topicconfig.Settings{"abc": nil})
		live := c.Topics["abc"]
		live.ReplicationFactor, live.MaxReplicas = replicas, replicas
		c.Platform, c.Topics["abc"] = platform.ApsaraMQ, live

		before := topicConfig("abc", 3, replicas, nil)
		after := topicConfig("abc", 3, replicas, settingsOf("retention.ms=3600000"))
		after.BytesPerSecond = 400 << 30 / 86_400
		change := c.Diff(&before, after)
		if found := append(c.Check(change), problem.Problem{})[0]; found.Title != want {
			t.Errorf("%d replicas: %+v", replicas, found)
		}

		c.Topics["abc"] = c.Result(change)
		if problems := c.Check(c.Diff(&after, after)); len(problems) > 0 {
			t.Errorf("%d replicas, applied: %+v", replicas, problems)
		}
	}
}

func TestSuggestedRetention_StaysBelowTheTotalOnMSK(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		platform platform.Platform
		total    string
		want     int64
		ok       bool
	}{
		{platform.Kafka, "1000", 1000, true}, {platform.MSK, "1000", 999, true}, {platform.MSK, "0", 0, false},
	} {
		c := cluster(map[string]topicconfig.Settings{
			"t": settingsOf("remote.storage.enable=true retention.bytes=" + test.total),
		})
		c.Platform = test.platform

		_, got, ok := c.SuggestedRetention(c.Topics["t"], func(string, int64) bool { return true })
		if ok != test.ok || ok && got != test.want {
			t.Errorf("%s with a total of %s: %d, %t", test.platform.Title, test.total, got, ok)
		}
	}
}

func TestCheck_CountInConfigNamesItsArgument(t *testing.T) {
	t.Parallel()
	for key, argument := range map[string]string{
		"num.partitions": "partitions", "partitions": "partitions", "replication.factor": "replication_factor",
		"default.replication.factor": "replication_factor", "replication_factor": "replication_factor",
	} {
		for _, on := range []platform.Platform{platform.Kafka, platform.EventStreams} {
			c := cluster(nil)
			c.Platform, c.Declared = on, map[string]topicconfig.Type{"retention.ms": topicconfig.Long}

			got := c.Check(c.Diff(nil, topicConfig("t", 1, 3, settingsOf(key+"=3"))))
			if len(got) != 1 || !strings.Contains(got[0].Detail, argument+" argument") {
				t.Errorf("%s on %s: %+v", key, on.Name, got)
			}
		}
	}
}
