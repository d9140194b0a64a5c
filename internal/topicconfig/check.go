// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Support is whether a cluster tiers at all: remote.log.storage.system.enable as
// far as it could be read.
type Support int

// What a cluster's switch can be.
const (
	SupportUnknown Support = iota
	SupportOff
	SupportOn
)

// Tiering is what decides, beside the settings, what a topic may have.
type Tiering struct {
	// Version is Kafka's. Where it is not known, rules of some versions only are not checked.
	Version Version
	// ZooKeeper says that this is 3.9 with ZooKeeper.
	ZooKeeper bool
	// MSK adds the rules of Amazon MSK's Standard brokers to Kafka's.
	MSK bool
	// Service is what the platform's service allows its topics; nil: all that Kafka does.
	Service *Rules
	// Login is who gets a right that is missing.
	Login problem.Login
	// System is the cluster's own switch.
	System Support
	// CheckIntervalMs is log.retention.check.interval.ms in milliseconds. 0 is not
	// known: Kafka's default of 300000 is assumed.
	CheckIntervalMs int64
}

// TieredChange is one change of a topic, or its creation.
type TieredChange struct {
	Topic string // its name, for the text
	// Before are the effective settings now; nil where the topic does not exist.
	Before Settings
	// OwnBefore are the keys of Before that the topic overrides.
	OwnBefore map[string]bool
	// After are the effective settings as planned: the topic's own over what it
	// inherits. Rules that need an absent key are not checked, except that tiering and
	// remote.log.copy.disable are off where they are absent.
	After   Settings
	Own     map[string]bool // keys of After that the topic itself sets
	Unknown map[string]bool // keys whose planned value is not known yet
	// Changed are the keys that the change is about, [Throughput] among them; nil: all.
	// Only rules about one of them are checked.
	Changed   map[string]bool
	MayDelete bool // consent to lose the remote data
	// LoadBefore and Load describe the topic before and after the change.
	LoadBefore, Load Load
	// WasDisabled is set where tiering was switched off once on this topic: on Amazon
	// MSK that is for ever.
	WasDisabled bool
}

// Load is what a topic puts on a broker. A zero value is unknown.
type Load struct {
	// BytesPerSecond is written to one partition.
	BytesPerSecond int64
	// ReplicasPerBroker is the topic's average number of partition replicas on a broker.
	ReplicasPerBroker int64
}

// Partitions stands for the number of partitions in [TieredChange.Changed].
const Partitions = "partitions"

// Throughput stands for the rate of a topic in [TieredChange.Changed]; it is no
// setting of Kafka's.
const Throughput = "throughput_bytes_per_second"

// Check holds a change against the rules of tiered storage and of segments: errors
// first, in a fixed order. Where there are errors they are all: warnings would be about
// a topic that does not come about.
func (t Tiering) Check(change TieredChange) []problem.Problem {
	c := &check{Tiering: t, TieredChange: change}
	c.cluster()
	c.cleanupPolicy()
	c.newKeys()
	c.segmentSize()
	c.indexSize()
	c.amazonMSK()
	c.localRetention()
	c.copyDisabled()
	c.copyLag()
	c.switchedOff()
	c.localOnMSK()
	c.retentionInSeconds()
	c.advise()

	slices.SortStableFunc(c.problems, func(a, b problem.Problem) int { return cmp.Compare(a.Severity, b.Severity) })
	if i := slices.IndexFunc(c.problems, func(p problem.Problem) bool { return p.Severity != problem.Error }); i > 0 {
		return c.problems[:i]
	}
	return c.problems
}

// check reads one change and collects what is wrong with it.
type check struct {
	Tiering
	TieredChange
	problems []problem.Problem
}

// keys are the settings that a rule is about, the one at fault first.
type keys []string

func (c *check) errorf(title string, about keys, format string, args ...any) {
	c.add(problem.Error, title, about, fmt.Sprintf(format, args...))
}

func (c *check) warnf(title string, about keys, format string, args ...any) {
	c.add(problem.Warning, title, about, fmt.Sprintf(format, args...))
}

// add reports a problem at the first of its keys that the change is about, if any.
func (c *check) add(severity problem.Severity, title string, about keys, text string) {
	i := slices.IndexFunc(about, func(key string) bool { return c.Changed == nil || c.Changed[key] })
	if i >= 0 {
		c.problems = append(c.problems, problem.Problem{
			Severity: severity, At: about[i], Title: title, Detail: fmt.Sprintf("Topic %q %s", c.Topic, text),
		})
	}
}

// number reads a planned whole number; false where it is unknown, absent or unreadable,
// or outside its own limits, which [Settings.Validate] reports.
func (c *check) number(key string) (int64, bool) {
	n, err := c.After.Integer(key)
	return n, err == nil && !c.Unknown[key] && specsByKey[key].check(c.After[key]) == nil
}

func (c *check) numbers(a, b string) (x, y int64, ok bool) {
	x, okX := c.number(a)
	y, okY := c.number(b)
	return x, y, okX && okY
}

// policy reads the planned cleanup.policy.
func (c *check) policy() (Policy, bool) {
	if _, has := c.After[CleanupPolicy]; !has || c.Unknown[CleanupPolicy] {
		return Policy{}, false
	}
	policy, err := c.After.Policy()
	return policy, err == nil
}

func (c *check) tiered() bool {
	return !c.Unknown[RemoteStorageEnable] && c.After.IsTiered()
}

func (c *check) untiered() bool {
	return !c.Unknown[RemoteStorageEnable] && !c.After.IsTiered()
}

func (c *check) wasTiered() bool {
	return c.Before.IsTiered()
}

// stopped reports whether the topic is tiered and copies no more.
func (c *check) stopped() bool {
	return c.tiered() && !c.Unknown[RemoteLogCopyDisable] && c.After.IsTrue(RemoteLogCopyDisable)
}

// copies reports whether the topic is tiered and goes on copying.
func (c *check) copies() bool {
	return c.tiered() && !c.Unknown[RemoteLogCopyDisable] && !c.After.IsTrue(RemoteLogCopyDisable)
}

// value is a setting with its planned value, and where that comes from if it is not
// the topic's own.
func (c *check) value(key string) string { return c.After.Explain(key, c.Own[key]) }

// Explain is a setting with its value and what that means to people: retention.ms = 604800000 (7 d).
func (s Settings) Explain(key string, own bool) string {
	text := cmp.Or(s[key], `""`)
	if n, err := s.Integer(key); err == nil {
		text = amount(key, n)
	}
	if own {
		return key + " = " + text
	}
	if inner, ok := strings.CutSuffix(text, ")"); ok {
		return key + " = " + inner + ", the cluster's default)"
	}
	return key + " = " + text + " (the cluster's default)"
}

// offer is the sentence that offers a value for a key; empty where this cluster would
// refuse it. The bound is "", "at least " or "at most ".
func (c *check) offer(key, bound string, n int64) string {
	if !c.accepts(key, n) {
		return ""
	}
	return " Set " + key + " to " + bound + amount(key, n) + "."
}

// accepts reports whether this cluster takes a number beside the other settings.
func (c *check) accepts(key string, n int64) bool {
	least := specsByKey[key].Limits.Least
	if key == SegmentBytes {
		least = LeastSegmentBytes
	}
	if c.MSK && c.tiered() {
		least = max(least, leastOnMSK[key])
	}
	if c.Service != nil {
		if fit, ok := c.Service.Fit(key, n); !ok || fit != n {
			return false
		}
	}
	for _, d := range dimensions {
		if total, ok := c.number(d.total); key == d.local && ok && total >= 0 && n > c.mostLocal(total) {
			return false
		}
	}
	return n >= least && CheckAs(specsByKey[key].Type, key, strconv.FormatInt(n, 10)) == nil
}

// amount prints a number with what it means to people: 604800000 (7 d).
func amount(key string, n int64) string {
	text := strconv.FormatInt(n, 10)
	if readable := readable(key, n); readable != "" {
		return text + " (" + readable + ")"
	}
	return text
}

func readable(key string, n int64) string {
	switch {
	case n == followTotal && strings.HasPrefix(key, "local."):
		return "same as the total retention"
	case n == -1 && strings.Contains(key, "retention."):
		return "no limit"
	case strings.HasSuffix(key, ".ms") && n >= 1000:
		return span(n)
	case strings.HasSuffix(key, ".bytes") && n >= kib:
		return size(n)
	}
	return ""
}

// span prints a time in its two largest units, cut and not rounded.
func span(ms int64) string {
	if ms > 1000*yearMs {
		return "more than 1000 years"
	}
	parts := strings.Fields(units.ReadableMs(ms))
	return strings.Join(parts[:min(len(parts), 4)], " ")
}

// size prints bytes in a readable unit, exactly if that is short.
func size(n int64) string {
	if exact := units.FormatBytes(n); len(exact) <= len("1023 GiB") {
		return exact
	}
	return units.Readable(big.NewInt(n))
}
