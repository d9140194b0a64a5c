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
