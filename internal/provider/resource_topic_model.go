// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"reflect"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework-timeouts/resource/timeouts"
	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework-validators/mapvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/planmodifier"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema/stringplanmodifier"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

type topicModel struct {
	ID                 types.String   `tfsdk:"id"`
	Name               types.String   `tfsdk:"name"`
	Partitions         types.Int64    `tfsdk:"partitions"`
	ReplicationFactor  types.Int64    `tfsdk:"replication_factor"`
	Config             types.Map      `tfsdk:"config"`
	TopicID            types.String   `tfsdk:"topic_id"`
	ReservedBytes      types.Int64    `tfsdk:"reserved_bytes"`
	ReservationSummary types.String   `tfsdk:"reservation_summary"`
	DeletionProtection types.Bool     `tfsdk:"deletion_protection"`
	AllowDataLoss      types.Map      `tfsdk:"allow_data_loss"`
	DeleteRemoteData   types.Bool     `tfsdk:"delete_remote_data_on_disable"`
	Throughput         types.Int64    `tfsdk:"throughput_bytes_per_second"`
	Timeouts           timeouts.Value `tfsdk:"timeouts"`

	clusterID string // from the private state; empty if it has not been recorded yet
}

// Schema describes the resource. Every attribute costs CPU time on every topic of every plan, so keep it small.
func (r *topicResource) Schema(ctx context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
	resp.Schema = schema.Schema{
		MarkdownDescription: "Manages a Kafka topic. The plan shows the topic's reserved size, and fails if the " +
			"change would exceed the storage limit.",
		Attributes: map[string]schema.Attribute{
			"id": schema.StringAttribute{MarkdownDescription: topicNameDescription, Computed: true},
			"name": schema.StringAttribute{
				MarkdownDescription: "The topic name: 1 to 249 ASCII letters, digits, periods, underscores and " +
					"hyphens. Changing it replaces the topic.",
				Required:      true,
				PlanModifiers: []planmodifier.String{stringplanmodifier.RequiresReplace()},
			},
			"partitions": schema.Int64Attribute{
				MarkdownDescription: "Number of partitions. It can be increased but not decreased. Default: the " +
					"cluster's `num.partitions` for a new topic; an existing topic keeps its partitions.",
				CustomType: tfvalue.WholeNumber{},
				Optional:   true,
				Computed:   true,
				Validators: []validator.Int64{int64validator.Between(1, 1<<31-1)},
			},
			"replication_factor": schema.Int64Attribute{
				MarkdownDescription: "Number of replicas of each partition. Changing it starts a partition " +
					"reassignment and waits for it, up to `timeouts.update`. Default (also with `-1`): the cluster's " +
					"`default.replication.factor` for a new topic; an existing topic keeps its replicas.",
				CustomType: tfvalue.WholeNumber{},
				Optional:   true,
				Computed:   true,
				Validators: []validator.Int64{
					int64validator.Between(tfvalue.ClusterDefault, 1<<15-1),
					int64validator.NoneOf(0),
				},
			},
			"config": schema.MapAttribute{
				MarkdownDescription: "Topic-level overrides, keyed by Kafka setting name, such as " +
					"`\"retention.bytes\"`. The map is authoritative: unlisted settings revert to the cluster " +
					"default, except replication throttles and, unless `remote.storage.enable` is listed, tiered " +
					"storage settings. Equivalent values, such as `\"0.50\"` and `\"0.5\"`, cause no diff.",
				ElementType: types.StringType,
				Optional:    true,
			},
			"topic_id": schema.StringAttribute{MarkdownDescription: topicIDDescription, Computed: true},
			"reserved_bytes": schema.Int64Attribute{
				MarkdownDescription: "The topic's reserved size in bytes, known at plan time. Null if it has no size " +
					"limit.",
				Computed: true,
			},
			"reservation_summary": schema.StringAttribute{
				MarkdownDescription: "The calculation of `reserved_bytes` for this topic, on one line.",
				Computed:            true,
			},
			"deletion_protection": schema.BoolAttribute{
				MarkdownDescription: "Prevents deleting or replacing the topic. The value is read from the state, so " +
					"apply `false` before you delete a protected topic. Default: the provider's `deletion_protection`.",
				Optional: true,
			},
			"allow_data_loss": schema.MapAttribute{
				MarkdownDescription: "Consent to a change that can delete records, which the provider's " +
					"`data_loss_protection` requires: each responsible setting with its new effective value. It can " +
					"stay in the configuration, because it does not cover a later change to another value.",
				ElementType: types.StringType,
				Optional:    true,
				Validators:  []validator.Map{mapvalidator.KeysAre(stringvalidator.OneOf(plan.LossSettings()...))},
			},
			"delete_remote_data_on_disable": schema.BoolAttribute{
				MarkdownDescription: deleteRemoteDataDescription + " Use it with `\"remote.storage.enable\" = " +
					"\"false\"` in `config`. It is not needed to delete the topic. Default: `false`.",
				Optional: true,
			},
			"throughput_bytes_per_second": schema.Int64Attribute{
				MarkdownDescription: "Expected write rate across all partitions. The plan uses it to project the " +
					"topic's size for the storage limit, and to warn if segments roll so slowly that records outlive " +
					"their retention. It is not sent to Kafka.",
				CustomType: tfvalue.WholeNumber{},
				Optional:   true,
				Validators: []validator.Int64{int64validator.AtLeast(1)},
			},
			"timeouts": timeouts.Attributes(ctx, timeouts.Opts{
				Create: true, CreateDescription: "Timeout for creating the topic. Default: `5m`.",
				Update: true, UpdateDescription: "Timeout for updating the topic, including a reassignment, which " +
					"copies data. After a timeout the reassignment continues, and the next apply waits for it. " +
					"Default: `5m`.",
				Delete: true, DeleteDescription: "Timeout for deleting the topic." + deleteTimeoutDescription,
			}),
		},
	}
}

// topicAttribute returns the path for a problem: a top-level attribute or an element of config.
func topicAttribute(at string) path.Path {
	if slices.Contains([]string{"name", "partitions", "replication_factor", "config"}, at) {
		return path.Root(at)
	}
	return path.Root("config").AtMapKey(at)
}

// name returns the topic name, or "" if m is nil or the name is unknown.
func (m *topicModel) name() string {
	if m == nil {
		return ""
	}
	return m.Name.ValueString()
}

func (m *topicModel) topic() plan.Topic {
	settings, unknown := settingsOf(m.Config)
	attributes := map[string]attr.Value{
		"name": m.Name, "partitions": m.Partitions, "replication_factor": m.ReplicationFactor,
	}
	for name, value := range attributes {
		if value.IsUnknown() {
			unknown[name] = true
		}
	}
	consent, _ := settingsOf(m.AllowDataLoss)
	return plan.Topic{
		Name: m.Name.ValueString(), Partitions: m.Partitions.ValueInt64(),
		ReplicationFactor: max(m.ReplicationFactor.ValueInt64(), 0),
		Settings:          settings, Unknown: unknown, AllowDataLoss: consent,
		MayDeleteRemote: m.DeleteRemoteData.ValueBool(), BytesPerSecond: m.Throughput.ValueInt64(),
	}
}

// settingsOf converts a config map, ignoring null elements. unknown contains the keys with unknown values, or "config"
// if the whole map is unknown.
func settingsOf(config types.Map) (settings topicconfig.Settings, unknown map[string]bool) {
	settings, unknown = topicconfig.Settings{}, map[string]bool{}
	if config.IsUnknown() {
		unknown["config"] = true
	}
	for key, element := range config.Elements() {
		value, isString := element.(types.String)
		switch {
		case !isString || value.IsNull():
		case value.IsUnknown():
			unknown[key] = true
		default:
			settings[key] = value.ValueString()
		}
	}
	return settings, unknown
}

// complete turns a configuration into a plan by setting the computed attributes.
func (m *topicModel) complete(state *topicModel, after plan.Topic) {
	count := func(value *types.Int64, name string, planned int64) {
		if value.IsNull() && after.Unknown[name] {
			*value = types.Int64Unknown()
		} else if value.IsNull() {
			*value = types.Int64Value(planned)
		}
	}
	count(&m.Partitions, "partitions", after.Partitions)
	count(&m.ReplicationFactor, "replication_factor", after.ReplicationFactor)
	m.ID, m.TopicID = m.Name, types.StringUnknown()
	m.ReservedBytes, m.ReservationSummary = types.Int64Unknown(), types.StringUnknown()
	if state != nil {
		m.TopicID, m.clusterID = state.TopicID, state.clusterID
	}
}

// keepSpelling suppresses the diff if only the spelling of config values differs from the state. If anything else
// changes, the configured spelling must stay, because Terraform plans again during apply and compares the two plans.
func (m *topicModel) keepSpelling(state *topicModel) {
	same := *m
	same.Config = state.Config
	if !m.Config.IsNull() && !state.Config.IsNull() && reflect.DeepEqual(same, *state) {
		*m = same
	}
}

func (m *topicModel) setReservation(reserved reservation.Reservation) {
	m.ReservedBytes, m.ReservationSummary = tfvalue.Amount(reserved.Amount()), types.StringValue(reserved.String())
}

// fill updates the model from an existing topic.
func (m *topicModel) fill(c *cluster, topic kafka.Topic) {
	imported := m.Partitions.IsNull()
	m.ID, m.Name, m.TopicID = types.StringValue(topic.Name), types.StringValue(topic.Name), types.StringValue(topic.ID)
	m.Partitions = types.Int64Value(topic.Partitions)
	if m.ReplicationFactor.ValueInt64() != tfvalue.ClusterDefault {
		m.ReplicationFactor = types.Int64Value(topic.ReplicationFactor)
	}
	m.Config = mergeConfig(m.Config, topic, imported)
	m.setReservation(c.reserved(topic))
}

// mergeConfig refreshes config from the topic's overrides. To avoid spurious diffs, it preserves the spelling of
// equivalent values, null elements, and the difference between a null and an empty map.
func mergeConfig(prior types.Map, topic kafka.Topic, imported bool) types.Map {
	written, _ := settingsOf(prior)
	elements := map[string]attr.Value{}
	for key, element := range prior.Elements() {
		if element.IsNull() {
			elements[key] = element
		}
	}
	for key, entry := range topic.Entries {
		value, listed := written[key]
		switch {
		case listed && entry.HidesOverride(key, value):
			elements[key] = types.StringValue(value)
		case !entry.Override || !listed && (entry.ReadOnly || entry.Sensitive || !manages(key, written, imported)):
			// The setting is inherited or managed elsewhere.
		case entry.Sensitive, topicconfig.Equal(key, value, entry.Value),
			topicconfig.EqualAs(entry.Type, key, value, entry.Value):
			elements[key] = types.StringValue(value) // brokers do not show sensitive values
		case entry.HasValue:
			elements[key] = types.StringValue(entry.Value)
		}
	}
	if len(elements) == 0 && prior.IsNull() {
		return types.MapNull(types.StringType)
	}
	return types.MapValueMust(types.StringType, elements)
}

// manages reports whether an override that config omits counts as drift. Replication throttles belong to whoever runs a
// reassignment. Tiered storage settings belong to the tiered storage resource, unless config lists
// remote.storage.enable.
func manages(key string, written topicconfig.Settings, imported bool) bool {
	switch {
	case key == topicconfig.LeaderThrottledReplicas, key == topicconfig.FollowerThrottledReplicas:
		return false
	case slices.Contains(topicconfig.DeleteOnDisableKeys(), key):
		return false
	case slices.Contains(topicconfig.TieredKeys(), key):
		_, tiered := written[topicconfig.RemoteStorageEnable]
		return imported || tiered
	}
	return true
}
