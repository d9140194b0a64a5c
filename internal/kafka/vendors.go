// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

var mskServerlessHost = regexp.MustCompile(`(?i)\.kafka-serverless\.[a-z0-9-]+\.amazonaws\.com\b`)

// IsMSKServerless reports whether the bootstrap servers belong to an Amazon MSK Serverless cluster.
func (c Config) IsMSKServerless() bool {
	return slices.ContainsFunc(c.Servers, mskServerlessHost.MatchString)
}

// markServiceManaged marks segment.bytes as read-only on MSK Serverless, which sets it on topics and does not let users
// change it (Mongey/terraform-provider-kafka, pull request 572). Every plan would otherwise try to remove it.
func (c Config) markServiceManaged(entries map[string]Entry) {
	if entry := entries[topicconfig.SegmentBytes]; entry.Override && c.IsMSKServerless() {
		entry.ReadOnly = true
		entries[topicconfig.SegmentBytes] = entry
	}
}

// HidesOverride reports whether an entry that looks inherited may be an override with the given value. Redpanda reports
// some of its own settings as inherited whenever they equal the default (hide_default_override in its DescribeConfigs
// handler).
func (e Entry) HidesOverride(key, value string) bool {
	return strings.HasPrefix(key, "redpanda.") && e.HasValue && strings.EqualFold(value, e.Value)
}

// OmitsSetting reports whether there are topics and none of them lists the setting. Redpanda accepts and discards many
// of Kafka's settings (allowlist_topic_noop_confs in kafka/server/handlers/topics/types.h).
func (s *Snapshot) OmitsSetting(key string) bool {
	for _, topic := range s.Topics {
		if _, listed := topic.Entries[key]; listed {
			return false
		}
	}

	return len(s.Topics) > 0
}
