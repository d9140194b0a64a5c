// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

type inputs = map[string]attr.Value

func config(key, value string) attr.Value {
	return types.MapValueMust(types.StringType, inputs{key: types.StringValue(value)})
}

func TestReadTimeline_RejectsInvalidInputs(t *testing.T) {
	t.Parallel()
	text, integer := types.StringValue, types.Int64Value
	for _, tt := range []struct {
		input, wantText string
		inputs          inputs
	}{
		{"throughput_bytes_per_second", "at least 1", inputs{"throughput_bytes_per_second": integer(0)}},
		{"partitions", "at least 1", inputs{"partitions": integer(0)}},
		{"config", "a compacted topic", inputs{"config": config("cleanup.policy", "compact")}},
		{"config", "retention.ms", inputs{"config": config("retention.ms", "soon")}},
		{"platform", "use one of kafka", inputs{"platform": text("redpanda")}},
		{"version", "such as 4.1", inputs{"version": text("four")}},
		{"start", "such as 2026-01-31T06:00:00Z", inputs{"start": text("tomorrow")}},
		{"stop", "after start", inputs{"stop": text("1970-01-01T00:00:00Z")}},
		{"tiered_from", "remote.storage.enable", inputs{"tiered_from": text("1970-01-02T00:00:00Z")}},
		{"disk_used_percent", "has no effect", inputs{"disk_used_percent": integer(80)}},
		{"disk_used_percent", "below 90", inputs{"disk_used_percent": integer(90), "platform": text("apsaramq")}},
		{"disk_used_percent", "below 88", inputs{
			"disk_used_percent": integer(88), "platform": text("apsaramq"), "storage_type": text("local"),
		}},
		{"storage_type", "one of cloud, local", inputs{"storage_type": text("ssd"), "platform": text("apsaramq")}},
		{"storage_type", "only one kind", inputs{"storage_type": text("cloud")}},
		{"config", `use "segment.bytes" = "5"`, inputs{"config": config("log.segment.size", "5")}},
		{"config", `use "retention.ms" = "3600000"`, inputs{"config": config("log.retention.hours", "1")}},
		{"config", `use "retention.ms"`, inputs{"config": config("retention_ms", "1")}},
		{"disk_used_percent", "write 85", inputs{"disk_used_percent": text("0.85"), "platform": text("apsaramq")}},
		{"disk_used_percent", "at least 0", inputs{"disk_used_percent": text("-0.5"), "platform": text("apsaramq")}},
		{"disk_used_percent", "at least 0", inputs{"disk_used_percent": text("NaN"), "platform": text("apsaramq")}},
		{"config", "must be a map", inputs{"config": text("retention.ms=1")}},
		{"partitions", "must be a string, a number", inputs{"partitions": config("a", "1")}},
		{"horizon", "unknown argument", inputs{"horizon": text("30d")}},
	} {
		all := inputs{"throughput_bytes_per_second": integer(1000)}
		maps.Copy(all, tt.inputs)
		_, err := ReadTimeline(all, TimelineDefaults{Platform: platform.Kafka})
		var rejected *TimelineError
		if !errors.As(err, &rejected) || rejected.Input != tt.input || !strings.Contains(err.Error(), tt.wantText) {
			t.Errorf("%v: got %v, want %s rejected with %q", tt.inputs, err, tt.input, tt.wantText)
		}

		rest, isNamed := strings.CutPrefix(fmt.Sprint(err), tt.input)
		if !isNamed || strings.HasPrefix(rest, ": "+tt.input) {
			t.Errorf("%q does not begin with one %s", err, tt.input)
		}
	}
}

// A partition gets its share of the rate, but at least 1 byte per second. A measured rate of 0 must stay unknown: at 1
// byte per second, ApsaraMQ would keep segments for decades.
func TestReadTimeline_Rate(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ declared, measured, want int64 }{
		{declared: 1000, measured: 7, want: 10}, {declared: 50, want: 1}, {measured: 50, want: 1}, {want: 0},
	} {
		given := inputs{"partitions": types.Int64Value(100)}
		if tt.declared > 0 {
			given["throughput_bytes_per_second"] = types.Int64Value(tt.declared)
		}
		input, err := ReadTimeline(given, TimelineDefaults{Platform: platform.Kafka, BytesPerSecond: &tt.measured})
		if err != nil || input.scenario.BytesPerSecond != tt.want {
			t.Errorf("%+v: %d bytes per second, %v", tt, input.scenario.BytesPerSecond, err)
		}
	}
}

// ApsaraMQ's daily cleanup at 04:00 and the results both use the time zone of start.
func TestReadTimeline_TimeZone(t *testing.T) {
	t.Parallel()
	input, err := ReadTimeline(inputs{
		"platform": types.StringValue("apsaramq"), "throughput_bytes_per_second": types.Int64Value(8192),
		"start": types.StringValue("2026-01-01T00:00:00+08:00"),
	}, TimelineDefaults{})
	if err != nil {
		t.Fatal(err)
	}

	deleted := input.timestamp(retention.Forecast(input.scenario).FirstMessage.Latest).ValueString()
	if deleted != "2026-01-06T04:00:00+08:00" {
		t.Errorf("deleted at %s", deleted)
	}
	if late := input.timestamp(retention.Never); !late.IsNull() {
		t.Errorf("never is %s", late)
	}
}

// At 8 KiB per second, a segment of 1 GiB fills in a day and a half. The retention is three days.
func TestReadTimeline_StorageTypes(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		storage  string
		measured int64
		want     string
	}{
		{"cloud", 0, "deleted daily at 04:00"},
		{"cloud", 84, "but up to 4 d 12 h"},
		{"cloud", 92, "while its disk is 92 % full"},
		{"local", 0, "but up to 4 d 12 h"},
		{"local", 84, "while its disk is 84 % full"},
		{"serverless", 99, "but up to 4 d 12 h"},
	} {
		input, err := ReadTimeline(
			inputs{
				"storage_type":                types.StringValue(tt.storage),
				"throughput_bytes_per_second": types.Int64Value(8192),
			},
			TimelineDefaults{Platform: platform.ApsaraMQ, DiskUsedPercent: tt.measured},
		)
		if got := retention.Summary(input.scenario); err != nil || !strings.Contains(got, tt.want) {
			t.Errorf("%+v: %s, %v", tt, got, err)
		}
	}
}

func TestReadTimeline_SuggestsOnlyAllowedSettings(t *testing.T) {
	t.Parallel()
	for _, p := range append(platform.All(), platform.MSKServerless, platform.ApsaraMQServerless) {
		input, err := ReadTimeline(inputs{"config": config("retention.ms", "86400000")}, TimelineDefaults{Platform: p})
		isAllowed := p.Topics == nil || p.Topics.Allows("segment.ms")
		if got := retention.Summary(input.scenario); err != nil || strings.Contains(got, "segment.ms") != isAllowed {
			t.Errorf("%s: %s, %v", p.Title, got, err)
		}
	}
}

// The storage limit counts a new topic with the peak that its timeline shows for a disk at the limit.
func TestTimeline_AgreesWithTheStorageLimitOnApsaraMQ(t *testing.T) {
	t.Parallel()
	const yearSeconds = 365 * 24 * 3600

	random := rand.New(rand.NewPCG(47, 0))
	for range 200 {
		partitions, perPartition := 1+random.Int64N(360), 1+random.Int64N(1<<(1+random.IntN(20)))
		limit, settings := 50+random.Int64N(35), config("retention.ms", fmt.Sprint((24+random.Int64N(457))*3600_000))

		input, err := ReadTimeline(inputs{
			"config": settings, "disk_used_percent": types.Int64Value(limit),
			"partitions":                  types.Int64Value(partitions),
			"throughput_bytes_per_second": types.Int64Value(partitions * perPartition),
		}, TimelineDefaults{Platform: platform.ApsaraMQ})
		if err != nil {
			t.Fatal(err)
		}
		peak, _ := retention.Forecast(input.scenario).PeakLocal.Bounded()

		overrides, _ := settingsArgument("config", settings, nil)
		topic := plan.State{
			Partitions: partitions, ReplicationFactor: 1, Settings: overrides.Over(platform.ApsaraMQ.Defaults),
		}
		got := projectOnApsaraMQ(topic, partitions*perPartition, limit)
		if want := partitions * min(peak, perPartition*yearSeconds); got != want {
			t.Errorf("%d partitions at %d B/s, %v, limit %d %%: projected %d, but the timeline shows %d",
				partitions, perPartition, overrides, limit, got, want)
		}
	}
}

// projectOnApsaraMQ returns the expected size of an empty broker that gets a topic.
func projectOnApsaraMQ(topic plan.State, bytesPerSecond, limitPercent int64) int64 {
	disk := measurement.Disk{TotalBytes: 1 << 60}
	ledger := storagelimit.NewLedger(
		&plan.Cluster{Platform: platform.ApsaraMQ, Brokers: []placement.Broker{{ID: 0}}},
		storagelimit.Settings{Accounting: storagelimit.Measured, DiskLimitPercent: limitPercent},
		&storagelimit.Measurements{Disks: measurement.Disks{
			Brokers: map[int64]measurement.Disk{0: disk}, Dirs: []measurement.LogDir{{Disk: disk}},
		}},
	)

	ledger.Add(storagelimit.Proposal{Topic: "t", States: []plan.State{topic}, DeclaredRate: bytesPerSecond})
	return ledger.Overview(nil, storagelimit.NotReached).Fills[0].Peak
}

func TestTimeline_SaysIfTheServiceDoesNotAllowTheRetention(t *testing.T) {
	t.Parallel()
	const hour = 3_600_000
	for _, tt := range []struct {
		platform, storage string
		ms                int64
		want              string
	}{
		{"apsaramq", "cloud", 12 * hour, "24 to 480 hours"},
		{"apsaramq", "cloud", 24 * hour, ""},
		{"apsaramq", "cloud", 480 * hour, ""},
		{"apsaramq", "cloud", 500 * hour, "24 to 480 hours"},
		{"apsaramq", "cloud", -1, "24 to 480 hours"},
		{"apsaramq", "local", 12 * hour, ""},
		{"apsaramq", "local", hour / 2, "1 to 8760 hours"},
		{"apsaramq", "serverless", 12 * hour, "24 to 8760 hours"},
		{"event_streams", "", 12 * hour, ""},
	} {
		all := inputs{"platform": types.StringValue(tt.platform), "config": config("retention.ms", fmt.Sprint(tt.ms))}
		if tt.storage != "" {
			all["storage_type"] = types.StringValue(tt.storage)
		}

		timeline, err := ReadTimeline(all, TimelineDefaults{})
		summary := TimelineOutputs(timeline)["summary"].String()
		_, got, _ := strings.Cut(strings.TrimSuffix(summary, `."`), "only allows a retention of ")
		if err != nil || got != tt.want {
			t.Errorf("%+v: %s, %v", tt, summary, err)
		}
	}
}

// A setting counts as used if another value changes the result for some topic. Its misspelling must then be rejected.
func TestSettingsArgument_RejectsMisspellingsOfUsedSettings(t *testing.T) {
	t.Parallel()
	calculations := []struct {
		used   []string
		result func(topicconfig.Settings) string
	}{
		{retention.Keys(), func(s topicconfig.Settings) string { return fmt.Sprint(retention.ReadDiskRules(s)) }},
		{reservation.Keys(), func(s topicconfig.Settings) string {
			topic := reservation.Input{Partitions: 1, ReplicationFactor: 1, Settings: s}
			return fmt.Sprint(platform.Kafka.Reservation.Of(topic))
		}},
	}
	topics := []topicconfig.Settings{
		{"retention.bytes": "9"},
		{"cleanup.policy": "compact"},
		{"remote.storage.enable": "true", "retention.bytes": "9", "local.retention.bytes": "5"},
	}

	for _, calculation := range calculations {
		for key := range topicconfig.KafkaDefaults() {
			isUsed := slices.ContainsFunc(topics, func(overrides topicconfig.Settings) bool {
				topic := overrides.Over(topicconfig.KafkaDefaults())
				with := func(value string) string {
					return calculation.result(topicconfig.Settings{key: value}.Over(topic))
				}
				return with("7") != with(topic[key]) || with("true") != with(topic[key])
			})

			_, misspelled := settingsArgument("config", config(key+"z", "1"), calculation.used)
			_, vendors := settingsArgument("config", config("confluent."+key, "1"), calculation.used)
			if isUsed && misspelled == nil || vendors != nil {
				t.Errorf("%s: misspelled: %v; with a vendor's prefix: %v", key, misspelled, vendors)
			}
		}
	}
}

// At 8 KiB per second, a segment of 1 GiB fills in a day and a half, and one of 225 MiB in 8 hours. The daily cleanup
// adds a day.
func TestTimeline_IgnoredSettingsDeleteNothingSooner(t *testing.T) {
	t.Parallel()
	instance, oneDay := platform.ApsaraMQ.Defaults, config("retention.ms", "86400000")
	reported := topicconfig.Settings{"segment.bytes": "235929600"}.Over(instance)

	for name, tt := range map[string]struct {
		defaults     TimelineDefaults
		config       attr.Value
		age, ignored string
	}{
		"small segments":    {TimelineDefaults{}, config("segment.bytes", "235929600"), "5 d 12 h", "segment.bytes."},
		"no topic":          {TimelineDefaults{}, oneDay, "3 d 12 h", ""},
		"a new topic":       {TimelineDefaults{Settings: instance}, oneDay, "5 d 12 h", "retention.ms."},
		"an existing topic": {TimelineDefaults{Settings: reported, ExistingReplicas: 1}, oneDay, "2 d 8 h", ""},
	} {
		tt.defaults.Platform = platform.ApsaraMQ
		given := inputs{"config": tt.config, "throughput_bytes_per_second": types.Int64Value(8192)}
		input, err := ReadTimeline(given, tt.defaults)

		summary, ignored, _ := strings.Cut(retention.Summary(input.scenario)+input.caveat, " ignores ")
		if err != nil || !strings.Contains(summary, "up to "+tt.age) || ignored != tt.ignored {
			t.Errorf("%s: %s (%s), %v", name, summary, ignored, err)
		}
	}
}

// A day at 8 KiB per second fills three segments of 225 MiB, but not the service's own of 1 GiB.
func TestTimeline_IgnoredSettingsTurnNoAgeNull(t *testing.T) {
	t.Parallel()
	input, err := ReadTimeline(inputs{
		"config": config("segment.bytes", "235929600"), "throughput_bytes_per_second": types.Int64Value(8192),
		"stop": types.StringValue("1970-01-02T00:00:00Z"),
	}, TimelineDefaults{Platform: platform.ApsaraMQ})
	if err != nil {
		t.Fatal(err)
	}

	first := retention.Forecast(input.scenario).FirstMessage
	if first.Latest == retention.Never || !strings.Contains(input.caveat, "may never be deleted") {
		t.Errorf("%+v: %s", first, input.caveat)
	}
}
