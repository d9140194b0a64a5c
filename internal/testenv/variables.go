// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package testenv

import (
	"os"
	"slices"
	"strings"
)

// CasesVariable sets the number of cases in randomized tests.
const CasesVariable = "KAFKASTORAGE_CASES"

var (
	// ambientPrefixes begin the variables of the provider, Kafka's tools, Terraform, OpenTofu and the AWS SDK.
	ambientPrefixes = []string{"KAFKA", "ALL_PROXY", "all_proxy", "TF_", "TERRAFORM_", "TOFU_", "AWS_"}
	// testPrefixes begin those among them that configure the tests.
	testPrefixes = []string{"TF_ACC", CasesVariable}
)

// IsAmbient reports whether a variable, with or without its value, belongs to the developer's own work with Kafka,
// Terraform or AWS.
func IsAmbient(variable string) bool {
	begins := func(prefix string) bool { return strings.HasPrefix(variable, prefix) }
	return slices.ContainsFunc(ambientPrefixes, begins) && !slices.ContainsFunc(testPrefixes, begins)
}

// Isolate removes the ambient variables from this process, and hides the configuration files of Terraform and AWS in
// the home directory. TestMain calls it before it sets variables of its own.
func Isolate() {
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); IsAmbient(name) {
			_ = os.Unsetenv(name) // only an invalid name fails
		}
	}

	for name, value := range map[string]string{
		"TF_CLI_CONFIG_FILE":          os.DevNull,
		"CHECKPOINT_DISABLE":          "1",
		"AWS_CONFIG_FILE":             os.DevNull,
		"AWS_SHARED_CREDENTIALS_FILE": os.DevNull,
		"AWS_EC2_METADATA_DISABLED":   "true",
	} {
		_ = os.Setenv(name, value)
	}
}
