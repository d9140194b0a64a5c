// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package traffic turns offsets and sizes into write rates.
//
// Kafka reports no rates. They are inferred from offsets, sizes and the producers' timestamps, each of which can be
// missing or wrong. [ReadOffsets] decides which offsets to look up (lookups.go), and keeps the results that can be
// trusted (results.go). A [Log] converts them into days and hours (history.go), and estimates each partition's rate
// from the best [Source] that they support (rate.go). Damaged evidence gives a coarser estimate, so that a busy
// partition never looks like a quiet one.
//
// Bytes only become a rate when consecutive periods repeat them. The rules are judged by the table of workloads in
// storagelimit/workloads_test.go, and a change to them needs a row there.
package traffic
