// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package storagelimit decides whether a plan fits within storage_quota: in total, on each disk, and in partitions.
//
// A [Ledger] starts from the cluster snapshot and receives one [Change] for each resource that Terraform plans. Each
// topic counts with the larger of its current and planned size, because Terraform may apply growth before a deletion.
// A topic's booking therefore only increases, and every limit that is exceeded stays exceeded. This is what makes the
// verdict independent of the order of Terraform's calls.
//
// To follow a change, read projection.go (how large a topic becomes), booking.go (what it counts), ledger.go (the
// totals), placement.go (the individual disks) and check.go (the diagnostics).
package storagelimit
