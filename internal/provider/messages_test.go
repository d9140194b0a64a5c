// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// What the provider itself tells of the cluster, its answers and the names in a plan.
func TestMessages_OfTheCluster(t *testing.T) {
	t.Parallel()
	settings := providerconfig.Settings{Kafka: kafka.Config{Servers: []string{"b1:9092"}}}
	all := []problem.Problem{connectionProblem(errNoServers, settings)}
	for _, found := range kafka.Problems() {
		err := &kafka.ConnectError{Problem: found, Server: "b1:9092", Detail: "the error of the network"}
		all = append(all, connectionProblem(err, settings))
	}
	all = append(
		all,
		connectionProblem(&kafka.UnsupportedError{Request: "IncrementalAlterConfigs"}, settings),
		connectionProblem(
			&kafka.Error{Request: "Metadata", Broker: "broker 1", Code: "UNKNOWN", Message: "No."},
			settings,
		),
	)
	s := &session{settings: settings, told: map[string]bool{}, topics: newNameUse(), tiers: newNameUse()}
	s.checkNames(s.topics, "topic", "orders", "orders")
	all = append(all, s.checkNames(s.topics, "topic", "", "orders")...)
	all = append(all, s.checkNames(s.topics, "topic", "", "orders")...)
	all = append(all, planAgain("orders", `now has "retention.ms" = "7"`)...)
	all = append(all, s.checkCollision("shop.orders")...)
	all = append(all, s.checkCollision("shop_orders")...)
	all = append(all, s.notValidated(nil)...)
	all = append(all, topicExists("orders", ""))
	inCluster := &cluster{snapshot: &kafka.Snapshot{ClusterID: "oAf8cTdN30lwtb4v13Sv9w"}}
	all = append(all, s.notInState(inCluster, "orders")...)
	all = append(
		all,
		(planned{topicKeys: []string{"local.retention.ms"}, tierKeys: []string{"local.retention.ms"}}).checkOwner(
			"orders",
		)...)

	sent := topicconfig.Change{Set: topicconfig.Settings{"flush.ms": "7"}}
	wanted := "7"
	for _, err := range []error{
		context.DeadlineExceeded,
		&kafka.NotVisibleError{Topic: "orders", Cause: context.Canceled},
		&kafka.NotKeptError{Topic: "orders", Key: "flush.ms", Wanted: &wanted},
		&kafka.MovingError{Topic: "orders"},
		&kafka.UnfinishedError{Topic: "orders", Cause: context.DeadlineExceeded},
		&kafka.BrokersError{Topic: "orders", Wanted: 3, Brokers: 2},
		&kafka.Error{Request: "IncrementalAlterConfigs", Code: "INVALID_CONFIG", Message: "flush.ms must be 6."},
		&kafka.Error{Request: "AlterPartitionReassignments", Code: "INVALID_REPLICA_ASSIGNMENT", Message: "Broker 3."},
	} {
		all = append(all, s.refusal(err, "change", "orders", sent))
	}
	s.settings.Quota = quota.Settings{Accounting: quota.Measured, Enforcement: quota.Error}
	all = append(all, s.notChecked(types.StringUnknown())...)
	all = append(all, s.checkDisks(quota.Disks{}, nil)...)
	all = append(all, s.checkDisks(quota.Disks{Brokers: map[int64]quota.Disk{1: {}}, Silent: []int64{2, 3}}, nil)...)
	all = append(all, s.checkDisks(quota.Disks{}, context.DeadlineExceeded)...)
	s.settings.Platform = reservation.ApsaraMQ
	all = append(all, s.checkDisks(quota.Disks{}, context.DeadlineExceeded)...)
	kafkatest.Messages(t, "The cluster and its answers", all)
}

// Sizes drift, so an apply that has begun is not refused for them. But a topic whose settings were not known at plan
// is checked here first, so it does not pass in silence.
func TestMeasured_OnlyWarnsAfterTheFirstWrite(t *testing.T) {
	t.Parallel()
	limits := quota.Settings{Accounting: quota.Measured, Enforcement: quota.Error, LimitPercent: 85}
	s := &session{settings: providerconfig.Settings{Quota: limits}, told: map[string]bool{}, topics: newNameUse()}
	full := quota.Disks{Brokers: map[int64]quota.Disk{1: {TotalBytes: 100, UsedBytes: 100}}}
	measured, limit := (&plan.Cluster{}).Measure(full, nil, limits)
	s.accounts = &accounts{Cluster: measured, limit: limit, ledger: quota.NewLedger(limit, nil)}
	topic := []plan.State{{Settings: topicconfig.Settings{"retention.ms": "-1"}, BytesPerSecond: 1}}
	for _, severity := range []problem.Severity{problem.Error, problem.Warning} {
		_, problems := s.book(t.Context(), &cluster{}, "b", topic)
		if len(problems) != 1 || problems[0].Severity != severity {
			t.Errorf("want severity %d: %+v", severity, problems)
		}
		refused := severity == problem.Error
		if strings.Contains(fmt.Sprint(problems), "To apply anyway") != refused {
			t.Errorf("refused %v: %+v", refused, problems)
		}
		s.changed(t.Context(), "created", "a")
	}
	if got := s.enforcementOf(true); got != quota.Off {
		t.Errorf("the data source: %s", got)
	}
}
