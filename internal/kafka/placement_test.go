// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
)

// apart returns the difference between the highest and the lowest number of preferred leaders per broker.
func apart(brokers []Broker, lists [][]int64) int {
	leads := map[int64]int{}
	for _, broker := range brokers {
		leads[broker.ID] = 0
	}

	for _, list := range lists {
		leads[list[0]]++
	}

	counts := slices.Sorted(maps.Values(leads))
	return counts[len(counts)-1] - counts[0]
}

// racksOf counts the racks of the given brokers, or of all brokers if nil.
func racksOf(brokers []Broker, list []int64) int {
	racks := map[string]bool{}
	for _, broker := range brokers {
		if list == nil || slices.Contains(list, broker.ID) {
			racks[broker.Rack] = true
		}
	}

	return len(racks)
}

// Every partition gets the requested number of distinct brokers. An increase keeps all replicas and a decrease adds
// none. Replicas span as many racks as possible, leader balance does not get worse, and the result is deterministic.
func TestPlace_MovesAsLittleAsPossible(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 7).Draw(t, "brokers")
		var brokers []Broker
		var ids []int64
		for i := range n {
			ids = append(ids, int64(i*10+1))
			brokers = append(brokers, Broker{ID: ids[i], Rack: fmt.Sprint("r", rapid.IntRange(0, 3).Draw(t, "rack"))})
		}

		had, factor := rapid.IntRange(1, n).Draw(t, "had"), rapid.IntRange(1, n).Draw(t, "factor")
		var partitions []Assignment
		var lists [][]int64
		for i := range rapid.IntRange(1, 12).Draw(t, "partitions") {
			list := rapid.Permutation(ids).Draw(t, "replicas")[:had]
			lists = append(lists, list)
			partitions = append(partitions, Assignment{
				Partition: int64(i), Replicas: list, InSync: list, Leader: list[0],
			})
		}

		got := place(partitions, brokers, factor)
		for i, list := range got {
			different := len(slices.Compact(slices.Sorted(slices.Values(list))))
			if different != factor || len(list) != factor || len(without(lists[i], list)) != max(0, had-factor) ||
				had == factor && !slices.Equal(lists[i], list) {
				t.Fatalf("%v -> %v", lists[i], list)
			}

			possible := min(factor, racksOf(brokers, nil), racksOf(brokers, lists[i])+max(0, factor-had))
			if racksOf(brokers, list) != possible {
				t.Fatalf("%v -> %v: %d racks are possible (%v)", lists[i], list, possible, brokers)
			}
		}

		if before, after := apart(brokers, lists), apart(brokers, got); after > max(1, before) {
			t.Fatalf("leaders are %d apart, were %d: %v -> %v", after, before, lists, got)
		}
		if diff := cmp.Diff(got, place(partitions, brokers, factor)); diff != "" {
			t.Fatal(diff)
		}
	})
}

// In a cluster that grew from one broker to three, all partitions are on the first. An increase spreads the replicas,
// and also the leaders, which moves no data.
func TestPlace_SpreadsPartitionsOfSingleBroker(t *testing.T) {
	brokers := []Broker{{ID: 1}, {ID: 2}, {ID: 3}}
	partitions := slices.Repeat([]Assignment{{Replicas: []int64{1}, InSync: []int64{1}, Leader: 1}}, 6)
	for factor := 2; factor <= 3; factor++ {
		if got := place(partitions, brokers, factor); apart(brokers, got) > 0 {
			t.Errorf("factor %d: %v", factor, got)
		}
	}
}

// Offline and out-of-sync replicas are removed first, even the preferred leader. The current leader stays unless rack
// awareness requires otherwise.
func TestPlace_RemovesOutOfSyncReplicasAndKeepsLeader(t *testing.T) {
	brokers := []Broker{{ID: 1, Rack: "a"}, {ID: 2, Rack: "b"}, {ID: 3, Rack: "b"}}
	for _, c := range []struct {
		law              string
		replicas, inSync []int64
		leader           int64
		factor           int
		want             []int64
	}{
		{"not in sync goes first", []int64{1, 2, 3}, []int64{1, 3}, 1, 2, []int64{1, 3}},
		{"the preferred leader too", []int64{1, 2, 3}, []int64{2, 3}, 2, 2, []int64{2, 3}},
		{"a dead broker's replica goes", []int64{9, 1, 2}, []int64{9, 1, 2}, 1, 2, []int64{1, 2}},
		{"the leader stays", []int64{1, 2, 3}, []int64{1, 2, 3}, 3, 2, []int64{1, 3}},
		{"no replica is in sync", []int64{1, 2, 3}, nil, -1, 1, []int64{1}},
	} {
		partition := Assignment{Replicas: c.replicas, InSync: c.inSync, Leader: c.leader}
		if diff := cmp.Diff([][]int64{c.want}, place([]Assignment{partition}, brokers, c.factor)); diff != "" {
			t.Errorf("%s:\n%s", c.law, diff)
		}
	}
}
