// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package measurement

// Consumers are the consumer groups of one topic, as far as the principal can see them.
type Consumers struct {
	Groups []Group
	// Incomplete is set if some groups could not be read.
	Incomplete bool
}

// Group is a consumer group's position in one topic.
type Group struct {
	Name string
	// Committed are its offsets, by partition.
	Committed map[int32]int64
	// Consuming is set if partitions of the topic are assigned to its members.
	Consuming bool
}
