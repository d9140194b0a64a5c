// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"maps"
	"strconv"

	"github.com/hashicorp/terraform-plugin-framework-timeouts/resource/timeouts"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

type tieredStorageModel struct {
	ID                  types.String   `tfsdk:"id"`
	Topic               types.String   `tfsdk:"topic"`
	Enabled             types.Bool     `tfsdk:"enabled"`
	LocalRetentionMs    types.Int64    `tfsdk:"local_retention_ms"`
	LocalRetentionBytes types.Int64    `tfsdk:"local_retention_bytes"`
	CopyDisabled        types.Bool     `tfsdk:"copy_disabled"`
	DeleteRemoteData    types.Bool     `tfsdk:"delete_remote_data_on_disable"`
	ReservedBytes       types.Int64    `tfsdk:"reserved_bytes"`
	RemoteReservedBytes types.Int64    `tfsdk:"remote_reserved_bytes"`
	Timeouts            timeouts.Value `tfsdk:"timeouts"`
}

// settings returns the configured overrides, omitting null attributes.
func (m *tieredStorageModel) settings() (settings topicconfig.Settings, unknown map[string]bool) {
	settings, unknown = topicconfig.Settings{}, map[string]bool{}
	switches := map[string]types.Bool{
		topicconfig.RemoteStorageEnable: m.Enabled, topicconfig.RemoteLogCopyDisable: m.CopyDisabled,
	}
	for key, value := range switches {
		if value.IsUnknown() {
			unknown[key] = true
		} else if !value.IsNull() {
			settings[key] = strconv.FormatBool(value.ValueBool())
		}
	}

	numbers := map[string]types.Int64{
		topicconfig.LocalRetentionMs: m.LocalRetentionMs, topicconfig.LocalRetentionBytes: m.LocalRetentionBytes,
	}
	for key, value := range numbers {
		if value.IsUnknown() {
			unknown[key] = true
		} else if !value.IsNull() {
			settings[key] = strconv.FormatInt(value.ValueInt64(), 10)
		}
	}

	return settings, unknown
}

// hasSettingsOf reports whether the settings are known, and equal to those in the state.
func (m *tieredStorageModel) hasSettingsOf(state *tieredStorageModel) bool {
	configured, unknown := m.settings()
	prior, _ := state.settings()
	return len(unknown) == 0 && maps.Equal(configured, prior)
}

// managedTieredSettings returns the settings that the resource manages: the effective remote.storage.enable, and the
// topic's overrides of the others.
func managedTieredSettings(overrides, effective topicconfig.Settings) topicconfig.Settings {
	prior := topicconfig.Settings{topicconfig.RemoteStorageEnable: strconv.FormatBool(effective.IsTiered())}
	for key := range tieredAttributes {
		if value, ok := overrides[key]; ok && key != topicconfig.RemoteStorageEnable {
			prior[key] = value
		}
	}
	return prior
}

// refresh updates the model from an existing topic.
func (m *tieredStorageModel) refresh(c *clusterInfo, topic kafka.Topic) {
	prior := managedTieredSettings(topic.Overrides(), topic.Effective())
	number := func(key string) types.Int64 {
		if n, err := prior.Integer(key); err == nil {
			return types.Int64Value(n)
		}
		return types.Int64Null()
	}

	m.ID, m.Topic = types.StringValue(topic.Name), types.StringValue(topic.Name)
	m.Enabled = types.BoolValue(prior.IsTiered())
	m.LocalRetentionMs = number(topicconfig.LocalRetentionMs)
	m.LocalRetentionBytes = number(topicconfig.LocalRetentionBytes)
	m.CopyDisabled = types.BoolNull()
	if value, ok := prior[topicconfig.RemoteLogCopyDisable]; ok {
		m.CopyDisabled = types.BoolValue(topicconfig.Equal(topicconfig.RemoteLogCopyDisable, value, "true"))
	}

	m.setReservation(c.reserved(topic))
}

func (m *tieredStorageModel) setReservation(reserved reservation.Reservation) {
	m.ReservedBytes, m.RemoteReservedBytes = tfvalue.Amount(reserved.Amount()), tfvalue.Amount(reserved.Remote)
}
