// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
)

type inputs = map[string]attr.Value

func config(key, value string) attr.Value {
	return types.MapValueMust(types.StringType, inputs{key: types.StringValue(value)})
}

func TestReadTimeline_RejectsInvalidInputs(t *testing.T) {
	t.Parallel()
	text, integer := types.StringValue, types.Int64Value
	for _, tt := range []struct {
		input, wantText string
		inputs          inputs
	}{
		{"throughput_bytes_per_second", "at least 1", inputs{"throughput_bytes_per_second": integer(0)}},
		{"partitions", "at least 1", inputs{"partitions": integer(0)}},
		{"config", "a compacted topic", inputs{"config": config("cleanup.policy", "compact")}},
		{"config", "retention.ms", inputs{"config": config("retention.ms", "soon")}},
		{"platform", "use one of kafka", inputs{"platform": text("redpanda")}},
		{"version", "such as 4.1", inputs{"version": text("four")}},
		{"start", "such as 2026-01-31T06:00:00Z", inputs{"start": text("tomorrow")}},
		{"stop", "after start", inputs{"stop": text("1970-01-01T00:00:00Z")}},
		{"tiered_from", "remote.storage.enable", inputs{"tiered_from": text("1970-01-02T00:00:00Z")}},
		{"disk_used_percent", "requires platform", inputs{"disk_used_percent": integer(80)}},
		{"disk_used_percent", "below 90", inputs{"disk_used_percent": integer(90), "platform": text(apsaraMQ)}},
		{"horizon", "unknown argument", inputs{"horizon": text("30d")}},
	} {
		all := inputs{"throughput_bytes_per_second": integer(1000)}
		maps.Copy(all, tt.inputs)
		_, err := ReadTimeline(all, TimelineDefaults{Platform: "kafka"})
		var rejected *TimelineError
		if !errors.As(err, &rejected) || rejected.Input != tt.input || !strings.Contains(err.Error(), tt.wantText) {
			t.Errorf("%v: got %v, want %s rejected with %q", tt.inputs, err, tt.input, tt.wantText)
		}
	}
}

// A partition gets its share of the rate, but at least 1 byte per second. A measured rate of 0 must stay unknown: at 1
// byte per second, ApsaraMQ would keep segments for decades.
func TestReadTimeline_Rate(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ declared, measured, want int64 }{
		{declared: 1000, measured: 7, want: 10}, {declared: 50, want: 1}, {measured: 50, want: 1}, {want: 0},
	} {
		given := inputs{"partitions": types.Int64Value(100)}
		if tt.declared > 0 {
			given["throughput_bytes_per_second"] = types.Int64Value(tt.declared)
		}
		input, err := ReadTimeline(given, TimelineDefaults{Platform: "kafka", BytesPerSecond: &tt.measured})
		if err != nil || input.scenario.BytesPerSecond != tt.want {
			t.Errorf("%+v: %d bytes per second, %v", tt, input.scenario.BytesPerSecond, err)
		}
	}
}

// ApsaraMQ's daily cleanup at 04:00 and the results both use the time zone of start.
func TestReadTimeline_TimeZone(t *testing.T) {
	t.Parallel()
	input, err := ReadTimeline(inputs{
		"platform": types.StringValue(apsaraMQ), "throughput_bytes_per_second": types.Int64Value(8192),
		"start": types.StringValue("2026-01-01T00:00:00+08:00"),
	}, TimelineDefaults{})
	if err != nil {
		t.Fatal(err)
	}

	deleted := input.timestamp(retention.Forecast(input.scenario).FirstMessage.Latest).ValueString()
	if deleted != "2026-01-06T04:00:00+08:00" {
		t.Errorf("deleted at %s", deleted)
	}
	if late := input.timestamp(retention.Never); !late.IsNull() {
		t.Errorf("never is %s", late)
	}
}
