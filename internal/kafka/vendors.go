// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"errors"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
)

// markServiceManaged marks the settings that the service puts on topics as read-only.
func (o Options) markServiceManaged(entries map[string]Entry) {
	for _, key := range o.ServiceSettings {
		if entry := entries[key]; entry.Override {
			entry.ReadOnly = true
			entries[key] = entry
		}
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

// isCreatingOthers reports whether ApsaraMQ for Kafka has rejected a topic because it creates only one at a time. Only
// the text tells (Alibaba Cloud, "Automatically create topics").
func isCreatingOthers(err error) bool {
	return errors.Is(err, kerr.InvalidTopicException) && strings.Contains(err.Error(), "other topics are being created")
}
