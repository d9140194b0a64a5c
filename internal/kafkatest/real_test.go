// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package kafkatest

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kerr"
	"go.uber.org/goleak"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(M{M: m}) }

// fresh returns the shared cluster with these options, without topics, and a client.
func fresh(t *testing.T, opts RealOptions) (*Real, *RealClient) {
	t.Helper()
	real := SharedReal(t, opts)
	real.Reset(t)
	return real, real.Client(t)
}

// pairs parses space-separated key=value settings.
func pairs(text string) map[string]string {
	settings := map[string]string{}
	for word := range strings.FieldsSeq(text) {
		key, value, _ := strings.Cut(word, "=")
		settings[key] = value
	}
	return settings
}

// The policy is the reference for the provider's results. The expected numbers are calculated from the rule and
// defaults of IBM Event Streams: 1 GiB + 512 MiB + 2 × 10 MiB × 3 segments per partition.
func TestRealPolicy(t *testing.T) {
	testenv.SkipShort(t)
	const partition, small = 1673527296, 512<<20 + 20<<20
	real, client := fresh(t, RealOptions{Nodes: 3, Policy: "event_streams", EventStreamsDefaults: true})
	for _, step := range []struct {
		what, topic string
		partitions  int64 // 0 alters an existing topic
		settings    string
		limit       int64
		rejection   string
	}{
		{"one byte too much", "a", 3, "", 3*partition - 1, "the total would be 5020581888 bytes, limit 5020581887"},
		{"exactly the limit", "a", 3, "", 3 * partition, ""},
		{"nothing left", "b", 1, "retention.bytes=0", 3 * partition, "the total would be"},
		{"a second topic", "b", 1, "retention.bytes=0", 1 << 50, ""},
		{"no size limit", "c", 1, "retention.bytes=-1", 1 << 50, "would have no bound"},
		{"size limit removed", "b", 0, "retention.bytes=-1", 1 << 50, "would have no bound"},
		{"compacted, which counts retention.bytes alone", "c", 1, "cleanup.policy=compact", 1 << 50, ""},
		{"growth over the limit", "b", 0, "retention.bytes=1", 100, "the total would be"},
		{"an unrelated change over the limit", "b", 0, "retention.ms=1000", 100, ""},
		{"a shrink over the limit", "a", 0, "retention.bytes=0", 100, ""},
	} {
		real.SetCapacity(t, (step.limit*10+8)/9)
		err := client.Alter(t.Context(), step.topic, RealChange{Set: pairs(step.settings)})
		if step.partitions > 0 {
			topic := RealTopic{Name: step.topic, Partitions: step.partitions, Settings: pairs(step.settings)}
			err = client.Create(t.Context(), topic)
		}
		if (err != nil) != (step.rejection != "") || err != nil && !strings.Contains(err.Error(), step.rejection) {
			t.Errorf("%s: %v", step.what, err)
		}
	}

	got := map[string]string{}
	for name, topic := range real.PolicyReserved(t).Topics {
		got[name] = topic.Bytes.String()
	}

	want := map[string]string{"a": fmt.Sprint(3 * small), "b": fmt.Sprint(small), "c": fmt.Sprint(1 << 30)}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// The plan-time rules are based on the tiered storage changes that brokers accept.
func TestRealTieredChanges(t *testing.T) {
	testenv.SkipShort(t)
	const on, off, readOnly, consent = "remote.storage.enable=true ", "remote.storage.enable=false ",
		"remote.log.copy.disable=true ", "remote.log.delete.on.disable=true"
	_, client := fresh(t, RealOptions{Tiered: true})
	for i, tt := range []struct {
		before, change string
		taken          bool
	}{
		{on + "local.retention.ms=1000", "retention.ms=500", false},
		{on + "local.retention.ms=1000", "retention.ms=500 local.retention.ms=500", true},
		{on, "cleanup.policy=compact", false},
		{"cleanup.policy=compact", on, false},
		{"cleanup.policy=compact", on + "cleanup.policy=delete", true},
		{"retention.ms=1000 local.retention.ms=2000", on, false},
		{"retention.ms=1000 local.retention.ms=2000", on + "local.retention.ms=500", true},
		{on, off, false},
		{on, off + consent, true},
		{on + "local.retention.ms=1000", readOnly, false},
		{on + "local.retention.ms=1000", readOnly + "local.retention.ms=-2", true},
	} {
		topic := RealTopic{Name: fmt.Sprint("topic-", i), Partitions: 1, Settings: pairs(tt.before)}
		if err := client.Create(t.Context(), topic); err != nil {
			t.Fatal(err)
		}

		err := client.Alter(t.Context(), topic.Name, RealChange{Set: pairs(tt.change)})
		if (err == nil) != tt.taken || err != nil && !errors.Is(err, kerr.InvalidConfig) {
			t.Errorf("%q, then %q: %v", tt.before, tt.change, err)
		}
	}
}

// removedIn44 are settings that topicconfig knows from older brokers.
var removedIn44 = []string{"message.downconversion.enable", "message.format.version"}

// Package topicconfig must have the same settings and defaults as the broker.
func TestRealSettings_Defaults(t *testing.T) {
	testenv.SkipShort(t)
	real, client := fresh(t, RealOptions{})
	if err := client.Create(t.Context(), RealTopic{Name: "t"}); err != nil {
		t.Fatal(err)
	}

	real.Settle(t)
	broker, err := client.Settings(t.Context(), "t")
	if err != nil {
		t.Fatal(err)
	}

	got := topicconfig.Settings{}
	for key, setting := range broker {
		got[key] = setting.Value
	}

	want := topicconfig.KafkaDefaults()
	maps.DeleteFunc(want, func(key, _ string) bool { return slices.Contains(removedIn44, key) })
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("settings (-topicconfig +broker):\n%s", diff)
	}
}

// Offline validation rejects a value if and only if the broker does.
func TestRealSettings_Limits(t *testing.T) {
	testenv.SkipShort(t)
	_, client := fresh(t, RealOptions{})
	for _, spec := range topicconfig.Specs() {
		if slices.Contains(removedIn44, spec.Key) || spec.Key == topicconfig.RemoteStorageEnable {
			continue // the latter depends on the broker's configuration
		}

		limits := spec.Limits
		var values []string
		switch spec.Type {
		case topicconfig.Int, topicconfig.Long:
			values = []string{"-3", "-2", "-1", "0", "1", "2147483647", "2147483648", "9223372036854775808"}
			values = append(values, "abc", "1.0", " 5 ", "", fmt.Sprint(limits.Min-1), fmt.Sprint(limits.Min))
		case topicconfig.Double:
			values = []string{"-0.01", "0", ".5", "5e-1", "1", "1.01", "half", ""}
		case topicconfig.Bool:
			values = []string{"true", "False", " TRUE ", "yes", "0", ""}
		case topicconfig.List, topicconfig.String:
			values = []string{"none", "0:1", "0:1, 1:2", "0", "*", "*,0:1"}
			for _, word := range limits.OneOf {
				values = append(values, word, strings.ToUpper(word), " "+word+" ")
				values = append(values, word+",", word+";"+word, word+","+word)
			}
		}

		for _, value := range values {
			// Kafka 4 raised the minimum of these two settings; older clusters accept lower values.
			if n := len(value); spec.Key == "segment.bytes" && n < 7 || spec.Key == "flush.messages" && value == "0" {
				continue
			}

			offline := topicconfig.Settings{spec.Key: value}.Validate()
			topic := RealTopic{Name: "t", Settings: map[string]string{spec.Key: value}}
			broker := client.ValidateCreate(t.Context(), topic)
			if (len(offline) > 0) != (broker != nil) {
				t.Errorf("%s = %q: offline %v, the broker: %v", spec.Key, value, offline, broker)
			}
		}
	}
}

// Offline validation rejects a name if and only if the broker does.
func TestRealNames(t *testing.T) {
	testenv.SkipShort(t)
	_, client := fresh(t, RealOptions{})
	for _, name := range []string{
		"", ".", "..", "...", "bad/name", "two words", "größe", strings.Repeat("x", 249), strings.Repeat("x", 250),
		"A", "-x", "stock_levels.v1",
	} {
		offline := topicconfig.CheckName(name) != nil
		if broker := client.ValidateCreate(t.Context(), RealTopic{Name: name}); offline != (broker != nil) {
			t.Errorf("%q: rejected offline: %v, the broker: %v", name, offline, broker)
		}
	}
}
