// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// The topic gets 2.3 MiB a day, which are 137 MiB in its 60 days. Only the remote tier has enough records to show that
// rate, and Delete discards it. The plan cannot warn, because the provider configuration is unknown.
func TestRealTieringRemoval_MeasuresTheRateBeforeItDeletesTheRemoteTier(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	c := dedicatedReal(t, kafkatest.RealOptions{Tiered: true, Relayed: true})
	c.Relay.SetDisks(100*mebibyte, 0)
	c.create(kafkatest.RealTopic{Name: "t", Partitions: 1, Settings: map[string]string{
		enableKey: "true", retentionMs: "5184000000", "segment.bytes": "1048576", "segment.ms": "3000000",
	}})
	c.do(func(ctx context.Context) error {
		return kafkatest.WriteAgedTo(ctx, c.Bootstrap(), "t", 1, 100_000, hourly(9*24))
	})

	const twoHours = "7200000"
	c.alter("t", kafkatest.RealChange{Set: map[string]string{localKey: twoHours}})
	c.AwaitOffsets(t, "t", 0, func(o kafkatest.Offsets) bool { return o.Latest-o.EarliestLocal <= 3 })

	r := refactoring{before: tiered(`"t"`, "local_retention_ms = "+twoHours+allowRemoteDeletion)}
	w := r.start(t, rotatingProvider(c, 0, "storage_quota {}"))
	w.Header = rotatingProvider(c, 1, "storage_quota {}")
	w.ApplyConfig("").Contains(t, "Warning: "+titleEndsTiering)
}
