// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package measurement_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
)

// Brokers 0 and 1 store 10 and 70 bytes of a partition, and broker 2 does not respond.
func TestStoredByTopic(t *testing.T) {
	t.Parallel()
	id := measurement.Partition{Topic: "t"}
	dirs := []measurement.LogDir{
		{Broker: 0, Replicas: map[measurement.Partition]int64{id: 10}},
		{Broker: 1, Replicas: map[measurement.Partition]int64{id: 70}},
	}

	for name, test := range map[string]struct {
		assignments    []placement.Assignment
		partition, all int64
	}{
		"the leader decides":         {[]placement.Assignment{{Leader: 0, Replicas: []int64{0, 1}}}, 10, 80},
		"a follower is missing":      {[]placement.Assignment{{Leader: 0, Replicas: []int64{0, 1, 2}}}, 10, 90},
		"the leader is missing":      {[]placement.Assignment{{Leader: 2, Replicas: []int64{0, 1, 2}}}, 70, 150},
		"a replica is being removed": {[]placement.Assignment{{Leader: 0, Replicas: []int64{0}}}, 10, 10},
		"the topic is hidden":        {nil, 70, 80},
	} {
		got := measurement.StoredByTopic(dirs, func(string) []placement.Assignment { return test.assignments })["t"]
		if got.Partitions[0] != test.partition || got.ReplicaBytes != test.partition || got.Bytes != test.all {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
