// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The topic of these tests has no records, so only its own resource can tell its rate.

const (
	titleUndeclared = "Topic has neither a rate nor a size limit"

	strictQuota        = `enforcement = "strict"`
	oneDayLocally      = "local_retention_ms = 86400000"
	twoDaysLocally     = "local_retention_ms = 172800000"
	asksForReference   = "topic = kafkastorage_topic.NAME.name"
	asksForPlanMarkers = ".terraform directory"
)

func topicWithRate(rate string) string { return topic("t", 3, "throughput_bytes_per_second = "+rate) }

// startWithoutRecords applies a configuration without checking it.
func startWithoutRecords(t *testing.T, quota, configuration string) *tftest.Workspace {
	t.Helper()
	w := limitedWorkspace(t, pairCluster(t, 100, false), "kafka", quota)
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "off"
	w.ApplyConfig(configuration)
	delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")
	return w
}

func TestTieredStorage_CountsWithTheRateOfAnUnchangedTopic(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	for name, test := range map[string]struct{ quota, before, after, title string }{
		"longer local retention": {strictQuota, oneDayLocally, twoDaysLocally, titleUndeclared},
		"no local size limit": {
			"capacity_bytes = 3298534883328", oneDayLocally + "\nlocal_retention_bytes = 1073741824", oneDayLocally,
			titleUnbounded,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := startWithoutRecords(t, test.quota, topicWithRate("1000")+tiered(reference, test.before))
			edited := tiered(reference, test.after)

			// A plan that was never applied lends its rate to no other.
			w.ExpectPlan(topicWithRate("1000") + edited)
			w.ExpectError(topicWithRate("null")+edited, test.title).Omits(t, asksForReference)

			w.Write(topicWithRate("1000") + edited)
			w.Plan(tftest.Changes, "-out=saved")
			w.ExpectSavedPlanToApply().Omits(t, "Warning")

			if left := must(fs.Glob(os.DirFS(w.Dir), ".terraform/kafkastorage-*/*")); len(left) > 0 {
				t.Errorf("the apply has left the markers %v", left)
			}
		})
	}
}

func TestTieredStorage_SaysWhyItDoesNotSeeTheRate(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := startWithoutRecords(t, strictQuota, topicWithRate("1000")+tiered(reference, oneDayLocally))

	w.Write(topicWithRate("1000") + tiered(reference, twoDaysLocally))
	w.Plan(tftest.Changes, "-out=saved")
	if err := os.RemoveAll(filepath.Join(w.Dir, ".terraform")); err != nil {
		t.Fatal(err)
	}
	w.Apply(tftest.Failure, "saved").Contains(t, "Error: "+titleUndeclared, asksForPlanMarkers)

	// Without a reference, Terraform may plan the topic last.
	w.Plan(tftest.Changes)
	w.ExpectError(topicWithRate("1000\ndepends_on = ["+tieredT+"]")+tiered(`"t"`, twoDaysLocally),
		titleUndeclared, asksForReference)
}

// The enforcement is unknown too, because a strict plan rejects unknown values.
func TestTieredStorage_ApplyChecksUnknownValuesWithTheRate(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	unknown := unknownUntilApply("enforcement", `"strict"`) + unknownUntilApply("ms", "518400000") +
		tiered(reference, "local_retention_ms = terraform_data.ms.output")

	// 3 MB/s are 1.4 TiB in six days.
	for rate, want := range map[string]string{
		"null": "Error: " + titleUndeclared, "1000": "Apply complete", "3000000": "Error: " + titleLimit,
	} {
		t.Run(rate, func(t *testing.T) {
			t.Parallel()
			fake := pairCluster(t, 100, false)
			w := limitedWorkspace(t, fake, "kafka", `enforcement = "off"`)
			w.ApplyConfig(topicWithRate(rate) + tiered(reference, oneDayLocally))

			w.Header = providerBlock(fake.Bootstrap(),
				"storage_quota { enforcement = terraform_data.enforcement.output }")
			w.Write(topicWithRate(rate) + unknown)
			w.Plan(tftest.Changes, "-out=saved").Contains(t, "Warning: "+titleDeferred)

			got := applySaved(w)
			got.Contains(t, want)
			if isChanged := fake.Overrides("t")[localKey] != "86400000"; isChanged != (got.Code == tftest.Success) {
				t.Errorf("the topic has %v:\n%s", fake.Overrides("t"), got.Text)
			}
		})
	}
}

func TestTieredStorage_RejectedPlanLendsItsRateToNoApply(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := startWithoutRecords(t, strictQuota, topicWithRate("10000")+tiered(reference, oneDayLocally))
	edited := tiered(reference, twoDaysLocally)
	w.Write(topicWithRate("10000") + edited)
	w.Plan(tftest.Changes, "-out=saved")

	// Without strict enforcement, the rate alone is no error, so Terraform also plans the tiered storage.
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "error"
	w.ExpectError(topicWithRate("10000000")+edited, titleLimit)
	delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")

	w.Write(topicWithRate("10000") + edited)
	w.ExpectSavedPlanToApply()
}

// timestamp() is unknown in every plan, so only the apply can check. 3 MB/s are 1.4 TiB in six days.
func TestTieredStorage_ApplyKnowsTheRateAfterAPlanWithoutCluster(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const sixDays, topicLast = "local_retention_ms = 518400000", "\ndepends_on = [" + tieredT + "]"

	for name, test := range map[string]struct{ topic, name, want string }{
		"too much":             {topicWithRate("3000000"), reference, "Error: " + titleLimit},
		"too much, topic last": {topicWithRate("3000000" + topicLast), `"t"`, "Error: " + titleLimit},
		"little":               {topicWithRate("1000"), reference, "Apply complete"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake := pairCluster(t, 100, false)
			w := limitedWorkspace(t, fake, "kafka", `enforcement = "off"`)
			w.ApplyConfig(test.topic + tiered(test.name, oneDayLocally))

			w.Header = providerBlock(fake.Bootstrap(), "client_id = \"ci-${timestamp()}\"\n  storage_quota {}")
			w.Write(test.topic + tiered(test.name, sixDays))
			w.Plan(tftest.Changes, "-out=saved").Contains(t, "Warning: "+titleDeferred)

			got := applySaved(w)
			got.Contains(t, test.want)
			if isChanged := fake.Overrides("t")[localKey] != "86400000"; isChanged != (got.Code == tftest.Success) {
				t.Errorf("the topic has %v:\n%s", fake.Overrides("t"), got.Text)
			}
		})
	}
}

// A plan without a cluster only knows the old topic ID. 3 MB/s are 1.4 TiB in six days.
func TestTieredStorage_ApplyKnowsTheRateOfARecreatedTopic(t *testing.T) {
	t.Parallel()
	fake := pairCluster(t, 100, false)
	w := limitedWorkspace(t, fake, "kafka", `enforcement = "off"`)
	w.ApplyConfig(topicWithRate("3000000") + tiered(reference, oneDayLocally))

	settings := fake.Overrides("t")
	if err := fake.Cluster.DeleteTopic("t"); err != nil {
		t.Fatal(err)
	}
	fake.CreateTopic(t, "t", 3, settings)

	w.Header = providerBlock(fake.Bootstrap(), "client_id = \"ci-${timestamp()}\"\n  storage_quota {}")
	w.Write(topicWithRate("3000000") + tiered(reference, "local_retention_ms = 518400000"))
	w.Plan(tftest.Changes, "-out=saved")

	w.Apply(tftest.Failure, "saved").Contains(t, "Error: "+titleLimit)
	expectOverrides(t, fake, "t", settings)
}

// The clusters have the same ID. The topic without a rate is planned first, so the other's markers are newer.
func TestTieredStorage_TakesNoRateFromACloneOfItsCluster(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	busy, quiet := pairCluster(t, 100, false), pairCluster(t, 100, false)
	configuration := func(argument, locally string) string {
		return providerBlock(busy.Bootstrap(), "alias = \"busy\"\nadopt_existing = true\n"+argument) +
			providerBlock(quiet.Bootstrap(), "storage_quota {}\nadopt_existing = true\n"+argument) +
			topicWithRate("null") + tiered(reference, locally) +
			topicAt("busy", "t", 3, "provider = kafkastorage.busy\nthroughput_bytes_per_second = 3000000") +
			fmt.Sprintf(`
resource "kafkastorage_topic_tiered_storage" "busy" {
  provider   = kafkastorage.busy
  topic      = kafkastorage_topic.busy.name
  depends_on = [%s]
  %s
}`, tieredT, locally)
	}

	w := tftest.NewWorkspace(t, "")
	w.ApplyConfig(configuration("", oneDayLocally))
	w.ApplyConfig(configuration(`client_id = "ci-${timestamp()}"`, "local_retention_ms = 518400000"))
	expectOverrides(t, quiet, "t", map[string]string{enableKey: "true", localKey: "518400000"})
}

// Another topic leaves about 15 GiB of the budget. At its declared rate, the topic already counts with more than the
// 27 GiB that its first size limit reserves, so that limit adds nothing.
func TestTieredStorage_ApplyCountsAFirstSizeLimitLikeItsPlan(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	own := topic("t", 3, "replication_factor = 3\nthroughput_bytes_per_second = 200000")
	quota := fmt.Sprintf("%s\nlimit_percent = 100\ncapacity_bytes = %d", strictQuota, int64(330<<30))
	w := startWithoutRecords(t, quota, own+tiered(reference, oneDayLocally))

	w.Write(own + tiered(reference, twoDaysLocally+"\nlocal_retention_bytes = 2147483648"))
	w.Plan(tftest.Changes, "-out=saved").Omits(t, "Warning")
	w.ExpectSavedPlanToApply().Omits(t, "Warning")
}

// Two clusters have a topic of the same name. 3 MB/s are 1.4 TiB in six days, and fit in one day.
func TestTieredStorage_LendsItsRateToNoOtherCluster(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const unknown, sixDays = `client_id = "ci-${timestamp()}"`, "local_retention_ms = 518400000"

	// The quiet topic is planned last, so that its marker would replace the other one.
	resources := func(busyLocally, quietLocally string) string {
		return fmt.Sprintf(`
resource "kafkastorage_topic" "busy" {
  provider                    = kafkastorage.busy
  name                        = "t"
  throughput_bytes_per_second = 3000000
}
resource "kafkastorage_topic_tiered_storage" "busy" {
  provider = kafkastorage.busy
  topic    = kafkastorage_topic.busy.name
  %s
}
`, busyLocally) + topicWithRate("1000\ndepends_on = [kafkastorage_topic.busy]") + tiered(reference, quietLocally)
	}

	for name, test := range map[string]struct {
		quietProvider, busyLocally string
		wantBusy, wantQuiet        string
	}{
		"one alias is unknown": {"", "local_retention_ms = 129600000", "129600000", "518400000"},
		"both are unknown":     {unknown, sixDays, "86400000", "518400000"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			busy, quiet := pairCluster(t, 100, false), pairCluster(t, 100, false)
			providers := func(ofBusy, ofQuiet string) string {
				return providerBlock(busy.Bootstrap(), "alias = \"busy\"\nstorage_quota {}\n"+ofBusy) +
					providerBlock(quiet.Bootstrap(), "storage_quota {}\n"+ofQuiet)
			}
			w := refactoring{before: resources(oneDayLocally, oneDayLocally)}.start(t, providers("", ""))

			w.Header = providers(unknown, test.quietProvider)
			w.Write(resources(test.busyLocally, sixDays))
			w.Plan(tftest.Changes, "-out=saved")

			got := applySaved(w)
			if busy.Overrides("t")[localKey] != test.wantBusy || quiet.Overrides("t")[localKey] != test.wantQuiet {
				t.Errorf("busy has %v, and quiet %v:\n%s", busy.Overrides("t"), quiet.Overrides("t"), got.Text)
			}
		})
	}
}
