// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

func TestCheck_TieredStorageRequiresVersion(t *testing.T) {
	t.Parallel()
	const unknown, on = topicconfig.SupportUnknown, topicconfig.SupportOn

	for _, tt := range []struct {
		cluster  string
		system   topicconfig.Support
		change   string
		rejected bool
	}{
		{"2.4", unknown, "tiered", true},
		{"2.8", unknown, "tiered", true},
		{"2.8", unknown, "retention.ms=5", false},
		{"2.8", on, "tiered", false},
		{"msk 2.8", unknown, "msk", false},
		{"msk 3.5", unknown, "msk", true},
		{"3.3", on, "tiered", true},
		{"3.3", unknown, "local.retention.ms=5", true},
		{"3.3", unknown, "local.retention.ms=5 -> changed=local.retention.ms", false},
		{"3.3", unknown, "tiered -> tiered flush.ms=5 changed=flush.ms", false},
		{"3.6", on, "tiered", false},
		{"", unknown, "tiered", false},
	} {
		capabilities := cluster(tt.cluster)
		capabilities.System = tt.system

		problems := capabilities.Check(parseChange(tt.change))
		rejected := len(problems) > 0 && problems[0].Severity == problem.Error
		if rejected != tt.rejected || rejected && !strings.Contains(problems[0].Detail, "requires Kafka 3.6") {
			t.Errorf("%s on %q: %+v", tt.change, tt.cluster, problems)
		}
	}
}
