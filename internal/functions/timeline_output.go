// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"time"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

var (
	timelineEventType = types.ObjectType{AttrTypes: map[string]attr.Type{
		"kind": types.StringType, "reason": types.StringType, "tier": types.StringType, "segment": types.Int64Type,
		"earliest": types.StringType, "latest": types.StringType,
	}}
	firstMessageGoneTypes = map[string]attr.Type{
		"earliest": types.StringType, "latest": types.StringType, "age_ms": types.Int64Type, "age": types.StringType,
	}
	worstMessageAgeTypes = map[string]attr.Type{"ms": types.Int64Type, "text": types.StringType}

	// TimelineTypes are the types of the function's result and of the data source's computed attributes.
	TimelineTypes = map[string]attr.Type{
		"summary":            types.StringType,
		"first_message_gone": types.ObjectType{AttrTypes: firstMessageGoneTypes},
		"worst_message_age":  types.ObjectType{AttrTypes: worstMessageAgeTypes},
		"peak_local_bytes":   types.Int64Type,
		"peak_remote_bytes":  types.Int64Type,
		"events":             types.ListType{ElemType: timelineEventType},
		"table":              types.StringType,
		"mermaid":            types.StringType,
	}
)

// TimelineOutputs computes a timeline.
func TimelineOutputs(input Timeline) map[string]attr.Value {
	timeline := retention.Forecast(input.scenario)
	events := []attr.Value{}
	for _, event := range timeline.Events() {
		reason := types.StringNull()
		if event.Reason != "" {
			reason = types.StringValue(string(event.Reason))
		}

		events = append(events, types.ObjectValueMust(timelineEventType.AttrTypes, map[string]attr.Value{
			"kind":     types.StringValue(event.Step.Kind()),
			"reason":   reason,
			"tier":     types.StringValue(event.Step.Tier()),
			"segment":  types.Int64Value(event.Segment),
			"earliest": input.timestamp(event.Earliest),
			"latest":   input.timestamp(event.Latest),
		}))
	}

	first := types.ObjectNull(firstMessageGoneTypes)
	if gone := timeline.FirstMessage; gone.Latest != retention.Never {
		age := gone.Latest - input.scenario.Start
		first = types.ObjectValueMust(firstMessageGoneTypes, map[string]attr.Value{
			"earliest": input.timestamp(gone.Earliest), "latest": input.timestamp(gone.Latest),
			"age_ms": types.Int64Value(age), "age": types.StringValue(units.ReadableMs(age)),
		})
	}

	worst := types.ObjectNull(worstMessageAgeTypes)
	if ms, bounded := timeline.MaxAge.Bounded(); bounded {
		worst = types.ObjectValueMust(worstMessageAgeTypes, map[string]attr.Value{
			"ms": types.Int64Value(ms), "text": types.StringValue(units.ReadableMs(ms)),
		})
	}

	return map[string]attr.Value{
		"summary":            types.StringValue(retention.Summary(input.scenario) + input.caveat),
		"first_message_gone": first,
		"worst_message_age":  worst,
		"peak_local_bytes":   limitValue(timeline.PeakLocal),
		"peak_remote_bytes":  limitValue(timeline.PeakRemote),
		"events":             types.ListValueMust(timelineEventType, events),
		"table":              types.StringValue(retention.Table(input.scenario, timeline)),
		"mermaid":            types.StringValue(retention.Mermaid(input.scenario, timeline)),
	}
}

func limitValue(limit retention.Limit) types.Int64 {
	if n, bounded := limit.Bounded(); bounded {
		return types.Int64Value(n)
	}
	return types.Int64Null()
}

// timestamp formats a timestamp. It returns null after the year 9999, which RFC 3339 cannot represent.
func (i Timeline) timestamp(ms int64) types.String {
	at := time.UnixMilli(ms).In(i.zone)
	if at.Year() > 9999 {
		return types.StringNull()
	}
	return types.StringValue(at.Format(time.RFC3339))
}
