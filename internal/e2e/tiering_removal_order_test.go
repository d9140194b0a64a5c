// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// These tests use the plugin protocol, because they need Terraform's calls in a given order.

// afterDeletedTiering plans to delete the tiered storage resource of topic "t" in a [monthlyCluster]. It returns the
// messages of that call, and a topic resource in the same process.
func afterDeletedTiering(t *testing.T, dailyGiB int64, topicState string) (messages string, topic *protocolResource) {
	t.Helper()
	server, schema := configuredAs(t, monthlyCluster(t, dailyGiB), "1.17.0", false, tftypes.Value{})
	existing := func(kind, state string) *protocolResource {
		r := &protocolResource{t: t, server: server, kind: kind}
		r.valueOf, _ = schema.ResourceSchemas[kind].ValueType().(tftypes.Object)
		r.state = r.encode(r.decode(state))
		return r
	}

	tiers := existing(tieredKind, `{"id": "t", "topic": "t", "enabled": true, "delete_remote_data_on_disable": true}`)
	tiers.refresh()
	return titlesOf(tiers.planDestroy().Diagnostics), existing(topicKind, topicState)
}

// Without tiering, "t" takes the disks from 27% to 72%. Two weeks at the other topic's rate are another 14%.
func TestTieringRemoval_WarnsAfterTheGrowthOfAnotherTopic(t *testing.T) {
	t.Parallel()
	removal, other := afterDeletedTiering(t, 20,
		`{"id": "other", "name": "other", "partitions": 1, "replication_factor": 3}`)
	if strings.Contains(removal, titleEndsTiering) {
		t.Fatal(removal)
	}

	// With -minimal-refresh, Terraform discards the first plan.
	const longer = `{"name": "other", "throughput_bytes_per_second": 125000, "config": {"retention.ms": "1209600000"}}`
	first := titlesOf(other.plan(longer).Diagnostics)
	other.refresh()
	second := titlesOf(other.plan(longer).Diagnostics)
	if !strings.Contains(first, titleEndsTiering) || !strings.Contains(second, titleEndsTiering) {
		t.Errorf("the first plan has:\n%s\nand the second:\n%s", first, second)
	}
}

func TestTieringRemoval_WarnsOnceIfItsTopicChangesToo(t *testing.T) {
	t.Parallel()
	removal, own := afterDeletedTiering(t, 40, `{"id": "t", "name": "t", "partitions": 1, "replication_factor": 3}`)

	own.refresh()
	change := titlesOf(own.plan(`{"name": "t", "partitions": 2, "config": {"retention.ms": "2592000000"}}`).Diagnostics)
	if !strings.Contains(removal, titleEndsTiering) || strings.Contains(change, titleEndsTiering) ||
		strings.Contains(change, "ERROR") {
		t.Errorf("the deletion has:\n%s\nand the topic:\n%s", removal, change)
	}
}
