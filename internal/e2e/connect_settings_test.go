// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Terraform reports misspelled arguments, even in nested blocks, and every error states the fix.
func TestConnectionSettings_WithTerraform(t *testing.T) {
	t.Parallel()
	const twoTokens = "sasl {\n mechanism = \"oauthbearer\"\n oauth {\n token = 1\n token_file = \"f\"\n}\n}"
	for block, want := range map[string]string{
		"storage_quota {\n capacty_bytes = 1000\n}":      `An argument named "capacty_bytes" is not expected here`,
		"sasl {\n oauth {\n tokn = 1\n}\n}":              `An argument named "tokn" is not expected here`,
		"platform = \"event_streams\"\nstorage_quota {}": "Set storage_quota.capacity_bytes",
		"storage_quota {\n capacity_bytes = 0\n}":        "at least 1",
		"platform = \"eventstreams\"":                    `"event_streams"`,
		twoTokens:                                        "Remove sasl.oauth.token_file or sasl.oauth.token",
		"tls {\n ca_pem = \"/no/such/file.pem\"\n}":      "no such file",
	} {
		t.Run(block, func(t *testing.T) {
			t.Parallel()
			w := tftest.NewWorkspace(t, "provider \"kafkastorage\" {\n"+block+"\n}\n"+topic("t", 1, ""))
			w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"] = "127.0.0.1:1"
			w.Plan(tftest.Failure).Contains(t, want)
		})
	}
}

// Environment variables alone are sufficient, including those of Mongey/kafka.
func TestConnectionSettings_FromTheEnvironment(t *testing.T) {
	t.Parallel()
	w := tftest.NewWorkspace(t, topic("t", 1, ""))
	w.Env["KAFKA_BOOTSTRAP_SERVERS"] = kafkatest.StartFake(t, kafkatest.FakeOptions{}).Bootstrap()
	w.Env["KAFKA_ENABLE_TLS"] = "false"
	w.Plan(tftest.Changes)
}

func TestProvider_OnlyIgnoresTheHostNameWithItsOwnCA(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, "provider \"kafkastorage\" {\n  tls { verify_hostname = false }\n}\n")
	w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"] = closedPort(t)

	w.ExpectError(topic("a", 1, "")+topic("b", 1, ""), "", "verify_hostname = false requires a private CA")
}
