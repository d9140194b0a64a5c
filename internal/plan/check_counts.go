// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// MaxAddedPartitions is the number of partitions that one change can add to a topic. Newer controllers reject more
// (MAX_PARTITIONS_PER_BATCH in ReplicationControlManager). Older ones place each partition before they answer, even for
// a validate-only request, and can run out of memory.
const MaxAddedPartitions = 10_000

// CheckAddedPartitions rejects a change that adds more than [MaxAddedPartitions].
func (c Change) CheckAddedPartitions() []problem.Problem {
	var current int64
	if c.Before != nil {
		current = c.Before.Partitions
	}
	if !c.changesPartitions() || c.After.Partitions-current <= MaxAddedPartitions {
		return nil
	}

	return []problem.Problem{problem.Errorf("partitions", "Too many partitions for one change",
		"Topic %q would get %d new partitions, which can exhaust a broker's memory. One change can add at most %d.\n"+
			"Check partitions for a typing error. If the number is right, reach it in several applies.",
		c.After.Name, c.After.Partitions-current, MaxAddedPartitions)}
}

// checkPartitions checks a change of an existing topic's partition count.
func checkPartitions(change Change) []problem.Problem {
	if change.Before == nil || change.After.Unknown["partitions"] || !change.changesPartitions() {
		return nil
	}

	name, current := change.After.Name, change.Before.Partitions
	if change.After.Partitions > current {
		return []problem.Problem{problem.Warnf("partitions", "Adding partitions can break ordering by key",
			"Topic %q grows from %d to %d partitions. Producers usually derive the partition from the key and the "+
				"partition count, so new records can go to a different partition than older records with the same key.",
			name, current, change.After.Partitions)}
	}

	const title = "Partition count cannot be decreased"
	if change.PartitionsDrifted {
		return []problem.Problem{problem.Errorf("partitions", title,
			"Topic %q was changed outside Terraform and now has %d partitions, which Kafka cannot remove. "+
				"Set partitions = %[2]d.", name, current)}
	}
	return []problem.Problem{problem.Errorf("partitions", title,
		"Topic %q has %s, and Kafka cannot remove partitions. Set partitions to %d or more.\n"+
			"To recreate the topic with fewer partitions and lose all its records:\n"+
			"1. If the topic or the provider has deletion_protection, apply deletion_protection = false on the "+
			"topic, with partitions = %[3]d.\n"+
			"2. Stop the topic's clients, which could create it again with the cluster's defaults.\n"+
			"3. Taint the topic (-replace fails with this error), and then apply the lower partition count:\n"+
			"  terraform taint ADDRESS\n"+
			"4. Restore deletion_protection if you have changed it, and apply again.",
		name, units.Count(current, "partition"), current)}
}

// checkReplicationFactor checks a change of an existing topic's replication factor. New topics are left to Kafka, which
// also places replicas on restarting brokers that metadata omits.
func checkReplicationFactor(c *Cluster, change Change) []problem.Problem {
	if change.Before == nil || !change.ChangesReplicas() {
		return nil
	}

	name, replicas, brokers := change.After.Name, change.After.ReplicationFactor, int64(len(c.Brokers))
	switch {
	case brokers > 0 && replicas > brokers:
		return []problem.Problem{problem.Errorf("replication_factor",
			"Replication factor exceeds the number of brokers",
			"Topic %q needs a different broker for each replica of a partition. Set replication_factor to at most "+
				"%d, or wait until more brokers are online.", name, brokers)}
	case replicas == 1:
		return []problem.Problem{problem.Warnf("replication_factor", "Topic keeps only one replica",
			"Topic %q goes from %d replicas to 1, so the failure of one broker can lose its records. To keep a "+
				"copy, set replication_factor to at least 2.", name, change.Before.ReplicationFactor)}
	}
	return nil
}

// checkMinInSyncReplicas warns if min.insync.replicas exceeds the replication factor. Kafka 3.7 and later cap it
// (KAFKA-15583), so an inherited value is harmless there.
func checkMinInSyncReplicas(c *Cluster, change Change) []problem.Problem {
	const key = topicconfig.MinInsyncReplicas
	isUnchanged := !change.ChangesReplicas() && !keysOf(change.Settings)[key]
	if isUnchanged || change.After.Unknown[key] {
		return nil
	}

	after, replicas := c.Result(change), change.After.ReplicationFactor
	minimum, err := after.Settings.Integer(key)
	_, isOverride := after.Overrides[key]
	isHarmless := !isOverride && c.Capabilities.Version.AtLeast(3, 7)
	if err != nil || replicas == 0 || minimum <= replicas || isHarmless {
		return nil
	}

	// With one replica more than the minimum, producers can continue while a broker restarts.
	fix := fmt.Sprintf("Set %s to at most %d", key, replicas)
	if most := c.mostReplicas(change); most >= minimum {
		fix = fmt.Sprintf("Set replication_factor = %d, or set %s to at most %d", min(minimum+1, most), key, replicas)
	}

	return []problem.Problem{problem.Warnf(key, "min.insync.replicas exceeds the replication factor",
		"Topic %q requires more in-sync replicas than it has replicas. %s. Otherwise Kafka before 3.7 rejects all "+
			"writes with acks=all, and later versions require only %d.\n"+
			"To accept such writes while a broker restarts, the topic needs more replicas than min.insync.replicas.",
		change.After.Name, fix, replicas)}
}

// mostReplicas returns the highest replication factor that the cluster and the platform allow for a topic.
func (c *Cluster) mostReplicas(change Change) int64 {
	if change.Before != nil && slices.Contains(c.Lacks, Reassignments) {
		return change.Before.ReplicationFactor
	}

	storage := c.StorageOf(c.Result(change))
	return cmp.Or(c.Platform.FixedReplicationFactor(), storage.ReplicationFactor, int64(len(c.Brokers)))
}

// checkReplicaCopy warns that producers fail while new replicas catch up. Kafka caps min.insync.replicas at the number
// of replicas, and that includes those which a reassignment is adding (Partition.effectiveMinIsr, Apache Kafka 4.4).
func checkReplicaCopy(c *Cluster, change Change) []problem.Problem {
	const key = topicconfig.MinInsyncReplicas
	if change.Before == nil || change.After.ReplicationFactor <= change.Before.ReplicationFactor ||
		change.lowersMinInSyncFirst() {
		return nil
	}

	replicas := change.Before.ReplicationFactor
	minimum, err := c.Topics[change.After.Name].Settings.Integer(key)
	if err != nil || minimum <= replicas {
		return nil
	}
	return []problem.Problem{problem.Warnf("replication_factor", "Writes fail until the new replicas are in sync",
		"Topic %q has %s, but %s is %d, so producers with acks=all fail during the copy.\n"+
			"To avoid that, set %[3]q = %[5]d in config for this apply, and restore it in the next.",
		change.After.Name, units.Count(replicas, "replica"), key, minimum, replicas)}
}
