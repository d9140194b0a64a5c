// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Feature is something that a topic change may need, and that the oldest supported Kafka lacks.
type Feature int

// The features.
const (
	// SettingChanges is IncrementalAlterConfigs (KIP-339). Its predecessor replaces all settings of a topic, including
	// those that someone else manages, so the provider never uses it.
	SettingChanges Feature = iota
	// Reassignments is AlterPartitionReassignments (KIP-455).
	Reassignments
	// DefaultCounts lets CreateTopics omit the number of partitions and replicas (KIP-464).
	DefaultCounts
)

// TitleTooOld is the title of an error about something that the cluster does not support.
const TitleTooOld = "Kafka cluster is too old"

// CheckFeatures rejects a change that the cluster cannot make. All configured values must be known.
func (c *Cluster) CheckFeatures(change Change) []problem.Problem {
	name, exists := change.After.Name, change.Before != nil
	lacks := func(feature Feature) bool { return slices.Contains(c.Lacks, feature) }

	switch {
	case exists && !change.Settings.Empty() && lacks(SettingChanges):
		return []problem.Problem{problem.Errorf("config", TitleTooOld,
			"Topic %q changes a setting, which needs Kafka 2.3 or later.\n"+
				"Upgrade the brokers, or make the same change in the service's console or with kafka-configs.sh.",
			name)}
	case exists && change.ChangesReplicas() && lacks(Reassignments):
		return []problem.Problem{problem.Errorf("replication_factor", TitleTooOld,
			"Topic %q changes its replication factor, which needs Kafka 2.4 or later.\n"+
				"Upgrade the brokers, or make the same change with kafka-reassign-partitions.sh.", name)}
	case !exists && (change.After.Partitions == 0 || change.After.ReplicationFactor == 0) && lacks(DefaultCounts):
		return []problem.Problem{problem.Errorf("", TitleTooOld,
			"Topic %q relies on defaults that the provider cannot read, which needs Kafka 2.4 or later.\n"+
				"Set partitions and replication_factor.", name)}
	}
	return nil
}
