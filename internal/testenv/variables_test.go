// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package testenv

import (
	"os"
	"testing"
)

func TestIsolate_OnlyKeepsVariablesOfTheTestsAndOtherPrograms(t *testing.T) {
	isKept := map[string]bool{
		"TF_LOG": false, "TF_WORKSPACE": false, "TF_PLUGIN_CACHE_DIR": false, "TF_CLI_CONFIG_FILE": false,
		"AWS_DEFAULT_PROFILE": false, "AWS_USE_FIPS_ENDPOINT": false, "AWS_CONFIG_FILE": false,
		"KAFKA_SASL_USERNAME": false, "KAFKASTORAGE_PLATFORM": false, "ALL_PROXY": false,

		"TF_ACC": true, "TF_ACC_TERRAFORM_PATH": true, "KAFKASTORAGE_CASES": true, "TEST_ZOOKEEPER_KAFKA": true,
		"HTTPS_PROXY": true, // Go may need it to download modules
	}
	for name := range isKept {
		t.Setenv(name, "ambient")
	}

	Isolate()

	for name, want := range isKept {
		if got := os.Getenv(name); (got == "ambient") != want {
			t.Errorf("%s is %q", name, got)
		}
	}
}
