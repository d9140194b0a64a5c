// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
)

type reservedStorageModel struct {
	PlannedTopics    map[string]*plannedTopicModel `tfsdk:"planned_topics"`
	ReleasedTopics   []string                      `tfsdk:"released_topics"`
	Enforce          types.Bool                    `tfsdk:"enforce"`
	IncludeTopics    types.Bool                    `tfsdk:"include_topics"`
	WaitFor          types.Dynamic                 `tfsdk:"wait_for"`
	LiveBytes        types.Number                  `tfsdk:"live_bytes"`
	FinalBytes       types.Number                  `tfsdk:"final_bytes"`
	PeakBytes        types.Number                  `tfsdk:"peak_bytes"`
	LimitBytes       types.Int64                   `tfsdk:"limit_bytes"`
	CapacityBytes    types.Int64                   `tfsdk:"capacity_bytes"`
	AvailableBytes   types.Number                  `tfsdk:"available_bytes"`
	HeadroomBytes    types.Int64                   `tfsdk:"headroom_bytes"`
	UnreservedBytes  types.Number                  `tfsdk:"unreserved_bytes"`
	LivePartitions   types.Int64                   `tfsdk:"live_partitions"`
	PeakPartitions   types.Int64                   `tfsdk:"peak_partitions"`
	PeakReplicas     types.Int64                   `tfsdk:"peak_replicas_per_broker"`
	ReservedPercent  types.Number                  `tfsdk:"reserved_percent"`
	LimitExceeded    types.Bool                    `tfsdk:"limit_exceeded"`
	UnboundedTopics  []types.String                `tfsdk:"unbounded_topics"`
	UnreadableTopics []types.String                `tfsdk:"unreadable_topics"`
	RemoteBytes      types.Number                  `tfsdk:"remote_bytes"`
	Topics           map[string]reservedTopicModel `tfsdk:"topics"`
	Summary          types.String                  `tfsdk:"summary"`
	Report           types.String                  `tfsdk:"report"`
}

// plannedTopicModel is an element of planned_topics.
type plannedTopicModel struct {
	Partitions        types.Int64 `tfsdk:"partitions"`
	ReplicationFactor types.Int64 `tfsdk:"replication_factor"`
	Config            types.Map   `tfsdk:"config"`
	Throughput        types.Int64 `tfsdk:"throughput_bytes_per_second"`
}

// reservedTopicModel is an element of topics.
type reservedTopicModel struct {
	Partitions          types.Int64 `tfsdk:"partitions"`
	ReplicationFactor   types.Int64 `tfsdk:"replication_factor"`
	ReservedBytes       types.Int64 `tfsdk:"reserved_bytes"`
	RemoteReservedBytes types.Int64 `tfsdk:"remote_reserved_bytes"`
}

func (d *reservedStorageDataSource) Schema(
	_ context.Context,
	_ datasource.SchemaRequest,
	resp *datasource.SchemaResponse,
) {
	number := func(description string) schema.NumberAttribute {
		return schema.NumberAttribute{Computed: true, MarkdownDescription: description}
	}
	integer := func(description string) schema.Int64Attribute {
		return schema.Int64Attribute{Computed: true, MarkdownDescription: description}
	}

	text := func(description string) schema.StringAttribute {
		return schema.StringAttribute{Computed: true, MarkdownDescription: description}
	}
	names := func(description string) schema.ListAttribute {
		return schema.ListAttribute{Computed: true, ElementType: types.StringType, MarkdownDescription: description}
	}

	resp.Schema = schema.Schema{
		MarkdownDescription: "Computes how much storage the existing and planned topics need, and how much more fits.",
		Attributes: map[string]schema.Attribute{
			"planned_topics": schema.MapNestedAttribute{
				MarkdownDescription: "The planned topics, keyed by name. They are counted like `kafkastorage_topic` " +
					"resources, so pass the same local value to both. A topic counts with at least its current " +
					"partitions. Additional attributes are ignored.",
				Optional: true,
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"partitions": schema.Int64Attribute{
						MarkdownDescription: "Number of partitions. Default: as in `kafkastorage_topic`.",
						CustomType:          tfvalue.WholeNumber{}, Optional: true,
						Validators: partitionsBounds,
					},
					"replication_factor": schema.Int64Attribute{
						MarkdownDescription: "Number of replicas of each partition. Default (also with `-1`): as " +
							"in `kafkastorage_topic`.",
						CustomType: tfvalue.WholeNumber{}, Optional: true,
						Validators: replicationFactorBounds,
					},
					"config": schema.MapAttribute{
						MarkdownDescription: "Topic-level overrides, keyed by Kafka setting name.",
						Optional:            true, ElementType: types.StringType,
					},
					"throughput_bytes_per_second": schema.Int64Attribute{
						MarkdownDescription: "Expected write rate, after compression and without replicas.",
						CustomType:          tfvalue.WholeNumber{}, Optional: true,
						Validators: []validator.Int64{int64validator.AtLeast(1)},
					},
				}},
			},
			"released_topics": schema.SetAttribute{
				MarkdownDescription: "Names of topics that will be deleted. They still count in `peak_bytes`, " +
					"because Terraform may delete them last.",
				Optional: true, ElementType: types.StringType,
			},
			"enforce": schema.BoolAttribute{
				MarkdownDescription: "Whether to fail if the planned topics grow beyond a limit. The provider's " +
					"`enforcement` argument only applies here if it is `strict`, but `KAFKASTORAGE_ENFORCEMENT` can " +
					"relax the check. Default: `false`.",
				Optional: true,
			},
			"include_topics": schema.BoolAttribute{
				MarkdownDescription: "Whether `topics` lists every topic. Default: `false`, which lists the planned " +
					"topics and the ten largest others.",
				Optional: true,
			},
			"wait_for": tfvalue.WaitForAttribute(),
			"live_bytes": number("Bytes that all topics currently reserve, excluding topics without a size " +
				"limit. With `measured` accounting, the bytes that all topics store."),
			"final_bytes": number("The total after the planned topics are applied and the released topics are " +
				"deleted."),
			"peak_bytes": number("The highest total during the apply: each topic counts with the larger of its " +
				"current and planned size."),
			"limit_bytes": integer("The storage limit in bytes: the budget or, without one, what topics may store on " +
				"all disks. With `measured` accounting, it includes what a small plan may add."),
			"capacity_bytes": integer("The configured capacity in bytes or, if there is none, the measured size of " +
				"all disks."),
			"available_bytes": number("`limit_bytes` − `peak_bytes`, which can be negative. Unlike " +
				"`headroom_bytes`, it ignores `unreserved_bytes` and the individual disks."),
			"headroom_bytes": integer("The size of an evenly spread topic that still fits after the planned topics, " +
				"in the budget and on each disk. Replicas count, except on Event Streams."),
			"unreserved_bytes": number("Bytes that count in addition to `peak_bytes`: the expected size of topics " +
				"without a size limit, and what compacted topics store beyond their reservation. With `measured` " +
				"accounting, the expected growth of existing topics."),
			"live_partitions": integer("Current number of partitions of all counted topics, without replicas."),
			"peak_partitions": integer("`live_partitions` plus the partitions that the plan adds. Compared with " +
				"`max_partitions`."),
			"peak_replicas_per_broker": integer("Replicas on the fullest broker if new ones are placed evenly. " +
				"Compared with `max_replicas_per_broker`."),
			"reserved_percent": number("`live_bytes` as a percentage of `capacity_bytes`, truncated to two decimals."),
			"limit_exceeded": schema.BoolAttribute{
				Computed: true,
				MarkdownDescription: "Whether the budget or a disk is above its limit, including `unreserved_bytes`, " +
					"or the topic resources would reject the planned topics.",
			},
			"unbounded_topics": names("Names of existing and planned topics that have no size limit."),
			"unreadable_topics": names("Names of topics whose settings cannot be read. The totals omit their " +
				"reservations."),
			"remote_bytes": number("Maximum size of the remote tier after the apply, excluding topics without a " +
				"total size limit. It does not count towards the storage limit."),
			"summary": text("The totals on one line, such as `238.8 GiB reserved, 244.9 GiB after this plan, limit " +
				"255.0 GiB, 10.1 GiB left`."),
			"report": text("The [report](../guides/pipelines.md#a-report-for-reviewers) for the planned and released " +
				"topics in Markdown. It does not cover other deletions or other resources, and only has the " +
				"messages of the storage limit."),
			"topics": schema.MapNestedAttribute{
				Computed:            true,
				MarkdownDescription: "The topics as they will be after the apply, keyed by name.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"partitions": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: partitionsDescription,
					},
					"replication_factor": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: replicasDescription,
					},
					"reserved_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: reservedBytesDescription,
					},
					"remote_reserved_bytes": schema.Int64Attribute{
						Computed: true,
						MarkdownDescription: "Maximum size in the remote tier, in bytes. 0 without tiered storage; " +
							"null without a total size limit.",
					},
				}},
			},
		},
	}
}
