// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

type fleetTopic struct {
	Name       string
	Partitions int32
	Config     map[string]string
}

// generateFleet returns 128 topics, most with time-based retention. The first has no settings.
func generateFleet(random *rand.Rand) []fleetTopic {
	pick := func(values ...string) string { return values[random.IntN(len(values))] }

	fleet := []fleetTopic{{"defaults", 1, map[string]string{}}}
	for i := range 127 {
		config := map[string]string{"retention.ms": pick("86400000", "259200000", "604800000", "2592000000", "-1")}
		switch random.IntN(8) {
		case 0:
			config = map[string]string{"cleanup.policy": "compact"}
		case 1:
			config["retention.bytes"] = pick("1073741824", "107374182400")
		}
		fleet = append(fleet, fleetTopic{fmt.Sprint("topic", i), 1 + random.Int32N(15), config})
	}
	return fleet
}

// startFleet starts a cluster with the fleet, in which a few topics have most of the data. It returns the configuration
// with and without import blocks.
func startFleet(t *testing.T) (fake *kafkatest.Fake, sizes map[string]int64, imports, resources string) {
	t.Helper()
	fake = kafkatest.StartFake(t, kafkatest.FakeOptions{Config: map[string]string{"default.replication.factor": "3"}})
	random := rand.New(rand.NewPCG(22, 1))
	sizes = map[string]int64{}

	var blocks, all strings.Builder
	for i, topic := range generateFleet(random) {
		fake.CreateTopic(t, topic.Name, topic.Partitions, topic.Config)
		sizes[topic.Name] = int64(math.Exp(2.5*random.NormFloat64()) * (1 << 28))
		config, err := json.Marshal(topic.Config)
		if err != nil {
			t.Fatal(err)
		}
		label := fmt.Sprintf("fleet%d", i)
		fmt.Fprintf(&blocks, "import {\n  to = kafkastorage_topic.%s\n  id = %q\n}\n", label, topic.Name)
		all.WriteString(
			topicAt(label, topic.Name, int(topic.Partitions), fmt.Sprintf("config = jsondecode(%q)", config)),
		)
	}

	return fake, sizes, blocks.String() + all.String(), all.String()
}

// Existing topics cause no warnings, typical new topics pass while there is room, and nearly full disks only block
// growth.
func TestMeasured_FleetWithTimeBasedRetention(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake, sizes, imports, fleet := startFleet(t)
	const total = 2_800_000_000_000
	full := func(percent int64) {
		fake.SetDisks(kafkatest.FakeDisks{TotalBytes: total, UsedBytes: total / 100 * percent, Topics: sizes})
	}

	full(60)
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))
	w.Write(imports)
	w.Plan(tftest.Changes).Omits(t, "Warning", "Error")
	w.Apply(tftest.Success)

	w.Write(fleet)
	fake.ForgetRequests()
	w.Plan(tftest.NoChanges).Omits(t, "Warning", "Error")
	if n := fake.Requests()["DescribeLogDirs"]; n != 0 {
		t.Errorf("a plan without changes has asked %d times for sizes", n)
	}

	twenty := ""
	for i := range 20 {
		twenty += topic(fmt.Sprintf("usual%d", i), 10, `config = { "retention.ms" = 604800000 }`)
	}
	fake.ForgetRequests()
	w.Write(fleet + twenty)
	w.Plan(tftest.Changes).Omits(t, "Warning", "Error")
	if n := fake.Requests()["DescribeLogDirs"]; n != 3 {
		t.Errorf("%d requests for sizes to three brokers", n)
	}

	full(80)
	known := `throughput_bytes_per_second = 1000000
  config = { "retention.ms" = 604800000 }`
	w.Write(fleet + topic("known", 10, known))
	w.Plan(tftest.Failure).Contains(t, titleLimit, "would fill broker 0 to 102%", "To fit, change only topic")
	// Change an unrelated setting of the first topic, which has no overrides.
	w.Write(strings.Replace(fleet, "jsondecode(\"{", "jsondecode(\"{\\\"flush.ms\\\":\\\"7\\\"", 1))
	w.Plan(tftest.Changes).Omits(t, "Warning", "Error")
}

// The totals are the current disk usage plus the growth of the planned topics.
func TestMeasured_Totals(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Config: map[string]string{"default.replication.factor": "3"}})
	fake.CreateTopic(t, "old", 1, nil)
	fake.SetDisks(kafkatest.FakeDisks{
		TotalBytes: 1000 << 30, UsedBytes: 100 << 30, Topics: map[string]int64{"old": 60 << 30},
	})

	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))
	planned := func(rate int) string {
		return dataBlock(fmt.Sprintf("enforce = true\n  planned_topics = { new = {\n    config = { "+
			"\"retention.ms\" = 86400000 }\n    throughput_bytes_per_second = %d\n  } }", rate))
	}

	w.Write(planned(1<<20) + "output \"all\" {\n  value = data.kafkastorage_reserved_storage.all\n}\n")
	values, _ := w.Outputs()["all"].(map[string]any)
	want := map[string]string{
		"live_bytes": "193273528320", // 3 replicas of 60 GiB
		"peak_bytes": "466511462400",
		// with 3 replicas of a day and 6 minutes at 1 MiB/s, and a segment of 100 MiB
		"capacity_bytes":  "3221225472000", // of three brokers
		"limit_bytes":     "2609192632320", // 193273528320 + 3 × (850 GiB - 100 GiB)
		"available_bytes": "2142681169920",
		"summary": `"180.0 GiB stored, 434.4 GiB after this plan, limit 2.3 TiB, 1.9 TiB left until broker 0 ` +
			`reaches its limit"`,
	}
	if diff := cmp.Diff(want, tftest.PickJSON(values, slices.Collect(maps.Keys(want))...)); diff != "" {
		t.Error(diff)
	}

	w.Write(planned(10 << 20))
	w.Plan(tftest.Failure).Contains(t, "Error: "+titleLimit, "used now", "would fill broker 0 to 95%")
}

// Each cause must be explained exactly once.
func TestMeasured_ExplainsUnreadableDisks(t *testing.T) {
	t.Parallel()
	denied, tooOld := kafkatest.FakeOptions{}, kafkatest.FakeOptions{Version: "3.2"}
	reader := []kafkatest.Permission{{Operation: "DescribeConfigs"}}
	for _, operation := range []string{"Describe", "DescribeConfigs", "Create"} {
		reader = append(reader, kafkatest.Permission{Operation: operation, Topic: "*"})
	}

	denied.Permissions = reader
	for name, tt := range map[string]struct {
		options  kafkatest.FakeOptions
		quota    string
		down     bool
		code     int
		wantText []string
	}{
		"denied": {
			denied, "", false, tftest.Failure,
			[]string{"Error: " + titleNoDisks, "--operation Describe --cluster"},
		},
		"warned": {denied, `enforcement = "warn"`, false, tftest.Changes, []string{"Warning: " + titleNoDisks}},
		"old":    {tooOld, "", false, tftest.Failure, []string{"Error: " + titleNoDisks, "Set capacity_bytes"}},
		"down": {
			kafkatest.FakeOptions{},
			"", true, tftest.Changes,
			[]string{"Warning: " + titleUnresponsive, "disks of broker 0 are"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake := kafkatest.StartFake(t, tt.options)
			fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1000 << 30, UsedBytes: 100 << 30})
			fake.CreateTopic(t, "old", 3, nil)
			if tt.down {
				fake.HideDisks(0)
			}

			w := tftest.NewWorkspace(
				t,
				providerBlock(fake.Bootstrap(), "storage_quota {\n"+tt.quota+"\n}")+topic("a", 1, "")+topic("b", 1, "")+
					dataBlock(""),
			)

			got := w.Plan(tt.code)
			got.Contains(t, tt.wantText...)

			want := 1
			if tt.code == tftest.Failure {
				want = 2 // the data source and one of the topics get an error, and each names the fix
			}
			if n := got.Count("kafka-acls.sh") + got.Count("Set capacity_bytes") + got.Count("of broker 0"); n != want {
				t.Errorf("the cause appears %d times, want %d:\n%s", n, want, got.Text)
			}
		})
	}
}

// 24 records of 3,564,000 bytes a day give a measurable rate; a bulk load does not. Infinite retention must be rejected
// like a month.
func TestMeasured_RejectsOnlyWithKnownRate(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	disks := kafkatest.FakeDisks{TotalBytes: 3_000_000_000, UsedBytes: 1_000_000_000}
	fake.SetDisks(disks)
	keep := func(name, ms string) string { return topic(name, 1, `config = { "retention.ms" = `+ms+` }`) }
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), "storage_quota {}"))
	w.Write(topic("a", 9, `config = { "retention.bytes" = 5497558138880 }`))
	w.Plan(tftest.Changes).Contains(t, "Warning: "+titleMayRunOut, "may fill its size limit")

	steady, young := keep("steady", "259200000"), keep("young", "259200000")
	w.Write(steady + young)
	w.Apply(tftest.Success)
	for name, step := range map[string]time.Duration{"steady": time.Hour, "young": time.Second} {
		fake.WriteAged(t, name, 1, kafkatest.Every(step, 100))
	}

	disks.Topics = map[string]int64{"steady": 356_400_000, "young": 300_000_000}
	fake.SetDisks(disks)
	for _, ms := range []string{"2592000000", "-1"} {
		w.ExpectError(keep("steady", ms)+young, titleLimit, "at 990 B/s")
		w.Write(steady + keep("young", ms))
		w.Plan(tftest.Changes).Contains(t, "Warning: "+titleMayRunOut, "expected at 0 B/s, but its records also show")
	}
}
