// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"errors"
	"fmt"
	"maps"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/functions"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

var (
	_ datasource.DataSource              = (*retentionTimelineDataSource)(nil)
	_ datasource.DataSourceWithConfigure = (*retentionTimelineDataSource)(nil)
)

type retentionTimelineDataSource struct{ dataSource }

func newRetentionTimelineDataSource() datasource.DataSource {
	return &retentionTimelineDataSource{dataSource{name: "retention_timeline"}}
}

func (d *retentionTimelineDataSource) Schema(
	_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse,
) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "When a topic's messages are really deleted: segment by segment, tier by tier, for one " +
			"partition that is written at a steady rate. Name a topic of the cluster, and its settings and rate are " +
			"read, or pass those of a planned one.",
		Attributes: timelineInputAttributes(),
	}
	maps.Copy(resp.Schema.Attributes, timelineOutputAttributes())
}

func timelineInputAttributes() map[string]schema.Attribute {
	text := func(description string) schema.StringAttribute {
		return schema.StringAttribute{Optional: true, MarkdownDescription: description}
	}
	whole := func(description string) schema.Int64Attribute {
		return schema.Int64Attribute{
			CustomType:          tfvalue.WholeNumber{},
			Optional:            true,
			MarkdownDescription: description,
		}
	}
	return map[string]schema.Attribute{
		"topic": text("A topic of the cluster. Its settings in force, its partitions, and the version and intervals " +
			"of its " +
			"brokers are used. For a topic that does not exist yet, pass its planned settings in `config`. Without " +
			"`topic`, " +
			"no cluster is asked."),
		"config": schema.MapAttribute{
			Optional: true, ElementType: types.StringType,
			MarkdownDescription: "Settings under Kafka's names, such as `\"retention.ms\"`. They override those of " +
				"`topic` " +
				"and the platform's defaults.",
		},
		"platform": text("Whose rules apply: `kafka`, `event_streams`, `msk`, `msk_express` or `apsaramq`. Default: " +
			"that of the provider block."),
		"version": text("Kafka's version, such as `3.9`. Default: the cluster's with `topic`, else the newest."),
		"throughput_bytes_per_second": whole("What is written to the topic, in bytes per second as they are stored, " +
			"spread evenly over its partitions. Default: what `topic` got in the last seven days. Where that is " +
			"nothing or not known, the answer spans from a busy topic to an idle one."),
		"partitions": whole("Number of partitions that share `throughput_bytes_per_second`. Default: those of " +
			"`topic`, else 1."),
		"start": text("When the first message is written, as `2026-01-31T06:00:00Z`. The answer uses its time zone. " +
			"Default: `1970-01-01T00:00:00Z`, so that moments read as durations."),
		"stop": text("When writing ends. Default: never."),
		"tiered_from": text("When tiered storage is switched on for a topic that already has data. Its settings must " +
			"have `remote.storage.enable`. Default: the topic was created with it."),
		"disk_used_percent": whole("How full the disk is all the time, below 90; only for `apsaramq`, which deletes " +
			"sooner from 75 and from 85 on. Default: 0."),
		"wait_for": waitForAttribute(),
	}
}

func timelineOutputAttributes() map[string]schema.Attribute {
	text := func(description string) schema.StringAttribute {
		return schema.StringAttribute{Computed: true, MarkdownDescription: description}
	}
	whole := func(description string) schema.Int64Attribute {
		return schema.Int64Attribute{Computed: true, MarkdownDescription: description}
	}
	return map[string]schema.Attribute{
		"summary": text("When the first message is deleted, why then, and how to have it deleted sooner."),
		"first_message_gone": schema.SingleNestedAttribute{
			Computed:            true,
			MarkdownDescription: "When the first message can no longer be read. Null if it is never deleted.",
			Attributes: map[string]schema.Attribute{
				"earliest": text("The moment if every round of the brokers comes at once and, without a rate, the " +
					"topic is busy."),
				"latest": text("The moment if every round comes as late as it can and, without a rate, the topic " +
					"is idle."),
				"age_ms": whole("How old the message is at the latest moment, in milliseconds."),
				"age":    text("`age_ms` as text, such as `10 d 5 min`."),
			},
		},
		"worst_message_age": schema.SingleNestedAttribute{
			Computed:            true,
			MarkdownDescription: "How old any message gets. Null if some messages are never deleted.",
			Attributes: map[string]schema.Attribute{
				"ms":   whole("In milliseconds."),
				"text": text("`ms` as text, such as `10 d 5 min`."),
			},
		},
		"peak_local_bytes": whole("The most that one replica of the partition holds on a broker, without index " +
			"files. Null if it grows without end, or the rate is not known."),
		"peak_remote_bytes": whole("The most that the remote tier holds of the partition. Null if it grows without " +
			"end, or the rate is not known."),
		"events": schema.ListNestedAttribute{
			Computed:            true,
			MarkdownDescription: "The typical life of the first twelve segments, in order.",
			NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
				"kind": text("`opened`, `closed`, `copied` or `deleted`."),
				"reason": text("Why a segment is closed or deleted: `time`, `size`, `retention` (an idle segment is " +
					"closed to be deleted), `log_start` (it is deleted from the remote tier) or `disk`."),
				"tier":     text("`local` or `remote`."),
				"segment":  whole("Number of the segment, from 0."),
				"earliest": text("Typical moment if the brokers' rounds come at once."),
				"latest":   text("Typical moment if they come as late as they can."),
			}},
		},
		"table":   text("The events as a table."),
		"mermaid": text("A Gantt chart in Mermaid's language, which GitHub and GitLab render in comments."),
	}
}

func (d *retentionTimelineDataSource) Read(
	ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse,
) {
	var config types.Object
	resp.Diagnostics.Append(req.Config.Get(ctx, &config)...)
	if resp.Diagnostics.HasError() {
		return
	}
	attributes := config.Attributes()
	assumed, diags := d.assume(ctx, attributes)
	resp.Diagnostics.Append(diags...)
	if resp.Diagnostics.HasError() {
		return
	}
	inputs := map[string]attr.Value{}
	for _, name := range functions.TimelineInputs {
		inputs[name] = attributes[name]
	}
	input, err := functions.ReadTimeline(inputs, assumed)
	if err != nil {
		at := path.Empty()
		if refused := (*functions.TimelineError)(nil); errors.As(err, &refused) {
			at = path.Root(refused.Input)
		}
		resp.Diagnostics.AddAttributeError(at, "Retention timeline cannot be computed", err.Error()+".")
		return
	}
	maps.Copy(attributes, functions.TimelineOutputs(input))
	state, diags := types.ObjectValue(config.AttributeTypes(ctx), attributes)
	resp.Diagnostics.Append(diags...)
	if !resp.Diagnostics.HasError() {
		resp.Diagnostics.Append(resp.State.Set(ctx, state)...)
	}
}

// assume reads what a topic and its cluster say. A topic that does not exist yet, but has a config, gets the cluster's
// defaults.
func (d *retentionTimelineDataSource) assume(
	ctx context.Context, inputs map[string]attr.Value,
) (functions.TimelineDefaults, diag.Diagnostics) {
	topic, _ := inputs["topic"].(types.String)
	name := topic.ValueString()
	if name == "" {
		return functions.TimelineDefaults{Platform: string(d.session.settings.Platform)}, nil
	}
	c, diags := d.session.openForReading(ctx)
	if diags.HasError() {
		return functions.TimelineDefaults{}, diags
	}
	assumed := functions.TimelineDefaults{
		Platform: string(c.Platform), Settings: c.NewTopic.Settings, Partitions: c.NewTopic.Partitions,
	}
	live, isLive, diags := d.session.findNow(ctx, c, name)
	if diags.HasError() {
		return assumed, diags
	}
	if isLive {
		assumed.Settings, assumed.Partitions = live.Effective().Over(c.NewTopic.Settings), live.Partitions
		if tfvalue.IsNull(inputs["throughput_bytes_per_second"]) {
			assumed.BytesPerSecond = d.session.usage(ctx, c, name).BytesPerSecond
		}
	} else if tfvalue.IsNull(inputs["config"]) {
		return assumed, diag.Diagnostics{diag.NewAttributeErrorDiagnostic(path.Root("topic"), "Topic was not found",
			fmt.Sprintf("The cluster has no topic %q. For a new topic, pass its planned settings in config.", name))}
	}
	if capabilities, err := d.session.client.Capabilities(ctx); err == nil {
		assumed.Version = capabilities.Version
		assumed.CheckMs, assumed.TaskMs = capabilities.CheckIntervalMs, capabilities.TaskIntervalMs
	}
	return assumed, nil
}
