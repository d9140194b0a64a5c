// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"fmt"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The quota allows one of these topics every six seconds, so ten take twice the request timeout.
func TestRealApply_KeepsEveryTopicUnderAMutationQuota(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const topics = 10
	c := dedicatedReal(t, kafkatest.RealOptions{})
	tftest.WithProvider(t, plainKafka(c)).
		Converge(tftest.ClientQuota("all", "user = \"<default>\"\ncontroller_mutation_rate = 10"))
	c.Settle(t)

	w := tftest.WithProvider(t, plainKafka(c))
	w.Write(topicAt("t", "t${count.index}", 60, fmt.Sprint("count = ", topics)))
	applied := w.Run("apply", "-no-color", "-auto-approve", "-input=false")
	if applied.Code != tftest.Success {
		t.Errorf("the apply failed:\n%s", applied.Text)
	}

	state := w.MustRun(tftest.Success, "state", "list")
	for i := range topics {
		exists, isInState := c.has(fmt.Sprint("t", i)), state.Count(fmt.Sprintf("%s[%d]", topicT, i)) > 0
		if !exists || !isInState {
			t.Errorf("topic %d exists: %t, and is in the state: %t", i, exists, isInState)
		}
	}
}
