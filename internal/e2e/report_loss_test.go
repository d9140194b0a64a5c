// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// noFigure is how a topic's row shows a loss whose amount is unknown.
const noFigure = "**may delete records**"

// Each of the 12 partitions of "orders" stores 18 GiB, and the size limit is 17 GiB.
func TestReport_OnlyHasAFigureThatCoversEveryCause(t *testing.T) {
	t.Parallel()
	const limit, figure = `"retention.bytes" = 18253611008`, "**deletes up to 12.0 GiB of records**"
	late := unknownUntilApply("late", "3600000")
	tiers := func(body string) string { return tiered("kafkastorage_topic.orders.name", body+allowRemoteDeletion) }
	limited := keptFor("orders", 7, limit, "")

	expectReports(t, keptFor("orders", 7, "", "")+tiers(""), "", []reportCase{
		{name: "only the size limit", planned: limited + tiers(""), want: []string{figure}},
		{
			name: "an unknown setting that deletes nothing", want: []string{figure},
			planned: late + keptFor("orders", 7, limit+`, "flush.ms" = terraform_data.late.output`, "") + tiers(""),
		},
		{
			name: "a harmless change of the other resource", want: []string{figure},
			planned: limited + tiers(tieredForAnHour),
		},
		{
			name: "an unknown retention", want: []string{noFigure},
			planned: late + tiers("") +
				topic("orders", 12, "config = { "+limit+`, "retention.ms" = terraform_data.late.output }`),
		},
		{
			name: "an unknown switch of the other resource", want: []string{noFigure},
			planned: late + limited + tiers("enabled = terraform_data.late.output < 0"),
		},
		{name: "copying stops", planned: limited + tiers("copy_disabled = true"), want: []string{noFigure}},
	})
}

// Terraform plans a replacement twice. The topic has 6 GiB that are only in the remote tier.
func TestReport_KeepsTheFigureOfAReplacedTieredResource(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(tieredCluster(t)))
	w.ApplyConfig(tiered(`"t"`, tieringInResource))
	file := reportTo(w)

	w.Write(tiered(`"t"`, "enabled = false"+allowRemoteDeletion))
	w.Plan(tftest.Changes, "-replace="+tieredT)

	file.take().Contains(t, "**deletes up to 6.0 GiB of records**")
}

// The size limit falls back to a default that the principal may not read.
func TestReport_HasNoFigureWithoutTheDefaults(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
		Permissions: kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs", "AlterConfigs", "Write"),
	})
	fake.CreateTopic(t, "t", 1, map[string]string{"retention.bytes": "1073741824"})
	fake.WriteAged(t, "t", 1, []time.Duration{72 * time.Hour, 48 * time.Hour, time.Hour})
	w := tftest.WithProvider(t, plainKafka(fake))
	file := reportTo(w)
	imported := func(more string) string {
		return configured(`"retention.ms" = 86400000`+more) + importBlock(topicT, "t")
	}

	w.ExpectPlan(imported(`, "retention.bytes" = 1073741824`), titleDeletes)
	file.take().Contains(t, "**deletes up to 2 records**")

	w.ExpectPlan(imported(""), titleDeletes)
	file.take().Contains(t, noFigure)
}

// The topic stores 7 GiB, and the size limit is 5 GiB.
func TestReport_DataSourceHasNoFigureIfCopyingStops(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(tieredCluster(t)))
	planning := func(settings string) string {
		const limited = tieredOn + `, "retention.ms" = 604800000, "retention.bytes" = 5368709120`
		return dataBlock("planned_topics = { t = { config = { "+limited+settings+" } } }") +
			`output "report" { value = data.kafkastorage_reserved_storage.all.report }`
	}

	w.ExpectPlan(planning(""), "**deletes up to 2.0")
	w.ExpectPlan(planning(`, "remote.log.copy.disable" = true`), noFigure)
}
