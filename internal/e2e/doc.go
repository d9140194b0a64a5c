// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package e2e tests the provider from the outside: through the Terraform CLI or the plugin protocol, against a fake or
// a real cluster. Files that end in _real_test.go need real brokers. A file's prefix says what the user does:
//
//	acceptance  the standard acceptance test of each resource
//	topic       manages a topic
//	tiering     manages tiered storage
//	accounts    manages ACLs, SCRAM credentials and client quotas
//	import      imports, queries, or moves from another provider
//	refactor    renames, moves or replaces resources
//	plan        plans with advice, bad input or unknown values
//	apply       applies a saved plan, also after the cluster has changed
//	limit       plans against the storage limit
//	loss        plans a loss of records
//	report      reads the report
//	read        uses data sources and functions
//	connect     connects, authenticates, or meets an unhealthy broker
//	platform    uses a hosted service or ZooKeeper
//	module      runs terraform test
//	upgrade     comes from an earlier release
//	docs        follows the manual
//	follow      does what a message or a guide says, to the letter
//
// The protocol files call the plugin server as Terraform would, and the helpers files have what the groups share.
// The folder oldprovider has the provider from which the tests migrate.
package e2e
