// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Command report reads `go test -json` and prints the packages' results, the output of failed tests, and why tests were
// skipped. With CI=true a skip is a failure, unless -short, an older Terraform or an overloaded machine causes it.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

const (
	// versionSkip is part of the reason given by tfversion.SkipBelow and tftest.SkipBelow.
	versionSkip = "is below minimum version"
	// pauseSkip is part of the reason given by skipIfIncomplete in internal/e2e, which needs evidence of the pause.
	pauseSkip = "ended the provider's wait"
	// shortSkip is part of the reason given by testenv.SkipShort.
	shortSkip = "too slow for -short"
)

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
		if strings.Contains(reason, shortSkip) {
			fmt.Printf("skipped: %s: %d tests\n", reason, len(skipped[reason]))
			if err := recordSkipped(skipped[reason]); err != nil {
				fmt.Println(err)
				code = 1
			}
			continue
		}

		fmt.Printf("skipped: %s: %s\n", reason, strings.Join(skipped[reason], ", "))
		isExcused := strings.Contains(reason, versionSkip) || strings.Contains(reason, pauseSkip)
		if os.Getenv("CI") == "true" && !isExcused {
			code = 1
		}
	}
	os.Exit(code)
}

// recordSkipped appends the names of the test functions to the file that SKIPPED_TESTS names, if it is set.
func recordSkipped(tests []string) error {
	path := os.Getenv("SKIPPED_TESTS")
	if path == "" {
		return nil
	}

	var names strings.Builder
	for _, test := range tests {
		function, _, _ := strings.Cut(test, "/")
		fmt.Fprintln(&names, function)
	}

	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = file.WriteString(names.String())
	return errors.Join(err, file.Close())
}
