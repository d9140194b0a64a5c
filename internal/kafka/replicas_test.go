// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
)

// movable starts a fake cluster with one topic of two partitions on brokers 0 and 1.
func movable(t *testing.T) (*kafkatest.Fake, *kafkatest.FakeReassignments) {
	t.Helper()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	return fake, placeTopic(t, fake)
}

func placeTopic(t *testing.T, fake *kafkatest.Fake) *kafkatest.FakeReassignments {
	t.Helper()
	fake.CreateTopic(t, "t", 2, nil)
	reassignments := fake.Reassignments(t)
	reassignments.Place("t", 0, 0)
	reassignments.Place("t", 1, 1)
	return reassignments
}

// replicas returns the assignment of the topic that [movable] created.
func replicas(reassignments *kafkatest.FakeReassignments) [][]int32 {
	return [][]int32{reassignments.Replicas("t", 0), reassignments.Replicas("t", 1)}
}

// An increase keeps the existing replicas, a decrease removes some, and an unchanged factor sends nothing.
func TestSetReplicationFactor_ReassignsAndWaits(t *testing.T) {
	fake, reassignments := movable(t)
	client := connect(t, fake, 10*time.Second)
	ctx := deadline(t, 30*time.Second)
	for _, step := range []struct {
		factor int64
		want   [][]int32
	}{
		{3, [][]int32{{0, 2, 1}, {1, 2, 0}}},
		{3, [][]int32{{0, 2, 1}, {1, 2, 0}}},
		{2, [][]int32{{0, 2}, {1, 2}}},
	} {
		fake.ForgetRequests()
		before := replicas(reassignments)
		if err := client.Replicas.SetReplicationFactor(ctx, "t", step.factor, anywhere); err != nil {
			t.Fatal(err)
		}

		if diff := cmp.Diff(step.want, replicas(reassignments)); diff != "" {
			t.Errorf("to %d:\n%s", step.factor, diff)
		}
		if sent := fake.Requests()["AlterPartitionAssignments"]; sent > 0 && cmp.Equal(before, step.want) {
			t.Error("a topic that is as it should be was moved")
		}
	}

	var few *kafka.BrokersError
	err := client.Replicas.SetReplicationFactor(ctx, "t", 4, anywhere)
	if !errors.As(err, &few) || few.Wanted != 4 || few.Brokers != 3 {
		t.Errorf("more replicas than brokers: %v", err)
	}
}

// One broker shows a partition that was just added, and the next one may not.
func TestSetReplicationFactor_IncludesPartitionsJustAdded(t *testing.T) {
	fake, reassignments := movable(t)
	client, ctx := connect(t, fake, 10*time.Second), deadline(t, 30*time.Second)
	if err := client.Topics.SetPartitions(ctx, "t", 3); err != nil {
		t.Fatal(err)
	}

	reassignments.Place("t", 2, 2)
	reassignments.Lag(2)
	err := client.Replicas.SetReplicationFactor(ctx, "t", 2, anywhere)
	if err != nil || len(reassignments.Replicas("t", 2)) != 2 {
		t.Errorf("replicas %v: %v", reassignments.Replicas("t", 2), err)
	}
}

// A running reassignment to the requested factor is joined, and only the remaining partitions are started. A
// reassignment to a different factor is left alone.
func TestSetReplicationFactor_JoinsOnlyMatchingReassignment(t *testing.T) {
	fake, reassignments := movable(t)
	client := connect(t, fake, 10*time.Second)
	ctx := deadline(t, 30*time.Second)
	reassignments.Begin("t", 0, 2, 1) // old and new replicas add up to three until it finishes
	if err := client.Replicas.SetReplicationFactor(ctx, "t", 2, anywhere); err != nil {
		t.Fatal(err)
	}

	if diff := cmp.Diff([][]int32{{2, 1}, {1, 0}}, replicas(reassignments)); diff != "" {
		t.Error(diff)
	}

	reassignments.Last(-1)
	reassignments.Begin("t", 1, 0, 2)
	fake.ForgetRequests()
	err := client.Replicas.SetReplicationFactor(ctx, "t", 3, anywhere)
	var reassigning *kafka.ReassigningError
	if !errors.As(err, &reassigning) || len(reassigning.Reassignments) != 1 {
		t.Fatalf("%v", err)
	}

	if reassignment := reassigning.Reassignments[0]; reassignment.String() != "partition 1: adding [2], removing [1]" ||
		!cmp.Equal(reassignment.Target, []int64{0, 2}) {
		t.Errorf("%v to %v", reassignment, reassignment.Target)
	}

	for kind, n := range fake.Requests() {
		if strings.HasPrefix(kind, "Alter") || strings.HasPrefix(kind, "Incremental") {
			t.Errorf("%d %s were sent", n, kind)
		}
	}
}

// Both a timeout and a canceled reassignment are reported.
func TestSetReplicationFactor_ReportsUnfinishedReassignment(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(reassignments *kafkatest.FakeReassignments){
		"deadline": func(reassignments *kafkatest.FakeReassignments) { reassignments.Last(-1) },
		"canceled externally": func(reassignments *kafkatest.FakeReassignments) {
			reassignments.OnBegin(func() { go reassignments.Cancel() })
		},
	} {
		inVirtualTime(t, kafkatest.FakeOptions{}, func(t *testing.T, fake *kafkatest.Fake) {
			prepare(placeTopic(t, fake))
			err := connect(t, fake, 2*time.Second).Replicas.SetReplicationFactor(deadline(t, 3*time.Second), "t", 2,
				anywhere)
			var unfinished *kafka.UnfinishedError
			if !errors.As(err, &unfinished) || (len(unfinished.Reassignments) > 0) != (name == "deadline") {
				t.Errorf("%s: %v", name, err)
			}
		})
	}
}

// anywhere assigns replicas regardless of free space.
func anywhere(partitions []placement.Assignment, brokers []placement.Broker, factor int) ([][]int64, error) {
	return placement.Assign(partitions, brokers, factor, placement.Space{}), nil
}
