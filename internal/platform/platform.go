// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package platform describes the services and distributions that run Kafka.
//
// Each is one [Platform] value, in a file with its sources. Other packages read its fields and never ask which platform
// they have, so a new service is one more value. No value was checked against the service itself.
package platform

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Platform is everything in which a service differs from another. It cannot be compared with ==.
type Platform struct {
	// Name is the value of the platform argument, and Title the name in messages.
	Name, Title string
	// Hosts matches the bootstrap servers of a variant that has no name of its own. See [Platform.At].
	Hosts *regexp.Regexp
	// IsGeneric is set if the cluster can be anything that speaks Kafka's protocol.
	IsGeneric bool

	// Defaults are the documented topic defaults, for use when the cluster's cannot be read.
	Defaults topicconfig.Settings
	// Topics restricts the names and settings of topics. It is nil if Kafka's own rules apply.
	Topics *topicconfig.Rules
	// Tiers restricts tiered topics. It is nil if topics cannot configure tiered storage (KIP-405).
	Tiers *topicconfig.TierRules
	// OwnSettings are those that the service sets on topics and that users cannot change.
	OwnSettings []string

	// Reservation computes the reserved size of a topic.
	Reservation reservation.Rule
	// LimitPercent is the default limit_percent.
	LimitPercent int64
	// SellsDecimalUnits is set if storage is bought in GB instead of GiB.
	SellsDecimalUnits bool
	// CapacityGuide is the title of the guide that explains capacity_bytes, if that depends on the edition.
	CapacityGuide string
	// HasDisks is set if storage runs out when the brokers' disks are full. HasSizeLimits is set if topics can have
	// size-based retention, without which they reserve nothing.
	HasDisks, HasSizeLimits bool
	// Storages are the kinds of storage that a topic can have, the default first. Without any, there is only Kafka's.
	Storages []Storage

	// Authorization is the system that authorizes principals, unless they use AWS IAM.
	Authorization problem.AuthorizationSystem
	// OnlyDescribesCluster is set if no permission on the cluster can be granted except Describe.
	OnlyDescribesCluster bool
	// AllowsByDefault is set if allow.everyone.if.no.acl.found defaults to true.
	AllowsByDefault bool
	// InsteadOfACLs and InsteadOfUsers tell what to use if the service has no ACLs, or stores its users elsewhere.
	InsteadOfACLs, InsteadOfUsers string
}

// Storage is a kind of storage for topics.
type Storage struct {
	// Name is the value of the timeline's storage_type.
	Name    string
	Cleanup retention.Cleanup
	// Compacts is set if topics can be compacted, and IsConfigurable if they can have any other setting.
	Compacts, IsConfigurable bool
	// ReplicationFactor is set if the storage keeps its own copies, and gives topics this factor.
	ReplicationFactor int64
	// MinPartitions is the fewest partitions that a message may suggest, if that is more than one.
	MinPartitions int64
	// RetentionMs is the range of the retention, if it is narrower than that of the platform's topics.
	RetentionMs *topicconfig.Limits
}

const (
	kib = 1 << 10
	mib = 1 << 20
	gib = 1 << 30
	tib = 1 << 40
)

// All returns the platforms that the platform argument can name, the default first.
func All() []Platform {
	return []Platform{Kafka, EventStreams, MSK, MSKExpress, ApsaraMQ}
}

// Default returns the platform of a configuration that names none.
func Default() Platform { return Kafka }

// Names returns the values of the platform argument.
func Names() []string {
	var names []string
	for _, p := range All() {
		names = append(names, p.Name)
	}
	return names
}

// Choices lists the values of the platform argument with their titles, in Markdown.
func Choices() string {
	var choices []string
	for _, p := range All() {
		choices = append(choices, fmt.Sprintf("`%s` (%s)", p.Name, p.Title))
	}
	return strings.Join(choices, ", ")
}

// Named returns the platform with the given name.
func Named(name string) (Platform, error) {
	i := slices.Index(Names(), name)
	if i < 0 {
		return Default(), fmt.Errorf("use one of %s, not %q", strings.Join(Names(), ", "), name)
	}
	return All()[i], nil
}

// At returns the variant that the bootstrap servers belong to, or else p. The name stays the configured one.
func (p Platform) At(servers []string) Platform {
	for _, variant := range []Platform{MSKServerless, ApsaraMQServerless, ConfluentCloud} {
		if slices.ContainsFunc(servers, variant.Hosts.MatchString) {
			variant.Name = p.Name
			return variant
		}
	}
	return p
}

// FixedReplicationFactor returns the replication factor of all topics, or 0 if they can choose one.
func (p Platform) FixedReplicationFactor() int64 {
	if p.Topics == nil {
		return 0
	}
	return p.Topics.ReplicationFactor
}

// StorageOf returns the storage of a topic with the given settings. Kafka's protocol does not report it, so it is the
// first kind that can hold such a topic. existingReplicas is the replication factor in the metadata, or 0 for a new
// topic, whose storage does not depend on the factor that it asks for.
func (p Platform) StorageOf(settings topicconfig.Settings, existingReplicas int64) Storage {
	if len(p.Storages) == 0 {
		return Storage{Compacts: true, IsConfigurable: true}
	}

	policy, _ := settings.Policy()
	i := slices.IndexFunc(p.Storages, func(s Storage) bool {
		allowsReplicas := s.ReplicationFactor == 0 || existingReplicas <= s.ReplicationFactor
		return allowsReplicas && (s.Compacts || !policy.Compact)
	})
	return p.Storages[max(i, 0)]
}

// RetentionRange returns the values of retention.ms that a kind of storage allows, or false if it allows all.
func (p Platform) RetentionRange(storage Storage) (topicconfig.Limits, bool) {
	if storage.RetentionMs != nil {
		return *storage.RetentionMs, true
	}
	if p.Topics == nil {
		return topicconfig.Limits{}, false
	}

	limits, isLimited := p.Topics.Ranges[topicconfig.RetentionMs]
	return limits, isLimited
}

// StorageNamed returns the kind of storage with the given name.
func (p Platform) StorageNamed(name string) (Storage, error) {
	var names []string
	for _, storage := range p.Storages {
		if storage.Name == name {
			return storage, nil
		}
		names = append(names, storage.Name)
	}

	if names == nil {
		return Storage{}, fmt.Errorf("%s has only one kind of storage", p.Title)
	}
	return Storage{}, fmt.Errorf("use one of %s, not %q", strings.Join(names, ", "), name)
}

// Purging returns the kinds of storage in which the service deletes unexpired records to free a disk.
func (p Platform) Purging() []Storage {
	return slices.DeleteFunc(slices.Clone(p.Storages), func(s Storage) bool { return s.Cleanup.PurgePercent == 0 })
}

// Suggestion returns the largest value up to n that a message may suggest for a setting of a topic, or false if there
// is none.
func (p Platform) Suggestion(storage Storage, key string, n int64) (int64, bool) {
	switch {
	case !storage.IsConfigurable:
		return 0, false
	case p.Topics == nil:
		return n, true
	}
	return p.Topics.Fit(key, n)
}

// Allows reports whether a message may suggest changing a setting of a topic.
func (p Platform) Allows(storage Storage, key string) bool {
	_, ok := p.Suggestion(storage, key, math.MaxInt64)
	return ok
}

// keepingLimits are the settings for which a lower value deletes records sooner.
var keepingLimits = []string{
	topicconfig.RetentionMs, topicconfig.SegmentBytes, topicconfig.SegmentMs, topicconfig.FileDeleteDelayMs,
	topicconfig.MinCompactionLagMs, "max.compaction.lag.ms",
}

// Overruled returns the reported values that count instead of lower planned ones. A service with its own kinds of
// storage may accept a setting and ignore it, so only the larger value is safe. An existing topic may have been given a
// configurable storage elsewhere.
func (p Platform) Overruled(storage Storage, isNew bool, planned, reported topicconfig.Settings) topicconfig.Settings {
	if len(p.Storages) == 0 {
		return nil
	}

	overruled := topicconfig.Settings{}
	for _, key := range keepingLimits {
		isIgnored := !p.Topics.Allows(key) || isNew && !storage.IsConfigurable
		if isIgnored && isLower(key, planned, reported) {
			overruled[key] = reported[key]
		}
	}
	return overruled
}

// isLower compares two values of a limit, which is infinite if it is negative.
func isLower(key string, planned, reported topicconfig.Settings) bool {
	before, err := reported.Integer(key)
	if err != nil {
		return false
	}

	after, err := planned.Integer(key)
	return err == nil && after >= 0 && (after < before || before < 0)
}
