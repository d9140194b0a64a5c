// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

var (
	suggestedPartitions = regexp.MustCompile(`set partitions = (\d+)`)
	suggestedBytes      = regexp.MustCompile(`"retention.bytes" = "(\d+)"`)
)

// suggested returns the number that a pattern finds in a message.
func suggested(t *testing.T, pattern *regexp.Regexp, message string) int64 {
	t.Helper()
	match := pattern.FindStringSubmatch(message)
	if match == nil {
		t.Fatalf("nothing matches %v:\n%s", pattern, message)
	}

	n, _ := strconv.ParseInt(match[1], 10, 64)
	return n
}

// Six partitions of 1 GiB get 10 KiB/s, and would keep a month. Four of them last 4 × 1,048,576 KiB ÷ 10 KiB/s, which
// is 116.5 hours.
func TestRemedy_EachAlternativeHasItsDuration(t *testing.T) {
	t.Parallel()
	const rate = 10 << 10
	planned := topic(6, 1, 30*day, gib, "segment.bytes=536870912")
	lasts := func(bytes int64) string {
		hours := bytes / rate / 3600
		return strings.TrimSuffix(fmt.Sprintf("%d days %d hours", hours/24, hours%24), " 0 hours")
	}

	on := func(p platform.Platform) *fixture {
		return newFixture(3, 1000*gib).edit(func(f *fixture) { f.Platform = p })
	}
	written := func(p platform.Platform) *fixture {
		return on(p).aged("t", topic(2, 1, 30*day, 64*mib, "segment.bytes=536870912"), rate*86_400/2, 2*hour+day)
	}

	for name, test := range map[string]struct {
		cluster  *fixture
		declared int64
	}{
		"Kafka":           {on(platform.Kafka), rate},
		"MSK":             {on(platform.MSK), rate},
		"MSK Express":     {on(platform.MSKExpress), rate},
		"MSK Serverless":  {on(platform.MSKServerless), rate},
		"Event Streams":   {on(platform.EventStreams), rate},
		"Confluent Cloud": {on(platform.ConfluentCloud), rate},

		"Kafka, measured": {written(platform.Kafka), 0},
		"MSK, measured":   {written(platform.MSK), 0},

		"Kafka, without a rate":         {on(platform.Kafka), 0},
		"Event Streams, without a rate": {on(platform.EventStreams), 0},
	} {
		t.Run(name, func(t *testing.T) {
			budget := storagelimit.Settings{CapacityBytes: 7 * gib, LimitPercent: 100, Enforcement: storagelimit.Error}
			_, problems := test.cluster.plan(budget, change("t", planned, test.declared))
			_, message := verdict(problems)

			_, isMeasured := test.cluster.Topics["t"]
			hasRate := test.declared > 0 || isMeasured
			for words, duration := range map[string]string{
				"delete records after ": lasts(suggested(t, suggestedPartitions, message)*gib) + ".",
				"rate fills in ":        lasts(6*suggested(t, suggestedBytes, message)) + ")",
			} {
				if strings.Contains(message, words) != hasRate || strings.Contains(message, words+duration) != hasRate {
					t.Errorf("want %q only with a rate:\n%s", words+duration, message)
				}
			}
		})
	}
}

// Each partition needs a segment of 1 GiB, and cloud storage needs two partitions.
func TestRemedy_SuggestsNoSinglePartitionOnCloudStorage(t *testing.T) {
	t.Parallel()
	for room, want := range map[int64]string{2500 * mib: "set partitions = 2.", 1500 * mib: "The plan must shrink"} {
		apsara := newFixture(1, 1000*gib).edit(func(f *fixture) { f.Platform = platform.ApsaraMQ })
		budget := measured
		budget.CapacityBytes, budget.LimitPercent = room, 100

		_, problems := apsara.plan(budget, change("t", topic(6, 1, 3*day, unlimited, "segment.bytes=1073741824"), 1024))
		if _, message := verdict(problems); !strings.Contains(message, want) {
			t.Errorf("want %q:\n%s", want, message)
		}
	}
}
