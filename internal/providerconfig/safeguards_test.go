// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package providerconfig

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
)

// quotaInput is a storage_quota block and the variables beside it.
type quotaInput struct {
	hasBlock               bool
	arguments, environment string
}

func (q quotaInput) has(part string) bool {
	return strings.Contains(q.arguments+strings.ToLower(q.environment), part)
}

func (q quotaInput) read(t *testing.T, platform string) (Settings, string) {
	t.Helper()
	block := fmt.Sprintf(`"platform": %q`, platform)
	if q.hasBlock {
		block += `, "storage_quota": {` + strings.TrimPrefix(q.arguments, ",") + "}"
	}
	return readSettings(t, block, q.environment)
}

// quotaInputs has each argument unset, in the block and in a variable.
func quotaInputs() []quotaInput {
	inputs := []quotaInput{{}, {hasBlock: true}}
	for _, alternatives := range [][]string{
		{"capacity_bytes=1000"},
		{"limit_percent=70"},
		{"disk_limit_percent=60"},
		{"topic_prefix=pay."},
		{"accounting=reserved", "accounting=measured"},
		{"max_partitions=9", "max_replicas_per_broker=9"},
	} {
		for _, without := range inputs {
			for _, alternative := range alternatives {
				name, value, _ := strings.Cut(alternative, "=")
				inBlock, inVariable := without, without
				inBlock.arguments += fmt.Sprintf(",%q: %q", name, value)
				inVariable.environment += " KAFKASTORAGE_" + strings.ToUpper(name) + "=" + value

				inputs = append(inputs, inVariable)
				if without.hasBlock {
					inputs = append(inputs, inBlock)
				}
			}
		}
	}
	return inputs
}

func TestStorageQuota_PercentageBesideAPartitionLimitIsNeverSilent(t *testing.T) {
	t.Parallel()
	const warning = "has no effect"

	for _, p := range []platform.Platform{platform.Kafka, platform.EventStreams, platform.ApsaraMQ} {
		for _, input := range quotaInputs() {
			got, messages := input.read(t, p.Name)
			isRejected := strings.Contains(messages, "needs it") || strings.Contains(messages, "must be")
			isUnused := input.has("percent") && input.has("max_") && !got.Quota.LimitsStorage() && !isRejected
			if strings.Contains(messages, warning) != isUnused {
				t.Fatalf("%s with %+v: %q", p.Name, input, messages)
			}
			if !isUnused {
				continue
			}

			if strings.Contains(messages, "add an empty storage_quota block") {
				input.hasBlock = true
			} else {
				input.environment += " KAFKASTORAGE_CAPACITY_BYTES=1000"
			}
			if got, messages = input.read(t, p.Name); messages != "" || !got.Quota.LimitsStorage() {
				t.Fatalf("%s after the advice, with %+v: %q", p.Name, input, messages)
			}
		}
	}
}

func TestSafeguards_WarnIfTheyHaveNoEffect(t *testing.T) {
	t.Parallel()
	const budget, ca, skips = "KAFKASTORAGE_CAPACITY_BYTES=9", `"tls": {"ca_pem": "ca"}`, "KAFKA_SKIP_VERIFY=true"

	for _, test := range []struct{ block, environment, want string }{
		{
			`"platform": "event_streams", "storage_quota": {"max_partitions": 9, "disk_limit_percent": 60}`, "",
			"use limit_percent instead",
		},

		{`"storage_quota": {"topic_prefix": "pay.*"}`, budget, `topic_prefix = "pay.*" contains "*"`},
		{"", budget + " KAFKASTORAGE_TOPIC_PREFIX=pay.,ord.", `TOPIC_PREFIX = "pay.,ord." contains ","`},
		{`"storage_quota": {"topic_prefix": "Pay_2-."}`, budget, ""},
		{`"storage_quota": {"topic_prefix": "."}`, budget, ""},

		{ca, skips, "although tls.ca_pem is set"},
		{"", skips + " KAFKA_CA_CERT=ca", "although KAFKA_CA_CERT is set"},
		{"", skips, ""},
		{ca, "KAFKA_SKIP_VERIFY=false", ""},
		{ca, skips + " KAFKASTORAGE_TLS_INSECURE_SKIP_VERIFY=true", ""},
		{`"tls": {"ca_pem": "ca", "insecure_skip_verify": true}`, skips, ""},
		{`"tls": {"ca_pem": "ca", "insecure_skip_verify": false}`, skips, ""},
		{`"tls": {"enabled": false}`, skips + " KAFKA_CA_CERT=ca", ""},
	} {
		_, got := readSettings(t, test.block, test.environment)
		if !strings.Contains(got, test.want) || (got == "") != (test.want == "") {
			t.Errorf("{%s} %s: %q, want %q", test.block, test.environment, got, test.want)
		}
	}
}
