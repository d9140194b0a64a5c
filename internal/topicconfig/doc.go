// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package topicconfig describes Kafka's topic settings: their names, types, ranges and defaults, and the rules between
// them.
//
// Settings are strings, and users and brokers can spell the same value differently. [Equal] and [Diff] therefore
// compare parsed values.
//
// [Settings.Validate] and [CheckName] reject what every Kafka version rejects. [Rules] adds the restrictions of hosted
// services. [Capabilities.Check] validates combinations of settings, which depend on the version and the platform.
//
// The table in spec.go follows LogConfig.java in Apache Kafka 4.4. Other keys, such as vendor extensions, are compared
// as trimmed strings.
package topicconfig
