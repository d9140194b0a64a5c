// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package platform_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

func TestNamed(t *testing.T) {
	t.Parallel()
	for name, limit := range map[string]int64{
		"kafka": 85, "event_streams": 90, "msk": 85, "msk_express": 85, "apsaramq": 85,
	} {
		if p, err := platform.Named(name); err != nil || p.Name != name || p.LimitPercent != limit {
			t.Errorf("%s: %q with a limit of %d%%, %v", name, p.Name, p.LimitPercent, err)
		}
	}

	if _, err := platform.Named("eventstreams"); err == nil || !strings.Contains(err.Error(), "event_streams") {
		t.Errorf("the error must list the valid platforms: %v", err)
	}
}

func TestAt_RecognizesServerlessHosts(t *testing.T) {
	t.Parallel()
	for host, want := range map[string]platform.Platform{
		"boot-a1.c1.kafka-serverless.us-east-1.amazonaws.com:9098":         platform.MSKServerless,
		"b-1.orders.a1b2c3.c2.kafka.eu-west-1.amazonaws.com:9098":          platform.MSK,
		"alikafka-serverless-cn-abc01-1000-vpc.alikafka.aliyuncs.com:9092": platform.ApsaraMQServerless,
		"pkc-abc12.eu-west-1.aws.confluent.cloud:9092":                     platform.ConfluentCloud,
		"alikafka-pre-cn-abc01-1-vpc.alikafka.aliyuncs.com:9092":           platform.MSK,
	} {
		if got := platform.MSK.At([]string{host}); got.Title != want.Title || got.Name != "msk" {
			t.Errorf("%s: %s, named %q", host, got.Title, got.Name)
		}
	}
}

func TestDefaults_DifferByPlatform(t *testing.T) {
	t.Parallel()
	for want, p := range map[int64]platform.Platform{2094713344: platform.Kafka, 1578813952: platform.EventStreams} {
		settings := topicconfig.Settings{"cleanup.policy": "compact,delete", "retention.bytes": "1000000000"}
		got, err := p.Reservation.Of(reservation.Input{
			Partitions: 1, ReplicationFactor: 1, Settings: settings.Over(p.Defaults),
		})
		if err != nil || got.ReservedBytes != want {
			t.Errorf("%s: %d, %v; want %d", p.Name, got.ReservedBytes, err, want)
		}
	}
}

// The ranges come from the IBM Event Streams FAQ (in binary units) and the MSK Developer Guide, read and write
// configurations. 300000 ms is 5 minutes, 604800000 ms is 7 days, and 2592000000 ms is 30 days.
func TestRules_KeysAndRanges(t *testing.T) {
	t.Parallel()
	eventStreams, express := platform.EventStreams.Topics, platform.MSKExpress.Topics
	if diff := cmp.Diff([]string{
		"cleanup.policy", "message.audit.enable", "retention.bytes", "retention.ms",
		"segment.bytes", "segment.index.bytes", "segment.ms",
	}, eventStreams.Keys()); diff != "" {
		t.Error(diff)
	}

	if diff := cmp.Diff([]string{
		"cleanup.policy", "compression.type", "delete.retention.ms", "max.compaction.lag.ms", "max.message.bytes",
		"message.timestamp.after.max.ms", "message.timestamp.before.max.ms", "message.timestamp.type",
		"min.compaction.lag.ms", "retention.bytes", "retention.ms",
	}, express.Keys()); diff != "" {
		t.Error(diff)
	}

	for _, c := range []struct {
		rules                  *topicconfig.Rules
		key, allowed, rejected string
	}{
		{eventStreams, "retention.bytes", "102400", "102399"},
		{eventStreams, "retention.bytes", "2199023255552", "2199023255553"},
		{eventStreams, "retention.bytes", "1073741824", "-1"},
		{eventStreams, "segment.bytes", "102400", "102399"},
		{eventStreams, "segment.bytes", "2147483647", "2147483648"},
		{eventStreams, "segment.index.bytes", "102400", "102399"},
		{eventStreams, "segment.index.bytes", "1073741824", "1073741825"},
		{eventStreams, "segment.ms", "300000", "299999"},
		{eventStreams, "segment.ms", "2592000000", "2592000001"},
		{eventStreams, "retention.ms", "-1", "-2"},
		{eventStreams, "cleanup.policy", "compact,delete", "Compact"},
		{platform.ApsaraMQ.Topics, "max.message.bytes", "10485760", "10485761"},
		{platform.MSKServerless.Topics, "max.message.bytes", "8388608", "8388609"},
		{express, "max.compaction.lag.ms", "604800000", "604799999"},
		{express, "retention.bytes", "-1", "much"},
		{express, "message.timestamp.type", "LogAppendTime", "append"},
	} {
		if err := c.rules.Check(c.key, c.allowed); err != nil {
			t.Errorf("%s = %s is rejected: %v", c.key, c.allowed, err)
		}
		if c.rules.Check(c.key, c.rejected) == nil {
			t.Errorf("%s = %s is accepted", c.key, c.rejected)
		}
	}

	for n, want := range map[int64]string{
		5028479: "0 false", 11534336: "11534336 true", 1 << 50: "2199023255552 true",
	} {
		if fit, ok := eventStreams.Fit("retention.bytes", n); fmt.Sprint(fit, ok) != want {
			t.Errorf("Fit(%d) = %d, %v; want %s", n, fit, ok, want)
		}
	}

	if _, ok := express.Fit("local.retention.bytes", 12345); ok {
		t.Error("Fit succeeded for a setting that is not allowed")
	}
}
