// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Schema describes the data source.
func (d *topicDataSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "One topic: its settings and their sources, its replicas, what it holds and what it " +
			"reserves. It is an error if the topic does not exist.",
		Attributes: withUsage(map[string]schema.Attribute{
			"name": schema.StringAttribute{
				MarkdownDescription: "The topic's name. Internal topics work too.",
				Required:            true,
				Validators:          []validator.String{stringvalidator.LengthBetween(1, topicconfig.MaxName)},
			},
			"wait_for":           waitForAttribute(),
			"partitions":         schema.Int64Attribute{Computed: true, MarkdownDescription: partitionsDescription},
			"replication_factor": schema.Int64Attribute{Computed: true, MarkdownDescription: replicasDescription},
			"topic_id":           schema.StringAttribute{Computed: true, MarkdownDescription: topicIDDescription},
			"internal":           schema.BoolAttribute{Computed: true, MarkdownDescription: internalDescription},
			"config": schema.MapAttribute{
				Computed:            true,
				ElementType:         types.StringType,
				MarkdownDescription: configOfTopicDescription,
			},
			"settings": schema.MapNestedAttribute{
				Computed:            true,
				MarkdownDescription: "All settings in force, inherited ones included, under Kafka's names.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"value": schema.StringAttribute{
						Computed:            true,
						MarkdownDescription: "The value. Null for sensitive settings.",
					},
					"source": schema.StringAttribute{
						Computed: true,
						MarkdownDescription: "Kafka's name for the source: `DYNAMIC_TOPIC_CONFIG` (the topic " +
							"itself), `DYNAMIC_BROKER_CONFIG`, `DYNAMIC_DEFAULT_BROKER_CONFIG`, " +
							"`STATIC_BROKER_CONFIG` or `DEFAULT_CONFIG`.",
					},
					"read_only": schema.BoolAttribute{Computed: true, MarkdownDescription: "Whether the broker marks " +
						"it as read-only."},
					"sensitive": schema.BoolAttribute{Computed: true, MarkdownDescription: "Whether the broker marks " +
						"it as sensitive."},
				}},
			},
			"replicas": schema.ListNestedAttribute{
				Computed:            true,
				MarkdownDescription: "Replicas by partition.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"partition": schema.Int64Attribute{Computed: true, MarkdownDescription: "The partition's id."},
					"brokers": schema.ListAttribute{
						Computed:            true,
						ElementType:         types.Int64Type,
						MarkdownDescription: "Ids of the brokers that have a replica, the preferred leader first.",
					},
					"leader": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "Id of the leader. Null while there is none.",
					},
					"in_sync": schema.ListAttribute{
						Computed:            true,
						ElementType:         types.Int64Type,
						MarkdownDescription: "Ids of the brokers that are in sync.",
					},
				}},
			},
			"reserved_bytes": schema.Int64Attribute{Computed: true, MarkdownDescription: chargedDescription},
			"reservation": schema.SingleNestedAttribute{
				Computed: true,
				MarkdownDescription: "How `reserved_bytes` is computed, as the function `reservation` returns it. " +
					"Byte counts and segments are null without a size limit.",
				Attributes: map[string]schema.Attribute{
					"partitions": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: partitionsDescription,
					},
					"copies": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "How many replicas count.",
					},
					"segments": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "How many segments a partition can have.",
					},
					"retention_bytes": schema.Int64Attribute{
						Computed: true,
						MarkdownDescription: "Bytes of one partition for data within its retention, on a tiered " +
							"topic the local one; 1 GiB for a compacted topic.",
					},
					"segment_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "Bytes of one partition for the segment that is being written.",
					},
					"index_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "Bytes of one partition for indexes.",
					},
					"per_partition_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "`retention_bytes` + `segment_bytes` + `index_bytes`.",
					},
					"reserved_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "`per_partition_bytes` × `partitions` × `copies`.",
					},
					"unbounded": schema.BoolAttribute{
						Computed:            true,
						MarkdownDescription: unboundedDescription,
					},
					"tiered": schema.BoolAttribute{
						Computed: true,
						MarkdownDescription: "Whether the topic has tiered storage, so that only its local tier " +
							"counts.",
					},
					"remote_bytes": schema.Int64Attribute{
						Computed: true,
						MarkdownDescription: "Bytes that the remote tier can hold; 0 without tiered storage, null " +
							"without a size limit.",
					},
				},
			},
		}),
	}
}
