// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Recomputes the result columns of each table from its input columns.
func TestDocs_Tables(t *testing.T) {
	t.Parallel()
	eventStreams := func(retention, segment string) reservation.Reservation {
		settings := topicconfig.Settings{
			topicconfig.RetentionBytes: parsed(retention), topicconfig.SegmentBytes: parsed(segment),
		}
		return must(platform.EventStreams.Reservation.Of(reservation.Input{
			Partitions: 1, ReplicationFactor: 3, Settings: settings.Over(platform.EventStreams.Defaults),
		}))
	}

	for _, table := range []struct {
		page, columns string
		given         int
		compute       func(row []string) []string
	}{
		{"guides/reserved-size.md", "| `segment.bytes` | Reserved bytes", 1, func(row []string) []string {
			return []string{grouped(eventStreams("1 GiB", row[0]).ReservedBytes)}
		}},
		{"guides/reserved-size.md", "| Setting |", 1, func(row []string) []string {
			key := strings.Trim(row[0], "`")
			return []string{platform.EventStreams.Defaults[key], platform.Kafka.Defaults[key]}
		}},
		{"guides/retention.md", "| Bytes per second of a partition |", 3, func(row []string) []string {
			return []string{summary(row[0], topicconfig.Settings{
				topicconfig.SegmentMs:    strconv.FormatInt(must(units.ParseMs(row[1])), 10),
				topicconfig.SegmentBytes: parsed(row[2]),
			})}
		}},
		{"guides/event-streams.md", "| `retention.bytes` |", 2, func(row []string) []string {
			return []string{eventStreams(row[0], row[1]).Amount().String()}
		}},
	} {
		for _, row := range tableRows(t, docs(table.page), table.columns) {
			want := table.compute(row)
			if !slices.Equal(row[table.given:table.given+len(want)], want) {
				t.Errorf("%s: %v: computed %v", table.page, row, want)
			}
		}
	}
}

// summary returns the timeline summary for a retention of three days.
func summary(rate string, settings topicconfig.Settings) string {
	rules := must(retention.ReadRules(settings.Over(topicconfig.Settings{topicconfig.RetentionMs: "259200000"})))
	return retention.Summary(retention.Scenario{Rules: rules, BytesPerSecond: number(rate)})
}

// The output shown in the retention guide must match its examples.
func TestDocs_RetentionOutputs(t *testing.T) {
	t.Parallel()
	page := docs("guides/retention.md")
	outputs := tftest.NewWorkspace(t, strings.Join(blocksOf(page, "terraform"), "")).Outputs()
	if len(outputs) != 1 {
		t.Errorf("%d outputs", len(outputs))
	}

	for name, value := range outputs {
		if text, _ := value.(string); !strings.Contains(page, "\n"+strings.TrimSpace(text)+"\n```") {
			t.Errorf("the guide does not show output %s:\n%s", name, text)
		}
	}
}

func TestDocs_MSKScenario(t *testing.T) {
	t.Parallel()
	page := docs("guides/msk.md")

	var shown []any
	for _, row := range tableRows(t, page, "| Time in Amazon's scenario |") {
		shown = append(shown, row[1])
	}

	outputs := tftest.NewWorkspace(t, blockWith(page, "tiered_from")).Outputs()
	if diff := cmp.Diff(any(shown), outputs["first_segment"]); diff != "" {
		t.Errorf("-guide +example:\n%s", diff)
	}
}

func TestDocs_ApsaraMQFigures(t *testing.T) {
	t.Parallel()
	page := docs("guides/apsaramq.md")

	shown := map[string]any{}
	for _, row := range tableRows(t, page, "| `disk_used_percent` |") {
		shown[row[0]] = row[1]
	}

	outputs := tftest.NewWorkspace(t, blockWith(page, "summaries")).Outputs()
	if diff := cmp.Diff(any(shown), outputs["summaries"]); diff != "" {
		t.Errorf("-guide +example:\n%s", diff)
	}

	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
	w := tftest.NewWorkspace(t, "")
	plan := func(code, partitions int, more string) tftest.Result {
		body := "replication_factor = 1\n" + more
		writeExample(w, fake, blockWith(page, "storage_quota")+topicAt("t", "orders.created", partitions, body))
		return w.Plan(code)
	}

	need := regexp.MustCompile(`(\d+) partitions need (\d+) GiB`).FindStringSubmatch(page)
	partitions, size := int(number(need[1])), need[2]+".0 GiB"
	plan(tftest.Changes, partitions, "").Contains(t, titleMayRunOut, "the worst case adds "+size)
	plan(tftest.Failure, partitions, "throughput_bytes_per_second = 30000").Contains(t, titleLimit)
	plan(tftest.Changes, 12, "").Omits(t, "Warning")
}

// The guide must list exactly the titles of the tiered storage errors.
func TestDocs_TieredStorageErrors(t *testing.T) {
	t.Parallel()
	messages := readText(root + "internal/testdata/messages/topic-settings-and-tiered-storage.golden")
	titles, listed := map[string]bool{}, map[string]bool{}
	for _, match := range regexp.MustCompile(`(?m)^Error: (.*)$`).FindAllStringSubmatch(messages, -1) {
		titles[match[1]] = true
	}

	for _, row := range tableRows(t, docs("guides/tiered-storage.md"), "| Error |") {
		listed[row[0]] = true
	}

	if diff := cmp.Diff(titles, listed); diff != "" {
		t.Errorf("-messages +listed:\n%s", diff)
	}
}

// The migration guide refers to the provider page for the environment variables of Mongey/kafka. The AWS SDK reads its
// other variables itself.
func TestDocs_SharedVariables(t *testing.T) {
	t.Parallel()
	for own, shared := range map[string]string{
		"TLS_ENABLED":                "KAFKA_ENABLE_TLS",
		"TLS_INSECURE_SKIP_VERIFY":   "KAFKA_SKIP_VERIFY",
		"TLS_CA_PEM":                 "KAFKA_CA_CERT",
		"TLS_CERTIFICATE_PEM":        "KAFKA_CLIENT_CERT",
		"TLS_PRIVATE_KEY_PEM":        "KAFKA_CLIENT_KEY",
		"TLS_PRIVATE_KEY_PASSPHRASE": "KAFKA_CLIENT_KEY_PASSPHRASE",
		"SASL_MECHANISM":             "KAFKA_SASL_MECHANISM",
		"SASL_USERNAME":              "KAFKA_SASL_USERNAME",
		"SASL_PASSWORD":              "KAFKA_SASL_PASSWORD",
		"SASL_OAUTH_TOKEN_URL":       "KAFKA_SASL_TOKEN_URL",
		"SASL_OAUTH_SCOPES":          "KAFKA_SASL_OAUTH_SCOPES",
		"SASL_AWS_REGION":            "KAFKA_SASL_IAM_AWS_REGION",
		"SASL_AWS_ROLE_ARN":          "AWS_ROLE_ARN",
	} {
		if both := "`KAFKASTORAGE_" + own + "` or `" + shared + "`"; !strings.Contains(docs("index.md"), both) {
			t.Errorf("the provider's page does not say %s", both)
		}
	}
}

// parsed converts a size such as "1 GiB" to a config value.
func parsed(text string) string { return strconv.FormatInt(must(units.ParseBytes(text)), 10) }

func number(text string) int64 { return must(strconv.ParseInt(text, 10, 64)) }
