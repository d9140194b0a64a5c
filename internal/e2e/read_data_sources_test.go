// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// With the Event Streams defaults, a partition reserves 1673527296 bytes.
func TestReservedStorage_Totals(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	fake.CreateTopic(t, "kept", 2, nil)                                                 // 3347054592
	fake.CreateTopic(t, "gone", 1, nil)                                                 // 1673527296
	fake.CreateTopic(t, "compacted", 3, map[string]string{"cleanup.policy": "compact"}) // 3221225472
	fake.CreateTopic(t, "free", 1, map[string]string{"retention.bytes": "-1"})          // unbounded
	fake.CreateTopic(t, "__offsets", 5, map[string]string{"cleanup.policy": "compact"}) // not counted
	w := tftest.WithProvider(t, eventStreams(fake, 10737418240, ""))

	totals := func(body string, want map[string]string) map[string]any {
		t.Helper()
		w.Write(dataBlock(body) + "output \"all\" {\n  value = data.kafkastorage_reserved_storage.all\n}\n")
		values, _ := w.Outputs()["all"].(map[string]any)
		for name, value := range want {
			if got := tftest.PickJSON(values, name)[name]; got != value {
				t.Errorf("%s = %s, want %s", name, got, value)
			}
		}
		return values
	}

	totals("", map[string]string{
		"live_bytes": "8241807360", "final_bytes": "8241807360", "peak_bytes": "8241807360",
		"limit_bytes": "9663676416", "capacity_bytes": "10737418240", "available_bytes": "1421869056",
		"reserved_percent": "76.75", "limit_exceeded": "false", "unbounded_topics": `["free"]`,
		"summary": `"7.6 GiB reserved, 7.6 GiB after this plan, limit 9.0 GiB, 1.3 GiB left; ` +
			`not counted: 1 topic without a size limit"`,
	})

	planned := totals(`
  planned_topics = {
    kept = { partitions = 3 }
    new  = { config = { "retention.bytes" = -1 } }
    more = {
      partitions         = 1
      replication_factor = -1
      config             = { "retention.bytes" = 1073741824, "segment.bytes" = null }
      note               = "ignored"
    }
  }
  released_topics = ["gone", "never"]`, map[string]string{
		"final_bytes":     "9915334656",  // 8241807360 + 1673527296 (kept) + 1673527296 (more) - 1673527296 (gone)
		"peak_bytes":      "11588861952", // final_bytes plus the released topic
		"available_bytes": "-1925185536", // 9663676416 - 11588861952
		"limit_exceeded":  "true", "unbounded_topics": `["free","new"]`,
	})

	topics, _ := planned["topics"].(map[string]any)
	for name, want := range map[string]string{"kept": "5020581888", "new": "null", "compacted": "3221225472"} {
		topic, _ := topics[name].(map[string]any)
		if got := tftest.PickJSON(topic, "reserved_bytes")["reserved_bytes"]; got != want {
			t.Errorf("topics[%q] reserves %s, want %s", name, got, want)
		}
	}
}

// wiringTopics are two topics of 5020581888 bytes each. Only one fits within the limit.
const wiringTopics = `
locals {
  topics = {
    a = { partitions = 3, config = { "retention.bytes" = "1073741824" } }
    b = { partitions = 3, config = { "retention.bytes" = "1073741824" } }
  }
}

resource "kafkastorage_topic" "t" {
  for_each   = local.topics
  name       = each.key
  partitions = each.value.partitions
  config     = each.value.config
}
`

// References to changing resources and depends_on defer the read until apply, and a check block turns errors into
// warnings. The resources' own enforcement is off, which must not affect the data source.
func TestReservedStorage_EnforcementDependsOnReferences(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 10737418240, `enforcement = "off"`)+wiringTopics)

	const deferred = "(depends on a resource or a module with changes pending)"
	const recommended = "planned_topics = local.topics\n  enforce = true"
	const referring = "planned_topics = { for name, topic in kafkastorage_topic.t : name => " +
		"{ partitions = topic.partitions, config = topic.config } }\n  enforce = true"
	check := "check \"limit\" {\n" + dataBlock(recommended) + "  assert {\n    condition = " +
		"!data.kafkastorage_reserved_storage.all.limit_exceeded\n    error_message = \"none\"\n  }\n}\n"
	for _, c := range []struct {
		wiring, configuration string
		code                  int
		wantText              string
	}{
		{"the resources themselves", dataBlock(referring), tftest.Changes, deferred},
		{"depends_on", dataBlock(recommended + "\n  depends_on = [kafkastorage_topic.t]"), tftest.Changes, deferred},
		{"inside a check", check, tftest.Changes, "Warning: " + titleLimit},
		{"shared local value", dataBlock(recommended), tftest.Failure, "Error: " + titleLimit},
	} {
		w.Write(c.configuration)
		if got := w.Run("plan", "-no-color", "-input=false", "-detailed-exitcode"); got.Code != c.code ||
			got.Count(c.wantText) == 0 {
			t.Errorf("%s: exit %d, want %d and %q\n%s", c.wiring, got.Code, c.code, c.wantText, got.Text)
		}
	}

	// The environment overrides enforce, and a plan without growth passes.
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "warn"
	w.ConvergeWithWarnings(dataBlock(recommended))
	delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")
	w.Plan(tftest.NoChanges)
}

// Importing topics from the data source must cause no diff, and all data sources, resources and functions must report
// the same reservation.
func TestTopicsDataSource_MatchesResource(t *testing.T) {
	t.Parallel()
	fake := edgeCaseCluster(t)
	w := tftest.WithProvider(t, plainKafka(fake))

	w.Write(`
data "kafkastorage_topics" "all" { include_internal = true }

import {
  for_each = data.kafkastorage_topics.all.topics
  to       = kafkastorage_topic.this[each.key]
  id       = each.key
}

resource "kafkastorage_topic" "this" {
  for_each           = data.kafkastorage_topics.all.topics
  name               = each.key
  partitions         = each.value.partitions
  replication_factor = each.value.replication_factor
  config             = each.value.config
}

data "kafkastorage_topic" "each" {
  for_each = toset(data.kafkastorage_topics.all.names)
  name     = each.value
}

data "kafkastorage_cluster" "this" {}

data "kafkastorage_reserved_storage" "all" { planned_topics = data.kafkastorage_topics.all.topics }

output "differences" {
  value = [
    for name, topic in data.kafkastorage_topics.all.topics : name if
    topic.reserved_bytes != kafkastorage_topic.this[name].reserved_bytes ||
    topic.reserved_bytes != data.kafkastorage_topic.each[name].reserved_bytes ||
    topic.reserved_bytes != data.kafkastorage_reserved_storage.all.topics[name].reserved_bytes ||
    topic.reserved_bytes != provider::kafkastorage::reserved_bytes(topic, data.kafkastorage_cluster.this)
  ]
}
`)

	w.Plan(tftest.Changes).
		Contains(t, fmt.Sprintf("Plan: %d to import, 0 to add, 0 to change, 0 to destroy.", len(edgeCaseTopics)))
	if diff := cmp.Diff(map[string]any{"differences": []any{}}, w.Outputs()); diff != "" {
		t.Errorf("topics with inconsistent reservations:\n%s", diff)
	}

	w.Plan(tftest.NoChanges)
	expectEdgeCasesUnchanged(t, fake)
}

// Sensitive values must be null. With wait_for, the data source must see the changes of the same apply.
func TestTopicDataSource_ShowsEffectiveConfig(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
		Settings: map[string]kafkatest.FakeSetting{"vendor.secret": {Sensitive: true, Default: "hidden"}},
	})
	w := tftest.WithProvider(t, plainKafka(fake)+`
data "kafkastorage_topic" "t" {
  name     = "t"
  wait_for = kafkastorage_topic.t
}
locals {
  t = data.kafkastorage_topic.t
}
output "shown" {
  value = [
    local.t.partitions, length(local.t.replicas), local.t.settings["retention.ms"].value,
    local.t.settings["segment.bytes"].source, local.t.settings["vendor.secret"].value,
  ]
}
`)

	for partitions, retention := range map[int]string{1: "1000", 3: "2000"} {
		w.Write(topic("t", partitions+fake.Partitions("t"),
			fmt.Sprintf(`config = { "retention.ms" = %s, "compression.type" = "gzip" }`, retention)))
		n := fmt.Sprint(partitions + fake.Partitions("t"))
		want := fmt.Sprintf(`[%s,%s,"%s","DEFAULT_CONFIG",null]`, n, n, retention)
		if got := tftest.PickJSON(w.Outputs(), "shown")["shown"]; got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestDataSources_SeeTopicCreatedInSameApply(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{}))+`
data "kafkastorage_topics" "all" {
  wait_for = kafkastorage_topic.t.topic_id
}
data "kafkastorage_retention_timeline" "t" {
  topic    = "t"
  wait_for = kafkastorage_topic.t.topic_id
}
output "found" {
  value = [data.kafkastorage_topics.all.names, data.kafkastorage_retention_timeline.t.topic]
}
`)

	w.Write(topic("t", 1, ""))
	if got := tftest.PickJSON(w.Outputs(), "found")["found"]; got != `[["t"],"t"]` {
		t.Error(got)
	}
}

// A missing topic, a missing permission or invalid input must be an error, never an empty result.
func TestDataSources_Errors(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "secret", 1, nil)

	fake.Fail(t, kafkatest.Fault{Request: "DescribeConfigs", Topic: "secret", Code: "TOPIC_AUTHORIZATION_FAILED"})
	w := tftest.WithProvider(t, eventStreams(fake, 1<<40, ""))
	errors := map[string]string{
		titleNotFound:           "data \"kafkastorage_topic\" \"absent\" {\n  name = \"absent\"\n}\n",
		titleMayNotRead:         "data \"kafkastorage_topic\" \"secret\" {\n  name = \"secret\"\n}\n",
		"Invalid planned topic": dataBlock("planned_topics = { a = {}, \"b|c\" = {} }\n  released_topics = [\"a\"]"),
	}

	all := ""
	for _, block := range errors {
		all += block
	}

	w.Write(all)
	got := w.Plan(tftest.Failure)
	for title := range errors {
		got.Contains(t, "Error: "+title)
	}

	got.Contains(t, `"b|c" contains`)
	w.Write("data \"kafkastorage_topics\" \"all\" {\n  name_regex = \"orders(\"\n}\n")
	w.MustRun(tftest.Failure, "validate", "-no-color").Contains(t, titleRegex, `name_regex = "orders("`)
}

func TestDataSources_AccessNamesBothArguments(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))

	for _, arguments := range []string{"", "topic = \"t\"\ngroup = \"g\""} {
		w.ExpectError("data \"kafkastorage_access\" \"t\" {\n"+arguments+"\n}\n", "", "[topic,group]")
	}
}
