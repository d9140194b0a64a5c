// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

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
