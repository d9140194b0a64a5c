// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// The cases follow Topic.java, Apache Kafka 4.4.
func TestCheckName_MatchesKafka(t *testing.T) {
	t.Parallel()
	longest := strings.Repeat("x", 249)
	for _, name := range []string{"a", "123", "-x", "billing.DataStaged", "...", "__offsets", longest} {
		if err := topicconfig.CheckName(name); err != nil {
			t.Errorf("%q: %v", name, err)
		}
	}
	for name, reason := range map[string]string{
		"": "empty", ".": "directory", "..": "directory", strings.Repeat("x", 250): "250 characters",
		"bad/name": "'/'", "with blank": "' '", "größe": "'ö'", "a\n": `'\n'`, "\xff": "'\uFFFD'",
	} {
		if err := topicconfig.CheckName(name); err == nil || !strings.Contains(err.Error(), reason) {
			t.Errorf("%q: %v, want %q", name, err, reason)
		}
	}
}

func TestIsInternal(t *testing.T) {
	t.Parallel()
	if !topicconfig.IsInternal("__remote_log_metadata") || topicconfig.IsInternal("__mine") {
		t.Error("only Kafka's own topics are internal, not every name that starts with __")
	}
}

func TestNearest_SuggestsOnlyCloseMatches(t *testing.T) {
	t.Parallel()
	keys := topicconfig.KafkaDefaults().Keys()
	for key, want := range map[string]string{
		"retention.byte":               "retention.bytes",
		"rentention.ms":                "retention.ms",
		"retnetion.ms":                 "retention.ms",
		"RETENTION_MS":                 "retention.ms",
		"cleanup-policy":               "cleanup.policy",
		"min.in.sync.replicas":         "min.insync.replicas",
		"message.timestamp.before.max": "message.timestamp.before.max.ms",
		"man.compaction.lag.ms":        "", // min or max
		"retention":                    "",
		"vendor.key":                   "",
		"ms":                           "",
		"":                             "",
	} {
		if got := topicconfig.Nearest(key, keys); got != want {
			t.Errorf("%q: %q, want %q", key, got, want)
		}
	}
}

func TestVersion(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]topicconfig.Version{
		"4.1": {Major: 4, Minor: 1}, "v3.9.1": {Major: 3, Minor: 9}, " 3.10.0 ": {Major: 3, Minor: 10},
		"3.9.x": {Major: 3, Minor: 9}, "2.8.2.tiered": {Major: 2, Minor: 8}, "": {}, " ": {},
	} {
		if got, err := topicconfig.ParseVersion(text); err != nil || got != want {
			t.Errorf("%q reads %v, %v; want %v", text, got, err, want)
		}
	}
	for _, text := range []string{"4", "four.one", "4.", ".1", "4.x", "4.1.", "-4.1", "0.11", "9999999999999999999.1"} {
		if got, err := topicconfig.ParseVersion(text); err == nil {
			t.Errorf("%q reads %v", text, got)
		}
	}
	var unknown topicconfig.Version
	if unknown.Known() || unknown.AtLeast(0, 0) || unknown.Before(99, 0) || unknown.String() != "unknown" {
		t.Errorf("%+v", unknown)
	}
	v := topicconfig.Version{Major: 3, Minor: 10}
	for _, c := range []struct {
		major, minor int
		atLeast      bool
	}{{3, 9, true}, {3, 10, true}, {3, 11, false}, {4, 0, false}, {2, 99, true}} {
		if v.AtLeast(c.major, c.minor) != c.atLeast || v.Before(c.major, c.minor) == c.atLeast {
			t.Errorf("%v against %d.%d", v, c.major, c.minor)
		}
	}
}

// Topic.hasCollision, Apache Kafka 4.4.
func TestMetricName_Collisions(t *testing.T) {
	t.Parallel()
	for names, collide := range map[[2]string]bool{
		{"shop.orders", "shop_orders"}: true,
		{"a.b_c", "a_b.c"}:             true,
		{"shop.orders", "shop-orders"}: false,
		{"shop.orders", "shop.Orders"}: false,
	} {
		if got := topicconfig.MetricName(names[0]) == topicconfig.MetricName(names[1]); got != collide {
			t.Errorf("%v: %t, want %t", names, got, collide)
		}
	}
}
