// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/provider"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// manyTopics returns topics whose names are the label and a number.
func manyTopics(label string, count int, body string) string {
	return topicAt(label, label+"${count.index}", 1, fmt.Sprintf("count = %d\n  %s", count, body))
}

func keepsBytes(bytes int64) string { return fmt.Sprintf(`config = { "retention.bytes" = %d }`, bytes) }

var countedTopics = regexp.MustCompile(`(?:limit exceeded|may run out).*?\((\d+) changed topics? counted\)`)

func waitLog(t *testing.T) string { return filepath.Join(t.ArtifactDir(), "provider.log") }

// logWait starts an empty log of the provider, for the next plan that [skipIfIncomplete] judges.
func logWait(w *tftest.Workspace) {
	w.T.Helper()
	writeText(w.T, waitLog(w.T), "")
	w.Env["TF_LOG_PROVIDER"], w.Env["TF_LOG_PATH"] = "DEBUG", waitLog(w.T)
}

// skipIfIncomplete ends a test if the message lacks topics. On an overloaded machine, Terraform can pause long enough
// to end the wait. A broken wait has the same symptom, so the test fails unless the log shows that pause.
func skipIfIncomplete(t *testing.T, got tftest.Result, changed int) {
	t.Helper()
	counted := countedTopics.FindStringSubmatch(got.Flat())
	if counted == nil || number(counted[1]) >= int64(changed) {
		return
	}

	log, err := os.ReadFile(waitLog(t))
	if !strings.Contains(string(log), server.LullMessage) {
		t.Fatalf("%s of %d topics are counted, and the log shows no wait (read error: %v)", counted[1], changed, err)
	}
	t.Skipf("Terraform paused after %s of %d topics, which ended the provider's wait", counted[1], changed)
}

// With segments of 512 MiB that have 20 MiB of indexes each, a retention of 1 GiB reserves 3 × 532 MiB = 1.56 GiB, and
// one of 60 GiB reserves 121 × 532 MiB = 62.8 GiB. Thirty small topics leave 43.2 GiB of the 90.
func expectLargestTopicNamed(t *testing.T, c cluster) {
	t.Helper()
	w := tftest.WithProvider(t, eventStreams(c, 100<<30, ""))
	small := manyTopics("small", 30, keepsBytes(1<<30))
	tooLarge := small + topic("large", 1, keepsBytes(60<<30))

	// No other call can come while this one waits, so the wait always ends with a lull.
	w.Write(tooLarge)
	logWait(w)
	w.Plan(tftest.Failure, "-parallelism=1").Contains(t, "Error: "+titleLimit)
	tftest.Result{Text: readText(waitLog(t))}.Contains(t, server.LullMessage)

	logWait(w)
	got := w.ExpectError(tooLarge, titleLimit)

	skipIfIncomplete(t, got, 31)
	got.Contains(t, "the topics need 109.6 GiB, which is 19.6 GiB above the limit",
		`Topic "large" adds the most: 62.8 GiB.`,
		`To fit, change only topic "large": set "retention.bytes" = "42949672960" (40.0 GiB)`)
	got.Omits(t, "so far")
	w.ExpectPlan(small+topic("large", 1, keepsBytes(40<<30)), "31 to add")
}

func TestWholePlan_NamesTheTopicThatAddsMost(t *testing.T) {
	t.Parallel()
	expectLargestTopicNamed(t, kafkatest.StartFake(t, kafkatest.EventStreamsFake()))
}

func TestWholePlan_CapsAllTopicsIfNoneIsTheCause(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	w := tftest.WithProvider(t, eventStreams(fake, 100<<30, "limit_percent = 85"))
	w.Write(manyTopics("t", 100, keepsBytes(1<<30)))
	report := reportTo(w)
	const capped = "(320.0 MiB) on the 100 new topics" // with a segment and indexes, 852 of 870 MiB

	for enforcement, code := range map[string]int{"error": tftest.Failure, "warn": tftest.Changes} {
		w.Env["KAFKASTORAGE_ENFORCEMENT"] = enforcement
		logWait(w)
		got := w.Plan(code)

		skipIfIncomplete(t, got, 100)
		got.Contains(t, "need 155.8 GiB", capped, `adding the most: "t0" 1.5 GiB, "t1"`)
	}
	tftest.Result{Text: readText(string(report))}.Contains(t, capped)
}

func TestWholePlan_CountsTieredStorageResources(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	for i := range 20 {
		fake.CreateTopic(t, fmt.Sprint("t", i), 1, map[string]string{enableKey: "true", "local.retention.bytes": "1"})
	}
	withLargest := func(bytes int64) string {
		return tiered(`"t${count.index}"`,
			fmt.Sprintf("count = 20\n  local_retention_bytes = count.index == 7 ? %d : %d", bytes, int64(2<<30)))
	}
	w := tftest.WithProvider(t, withQuota(fake, "kafka", 400<<30, ""))

	logWait(w)
	got := w.ExpectError(withLargest(70<<30), titleLimit)

	skipIfIncomplete(t, got, 20)
	got.Contains(t, `Topic "t7" adds the most`)
	suggested := regexp.MustCompile(`local_retention_bytes = (\d+) \(`).FindStringSubmatch(got.Flat())
	if suggested == nil {
		t.Fatal("no local retention was suggested")
	}
	w.ExpectPlan(withLargest(number(suggested[1])), "20 to add")
}

// Each topic alone exceeds the limit. A call stays open until all topics but one have returned, and then the test
// interrupts the provider, so no pause can end the wait.
func TestWholePlan_WaitsForOtherCalls(t *testing.T) {
	const topics = 20
	t.Setenv("KAFKASTORAGE_BOOTSTRAP_SERVERS", kafkatest.StartFake(t, tieredFake()).Bootstrap())
	t.Setenv("KAFKASTORAGE_TLS_ENABLED", "false")
	t.Setenv("KAFKASTORAGE_CAPACITY_BYTES", "100000000")

	p := provider.New("test")()
	served := server.New(p)
	schema := must(served.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{}))
	configure(t, served, schema)
	endCall := p.Activity().Begin()
	defer endCall()

	responses := make(chan []*tfprotov6.Diagnostic, topics)
	for i := range topics {
		wanted := topicSpec{partitions: 1, replicas: 3, ms: -1, bytes: 1 << 30}
		request := planRequest(t, schema.ResourceSchemas[topicKind], nil, fmt.Sprint("t", i), wanted)
		go func() { responses <- must(served.PlanResourceChange(t.Context(), request)).Diagnostics }()
	}

	for range topics - 1 {
		if diagnostics := <-responses; len(diagnostics) > 0 {
			t.Errorf("a call that only adds to the excess returns %+v", diagnostics[0])
		}
	}
	must(served.StopProvider(t.Context(), nil))
	tftest.Result{Text: (<-responses)[0].Detail}.Contains(t, "20 changed topics counted")
}
