// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// checkInternalName rejects creating an internal topic.
func checkInternalName(change Change) []problem.Problem {
	name := change.After.Name
	if change.Before != nil || !topicconfig.IsInternal(name) {
		return nil
	}
	return []problem.Problem{problem.Errorf("name", titleInternal,
		"Topic %q is created by the brokers themselves. To manage its settings, import it:\n"+
			"  terraform import ADDRESS '%s'", name, name)}
}

// CheckDelete rejects deleting an internal topic.
func (c *Cluster) CheckDelete(name string) []problem.Problem {
	if !c.belongsToKafka(name) {
		return nil
	}
	return []problem.Problem{problem.Errorf("", titleInternal,
		"Topic %q stores data that the cluster needs, such as offsets or transactions. To stop managing it without "+
			"deleting it, run:\n  terraform state rm ADDRESS", name)}
}

const titleInternal = "Topic is internal to Kafka"

// remoteLogMetadata lists the segments in the remote tier. Brokers rebuild their view from it when they restart.
const remoteLogMetadata = "__remote_log_metadata"

func (c *Cluster) belongsToKafka(name string) bool {
	return topicconfig.IsInternal(name) || c.Topics[name].Internal
}

// checkInternal rejects changes to an internal topic that lose offsets, transactions or other topics' remote data.
func checkInternal(c *Cluster, change Change) []problem.Problem {
	name := change.After.Name
	if change.Before == nil || !c.belongsToKafka(name) {
		return nil
	}

	if change.After.Partitions > change.Before.Partitions {
		return []problem.Problem{problem.Errorf("partitions", titleInternal,
			"Kafka finds entries in %q by their key and the number of partitions. With more partitions, it loses "+
				"committed offsets or other state at the next restart. Set partitions = %d.",
			name, change.Before.Partitions)}
	}

	loss, _ := c.Loss(name, c.Result(change))
	keepsRecords := !loss.byRetention() && !loss.compacts
	if change.UnknownLossSetting() != "" || keepsRecords {
		return nil
	}

	lost := "committed offsets or other state that the cluster needs"
	if name == remoteLogMetadata {
		if !loss.bySize() && !loss.compacts && !c.hasTieredTopicOutliving(loss.ms) {
			return nil
		}
		lost = "metadata that tiered topics still need, which loses their remote data"
	}
	return []problem.Problem{problem.Errorf(loss.causes[0], titleInternal, "With %s, %q would delete %s.\n%s",
		loss.describeCauses(), name, lost, loss.howToKeep())}
}

func (c *Cluster) hasTieredTopicOutliving(limit retention.Limit) bool {
	for _, topic := range c.Topics {
		if outlives(topic.Settings, limit) {
			return true
		}
	}
	return false
}

// outlives reports whether a topic keeps remote data for at least as long as a limit.
func outlives(settings topicconfig.Settings, limit retention.Limit) bool {
	rules, _ := retention.ReadRules(settings)
	_, bounded := limit.Bounded()
	return settings.IsTiered() && bounded && tighter(limit, rules.RetentionMs) == retention.Limit{}
}

// checkInternalTiering rejects tiered storage on an internal topic (UnifiedLog.isRemoteLogEnabled, Apache Kafka 4.4),
// and warns about remote data that would outlive its metadata.
func checkInternalTiering(c *Cluster, change topicconfig.Change, after State) []problem.Problem {
	if !after.Settings.IsTiered() {
		return nil
	}
	if c.belongsToKafka(change.Topic) && !change.Before.IsTiered() {
		return []problem.Problem{problem.Errorf(topicconfig.RemoteStorageEnable, titleInternal,
			"Kafka does not use tiered storage for %q. Remove its tiered storage settings.", change.Topic)}
	}

	metadata, exists := c.Topics[remoteLogMetadata]
	rules, _ := retention.ReadRules(metadata.Settings)
	if !exists || !outlives(after.Settings, rules.RetentionMs) || outlives(change.Before, rules.RetentionMs) {
		return nil
	}
	return []problem.Problem{problem.Warnf(topicconfig.RetentionMs, "Remote data outlives its metadata",
		"Topic %q loses older remote data when a broker restarts, because %q has %s. Set retention.ms = -1 there.",
		change.Topic, remoteLogMetadata, metadata.Settings.Explain(topicconfig.RetentionMs, true))}
}
