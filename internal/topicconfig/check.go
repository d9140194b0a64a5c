// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Support is the cluster's remote.log.storage.system.enable, if it can be read.
type Support int

// The values of [Support].
const (
	SupportUnknown Support = iota
	SupportOff
	SupportOn
)

// Capabilities are the properties of a cluster that the rules for topic settings depend on.
type Capabilities struct {
	// Version is the Kafka version. If it is unknown, version-specific rules are skipped.
	Version Version
	// ZooKeeper is set for Kafka 3.9 in ZooKeeper mode.
	ZooKeeper bool
	// Tiers has the restrictions of a vendor's tiered storage.
	Tiers TierRules
	// Service has the restrictions of a hosted service, or is nil if there are none.
	Service *Rules
	// Principal is used to explain how to grant a missing permission.
	Principal problem.Principal
	// System is whether the brokers have tiered storage enabled.
	System Support
	// CheckIntervalMs is log.retention.check.interval.ms, and TaskIntervalMs is remote.log.manager.task.interval.ms. If
	// one is 0, Kafka's default is assumed.
	CheckIntervalMs, TaskIntervalMs int64
}

// Change is the creation or update of one topic.
type Change struct {
	Topic string
	// Before is the current effective configuration, or nil for a new topic.
	Before Settings
	// OverriddenBefore are the keys of Before that the topic overrides.
	OverriddenBefore map[string]bool
	// After is the planned effective configuration. Rules that need a missing key are skipped, except that
	// remote.storage.enable and remote.log.copy.disable default to false.
	After      Settings
	Overridden map[string]bool // keys of After that the topic overrides
	Unknown    map[string]bool // keys whose planned value is not known yet
	// Changed limits the check to rules that involve one of these keys, which can include [Throughput] and
	// [Partitions]. If it is nil, all rules are checked.
	Changed         map[string]bool
	MayDeleteRemote bool // consent to lose the remote data
	// IsFromTierResource is set if a tiered storage resource makes the change, instead of the topic's config.
	IsFromTierResource bool
	// LoadBefore and Load describe the topic before and after the change.
	LoadBefore, Load Load
}

// Load is what a topic puts on a broker. A zero value is unknown.
type Load struct {
	// BytesPerSecond is written to one partition.
	BytesPerSecond int64
	// ReplicasPerBroker is the topic's average number of partition replicas on a broker.
	ReplicasPerBroker int64
}

// Partitions stands for the number of partitions in [Change.Changed].
const Partitions = "partitions"

// Throughput stands for the topic's write rate in [Change.Changed]. It is not a Kafka setting.
const Throughput = "throughput_bytes_per_second"

// changeRules run in this order, which is also the order of problems of equal severity.
var changeRules = []func(*check){
	checkClusterSupport,
	checkCleanupPolicy,
	checkSettingVersions,
	checkSegmentSize,
	checkIndexSize,
	checkFixedPolicy,
	checkReenabling,
	checkTierMinimums,
	checkLocalRetention,
	checkCopyDisabled,
	checkCopyLag,
	checkDisabling,
	checkKeptLocalRetention,
	checkRetentionUnit,
	advise,
}

// Check validates a change against the rules for topic settings, and returns the problems by severity. If there
// are errors, it omits the warnings, because the change will not be applied.
func (c Capabilities) Check(change Change) []problem.Problem {
	checked := &check{Capabilities: c, Change: change}
	for _, rule := range changeRules {
		rule(checked)
	}

	problems := checked.problems
	slices.SortStableFunc(problems, func(a, b problem.Problem) int { return cmp.Compare(a.Severity, b.Severity) })
	if i := slices.IndexFunc(problems, func(p problem.Problem) bool { return p.Severity != problem.Error }); i > 0 {
		return problems[:i]
	}
	return problems
}

// check gives the rules access to one change and collects their problems.
type check struct {
	Capabilities
	Change
	problems []problem.Problem
}

// keys are the settings that a rule involves, starting with the most likely cause.
type keys []string

func (c *check) errorf(title string, involved keys, format string, args ...any) {
	c.add(problem.Problem{Title: title}, involved, fmt.Sprintf(format, args...))
}

func (c *check) warnf(title string, involved keys, format string, args ...any) {
	c.add(problem.Problem{Severity: problem.Warning, Title: title}, involved, fmt.Sprintf(format, args...))
}

// add reports a problem at the first of its keys that changes, or drops it if none does. The text continues a sentence
// that starts with the topic's name.
func (c *check) add(found problem.Problem, involved keys, text string) {
	i := slices.IndexFunc(involved, func(key string) bool { return c.Changed == nil || c.Changed[key] })
	if i >= 0 {
		found.At, found.Detail = involved[i], fmt.Sprintf("Topic %q %s", c.Topic, text)
		c.problems = append(c.problems, found)
	}
}

// number returns a planned integer setting. It returns false if the value is unknown, missing or invalid.
// [Settings.Validate] reports invalid values.
func (c *check) number(key string) (int64, bool) {
	n, err := c.After.Integer(key)
	return n, err == nil && !c.Unknown[key] && specsByKey[key].check(c.After[key]) == nil
}

func (c *check) numbers(a, b string) (x, y int64, ok bool) {
	x, okX := c.number(a)
	y, okY := c.number(b)
	return x, y, okX && okY
}

// policy returns the planned cleanup.policy, or false if it is unknown, missing or invalid.
func (c *check) policy() (Policy, bool) {
	if _, has := c.After[CleanupPolicy]; !has || c.Unknown[CleanupPolicy] {
		return Policy{}, false
	}
	policy, err := c.After.Policy()
	return policy, err == nil
}

func (c *check) isTiered() bool {
	return !c.Unknown[RemoteStorageEnable] && c.After.IsTiered()
}

func (c *check) isUntiered() bool {
	return !c.Unknown[RemoteStorageEnable] && !c.After.IsTiered()
}

func (c *check) wasTiered() bool {
	return c.Before.IsTiered()
}

// isCopyDisabled reports whether the topic is tiered but no longer copies segments to the remote tier.
func (c *check) isCopyDisabled() bool {
	return c.isTiered() && !c.Unknown[RemoteLogCopyDisable] && c.After.IsTrue(RemoteLogCopyDisable)
}

// isCopying reports whether the topic is tiered and copies segments to the remote tier.
func (c *check) isCopying() bool {
	return c.isTiered() && !c.Unknown[RemoteLogCopyDisable] && !c.After.IsTrue(RemoteLogCopyDisable)
}

// describe formats a planned setting for a message.
func (c *check) describe(key string) string { return c.After.Explain(key, c.Overridden[key]) }

// suggest returns a sentence that suggests a value, or "" if the cluster would reject that value. bound is "", "at
// least " or "at most ".
func (c *check) suggest(key, bound string, n int64) string {
	if !c.accepts(key, n) {
		return ""
	}

	sentence := " Set " + key + " to " + bound + formatValue(key, n)
	for _, d := range dimensions {
		local, ok := c.number(d.local)
		if key == d.total && ok && local != SameAsTotal && c.isCopyDisabled() { // see checkCopyDisabled
			sentence += ", and " + d.local + " to -2"
		}
	}
	return sentence + "."
}

// allows reports whether a topic on this service may have a setting.
func (c *check) allows(key string) bool { return c.Service == nil || c.Service.Allows(key) }

// accepts reports whether the cluster would accept a value, given the other planned settings.
func (c *check) accepts(key string, n int64) bool {
	minimum := specsByKey[key].Limits.Min
	if key == SegmentBytes {
		minimum = MinSegmentBytes
	}
	if c.isTiered() {
		minimum = max(minimum, c.Tiers.Minimums[key])
	}
	if c.Service != nil {
		if fit, ok := c.Service.Fit(key, n); !ok || fit != n {
			return false
		}
	}

	for _, d := range dimensions {
		if total, ok := c.number(d.total); key == d.local && ok && total >= 0 && n > c.Tiers.MaxLocalRetention(total) {
			return false
		}
	}
	return n >= minimum && CheckAs(specsByKey[key].Type, key, strconv.FormatInt(n, 10)) == nil
}
