// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package kafkatest provides Kafka clusters for tests, the demo, the sandbox and the benchmark.
//
// [StartFake] runs franz-go's fake cluster in the process. It accepts almost any request, so broker validation is
// tested with [StartReal] or [SharedReal], which run Apache Kafka in KRaft or ZooKeeper mode as a Java process on
// loopback ports. Such tests have the build tag "real".
//
// A real cluster can enforce the reserved storage rule through Kafka's policy plugins. The rule is implemented
// independently in Java from the published text, so a disagreement with the provider reveals a bug in one of them.
//
// Brokers see the controller's writes a few milliseconds late. [Real.Settle] waits for them.
//
// Kafka's jars and our compiled classes are kept under terraform-provider-kafkastorage in the user's cache directory,
// and can be deleted at any time.
package kafkatest
