// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// writerTerminal has an initialized configuration, and authenticates as a user who is not a super user.
func writerTerminal(c secureCluster, configuration string) terminal {
	c.t.Helper()
	term := openTerminal(tftest.NewWorkspace(c.t, c.as(kafkatest.UserWriter, "")+configuration), c)
	term.approveApplies()
	term.shell(tftest.Success, "terraform init")
	return term
}

// onAllTopics allows operations on every topic.
func onAllTopics(operations ...string) kafkatest.Grant {
	return kafkatest.Grant{Operations: operations, TopicPrefix: "*"}
}

// commandInProseAfter returns the first Terraform command in backticks that follows a text on a page.
func commandInProseAfter(t *testing.T, page, text string) string {
	t.Helper()
	_, rest, _ := strings.Cut(page, text)
	command := regexp.MustCompile(" `(terraform [^`]+)`").FindStringSubmatch(rest)
	if command == nil {
		t.Fatalf("the page names no command after:\n%s", text)
	}
	return command[1]
}

func TestRealDocs_BulkImportGeneratesTheConfiguration(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	settings := map[string]string{"retention.ms": "86400000"}
	for _, name := range []string{"orders.created", "orders.shipped", "payments.booked"} {
		c.create(kafkatest.RealTopic{Name: name, Partitions: 2, Settings: settings})
	}

	page := docs("guides/import.md")
	recipe := blockWith(page, "import_blocks")
	term, commands := writerTerminal(c, recipe), commandsAfter(t, page, recipe)

	// The principal sees no topic, then no settings, and then only the settings of one topic.
	oneTopic := kafkatest.Grant{Operations: []string{"DescribeConfigs"}, TopicPrefix: "orders.created"}
	for _, grants := range [][]kafkatest.Grant{nil, {onAllTopics("Describe")}, {onAllTopics("Describe"), oneTopic}} {
		c.SetGrants(t, kafkatest.UserWriter, grants...)
		term.shell(tftest.Failure, commands).Contains(t, "lacks Describe or DescribeConfigs")
	}

	c.SetGrants(t, kafkatest.UserWriter, onAllTopics("Describe", "DescribeConfigs"))
	term.shell(tftest.Success, commands).Contains(t, "Resources: 2 imported, 0 added, 0 changed, 0 destroyed.")
	term.Plan(tftest.NoChanges)
	c.expectOverrides("orders.created", settings)
}

// Imports topics with the guide's for_each, and then asks which ones are left.
func TestRealDocs_CheckNamesUnmanagedTopics(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.create(kafkatest.RealTopic{Name: "payments.booked"})
	c.SetGrants(t, kafkatest.UserWriter, onAllTopics("Describe"),
		kafkatest.Grant{Operations: []string{"DescribeConfigs"}, TopicPrefix: "payments."})

	page := docs("guides/import.md")
	imports, check := blockWith(page, "name_regex"), blockWith(page, `check "`)
	term := writerTerminal(c, imports)
	term.shell(tftest.Success, commandInProseAfter(t, page, imports)).Contains(t, "Resources: 1 imported, 0 added")

	term.WriteFiles(map[string]string{"check.tf": check})
	command := commandInProseAfter(t, page, check)
	term.shell(tftest.Success, command).Omits(t, "Warning")

	// The principal cannot read the settings of the first.
	c.create(kafkatest.RealTopic{Name: "by-hand"})
	c.create(kafkatest.RealTopic{Name: "payments.test"})
	term.shell(tftest.Success, command).Contains(t, "Unmanaged topics: by-hand, payments.test")
}
