// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// producesDuringReplacement returns a resource that has a producer write one record. If a topic depends on it,
// Terraform replaces it after it has deleted the topic and before it creates the new one, so the producer always wins.
func producesDuringReplacement(c realCluster, topic string) string {
	c.t.Helper()
	testenv.RequireTools(c.t, "curl")
	producer := c.AutoCreatingClient(c.t)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if err := producer.Produce(r.Context(), topic, "record"); err != nil {
			c.t.Error(err)
		}
	}))
	c.t.Cleanup(server.Close)

	return fmt.Sprintf(`resource "terraform_data" "producer" {
  triggers_replace = "running"
  provisioner "local-exec" { command = "curl --silent --noproxy '*' %s" }
}
`, server.URL)
}

// runAdvised runs a command as a message prints it.
func runAdvised(w *tftest.Workspace, message tftest.Result, command string) {
	w.T.Helper()
	printed := regexp.MustCompile(`(?m)^ +terraform (` + command + ` .*)$`).FindStringSubmatch(message.Text)
	if printed == nil {
		w.T.Fatalf("the message has no terraform %s:\n%s", command, message.Text)
	}
	w.MustRun(tftest.Success, strings.Fields(strings.ReplaceAll(printed[1], "ADDRESS", topicT))...)
}

// The topic that the producer creates has three partitions. It can be kept if the configuration has at least as many.
func TestRealTopic_ProducerCreatesATaintedTopicAgain(t *testing.T) {
	testenv.SkipShort(t)
	cluster := dedicatedReal(t, kafkatest.RealOptions{
		Config: map[string]string{"auto.create.topics.enable": "true", "num.partitions": "3"},
	})

	for _, test := range []struct {
		name                string
		partitions, records int
	}{{"kept", 4, 1}, {"replaced", 2, 0}} {
		t.Run(test.name, func(t *testing.T) {
			c := realCluster{Real: cluster.Real, t: t, client: cluster.client}
			w := tftest.WithProvider(t, plainKafka(c))
			const body = "config = { \"retention.ms\" = 2592000000 }\ndepends_on = [terraform_data.producer]"
			w.Converge(topicAt("t", test.name, 6, body) + `resource "terraform_data" "producer" {}`)

			fewer := topicAt("t", test.name, test.partitions, body) + producesDuringReplacement(c, test.name)
			runAdvised(w, w.ExpectError(fewer, "Partition count cannot be decreased",
				"Stop the topic's clients"), "taint")

			failed := w.Apply(tftest.Failure)
			failed.Contains(t, "Error: Topic already exists", "auto.create.topics.enable", "Stop its clients")
			failed.Omits(t, "create_before_destroy", "moved block", "interrupted")

			runAdvised(w, failed, "import")
			if created, _ := c.describe(test.name); created > test.partitions {
				runAdvised(w, failed, "taint")
			}
			w.Converge(fewer)

			c.expectOverrides(test.name, map[string]string{"retention.ms": "2592000000"})
			partitions, _ := c.describe(test.name)
			if records := c.ConsumeAll(t, test.name); partitions != test.partitions || records != test.records {
				t.Errorf("the topic has %d partitions and %d records", partitions, records)
			}
		})
	}
}
