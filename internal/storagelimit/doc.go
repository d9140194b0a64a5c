// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package storagelimit decides whether a plan fits within storage_quota: in the budget, on each disk, and in
// partitions.
//
// A [Ledger] starts from the cluster snapshot and receives one [Proposal] for each resource that Terraform plans. Each
// topic counts with the larger of its current and planned size, because Terraform may apply growth before a deletion.
// A booking does not depend on the other topics, so the sums do not depend on the order of Terraform's calls. It only
// decreases if a declared rate replaces a guess, or while an edit is tried for a message.
//
// Every limit is a named constraint: the budget, each disk, the partitions, and each broker's replicas. One function
// turns a topic into an expected and a worst amount on each of them, the amounts add up, and one function judges the
// sums. Resources, data sources, suggestions and the provider's own placement all read those same constraints.
//
// Package traffic says how fast a partition is written. To follow a change from there, read size.go (how sizes add
// up), topic.go (how large its replicas become), added_partitions.go (what more partitions change), booking.go (what
// the topic counts), demand.go (where it counts), fullest_hour.go (what segments add to a disk) and constraint.go (the
// verdict).
//
// [CheckHealth] is the nightly check. It assumes even traffic, so cycles make it less exact. In
// TestSimulation_HoursLeftMatchWhatHappens with KAFKASTORAGE_CASES=5000, the time left is within 20% for 2,296 of 2,327
// steady clusters, for 2,135 of 2,502 in which the other topics have cycles, and for 1,685 of 2,445 in which the
// growing topic can have one too.
package storagelimit
