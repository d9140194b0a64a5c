// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig_test

import (
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// parseChange builds a change from a string such as "tiered local.retention.ms=5 -> retention.ms=6 consent". The
// optional part before the arrow has the current overrides, and the rest the planned ones. Words without a period are
// shorthands.
func parseChange(text string) topicconfig.Change {
	c := topicconfig.Change{Topic: "orders", Overridden: map[string]bool{}, After: topicconfig.KafkaDefaults()}
	set := func(key, value string) { c.Overridden[key], c.After[key] = true, value }
	for field := range strings.FieldsSeq(text) {
		key, value, _ := strings.Cut(field, "=")
		switch key {
		case "->":
			c.LoadBefore, c.OverriddenBefore = c.Load, c.Overridden
			c.Before, c.After, c.Overridden = c.After, topicconfig.KafkaDefaults(), map[string]bool{}
		case "tiered":
			set("remote.storage.enable", "true")
		case "stopped":
			set("remote.storage.enable", "true")
			set("remote.log.copy.disable", "true")
		case "msk": // Amazon MSK's minimums for tiered topics: 48 MiB, 10 minutes, 3 days
			set("remote.storage.enable", "true")
			set("segment.bytes", "50331648")
			set("segment.ms", "600000")
			set("retention.ms", "259200000")
		case "consent":
			c.MayDeleteRemote = true
		case "disabled":
			c.OverriddenBefore[topicconfig.MSKDisablePolicy], c.Before[topicconfig.MSKDisablePolicy] = true, "Delete"
		case "rate":
			c.Load.BytesPerSecond, _ = strconv.ParseInt(value, 10, 64)
		case "replicas":
			c.Load.ReplicasPerBroker, _ = strconv.ParseInt(value, 10, 64)
		case "changed":
			c.Changed = map[string]bool{value: true}
		case "unknown":
			c.Unknown = map[string]bool{value: true}
		case "inherited":
			delete(c.Overridden, value)
		default:
			set(key, value)
		}
	}

	return c
}

const weekInOneGiB = "retention.ms=604800000 retention.bytes=1073741824 inherited=retention.bytes "

const monthOfTombstones = "delete.retention.ms=2592000000 "

// cluster builds a cluster with tiered storage from a string such as "msk 4.1" or "3.9 zk".
func cluster(text string) topicconfig.Capabilities {
	version, zooKeeper := strings.CutSuffix(text, " zk")
	version, msk := strings.CutPrefix(version, "msk")
	v, err := topicconfig.ParseVersion(version)
	if err != nil {
		panic(err)
	}

	capabilities := topicconfig.Capabilities{Version: v, ZooKeeper: zooKeeper, System: topicconfig.SupportOn}
	if msk {
		capabilities.Tiers = *platform.MSK.Tiers
	}
	return capabilities
}

// boundary tests a rule at its boundary, with one change that violates it and one that just satisfies it.
type boundary struct{ cluster, violates, satisfies string }

// ruleCases takes its values from the sources that the rules cite.
var ruleCases = []struct {
	title      string
	boundaries []boundary
}{
	{"Tiered topic cannot be compacted", []boundary{
		{"", "tiered cleanup.policy=delete,compact", "cleanup.policy=compact"},
		{"", "tiered cleanup.policy=compact inherited=cleanup.policy", "tiered"},
		{"", "tiered -> tiered cleanup.policy=compact", "tiered -> tiered"},
		{"", "tiered cleanup.policy=compact inherited=remote.storage.enable", "tiered"},
	}},
	{"Kafka 4.1 rejects an empty cleanup.policy", []boundary{
		{"4.1", "tiered cleanup.policy=", "tiered"},
		{"4.1", "cleanup.policy=", "cleanup.policy=delete"},
	}},
	{"Empty cleanup.policy keeps all records", []boundary{{"4.2", "cleanup.policy=", "cleanup.policy=delete"}}},
	{"Inherited retention.bytes still deletes records", []boundary{
		{
			"", "retention.ms=-1 retention.bytes=4194304 inherited=retention.bytes",
			"retention.ms=-1 retention.bytes=4194304",
		},
	}},
	{"Inherited retention.bytes shortens the retention", []boundary{
		// 2 GiB in seven days are 3,550.7 bytes per second.
		{"", weekInOneGiB + "rate=3551", weekInOneGiB + "rate=3550"},
		{"", weekInOneGiB + "rate=9999", weekInOneGiB + "rate=9999 inherited=retention.ms"},
		{"", weekInOneGiB + "rate=9999", weekInOneGiB + "rate=9999 unknown=partitions"},
		{"", weekInOneGiB + "rate=9999", weekInOneGiB + "rate=9999 unknown=retention.bytes"},
		{"", weekInOneGiB + "rate=9999", weekInOneGiB + "rate=9999 cleanup.policy=compact,delete"},
		{
			"", weekInOneGiB + "rate=9998 -> " + weekInOneGiB + "rate=9999",
			weekInOneGiB + "rate=9999 -> " + weekInOneGiB + "rate=9998",
		},
	}},
	{"Tiered topic has an empty cleanup.policy", []boundary{
		{"4.2", "tiered cleanup.policy=", "cleanup.policy="},
		{"4.0", "tiered cleanup.policy=", "tiered"},
	}},
	{"Tiered storage setting requires a newer Kafka version", []boundary{
		{"3.8", "remote.log.copy.disable=false", "tiered"},
		{"3.9 zk", "remote.log.copy.disable=false", "tiered"},
		{"3.8", "tiered remote.log.delete.on.disable=true", "tiered -> remote.log.delete.on.disable=true"},
		{"4.3", "tiered remote.copy.lag.ms=0", "stopped"},
	}},
	{"segment.bytes is too small", []boundary{
		{"4.1", "segment.bytes=1048575", "segment.bytes=1048576"},
		{"4.0", "segment.bytes=1048575", "segment.bytes=1048576"},
		{"3.9", "segment.bytes=1048575", "segment.bytes=1048576"},
	}},
	{"segment.index.bytes is too small", []boundary{{"", "segment.index.bytes=11", "segment.index.bytes=12"}}},

	{"segment.bytes is too small for Amazon MSK", []boundary{{"msk", "msk segment.bytes=50331647", "msk"}}},
	{"segment.ms is too short for Amazon MSK", []boundary{{"msk", "msk segment.ms=599999", "msk"}}},
	{"retention.ms is too short for Amazon MSK", []boundary{
		{"msk", "msk retention.ms=259199999", "msk"},
		{"msk", "msk retention.ms=0", "msk retention.ms=-1"},
	}},
	{
		"Tiered topic requires an explicit retention.ms on Amazon MSK",
		[]boundary{{"msk", "msk inherited=retention.ms", "msk"}},
	},
	{"cleanup.policy of a tiered topic cannot change on Amazon MSK", []boundary{
		{"msk", "msk -> msk cleanup.policy=", "msk -> msk cleanup.policy=delete,delete"},
	}},
	{"Tiered storage cannot be re-enabled on Amazon MSK", []boundary{
		{"msk", "flush.ms=5 -> msk disabled", "flush.ms=5 -> msk"},
	}},

	{"Local retention exceeds the total retention", []boundary{
		{"", "tiered local.retention.ms=864000000 inherited=retention.ms", "tiered local.retention.ms=604800000"},
		{"", "tiered local.retention.ms=-1", "tiered local.retention.ms=-1 retention.ms=-1"},
		{"", "tiered local.retention.bytes=1 retention.bytes=0", "tiered local.retention.bytes=1 retention.bytes=-7"},
		{"", "tiered local.retention.ms=2 retention.ms=1", "local.retention.ms=2 retention.ms=1"},
		{"", "tiered local.retention.ms=86400000 retention.ms=3600000 changed=retention.ms", "tiered"},
	}},
	{"Local retention must be less than the total retention", []boundary{
		{"msk", "msk local.retention.ms=259200000", "msk local.retention.ms=259199999"},
		{"msk", "msk local.retention.bytes=0 retention.bytes=0", "msk retention.bytes=0"},
	}},
	{"Local retention must equal the total retention when copying is disabled", []boundary{
		{"", "stopped local.retention.ms=86400000", "stopped local.retention.ms=604800000"},
		{"", "stopped local.retention.bytes=-1 retention.bytes=-5", "stopped local.retention.bytes=-1"},
	}},
	{"Remote copy lag exceeds the local retention", []boundary{
		{
			"4.4", "tiered local.retention.ms=10 remote.copy.lag.ms=11",
			"tiered local.retention.ms=10 remote.copy.lag.ms=10",
		},
		{"", "tiered remote.copy.lag.ms=604800001", "tiered remote.copy.lag.ms=604800000"},
		{
			"", "tiered local.retention.ms=9 remote.copy.lag.ms=8 retention.ms=7",
			"tiered retention.ms=8 remote.copy.lag.ms=8",
		},
		{"", "tiered local.retention.bytes=0 remote.copy.lag.bytes=1", "tiered remote.copy.lag.bytes=1"},
	}},

	// Kafka supports disabling from 3.9 (KIP-950). Amazon MSK also does in earlier versions.
	{"Disabling tiered storage deletes remote data", []boundary{
		{"", "tiered local.retention.ms=86400000 -> flush.ms=5", "tiered -> tiered"},
		{"4.1", "tiered -> remote.log.delete.on.disable=false", "flush.ms=5 -> flush.ms=6"},
		{"msk 3.6", "tiered -> flush.ms=5", "tiered -> flush.ms=5 consent"},
	}},
	{"Kafka version does not support disabling tiered storage", []boundary{
		{"3.8", "tiered -> remote.log.delete.on.disable=true consent", "tiered -> tiered"},
		{"3.9 zk", "tiered -> flush.ms=5", "tiered -> tiered"},
	}},
	{"Disabling tiered storage cannot be safely undone", []boundary{
		{"", "tiered -> consent", "tiered -> tiered consent"},
		{"3.9", "tiered -> consent", "stopped -> consent"},
		{"4.4", "tiered -> remote.log.copy.disable=true consent", "flush.ms=5 -> consent"},
	}},
	{"Tiered storage frees no local disk", []boundary{
		{"", "tiered", "stopped"},
		{"", "tiered", "tiered local.retention.ms=-2"},
		{"", "tiered retention.bytes=5", "tiered local.retention.bytes=1"},
		{"", "flush.ms=5 -> tiered", "remote.log.delete.on.disable=true -> tiered"},
	}},
	{"Local retention ends before the next check", []boundary{
		{"3.7", "tiered local.retention.ms=299999", "tiered local.retention.ms=300000"},
		{"", "tiered local.retention.bytes=0", "tiered local.retention.bytes=1"},
	}},
	{"Remote data is never deleted", []boundary{
		{"", "tiered retention.ms=-1 inherited=retention.ms", "tiered retention.ms=-1"},
	}},

	{"Records outlive retention.ms", []boundary{
		{"", "tiered retention.ms=86400000", "tiered local.retention.ms=86400000"},
		{"", "retention.ms=302399999", "retention.ms=302400000"},
		{"", "retention.ms=60000", "retention.ms=60000 cleanup.policy=compact"},
		{"", "retention.ms=60000 segment.ms=3600001", "retention.ms=60000 segment.ms=3600000"},
		{"", "stopped retention.ms=60000", "stopped retention.ms=59999"},
		{"", "retention.ms=86400000 rate=5000", "retention.ms=86400000 rate=10000"},
		{"", "retention.ms=90000 -> retention.ms=80000", "retention.ms=80000 -> retention.ms=90000"},
		{"", "-> retention.ms=90000", "retention.ms=90000 -> retention.ms=90000 cleanup.policy=delete"},
	}},
	{"Retention has no effect on a compacted topic", []boundary{
		{"", "cleanup.policy=compact retention.ms=5", "cleanup.policy=compact retention.ms=-1"},
		{"", "cleanup.policy=compact retention.bytes=5", "cleanup.policy=compact,delete retention.bytes=5"},
		{"", "cleanup.policy=compact -> cleanup.policy=compact retention.ms=999999999", "cleanup.policy=compact"},
	}},
	{"delete.retention.ms has no effect without compaction", []boundary{
		{"", monthOfTombstones, monthOfTombstones + "cleanup.policy=compact"},
		{"", monthOfTombstones, monthOfTombstones + "cleanup.policy=compact,delete"},
		{"", monthOfTombstones, monthOfTombstones + "retention.ms=604800000"},
		{"", monthOfTombstones, monthOfTombstones + "retention.bytes=-1"},
		{"", monthOfTombstones, monthOfTombstones + "inherited=delete.retention.ms"},
		{"", monthOfTombstones, monthOfTombstones + "unknown=delete.retention.ms"},
		{"", monthOfTombstones, monthOfTombstones + "unknown=retention.ms"},
		{"", monthOfTombstones, monthOfTombstones + "unknown=retention.bytes"},
		{"", monthOfTombstones, monthOfTombstones + "unknown=cleanup.policy"},
		{"", "delete.retention.ms=3600000", "delete.retention.ms=86400000"},
		{"", "-> " + monthOfTombstones, monthOfTombstones + "-> " + monthOfTombstones + "flush.ms=5"},
	}},
	{"Setting has no effect without tiered storage", []boundary{
		{"", "local.retention.ms=3600000", "tiered local.retention.ms=3600000"},
		{"", "local.retention.bytes=5", "local.retention.bytes=-2 remote.storage.enable=false"},
		{"", "remote.log.copy.disable=true", "remote.log.copy.disable=true unknown=remote.storage.enable"},
		{"", "-> local.retention.ms=3600000", "local.retention.ms=3600000 -> local.retention.ms=3600000 flush.ms=5"},
		{"", "local.retention.ms=3600000", "tiered local.retention.ms=3600000 -> local.retention.ms=3600000 consent"},
	}},
	{"Topic can have too many segments", []boundary{
		{"", "replicas=50 segment.ms=1000 retention.ms=2592000000", "replicas=50 segment.ms=3600000"},
		{
			"", "replicas=1 segment.bytes=1048576 retention.bytes=53687091200",
			"replicas=50 retention.bytes=9000000000000",
		},
		{"", "replicas=9 segment.ms=60000", "replicas=9 segment.ms=60000 tiered local.retention.ms=86400000"},
		{ // a safety cap of 750 GiB, and a cluster whose default is 128 MiB
			"", "replicas=10 segment.bytes=134217728 retention.bytes=805306368000",
			"replicas=10 segment.bytes=134217728 retention.bytes=805306368000 inherited=segment.bytes",
		},
	}},
	{"Retention appears to be in seconds", []boundary{
		{"", "retention.ms=604800", "retention.ms=604801"},
		{"", "retention.ms=2592000", "retention.ms=3628800"},
	}},
	{"Retention appears to be in another unit", []boundary{
		{"", "retention.ms=7", "retention.ms=0"},
		{"", "retention.ms=30", "retention.ms=30000"},
		{"", "retention.ms=168", "cleanup.policy=compact retention.ms=168"},
		{"", "retention.ms=3600", "retention.ms=60001"},
		{"", "retention.bytes=10", "retention.bytes=0"},
		{"", "retention.bytes=65535", "retention.bytes=65536"},
		{"", "tiered local.retention.bytes=10", "tiered local.retention.bytes=1073741824"},
	}},
	{"Local retention still applies on Amazon MSK", []boundary{
		{
			"msk 3.8", "msk local.retention.ms=86400000 -> local.retention.ms=86400000 consent",
			"msk -> flush.ms=5 consent",
		},
		{"msk 3.8", "msk -> local.retention.bytes=5 consent", "msk -> local.retention.ms=604800000 consent"},
	}},
	{"max.message.bytes exceeds the segment size", []boundary{
		{"", "segment.bytes=1048576 max.message.bytes=1048589", "segment.bytes=1048576"},
	}},
	// A 1 MiB index has 87381 entries. The 87380 usable ones cover 4097 bytes each, or 357995860 in total.
	{"Full index rolls segments early", []boundary{
		{
			"", "segment.index.bytes=1048576 segment.bytes=715991721",
			"segment.index.bytes=1048576 segment.bytes=715991720",
		},
	}},
}

func TestMessages_RuleBoundaries(t *testing.T) {
	t.Parallel()
	var messages []problem.Problem
	shown := map[string]bool{}
	for _, rule := range ruleCases {
		for _, tt := range rule.boundaries {
			titled := func(p problem.Problem) bool { return p.Title == rule.title }
			if problems := cluster(tt.cluster).Check(parseChange(tt.satisfies)); slices.ContainsFunc(problems, titled) {
				t.Errorf("%s on %q with %q: %+v", rule.title, tt.cluster, tt.satisfies, problems)
			}
			problems := cluster(tt.cluster).Check(parseChange(tt.violates))
			if i := slices.IndexFunc(problems, titled); i >= 0 {
				appendDistinct(&messages, shown, problems[i])
			} else {
				t.Errorf("%s on %q with %q: not reported in %+v", rule.title, tt.cluster, tt.violates, problems)
			}
		}
	}

	for _, system := range []topicconfig.Support{topicconfig.SupportOff, topicconfig.SupportUnknown} {
		capabilities := topicconfig.Capabilities{System: system}
		appendDistinct(&messages, shown, capabilities.Check(parseChange("tiered"))[0])
		if problems := capabilities.Check(parseChange("flush.ms=5")); len(problems) != 0 {
			t.Errorf("an untiered topic must not require tiered storage: %+v", problems)
		}
	}

	kafkatest.Messages(t, "Topic settings and tiered storage", messages)
}

var values = regexp.MustCompile(` \([^()]*\)|\.(ms|bytes)|longer|larger|[-0-9]+( (d|h|min|s|ms|[KMG]iB))*`)

// appendDistinct appends a problem unless it differs from an earlier one only in its values.
func appendDistinct(messages *[]problem.Problem, shown map[string]bool, p problem.Problem) {
	if text := fmt.Sprint(p.Severity, p.Title, values.ReplaceAllString(p.Detail, "")); !shown[text] {
		shown[text] = true
		*messages = append(*messages, p)
	}
}

// Rules are skipped if they need an unknown value or involve no changed setting. Problems point at the changed setting.
func TestCheck_UnknownAndUnchangedValues(t *testing.T) {
	t.Parallel()
	const broken = "tiered cleanup.policy=compact local.retention.ms=5 retention.ms=4 " +
		"local.retention.bytes=5 retention.bytes=4 "
	for more, want := range map[string]string{
		"":                              "cleanup.policy local.retention.ms local.retention.bytes",
		"unknown=retention.ms":          "cleanup.policy local.retention.bytes",
		"unknown=remote.storage.enable": "",
		"changed=flush.ms":              "",
		"changed=retention.ms":          "retention.ms",
		"changed=local.retention.ms":    "local.retention.ms",
		"changed=remote.storage.enable": "remote.storage.enable remote.storage.enable remote.storage.enable",
	} {
		var at []string
		for _, p := range cluster("4.4").Check(parseChange(broken + more)) {
			at = append(at, p.At) // errors suppress advice
		}
		if got := strings.Join(at, " "); got != want {
			t.Errorf("%s: at %q, want %q", more, got, want)
		}
	}

	absent := topicconfig.Change{
		After: topicconfig.Settings{"remote.storage.enable": "true", "retention.ms": "x"},
	}
	if got := cluster("4.4").Check(absent); len(got) != 0 {
		t.Errorf("absent and unreadable values: %+v", got)
	}
}

func TestCheck_OneWarningNamesBothIgnoredRetentions(t *testing.T) {
	t.Parallel()
	got := cluster("").Check(parseChange("cleanup.policy=compact retention.ms=86400000 retention.bytes=1073741824"))
	if len(got) != 1 || !strings.Contains(got[0].Detail, "Remove retention.ms and retention.bytes,") {
		t.Errorf("%+v", got)
	}
}

func TestCheck_NoSegmentAdviceIfServiceFixesSegments(t *testing.T) {
	t.Parallel()
	service := topicconfig.Capabilities{Service: platform.ApsaraMQ.Topics}
	if got := service.Check(parseChange("retention.ms=86400000 rate=1000")); len(got) != 0 {
		t.Errorf("%+v", got)
	}
}

// tieredSettings has tiered storage settings as numbers, so that the oracle needs no parser.
type tieredSettings struct {
	tiered, stopped                          bool
	totalMs, localMs, totalBytes, localBytes int64
}

// draw favors values that are close to each other.
func draw(t *rapid.T) tieredSettings {
	near := []int64{0, 1, 2, 999, 1000, 1001, 259199999, 259200000, 604800000, math.MaxInt64}
	total := rapid.SampledFrom(append([]int64{-1, -1, -1}, near...))
	local := rapid.SampledFrom(append([]int64{-2, -2, -1}, near...))
	return tieredSettings{
		rapid.Bool().Draw(t, "tiered"), rapid.Bool().Draw(t, "stopped"),
		total.Draw(t, "retention.ms"), local.Draw(t, "local.retention.ms"),
		total.Draw(t, "retention.bytes"), local.Draw(t, "local.retention.bytes"),
	}
}

func (d tieredSettings) String() string {
	return fmt.Sprintf("remote.storage.enable=%v remote.log.copy.disable=%v "+
		"retention.ms=%d local.retention.ms=%d retention.bytes=%d local.retention.bytes=%d",
		d.tiered, d.stopped, d.totalMs, d.localMs, d.totalBytes, d.localBytes)
}

// kafkaAccepts is an independent oracle for the validation in LogConfig.java (Apache Kafka 4.4), except the copy lag.
func (d tieredSettings) kafkaAccepts() bool {
	if !d.tiered {
		return true
	}

	for _, pair := range [][2]int64{{d.localBytes, d.totalBytes}, {d.localMs, d.totalMs}} {
		local, total := pair[0], pair[1]
		if total > -1 && local != -2 && (local == -1 || local > total) {
			return false
		}
		if d.stopped && local != -2 && local != total {
			return false
		}
	}

	return true
}

func TestCheck_LocalRetentionMatchesKafka(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		d := draw(t)
		problems := cluster(rapid.SampledFrom([]string{"", "3.9", "4.1", "4.4"}).Draw(t,
			"on")).Check(parseChange(d.String()))
		if rejected := len(problems) > 0 && problems[0].Severity == problem.Error; rejected == d.kafkaAccepts() {
			t.Fatalf("%s: rejected %v", d, rejected)
		}
	})
}

var (
	suggestion    = regexp.MustCompile(`[Ss]et ([a-z.]+) to (?:at least |at most )?(-?[a-z0-9]+)`)
	secondSetting = regexp.MustCompile(`, and ([a-z.]+) to -2\.`)
)

// boundaryValues has values on both sides of each rule's boundary.
var boundaryValues = map[string]string{
	"retention.ms":                   "-1 0 1 999 1000 259199999 259200000 604800000 9223372036854775807",
	"local.retention.ms":             "-2 -1 0 1 999 1000 299999 300000 259200000 604800000 9223372036854775807",
	"retention.bytes":                "-1 0 1 1000 1048576 1073741824 9223372036854775807",
	"local.retention.bytes":          "-2 -1 0 1 1000 1001 1048576 1073741824 9223372036854775807",
	"segment.bytes":                  "14 1048575 1048576 50331648 2147483647",
	"segment.index.bytes":            "4 11 12 24 1048576 10485760",
	"index.interval.bytes":           "0 4096 2147483647",
	"segment.ms":                     "1 599999 600000 604800000",
	"cleanup.policy":                 "delete compact compact,delete",
	"message.timestamp.after.max.ms": "3600000 9223372036854775807",
	"remote.copy.lag.ms":             "-1 0 1 999 1000",
	"remote.copy.lag.bytes":          "-1 0 1 999 1000",
	"rate":                           "1 1000 1048576 9223372036854775807",
}

// If copying is disabled, Kafka rejects a local retention that differs from the total.
func TestCheck_SuggestedRetentionKeepsLocalRetentionValid(t *testing.T) {
	t.Parallel()
	for change, want := range map[string]string{
		"msk stopped retention.ms=86400000 local.retention.ms=86400000": "(3 days), and local.retention.ms to -2.",
		"msk stopped retention.ms=86400000":                             "(3 days).",
		"msk retention.ms=86400000 local.retention.ms=3600000":          "(3 days).",
	} {
		problems := cluster("msk").Check(parseChange(change))
		want = "Set retention.ms to at least 259200000 " + want
		if len(problems) == 0 || !strings.HasSuffix(problems[0].Detail, want) {
			t.Errorf("%s: %+v, want %q", change, problems, want)
		}
	}
}

// A suggested value must fix its problem without causing a new error.
func TestCheck_SuggestedValuesAreValid(t *testing.T) {
	t.Parallel()
	eventStreams, express := platform.EventStreams.Topics, platform.MSKExpress.Topics
	rapid.Check(t, func(t *rapid.T) {
		pick := func(name string, values ...string) string { return rapid.SampledFrom(values).Draw(t, name) }
		change := pick("before", "", "tiered ->", "flush.ms=5 ->") + " consent " +
			pick("after", "", "tiered", "msk", "stopped")
		for _, key := range slices.Sorted(maps.Keys(boundaryValues)) {
			if pick("set "+key, "no", "no", "yes") == "yes" {
				change += " " + key + "=" + pick(key, strings.Fields(boundaryValues[key])...)
			}
		}

		capabilities := cluster(pick("on", "", "3.6", "3.9", "4.0", "4.1", "4.4", "msk", "msk 3.6", "msk 4.4"))
		service := rapid.SampledFrom([]*topicconfig.Rules{nil, nil, eventStreams, express}).Draw(t, "service")
		if capabilities.Tiers.Vendor == "" && service != nil {
			capabilities.Service = service
			change += " remote.storage.enable=false" // these services have no tiered storage settings
		}

		problems := capabilities.Check(parseChange(change))
		for _, p := range problems {
			suggested := suggestion.FindStringSubmatch(p.Detail)
			if suggested == nil { // the fix has no value, or leaves it to the user
				continue
			}

			key, value := suggested[1], suggested[2]
			followed := change + " " + key + "=" + value
			if second := secondSetting.FindStringSubmatch(p.Detail); second != nil {
				followed += " " + second[1] + "=-2"
			}

			for _, q := range capabilities.Check(parseChange(followed)) {
				same := func(old problem.Problem) bool { return old.Title == q.Title && old.At == q.At }
				if same(p) || q.Severity == problem.Error && !slices.ContainsFunc(problems, same) {
					t.Fatalf("%s\n%+v\nwith the suggested value: %+v", change, p, q)
				}
			}

			if capabilities.Service != nil &&
				(!capabilities.Service.Allows(key) || capabilities.Service.Check(key, value) != nil) {
				t.Fatalf("%+v: the service rejects the suggested value", p)
			}
		}
	})
}
