// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// MaxNameLength is the maximum length of a topic name (Topic.java, Apache Kafka 4.4).
const MaxNameLength = 249

// MaxStringBytes is the maximum length of any other name or value: the protocol's strings have a 16-bit length. Brokers
// close the connection if one is longer.
const MaxStringBytes = 1<<15 - 1

// CheckName checks a topic's name by the rules of Topic.java, Apache Kafka 4.4.
func CheckName(name string) error {
	illegal, hasIllegal := IllegalCharacter(name)
	switch {
	case name == "":
		return errors.New("the name is empty")
	case name == "." || name == "..":
		return fmt.Errorf("%q is not allowed, because it refers to a directory", name)
	case hasIllegal:
		return fmt.Errorf("%q contains %q, but only ASCII letters, digits, periods, underscores and hyphens "+
			"are allowed",
			name, illegal)
	case len(name) > MaxNameLength:
		return fmt.Errorf("%q has %d characters, but the maximum is %d", name, len(name), MaxNameLength)
	}

	return nil
}

// IllegalCharacter returns the first character of a text that no topic name can have.
func IllegalCharacter(text string) (rune, bool) {
	for _, r := range text {
		if !isNameCharacter(r) {
			return r, true
		}
	}
	return 0, false
}

func isNameCharacter(r rune) bool {
	return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '_' || r == '-'
}

// MetricName returns a topic's name as it appears in Kafka's metrics. It must be unique in a cluster
// (Topic.hasCollision, Apache Kafka 4.4).
func MetricName(name string) string {
	return strings.ReplaceAll(name, ".", "_")
}

// internalNames lists the topics that Apache Kafka 4.4 manages itself: those in Topic.java, the KRaft metadata log, and
// the tiered storage metadata (TopicBasedRemoteLogMetadataManagerConfig.java), which brokers do not flag as internal.
var internalNames = []string{
	"__consumer_offsets", "__transaction_state", "__share_group_state", "__cluster_metadata", "__remote_log_metadata",
}

// IsInternal reports whether name is one of Kafka's internal topics.
func IsInternal(name string) bool {
	return slices.Contains(internalNames, name)
}
