// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Command report reads `go test -json` and prints the packages' results, the output of failed tests, and why tests were
// skipped. With CI=true a skip is a failure, unless the test needs a newer Terraform.
package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

// versionSkip is part of the reason given by tfversion.SkipBelow and tftest.SkipBelow.
const versionSkip = "is below minimum version"

type event struct{ Action, Package, Test, Output string }

func main() {
	output := map[string]string{}    // by package and test, until there is a verdict
	skipped := map[string][]string{} // tests by reason
	for events := json.NewDecoder(os.Stdin); events.More(); {
		var e event
		if err := events.Decode(&e); err != nil {
			fmt.Println("go test:", err)
			os.Exit(1)
		}
		key := e.Package + " " + e.Test
		switch e.Action {
		case "build-output":
			fmt.Print(e.Output)
		case "output":
			if !strings.HasPrefix(e.Output, "=== ") {
				output[key] += e.Output
			}
		case "pass":
			if strings.HasPrefix(output[key], "PASS") {
				fmt.Print(strings.TrimPrefix(output[key], "PASS\n"))
			}
			delete(output, key)
		case "skip":
			if e.Test != "" {
				reason, _, _ := strings.Cut(output[key], "--- SKIP")
				reason = strings.Join(strings.Fields(reason), " ")
				_, reason, _ = strings.Cut(reason, ": ") // after the file and line
				skipped[reason] = append(skipped[reason], e.Test)
			}
			delete(output, key)
		case "fail":
			if e.Test != "" {
				fmt.Print(output[key])
				delete(output, key)
				continue
			}
			for _, key := range slices.Sorted(maps.Keys(output)) { // also of tests that a panic has ended
				if strings.HasPrefix(key, e.Package+" ") {
					fmt.Print(output[key])
					delete(output, key)
				}
			}
		}
	}
	code := 0
	for _, reason := range slices.Sorted(maps.Keys(skipped)) {
		fmt.Printf("skipped: %s: %s\n", reason, strings.Join(skipped[reason], ", "))
		if os.Getenv("CI") == "true" && !strings.Contains(reason, versionSkip) {
			code = 1
		}
	}
	os.Exit(code)
}
