// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

var (
	_ datasource.DataSource              = (*topicsDataSource)(nil)
	_ datasource.DataSourceWithConfigure = (*topicsDataSource)(nil)
)

type topicsDataSource struct {
	dataSource
}

func newTopicsDataSource() datasource.DataSource {
	return &topicsDataSource{dataSource{name: "topics"}}
}

type topicsModel struct {
	NamePrefix       types.String               `tfsdk:"name_prefix"`
	NameRegex        types.String               `tfsdk:"name_regex"`
	IncludeInternal  types.Bool                 `tfsdk:"include_internal"`
	WaitFor          types.Dynamic              `tfsdk:"wait_for"`
	Topics           map[string]foundTopicModel `tfsdk:"topics"`
	Names            []types.String             `tfsdk:"names"`
	UnreadableTopics []types.String             `tfsdk:"unreadable_topics"`
}

// foundTopicModel is an element of topics. Its attribute names match those of the topic resource.
type foundTopicModel struct {
	Partitions        types.Int64  `tfsdk:"partitions"`
	ReplicationFactor types.Int64  `tfsdk:"replication_factor"`
	Config            types.Map    `tfsdk:"config"`
	TopicID           types.String `tfsdk:"topic_id"`
	ReservedBytes     types.Int64  `tfsdk:"reserved_bytes"`
	Unbounded         types.Bool   `tfsdk:"unbounded"`
	Internal          types.Bool   `tfsdk:"internal"`
}

func (d *topicsDataSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "Lists the cluster's topics, optionally filtered by name.",
		Attributes: map[string]schema.Attribute{
			"name_prefix": schema.StringAttribute{Optional: true, MarkdownDescription: namePrefixDescription},
			"name_regex": schema.StringAttribute{
				Optional:            true,
				MarkdownDescription: nameRegexDescription,
				Validators:          []validator.String{regularExpression{}},
			},
			"include_internal": schema.BoolAttribute{Optional: true, MarkdownDescription: includeInternalDescription},
			"wait_for":         tfvalue.WaitForAttribute(),
			"names": schema.ListAttribute{
				Computed:            true,
				ElementType:         types.StringType,
				MarkdownDescription: "Sorted names of the matching topics.",
			},
			"unreadable_topics": schema.ListAttribute{
				Computed:    true,
				ElementType: types.StringType,
				MarkdownDescription: "Names of matching topics whose settings the provider cannot read. They are not " +
					"included in `names`.",
			},
			"topics": schema.MapNestedAttribute{
				Computed: true,
				MarkdownDescription: "The matching topics, keyed by name. You can use the map as the `for_each` of " +
					"`kafkastorage_topic`, or as `planned_topics`.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"partitions": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: partitionsDescription,
					},
					"replication_factor": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: replicasDescription,
					},
					"config": schema.MapAttribute{
						Computed:            true,
						ElementType:         types.StringType,
						MarkdownDescription: "The topic's overrides, as in [kafkastorage_topic](topic.md#read-only).",
					},
					"topic_id": schema.StringAttribute{
						Computed:            true,
						MarkdownDescription: topicIDDescription,
					},
					"reserved_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: reservedBytesDescription,
					},
					"unbounded": schema.BoolAttribute{
						Computed:            true,
						MarkdownDescription: unboundedDescription,
					},
					"internal": schema.BoolAttribute{
						Computed:            true,
						MarkdownDescription: internalDescription,
					},
				}},
			},
		},
	}
}

func (d *topicsDataSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var model topicsModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}

	filter, diags := newTopicFilter(model.NamePrefix, model.NameRegex, model.IncludeInternal)
	resp.Diagnostics.Append(diags...)
	if resp.Diagnostics.HasError() {
		return
	}

	c, diags := d.session.read(ctx)
	resp.Diagnostics.Append(diags...)
	if resp.Diagnostics.HasError() {
		return
	}

	names := filter.apply(c.clusterInfo, c.snapshot.TopicNames())
	model.Names = tfvalue.Strings(names)
	model.UnreadableTopics = tfvalue.Strings(filter.apply(c.clusterInfo, c.snapshot.UnreadableNames()))
	model.Topics = make(map[string]foundTopicModel, len(names))
	for _, name := range names {
		topic := c.snapshot.Topics[name]
		computed := c.reserved(topic)
		model.Topics[name] = foundTopicModel{
			Partitions:        types.Int64Value(topic.Partitions),
			ReplicationFactor: types.Int64Value(topic.ReplicationFactor),
			Config:            importedConfig(topic),
			TopicID:           types.StringValue(topic.ID),
			Internal:          types.BoolValue(c.IsInternal(name)),
			ReservedBytes:     tfvalue.Amount(computed.Amount()),
			Unbounded:         types.BoolValue(computed.Unbounded),
		}
	}

	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
}
