// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"maps"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

func (d *retentionTimelineDataSource) Schema(
	_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse,
) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "Predicts when a topic's records are deleted.",
		Attributes:          timelineInputAttributes(),
	}
	maps.Copy(resp.Schema.Attributes, timelineOutputAttributes())
}

func timelineInputAttributes() map[string]schema.Attribute {
	text := func(description string) schema.StringAttribute {
		return schema.StringAttribute{Optional: true, MarkdownDescription: description}
	}
	integer := func(description string) schema.Int64Attribute {
		return schema.Int64Attribute{
			CustomType:          tfvalue.WholeNumber{},
			Optional:            true,
			MarkdownDescription: description,
		}
	}

	return map[string]schema.Attribute{
		"topic": text("Name of the topic. If it does not exist yet, also set `config`."),
		"config": schema.MapAttribute{
			Optional: true, ElementType: types.StringType,
			MarkdownDescription: "Topic settings, such as `\"retention.ms\"`.",
		},
		"platform": text("The [platform](../index.md#optional) whose retention rules apply. Default: the " +
			"provider's."),
		"version": text("The Kafka version, such as `3.9`. Default: the cluster's version if " +
			"`topic` is set, otherwise the latest."),
		"throughput_bytes_per_second": integer("Write rate of the whole topic, in stored bytes per second, spread " +
			"evenly over its partitions. Default: the average rate of `topic` over the last seven days. If that is " +
			"zero or unknown, the results range from a busy topic to an idle one."),
		"partitions": integer("Number of partitions that share `throughput_bytes_per_second`. " +
			"Default: the partition count of `topic`, otherwise 1."),
		"start": text("When the first record is written, as an RFC 3339 timestamp such as " +
			"`2026-01-31T06:00:00Z`. The results use its time zone. Default: `1970-01-01T00:00:00Z`, so that " +
			"timestamps read as elapsed time."),
		"stop": text("When producers stop writing. Default: never."),
		"tiered_from": text("When tiered storage is enabled on a topic that already has data. " +
			"Requires `remote.storage.enable` in the topic's settings. Default: when the topic is created."),
		"disk_used_percent": schema.NumberAttribute{
			Optional: true,
			MarkdownDescription: "Disk usage in percent, assumed to be constant. Only for `apsaramq`, which deletes " +
				"sooner on a fuller disk. Default: the fullest broker's if `topic` is set and the cluster " +
				"reports it, otherwise 0.",
		},
		"storage_type": text("The topic's storage on `apsaramq`: `cloud`, `local` or `serverless`. Default: " +
			"`serverless` on such an instance, `local` for a compacted topic or an existing topic with several " +
			"replicas, otherwise `cloud`."),
		"wait_for": tfvalue.WaitForAttribute(),
	}
}

func timelineOutputAttributes() map[string]schema.Attribute {
	text := func(description string) schema.StringAttribute {
		return schema.StringAttribute{Computed: true, MarkdownDescription: description}
	}
	integer := func(description string) schema.Int64Attribute {
		return schema.Int64Attribute{Computed: true, MarkdownDescription: description}
	}

	return map[string]schema.Attribute{
		"summary": text("How long records are kept at a steady rate, at least and at most, and why. If a " +
			"segment stays active for at least the retention time, it may suggest a lower `segment.ms`. " +
			"Durations are rounded down."),
		"first_message_gone": schema.SingleNestedAttribute{
			Computed:            true,
			MarkdownDescription: "When the first record can no longer be read. Null if it is never deleted.",
			Attributes: map[string]schema.Attribute{
				"earliest": text("The time if the brokers' periodic checks add no delay. If the rate is unknown, " +
					"this assumes a busy topic."),
				"latest": text("The time if every check adds its full interval. If the rate is unknown, this " +
					"assumes an idle topic."),
				"age_ms": integer("Age of the record at `latest`, in milliseconds."),
				"age":    text("`age_ms` in readable form, such as `10 d 5 min`."),
			},
		},
		"worst_message_age": schema.SingleNestedAttribute{
			Computed:            true,
			MarkdownDescription: "The maximum age that any record reaches. Null if some are never deleted.",
			Attributes: map[string]schema.Attribute{
				"ms":   integer("The age in milliseconds."),
				"text": text("The age in readable form, such as `10 d 5 min`."),
			},
		},
		"peak_local_bytes": integer("Maximum size of one replica of the partition on a broker, excluding index " +
			"files. Null if it grows indefinitely or the rate is unknown."),
		"peak_remote_bytes": integer("Maximum size of the partition in the remote tier. Null if it grows " +
			"indefinitely or the rate is unknown."),
		"events": schema.ListNestedAttribute{
			Computed:            true,
			MarkdownDescription: "Typical lifecycle events of the first twelve segments, in chronological order.",
			NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
				"kind": text("`opened`, `closed` (the segment rolls), `copied` or `deleted`."),
				"reason": text("Why the segment rolls or is deleted: `time`, `size`, `retention` (an idle segment " +
					"rolls so that it can be deleted), `log_start` (its remote copy was deleted) or `disk` (ApsaraMQ " +
					"frees disk space)."),
				"tier":     text("`local` or `remote`."),
				"segment":  integer("Index of the segment, starting at 0."),
				"earliest": text("The typical time if the brokers' periodic checks add no delay."),
				"latest":   text("The typical time if every check adds its full interval."),
			}},
		},
		"table":   text("The events as a plain-text table."),
		"mermaid": text("The events as a Mermaid Gantt chart, which GitHub and GitLab render in comments."),
	}
}
