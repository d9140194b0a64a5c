// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-log/tflogtest"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

func TestMessages_StorageLimiter(t *testing.T) {
	t.Parallel()
	s := testSession(t, providerconfig.Settings{Platform: platform.Kafka})
	var all []problem.Problem
	s.limiter.settings.Quota = storagelimit.Settings{Accounting: storagelimit.Measured, Enforcement: storagelimit.Error}
	all = append(all, s.limiter.deferToApply(types.StringUnknown(), true)...)
	all = append(all, s.limiter.diskProblems(measurement.Disks{}, nil, storagelimit.Error)...)
	all = append(all, s.limiter.diskProblems(measurement.Disks{}, context.DeadlineExceeded, storagelimit.Error)...)
	s.limiter.settings.Platform = platform.ApsaraMQ
	all = append(all, s.limiter.diskProblems(measurement.Disks{}, context.DeadlineExceeded, storagelimit.Error)...)
	kafkatest.Messages(t, "Storage limiter", all)
}

// atLull is a log that calls its function just before a wait ends.
type atLull func()

func (f atLull) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte(server.LullMessage)) {
		f()
	}
	return len(line), nil
}

// A first size limit reserves 70 GiB of each disk's 100. The next topic adds 20 GiB, so it waits to warn about that
// limit. Strict enforcement rejects it too, because its name lacks the prefix.
func TestStorageLimiter_FirstWriteDuringAWaitChangesNoVerdict(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.TieredFake())
	fake.CreateTopic(t, "team.t", 1, nil)
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 100 << 30})

	s := testSession(t, providerconfig.Settings{
		Platform: platform.Kafka, TopicPrefix: "team.",
		Kafka: conn.Config{Servers: strings.Split(fake.Bootstrap(), ","), RequestTimeout: time.Minute},
		Quota: storagelimit.Settings{
			CapacityBytes: 300 << 30, LimitPercent: 85, DiskLimitPercent: 85, Enforcement: storagelimit.Strict,
		},
	})
	s.limiter.activity = server.NewActivity()
	c, err := s.open(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	ctx := tflogtest.RootLogger(t.Context(), atLull(func() { s.changes.Record(t.Context(), "created", "user") }))

	existing := plan.TopicSpec{Name: "team.t", Partitions: 1, ReplicationFactor: 3}
	limited := existing
	limited.Settings = topicconfig.Settings{"retention.bytes": "74088185856"}
	if found := s.limiter.checkTopic(ctx, c, c.Diff(&existing, limited), nil); len(found) > 0 {
		t.Fatalf("the first size limit alone gets %+v", found)
	}

	outside := plan.TopicSpec{Name: "other", Partitions: 1, ReplicationFactor: 3, BytesPerSecond: 34_000}
	found := s.limiter.checkTopic(ctx, c, c.Diff(nil, outside), nil)
	if !s.changes.HasWritten() || !problem.HasError(found) {
		t.Errorf("want a wait and an error, got %+v", found)
	}
}
