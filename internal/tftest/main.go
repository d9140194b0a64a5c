// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tftest

import (
	"fmt"
	"os"
	"strconv"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// CasesOr returns the number of random cases to run.
func CasesOr(fallback int) int {
	if cases, err := strconv.Atoi(os.Getenv(testenv.CasesVariable)); err == nil {
		return cases
	}
	return fallback
}

// Main is a package's TestMain. It isolates the tests from the developer's environment, and removes the built provider
// afterwards.
func Main(run func() int) {
	testenv.Isolate()

	code := run()
	if err := os.RemoveAll(providerDir); err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}
