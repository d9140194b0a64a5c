// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"os"
	"testing"
)

// Logging must be off unless Terraform displays it. An empty TF_LOG is common in CI, and TF_LOG_PATH alone does not
// enable it.
func TestSetLogLevel(t *testing.T) {
	const own, sdk = "TF_LOG_PROVIDER_KAFKASTORAGE", "TF_LOG_SDK"
	for _, c := range []struct{ all, provider, sdk, wantOwn, wantSDK string }{
		{"", "", "", "OFF", "OFF"},
		{"JSON", "", "", "JSON", "JSON"},
		{"TRACE", "DEBUG", "", "DEBUG", "DEBUG"},
		{"", "DEBUG", "ERROR", "DEBUG", "ERROR"},
	} {
		for name, value := range map[string]string{
			"TF_LOG": c.all, "TF_LOG_PROVIDER": c.provider, sdk: c.sdk, own: "", "TF_LOG_PATH": "log",
			"TF_LOG_SDK_FRAMEWORK": "", "TF_LOG_SDK_PROTO": "",
		} {
			t.Setenv(name, value)
		}
		setLogLevel()
		if os.Getenv(own) != c.wantOwn || os.Getenv(sdk) != c.wantSDK {
			t.Errorf("%+v: %s and %s", c, os.Getenv(own), os.Getenv(sdk))
		}
	}
}
