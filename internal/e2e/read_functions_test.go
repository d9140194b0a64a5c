// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const fn = "provider::kafkastorage::"

// expressions returns an output block for each function call.
func expressions(of map[string]string) string {
	var configuration strings.Builder
	for name, expression := range of {
		fmt.Fprintf(&configuration, "output %q {\n  value = %s%s\n}\n", name, fn, expression)
	}
	return configuration.String()
}

// Arguments can have mixed types, nulls and extra attributes. Omitted values use the cluster's or platform's defaults.
func TestFunctions_AcceptLooselyTypedArguments(t *testing.T) {
	t.Parallel()
	expected, outputs := map[string]string{}, map[string]string{
		"parts": `reservation({ partitions = 2, replication_factor = 3, config = {
			"retention.bytes" = 1073741824, "segment.bytes" = 536870912 } }, { platform = "kafka" })`,
	}

	for i, c := range []struct{ expression, want string }{
		{`reserved_bytes({ partitions = 3, config = { "retention.bytes" = 1073741824, "segment.bytes" = "536870912",
			"preallocate" = false } }, { platform = "event_streams" })`, "5020581888"},
		{`reserved_bytes({ partitions = "3", replication_factor = null, config = { "retention.bytes" = null },
			note = ["ignored"] }, { platform = "event_streams", defaults = null })`, "5020581888"},
		{`reserved_bytes({ partitions = 3, config = tomap({ "retention.bytes" = "1073741824" }) },
			{ platform = "event_streams" })`, "5020581888"},
		{
			`reserved_bytes({ config = { "retention.bytes" = 1000000000 } }, { defaults = {
			"num.partitions" = 2, "default.replication.factor" = "3", "segment.bytes" = 536870912 } })`,
			"9472883712",
		}, // 2 × 3 × 1578813952
		{`reserved_bytes({ partitions = 1, replication_factor = 1, config = {
			"retention.bytes" = "9007199254740993" } }, { platform = "kafka" })`, "9183122209898497"},
		{`reserved_bytes({ partitions = 1, replication_factor = 1 }, { platform = "kafka" }) == null`, "true"},
		{`max_retention_bytes(5020581888.5, { partitions = 3 }, { platform = "event_streams" })`, "1073741824"},
		{`max_retention_bytes(1e30, { partitions = 3 }, { platform = "event_streams" }) > 1e18`, "true"},
		{`max_retention_bytes(-1, { partitions = 3 }, { platform = "event_streams" }) == null`, "true"},
		{`max_retention_bytes(1e12, { partitions = 3, config = { "cleanup.policy" = "compact" } },
			{ platform = "event_streams" }) == null`, "true"},
		{`parse_bytes("1.5 TiB")`, "1649267441664"},
		{`format_bytes(10737418240)`, "10 GiB"},
		{`format_bytes(1073741825)`, "1073741825 B"},
		{`format_bytes(1073741825, "readable")`, "1.0 GiB"},
		{`segment_count(1073741824, 536870912)`, "3"},
		{`parse_duration_ms("7d")`, "604800000"},
	} {
		name := fmt.Sprintf("o%d", i)
		outputs[name], expected[name] = c.expression, c.want
	}

	got := tftest.NewWorkspace(t, expressions(outputs)).Outputs()
	for name, want := range expected {
		if fmt.Sprint(got[name]) != want {
			t.Errorf("%s = %v, want %s", outputs[name], got[name], want)
		}
	}

	parts, _ := got["parts"].(map[string]any)
	for name, want := range map[string]string{
		"partitions": "2", "copies": "3", "segments": "3", "unbounded": "false",
		"retention_bytes": "1073741824", "segment_bytes": "536870912", "index_bytes": "62914560",
		"per_partition_bytes": "1673527296", "reserved_bytes": "10041163776",
	} {
		if fmt.Sprint(parts[name]) != want {
			t.Errorf("%s = %v, want %s", name, parts[name], want)
		}
	}
}

func TestFunctions_ErrorsNameTheAttribute(t *testing.T) {
	t.Parallel()
	const one = "reserved_bytes({ partitions = 1, replication_factor = 1, config = { "
	wrong := map[string]string{
		`reserved_bytes({ replication_factor = 1 }, { platform = "kafka" })`: "partitions",
		`reserved_bytes({ partitions = 1 }, { platform = "kafka" })`:         "replication_factor",
		`reserved_bytes({ partitions = 1.5, replication_factor = 1 }, {})`:   "whole number",
		`reserved_bytes({ partitions = 1 }, "kafka")`:                        `"cluster"`,
		`reserved_bytes({ partitions = 1 }, { platform = "eventstreams" })`:  "one of kafka,",
		one + `"retention.bytes" = "1GiB" } }, {})`:                          `"1GiB"`,
		one + `"retention.bytes" = 9223372036854775808 } }, {})`:             "9223372036854775808",
		one + `"a" = { "b" = 1 } } }, {})`:                                   `config["a"]`,
		one + `"retention.byte" = 1 } }, {})`:                                `use "retention.bytes"`,
		`reserved_bytes({}, { defaults = { "num.partition" = 1 } })`:         `use "num.partitions"`,

		`segment_count(1, 0)`:      `"segment_bytes"`,
		`parse_bytes("10GB")`:      "GiB",
		`format_bytes(1, "short")`: `"short"`,
		`format_bytes(10 / 4)`:     "whole number: 2.5",
	}

	outputs, i := map[string]string{}, 0
	for expression := range wrong {
		outputs[fmt.Sprintf("o%d", i)] = expression
		i++
	}

	got := tftest.NewWorkspace(t, expressions(outputs)).Plan(tftest.Failure)
	if n := got.Count("Error:"); n != len(wrong) {
		t.Errorf("%d errors, want %d:\n%s", n, len(wrong), got.Text)
	}

	for _, text := range wrong {
		got.Contains(t, text)
	}
}

// sum() fails on null, so unbounded topics must be filtered out first.
func TestFunctions_InSumAndVariableValidation(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, `
variable "retention" {
  default = "1GiB"
  validation {
    condition     = provider::kafkastorage::parse_bytes(var.retention) <= 10737418240
    error_message = "At most 10 GiB."
  }
}
locals {
  topics = {
    a = { partitions = 1, config = { "retention.bytes" = provider::kafkastorage::parse_bytes(var.retention) } }
    b = { partitions = 1, config = { "retention.bytes" = -1 } }
  }
  bytes = [for topic in local.topics : provider::kafkastorage::reserved_bytes(topic, { platform = "event_streams" })]
}
`)

	w.Write("output \"x\" {\n  value = sum(local.bytes)\n}\n")
	w.Plan(tftest.Failure).Contains(t, "sum")
	w.Write("output \"x\" {\n  value = sum([for n in local.bytes : n if n != null])\n}\n")
	w.Plan(tftest.Changes).Contains(t, "+ x = 1673527296")
	w.Plan(tftest.Failure, "-var=retention=11GiB").Contains(t, "At most 10 GiB.")
}

func TestFunctions_RejectAVendorsNameOnlyWhereItMatters(t *testing.T) {
	t.Parallel()
	const config = `config = { "retention.bytes" = 4294967296, "retention.hours" = 72 }`
	call := func(function, arguments string) string {
		return fmt.Sprintf("output \"result\" { value = provider::kafkastorage::%s(%s) }", function, arguments)
	}
	w := tftest.NewWorkspace(t, "")

	// 4 GiB and the active segment are five segments of 1 GiB, each with two indexes of 10 MiB.
	w.ExpectPlan(call("reserved_bytes", "{ partitions = 1, replication_factor = 1, "+config+" }, {}"), "5473566720")

	w.Write(call("retention_timeline", "{ throughput_bytes_per_second = 1000, "+config+" }"))
	w.Plan(tftest.Failure).Contains(t, `use "retention.ms" = "259200000"`)
}
