// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig_test

import (
	"slices"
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
		{"2.8", unknown, "remote.storage.enable=false", true}, // the brokers do not know the setting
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

// tieringCase is a change, and a part of each of its errors and warnings, separated by "|".
type tieringCase struct{ name, cluster, change, want string }

func (c tieringCase) expect(t *testing.T, capabilities topicconfig.Capabilities) {
	t.Helper()
	t.Run(c.name, func(t *testing.T) {
		var got []string
		for _, p := range capabilities.Check(parseChange(c.change)) {
			if p.Severity != problem.Advice {
				got = append(got, p.Title+": "+p.Detail)
			}
		}

		want := strings.FieldsFunc(c.want, func(r rune) bool { return r == '|' })
		if !slices.EqualFunc(got, want, strings.Contains) {
			t.Errorf("\ngot  %q\nwant %q", got, want)
		}
	})
}

const (
	localDay, localMonth = " local.retention.ms=86400000 ", " local.retention.ms=2592000000 "
	deletionFlag         = " remote.log.delete.on.disable=true "
)

// The sources are LogConfig.java, KIP-950 (3.9) and KIP-1241 (4.4). The default retention is a week. One cause gets one
// error, and an unknown value gets none.
func TestCheck_KafkasRulesForTieredStorage(t *testing.T) {
	t.Parallel()
	const monthOfLag, needsNewer = " remote.copy.lag.ms=2592000000 ", "requires a newer Kafka"
	for _, test := range []tieringCase{
		{"an unknown policy may not be empty", "4.1", "unknown=cleanup.policy", ""},
		{"a new setting before tiered storage", "3.5", "stopped", "requires Kafka 3.6"},
		{"a new setting may turn out to be null", "3.8", "stopped unknown=remote.log.copy.disable", ""},
		{"the flag on a topic that stays tiered", "3.8", "tiered -> tiered" + deletionFlag, needsNewer},
		{"the flag on an untiered topic", "3.8", "->" + deletionFlag, needsNewer},
		{"the flag instead of Amazon's", "msk 3.8", "msk -> consent" + deletionFlag, needsNewer},
		{
			"disabled with another new setting",
			"3.8", "tiered -> remote.log.copy.disable=true", needsNewer + "|disabling",
		},

		{"no copies, and too long a local retention", "4.4", "stopped" + localMonth, "must equal the total"},
		{"no copies, and an unknown total", "4.4", "stopped unknown=retention.ms" + localDay, ""},

		{"a lag without tiering", "4.4", monthOfLag, ""},
		{"a lag before it exists", "4.3", "tiered" + monthOfLag, needsNewer},
		{"an unknown lag", "4.4", "tiered unknown=remote.copy.lag.ms" + monthOfLag, ""},
		{"a lag, and an unknown retention", "4.4", "tiered unknown=retention.ms" + monthOfLag, ""},
		{"a lag within the local part of forever", "4.4", "tiered retention.ms=-1" + localMonth + monthOfLag, ""},
		{
			"a short lag, and no local limit",
			"4.4", "tiered local.retention.ms=-1 remote.copy.lag.ms=9", "exceeds the total",
		},

		{"disabled on an archive", "4.4", "tiered retention.ms=-1" + localDay + "->", "all data older than 1 day"},
		{"disabled after copying has ended", "4.4", "stopped ->", "all data that is only in the remote tier"},
		{"disabled with a leftover flag", "4.4", "tiered" + deletionFlag + "->" + deletionFlag, "on_disable = true."},
	} {
		test.expect(t, cluster(test.cluster))
	}
}

func TestCheck_TieredTopicProvesThatTheClusterSupportsIt(t *testing.T) {
	t.Parallel()
	for _, test := range []tieringCase{
		{name: "tiering begins", change: "-> tiered", want: "support cannot be checked"},
		{name: "config takes it over", change: "tiered -> tiered"},
	} {
		test.expect(t, topicconfig.Capabilities{System: topicconfig.SupportUnknown})
	}
}

// The source is the Amazon MSK Developer Guide, "Tiered storage", as docs/guides/msk.md sums it up.
func TestCheck_AmazonsRulesOnlyConcernItsTieredTopics(t *testing.T) {
	t.Parallel()
	const inherited, disabling = " inherited=retention.ms", localDay + "-> consent" + localDay
	for _, test := range []tieringCase{
		{"Kafka lets the policy change", "4.2", "tiered cleanup.policy= -> tiered", ""},
		{"an untiered topic changes its policy", "msk", "cleanup.policy=compact ->", ""},
		{"a topic stays untiered after a disabling", "msk", "-> disabled", ""},
		{"a tiered topic has the disable policy in advance", "msk", "msk -> msk disabled", ""},

		{"an untiered topic has no minimums", "msk", "retention.ms=86400000 segment.bytes=1048576", ""},
		{"an unknown value replaces a short one", "msk", "msk retention.ms=86400000 unknown=retention.ms", ""},
		{"an infinite retention is inherited", "msk", "msk retention.ms=-1" + inherited, "explicit retention.ms"},
		{"a short retention is inherited", "msk", "msk retention.ms=86400000" + inherited, "too short"},
		{"an unknown value replaces the default", "msk", "msk unknown=retention.ms" + inherited, ""},
		{"Kafka lets it inherit", "4.4", "tiered", ""},
		{"only -2 suits a total of zero", "msk", "msk retention.bytes=0 local.retention.bytes=0", " -2"},

		{"local retention outlasts a disabling", "msk 3.8", "msk" + disabling, "still applies"},
		{"it ends with KIP-950, which Amazon has not confirmed", "msk 3.9", "msk" + disabling, ""},
		{"it ends on Kafka", "", "tiered" + disabling, "safely undone"},
		{"it is unknown", "msk 3.8", "msk" + disabling + "unknown=local.retention.ms", ""},
		{"the topic stays tiered", "msk 3.8", "msk -> msk" + localDay, ""},
		{"the topic was never tiered", "msk 3.8", "->" + localDay, ""},
	} {
		test.expect(t, cluster(test.cluster))
	}
}
