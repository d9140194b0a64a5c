// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Command vet runs the checks of go vet on source code alone. For another operating system, go vet itself first
// compiles every dependency, which takes minutes. Build tags come from GOFLAGS.
package main

import (
	"golang.org/x/tools/go/analysis/multichecker"
	"golang.org/x/tools/go/analysis/suite/vet"
)

func main() { multichecker.Main(vet.Suite...) }
