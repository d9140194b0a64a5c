// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package conn reaches the brokers of one cluster: it dials, authenticates, and sends requests within their deadlines.
// It does not know what the requests mean.
//
// A request that any broker can serve goes through [Connection.Send], which fails over to another broker within the
// request timeout. Reads that only certain brokers can answer, such as offsets and log directories, go through
// [ReadDirect] instead. Both skip a broker that has been silent (silent.go), and the direct reads share one wait for a
// broker that cannot be dialed (single_wait.go).
//
// An [*UnreachableError] means that no response arrived in time. If connecting failed, its cause is a [*ConnectError]
// with advice for the user (dial.go). Error responses are left to the caller.
package conn
