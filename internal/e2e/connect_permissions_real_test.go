// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Without any one of the guide's ACLs, the plan must print the command that grants it.
func TestRealPermissions_GuideIsSufficientAndMinimal(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.create(kafkatest.RealTopic{Name: "orders", Partitions: 1}) // belongs to another team
	guide := must(kafkatest.ParseGrants(docs("guides/permissions.md")))
	team, features := guide["payments"][:2], guide["payments"][2:]
	const (
		budget   = "storage_quota {\n capacity_bytes = 107374182400\n topic_prefix = \"payments.\"\n}\n"
		reserved = "storage_quota { capacity_bytes = 107374182400 }\n"
		measured = "storage_quota {}\n"
	)

	for _, test := range []struct {
		name        string
		has, needed []kafkatest.Grant
		quota       string
		replicas    int
	}{
		{"team", nil, team, budget, 1},
		{"team changes replicas", team, features[0:1], budget, 2},
		{"team compares disks", team[:1], team[1:], measured, 1},
		{"team counts all topics", team, features[1:2], reserved, 1},
		{"platform team", nil, guide["platform"], measured, 2},
		{"team plans", nil, guide["payments-plan"], budget, 2},
		{"platform team plans", nil, guide["platform-plan"], measured, 2},
	} {
		t.Run(test.name, func(t *testing.T) {
			before, after := paymentTopics("old", 1, 1), paymentTopics("new", 2, test.replicas)
			w := tftest.WithProvider(t, c.as(kafkatest.UserRoot, ""))
			w.Converge(before)

			w.Header = c.as(kafkatest.UserWriter, test.quota)
			w.Write(after)
			grants := slices.Concat(test.has, test.needed)
			for _, grant := range test.needed {
				for _, operation := range grant.Operations {
					// Keep the implied operation, so that only one permission is missing.
					included := map[string][]string{"Alter": {"Describe"}, "AlterConfigs": {"DescribeConfigs"}}
					left := kafkatest.Without(grants, grant, operation, included[operation]...)
					c.SetGrants(t, kafkatest.UserWriter, left...)
					resource := "--cluster"
					if grant.TopicPrefix != "" {
						resource = "--topic '" + strings.TrimSuffix(grant.TopicPrefix, "*")
					}
					command := regexp.MustCompile("--operation " + operation + "( --operation [A-Za-z]+)* " + resource)
					if got := w.Run("plan", "-no-color", "-input=false"); !command.MatchString(got.Flat()) {
						t.Errorf("without %s %s:\n%s", operation, resource, got.Text)
					}
				}
			}

			c.SetGrants(t, kafkatest.UserWriter, grants...)
			w.Plan(tftest.Changes).Omits(t, "kafka-acls.sh")
			if strings.HasSuffix(test.name, "plans") {
				w.Header = c.as(kafkatest.UserRoot, "")
			}

			w.Converge(after)
			w.Destroy(tftest.Success)
		})
	}
}

// Kafka's message for a denied request on the cluster is a dump of its Java objects.
func TestRealPermissions_TeamMayNotChangeReplicas(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.SetGrants(t, kafkatest.UserWriter, must(kafkatest.ParseGrants(docs("guides/permissions.md")))["payments"][:2]...)
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	w.Converge(topicAt("t", "payments.booked", 1, "replication_factor = 1"))

	denied := w.ExpectError(topicAt("t", "payments.booked", 1, "replication_factor = 2"),
		"Not authorized to change the topic", "CLUSTER_AUTHORIZATION_FAILED", "--operation Alter --cluster",
		"grant itself any other permission")

	t.Log(denied.Text)
	denied.Omits(t, "ByteBuffer", "connectionId")
}

// paymentTopics returns one topic that is replaced when name changes, and one that is updated in every possible way.
func paymentTopics(name string, partitions, replicas int) string {
	const limit = "\"retention.bytes\" = 1073741824"
	changing := fmt.Sprintf("replication_factor = %d\n  config = {\n%s\n\"max.message.bytes\" = %d\n}",
		replicas, limit, 50_000*partitions)
	return topicAt(name, "payments."+name, 1, "config = {\n"+limit+"\n\"remote.storage.enable\" = true\n}") +
		topicAt("t", "payments.booked", partitions, changing) +
		tiered(reference, fmt.Sprintf("local_retention_bytes = %d%s", 1_000_000*partitions, allowRemoteDeletion)) +
		"data \"kafkastorage_cluster\" \"this\" {}\ndata \"kafkastorage_topics\" \"this\" {}\n"
}

// The brokers validate the topic during the plan, when its ACL does not exist yet.
func TestRealPermissions_OwnGrantIsAppliedFirst(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Grant{Operations: []string{"Alter", "Describe", "DescribeConfigs"}})
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, "default_deny = true"))
	both := tftest.Access("own", "User:"+kafkatest.UserWriter, `topics = { all = ["t"] }`) +
		topic("t", 1, "depends_on = [kafkastorage_access.own]")

	w.ExpectError(both, "Not authorized to create the topic", "--operation Create", "first, with -target")

	w.Apply(tftest.Success, "-target=kafkastorage_access.own")
	c.Settle(t)
	w.Converge(both)
	w.Destroy(tftest.Success)
}

func TestRealPermissions_PlanWarnsAboutAHiddenTopic(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.create(kafkatest.RealTopic{Name: "t", Partitions: 1})
	mayCreate := kafkatest.Grant{Operations: []string{"Create", "DescribeConfigs"}}
	ownTopics := kafkatest.Grant{Operations: []string{"Describe", "DescribeConfigs"}, TopicPrefix: "different"}
	c.SetGrants(t, kafkatest.UserWriter, mayCreate, ownTopics)
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))

	warning := w.ExpectPlan(topic("t", 1, ""), "Warning: "+titleExists, "choose a different name")
	w.ExpectPlan(topicAt("t", "different", 1, ""), "1 to add").Omits(t, titleExists)

	warning.Contains(t, "--operation Describe --operation DescribeConfigs --topic 't'")
	ownTopics.TopicPrefix = "t"
	c.SetGrants(t, kafkatest.UserWriter, mayCreate, ownTopics)
	w.ExpectError(topic("t", 1, ""), titleExists, "import {")
}
