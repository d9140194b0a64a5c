// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"maps"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// A topic resource and a tiered storage resource can manage the same topic. Terraform plans them in separate calls. The
// topic comes first only if the other resource refers to it; otherwise they are applied in any order.

// TieredStorageChange is the change that the tiered storage resource plans for a topic.
type TieredStorageChange struct {
	// Settings is the config change to send.
	Settings topicconfig.Alteration
	// Unknown are the settings whose values are not known yet.
	Unknown map[string]bool
	// MayDeleteRemote is the consent to delete the data in the remote tier.
	MayDeleteRemote bool
}

// DiffTieredStorage returns the change from a topic's prior tiered storage settings to the configured ones.
func (c *Cluster) DiffTieredStorage(
	live State,
	prior, configured topicconfig.Settings,
	unknown map[string]bool,
	mayDeleteRemote bool,
) TieredStorageChange {
	settings := topicconfig.Diff(prior, configured)
	settings.Remove = slices.DeleteFunc(settings.Remove, func(key string) bool { return unknown[key] })
	return TieredStorageChange{
		Settings:        c.withConsent(live, settings, mayDeleteRemote),
		Unknown:         unknown,
		MayDeleteRemote: mayDeleteRemote,
	}
}

// States returns the states that a topic can pass through during an apply: with either resource's change, or with both.
// Each resource counts the largest state that includes its own change. topic and tiers are nil if their resource is
// unchanged or has not been planned yet.
func (c *Cluster) States(name string, topic *Change, tiers *TieredStorageChange) (withTopic, withTiers []State) {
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

// CheckTieredStorage validates the tiered storage resource's change against the planned topic, or against the existing
// one if topic is nil.
func (c *Cluster) CheckTieredStorage(name string, live State, topic *Change,
	tiers TieredStorageChange,
) []problem.Problem {
	if c.Platform.Tiers == nil {
		return []problem.Problem{problem.Errorf("topic", "Platform does not support tiered storage settings",
			"Topic %q cannot have tiered storage settings on %s. Remove this resource.", name, c.Platform.Title)}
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

	return c.checkSettings(topicconfig.Change{
		Topic: name, Unknown: unknown, Changed: keysOf(tiers.Settings), MayDeleteRemote: tiers.MayDeleteRemote,
	}, before, c.With(now, tiers.Settings))
}

// isTieredStorageKey reports whether a setting belongs to tiered storage. A topic resource manages these settings only
// while its config lists remote.storage.enable. Removing that key leaves them unchanged, because disabling tiered
// storage would delete the remote data.
func isTieredStorageKey(key string) bool {
	return slices.Contains(topicconfig.TieredKeys(), key) || slices.Contains(topicconfig.DeleteOnDisableKeys(), key)
}

// stopsManagingTiering reports whether remote.storage.enable is removed from a topic's config.
func stopsManagingTiering(prior topicconfig.Settings, after TopicSpec) bool {
	_, managed := prior[topicconfig.RemoteStorageEnable]
	_, manages := after.Settings[topicconfig.RemoteStorageEnable]
	return managed && !manages && !after.Unknown[topicconfig.RemoteStorageEnable]
}

// leavesTiered reports whether tiered storage stays enabled although it is removed from config, which may surprise the
// user.
func (c Change) leavesTiered() bool {
	return c.Before != nil && stopsManagingTiering(c.Before.Settings, c.After) &&
		c.Before.Settings.IsTiered()
}

// withConsent adds the platform's delete-on-disable flag to a change that disables tiered storage with the user's
// consent. The cluster requires it in the same request (KIP-950; MSK Developer Guide, disabling tiered storage on a
// topic). Kafka keeps the flag on the topic, so enabling tiered storage removes it, and the next disabling needs new
// consent.
func (c *Cluster) withConsent(live State, change topicconfig.Alteration, mayDeleteRemote bool) topicconfig.Alteration {
	enable := change.Set[topicconfig.RemoteStorageEnable]
	if topicconfig.Equal(topicconfig.RemoteStorageEnable, enable, "true") {
		_, current := live.Overrides[topicconfig.RemoteLogDeleteOnDisable]
		if _, isSet := change.Set[topicconfig.RemoteLogDeleteOnDisable]; current && !isSet {
			change.Remove = append(change.Remove, topicconfig.RemoteLogDeleteOnDisable)
		}
		return change
	}

	if !mayDeleteRemote || !topicconfig.Equal(topicconfig.RemoteStorageEnable, enable, "false") {
		return change
	}

	flag := topicconfig.Settings{topicconfig.RemoteLogDeleteOnDisable: "true"}
	if tiers := c.Platform.Tiers; tiers != nil && tiers.DeleteOnDisable != nil {
		flag = tiers.DeleteOnDisable
	}

	change.Set = change.Set.Over(flag) // an explicit setting takes precedence
	return change
}

// allowsRemoteDeletion reports whether a configuration allows deleting remote data, through the attribute or the
// platform's flag. The flag takes precedence, because it is what the cluster receives.
func allowsRemoteDeletion(topic TopicSpec) bool {
	flag, isSet := topic.Settings[topicconfig.RemoteLogDeleteOnDisable]
	policy := topic.Settings[topicconfig.MSKDisablePolicy]
	return topicconfig.Equal(topicconfig.MSKDisablePolicy, policy, "Delete") ||
		topicconfig.Equal(topicconfig.RemoteLogDeleteOnDisable, flag, "true") || !isSet && topic.MayDeleteRemote
}
