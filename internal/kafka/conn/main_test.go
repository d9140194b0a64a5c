// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// A closed connection must leave no goroutines behind.
func TestMain(m *testing.M) {
	testenv.Isolate()
	goleak.VerifyTestMain(m)
}
