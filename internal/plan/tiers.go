// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"maps"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Two resources can set up one topic: the topic's own, and the one of its tiered storage. Terraform plans each by a
// call of its own, the topic first where the other refers to it, and may apply what is not related in any order.

// Tiers is what the tiered resource plans for a topic.
type Tiers struct {
	// Settings is what is sent.
	Settings topicconfig.Change
	// Unknown are the settings whose values are not known yet.
	Unknown map[string]bool
	// MayDeleteRemote is the consent to lose what the remote tier holds.
	MayDeleteRemote bool
}

// DiffTiers is the way from the tiered settings that Terraform holds of a live topic to those that are asked for.
func (c *Cluster) DiffTiers(
	live State,
	held, asked topicconfig.Settings,
	unknown map[string]bool,
	mayDeleteRemote bool,
) Tiers {
	settings := topicconfig.Diff(held, asked)
	settings.Remove = slices.DeleteFunc(settings.Remove, func(key string) bool { return unknown[key] })
	return Tiers{
		Settings:        c.withConsent(live, settings, mayDeleteRemote),
		Unknown:         unknown,
		MayDeleteRemote: mayDeleteRemote,
	}
}

// States lists what a topic can be while a plan is applied, in whatever order: the live one with its tiers, the planned
// one, and both together. A call books the largest of the states that its own change is part of. topic and tiers are
// nil where their resource changes nothing, or has not been planned yet.
func (c *Cluster) States(name string, topic *Change, tiers *Tiers) (withTopic, withTiers []State) {
	if live, ok := c.Topics[name]; ok && tiers != nil {
		withTiers = append(withTiers, c.With(live, tiers.Settings))
	}
	if topic == nil || !topic.Known() {
		return nil, withTiers
	}
	planned := c.Result(*topic)
	withTopic = append(withTopic, planned)
	if tiers != nil {
		both := c.With(planned, tiers.Settings)
		withTopic, withTiers = append(withTopic, both), append(withTiers, both)
	}
	return withTopic, withTiers
}

// CheckTiers holds the tiered resource's change against the rules: over the topic as planned where its own plan came
// first, else over the live one.
func (c *Cluster) CheckTiers(name string, live State, topic *Change, tiers Tiers) []problem.Problem {
	if !c.Platform.Tiers() {
		return []problem.Problem{problem.Errorf("topic", "Platform does not support tiered storage settings",
			"Topic %q cannot have tiered storage settings on platform %q. Remove this resource.", name, c.Platform)}
	}
	before, now, unknown := live, live, maps.Clone(tiers.Unknown)
	if topic != nil {
		if topic.After.Unknown["config"] {
			return nil
		}
		maps.Copy(unknown, topic.After.Unknown)
		now = c.Result(*topic)
		if topic.Before == nil {
			before = State{}
		}
	}
	return c.checkTiering(topicconfig.TieredChange{
		Topic: name, Unknown: unknown, Changed: keysOf(tiers.Settings), MayDelete: tiers.MayDeleteRemote,
	}, before, c.With(now, tiers.Settings))
}

// checkTiering completes a change with its two ends, and asks the rules.
func (c *Cluster) checkTiering(change topicconfig.TieredChange, before, after State) []problem.Problem {
	change.Before, change.After = before.Settings, after.Settings
	change.Own = keysOf(topicconfig.Change{Set: after.Own})
	change.OwnBefore = keysOf(topicconfig.Change{Set: before.Own})
	// The other value, "None", is the default of tiered clusters (MSK Developer Guide, default configuration).
	change.WasDisabled = before.Own[topicconfig.MSKDisablePolicy] == "Delete"
	tiering := c.Tiering
	tiering.Login, tiering.MSK = c.Login, c.Platform == reservation.MSK
	tiering.Service, _ = service(c.Platform)
	return append(c.checkInternalTiering(change, after), tiering.Check(change)...)
}

// keysOf are the settings that a change is about.
func keysOf(change topicconfig.Change) map[string]bool {
	keys := map[string]bool{}
	for key := range change.Set {
		keys[key] = true
	}
	for _, key := range change.Remove {
		keys[key] = true
	}
	return keys
}

// isTierKey says that a setting belongs to tiered storage. While a topic's config lists remote.storage.enable, it
// manages all of them; a config that stops listing it leaves them as they are. Tiered storage is never switched off by
// leaving something out, because that would delete the remote data.
func isTierKey(key string) bool {
	return slices.Contains(topicconfig.TieredKeys(), key) || slices.Contains(topicconfig.DeleteOnDisableKeys(), key)
}

// releasesTiers says that a topic's config stops managing its tiered settings.
func releasesTiers(held topicconfig.Settings, after Topic) bool {
	_, managed := held[topicconfig.RemoteStorageEnable]
	_, manages := after.Settings[topicconfig.RemoteStorageEnable]
	return managed && !manages && !after.Unknown[topicconfig.RemoteStorageEnable]
}

// leavesTiered says that it does so while tiered storage is enabled, which somebody may not expect.
func (c Change) leavesTiered() bool {
	return c.Before != nil && releasesTiers(c.Before.Settings, c.After) &&
		c.Before.Settings.IsTiered()
}

// withConsent adds the platform's flag to a change that disables tiered storage, where the loss of the remote data was
// agreed to: without it in the same request the cluster refuses (KIP-950; on Amazon MSK its Developer Guide, disabling
// tiered storage on a topic). Kafka keeps its flag on the topic, so enabling removes it: the next one to disable tiered
// storage has to agree anew.
func (c *Cluster) withConsent(live State, change topicconfig.Change, mayDeleteRemote bool) topicconfig.Change {
	enable := change.Set[topicconfig.RemoteStorageEnable]
	if topicconfig.Equal(topicconfig.RemoteStorageEnable, enable, "true") {
		_, has := live.Own[topicconfig.RemoteLogDeleteOnDisable]
		if _, written := change.Set[topicconfig.RemoteLogDeleteOnDisable]; has && !written {
			change.Remove = append(change.Remove, topicconfig.RemoteLogDeleteOnDisable)
		}
		return change
	}
	if !mayDeleteRemote || !topicconfig.Equal(topicconfig.RemoteStorageEnable, enable, "false") {
		return change
	}
	flag := topicconfig.Settings{topicconfig.RemoteLogDeleteOnDisable: "true"}
	if c.Platform == reservation.MSK {
		flag = topicconfig.Settings{topicconfig.MSKDisablePolicy: "Delete"}
	}
	change.Set = change.Set.Over(flag) // what the configuration writes itself wins
	return change
}

// consents says that a topic's configuration agrees to lose its remote data: by the attribute, or by the platform's
// flag among the settings, which has the last word because it is what is sent.
func consents(topic Topic) bool {
	flag, written := topic.Settings[topicconfig.RemoteLogDeleteOnDisable]
	policy := topic.Settings[topicconfig.MSKDisablePolicy]
	return topicconfig.Equal(topicconfig.MSKDisablePolicy, policy, "Delete") ||
		topicconfig.Equal(topicconfig.RemoteLogDeleteOnDisable, flag, "true") || !written && topic.MayDeleteRemote
}
