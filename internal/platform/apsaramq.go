// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package platform

import (
	"regexp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// The sources of this file are Alibaba Cloud's pages "When are old messages deleted from ApsaraMQ for Kafka?" and "Why
// is an expired message retained?" (2026), "Automatically create topics", and CreateTopic and UpdateTopicConfig in its
// API alikafka 2019-09-16.

const apsaraTitle = "ApsaraMQ for Kafka"

// ApsaraMQ is a reserved instance of ApsaraMQ for Kafka.
var ApsaraMQ = Platform{
	Name: "apsaramq", Title: apsaraTitle,

	Authorization: problem.ApsaraConsole,

	Defaults: apsaraDefaults,
	Topics: &topicconfig.Rules{
		NameLength: topicconfig.Between(3, 64), MaxPartitions: 360,
		Allowed: apsaraSettings,
		Ranges: map[string]topicconfig.Limits{
			topicconfig.RetentionMs:     topicconfig.Between(units.HourMs, 365*units.DayMs),
			topicconfig.MaxMessageBytes: topicconfig.Between(mib, 10*mib),
		},
	},

	Reservation:   rawDisksWithoutTiers,
	LimitPercent:  defaultLimitPercent,
	CapacityGuide: apsaraTitle,
	HasDisks:      true,
	Storages: []Storage{
		{
			Name: "cloud", ReplicationFactor: 1, MinPartitions: 2,
			RetentionMs: new(topicconfig.Between(24*units.HourMs, 480*units.HourMs)),
			Cleanup: retention.Cleanup{
				Service: "ApsaraMQ", KeepsActiveSegment: true, IgnoresSizeLimit: true,
				DailyAtMs: 4 * units.HourMs, DailyBelowPercent: 75, PurgePercent: 85, FullPercent: 90,
			},
		},
		{Name: "local", Compacts: true, IsConfigurable: true, Cleanup: retention.Cleanup{
			Service: "ApsaraMQ", IgnoresSizeLimit: true, PurgePercent: 83, FullPercent: 88,
		}},
		apsaraServerlessStorage,
	},
}

// ApsaraMQServerless is a serverless instance, which deletes records only by their age. Its endpoints begin with the
// instance's ID.
var ApsaraMQServerless = Platform{
	Title: apsaraTitle,
	Hosts: regexp.MustCompile(`(?i)^alikafka-serverless-[a-z0-9-]+\.alikafka\.aliyuncs\.com\b`),

	Authorization: problem.ApsaraConsole,

	Defaults: apsaraDefaults,
	Topics: &topicconfig.Rules{
		MaxPartitions: 360,
		Allowed:       apsaraSettings,
		Ranges: map[string]topicconfig.Limits{
			topicconfig.RetentionMs:     apsaraServerlessRetention,
			topicconfig.MaxMessageBytes: topicconfig.Between(mib, 10*mib),
		},
	},

	Reservation:   rawDisksWithoutTiers,
	LimitPercent:  defaultLimitPercent,
	CapacityGuide: apsaraTitle,
	HasDisks:      true,
	Storages:      []Storage{apsaraServerlessStorage},
}

var (
	// An instance keeps records for 72 hours unless it is configured otherwise.
	apsaraDefaults = topicconfig.Settings{topicconfig.RetentionMs: "259200000"}.Over(topicconfig.KafkaDefaults())

	apsaraSettings = []string{
		topicconfig.CleanupPolicy, "message.format.version", topicconfig.MessageTimestampType,
		"message.timestamp.difference.max.ms", topicconfig.MinInsyncReplicas,
	}

	apsaraServerlessRetention = topicconfig.Between(units.DayMs, 365*units.DayMs)

	apsaraServerlessStorage = Storage{
		Name: "serverless", Compacts: true, IsConfigurable: true, RetentionMs: &apsaraServerlessRetention,
		Cleanup: retention.Cleanup{Service: "ApsaraMQ", IgnoresSizeLimit: true},
	}
)
