// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

// Descriptions of topic attributes that several schemas share.
const (
	topicNameDescription  = "The topic name."
	partitionsDescription = "Number of partitions."
	replicasDescription   = "Number of replicas of each partition, or the lowest number if partitions differ."
	topicIDDescription    = "The topic ID that Kafka assigned. It changes if the topic is recreated. Empty if the " +
		"cluster does not support topic IDs."
	internalDescription      = "Whether Kafka marks the topic as internal, or its name starts with `__`."
	reservedBytesDescription = "The topic's reserved size in bytes. Null if it has no size limit."
	unboundedDescription     = "Whether the topic has no size limit."
)

// Descriptions that the topic and tiered storage resources share.
const (
	deleteRemoteDataDescription = "Allows disabling tiered storage, which deletes all data in the remote tier."
	deleteTimeoutDescription    = " The value is read from the state, so apply it before you destroy the resource. " +
		"Default: `5m`."
)

// Descriptions of the configured storage limit.
const (
	capacityDescription = "The configured storage capacity in bytes. Null if none is set."
	limitDescription    = "The configured storage limit: `limit_percent` of `capacity_bytes`, rounded down. Null if " +
		"no capacity is set."
)
