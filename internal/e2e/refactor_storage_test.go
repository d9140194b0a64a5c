// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const titleEndsTiering = "Topic may not fit without tiered storage"

// The topic of these tests keeps 30 days, seven of them locally.
const (
	monthInConfig = `"retention.ms" = 2592000000`
	weekLocally   = "local_retention_ms = 604800000" + allowRemoteDeletion
	monthLocally  = "local_retention_ms = 2592000000" + allowRemoteDeletion
)

// monthlyCluster has disks of 1 TiB, the tiered topics "t" and "u" that get some GiB a day each, and the untiered
// and empty topic "other".
func monthlyCluster(t *testing.T, dailyGiB int64) *kafkatest.Fake {
	t.Helper()
	daily := dailyGiB << 30
	first := kafkatest.FakeTraffic{
		Topic: "t", Partitions: 1, Retention: 30 * 24 * time.Hour,
		StoredBytes: 7 * daily, LastDayBytes: daily, BytesPerDay: daily, RemoteBytes: 23 * daily,
	}
	second := first
	second.Topic = "u"

	fake := kafkatest.StartFake(t, tieredFake())
	if err := fake.SimulateTraffic(1<<40, []kafkatest.FakeTraffic{first, second}); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"t", "u"} {
		alter(t, fake, name, map[string]string{enableKey: "true", localKey: "604800000"})
	}
	fake.CreateTopic(t, "other", 1, nil)
	return fake
}

// waysToKeepMoreLocally returns the edits after which the brokers keep all 30 days of topic "t".
func waysToKeepMoreLocally() map[string]refactoring {
	own := configured(monthInConfig)
	both := own + tiered(reference, weekLocally)
	byName, elsewhere := tiered(`"t"`, weekLocally), tiered(`"other"`, weekLocally)
	unknownName := unknownUntilApply("name", `"other"`)
	inConfig := func(settings string) string {
		return topic("t", 1, "config = { "+monthInConfig+", "+settings+" }"+allowRemoteDeletion)
	}
	const disabled, noCopying = "enabled = false" + allowRemoteDeletion, `, "remote.log.copy.disable" = true`
	ownTiering := inConfig(tieredOn + `, "local.retention.ms" = 604800000`)

	return map[string]refactoring{
		"block deleted":                {before: both, after: own},
		"block of a foreign topic":     {before: byName, after: ""},
		"another topic":                {before: byName, after: elsewhere},
		"another topic, tainted":       {before: byName, after: elsewhere, taint: tieredT},
		"another topic, unknown":       {before: byName, after: unknownName + tiered(unknownT, weekLocally)},
		"another topic creating first": {before: byName, after: tiered(`"other"`, weekLocally+createFirst)},

		"disabled":                {before: both, after: own + tiered(reference, disabled)},
		"copying disabled":        {before: both, after: own + tiered(reference, "copy_disabled = true")},
		"local retention raised":  {before: both, after: own + tiered(reference, monthLocally)},
		"local retention omitted": {before: both, after: own + tiered(reference, "")},

		"disabled in config":         {before: ownTiering, after: inConfig(`"remote.storage.enable" = false`)},
		"copying disabled in config": {before: ownTiering, after: inConfig(tieredOn + noCopying)},
		"raised in config":           {before: ownTiering, after: inConfig(tieredOn + `, "local.retention.ms" = -2`)},
		"omitted in config":          {before: ownTiering, after: inConfig(tieredOn)},
		"omitted on the way out":     {before: ownTiering, after: own + tiered(reference, "")},
		"omitted on the way in":      {before: both, after: inConfig(tieredOn) + removedBlock(tieredT)},
	}
}

// At 40 GiB a day, 30 days are 117% of a disk, and at 10 GiB they are 29%. The cluster is the judge: if it keeps the
// whole month afterwards although that does not fit, the log has said so.
func TestRefactoring_FillsNoDiskSilently(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()

	for name, r := range waysToKeepMoreLocally() {
		for circumstance, c := range map[string]struct {
			dailyGiB    int64
			enforcement string
			key         int // of the provider, which is unknown if it changes
		}{
			"too much":                   {40, "strict", 0},
			"too much, unknown provider": {40, "error", 1},
			"room":                       {10, "error", 0},
		} {
			t.Run(name+"/"+circumstance, func(t *testing.T) {
				t.Parallel()
				fake := monthlyCluster(t, c.dailyGiB)
				quota := fmt.Sprintf("storage_quota { enforcement = %q }", c.enforcement)
				w := r.start(t, rotatingProvider(fake, 0, quota))
				w.Header = rotatingProvider(fake, c.key, quota)

				log, isPlanned := r.plan(w)
				if isPlanned {
					log.Text += applySaved(w).Text
				}

				now := fake.Overrides("t")
				keepsMonth := now[enableKey] != "true" || now[localKey] != "604800000"
				isTold := log.Count(titleLimit)+log.Count(titleEndsTiering)+log.Count("Error: "+titleDeferred) > 0
				if fits := c.dailyGiB == 10; isTold == fits || fits && !keepsMonth {
					t.Errorf("the topic has %v:\n%s", now, log.Text)
				}
				if log.Count("Error: "+titleLimit) > 0 && keepsMonth {
					t.Errorf("the rejected change was applied:\n%s", log.Text)
				}
			})
		}
	}
}

// Without tiering, "t" has 30 days of 40 GiB and a segment, beside the week of "u". That is 1,481 of 1,024 GiB.
func TestTieredStorage_RemovalWarnsButPassesUnderStrict(t *testing.T) {
	t.Parallel()
	own := configured(monthInConfig)
	start := func(dailyGiB int64) (*kafkatest.Fake, *tftest.Workspace) {
		fake, r := monthlyCluster(t, dailyGiB), refactoring{before: own + tiered(reference, weekLocally)}
		return fake, r.start(t, rotatingProvider(fake, 0, "storage_quota { "+strictQuota+" }"))
	}

	fake, w := start(40)
	w.ExpectPlan(own, "Warning: "+titleEndsTiering, `topic "t"`, "to at least 145%", "also deletes")
	w.ExpectPlan(own+declared("new", 10, ""), "Warning: "+titleEndsTiering)
	w.ExpectPlan("", "2 to destroy")
	w.Write(own + tiered(reference, weekLocally))
	w.Destroy(tftest.Success)
	if fake.Has("t") {
		t.Error("the topic still exists")
	}

	_, w = start(10)
	w.ExpectPlan("", "2 to destroy").Omits(t, titleEndsTiering, "Storage")
	w.Write(own + tiered(reference, weekLocally))
	w.Destroy(tftest.Success).Omits(t, titleEndsTiering, "Storage")
}

// At 20 GiB a day, either topic fits without tiering, and both need 117% of a disk.
func TestTieredStorage_RemovalsAddUp(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	blocks := func(names string) string { return tiered("each.key", "for_each = toset("+names+")\n"+weekLocally) }
	r := refactoring{before: blocks(`["t", "u"]`)}
	w := r.start(t, rotatingProvider(monthlyCluster(t, 20), 0, "storage_quota {}"))

	w.ExpectPlan(blocks(`["t"]`), "1 to destroy").Omits(t, titleEndsTiering)
	w.ExpectPlan("", "Warning: "+titleEndsTiering, `topics "t" and "u"`, "to at least 118%")
}

// The topic has no records. 1 MB/s are 563 GiB in its seven days, beside 400 GiB of another topic.
func TestTieredStorage_RemovalCountsTheDeclaredRate(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	for name, provider := range map[string]string{"known": "", "unknown": `client_id = "ci-${timestamp()}"`} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake := pairCluster(t, 400, false)
			r := refactoring{before: topicWithRate("1000000") + tiered(reference, oneDayLocally+allowRemoteDeletion)}
			w := r.start(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))

			w.Header = providerBlock(fake.Bootstrap(), provider+"\nstorage_quota {}")
			w.ApplyConfig(topicWithRate("1000000")).Contains(t, "Warning: "+titleEndsTiering)
		})
	}
}

// The budget has 1 GiB. Three replicas of 100 MiB fit in it, even with their index files, but not those of 5,000 MiB.
func TestTieredStorage_RemovalWarningNamesAnExactCheck(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	limitedTo := func(mebibytes int64) string {
		return configured(fmt.Sprintf(`"retention.bytes" = %d, "segment.bytes" = 52428800`, mebibytes<<20))
	}
	w := tftest.WithProvider(t, withQuota(emptyTieredCluster(t), "kafka", 1<<30, `topic_prefix = "t"`))
	w.Env["KAFKASTORAGE_ADOPT_EXISTING"], w.Env["KAFKASTORAGE_ENFORCEMENT"] = "true", "off"
	enabled := tiered(reference, "local_retention_bytes = 52428800"+allowRemoteDeletion)
	w.ApplyConfig(limitedTo(5000) + enabled)
	delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")

	// Beside a lower retention, the warning only appears if Terraform plans the deletion first.
	w.ExpectPlan(limitedTo(5000), "Warning: "+titleEndsTiering, "may not count a lower retention", "enabled = false")

	disabled := tiered(reference, "enabled = false"+allowRemoteDeletion)
	w.ExpectError(limitedTo(5000)+disabled, titleLimit)
	w.ApplyConfig(limitedTo(100) + enabled)
	w.ApplyConfig(limitedTo(100)+disabled).Omits(t, titleEndsTiering)
}

// A destroy does not show the declared rates. Guesses of 1% each would take the disks from 60% to 90%.
func TestTieredStorage_RemovalIgnoresGuesses(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	for name, sizeLimit := range map[string]string{"no size limit": "null", "a size limit": "107374182400"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := limitedWorkspace(t, sandboxCluster(t), "kafka")
			w.ApplyConfig(topicAt("t", "t${count.index}", 3, `count = 30
  throughput_bytes_per_second = 100
  config = { "retention.bytes" = `+sizeLimit+" }") +
				tiered(topicT+"[count.index].name", "count = 30\n"+oneDayLocally+allowRemoteDeletion))

			w.Destroy(tftest.Success).Omits(t, titleEndsTiering)
		})
	}
}
