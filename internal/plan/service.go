// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/saturating"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// checkService checks a change against the service's documented restrictions. They are warnings, because the
// documentation may be out of date, unless the service would create something else than the plan shows.
func checkService(c *Cluster, change Change) []problem.Problem {
	if c.Platform.Topics == nil {
		return nil
	}

	return slices.Concat(
		checkServiceName(c.Platform, change),
		checkServiceCounts(c.Platform, change),
		checkAllowedSettings(c.Platform, change),
		checkSettingRanges(c.Platform, change),
		checkFixedSettings(c.Platform, change),
		checkStorageSettings(c, change),
		checkStorageReplicas(c, change),
		adviseActiveSegment(c, change),
	)
}

func checkServiceName(p platform.Platform, change Change) []problem.Problem {
	name, limits := change.After.Name, p.Topics.NameLength
	length := int64(len(name))
	switch {
	case change.Before != nil || change.After.Unknown["name"] || limits.Max == 0:
	case length > limits.Max:
		return []problem.Problem{problem.Warnf("name", "Topic name is too long for this platform",
			"Topic name %q has %d characters, but %s allows at most %d.", name, length, p.Title, limits.Max)}
	case length < limits.Min:
		return []problem.Problem{problem.Warnf("name", "Topic name is too short for this platform",
			"Topic name %q needs at least %d characters on %s.", name, limits.Min, p.Title)}
	}
	return nil
}

func checkServiceCounts(p platform.Platform, change Change) []problem.Problem {
	var problems []problem.Problem
	name, rules := change.After.Name, p.Topics

	if most := rules.MaxPartitions; most > 0 && change.changesPartitions() && change.After.Partitions > most {
		problems = append(problems, problem.Warnf("partitions", "Topic has too many partitions for this platform",
			"Topic %q has %d partitions, but %s allows at most %d.", name, change.After.Partitions, p.Title, most))
	}

	factor, fixed := change.After.ReplicationFactor, rules.ReplicationFactor
	if change.ChangesReplicas() && factor > 0 && fixed > 0 && factor != fixed {
		found := problem.Warnf("replication_factor", "Replication factor is fixed on this platform",
			"Topic %q must have %d replicas, like every topic on %s. Set replication_factor to %[2]d, or omit it.",
			name, fixed, p.Title)
		if rules.ImposesReplicationFactor && change.Before == nil {
			found.Severity = problem.Error
		}
		problems = append(problems, found)
	}
	return problems
}

// checkAllowedSettings gives one warning for all settings, because Terraform only shows the first of a title.
func checkAllowedSettings(p platform.Platform, change Change) []problem.Problem {
	forbidden := slices.DeleteFunc(change.Settings.Set.Keys(), p.Topics.Allows)
	if len(forbidden) == 0 {
		return nil
	}

	fix := fmt.Sprintf("Remove %s.", strings.Join(forbidden, ", "))
	for _, key := range forbidden {
		if topicKey, value, _ := topicconfig.TopicKey(key, change.Settings.Set[key]); p.Topics.Allows(topicKey) {
			fix += fmt.Sprintf(" Use %q = %q instead of %s.", topicKey, value, key)
		}
		if argument := countArguments[key]; argument != "" {
			fix += fmt.Sprintf(" Use the %s argument instead of %q in config.", argument, key)
		}
	}
	return []problem.Problem{problem.Warnf(forbidden[0], "Topic setting is not allowed on this platform",
		"Topic %q has %s that %s does not allow. %s\nThe service's documentation only lists %s.",
		change.After.Name, units.Count(int64(len(forbidden)), "setting"), p.Title, fix,
		strings.Join(p.Topics.Keys(), ", "))}
}

// checkSettingRanges gives one warning for all settings, like [checkAllowedSettings].
func checkSettingRanges(p platform.Platform, change Change) []problem.Problem {
	var keys, reasons []string
	for _, key := range change.Settings.Set.Keys() {
		if !p.Topics.Allows(key) {
			continue
		}
		if invalid := p.Topics.Check(key, change.Settings.Set[key]); invalid != nil {
			keys, reasons = append(keys, key), append(reasons, invalid.Error())
		}
	}
	if len(keys) == 0 {
		return nil
	}

	return []problem.Problem{problem.Warnf(keys[0], "Topic setting is out of range on this platform",
		"Topic %q has a value outside the range that %s documents: %s.",
		change.After.Name, p.Title, strings.Join(reasons, "; "))}
}

func checkFixedSettings(p platform.Platform, change Change) []problem.Problem {
	var problems []problem.Problem
	name, rules := change.After.Name, p.Topics

	changed := keysOf(change.Settings)
	for _, key := range rules.OnlyAtCreation {
		if change.Before != nil && changed[key] {
			problems = append(problems, problem.Warnf(key, "Topic setting cannot change on this platform",
				"Topic %q changes %s, which %s only accepts for a new topic. Keep the current value, or create a "+
					"topic with a different name.", name, key, p.Title))
		}
	}
	return problems
}

// checkStorageSettings warns about new values that the assumed storage ignores.
func checkStorageSettings(c *Cluster, change Change) []problem.Problem {
	storage := c.StorageOf(c.Result(change))
	if storage.IsConfigurable || change.After.Unknown[topicconfig.CleanupPolicy] {
		return nil
	}

	ignored := slices.DeleteFunc(change.Settings.Set.Keys(), func(key string) bool {
		isDefault := topicconfig.Equal(key, change.Settings.Set[key], c.NewTopic.Settings[key])
		return isDefault || !c.Platform.Topics.Allows(key)
	})
	if len(ignored) == 0 {
		return nil
	}

	const title = "Topic settings may have no effect on this platform"
	if change.Before != nil { // its storage may have been chosen elsewhere
		return []problem.Problem{problem.Warnf(ignored[0], title,
			"If topic %q has %s storage, %s uses the settings of the instance, but the provider counts on the planned "+
				"ones. Look up the topic's storage type in the service's console, and remove %s if it is "+
				"%[2]s storage.",
			change.After.Name, storage.Name, c.Platform.Title, strings.Join(ignored, ", "))}
	}
	return []problem.Problem{problem.Warnf(ignored[0], title,
		"Topic %q gets %s storage, for which %s uses the settings of the instance. Remove %s, or create the topic "+
			"with another storage type in the service's console and import it.",
		change.After.Name, storage.Name, c.Platform.Title, strings.Join(ignored, ", "))}
}

// checkStorageReplicas is only for new topics, because the storage of an existing one may have been chosen elsewhere.
func checkStorageReplicas(c *Cluster, change Change) []problem.Problem {
	storage, factor := c.StorageOf(c.Result(change)), change.After.ReplicationFactor
	if change.Before != nil || !change.Known() || storage.ReplicationFactor == 0 ||
		factor == storage.ReplicationFactor {
		return nil
	}

	return []problem.Problem{problem.Warnf("replication_factor", "Replication factor is fixed on this platform",
		"Topic %q gets %s storage, for which %s keeps its own copies. Set replication_factor = %d, or later plans may "+
			"keep showing a change.", change.After.Name, storage.Name, c.Platform.Title, storage.ReplicationFactor)}
}

// adviseActiveSegment reports records that live more than three times as long as their retention, on a service that
// waits until a segment is full. Fewer partitions fill their segments sooner.
func adviseActiveSegment(c *Cluster, change Change) []problem.Problem {
	if !change.Known() {
		return nil
	}

	after := c.Result(change)
	activeMs, retentionMs, ok := c.activeSegment(after, change.After.BytesPerSecond)
	if !ok || activeMs/2 <= retentionMs {
		return nil
	}
	if change.Before != nil {
		activeBefore, retentionBefore, _ := c.activeSegment(c.Topics[change.After.Name], change.Before.BytesPerSecond)
		if activeBefore >= activeMs && retentionBefore <= retentionMs {
			return nil
		}
	}

	fix := "No setting ends that: only more traffic or another storage type does."
	most := retentionMs * after.Partitions / (activeMs / 2)
	if change.Before == nil && most >= max(c.StorageOf(after).MinPartitions, 1) {
		fix = fmt.Sprintf("Set partitions to at most %d, so that segments fill sooner.", most)
	}
	return []problem.Problem{{
		Severity: problem.Advice, Kind: problem.LateDeletion, At: "partitions", Title: topicconfig.TitleLateDeletion,
		Detail: fmt.Sprintf("Topic %q needs %s to fill a segment at this throughput, and %s only deletes full "+
			"segments. The retention of %s only starts then. %s", change.After.Name, units.FormatDuration(activeMs),
			c.Platform.Title, units.FormatDuration(retentionMs), fix),
	}}
}

// activeSegment returns how long a segment takes to fill, and the retention that follows. It returns false unless both
// are known and the service waits for a full segment.
func (c *Cluster) activeSegment(topic State, bytesPerSecond int64) (activeMs, retentionMs int64, ok bool) {
	scenario, _ := c.Scenario(topic)
	retentionMs, expires := scenario.Rules.RetentionMs.Bounded()
	if !scenario.Cleanup.KeepsActiveSegment || !expires || bytesPerSecond == 0 {
		return 0, 0, false
	}

	bytesPerDay := saturating.Mul(bytesPerSecond, units.SecondsPerDay) / max(topic.Partitions, 1)
	return scenario.ActiveMs(max(bytesPerDay, 1)), retentionMs, true
}
