// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build !unix

package kafkatest

// lockFile does nothing on systems without flock, so two processes may duplicate work.
func lockFile(string) (unlock func(), err error) { return func() {}, nil }
