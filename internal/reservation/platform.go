// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package reservation

import (
	"fmt"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// Platform is the service or distribution that runs a cluster. It determines whether replicas count, the default
// storage limit, and the fallback topic defaults.
type Platform string

// The supported platforms.
const (
	// Kafka is self-managed Apache Kafka. Its capacity is raw disk space, so every replica counts.
	Kafka Platform = "kafka"
	// EventStreams is IBM Event Streams. It sells usable storage with a fixed replication factor of 3, so each
	// partition counts once.
	EventStreams Platform = "event_streams"
	// MSK is Amazon MSK with Standard brokers. Every replica counts, and tiered storage has additional rules.
	MSK Platform = "msk"
	// MSKExpress is Amazon MSK with Express brokers. The replication factor is 3 and every replica counts. The service
	// manages storage tiers itself.
	MSKExpress Platform = "msk_express"
	// ApsaraMQ is ApsaraMQ for Kafka, which uses time-based retention and segments of 1 GiB.
	ApsaraMQ Platform = "apsaramq"
)

// Platforms returns every platform, the default first.
func Platforms() []Platform {
	return []Platform{Kafka, EventStreams, MSK, MSKExpress, ApsaraMQ}
}

// ParsePlatform returns the platform with the given name.
func ParsePlatform(name string) (Platform, error) {
	names := make([]string, 0, len(Platforms()))
	for _, platform := range Platforms() {
		if name == string(platform) {
			return platform, nil
		}
		names = append(names, fmt.Sprintf("%q", string(platform)))
	}
	return "", fmt.Errorf("%q is not a valid platform: use %s", name, strings.Join(names, " or "))
}

// SupportsTieredStorage reports whether topics can configure tiered storage (KIP-405).
func (p Platform) SupportsTieredStorage() bool {
	return p == Kafka || p == MSK
}

// HasMeasurableDisks reports whether disk usage is a meaningful limit. Event Streams limits reservations instead, and
// Express brokers have no fixed disk size.
func (p Platform) HasMeasurableDisks() bool {
	return p != EventStreams && p != MSKExpress
}

// CountsReplicas reports whether a reservation is multiplied by the replication factor.
func (p Platform) CountsReplicas() bool {
	return p != EventStreams
}

// LimitPercent returns the default limit_percent. Event Streams documents 90. Elsewhere, 85 leaves room for what the
// formula omits: data written between retention checks, and deleted files that are still on disk.
func (p Platform) LimitPercent() int64 {
	if p == EventStreams {
		return 90
	}
	return 85
}

// Defaults returns the platform's documented topic defaults, for use when the cluster's cannot be read.
func (p Platform) Defaults() topicconfig.Settings {
	defaults := topicconfig.KafkaDefaults()
	switch p {
	case EventStreams:
		return topicconfig.Settings{
			topicconfig.RetentionBytes:    "1073741824",
			topicconfig.SegmentBytes:      "536870912",
			topicconfig.SegmentIndexBytes: "10485760",
			topicconfig.RetentionMs:       "86400000",
		}.Over(defaults)
	case ApsaraMQ:
		return topicconfig.Settings{topicconfig.RetentionMs: "259200000"}.Over(defaults)
	case Kafka, MSK, MSKExpress:
	}

	return defaults
}
