// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func TestReport_ShowsNoSettingWithTwoEqualValues(t *testing.T) {
	t.Parallel()
	with := func(settings string) string { return topic("orders", 12, "config = { "+settings+" }") }
	const week = `"retention.ms" = 604800000, `

	expectReports(t, with(week), "", []reportCase{
		{
			name: "a default is written", provider: onDisks, planned: with(week + `"local.retention.bytes" = -2`),
			want: []string{"| `local.retention.bytes` keeps its effective value |"},
		},
		{
			name: "a default is removed, beside a change", provider: onDisks, planned: with(`"segment.ms" = 86400000`),
			want: []string{"| `segment.ms` 7 days → 1 day<br>`retention.ms` keeps its effective value |"},
		},
		{
			name: "rounding would hide the change", provider: onDisks, planned: with(`"retention.ms" = 604800001`),
			want: []string{"| `retention.ms` 604,800,000 → 604,800,001 |"},
		},
	})
}

func TestReport_APurgeDoesNotReadAsAnIncrease(t *testing.T) {
	t.Parallel()
	expectReports(t, keptFor("orders", 7, "", ""), "", []reportCase{{
		name: "10 milliseconds", planned: topic("orders", 12, `config = { "retention.ms" = 10 }`),
		want: []string{"`retention.ms` 7 days → 10 milliseconds"},
	}})
}

func TestReport_AgreesWithTheWarnings(t *testing.T) {
	t.Parallel()
	const compact = `"cleanup.policy" = "compact"`
	logs, orders := keptFor("logs", 7, "", ""), keptFor("orders", 7, "", "")
	payments := func(more string) string { return topic("payments", 6, "config = { "+compact+more+" }") }
	applied := logs + orders + payments("")

	expectReports(t, applied, "", []reportCase{
		{ // 611.5 + 12 × 101 GiB of 1,024
			name: "a size limit without a rate", provider: onDisks, omits: []string{"Fits"},
			planned: applied + keptFor("new", 7, `"retention.bytes" = 107374182400`, "replication_factor = 3"),
			want:    []string{"**Passes with a storage warning.** In the worst case", "broker 0 to 179%. 1 topic"},
		},
		{ // 316 + 8 × 141 + 12 GiB
			name: "a higher rate", provider: onDisks, planned: keptFor("logs", 8, "", "") + orders + payments(""),
			want: []string{"broker 0 to 143%. 1 topic"}, omits: []string{"Fits"},
		},
		{ // the compacted topics store 291 + 93 GiB, and "orders" reaches 14 × 30 + 12
			name: "compaction frees nothing", provider: onDisks, want: []string{"from 60% to 80%"},
			planned: keptFor("logs", 7, compact, "") + keptFor("orders", 14, "", "") + payments(""),
		},
		{ // the other topics have 390 GiB, and 24 partitions reach 15 GiB and most of a segment
			name: "added partitions fill a size limit", provider: onDisks, want: []string{"from 60% to 76%"},
			planned: logs + payments("") +
				topic("orders", 24, `config = { "retention.ms" = 1209600000, "retention.bytes" = 16106127360 }`),
		},
		{
			name: "a compaction lag", provider: inBudget, omits: []string{"Fits"},
			planned: logs + orders + payments(`, "min.compaction.lag.ms" = 2592000000`),
			want:    []string{"**Storage was not checked** for 1 topic", "Warning: Topic growth is unknown"},
		},
		{
			name: "rarer compaction", provider: onDisks, omits: []string{"no growth", "Fits", "Warning"},
			planned: logs + orders + payments(`, "min.cleanable.dirty.ratio" = 0.9`),
			want:    []string{"**Storage was not checked** for 1 topic", "| not checked: compaction changes |"},
		},
		{
			name: "no compression", provider: onDisks, omits: []string{"no growth", "Fits"},
			planned: keptFor("logs", 7, `"compression.type" = "uncompressed"`, "") + orders + payments(""),
			want:    []string{"| not checked: compression changes |"},
		},
	})
}

// Each topic without a rate is guessed to take 1% of a disk, which is 10.24 GiB. The table has the figures without
// the plan, afterwards and at the peak.
func TestReport_FiguresIncludeTheGuesses(t *testing.T) {
	t.Parallel()
	logs, orders := keptFor("logs", 7, "", ""), keptFor("orders", 7, "", "")
	guessed := manyTopics("new", 24, "replication_factor = 3\nconfig = { \"retention.ms\" = 604800000 }")
	const with = "With the guessed sizes, the fullest disk goes from 60% to "

	expectReports(t, logs+orders, "", []reportCase{
		{ // 611.5 + 24 × 10.24 GiB
			name: "only guesses", provider: onDisks, planned: logs + orders + guessed,
			want: []string{with + "84%", "| 59.8% | 83.8% | 83.8% |"},
		},
		{ // "orders" frees 220.6 GiB, but not before the peak
			name: "a deletion", provider: onDisks, planned: logs + guessed,
			want: []string{with + "63%", "| 59.8% | 62.2% | 83.8% |"},
		},
		{ // "orders" frees four days, which are 120 GiB
			name: "a saving", provider: onDisks, planned: logs + keptFor("orders", 3, "", "") + guessed,
			want: []string{with + "72%", "| 59.8% | 72.0% | 83.8% |"},
		},
		{
			name: "a topic that is not counted", provider: onDisks,
			planned: keptFor("logs", 7, `"compression.type" = "uncompressed"`, "") + orders + guessed,
			want:    []string{"Counting only what is known or guessed, the fullest disk goes from 60% to 84%"},
		},
	})
}

// The brokers store the last 60 hours of a topic that should keep 12 of them locally: 615 of 1,024 GiB. With half a
// segment in each partition, that is 61%.
func TestReport_ShowsNoSavingWhileUploadsFail(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	if err := fake.SimulateTraffic(1<<40, []kafkatest.FakeTraffic{{
		Topic: "stalled", Partitions: 12, Retention: 30 * 24 * time.Hour,
		StoredBytes: 615 << 30, LastDayBytes: 246 << 30, BytesPerDay: 246 << 30, RemoteBytes: 2000 << 30,
	}}); err != nil {
		t.Fatal(err)
	}
	keptLocally := func(hours int) string {
		return keptFor("stalled", 30,
			fmt.Sprint(`"remote.storage.enable" = true, "local.retention.ms" = `, hours*3_600_000), "")
	}
	w := limitedWorkspace(t, fake, "kafka")
	w.ApplyConfig(keptLocally(12))
	file := reportTo(w)

	w.ExpectPlan(keptLocally(1), "1 to change")

	report := file.take()
	report.Contains(t, "The fullest disk stays at 61%", "| no growth |")
	report.Omits(t, "−")
}

// At 100 kB/s, a day is 8.0 GiB. With an active segment of 1 GiB, three replicas have 27 GiB.
func TestReport_ShowsATieredTopicAsItEndsUp(t *testing.T) {
	t.Parallel()
	const rate = "replication_factor = 3\nthroughput_bytes_per_second = 100000\n"
	row := []string{"| `t` | new | +27."}

	expectReports(t, "", "", []reportCase{
		{name: "in config", provider: onDisks, want: row, planned: topic("t", 1, rate+tieringInConfig)},
		{
			name: "in a resource", provider: onDisks, want: row,
			planned: topic("t", 1, rate) + tiered(reference, tieringInResource),
		},
	})
}

func TestReport_ShowsTheWorstCaseOfABatchTopic(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	if err := fake.SimulateTraffic(1<<40, []kafkatest.FakeTraffic{{
		Topic: "batch", Partitions: 12, Retention: 30 * 24 * time.Hour,
		StoredBytes: 13 << 30, LastDayBytes: 1 << 30, BytesPerDay: 1 << 30, IdleDays: []int{0, 2, 4, 6},
	}}); err != nil {
		t.Fatal(err)
	}
	w := limitedWorkspace(t, fake, "kafka")
	file := reportTo(w)

	w.ExpectPlan(keptFor("batch", 365, "", ""), "1 to add")

	file.take().Contains(t, "30 days → 365 days | up to +")
}

func TestReport_HasARowExactlyForEachChangedResource(t *testing.T) {
	t.Parallel()
	topics := func(days int, more string) string {
		return keptFor("logs", 7, more, "") + keptFor("orders", days, more, "")
	}
	access := func(more string) string { return tftest.Access("a", "User:a", tftest.ReadTopics("logs")+more) }
	user, tiers := tftest.ScramUser("a", "a", "512", `password = "a-secret"`), tiered(`"payments"`, "")

	expectReports(t, topics(7, "")+tiers+access("")+user, "", []reportCase{
		{
			name: "null entries", planned: topics(8, `"retention.bytes" = null`) + tiers + access("") + user,
			want: []string{"1 topic changes"}, omits: []string{"`logs`"},
		},
		{
			name: "exclusive", planned: topics(7, "") + tiers + access("exclusive = true") + user,
			want: []string{"| `User:a` | ACLs | only in Terraform's state |"}, omits: []string{"No change"},
		},
		{
			name: "the deletion flag", want: []string{"| `payments` | only in Terraform's state |"},
			planned: topics(7, "") + tiered(`"payments"`, allowRemoteDeletion) + access("") + user,
		},
		{
			name: "a password that is left alone", want: []string{"| SCRAM user | only in Terraform's state |"},
			planned: topics(7, "") + tiers + access("") + tftest.ScramUser("a", "a", "512", ""),
		},
		{
			name: "many edits", want: []string{"adds `allow write topics *`"}, omits: []string{"and 1 more"},
			planned: topics(7, "") + tiers + access("") + user +
				tftest.Access("b", "User:b", `topics = { read = ["a", "b", "c"], write = ["*"] }`),
		},
	})
}

func TestReport_ShowsWhatExclusiveDeletes(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	tftest.WithProvider(t, plainKafka(fake)).ApplyConfig(tftest.Access("a", "User:a", tftest.ReadTopics("other")))
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "adopt_existing = true"))
	file := reportTo(w)

	w.ExpectPlan(tftest.Access("a", "User:a", tftest.ReadTopics("own")+"exclusive = true"), "1 to add")

	file.take().Contains(t, "**Revokes access for 1 principal.**", "**removes** `allow read topics other`")
}

// The topic falls back to a retention that the principal may not read.
func TestReport_DeniesNoLossWithoutTheDefaults(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
		Permissions: kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs", "AlterConfigs"),
	})
	fake.CreateTopic(t, "t", 1, map[string]string{"retention.ms": "86400000"})
	w := tftest.WithProvider(t, plainKafka(fake))
	file := reportTo(w)

	w.ExpectPlan(topic("t", 1, "")+importBlock(topicT, "t"), "1 to change")

	report := file.take()
	report.Contains(t, "**Data loss was not checked** for 1 topic")
	report.Omits(t, deniesLoss)

	// This override equals Kafka's default, but the cluster may have another.
	alter(t, fake, "t", map[string]string{"retention.ms": "604800000"})
	w.Plan(tftest.Changes)
	file.take().Contains(t, "`retention.ms` 7 days → unknown")

	w.Env["KAFKASTORAGE_DATA_LOSS_PROTECTION"] = "true"
	w.Plan(tftest.Failure).Contains(t, "Error: "+titleNotAllowed, "a default that cannot be read")
}

// Three replicas of "payments" store 279 GiB, and reserve nothing.
func TestReport_LimitExceededAgreesWithIt(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, withQuota(sandboxCluster(t), "kafka", 200<<30, `topic_prefix = "payments"`))

	w.ExpectPlan(dataBlock("enforce = true")+`output "all" { value = data.kafkastorage_reserved_storage.all }`,
		"limit_exceeded = true", "storage is above the limit", "over the limit of 170.0 GiB")
}

// The topic that grows makes both plans measure the rates.
func TestReport_SearchesAShrinkingTopicOnce(t *testing.T) {
	t.Parallel()
	fake := sandboxCluster(t)
	w := limitedWorkspace(t, fake, "kafka")
	w.Write(keptFor("logs", 2, "", "") + keptFor("orders", 8, "", ""))
	requests := func() int {
		fake.ForgetRequests()
		w.Plan(tftest.Changes)
		return fake.Requests()["ListOffsets"]
	}

	without := requests()
	reportTo(w)
	if with := requests(); with != without {
		t.Errorf("%d requests with a report, and %d without", with, without)
	}
}

// The first line has the limit and the figure of the error or warning, and no other.
func TestReport_RepeatsTheMessage(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const replicas = "replication_factor = 3\n"
	large := topic("new", 3, replicas+keepsBytes(300<<30))
	fake := sandboxCluster(t)

	for _, test := range []struct {
		name, platform, quota, planned string
		changed                        int
		line, elsewhere, omits         []string
	}{
		{
			name: "a partition limit", quota: "max_partitions = 40", planned: topic("new", 30, ""),
			line: []string{"does not fit.** With topic `new`, the topics would have 60 partitions", "is 40."},
		},
		{ // each guess adds 1% to a disk at 59.7%
			name: "guessed sizes", quota: "limit_percent = 65", planned: manyTopics("new", 8, replicas), changed: 8,
			line:      []string{"This plan would fill broker 0 to 68%", "above the limit of 65%"},
			elsewhere: []string{"| +30.7 GiB (a guess) |"}, omits: []string{"not checked", "figures omit"},
		},
		{
			name: "a guess that passes", planned: topic("new", 1, replicas), omits: []string{"figures omit", "Fits"},
			line: []string{"**Storage was only guessed** for 1 topic", "With the guessed sizes, the fullest disk"},
		},
		{ // 611.5 + 7 × 70.4 + 12 GiB are just over 109%
			name:    "an ordinary rejection",
			planned: keptFor("new", 7, "", replicas+"throughput_bytes_per_second = 875000"),
			line:    []string{"would fill broker 0 to 110%. The limit is 85%. At least 1 topic would change.\n"},
		},
		{ // 611.5 + 3 × 301 GiB
			name: "a worst case", planned: large,
			line: []string{"storage warning.** In the worst case, the plan so far fills broker 0 to 148%."},
		},
		{
			name: "a worst case above the limit", quota: "limit_percent = 55", planned: large,
			line:      []string{"to be 61% full. The limit is 55%.", "fills broker 0 to 148%."},
			elsewhere: []string{"Warning: " + titleMayRunOut},
		},
		{
			name: "a warning about a guess", platform: "apsaramq", planned: topic("new", 700, ""),
			line: []string{"\n**Passes with a storage warning.** In the worst case"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := limitedWorkspace(t, fake, cmp.Or(test.platform, "kafka"), test.quota)
			file := reportTo(w)
			rejections(w, test.planned, test.changed)

			report := file.take()
			line := "\n" + regexp.MustCompile(`(?m)^[^#\n].*`).FindString(report.Text) + "\n"
			t.Log(line)
			for _, want := range test.line {
				if !strings.Contains(line, want) {
					t.Errorf("the first line does not say %q: %s", want, line)
				}
			}
			report.Contains(t, test.elsewhere...)
			report.Omits(t, test.omits...)
		})
	}
}

// The disks are 44% full. In its seven days, the topic would grow to 1,575 GiB, and to 1,588 just before its 12
// partitions each lose a segment. With the lower size limit, they peak at 12 × (53 + 1) = 648 GiB.
func TestReport_TellsAForecastFromToday(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	if err := fake.SimulateTraffic(1<<40, []kafkatest.FakeTraffic{{
		Topic: "young", Partitions: 12, Retention: 7 * 24 * time.Hour,
		StoredBytes: 450 << 30, LastDayBytes: 225 << 30, BytesPerDay: 225 << 30,
	}}); err != nil {
		t.Fatal(err)
	}
	w := limitedWorkspace(t, fake, "kafka")
	file := reportTo(w)

	for gibibytes, want := range map[int64][]string{
		53: {"ends a forecast excess.", "The forecast for the fullest disk goes from 156% to 64%"},
		90: {"**Passes, but storage is expected to exceed the limit.**", "The forecast for the fullest disk goes"},
	} {
		w.ExpectPlan(keptFor("young", 7, fmt.Sprint(`"retention.bytes" = `, gibibytes<<30), ""), "1 to add")

		report := file.take()
		report.Contains(t, want...)
		report.Omits(t, "above the limit", "freed")
	}
}

// The topic stores 8 days of 10 MiB. Its first segment is deleted on day 14, when it fills 91% of each disk.
func TestReport_DiskThatOnlyExceedsItsLimitInTheFullestHour(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	if err := fake.SimulateTraffic(154<<20, []kafkatest.FakeTraffic{{
		Topic: "slow", Partitions: 12, Retention: 7 * 24 * time.Hour,
		StoredBytes: 80 << 20, LastDayBytes: 10 << 20, BytesPerDay: 10 << 20,
	}}); err != nil {
		t.Fatal(err)
	}
	w := limitedWorkspace(t, fake, "kafka")
	file := reportTo(w)

	w.ExpectPlan(dataBlock("")+`output "o" { value = data.kafkastorage_reserved_storage.all.summary }`,
		"over the limit on broker 0 (91 % of 85 %)")

	for _, unchecked := range []string{"", `, "compression.type" = "gzip"`} {
		w.ExpectPlan(keptFor("slow", 7, `"segment.ms" = 86400000`+unchecked, ""), "1 to add")
		report := file.take()
		report.Contains(t, "**Passes, but storage may exceed the limit until the old segments have expired.**")
		report.Omits(t, "Fits")
	}
}
