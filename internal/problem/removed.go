// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package problem

// RemovedBlockCaveat follows the advice to give up a resource with a removed block, in a message that terraform destroy
// can also print.
const RemovedBlockCaveat = "Then run terraform apply, because terraform destroy can ignore a removed block that has " +
	"not been applied. " + RemovedEntryCaveat

// RemovedEntryCaveat belongs to any advice to use a removed block, because that block takes no instance key. Topics
// often share their for_each with the resource that is given up.
const RemovedEntryCaveat = "For one entry of a for_each, run terraform state rm ADDRESS instead, and exclude the " +
	"entry from that resource only. If other resources use the same collection, keep the entry there, or " +
	"Terraform destroys their instances for it."
