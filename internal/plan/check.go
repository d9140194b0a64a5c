// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Check holds a change of a topic against every rule that is known before the cluster is asked.
func (c *Cluster) Check(change Change) []problem.Problem {
	problems := slices.Concat(
		c.checkName(change),
		c.checkInternal(change),
		c.checkCounts(change),
		c.checkInSync(change),
		c.checkService(change),
		c.checkDeclared(change),
	)
	if change.After.Unknown["config"] {
		return problems
	}
	var before State
	if change.Before != nil {
		before = c.Topics[change.After.Name]
	}
	changed := keysOf(change.Settings)
	rate := change.After.BytesPerSecond
	changed[topicconfig.Throughput] = rate > 0 && (change.Before == nil || change.Before.BytesPerSecond != rate)
	changed[topicconfig.Partitions] = change.changesPartitions()

	found := c.checkTiering(topicconfig.TieredChange{
		Topic: change.After.Name, Unknown: change.After.Unknown, Changed: changed, MayDelete: consents(change.After),
		Load: c.loadOf(&change.After), LoadBefore: c.loadOf(change.Before),
	}, before, c.Result(change))
	problems = append(problems, explainUnlisted(found, change, c.Result(change))...)

	if change.leavesTiered() {
		problems = append(problems, problem.Warnf("config", "Tiered settings are no longer managed here",
			"%q keeps its tiered settings as they are, because remote.storage.enable was removed from config.\n"+
				"To disable tiered storage, set \"remote.storage.enable\" = \"false\" and "+
				"delete_remote_data_on_disable = true.", change.After.Name))
	}
	return problems
}

func (c *Cluster) loadOf(topic *Topic) topicconfig.Load {
	if topic == nil {
		return topicconfig.Load{}
	}

	partitions, brokers := max(topic.Partitions, 1), max(int64(len(c.BrokerIDs)), 1)
	return topicconfig.Load{
		BytesPerSecond:    topic.BytesPerSecond / partitions,
		ReplicasPerBroker: (partitions*topic.ReplicationFactor + brokers - 1) / brokers,
	}
}

// explainUnlisted adds to errors why tiered storage settings that were removed from config still apply.
func explainUnlisted(problems []problem.Problem, change Change, after State) []problem.Problem {
	if _, listed := change.After.Settings[topicconfig.RemoteStorageEnable]; listed || !after.Own.IsTiered() {
		return problems
	}

	for i := range problems {
		if problems[i].Severity == problem.Error {
			problems[i].Detail += "\nTiered storage settings stay in effect when they are removed from config. To " +
				`disable tiered storage, set "remote.storage.enable" = false and delete_remote_data_on_disable = true.`
		}
	}
	return problems
}

// checkCounts holds partitions and replicas against what Kafka can do.
func (c *Cluster) checkCounts(change Change) []problem.Problem {
	var problems []problem.Problem
	name, partitions, replicas := change.After.Name, change.After.Partitions, change.After.ReplicationFactor
	brokers := int64(len(c.BrokerIDs))
	// Kafka judges new topics itself: it also places replicas on brokers that are restarting, which are not listed.
	if change.Before != nil && change.changesReplicas() && brokers > 0 && replicas > brokers {
		problems = append(problems, problem.Errorf("replication_factor", "More replicas than brokers",
			"%q: set replication_factor to at most %d, or wait until more brokers are up. Each holds at most one "+
				"replica of a partition.", name, brokers))
	}
	if change.Before == nil || change.After.Unknown["partitions"] || !change.changesPartitions() {
		return problems
	}
	has := change.Before.Partitions
	if partitions < has {
		return append(problems, problem.Errorf("partitions", "Partitions cannot be removed",
			"%q has %s, and Kafka cannot remove any. Set partitions to %d or more.\n"+
				"To start over with fewer, and lose all records (-replace stops at this error):\n"+
				"  terraform taint ADDRESS", name, units.Count(has, "partition"), has))
	}
	return append(problems, problem.Warnf("partitions", "Records of one key may move to another partition",
		"%q: partitions %d -> %d. Producers usually choose a partition by key and number of partitions, so new "+
			"records of a key may no longer follow its older ones.", name, has, partitions))
}

// checkInSync warns of more replicas in sync than there are. Kafka asks for those that there are since 3.7
// (KAFKA-15583), so what a topic inherits is harmless there.
func (c *Cluster) checkInSync(change Change) []problem.Problem {
	const key = topicconfig.MinInsyncReplicas
	if !change.changesReplicas() && !keysOf(change.Settings)[key] || change.After.Unknown[key] {
		return nil
	}
	after, replicas := c.Result(change), change.After.ReplicationFactor
	least, err := after.Settings.Integer(key)
	_, own := after.Own[key]
	if err != nil || replicas == 0 || least <= replicas || !own && c.Tiering.Version.AtLeast(3, 7) {
		return nil
	}
	return []problem.Problem{problem.Warnf(key, "More replicas in sync than there are",
		"%q: set %s to at most %d, the number of replicas. Otherwise Kafka before 3.7 refuses all writes with "+
			"acks=all, and later versions require only %[3]d.", change.After.Name, key, replicas)}
}

// service is what a managed service allows its topics; nil where that is all that Kafka allows.
func service(platform reservation.Platform) (rules *topicconfig.Rules, name string) {
	switch platform {
	case reservation.EventStreams:
		return &eventStreams, "IBM Event Streams"
	case reservation.MSKExpress:
		return &mskExpress, "Amazon MSK with Express brokers"
	case reservation.ApsaraMQ:
		return &apsaraMQ, "ApsaraMQ for Kafka"
	case reservation.Kafka, reservation.MSK:
	}
	return nil, ""
}

var (
	eventStreams = topicconfig.EventStreamsRules()
	mskExpress   = topicconfig.MSKExpressRules()
	apsaraMQ     = topicconfig.ApsaraMQRules()
)

// checkService holds a change against the documentation of the platform's service. That may be out of date, and the
// service has the last word.
func (c *Cluster) checkService(change Change) []problem.Problem {
	rules, service := service(c.Platform)
	if rules == nil {
		return nil
	}
	var problems []problem.Problem
	name := change.After.Name
	if change.Before == nil && len(name) > rules.MaxName {
		problems = append(problems, problem.Warnf("name", "Topic name is too long for this platform",
			"%q has %d characters, and %s allows at most %d.", name, len(name), service, rules.MaxName))
	}
	factor, fixed := change.After.ReplicationFactor, rules.ReplicationFactor
	if change.changesReplicas() && factor > 0 && fixed > 0 && factor != fixed {
		problems = append(problems, problem.Warnf("replication_factor", "Replication factor is fixed on this platform",
			"%q: set replication_factor to %d, or leave it out. On %s every topic has %[2]d replicas.",
			name, fixed, service))
	}
	for _, key := range change.Settings.Set.Keys() {
		if !rules.Allows(key) {
			problems = append(problems, problem.Warnf(key, "Topic setting is not allowed on this platform",
				"%q: remove %q. By its documentation, %s lets topics set only %s.",
				name, key, service, strings.Join(rules.Keys(), ", ")))
		} else if invalid := rules.Check(key, change.Settings.Set[key]); invalid != nil {
			problems = append(problems, problem.Warnf(key, "Topic setting is out of range on this platform",
				"%q: by the documentation of %s, %v.", name, service, invalid))
		}
	}
	return problems
}

// dropped are the topic settings that Kafka 4.0 no longer has, with what to do instead (KIP-937, KIP-724).
var dropped = map[string]string{
	"message.timestamp.difference.max.ms": "Set message.timestamp.before.max.ms and message.timestamp.after.max.ms " +
		"instead.",
	"message.format.version":        "Nothing replaces it: there is one message format.",
	"message.downconversion.enable": "Nothing replaces it: messages are no longer converted for old clients.",
}

// checkDeclared refuses settings that the cluster does not have, with the name that was probably meant.
func (c *Cluster) checkDeclared(change Change) []problem.Problem {
	if rules, _ := service(c.Platform); rules != nil || len(c.Declared) == 0 {
		return nil // a service has a list of its own
	}
	var problems []problem.Problem
	for _, key := range change.Settings.Set.Keys() {
		_, declared := c.Declared[key]
		if declared || topicconfig.IsUnlisted(key) {
			continue
		}
		if c.Tiering.Version.Before(3, 6) && slices.Contains(topicconfig.TieredKeys(), key) {
			continue // the tiered storage rules report the version
		}

		name, value := change.After.Name, change.Settings.Set[key]
		_, known := topicconfig.SpecOf(key)
		text := fmt.Sprintf("Kafka has no topic setting %q.%s", key, c.meant(key, value))
		if instead := dropped[key]; instead != "" {
			text = fmt.Sprintf("remove %q, which Kafka 4.0 removed. %s", key, instead)
		} else if known {
			text = fmt.Sprintf("remove %q. Some versions of Kafka have it, but not the version of this cluster.", key)
		}
		problems = append(problems, problem.Errorf(key, "Topic setting does not exist", "%q: %s", name, text))
	}
	return problems
}

// meant suggests a setting in place of one that does not exist.
func (c *Cluster) meant(key, value string) string {
	if right, translated, ok := topicconfig.TopicKey(key, value); ok {
		return fmt.Sprintf(" That is the brokers' name for it. On a topic, write:\n  %q = %q", right, translated)
	}
	if nearest := topicconfig.Nearest(key, slices.Sorted(maps.Keys(c.Declared))); nearest != "" {
		return fmt.Sprintf(" Did you mean %q?", nearest)
	}
	return ""
}
