// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const (
	keptForever = `"segment.bytes" = 1048576, "retention.ms" = -1, `
	tieredOff   = `"remote.storage.enable" = false`
)

// afterDisabling returns a protected workspace whose topic "t" was tiered, and has all its records on the broker.
func afterDisabling(t *testing.T, enabled, disabled string) (realCluster, *tftest.Workspace) {
	t.Helper()
	c := freshReal(t, realTiered)
	w := tftest.WithProvider(t, protected(c))
	w.ApplyConfig(enabled)
	c.Produce(t, "t", filledRecords, filledBytes)
	c.AwaitOffsets(t, "t", 0, func(o kafkatest.Offsets) bool { return o.LatestTiered >= filledLocal })

	w.ApplyConfig(disabled)
	c.AwaitSegments(t, "t", 0, 0)
	return c, w
}

// expectToStayDisabled returns the error of an apply that enables tiered storage again.
func (c realCluster) expectToStayDisabled(w *tftest.Workspace, again, disabled string) tftest.Result {
	c.t.Helper()
	w.Write(again)
	rejected := w.Apply(tftest.Failure)
	rejected.Contains(c.t, titleNotAllowed, "leave tiered storage disabled")
	c.expectAllRecords()

	w.Write(disabled)
	w.Plan(tftest.NoChanges).Omits(c.t, "Warning")
	return rejected
}

func TestRealTieringLoss_ConfigNeedsConsent(t *testing.T) {
	testenv.SkipShort(t)
	with := func(settings, consent string) string {
		return topic("t", 1, "config = { "+keptForever+settings+" }\n"+consent+allowRemoteDeletion)
	}
	const again = tieredOn + `, "local.retention.bytes" = 1048576`
	c, w := afterDisabling(t, with(tieredOn, ""), with(tieredOff, ""))

	rejected := c.expectToStayDisabled(w, with(again, ""), with(tieredOff, ""))
	w.Converge(with(again, regexp.MustCompile(`allow_data_loss = .*`).FindString(rejected.Text)))

	// The loss is real: the broker deletes the old segments, although the remote tier has none of them.
	c.AwaitOffsets(t, "t", 0, func(o kafkatest.Offsets) bool { return o.EarliestLocal >= filledLocal })
	c.AwaitSegments(t, "t", 0, 0)
}

func TestRealTieringLoss_ResourceNeedsTheFlagRemoved(t *testing.T) {
	testenv.SkipShort(t)
	const off = "enabled = false"
	with := func(settings, arguments string) string {
		return configured(keptForever+settings) + tiered(reference, arguments+allowRemoteDeletion)
	}

	t.Run("with the command", func(t *testing.T) {
		c, w := afterDisabling(t, with("", ""), with("", off))
		rejected := c.expectToStayDisabled(w, with("", smallLocal), with("", off))

		command := regexp.MustCompile(`kafka-configs\.sh .*`).FindString(rejected.Text)
		c.Shell(t, strings.Replace(command, "HOST", c.Bootstrap(), 1))
		c.Settle(t)
		w.Converge(with("", smallLocal))
	})

	t.Run("from config", func(t *testing.T) {
		c, w := afterDisabling(t, with(listedFlag, ""), with(listedFlag, off))
		c.expectToStayDisabled(w, with(listedFlag, smallLocal), with(listedFlag, off)).
			Contains(t, "remove it there, and apply only that change")

		w.ApplyConfig(with("", off))
		w.Converge(with("", smallLocal))
	})
}
