// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"os"
	"sync"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// disturbable is a fake cluster, or the relay of a real one.
type disturbable interface {
	Disturb(testing.TB, kafkatest.Disturbance) (remove func() (hits int))
}

// interruptAt applies, and presses Ctrl-C when a write reaches the cluster. block is called first, and must keep the
// provider from finishing that write. Its fault is removed after the apply.
func interruptAt(w *tftest.Workspace, c disturbable, write string, block func() (remove func() int)) tftest.Result {
	w.T.Helper()
	blocked := make(chan func() int, 1)
	defer c.Disturb(w.T, kafkatest.Disturbance{
		Request: write, Writes: true, How: kafkatest.Delay, OnHit: sync.OnceFunc(func() { blocked <- block() }),
	})()

	apply := w.Start("apply", "-no-color", "-input=false", "-auto-approve")
	select {
	case unblock := <-blocked:
		defer unblock()
	case <-apply.Done:
		w.T.Fatal(apply.Wait().Text)
	}

	if err := apply.Command.Process.Signal(os.Interrupt); err != nil {
		w.T.Fatal(err)
	}
	return apply.Wait()
}

func expectInterrupted(t *testing.T, got tftest.Result) {
	t.Helper()
	got.Contains(t, "Error: "+titleInterrupted, "may have executed", "Plan again")
	got.Omits(t, "rejected", "cannot be reached", "timed out")
}

// If a row has a read, the write succeeds, and the provider waits for that read to confirm it. Otherwise it keeps
// repeating a throttled write.
func TestApply_InterruptedWriteIsNotRejected(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const alter = "IncrementalAlterConfigs"
	plain, acl := topic("t", 1, ""), tftest.Access("t", "User:app", tftest.ReadTopics("t"))
	withTiers := plain + tiered(reference, tieringInResource)
	user := tftest.ScramUser("t", "app", "512", `password = "of-a-test"`)
	quota := tftest.UserQuota("t", "app", 1024, "")

	for _, test := range []struct{ name, before, after, write, read string }{
		{"create a topic", "", plain, "CreateTopics", ""},
		{"change its settings", plain, configured(`"flush.ms" = 7`), alter, "DescribeConfigs"},
		{"add partitions", plain, topic("t", 2, ""), "CreatePartitions", "Metadata"},
		{"delete a topic", plain, "", "DeleteTopics", "Metadata"},
		{"enable tiered storage", plain, withTiers, alter, "DescribeConfigs"},
		{"disable tiered storage", withTiers, plain, alter, ""},
		{"create an ACL", "", acl, "CreateACLs", ""},
		{"delete an ACL", acl, "", "DeleteACLs", "DescribeACLs"},
		{"create a user", "", user, "AlterUserSCRAMCredentials", ""},
		{"delete a user", user, "", "AlterUserSCRAMCredentials", ""},
		{"create a client quota", "", quota, "AlterClientQuotas", ""},
		{"delete a client quota", quota, "", "AlterClientQuotas", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			fake := kafkatest.StartFake(t, tieredFake())
			w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), ""))
			w.ApplyConfig(test.before)

			w.Write(test.after)
			expectInterrupted(t, interruptAt(w, fake, test.write, func() func() int {
				if test.read != "" {
					return fake.Disturb(t, kafkatest.Disturbance{Request: test.read, How: kafkatest.Ignore})
				}
				return fake.Fail(t, kafkatest.Fault{Request: test.write, Code: "THROTTLING_QUOTA_EXCEEDED"})
			}))

			if test.read == "" { // nothing was executed
				w.Plan(tftest.Changes)
			}
			w.Apply(tftest.Success)
			w.Plan(tftest.NoChanges)
		})
	}
}
