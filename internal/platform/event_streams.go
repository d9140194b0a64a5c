// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package platform

import (
	"math"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// EventStreams is IBM Event Streams. It sells usable storage, so each partition counts once.
//
// The sources are pages of ibm-cloud-docs/EventStreams (April 2026): reserved_disk.md for the reservation and its
// limit, faq.md for the defaults, and managing_access.md for the roles.
var EventStreams = Platform{
	Name: "event_streams", Title: "IBM Event Streams",

	Defaults: topicconfig.Settings{
		topicconfig.RetentionBytes:    "1073741824",
		topicconfig.SegmentBytes:      "536870912",
		topicconfig.SegmentIndexBytes: "10485760",
		topicconfig.RetentionMs:       "86400000",
	}.Over(topicconfig.KafkaDefaults()),

	// The keys come from the admin REST API, and message.audit.enable from IBM's Terraform provider. The ranges are
	// those of the Enterprise plan in faq.md, read as binary units. Where that contradicts Kafka, Kafka's range is
	// used: segment.bytes is an int, and indexes end at 1 GiB. No range includes -1.
	Topics: &topicconfig.Rules{
		NameLength:        topicconfig.Between(1, 200),
		ReplicationFactor: 3,
		Allowed:           []string{topicconfig.CleanupPolicy, topicconfig.RetentionMs, "message.audit.enable"},
		Ranges: map[string]topicconfig.Limits{
			topicconfig.RetentionBytes:    topicconfig.Between(100*kib, 2*tib),
			topicconfig.SegmentBytes:      topicconfig.Between(100*kib, math.MaxInt32),
			topicconfig.SegmentIndexBytes: topicconfig.Between(100*kib, gib),
			topicconfig.SegmentMs:         topicconfig.Between(5*units.MinuteMs, 30*units.DayMs),
		},
		// using_admin_kafka_api.md, also that of Gen 2, asks for more than 10 MB. The Standard plan needs one hour.
		LeastSuggested: map[string]int64{topicconfig.RetentionBytes: 11 * mib, topicconfig.RetentionMs: units.HourMs},
	},

	Reservation:       reservation.Rule{CompactedBytes: gib, IndexFiles: 2},
	LimitPercent:      90,
	HasSizeLimits:     true,
	SellsDecimalUnits: true,

	Authorization: problem.IBMRoles,
	InsteadOfACLs: "Use IBM Cloud IAM instead. The Reader role allows a service ID to consume, Writer to produce and " +
		"Manager to administer. Scope a role with the resource types topic, group, txnid and cluster.",
	InsteadOfUsers: "Create service credentials in IBM Cloud instead (ibm_resource_key).",
}
