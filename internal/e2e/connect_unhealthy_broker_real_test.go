// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real && unix

package e2e_test

import (
	"syscall"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// threeProcesses returns a cluster that keeps a failed broker in its metadata, and a workspace with one applied topic.
func threeProcesses(t *testing.T) (*kafkatest.Separate, *tftest.Workspace, string) {
	t.Helper()
	cluster := kafkatest.StartSeparate(t, kafkatest.RealOptions{
		Nodes: 3, Config: map[string]string{"broker.session.timeout.ms": "3600000"},
	})
	cluster.AwaitHealthy(t.Context(), t)

	w := tftest.WithProvider(t, providerBlock(cluster.Bootstrap(), "request_timeout = \"8s\"\nstorage_quota {}"))
	applied := topic("t", 3, "replication_factor = 3")
	w.ApplyConfig(applied)
	cluster.AwaitHealthy(t.Context(), t)
	if err := kafkatest.WriteAgedTo(t.Context(), cluster.Bootstrap(), "t", 3, 1000, hourly(48)); err != nil {
		t.Fatal(err)
	}
	return cluster, w, applied
}

// KAFKASTORAGE_CASES sets the number of plans.
func TestRealUnhealthyBroker_CrashFailsNoPlan(t *testing.T) {
	testenv.SkipShort(t)
	cluster, w, applied := threeProcesses(t)
	cluster.Follower(t).Kill()

	w.Write(applied + weekOf(1))
	for range tftest.CasesOr(10) {
		got := w.Plan(tftest.Changes)
		got.Contains(t, titleUnresponsive)
		got.Omits(t, "Write rates cannot be measured")
	}
}

// The topic gets 2.4 MB a day, so 110 days on three replicas are 792 MB, or 264% of the budget. The cluster has Kafka's
// default timeouts, and the provider has its own.
func TestRealUnhealthyBroker_CrashLetsNoOversizedPlanPass(t *testing.T) {
	testenv.SkipShort(t)
	const documentedWait = 13500 * time.Millisecond

	for name, choose := range map[string]func(*kafkatest.Separate, testing.TB) *kafkatest.SeparateNode{
		"ordinary broker":   (*kafkatest.Separate).Follower,
		"active controller": (*kafkatest.Separate).ActiveController,
	} {
		t.Run(name, func(t *testing.T) {
			cluster := kafkatest.StartSeparate(t, kafkatest.RealOptions{Nodes: 3})
			cluster.AwaitHealthy(t.Context(), t)
			leader := choose(cluster, t)
			cluster.CreateLedBy(t, "t", leader)
			cluster.AwaitHealthy(t.Context(), t)
			if err := kafkatest.WriteAged(t.Context(), cluster.Bootstrap(), "t", 100_000, hourly(72)); err != nil {
				t.Fatal(err)
			}

			w := limitedWorkspace(t, cluster, "kafka",
				"capacity_bytes = 300000000", "limit_percent = 100", `accounting = "measured"`)
			w.ApplyConfig(topic("t", 1, ""))
			w.ExpectError(configured(`"retention.ms" = 9504000000`), titleLimit)

			leader.Kill()
			killed, plan := time.Now(), w.Start("plan", "-no-color", "-input=false")
			cluster.AwaitFailover(t, "t", leader)
			failover, got := time.Since(killed), plan.Wait()
			t.Logf("the failover took %v, and the plan ended with exit code %d", failover, got.Code)

			// On a busy machine, Kafka itself can take longer than the wait. The manual then only promises a warning.
			if failover <= documentedWait {
				got.Contains(t, "Error: "+titleLimit)
			} else if got.Code == tftest.Success {
				got.Contains(t, "Warning: Topic growth is unknown")
			}
		})
	}
}

// The other brokers forward the request for the defaults to the frozen node, and wait for it for 30 seconds.
func TestRealUnhealthyBroker_FrozenControllerFailsNoUnchangedPlan(t *testing.T) {
	testenv.SkipShort(t)
	cluster, w, _ := threeProcesses(t)
	if err := cluster.ActiveController(t).Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}

	for range tftest.CasesOr(2) {
		w.Plan(tftest.NoChanges).Omits(t, "Warning")
	}
}
