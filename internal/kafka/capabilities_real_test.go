// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package kafka_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// The expected intervals are those of the tiered test cluster.
func TestRealCapabilities_ReportVersionAndTieredStorage(t *testing.T) {
	testenv.SkipShort(t)
	for _, release := range kafkatest.RealVersions() {
		t.Run(release, func(t *testing.T) {
			version, _ := topicconfig.ParseVersion(release)
			want := kafka.Capabilities{
				Version: version, KRaft: true,
				TieredStorage: topicconfig.SupportOn, CheckIntervalMs: 500, TaskIntervalMs: 500,
			}

			real := kafkatest.StartReal(t, kafkatest.RealOptions{Version: release, Tiered: true})
			client := over(t, 20*time.Second, nil, strings.Split(real.Bootstrap(), ",")...)
			got, err := client.Cluster.Capabilities(deadline(t, time.Minute))
			if diff := cmp.Diff(want, got); diff != "" || err != nil {
				t.Error(diff, err)
			}
		})
	}
}
