// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// pagingJob is the recipe of the guide in a directory of its own.
type pagingJob struct {
	terminal
	commands string
}

func newPagingJob(t *testing.T, c cluster) pagingJob {
	t.Helper()
	testenv.RequireTools(t, "jq")
	page := docs("guides/nightly-check.md")
	recipe := blockWith(page, `output "action"`)

	job := pagingJob{openTerminal(tftest.NewWorkspace(t, ""), c), commandsAfter(t, page, recipe)}
	job.WriteFiles(map[string]string{"main.tf": recipe})
	return job
}

// expect runs the commands, whose last line of output is the action.
func (job pagingJob) expect(action string) {
	job.T.Helper()
	text := strings.TrimSpace(job.shell(tftest.Success, job.commands).Text)
	if got := text[strings.LastIndex(text, "\n")+1:]; got != action {
		job.T.Errorf("the action is %q, want %q:\n%s", got, action, text)
	}
}

func TestRealDocs_PagingJobPages(t *testing.T) {
	testenv.SkipShort(t)
	c := freshReal(t, realRelayed)
	c.Relay.SetDisks(100*mebibyte, 0)
	c.write(history{name: "payments.booked", partitions: 1, retention: 7 * oneDay, perDay: 1, ages: hourly(7 * 24)})
	settings := map[string]string{"retention.ms": "604800000", "segment.bytes": "1048576"}

	job := newPagingJob(t, c)
	job.expect("none")

	// With the 7 MiB of the topic, each disk is at 97%.
	c.Relay.SetDisks(100*mebibyte, 90*mebibyte)
	job.expect("page")
	newPagingJob(t, c).expect("page")

	// Even beside pending changes, the job changes no topic.
	job.WriteFiles(map[string]string{"topics.tf": topicAt("new", "payments.new", 1, gibibyte)})
	c.Relay.SetDisks(1<<40, 0)
	job.expect("none")
	c.expectOverrides("payments.booked", settings)
	if c.has("payments.new") {
		t.Error("the job has created a topic")
	}

	// A run that fails must not repeat the last action, even in a shell that continues after errors.
	job.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"], job.Env["KAFKASTORAGE_REQUEST_TIMEOUT"] = closedPort(t), "1s"
	job.shell(tftest.Failure, "set +e\n"+job.commands)
}

// The topic stores nothing, but its three replicas reserve more than the budget of 1 TiB.
func TestRealDocs_PagingJobOpensATicketForReservations(t *testing.T) {
	testenv.SkipShort(t)
	c := freshReal(t, realRelayed)
	c.Relay.SetDisks(10<<40, 0)
	job := newPagingJob(t, c)
	job.expect("none")

	c.create(kafkatest.RealTopic{
		Name: "payments.archive", Partitions: 1, ReplicationFactor: 3,
		Settings: map[string]string{"retention.bytes": "549755813888"},
	})
	job.expect("ticket")

	job.WriteFiles(map[string]string{"topics.tf": topicAt("new", "payments.new", 1, gibibyte)})
	job.Plan(tftest.Failure).Contains(t, "Error: "+titleLimit)
}
