// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"context"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The cluster is asked what a topic holds only where a limit gets tighter, and after all that may refuse the change. An
// adopted topic is like any other.
func TestLoss_AsksOnlyWhatItNeeds(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, Topics: map[string]int64{"t": 100 << 20}})
	week := map[string]string{"retention.ms": "604800000", "segment.ms": "86400000"}
	fake.CreateTopic(t, "t", 1, week)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := kafkatest.WriteAged(ctx, fake.Bootstrap(), "t", 100, kafkatest.Every(time.Hour, 100)); err != nil {
		t.Fatal(err)
	}
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Write(configured(`"retention.ms" = 604800000, "segment.ms" = "86400000"`))
	importTopic(w, "t")
	for _, tt := range []struct {
		configuration string
		code          int
		offsets       int // requests
		says          string
	}{
		{configured(`"retention.ms" = 604800000, "segment.ms" = "86400000"`), 0, 0, ""},
		{configured(`"retention.ms" = 604800001`), 2, 0, ""},
		{configured(`"retention.ms" = 90000000`), 2, 3, "up to 75.0 MiB of it"},
		{configured(`"retention.ms" = 90000000, "remote.storage.enable" = true, "local.retention.ms" = -1`), 1, 0, ""},
		{unknownUntilApply("l", "1") +
			configured(`"retention.ms" = terraform_data.l.output`), 2, 0, "Records may be deleted"},
		{"", 2, 0, titleDeletesData},
	} {
		w.Write(tt.configuration)
		fake.ForgetRequests()
		got := w.Plan(tt.code)
		got.Contains(t, tt.says)
		if n := fake.Requests()["ListOffsets"]; n != tt.offsets {
			t.Errorf("%s: asks for offsets %d times, want %d", tt.configuration, n, tt.offsets)
		}
	}
	// The disks tell nothing of this one, and its remote tier is empty too.
	fake.CreateTopic(t, "empty", 1, map[string]string{"remote.storage.enable": "true"})
	w.MustRun(tftest.Success, "state", "rm", topicT)
	w.Write(topicAt("t", "empty", 1, ""))
	importTopic(w, "empty")
	w.Write("")
	w.Plan(tftest.Changes).Omits(t, "Warning")
	w.MustRun(tftest.Success, "state", "rm", topicT)
	w.Header = providerBlock(fake.Bootstrap(), "adopt_existing = true")
	w.Write(configured(`"retention.ms" = 90000000`))
	w.Plan(tftest.Changes).Contains(t, "up to 75.0 MiB of it", titleLoses, `"segment.ms" = "86400000"`)
}
