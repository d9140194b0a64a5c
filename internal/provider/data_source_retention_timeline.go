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

func (d *retentionTimelineDataSource) Read(
	ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse,
) {
	var config types.Object
	resp.Diagnostics.Append(req.Config.Get(ctx, &config)...)
	if resp.Diagnostics.HasError() {
		return
	}

	attributes := config.Attributes()
	defaults, diags := d.readDefaults(ctx, attributes)
	resp.Diagnostics.Append(diags...)
	if resp.Diagnostics.HasError() {
		return
	}

	inputs := map[string]attr.Value{}
	for _, name := range functions.TimelineInputs {
		inputs[name] = attributes[name]
	}

	input, err := functions.ReadTimeline(inputs, defaults)
	if err != nil {
		at := path.Empty()
		var invalid *functions.TimelineError
		if errors.As(err, &invalid) {
			at = path.Root(invalid.Input)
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

// readDefaults reads the defaults of the inputs from the topic and its cluster. If the topic does not exist yet but
// config is set, it uses the cluster's topic defaults.
func (d *retentionTimelineDataSource) readDefaults(
	ctx context.Context, inputs map[string]attr.Value,
) (functions.TimelineDefaults, diag.Diagnostics) {
	topic, _ := inputs["topic"].(types.String)
	name := topic.ValueString()
	if name == "" {
		return functions.TimelineDefaults{Platform: d.session.settings.Platform}, nil
	}

	if diags := validateName(path.Root("topic"), topic); diags.HasError() {
		return functions.TimelineDefaults{}, diags
	}

	c, diags := d.session.read(ctx)
	if diags.HasError() {
		return functions.TimelineDefaults{}, diags
	}

	defaults := functions.TimelineDefaults{
		Platform: c.Platform, Settings: c.NewTopic.Settings, Partitions: c.NewTopic.Partitions,
	}
	live, isLive, diags := d.session.findNow(ctx, c, name)
	if diags.HasError() {
		return defaults, diags
	}

	if isLive {
		defaults.Settings, defaults.Partitions = live.Effective().Over(c.NewTopic.Settings), live.Partitions
		defaults.ExistingReplicas = live.MaxReplicas
		if tfvalue.IsNull(inputs["throughput_bytes_per_second"]) {
			usage := c.usage(ctx)
			defaults.BytesPerSecond = usage.of(name).BytesPerSecond
			diags = d.session.reporter.Report(usage.checkRates(name), path.Root)
		}
	} else if tfvalue.IsNull(inputs["config"]) {
		return defaults, diag.Diagnostics{diag.NewAttributeErrorDiagnostic(path.Root("topic"), "Topic not found",
			fmt.Sprintf("Topic %q does not exist. For a new topic, pass its planned settings in config.", name))}
	}

	if len(c.Platform.Purging()) > 0 && tfvalue.IsNull(inputs["disk_used_percent"]) {
		disks, _ := c.Disks(ctx) // without a measurement, the disks count as empty
		defaults.DiskUsedPercent = disks.UsedPercent()
	}
	if capabilities, err := d.session.client.Cluster.Capabilities(ctx); err == nil {
		defaults.Version = capabilities.Version
		defaults.CheckMs, defaults.TaskMs = capabilities.CheckIntervalMs, capabilities.TaskIntervalMs
	}
	return defaults, diags
}
