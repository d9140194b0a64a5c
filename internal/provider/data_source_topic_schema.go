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

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

func (d *topicDataSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "Reads the settings, replicas, disk usage and reserved size of an existing topic.",
		Attributes: withUsage(map[string]schema.Attribute{
			"name": schema.StringAttribute{
				MarkdownDescription: "The topic name. Internal topics are allowed.",
				Required:            true,
				Validators:          []validator.String{stringvalidator.LengthBetween(1, topicconfig.MaxNameLength)},
			},
			"wait_for":           tfvalue.WaitForAttribute(),
			"partitions":         schema.Int64Attribute{Computed: true, MarkdownDescription: partitionsDescription},
			"replication_factor": schema.Int64Attribute{Computed: true, MarkdownDescription: replicasDescription},
			"topic_id":           schema.StringAttribute{Computed: true, MarkdownDescription: topicIDDescription},
			"internal":           schema.BoolAttribute{Computed: true, MarkdownDescription: internalDescription},
			"config": schema.MapAttribute{
				Computed:    true,
				ElementType: types.StringType,
				MarkdownDescription: "The topic's overrides, without sensitive and read-only settings, replication " +
					"throttles and consents such as `remote.log.delete.on.disable`. Null if there are none.",
			},
			"settings": schema.MapNestedAttribute{
				Computed: true,
				MarkdownDescription: "The effective configuration, including inherited values, keyed by Kafka " +
					"setting name.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"value": schema.StringAttribute{
						Computed:            true,
						MarkdownDescription: "The value. Null for sensitive settings.",
					},
					"source": schema.StringAttribute{
						Computed: true,
						MarkdownDescription: "The source of the value: `DYNAMIC_TOPIC_CONFIG` (a topic-level " +
							"override), `DYNAMIC_BROKER_CONFIG`, `DYNAMIC_DEFAULT_BROKER_CONFIG`, " +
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
				MarkdownDescription: "The replica assignment of each partition.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"partition": schema.Int64Attribute{Computed: true, MarkdownDescription: "The partition ID."},
					"brokers": schema.ListAttribute{
						Computed:            true,
						ElementType:         types.Int64Type,
						MarkdownDescription: "Broker IDs of the replicas, starting with the preferred leader.",
					},
					"leader": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "Broker ID of the leader. Null if the partition has no leader.",
					},
					"in_sync": schema.ListAttribute{
						Computed:            true,
						ElementType:         types.Int64Type,
						MarkdownDescription: "Broker IDs of the in-sync replicas.",
					},
				}},
			},
			"reserved_bytes": schema.Int64Attribute{Computed: true, MarkdownDescription: reservedBytesDescription},
			"reservation": schema.SingleNestedAttribute{
				Computed: true,
				MarkdownDescription: "The components of `reserved_bytes`, as returned by the `reservation` function. " +
					"Sizes and `segments` are null if the topic has no size limit.",
				Attributes: map[string]schema.Attribute{
					"partitions": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: partitionsDescription,
					},
					"copies": schema.Int64Attribute{
						Computed: true,
						MarkdownDescription: "Number of replicas that are counted: the replication factor, or 1 on " +
							"`event_streams`.",
					},
					"segments": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "Number of segments in a full partition, including the active one.",
					},
					"retention_bytes": schema.Int64Attribute{
						Computed: true,
						MarkdownDescription: "Bytes per partition for retained data. This is the local retention for " +
							"a tiered topic, and 1 GiB for a compacted topic.",
					},
					"segment_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "Bytes per partition for the active segment.",
					},
					"index_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "Bytes per partition for index files.",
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
						Computed:            true,
						MarkdownDescription: "Whether tiered storage is enabled. If so, only the local tier counts.",
					},
					"remote_bytes": schema.Int64Attribute{
						Computed: true,
						MarkdownDescription: "Maximum size in the remote tier, in bytes. 0 without tiered storage; " +
							"null without a total size limit.",
					},
				},
			},
		}),
	}
}
