// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// sizedTopic is a topic whose settings a suggestion can replace.
type sizedTopic struct {
	name       string
	partitions int
	rate       string
	config     map[string]string
	// dependency is an address or "". neighbors counts the other topics that the plan adds, which all equal neighbor.
	dependency string
	neighbor   *sizedTopic
	neighbors  int
}

func (s sizedTopic) String() string {
	text := topicAt("t", s.name, s.partitions, s.arguments())
	if s.neighbors > 0 {
		text += manyTopics(s.neighbor.name, s.neighbors, s.neighbor.arguments())
	}
	return text
}

func (s sizedTopic) arguments() string {
	return fmt.Sprintf("throughput_bytes_per_second = %s\n  config = %s\n  depends_on = [%s]",
		s.rate, must(json.Marshal(s.config)), s.dependency)
}

// following returns the topics after the edits of one option, with each value passed through adjust. subject is the
// topic that the sentence names before its options, if it is no cap.
func (s sizedTopic) following(subject, option string, adjust func(int64) int64) sizedTopic {
	for clause := range strings.SplitSeq(option, ", and ") {
		settings, topics, _ := strings.Cut(clause, " on ")
		topics += subject

		for _, setting := range suggestedSetting.FindAllStringSubmatch(settings, -1) {
			key, value := setting[1], adjust(must(strconv.ParseInt(setting[2], 10, 64)))
			if s.neighbors > 0 && strings.Contains(topics, `"`+s.neighbor.name) {
				s.neighbor = new(s.neighbor.with(key, value))
			}
			if strings.Contains(topics, strconv.Quote(s.name)) {
				s = s.with(key, value)
			}
		}
	}
	return s
}

func (s sizedTopic) with(key string, value int64) sizedTopic {
	if key == "partitions" {
		s.partitions = int(value)
		return s
	}

	s.config = maps.Clone(s.config)
	s.config[key] = strconv.FormatInt(value, 10)
	return s
}

// busyCluster has three disks of 1 TiB. Topic "logs" stores 291 GiB on each, and its traffic rose yesterday. Another
// topic stores otherGiB at a steady rate.
func busyCluster(t *testing.T, otherGiB int64) *kafkatest.Fake {
	t.Helper()
	const week = 7 * 24 * time.Hour
	daily := (otherGiB - 6) << 30 / 7

	fake := kafkatest.StartFake(t, tieredFake())
	err := fake.SimulateTraffic(1<<40, []kafkatest.FakeTraffic{
		{
			Topic: "logs", Partitions: 12, Retention: week,
			StoredBytes: 291 << 30, BytesPerDay: 24 << 30, LastDayBytes: 141 << 30,
		},
		{
			Topic: "other", Partitions: 12, Retention: week,
			StoredBytes: otherGiB << 30, BytesPerDay: daily, LastDayBytes: daily,
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return fake
}

var (
	suggestionSentence = regexp.MustCompile(`(?:To fit,|size limit that)(?: change only)?` +
		`(?: topic ("\w+")| each topic)?(?::? set| needs, at most) (.*?)\.(?: |$)`)
	suggestedSetting = regexp.MustCompile(`([a-z.]+)"? = "?(\d+)`)
)

// followSuggestions plans each suggestion for a topic, and returns the edited topics. Each must pass, and more than
// twice its value must not pass without a warning.
func followSuggestions(w *tftest.Workspace, wanted sizedTopic) (edits []sizedTopic) {
	t := w.T
	plan := func(planned sizedTopic) tftest.Result {
		w.Write(planned.String())
		return w.Run("plan", "-no-color")
	}

	// Only an exceeded limit waits for the other topics of the plan.
	logWait(w)
	got := plan(wanted)
	for _, title := range []string{titleLimit, titleMayRunOut, titleUnbounded} {
		if got.Count("Error: "+title) > 1 {
			t.Errorf("one cause has two errors:\n%s", got.Text)
		}
	}
	if wanted.neighbors > 0 {
		got = limitMessage(got)
		skipIfIncomplete(t, got, wanted.neighbors+1)
	}
	sentence := suggestionSentence.FindStringSubmatch(got.Flat())
	if sentence == nil {
		return nil
	}
	t.Logf("%s%s%s", w.Header, wanted, sentence[0])

	if kept := keepSentence.FindStringSubmatch(got.Flat()); kept != nil { // only wanted can be an existing topic
		today := map[string]int64{retentionMs: 7 * dayMs, "partitions": 12}
		wanted = wanted.with(kept[1], today[kept[1]])
	}

	for option := range strings.SplitSeq(sentence[2], ", or ") {
		followed := wanted.following(sentence[1], option, func(value int64) int64 { return value })
		doubled := wanted.following(sentence[1], option, func(value int64) int64 { return 2*value + 1 })

		edits = append(edits, followed)
		result := plan(followed)
		if result.Code != tftest.Success {
			t.Errorf("%s fails:\n%s", option, result.Text)
		}
		result.Omits(t, titleLimit, titleUnbounded, "is not allowed on this platform", "is out of range")

		// More partitions and smaller segments hold the same records, so their largest value is no better.
		if followed.partitions > wanted.partitions || strings.Contains(option, "segment.bytes") {
			continue
		}
		if result := plan(doubled); result.Code == tftest.Success && result.Count("Warning:") == 0 {
			t.Errorf("%s is less than half of what passes", option)
		}
	}
	return edits
}

// At yesterday's rate, the topic has no room for any longer retention, so strict enforcement only leaves an undo.
func TestSuggestions_PassUnderStrictEnforcement(t *testing.T) {
	t.Parallel()
	w := limitedWorkspace(t, busyCluster(t, 309), "kafka", `enforcement = "strict"`)
	logs := sizedTopic{name: "logs", partitions: 12, rate: "null", config: map[string]string{}}

	w.ExpectError(logs.with("retention.ms", 30*dayMs).String(), titleLimit, "Undo that")
	w.ExpectError(logs.with("retention.ms", 8*dayMs).String(), titleMayRunOut)

	w.Write(logs.with("retention.ms", 7*dayMs).String())
	w.Plan(tftest.Changes)

	added := sizedTopic{name: "new", partitions: 6, rate: "null", config: map[string]string{}}
	if followSuggestions(w, added.with("retention.bytes", 200<<30)) == nil {
		t.Error("nothing was suggested for a new topic")
	}
}

func TestSuggestions_UseMostOfALittleRoom(t *testing.T) {
	t.Parallel()
	w := limitedWorkspace(t, busyCluster(t, 555), "kafka")

	wanted := sizedTopic{name: "new", partitions: 6, rate: "100000", config: map[string]string{}}
	if followSuggestions(w, wanted.with("retention.ms", 604800000)) == nil {
		t.Error("nothing was suggested")
	}
}

func TestSuggestions_WorkWhenFollowed(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	platforms := []string{"kafka", "event_streams", "msk", "msk_express", "apsaramq"}
	enforcements := []string{"strict", "error", "warn"}

	cases, followed := tftest.CasesOr(len(platforms)*len(enforcements)), 0 // which reaches every pair
	for seed := range cases {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random, platform := rand.New(rand.NewPCG(4, uint64(seed))), platforms[seed%len(platforms)]
			w := limitedWorkspace(t, randomCluster(t, random, platform), platform,
				fmt.Sprintf("enforcement = %q", enforcements[seed%len(enforcements)]), randomLimit(random, platform))

			wanted := randomLargeTopic(random, platform)
			followed += len(followSuggestions(w, wanted))
			edits := followSuggestions(w, addNeighbors(w, random, platform, wanted))
			followed += len(edits)

			if len(edits) > 0 { // an apply changes the cluster, so only the last plan gets one
				w.Write(edits[0].String())
				w.Plan(tftest.Changes, "-out=saved")
				w.ExpectSavedPlanToApply()
			}
		})
	}

	t.Logf("%d cases had %d suggestions", cases, followed)
	if followed < cases/2 {
		t.Error("the sample has too few suggestions")
	}
}

// addNeighbors puts up to 39 small topics into a workspace, some of which are applied and stay unchanged. The changed
// topics depend on those, so a message that has counted all changed topics has counted everything.
func addNeighbors(w *tftest.Workspace, random *rand.Rand, platform string, wanted sizedTopic) sizedTopic {
	small := sizedTopic{name: "added", rate: "3000", config: map[string]string{}}
	if platform != "apsaramq" {
		small = small.with("retention.bytes", 2<<30)
	}

	w.Header += manyTopics("unchanged", 1+random.IntN(10), small.arguments())
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "off"
	w.ApplyConfig("")
	delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")

	small.dependency = topicKind + ".unchanged"
	wanted.dependency, wanted.neighbor, wanted.neighbors = small.dependency, &small, 10+random.IntN(20)
	return wanted
}

// limitMessage returns the diagnostic about an exceeded storage limit, without the warnings before it.
func limitMessage(got tftest.Result) tftest.Result {
	for _, text := range regexp.MustCompile(`(Error|Warning): `).Split(got.Flat(), -1) {
		if strings.HasPrefix(text, titleLimit) {
			return tftest.Result{Text: text}
		}
	}
	return tftest.Result{}
}

func randomCluster(t *testing.T, random *rand.Rand, platform string) *kafkatest.Fake {
	t.Helper()
	if platform != "event_streams" {
		return busyCluster(t, 100+random.Int64N(470))
	}

	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	fake.CreateTopic(t, "logs", 12, nil)
	fake.CreateTopic(t, "other", 12, map[string]string{"retention.bytes": fmt.Sprint((1 + random.Int64N(210)) << 30)})
	return fake
}

func randomLimit(random *rand.Rand, platform string) string {
	budget := fmt.Sprint("capacity_bytes = ", int64(3<<40))
	switch platform {
	case "event_streams", "msk_express":
		return budget
	case "apsaramq":
		return oneOf(random, "", budget)
	}
	return oneOf(random, "", budget, budget+"\naccounting = \"measured\"")
}

// randomLargeTopic is new or grows, and only has settings that the platform allows.
func randomLargeTopic(random *rand.Rand, platform string) sizedTopic {
	wanted := sizedTopic{
		name: "new", partitions: oneOf(random, 1, 6, 40, 300), rate: oneOf(random, "null", "300000", "2000000"),
		config: map[string]string{"retention.ms": oneOf(random, "1209600000", "2592000000", "7776000000")},
	}
	if random.IntN(3) == 0 {
		wanted.name, wanted.partitions, wanted.rate = oneOf(random, "logs", "other"), oneOf(random, 12, 24), "null"
	}

	if platform != "apsaramq" && random.IntN(3) > 0 {
		wanted = wanted.with("retention.bytes", oneOf[int64](random, 50, 200, 2000)<<30)
	}
	if (platform == "kafka" || platform == "msk") && random.IntN(3) == 0 {
		wanted.config[enableKey] = "true"
		wanted.config["remote.log.copy.disable"] = oneOf(random, "false", "false", "true")
	}
	return wanted
}

func TestSuggestions_NameTheUnitOfATinyCapacity(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := limitedWorkspace(t, fake, "kafka", "capacity_bytes = 3000\naccounting = \"reserved\"")
	const fix = "The unit of capacity_bytes is bytes. For 3000 GiB, set capacity_bytes = 3221225472000."

	w.ExpectError(topic("t", 1, gibibyte), titleLimit, fix)
	w.ExpectError(topic("t", 1, ""), titleUnbounded, fix)
}

// 90% of 2,048 GB is 1,716.6 GiB, and each compacted partition reserves 1 GiB.
func TestSuggestions_CapacityOfEventStreamsIsDecimal(t *testing.T) {
	t.Parallel()
	const compacted = `config = { "cleanup.policy" = "compact" }`
	fake, w := kafkatest.StartFake(t, kafkatest.EventStreamsFake()), tftest.NewWorkspace(t, "")

	got := w.ExpectError(eventStreams(fake, 2048, "")+topic("t", 1, compacted), titleLimit, "For 2048 GB")
	capacity := valuesIn(got.Flat())["capacity_bytes"]
	tftest.Result{Text: docs("guides/event-streams.md")}.Contains(t, fmt.Sprintf("enter %d.", capacity))

	w.ExpectPlan(eventStreams(fake, capacity, "")+topic("t", 1716, compacted), "1 to add")
	w.ExpectError(eventStreams(fake, capacity, "")+topic("t", 1717, compacted), titleLimit)
}

func TestSuggestions_CapacityOfApsaraMQIsLeftToItsGuide(t *testing.T) {
	t.Parallel()
	const title = `"ApsaraMQ for Kafka"`
	fake, w := kafkatest.StartFake(t, tieredFake()), tftest.NewWorkspace(t, "")
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
	wanted := topic("orders", 3, "replication_factor = 1\nthroughput_bytes_per_second = 50000")

	w.ExpectError(withQuota(fake, "apsaramq", 300, "")+wanted, titleLimit, "guide "+title).Omits(t, "capacity_bytes =")
	tftest.Result{Text: docs("guides/apsaramq.md")}.Contains(t, "page_title: "+title, "a third of it on the Standard")
	w.ExpectPlan(withQuota(fake, "apsaramq", 100_000_000_000, "")+wanted, "1 to add")
}
