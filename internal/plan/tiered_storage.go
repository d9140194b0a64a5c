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
	name string, live State,
	prior, configured topicconfig.Settings,
	unknown map[string]bool,
	mayDeleteRemote bool,
) TieredStorageChange {
	settings := topicconfig.Diff(prior, configured)
	settings.Remove = slices.DeleteFunc(settings.Remove, func(key string) bool { return unknown[key] })

	// Unless an earlier disabling has left the deletion flag behind, it belongs to whoever manages the topic.
	before := c.Topics[name].Overrides
	isLeftOver := before[topicconfig.RemoteStorageEnable] != "" && before[topicconfig.RemoteLogDeleteOnDisable] != ""
	if isLeftOver || !settings.Set.IsTiered() {
		settings = c.withConsent(live, settings, TopicSpec{MayDeleteRemote: mayDeleteRemote})
	}
	return TieredStorageChange{Settings: settings, Unknown: unknown, MayDeleteRemote: mayDeleteRemote}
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
		IsFromTierResource: true,
	}, before, c.With(now, tiers.Settings))
}

// TieredResourceKeys returns the settings that a tiered storage resource manages, even if it omits their arguments.
func TieredResourceKeys() []string {
	return []string{
		topicconfig.RemoteStorageEnable, topicconfig.LocalRetentionMs, topicconfig.LocalRetentionBytes,
		topicconfig.RemoteLogCopyDisable,
	}
}

// releasedSettings returns the settings that a tiered topic keeps although they are removed from its config. Unless
// config lists remote.storage.enable, they belong to whoever manages the tiering, and that resource may plan no change.
func releasedSettings(live State, prior topicconfig.Settings, after TopicSpec) []string {
	var keys []string
	switch {
	case after.lists(topicconfig.RemoteStorageEnable):
	case prior.IsTiered():
		keys = slices.Concat(topicconfig.TieredKeys(), topicconfig.DeleteOnDisableKeys())
	case live.Settings.IsTiered() && !after.Unknown["config"]:
		keys = TieredResourceKeys()
	}

	return slices.DeleteFunc(keys, func(key string) bool {
		_, wasListed := prior[key]
		return !wasListed || after.lists(key)
	})
}

// takenOver returns the tiered storage overrides that a change removes because config begins to list
// remote.storage.enable. They are not in the state, so Terraform's plan does not show them.
func (c *Cluster) takenOver(change Change) []string {
	const enable = topicconfig.RemoteStorageEnable
	if change.Before == nil || change.Before.lists(enable) || !change.After.lists(enable) {
		return nil
	}

	return slices.DeleteFunc(topicconfig.TieredKeys(), func(key string) bool {
		_, isOverride := c.Topics[change.Before.Name].Overrides[key]
		return !isOverride || change.Before.lists(key) || change.After.lists(key)
	})
}

// withConsent adds the platform's delete-on-disable flag to a change that disables the tiered storage of a tiered topic
// with the user's consent. A cluster that supports disabling requires it in the same request (KIP-950; MSK Developer
// Guide, disabling tiered storage on a topic). Kafka keeps the flag on the topic, so enabling tiered storage removes
// it, and the next disabling needs new consent. A flag that the configuration lists is left as it is.
func (c *Cluster) withConsent(live State, change topicconfig.Alteration, wanted TopicSpec) topicconfig.Alteration {
	_, isSwitched := change.Set[topicconfig.RemoteStorageEnable]
	if !isSwitched || change.Set.IsTiered() == live.Settings.IsTiered() {
		return change
	}

	if change.Set.IsTiered() {
		const key = topicconfig.RemoteLogDeleteOnDisable
		if _, isLeftOver := live.Overrides[key]; isLeftOver && !wanted.lists(key) && !keysOf(change)[key] {
			change.Remove = append(change.Remove, key)
		}
		return change
	}
	if !wanted.MayDeleteRemote {
		return change
	}

	flag := topicconfig.Settings{topicconfig.RemoteLogDeleteOnDisable: "true"}
	if tiers := c.Platform.Tiers; tiers != nil && tiers.DeleteOnDisable != nil {
		flag = tiers.DeleteOnDisable
	}

	for key, value := range flag {
		if !wanted.lists(key) {
			change.Set[key] = value
			change.Remove = slices.DeleteFunc(change.Remove, func(removed string) bool { return removed == key })
		}
	}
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
