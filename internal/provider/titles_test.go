// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

// Addresses of the resources that most tests have.
const (
	topicKind = "kafkastorage_topic"
	topicT    = "kafkastorage_topic.t"
	tieredT   = "kafkastorage_topic_tiered_storage.t"
)

// Titles of messages, as far as tests look for them. What the messages say beyond their
// titles is held by a golden file.
const (
	titleLimit          = "Storage limit exceeded"
	titleUnbounded      = "Topic has no size limit"
	titleNotJudged      = "Storage limit is checked during apply"
	titleWeakened       = "The storage limit is not enforced in this run"
	titleUnreadable     = "Some topics are not counted"
	titleNotCovered     = "Topic is not covered by the storage limit"
	titleDeletesData    = "Topic with data will be deleted"
	titleGrowth         = "Topic growth is unknown"
	titleNoDisks        = "Disk usage cannot be read"
	titleSilentBrokers  = "Some brokers do not respond"
	titleMayNotComeBack = "Replaced topic may not be created again"

	titleExists          = "Topic exists already"
	titleLoses           = "Existing topic loses settings"
	titleTwice           = "Topic is planned at two addresses"
	titleOutdated        = "Topic has changed since the plan"
	titleAnother         = "Topic is not the one in the state"
	titleProtected       = "Topic is protected from deletion"
	titleInternal        = "Topic is internal to Kafka"
	titleImport          = "Topic to import was not found"
	titleNotFound        = "Topic was not found"
	titleMayNotRead      = "Topic cannot be read"
	titleFewer           = "Partitions cannot be removed"
	titleReplicas        = "More replicas than brokers"
	titleMoving          = "Replicas are still being moved"
	titleOthersMove      = "Topic is already being reassigned"
	titleKeysMove        = "Records of one key may move to another partition"
	titleImportElsewhere = "Topic to import is in another cluster"

	titleName           = "Invalid topic name"
	titleSetting        = "Invalid topic setting"
	titleUnknownSetting = "Topic setting does not exist"
	titlePolicy         = "Topic violates a cluster policy"
	titleRefused        = "Kafka rejected the request to"
	titleNotKept        = "Cluster did not store the requested value"
	titleOutlives       = "Records outlive retention.ms"
	titleRegex          = "Invalid regular expression"
	titleEnvironment    = "Provider setting is invalid"

	titleConsent     = "Switching tiered storage off deletes remote data"
	titleNotAllowed  = "Data loss is not allowed"
	titleDeletes     = "Records will be deleted"
	titleTwoOwners   = "Tiered settings have two owners"
	titleNoTiers     = "Platform has no tiered storage settings"
	titleNoSwitchOff = "This version of Kafka cannot switch tiered storage off"
	titleTooNew      = "Tiered setting is too new for this cluster"
	titleLocalLonger = "Local retention is longer than the total"
	titleNoTopic     = "Topic does not exist"
	titleCompacted   = "Tiered topic cannot be compacted"
	titleStaysOff    = "Tiered storage stays off on Amazon MSK"
)
