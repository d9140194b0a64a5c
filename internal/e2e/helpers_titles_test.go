// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

// Addresses of the resources that most tests have.
const (
	topicKind  = "kafkastorage_topic"
	tieredKind = "kafkastorage_topic_tiered_storage"
	topicT     = "kafkastorage_topic.t"
	tieredT    = "kafkastorage_topic_tiered_storage.t"
)

// The diagnostic titles that tests look for. Golden files cover the details.
const (
	titleLimit             = "Storage limit exceeded"
	titlePartitionLimit    = "Partition limit exceeded"
	titleUnbounded         = "Topic has no size limit"
	titleDeferred          = "Storage limit is checked during apply"
	titleWeakened          = "The storage limit is not enforced in this run"
	titleUnreadable        = "Some topics are not counted"
	titleNotCovered        = "Topic is not covered by the storage limit"
	titleDeletesData       = "Topic with data will be deleted"
	titleMayRunOut         = "Storage may run out"
	titleAboveLimit        = "Storage is above the limit"
	titleUnknownGrowth     = "Topic growth is unknown"
	titleLargeFirstLimit   = "New size limit exceeds the available storage"
	titleFullDisk          = "New replica may go to a disk above the limit"
	titleNoDisks           = "Disk usage cannot be read"
	titleUnresponsive      = "Some brokers do not respond"
	titleRecreationMayFail = "Replaced topic may not be created again"

	titleExists             = "Topic already exists"
	titleLosesSettings      = "Existing topic loses settings"
	titleNameConflict       = "Topic is managed by two resources"
	titleOutdated           = "Topic has changed since the plan"
	titleIdentityMismatch   = "Topic identity does not match the state"
	titleProtected          = "Topic is protected from deletion"
	titleInternal           = "Topic is internal to Kafka"
	titleImport             = "Cannot import a nonexistent topic"
	titleNotFound           = "Topic not found"
	titleMayNotRead         = "Topic cannot be read"
	titleFewer              = "Partition count cannot be decreased"
	titleReplicas           = "Replication factor exceeds the number of brokers"
	titleReassigning        = "Partition reassignment is still in progress"
	titleAlreadyReassigning = "Topic is already being reassigned"
	titleKeyOrdering        = "Adding partitions can break ordering by key"
	titleImportElsewhere    = "Cannot import a topic from a different cluster"

	titleName           = "Invalid topic name"
	titleSetting        = "Invalid topic setting"
	titleUnknownSetting = "Unknown topic setting"
	titlePolicy         = "Topic violates a cluster policy"
	titleInterrupted    = "Request to Kafka was interrupted"
	titleRejected       = "Kafka rejected the request to"
	titleNotStored      = "Cluster did not store the requested value"
	titleOutlives       = "Records outlive retention.ms"
	titleRegex          = "Invalid regular expression"
	titleEnvironment    = "Provider setting is invalid"

	titleConsent            = "Disabling tiered storage deletes remote data"
	titleCannotUndo         = "Disabling tiered storage cannot be safely undone"
	titleNotAllowed         = "Data loss is not allowed"
	titleDeletes            = "Records will be deleted"
	titleMayDelete          = "Records may be deleted"
	titleTwoOwners          = "Tiered storage setting is managed by two resources"
	titleTieringUnsupported = "Platform does not support tiered storage settings"
	titleCannotDisable      = "Kafka version does not support disabling tiered storage"
	titleTooNew             = "Tiered storage setting requires a newer Kafka version"
	titleLocalLonger        = "Local retention exceeds the total retention"
	titleNoTopic            = "Topic does not exist"
	titleCompacted          = "Tiered topic cannot be compacted"
	titleCannotReenable     = "Tiered storage cannot be re-enabled on Amazon MSK"
)

const (
	accessT = "kafkastorage_access.t"
	userT   = "kafkastorage_scram_credential.t"
	quotaT  = "kafkastorage_client_quota.t"
)

const (
	titleSameACL     = "Two resources manage the same ACL"
	titleSameUser    = "Two resources manage the same SCRAM credential"
	titleUserExists  = "User already exists"
	titleQuotaExists = "Client quota already exists"
	titleLockOut     = "Terraform would lock itself out"
	titleMayLockOut  = "Terraform may lock itself out"
)

const titleOneByOne = "Resources are checked one by one in this test"

const (
	titleCollide      = "Topic names collide"
	titleCollides     = "Topic name collides with an existing topic"
	titleNotValidated = "The cluster did not validate the whole plan"
)
