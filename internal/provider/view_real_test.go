// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package provider_test

import (
	"context"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// teamRights are those that the guide to permissions grants to a team, for topics whose names begin with "app-".
var teamRights = []kafkatest.Grant{
	{Operations: []string{"Create", "Alter", "AlterConfigs", "Delete"}, TopicPrefix: "app-"},
	{Operations: []string{"DescribeConfigs"}},
}

// A team's credentials see its own topics only. Kafka leaves the others out of every list in silence, so a total over
// them would let any plan pass.
func TestRealView_PartialRefusesGrowthOnly(t *testing.T) {
	c := freshSecure(t)
	c.create(kafkatest.RealTopic{
		Name: "others", Partitions: 9, Settings: map[string]string{"retention.bytes": "1073741824"},
	})
	c.SetGrants(t, kafkatest.UserWriter, teamRights...)
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	one := topic("app-one", 1, "")
	w.Converge(one)
	grown := one + topic("app-two", 1, `config = { "retention.bytes" = 1000000 }`)
	quota := func(prefix string) string {
		return c.as(kafkatest.UserWriter, "storage_quota {\n capacity_bytes = 107374182400\n"+prefix+"\n}\n")
	}
	w.Header = quota("")
	w.ExpectError(grown, titleUnreadable, "topic_prefix")
	w.Write(topic("app-one", 1, `config = { "max.message.bytes" = 70000 }`))
	w.Plan(tftest.Changes)
	w.Write("")
	w.Plan(tftest.Changes)

	w.Header = quota(`topic_prefix = "app-"`)
	w.Write(grown)
	w.Plan(tftest.Changes).Omits(t, "Warning")
	w.Header = quota(`topic_prefix = "ap"`) // the team sees only a part of these
	w.Write(grown)
	w.Plan(tftest.Failure)

	// What the message says to grant is enough.
	c.SetGrants(t, kafkatest.UserWriter, append(teamRights[:2:2],
		kafkatest.Grant{Operations: []string{"Describe", "DescribeConfigs"}, TopicPrefix: "*"})...)
	w.Header = quota("")
	w.Write(grown)
	w.Plan(tftest.Changes).Omits(t, titleUnreadable)
}

// A deletion says what it loses, as far as the user may know it.
func TestRealView_DeletionSaysWhatIsLost(t *testing.T) {
	c := freshSecure(t)
	c.SetGrants(t, kafkatest.UserWriter, teamRights...)
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	one, empty := topic("app-one", 1, ""), topic("app-empty", 1, "")
	w.Converge(one + empty)
	c.do(func(ctx context.Context) error { return c.client.Produce(ctx, "app-one", "a record") })
	w.Write(empty)
	w.Plan(tftest.Changes).Contains(t, `"app-one" stores 1 record`) // without the right to read sizes
	c.SetGrants(
		t,
		kafkatest.UserWriter,
		teamRights[0],
		kafkatest.Grant{Operations: []string{"Describe", "DescribeConfigs"}},
	)
	w.Plan(tftest.Changes).Contains(t, `"app-one" stores 7`) // about 70 bytes
	w.Write(one)
	w.Plan(tftest.Changes).Omits(t, "Warning")
}

// A topic that could be created and not be read back is refused before anything is sent, with the right to grant.
func TestRealView_IncompleteRightsAreFoundAtPlan(t *testing.T) {
	c := freshSecure(t)
	c.create(kafkatest.RealTopic{Name: "other", Partitions: 1}) // without any right to write, credentials only plan
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	w.Write(topic("app-new", 1, ""))
	for missing, rights := range map[string][]string{
		"--operation Create --topic 'app-new'":          {"Describe", "DescribeConfigs"},
		"--operation Describe --topic 'app-new'":        {"Create", "DescribeConfigs"},
		"--operation DescribeConfigs --topic 'app-new'": {"Create", "Describe"},
		"": {"Create", "Describe", "DescribeConfigs"},
	} {
		c.SetGrants(t, kafkatest.UserWriter, teamRights[1], kafkatest.Grant{Operations: rights, TopicPrefix: "app-"},
			kafkatest.Grant{Operations: []string{"Alter", "DescribeConfigs"}, TopicPrefix: "other"})
		code := 1
		if missing == "" {
			code = 2
		}
		w.Plan(code).Contains(t, missing)
	}
	// A team without any topic yet is known by its rights to the new one.
	c.SetGrants(t, kafkatest.UserWriter, teamRights[1],
		kafkatest.Grant{Operations: []string{"Alter", "AlterConfigs", "Delete"}, TopicPrefix: "app-"})
	w.Plan(tftest.Failure).Contains(t, "--operation Create --topic 'app-new'")
}
