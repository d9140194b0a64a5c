// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package traffic turns evidence into write rates.
//
// Kafka reports no rates. They are inferred from offsets, sizes and the producers' timestamps, each of which can be
// missing or wrong. [Survey] decides what to ask the partitions' leaders (survey.go), and keeps the answers that can be
// trusted (answers.go). A [Log] then gives each partition the first [Basis] that they support (rate.go). Damage moves a
// partition down one rung of that ladder, so that it never looks like a quiet one.
package traffic
