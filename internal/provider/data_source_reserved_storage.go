// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/datasource/schema"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

var _ datasource.DataSourceWithConfigure = (*reservedStorageDataSource)(nil)

// reservedStorageDataSource shows what all topics reserve, now and with planned ones.
type reservedStorageDataSource struct{ dataSource }

func newReservedStorageDataSource() datasource.DataSource {
	return &reservedStorageDataSource{dataSource{name: "reserved_storage"}}
}

// reservedStorageModel is the data source as Terraform has it.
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
	ReservedPercent  types.Number                  `tfsdk:"reserved_percent"`
	LimitExceeded    types.Bool                    `tfsdk:"limit_exceeded"`
	UnboundedTopics  []types.String                `tfsdk:"unbounded_topics"`
	UnreadableTopics []types.String                `tfsdk:"unreadable_topics"`
	RemoteBytes      types.Number                  `tfsdk:"remote_bytes"`
	Topics           map[string]reservedTopicModel `tfsdk:"topics"`
	Summary          types.String                  `tfsdk:"summary"`
	Report           types.String                  `tfsdk:"report"`
}

// plannedTopicModel is a topic as a configuration plans it.
type plannedTopicModel struct {
	Partitions        types.Int64 `tfsdk:"partitions"`
	ReplicationFactor types.Int64 `tfsdk:"replication_factor"`
	Config            types.Map   `tfsdk:"config"`
	Throughput        types.Int64 `tfsdk:"throughput_bytes_per_second"`
}

// reservedTopicModel is what one topic reserves.
type reservedTopicModel struct {
	Partitions          types.Int64 `tfsdk:"partitions"`
	ReplicationFactor   types.Int64 `tfsdk:"replication_factor"`
	ReservedBytes       types.Int64 `tfsdk:"reserved_bytes"`
	RemoteReservedBytes types.Int64 `tfsdk:"remote_reserved_bytes"`
}

// Schema describes the data source.
func (d *reservedStorageDataSource) Schema(
	_ context.Context,
	_ datasource.SchemaRequest,
	resp *datasource.SchemaResponse,
) {
	number := func(description string) schema.NumberAttribute {
		return schema.NumberAttribute{Computed: true, MarkdownDescription: description}
	}
	text := func(description string) schema.StringAttribute {
		return schema.StringAttribute{Computed: true, MarkdownDescription: description}
	}
	names := func(description string) schema.ListAttribute {
		return schema.ListAttribute{Computed: true, ElementType: types.StringType, MarkdownDescription: description}
	}
	resp.Schema = schema.Schema{
		MarkdownDescription: "What the topics of the cluster reserve now, and what they would reserve with planned " +
			"topics. Give it the same `local` as the topics.",
		Attributes: map[string]schema.Attribute{
			"planned_topics": schema.MapNestedAttribute{
				MarkdownDescription: "Planned topics by name, computed as `kafkastorage_topic` does. Other " +
					"attributes of the objects are ignored.",
				Optional: true,
				NestedObject: schema.NestedAttributeObject{Attributes: map[string]schema.Attribute{
					"partitions": schema.Int64Attribute{
						MarkdownDescription: "Number of partitions. Default: what the topic has, or the cluster's " +
							"default.",
						CustomType: tfvalue.WholeNumber{}, Optional: true,
						Validators: []validator.Int64{int64validator.AtLeast(1)},
					},
					"replication_factor": schema.Int64Attribute{
						MarkdownDescription: "Number of replicas. Default, or `-1`: what the topic has, or the " +
							"cluster's default.",
						CustomType: tfvalue.WholeNumber{}, Optional: true,
						Validators: []validator.Int64{
							int64validator.AtLeast(tfvalue.ClusterDefault), int64validator.NoneOf(0),
						},
					},
					"config": schema.MapAttribute{
						MarkdownDescription: "The topic's own settings, under Kafka's names.",
						Optional:            true, ElementType: types.StringType,
					},
					"throughput_bytes_per_second": schema.Int64Attribute{
						MarkdownDescription: "How much is written to the topic. Only `measured` accounting uses it.",
						CustomType:          tfvalue.WholeNumber{}, Optional: true,
						Validators: []validator.Int64{int64validator.AtLeast(1)},
					},
				}},
			},
			"released_topics": schema.SetAttribute{
				MarkdownDescription: "Names of topics that will be deleted. They leave `final_bytes`, but not " +
					"`peak_bytes`, because Terraform may delete them last.",
				Optional: true, ElementType: types.StringType,
			},
			"enforce": schema.BoolAttribute{
				MarkdownDescription: "Whether to fail when the planned topics grow and exceed the limit. Only the " +
					"environment variable `KAFKASTORAGE_ENFORCEMENT` overrides it. Default: `false`.",
				Optional: true,
			},
			"include_topics": schema.BoolAttribute{
				MarkdownDescription: "Whether `topics` lists every topic. Default: `false`, the planned topics and " +
					"the ten largest.",
				Optional: true,
			},
			"wait_for":   waitForAttribute(),
			"live_bytes": number("What all topics reserve now, in bytes. Topics without a size limit are left out."),
			"final_bytes": number("What all topics reserve once the planned topics are applied and the released ones " +
				"are deleted."),
			"peak_bytes": number("The most that all topics can reserve during the apply, in whatever " +
				"order Terraform changes them. This is what the limit is compared with."),
			"limit_bytes":     schema.Int64Attribute{Computed: true, MarkdownDescription: limitDescription},
			"capacity_bytes":  schema.Int64Attribute{Computed: true, MarkdownDescription: capacityDescription},
			"available_bytes": number("`limit_bytes` − `peak_bytes`; may be negative. Null without a capacity."),
			"reserved_percent": number("`live_bytes` in percent of the capacity, cut to two decimals. Null without " +
				"a capacity."),
			"limit_exceeded": schema.BoolAttribute{
				Computed:            true,
				MarkdownDescription: "Whether `peak_bytes` is over `limit_bytes`.",
			},
			"unbounded_topics":  names("Topics without a size limit, live or planned."),
			"unreadable_topics": names("Topics whose settings cannot be read. The totals leave them out."),
			"remote_bytes": number("What the remote tiers can hold after the apply. It does not count towards " +
				"the limit."),
			"summary": text("The totals on one line, such as `238.8 GiB reserved, 244.9 GiB after this plan, limit " +
				"255.0 GiB, 10.1 GiB left`."),
			"report": text("The totals in Markdown for a pull request, with the limit and the topics that grow most."),
			"topics": schema.MapNestedAttribute{
				Computed:            true,
				MarkdownDescription: "Topics by name: planned ones as planned, the others as they are.",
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
						MarkdownDescription: chargedDescription,
					},
					"remote_reserved_bytes": schema.Int64Attribute{
						Computed: true,
						MarkdownDescription: "What its remote tier can hold; 0 without tiered storage, null when " +
							"nothing limits it.",
					},
				}},
			},
		},
	}
}

// Read computes the totals over the process's first reading.
func (d *reservedStorageDataSource) Read(
	ctx context.Context,
	req datasource.ReadRequest,
	resp *datasource.ReadResponse,
) {
	var model reservedStorageModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}
	c, diags := d.session.openForReading(ctx)
	resp.Diagnostics.Append(diags...)
	if d.session.settings.LimitUnknown {
		resp.Diagnostics.Append(clusterUnknown())
	}
	if resp.Diagnostics.HasError() {
		return
	}
	opened, problems := d.session.limiter.openAccounts(ctx, c)
	if opened == nil { // the disks tell nothing, so there is no limit
		opened = &accounts{Cluster: &c.Cluster}
	}
	totals, diags := newTotals(c, *opened, model)
	resp.Diagnostics.Append(diags...)
	enforcement := d.session.limiter.enforcementOf(model.Enforce.ValueBool())
	if opened.limit.Accounting != quota.Measured {
		view := quota.Warn // where nothing can be refused, totals that are too low are worth a warning
		if enforcement != quota.Off && opened.limit.Exists() && len(totals.Growing()) > 0 {
			view = enforcement
		}
		problems = append(problems, d.session.limiter.checkView(ctx, c, view)...)
	}
	if !hasError(problems) {
		problems = append(problems, totals.check(enforcement)...)
	}
	resp.Diagnostics.Append(
		d.session.reporter.report(problems, func(string) path.Path { return path.Root("planned_topics") })...)
	if resp.Diagnostics.HasError() {
		return
	}
	totals.fill(&model)
	model.UnreadableTopics = tfvalue.Strings(slices.DeleteFunc(
		c.snapshot.UnreadableNames(), func(name string) bool { return !c.Counts(name) }))
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
}

// totals are the sums of all topics, with planned ones laid over those that exist.
type totals struct {
	plan.Review
	cluster *cluster
	topics  map[string]plan.State              // as they will be
	sizes   map[string]reservation.Reservation // of them
	planned map[string]*plannedTopicModel
	unknown []problem.Problem // growth that cannot be judged
}

// newTotals computes the planned topics as the topic resource does, and books them in a ledger of their own.
func newTotals(c *cluster, own accounts, model reservedStorageModel) (*totals, diag.Diagnostics) {
	live := own.Live()
	own.ledger = quota.NewLedger(own.limit, live)
	t := &totals{
		Review: plan.Review{
			Limit: own.limit, Final: maps.Clone(live), Verdicts: []quota.Verdict{own.ledger.Book(quota.Change{})},
		},
		cluster: c,
		planned: model.PlannedTopics,
		topics:  map[string]plan.State{},
		sizes:   map[string]reservation.Reservation{},
	}
	for name, topic := range c.snapshot.Topics {
		if c.Counts(name) {
			t.topics[name], t.sizes[name] = c.Topics[name], c.reserved(topic)
		}
	}
	for _, name := range model.ReleasedTopics {
		delete(t.topics, name)
		delete(t.sizes, name)
		delete(t.Final, name)
	}
	var diags diag.Diagnostics
	for _, name := range slices.Sorted(maps.Keys(model.PlannedTopics)) {
		state, reserved, err := c.planned(name, model.PlannedTopics[name])
		if err == nil && slices.Contains(model.ReleasedTopics, name) {
			err = errors.New("it is in released_topics too")
		}
		if err != nil {
			diags.AddAttributeError(
				path.Root("planned_topics").AtMapKey(name),
				"Invalid planned topic",
				fmt.Sprintf("%q: %v.", name, err),
			)
			continue
		}
		t.topics[name], t.sizes[name] = state, reserved
		if c.Counts(name) {
			verdict, _ := own.book(name, []plan.State{state})
			t.unknown = append(t.unknown, own.AdviseGrowth(verdict, own.limit, state)...)
			t.Verdicts, t.Final[name] = append(t.Verdicts, verdict), verdict.Planned
		}
	}
	return t, diags
}

// planned is a planned topic as the topic resource computes it.
func (c *cluster) planned(name string, model *plannedTopicModel) (plan.State, reservation.Reservation, error) {
	var asked topicModel
	if model != nil { // null leaves all of it to the cluster
		asked = topicModel{
			Partitions:        model.Partitions,
			ReplicationFactor: model.ReplicationFactor,
			Config:            model.Config,
			Throughput:        model.Throughput,
		}
	}
	asked.Name = types.StringValue(name)
	topic := asked.topic()
	if err := topicconfig.CheckName(name); err != nil {
		return plan.State{}, reservation.Reservation{}, err
	}
	if invalid := topic.Settings.Validate(); len(invalid) > 0 {
		return plan.State{}, reservation.Reservation{}, invalid[0]
	}
	var before *plan.Topic
	if _, isLive := c.Topics[name]; isLive {
		before = c.Held(name, func(key string) bool {
			_, listed := topic.Settings[key]
			return listed || manages(key, topic.Settings, false)
		})
	}
	change := c.Diff(before, c.Complete(before, topic))
	if !change.Known() {
		return plan.State{}, reservation.Reservation{},
			errors.New("set partitions and replication_factor, because the cluster's defaults cannot be read")
	}
	state := c.Result(change)
	reserved, err := c.Reserve(state)
	return state, reserved, err
}

// check refuses planned topics that would exceed the limit.
func (t *totals) check(enforcement quota.Enforcement) []problem.Problem {
	found := problem.Problem{At: "planned_topics", Title: "Storage limit exceeded"}
	if enforcement == quota.Warn {
		found.Severity = problem.Warning
	}
	var endless []string
	growing := t.Growing()
	for _, v := range growing {
		if v.Outcome == quota.BecomesUnbounded {
			endless = append(endless, v.Topic)
		}
	}
	switch {
	case enforcement == quota.Off:
		return nil
	case len(endless) > 0:
		found.Title = "Topic has no size limit"
		found.Detail = fmt.Sprintf(
			"Set \"retention.bytes\" on %s: they could grow without end.", strings.Join(endless, ", "))
	case t.Total().Growing > 0 && t.Limit.Exceeds(t.Total().Peak):
		found.Detail = "The planned topics exceed the storage limit.\n\n" + plan.LimitTable(t.Total(), t.Limit)
	default:
		return t.unknown
	}
	return []problem.Problem{found}
}

// fill writes the totals into the data source.
func (t *totals) fill(model *reservedStorageModel) {
	remote, endless := quota.Live{}, []string{}
	for _, name := range slices.Sorted(maps.Keys(t.sizes)) {
		if !t.cluster.Counts(name) {
			continue
		}
		if remote[name] = t.sizes[name].Remote; t.sizes[name].Unbounded {
			endless = append(endless, name)
		}
	}
	remoteBytes, _ := remote.Total()
	final, _ := t.Final.Total()
	live, peak := t.Total().Live, t.Peak()
	model.LiveBytes, model.FinalBytes, model.PeakBytes = tfvalue.Number(
		live,
	), tfvalue.Number(
		final,
	), tfvalue.Number(
		peak,
	)
	model.RemoteBytes = tfvalue.Number(remoteBytes)
	model.CapacityBytes, model.LimitBytes = capacityAndLimit(t.Limit)
	model.AvailableBytes, model.ReservedPercent = types.NumberNull(), types.NumberNull()
	if t.Limit.Exists() {
		model.AvailableBytes = tfvalue.Number(new(big.Int).Sub(big.NewInt(t.Limit.Bytes), peak))
		model.ReservedPercent = tfvalue.Decimal(quota.Percent(live, t.Limit.CapacityBytes, 2))
	}
	model.LimitExceeded = types.BoolValue(t.Limit.Exceeds(peak))
	model.UnboundedTopics = tfvalue.Strings(endless)
	model.Topics = t.list(model.IncludeTopics.ValueBool())
	model.Summary, model.Report = types.StringValue(t.Summary()), types.StringValue(t.Report())
}

// list shows the planned topics and, of the others, all or the ten largest.
func (t *totals) list(all bool) map[string]reservedTopicModel {
	names := slices.SortedFunc(maps.Keys(t.sizes), func(a, b string) int {
		return cmp.Or(cmp.Compare(t.sizes[b].ReservedBytes, t.sizes[a].ReservedBytes), cmp.Compare(a, b))
	})
	list, others := map[string]reservedTopicModel{}, 0
	for _, name := range names {
		if _, planned := t.planned[name]; !planned {
			if others++; !all && others > 10 {
				continue
			}
		}
		topic := t.topics[name]
		list[name] = reservedTopicModel{
			Partitions:          types.Int64Value(topic.Partitions),
			ReplicationFactor:   types.Int64Value(topic.ReplicationFactor),
			ReservedBytes:       tfvalue.Amount(t.sizes[name].Amount()),
			RemoteReservedBytes: tfvalue.Amount(t.sizes[name].Remote),
		}
	}
	return list
}
