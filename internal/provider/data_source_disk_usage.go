// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"math/big"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

var _ datasource.DataSourceWithConfigure = (*diskUsageDataSource)(nil)

type diskUsageDataSource struct{ dataSource }

func newDiskUsageDataSource() datasource.DataSource {
	return &diskUsageDataSource{dataSource{name: "disk_usage"}}
}

type diskUsageModel struct {
	WaitFor  types.Dynamic     `tfsdk:"wait_for"`
	Brokers  []brokerDiskModel `tfsdk:"brokers"`
	Topics   []topicDiskModel  `tfsdk:"topics"`
	Problems []types.String    `tfsdk:"problems"`

	HoursUntilLimit types.Int64 `tfsdk:"hours_until_limit"`
}

type brokerDiskModel struct {
	ID             int64        `tfsdk:"id"`
	CapacityBytes  types.Int64  `tfsdk:"capacity_bytes"`
	UsedBytes      types.Int64  `tfsdk:"used_bytes"`
	UsedPercent    types.Number `tfsdk:"used_percent"`
	ExpectedBytes  types.Int64  `tfsdk:"expected_bytes"`
	WorstCaseBytes types.Int64  `tfsdk:"worst_case_bytes"`
}

type topicDiskModel struct {
	Name          string      `tfsdk:"name"`
	ReservedBytes types.Int64 `tfsdk:"reserved_bytes"`
	usageModel
}

// usageModel has a topic's measured attributes. The topic data source shares it.
type usageModel struct {
	DiskBytes                types.Int64 `tfsdk:"disk_bytes"`
	RemoteBytes              types.Int64 `tfsdk:"remote_bytes"`
	ThroughputBytesPerSecond types.Int64 `tfsdk:"throughput_bytes_per_second"`
	SettlesAtBytes           types.Int64 `tfsdk:"settles_at_bytes"`
}

func newUsageModel(usage traffic.Usage) usageModel {
	return usageModel{
		DiskBytes:                types.Int64PointerValue(usage.DiskBytes),
		RemoteBytes:              types.Int64PointerValue(usage.RemoteBytes),
		ThroughputBytesPerSecond: types.Int64PointerValue(usage.BytesPerSecond),
		SettlesAtBytes:           types.Int64PointerValue(usage.SettlesAtBytes),
	}
}

// asInTopic is an attribute of a [usageModel] whose rules the page of the topic data source has.
func asInTopic(summary string) schema.Attribute {
	return schema.Int64Attribute{
		Computed: true, MarkdownDescription: summary + ", as in [kafkastorage_topic](topic.md#read-only).",
	}
}

// withUsage adds the attributes of a [usageModel], with their full descriptions.
func withUsage(attributes map[string]schema.Attribute) map[string]schema.Attribute {
	for name, description := range map[string]string{
		"disk_bytes": "Current size of all replicas on the brokers' disks, in bytes. Null without " +
			"`Describe` permission on the cluster.",
		"remote_bytes": "Estimated current size in the remote tier, in bytes. Before Kafka 3.9, this " +
			"excludes data that is also on the brokers.",
		"throughput_bytes_per_second": "Write rate, averaged over the last seven days. The rate is 0 if retention " +
			"has deleted all records, or if the records have no timestamps. This attribute, `remote_bytes` and " +
			"`settles_at_bytes` are null if the topic is compacted, if a partition has no leader, or if a " +
			"partition's first record is dated in the future.",
		"settles_at_bytes": "The average size that `disk_bytes` reaches if the write rate stays the same. If " +
			"retention has stopped deleting, this is the size in a year. If the records have no timestamps, it is " +
			"at least `disk_bytes`. Null if retention is unlimited.",
	} {
		attributes[name] = schema.Int64Attribute{Computed: true, MarkdownDescription: description}
	}

	return attributes
}

func (d *diskUsageDataSource) Schema(_ context.Context, _ datasource.SchemaRequest, resp *datasource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "Reads disk usage by broker and by topic, and projects when a disk will reach its limit.",
		Attributes: map[string]schema.Attribute{
			"wait_for": tfvalue.WaitForAttribute(),
			"problems": schema.ListAttribute{
				Computed: true, ElementType: types.StringType,
				MarkdownDescription: "The findings of the nightly check, one for each cause.",
			},
			"hours_until_limit": schema.Int64Attribute{
				Computed: true,
				MarkdownDescription: "Hours until the stored bytes exceed the limit of a disk (log directory) or of " +
					"the budget, at the current write rates. The value is 0 if they already do, even if nothing " +
					"grows. Null if no limit is reached within a year, or if neither a disk size nor a budget is " +
					"known.",
			},
			"brokers": schema.ListNestedAttribute{
				Computed: true,
				MarkdownDescription: "The brokers, sorted by ID. A broker's sizes are null if it does not respond or " +
					"is older than Kafka 3.3.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"id": schema.Int64Attribute{Computed: true, MarkdownDescription: "The broker ID."},
					"capacity_bytes": schema.Int64Attribute{
						Computed: true, MarkdownDescription: "Total size of the broker's disks, in bytes.",
					},
					"used_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: "Used space in bytes, including files that are not Kafka's.",
					},
					"used_percent": schema.NumberAttribute{
						Computed: true, MarkdownDescription: "Used space in percent, rounded down to two decimals.",
					},
					"expected_bytes": schema.Int64Attribute{
						Computed: true, MarkdownDescription: "The space that is used in each disk's fullest hour, " +
							"once every topic has filled its retention at its measured write rate, looking at most " +
							"a year ahead. Reservations and declared rates are not included.",
					},
					"worst_case_bytes": schema.Int64Attribute{
						Computed: true, MarkdownDescription: "Like `expected_bytes`, but with every replica just " +
							"before Kafka deletes a segment, which adds up to half a segment. Unlike a plan's " +
							"[worst case](../guides/storage-limit-reference.md#the-two-numbers), it assumes the " +
							"usual write rates.",
					},
				}},
			},
			"topics": schema.ListNestedAttribute{
				Computed:            true,
				MarkdownDescription: "All topics on the brokers' disks, largest first.",
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"name": schema.StringAttribute{Computed: true, MarkdownDescription: topicNameDescription},
					"reserved_bytes": schema.Int64Attribute{
						Computed:            true,
						MarkdownDescription: reservedBytesDescription,
					},
					"disk_bytes":                  asInTopic("Current size of all replicas"),
					"remote_bytes":                asInTopic("Estimated size in the remote tier"),
					"throughput_bytes_per_second": asInTopic("Average write rate"),
					"settles_at_bytes":            asInTopic("The size that `disk_bytes` reaches"),
				}},
			},
		},
	}
}

func (d *diskUsageDataSource) Read(ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse) {
	var model diskUsageModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)

	c, diags := d.session.read(ctx)
	resp.Diagnostics.Append(diags...)
	if resp.Diagnostics.HasError() {
		return
	}
	disks, err := c.Disks(ctx)
	if err != nil {
		resp.Diagnostics.AddError(titleNoDisks, explainNoDisks(d.session.settings, err))
		return
	}

	usage := c.usage(ctx)
	problems := usage.checkRates(c.snapshot.TopicNames()...)
	for _, gap := range storagelimit.OfflineGaps(disks) {
		problems = append(problems, gap.Warning())
	}
	resp.Diagnostics.Append(d.session.reporter.Report(problems, path.Root)...)

	health := storagelimit.CheckHealth(&c.Cluster, d.session.settings.Quota, usage.Measurements)
	model.Problems, model.HoursUntilLimit = tfvalue.Strings(health.Problems), types.Int64PointerValue(health.HoursLeft)
	model.Brokers, model.Topics = brokerDisks(disks, c.snapshot.Brokers, health.Brokers), []topicDiskModel{}
	for name := range disks.Topics {
		topic := topicDiskModel{Name: name, usageModel: newUsageModel(usage.of(name))}
		if live, readable := c.snapshot.Topics[name]; readable {
			topic.ReservedBytes = tfvalue.Amount(c.reserved(live).Amount())
		}
		model.Topics = append(model.Topics, topic)
	}
	slices.SortFunc(model.Topics, func(a, b topicDiskModel) int {
		return cmp.Or(cmp.Compare(b.DiskBytes.ValueInt64(), a.DiskBytes.ValueInt64()), cmp.Compare(a.Name, b.Name))
	})
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
}

// brokerDisks lists all brokers, including those that report no disk size.
func brokerDisks(
	disks measurement.Disks, brokers []placement.Broker, sizes map[int64]storagelimit.BrokerSize,
) []brokerDiskModel {
	ids := slices.Clone(disks.Unresponsive)
	for _, broker := range brokers {
		ids = append(ids, broker.ID)
	}

	slices.Sort(ids)
	var models []brokerDiskModel
	for _, id := range slices.Compact(ids) {
		model := brokerDiskModel{ID: id}
		if disk, reported := disks.Brokers[id]; reported {
			model.CapacityBytes, model.UsedBytes = types.Int64Value(disk.TotalBytes), types.Int64Value(disk.UsedBytes)
			model.UsedPercent = tfvalue.Decimal(storagelimit.Percent(big.NewInt(disk.UsedBytes), disk.TotalBytes, 2))
		}
		if size, projected := sizes[id]; projected && !model.CapacityBytes.IsNull() {
			model.ExpectedBytes = types.Int64Value(size.ExpectedBytes)
			model.WorstCaseBytes = types.Int64Value(size.PeakBytes)
		}
		models = append(models, model)
	}

	return models
}
