// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package plan decides what a change of a topic does: what an apply would send, what is wrong with it, and what the
// topic would reserve.
//
// It knows neither Terraform nor Kafka's protocol. A [Cluster] is the process's first reading, a [Topic] what a
// configuration asks for, a [Change] the way from one to the other, and a [State] the topic that it leads to. What is
// found is a [Problem], made where its rule is checked.
package plan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Cluster is what plans are made against. It never changes.
type Cluster struct {
	Platform reservation.Platform
	// Login is who gets a right that is missing.
	Login problem.Login
	// Topics are the live topics.
	Topics map[string]State
	// NewTopic is what a topic gets for what its creation leaves out. A count of 0 is not known.
	NewTopic State
	// BrokerIDs are the brokers that are online.
	BrokerIDs []int64
	// Declared are the topic settings that the cluster knows; empty where it does not list them.
	Declared map[string]topicconfig.Type
	// Tiering is what the rules of tiered storage depend on, beside the platform.
	Tiering topicconfig.Tiering
	// TopicPrefix is what the names of the topics begin with that the storage limit counts; empty: all do.
	TopicPrefix string
}

// State is a topic as it is, or as it would be.
type State struct {
	Partitions, ReplicationFactor int64
	// Settings are in force; Own are those that the topic sets itself.
	Settings, Own topicconfig.Settings
	Internal      bool
	// MostReplicas is how many replicas a partition has at most; 0 where all have as many.
	MostReplicas int64
	// Assignments are the brokers of each existing partition.
	Assignments [][]int64
}

// Compacts reports whether the topic is compacted, so that its offsets have gaps.
func (s State) Compacts() bool {
	policy, err := s.Settings.Policy()
	return err != nil || policy.Compact
}

// Topic is a topic as a configuration asks for it, or as Terraform's state holds it.
type Topic struct {
	Name string
	// Partitions and ReplicationFactor are 0 where they are left to the cluster.
	Partitions, ReplicationFactor int64
	// Settings are the topic's own.
	Settings topicconfig.Settings
	// Unknown are the attributes ("name", "partitions", "replication_factor", "config") and settings whose values
	// are not known yet.
	Unknown map[string]bool
	// MayDeleteRemote is the consent to lose what the remote tier holds.
	MayDeleteRemote bool
	// AllowDataLoss is the consent to lose records: the new value of each setting that deletes them.
	AllowDataLoss topicconfig.Settings
	// BytesPerSecond is what is written to the topic; 0 is not known.
	BytesPerSecond int64
}

// Change is what an apply would do to a topic.
type Change struct {
	Before *Topic // nil: the topic is created
	After  Topic
	// Settings is what is sent for the settings; for a new topic, all of them.
	Settings topicconfig.Change
}

// Complete fills the counts that a topic leaves to the cluster: with what it has, else with what a new topic gets.
func (c *Cluster) Complete(before *Topic, asked Topic) Topic {
	has := c.NewTopic
	if before != nil {
		live := c.Topics[before.Name]
		has.Partitions = cmp.Or(before.Partitions, live.Partitions)
		has.ReplicationFactor = cmp.Or(before.ReplicationFactor, live.ReplicationFactor)
	}
	unknown := maps.Clone(asked.Unknown)
	complete := func(name string, asked, has int64) int64 {
		if count := cmp.Or(asked, has); count != 0 && !unknown[name] {
			return count
		}
		unknown[name] = true
		return 0
	}
	asked.Partitions = complete("partitions", asked.Partitions, has.Partitions)
	asked.ReplicationFactor = complete("replication_factor", asked.ReplicationFactor, has.ReplicationFactor)
	asked.Unknown = unknown
	return asked
}

// Diff is the way from one topic to another. Values that mean the same are no difference.
func (c *Cluster) Diff(before *Topic, after Topic) Change {
	held, live := topicconfig.Settings{}, State{}
	if before != nil {
		held, live = before.Settings, c.Topics[before.Name]
		filled := *before
		filled.ReplicationFactor = cmp.Or(before.ReplicationFactor, live.ReplicationFactor) // it may have been -1
		before = &filled
	}
	settings := topicconfig.Diff(held, after.Settings)
	releases := releasesTiers(held, after)
	settings.Remove = slices.DeleteFunc(settings.Remove, func(key string) bool {
		return after.Unknown["config"] || after.Unknown[key] || releases && isTierKey(key)
	})
	return Change{Before: before, After: after, Settings: c.withConsent(live, settings, after.MayDeleteRemote)}
}

// Shared returns a copy of the change whose settings are shared with equal ones, for keeping it in memory.
func (c Change) Shared(pool topicconfig.Pool[string]) *Change {
	c.After.Settings, c.Settings.Set = pool.Share(c.After.Settings), pool.Share(c.Settings.Set)
	if c.Before != nil {
		c.Before = new(*c.Before)
		c.Before.Settings = pool.Share(c.Before.Settings)
	}
	return &c
}

// Known says that everything about the planned topic is known.
func (c Change) Known() bool {
	return len(c.After.Unknown) == 0
}

// Empty says that there is no difference: neither for the cluster, nor in what the topic's config manages.
func (c Change) Empty() bool {
	return c.Before != nil && c.Known() && c.Settings.Empty() && !c.changesPartitions() && !c.changesReplicas() &&
		!c.leavesTiered()
}

func (c Change) changesPartitions() bool {
	return c.Before == nil || c.Before.Partitions != 0 && c.After.Partitions != c.Before.Partitions
}

func (c Change) changesReplicas() bool {
	return c.Before == nil || c.Before.ReplicationFactor != 0 && c.After.ReplicationFactor != c.Before.ReplicationFactor
}

// Held is a live topic as a Terraform state would hold it, with those of its own settings that are managed.
func (c *Cluster) Held(name string, managed func(key string) bool) *Topic {
	live := c.Topics[name]
	own := maps.Clone(live.Own)
	maps.DeleteFunc(own, func(key, _ string) bool { return !managed(key) })
	return &Topic{Name: name, Partitions: live.Partitions, ReplicationFactor: live.ReplicationFactor, Settings: own}
}

// Result is the topic as it would be: planned settings over its own over the cluster's defaults.
func (c *Cluster) Result(change Change) State {
	state := c.NewTopic
	if live, ok := c.Topics[change.After.Name]; ok && change.Before != nil {
		state = live
	}
	state.Partitions, state.ReplicationFactor = change.After.Partitions, change.After.ReplicationFactor
	return c.With(state, change.Settings)
}

// With is a topic after a change of its settings. What is removed falls back to the cluster's default.
func (c *Cluster) With(state State, change topicconfig.Change) State {
	state.Settings, state.Own = change.Set.Over(state.Settings), change.Set.Over(state.Own)
	for _, key := range change.Remove {
		delete(state.Own, key)
		delete(state.Settings, key)
		if value, ok := c.NewTopic.Settings[key]; ok {
			state.Settings[key] = value
		}
	}
	return state
}

// IsInternal says whether a topic belongs to Kafka or its tools: names that start with "__" do.
func (c *Cluster) IsInternal(name string) bool {
	return strings.HasPrefix(name, "__") || c.Topics[name].Internal
}

// Counts says whether a topic is part of the totals.
func (c *Cluster) Counts(name string) bool {
	return !c.IsInternal(name) && strings.HasPrefix(name, c.TopicPrefix)
}

// Reserve computes what a topic reserves. The error says why that cannot be counted.
func (c *Cluster) Reserve(topic State) (reservation.Reservation, error) {
	reserved, err := reservation.Of(c.Platform, topic.counted())
	if err != nil {
		return reserved, fmt.Errorf("computing the reservation: %w", err)
	}
	return reserved, nil
}

// FitRetention returns the setting that limits a topic's size on the brokers, and its largest value that fits and that
// the platform accepts. For a tiered topic that is the local limit, because a lower total deletes remote data.
func (c *Cluster) FitRetention(topic State, fits func(key string, bytes int64) bool) (string, int64, bool) {
	if rules, err := retention.ReadRules(topic.Settings); err == nil && rules.Tiered && c.Platform.Tiers() {
		topic.Settings = topicconfig.Settings{topicconfig.LocalRetentionBytes: "0"}.Over(topic.Settings)
	}

	key, bytes, ok := reservation.FitRetention(c.Platform, topic.counted(), fits)
	if rules, _ := service(c.Platform); ok && rules != nil {
		bytes, ok = rules.Fit(key, bytes)
	}
	return key, bytes, ok
}

// counted is what the reserved-size rule looks at.
func (s State) counted() reservation.Topic {
	// Metadata shows no replicas for a partition without a leader; it has one at least.
	return reservation.Topic{
		Partitions:        s.Partitions,
		ReplicationFactor: max(s.ReplicationFactor, 1),
		Settings:          s.Settings,
	}
}

// Step is one write of an update: settings, partitions or replicas.
type Step struct {
	Settings                      topicconfig.Change
	Partitions, ReplicationFactor int64
}

// Steps puts the writes of an update in order. A reservation is a product of bytes, partitions and replicas. What
// lowers a factor comes first, so that the topic never reserves more than the larger of before and after.
//
// min.insync.replicas goes the other way, because producers stop when it is above the number of replicas: it changes
// before replicas are removed, and after they were added.
func (c Change) Steps() []Step {
	settings := []Step{{Settings: c.Settings}}
	var partitions []Step
	if c.changesPartitions() {
		partitions = []Step{{Partitions: c.After.Partitions}}
	}
	steps := slices.Concat(settings, partitions)
	if c.changesReplicas() {
		replicas := []Step{{ReplicationFactor: c.After.ReplicationFactor}}
		inSync, others := split(c.Settings, topicconfig.MinInsyncReplicas)
		steps = slices.Concat(others, partitions, replicas, inSync)
		if c.After.ReplicationFactor < c.Before.ReplicationFactor {
			steps = slices.Concat(inSync, replicas, others, partitions)
		}
	}
	return slices.DeleteFunc(steps, func(step Step) bool {
		return step.Settings.Empty() && step.Partitions == 0 && step.ReplicationFactor == 0
	})
}

// split takes one key out of a change.
func split(change topicconfig.Change, key string) (only, others []Step) {
	one, rest := topicconfig.Change{Set: topicconfig.Settings{}}, topicconfig.Change{Set: maps.Clone(change.Set)}
	if value, ok := change.Set[key]; ok {
		one.Set[key] = value
		delete(rest.Set, key)
	}
	for _, removed := range change.Remove {
		if removed == key {
			one.Remove = append(one.Remove, removed)
		} else {
			rest.Remove = append(rest.Remove, removed)
		}
	}
	return []Step{{Settings: one}}, []Step{{Settings: rest}}
}
