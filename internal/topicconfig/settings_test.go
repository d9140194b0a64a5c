// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// The boundaries come from LogConfig.java and CompressionType.java, Apache Kafka 4.4.
func TestValidate_Boundaries(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ key, allowed, rejected, want string }{
		{"compression.gzip.level", "-1", "0", "-1, or from 1 to 9"},
		{"compression.gzip.level", "9", "10", "-1, or from 1 to 9"},
		{"compression.lz4.level", "1", "0", "from 1 to 17"},
		{"compression.lz4.level", "17", "18", "from 1 to 17"},
		{"compression.zstd.level", "-131072", "-131073", "from -131072 to 22"},
		{"compression.zstd.level", "22", "23", "from -131072 to 22"},
		{"delete.retention.ms", "0", "-1", "at least 0"},
		{"file.delete.delay.ms", "0", "-1", "at least 0"},
		{"flush.messages", "1", "-1", "at least 0"},
		{"flush.ms", "0", "-1", "at least 0"},
		{"index.interval.bytes", "0", "-1", "at least 0"},
		{"local.retention.bytes", "-2", "-3", "at least -2"},
		{"local.retention.ms", "-2", "-3", "at least -2"},
		{"max.compaction.lag.ms", "1", "0", "at least 1"},
		{"max.decompressed.message.bytes", "1", "0", "from 1 to 2147483639"},
		{"max.decompressed.message.bytes", "2147483639", "2147483640", "from 1 to 2147483639"},
		{"max.message.bytes", "0", "-1", "at least 0"},
		{"message.timestamp.after.max.ms", "0", "-1", "at least 0"},
		{"message.timestamp.before.max.ms", "0", "-1", "at least 0"},
		{"min.cleanable.dirty.ratio", "0", "-0.01", "from 0 to 1"},
		{"min.cleanable.dirty.ratio", "1.0", "1.01", "from 0 to 1"},
		{"min.cleanable.dirty.ratio", "5e-1", "half", "a decimal number"},
		{"min.compaction.lag.ms", "0", "-1", "at least 0"},
		{"min.insync.replicas", "1", "0", "at least 1"},
		{"remote.copy.lag.bytes", "-1", "-2", "at least -1"},
		{"remote.copy.lag.ms", "-1", "-2", "at least -1"},
		{"retention.bytes", "-9223372036854775808", "-9223372036854775809", "whole number from"},
		{"retention.ms", "-1", "-2", "at least -1"},
		{"retention.ms", " 9223372036854775807", "9223372036854775808", "whole number from"},
		{"retention.ms", "0604800000", "1e3", "whole number in decimal digits"},
		{"segment.bytes", "14", "13", "at least 14"},
		{"segment.bytes", "2147483647", "2147483648", "to 2147483647"},
		{"segment.index.bytes", "4", "3", "at least 4"},
		{"segment.jitter.ms", "0", "-1", "at least 0"},
		{"segment.ms", "1", "0", "at least 1"},
		{"compression.type", " zstd ", "ZSTD", "one of uncompressed, zstd, lz4, snappy, gzip, producer"},
		{"message.timestamp.type", "LogAppendTime", "logappendtime", "one of CreateTime, LogAppendTime"},
		{"preallocate", "False", "0", "true or false"},
		{"cleanup.policy", "compact,compact,delete", "compact;delete", "delete, compact, or both separated by a comma"},
		{"cleanup.policy", "delete, compact", "Compact", "delete, compact, or both separated by a comma"},
		{"cleanup.policy", "delete", "delete,", "delete, compact, or both separated by a comma"},
		{"cleanup.policy", " ", ",", "delete, compact, or both separated by a comma"},
		{"leader.replication.throttled.replicas", "0:1,1:2", "0", "partition:broker"},
		{"leader.replication.throttled.replicas", "0:1,", "0:,", "partition:broker"},
		{"leader.replication.throttled.replicas", "*", "*,0:1", "partition:broker"},
		{"follower.replication.throttled.replicas", "", "none", "partition:broker"},
	} {
		if errs := (topicconfig.Settings{c.key: c.allowed, "vendor.key": "x"}).Validate(); len(errs) != 0 {
			t.Errorf("%s = %q is rejected: %v", c.key, c.allowed, errs)
		}
		errs := topicconfig.Settings{c.key: c.rejected}.Validate()
		named := c.key + " = " + strconv.Quote(c.rejected)
		if len(errs) != 1 || !strings.HasPrefix(errs[0].Error(), named) || !strings.Contains(errs[0].Want, c.want) {
			t.Errorf("%s = %q: %v, want one error with %q", c.key, c.rejected, errs, c.want)
		}
	}
}

func TestKafkaDefaults_AreValidAndNormalized(t *testing.T) {
	t.Parallel()
	defaults := topicconfig.KafkaDefaults()
	if errs := defaults.Validate(); len(errs) != 0 {
		t.Error(errs)
	}

	for key, value := range defaults {
		if got, err := topicconfig.Normalize(key, value); err != nil || got != value {
			t.Errorf("%s: default %q normalizes to %q, %v", key, value, got, err)
		}
	}
}

func TestEqual_IgnoresSpelling(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		key, a, b string
		want      bool
	}{
		{"min.cleanable.dirty.ratio", "0.50", "0.5", true},
		{"min.cleanable.dirty.ratio", "0.51", "0.5", false},
		{"retention.ms", " 604800000 ", "604800000", true},
		{"retention.ms", "0604800000", "604800000", true},
		{"retention.bytes", "9007199254740993", "9007199254740992", false},
		{"retention.bytes", "-9223372036854775808", "-1", true},
		{"retention.bytes", "-1", "0", false},
		{"local.retention.bytes", "-2", "-1", false},
		{"cleanup.policy", "delete, compact", "compact,delete", true},
		{"cleanup.policy", "delete", "compact,delete", false},
		{"preallocate", "TRUE", "true", true},
		{"compression.type", "ZSTD", "zstd", false},
		{"leader.replication.throttled.replicas", "0:1, 0:2", "0:1,0:2", true},
		{"leader.replication.throttled.replicas", "0:2,0:1", "0:1,0:2", false},
		{"vendor.key", " x", "x", true},
		{"retention.ms", "abc", "abc", true},
		{"retention.ms", "abc", "abd", false},
	} {
		if got := topicconfig.Equal(c.key, c.a, c.b); got != c.want {
			t.Errorf("Equal(%s, %q, %q) = %v", c.key, c.a, c.b, got)
		}
	}
}

func TestNormalize_IsIdempotent(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		spec := rapid.SampledFrom(topicconfig.Specs()).Draw(t, "spec")
		text := rapid.OneOf(
			rapid.StringMatching(`[ 0]?-?[0-9]{1,19}(\.[0-9]+)?`), rapid.SampledFrom([]string{"true", " False", ""}),
			rapid.StringMatching(`( ?(delete|compact|0:1)?,){0,4}`), rapid.String(),
		).Draw(t, "text")

		once, err := topicconfig.Normalize(spec.Key, text)
		if err != nil {
			t.Skip("the value is invalid for the type")
		}

		twice, err := topicconfig.Normalize(spec.Key, once)
		if err != nil || once != twice || !topicconfig.Equal(spec.Key, text, once) {
			t.Fatalf("%s: %q becomes %q, then %q (%v)", spec.Key, text, once, twice, err)
		}
	})
}

func TestDiff_OmitsEquivalentValues(t *testing.T) {
	t.Parallel()
	from := topicconfig.Settings{"retention.ms": "1000", "segment.ms": "20000", "min.cleanable.dirty.ratio": "0.5"}
	to := topicconfig.Settings{"retention.ms": " 1000", "min.cleanable.dirty.ratio": "0.50", "segment.bytes": "1048576"}
	want := topicconfig.Alteration{
		Set:    topicconfig.Settings{"segment.bytes": "1048576"},
		Remove: []string{"segment.ms"},
	}
	if diff := cmp.Diff(want, topicconfig.Diff(from, to)); diff != "" {
		t.Error(diff)
	}
	if !topicconfig.Diff(from, from).Empty() || topicconfig.Diff(from, to).Empty() {
		t.Error("Empty must be true for equal maps only")
	}
}

func TestCheckAs_UsesDeclaredType(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		as                   topicconfig.Type
		valid, same, invalid string
	}{
		{topicconfig.Bool, "true", " TRUE", "yes"},
		{topicconfig.Int, "5", "05", "5000000000"},
		{topicconfig.Long, "5000000000", " 5000000000", "much"},
		{topicconfig.Double, "0.5", "0.50", "half"},
	} {
		if err := topicconfig.CheckAs(c.as, "vendor.key", c.valid); err != nil {
			t.Errorf("%q: %v", c.valid, err)
		}
		if err := topicconfig.CheckAs(c.as, "vendor.key", c.invalid); err == nil || err.Key != "vendor.key" {
			t.Errorf("%q is accepted", c.invalid)
		}
		same := topicconfig.EqualAs(c.as, "k", c.valid, c.same)
		other := topicconfig.EqualAs(c.as, "k", c.valid, c.invalid)
		if !same || other {
			t.Errorf("%q must equal %q and not %q", c.valid, c.same, c.invalid)
		}
	}
}

func TestFromBroker_TranslatesNamesAndUnits(t *testing.T) {
	t.Parallel()
	got := topicconfig.FromBroker(map[string]string{
		"log.retention.hours": "168", "log.retention.ms": "", "log.roll.hours": "24", "log.roll.ms": "60000",
		"log.segment.bytes": "104857600", "unrelated": "x", "log.roll.jitter.hours": "many",
	})

	want := topicconfig.Settings{"retention.ms": "604800000", "segment.ms": "60000", "segment.bytes": "104857600"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}

	for _, c := range [][4]string{
		{"log.retention.ms", "1000", "retention.ms", "1000"},
		{"log.retention.minutes", "10", "retention.ms", "600000"},
		{"log.retention.hours", " 168 ", "retention.ms", "604800000"},
		{"log.retention.hours", "-5", "retention.ms", "-1"},
		{"log.retention.hours", "a week", "retention.ms", ""},
		{"message.max.bytes", "5", "max.message.bytes", "5"},
		{"min.insync.replicas", "1", "", ""}, // the same name on topics
		{"num.partitions", "1", "", ""},
	} {
		if key, value, ok := topicconfig.TopicKey(c[0], c[1]); key != c[2] || value != c[3] || ok != (c[2] != "") {
			t.Errorf("%s = %s: %s = %s, %v", c[0], c[1], key, value, ok)
		}
	}
}

func TestValidate_HintKeepsTheNumber(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ key, value, want string }{
		{"retention.bytes", "10GB", `parse_bytes("10GiB")`},
		{"retention.bytes", "1.5 t", `parse_bytes("1.5TiB")`},
		{"retention.bytes", "5 MiB", `parse_bytes("5 MiB")`},
		{"retention.bytes", "ten gigs", "parse_bytes converts"},
		{"retention.ms", "30 Days", `parse_duration_ms("30 days")`},
		{"segment.ms", "1d", "Write 86400000 (1 day) or"},
		{"retention.ms", "6m", "Write 360000 (6 minutes) or"},
		{"segment.bytes", "512MiB", "Write 536870912 (512 MiB) or"},
		{"retention.ms", "3M", "parse_duration_ms converts"},
		{"retention.ms", "1 year", "parse_duration_ms converts"},
	} {
		invalid := topicconfig.Settings{test.key: test.value}.Validate()
		if len(invalid) != 1 || !strings.Contains(invalid[0].Error(), test.want) {
			t.Errorf("%+v: %v", test, invalid)
		}
	}
}
