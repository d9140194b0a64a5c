// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"errors"
	"fmt"
	"maps"
	"math/big"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/provider"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func TestStrict_RejectsGrowthThatHasAWarning(t *testing.T) {
	t.Parallel()
	fake := smallDisks(t, map[string]int64{"old": 1 << 20})
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `storage_quota { enforcement = "strict" }`))
	limited := func(name string, mebibytes int) string {
		return topic(name, 1, fmt.Sprintf(`config = { "retention.bytes" = %d, "segment.bytes" = 1048576 }`,
			mebibytes<<20))
	}

	w.ExpectError(topic("a", 1, ""), "Topic has neither a rate nor a size limit",
		`Set its throughput_bytes_per_second, or "retention.bytes"`)
	w.ExpectError(limited("a", 400), titleMayRunOut, "Set its throughput_bytes_per_second", `"retention.bytes" = `)
	w.ExpectError(unknownUntilApply("n", "1")+topic("a", 1, "throughput_bytes_per_second = terraform_data.n.output"),
		titleDeferred, "-target")
	w.Converge(limited("a", 100) + declared("b", 10, ""))

	// With a silent broker, all growth has a warning.
	fake.HideDisks(1)
	w.Plan(tftest.NoChanges)
	w.ExpectError(limited("a", 101)+declared("b", 10, ""), titleUnresponsive, "KAFKASTORAGE_ENFORCEMENT=error")
	w.Env["KAFKASTORAGE_ENFORCEMENT"] = "error"
	w.Plan(tftest.Changes).Contains(t, "Warning: Storage warnings do not stop this run")

	w.Header, w.Env["KAFKASTORAGE_ENFORCEMENT"] = providerBlock(fake.Bootstrap(), "storage_quota {}"), "strict"
	w.ExpectError(limited("a", 101)+declared("b", 10, ""), titleUnresponsive)
	w.Converge(limited("a", 50))
}

func TestStrict_TaintedTopicThatKeepsMoreNeedsARate(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := smallDisks(t, map[string]int64{"t": 50_000})
	alter(t, fake, "t", map[string]string{"cleanup.policy": "compact"})
	fake.WriteAged(t, "t", 1, kafkatest.Every(time.Hour, 500))
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `storage_quota { enforcement = "strict" }`))
	w.Write(configured(`"cleanup.policy" = "compact"`))
	importTopic(w, "t")
	w.Taint(topicT)

	w.ExpectError(retaining("604800000", ""), "Topic has neither a rate nor a size limit")
	w.Converge(retaining("604800000", "throughput_bytes_per_second = 10"))
}

// A broker falls silent after the plan. The first change of the apply asks for no storage, so it passes.
func TestStrict_DoesNotStopAnApplyHalfway(t *testing.T) {
	t.Parallel()
	fake := smallDisks(t, map[string]int64{"old": 1 << 20})
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `storage_quota { enforcement = "strict" }`))
	w.ApplyConfig(declared("a", 10, ""))

	w.Write(strings.Replace(declared("a", 10, ""), "4194304", "2097152", 1) +
		declared("b", 10, "depends_on = [kafkastorage_topic.a]"))
	w.Plan(tftest.Changes, "-out=saved")

	fake.HideDisks(1)
	w.Apply(tftest.Success, "saved").Contains(t, "Warning: "+titleUnresponsive)
	if !fake.Has("b") || fake.Overrides("a")["segment.bytes"] != "2097152" {
		t.Errorf("a has %v, and b has %v", fake.Overrides("a"), fake.Overrides("b"))
	}
}

func TestStrict_WorstCaseOfSeveralTopicsIsOneError(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, providerBlock(smallDisks(t, nil).Bootstrap(),
		`storage_quota { enforcement = "strict" }`))
	const limit = `config = { "retention.bytes" = 419430400, "segment.bytes" = 1048576 }`

	w.ExpectError(topic("a", 1, limit)+topic("b", 1, limit), titleMayRunOut,
		"this plan adds 0 B", "the worst case adds")
}

func TestStrict_FutureRecordOfAnotherTopicRejectsNothing(t *testing.T) {
	t.Parallel()
	fake := smallDisks(t, map[string]int64{"foreign": 300 << 20 * 6 / 1000})
	fake.WriteAged(t, "foreign", 1, []time.Duration{-365 * 24 * time.Hour, time.Hour, 0})
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), `storage_quota { enforcement = "strict" }`))

	w.ExpectPlan(declared("a", 10, "")+`data "kafkastorage_disk_usage" "now" {}
output "problems" { value = data.kafkastorage_disk_usage.now.problems }`).Contains(t, "foreign", "in the future")

	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 3e8, UsedBytes: 9e7, Topics: map[string]int64{"foreign": 9e7}})
	w.ExpectPlan(declared("a", 10, ""), "Warning: Write rates cannot be measured", `"foreign"`)
}

// outcome is what a plan's diagnostics or its report say.
type outcome string

const (
	passesSilently outcome = "silent"
	passesWarned   outcome = "warning"
	isRejected     outcome = "error"
)

func outcomeOf(report string) outcome {
	_, verdict, found := strings.Cut(report, "**")
	switch verdict, _, _ = strings.Cut(verdict, "\n"); {
	case !found:
		return outcome(report)
	case strings.HasPrefix(verdict, "Rejected"):
		return isRejected
	case strings.Contains(verdict, " warning"):
		return passesWarned
	}
	return passesSilently
}

// The plans create topics and change retentions, half of them against a budget, which may exclude the new topic. They
// have no other diagnostics than those of the storage limit, which are all that the data source knows.
func TestRandomPlans_ReportsAgreeWithResources(t *testing.T) {
	testenv.SkipShort(t)
	file := reportFile(filepath.Join(t.TempDir(), "report.md"))
	t.Setenv("KAFKASTORAGE_REPORT_FILE", string(file))
	t.Setenv("KAFKASTORAGE_ADVICE", "false")

	_, schema := schemas(t)
	seen := map[string]int{}
	for cluster := range uint64(10) {
		random := rand.New(rand.NewPCG(53, cluster))
		fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
		p := randomPlan{live: map[string]topicSpec{}}
		disks := kafkatest.FakeDisks{TotalBytes: 1e9, Topics: map[string]int64{}}
		for _, name := range []string{"a", "b", "c"} {
			p.live[name], disks.Topics[name] = randomTopicSpec(random, existingReplicas), 1e7
			fake.CreateTopic(t, name, int32(p.live[name].partitions), p.live[name].settings())
		}
		disks.UsedBytes = random.Int64N(9e8)
		fake.SetDisks(disks)

		t.Setenv("KAFKASTORAGE_ENFORCEMENT", "error")
		t.Setenv("KAFKASTORAGE_ACCOUNTING", []string{"measured", "reserved"}[cluster%2])
		t.Setenv("KAFKASTORAGE_CAPACITY_BYTES", []string{"", "3000000000"}[cluster%2])
		t.Setenv("KAFKASTORAGE_TOPIC_PREFIX", []string{"", "", "", "a"}[cluster%4])
		states := importedStates(t, fake, slices.Collect(maps.Keys(p.live)))

		for range 20 {
			p.redraw(random)
			p.planned["new"] = randomTopicSpec(random, 3)
			for name, planned := range p.planned {
				if isDeclared := cluster%4 < 2; isDeclared {
					planned.bytes = max(planned.bytes, 2_000_000)
					p.planned[name] = planned
				}
			}
			for name, live := range p.live {
				if planned, isPlanned := p.planned[name]; isPlanned { // new partitions and lower limits have warnings
					p.planned[name] = topicSpec{
						live.partitions, live.replicas, -1,
						max(live.bytes*planned.partitions, -1),
					}
				}
			}

			var wouldReject bool
			for _, enforcement := range []string{"strict", "error", "warn", "off"} {
				t.Setenv("KAFKASTORAGE_ENFORCEMENT", enforcement)
				ofResources, read := planWithDataSource(t, schema, states, p.planned)
				written := file.take().Text
				if outcomeOf(read.report) != ofResources || outcomeOf(written) != ofResources {
					t.Fatalf("%s: the resources say %s\n%s\n%s", enforcement, ofResources, read.report, written)
				}

				if enforcement == "strict" || enforcement == "error" { // the weaker ones judge as the last of these
					wouldReject = ofResources == isRejected
				}
				if read.isExceeded != (wouldReject || read.isOverLimit) {
					t.Fatalf("%s: limit_exceeded is %t\n%s", enforcement, read.isExceeded, read.report)
				}

				seen[fmt.Sprint(enforcement, " ", ofResources)]++
				if strings.Contains(read.report, "Error: "+titleNotCovered) {
					seen["outside the prefix"]++
				}
			}
		}
	}

	t.Log(seen)
	for _, kind := range []string{
		"strict silent", "strict error", "error silent", "error warning", "error error", "outside the prefix",
	} {
		if seen[kind] < 5 {
			t.Errorf("the sample is too one-sided: %v", seen)
		}
	}
}

// reading is what the data source says. isOverLimit is set if peak_bytes exceeds limit_bytes.
type reading struct {
	report                  string
	isExceeded, isOverLimit bool
}

// planWithDataSource returns the outcome of the resources of one process, and the data source's reading in another.
func planWithDataSource(
	t *testing.T, schema *tfprotov6.GetProviderSchemaResponse, states map[string]*tfprotov6.DynamicValue,
	planned map[string]topicSpec,
) (outcome, reading) {
	t.Helper()
	start := func() (server.Provider, tfprotov6.ProviderServer) {
		p := provider.New("test")()
		s := server.New(p)
		enforcement := tftypes.NewValue(tftypes.String, os.Getenv("KAFKASTORAGE_ENFORCEMENT"))
		quota := objectOf(schema.Provider.ValueType(), "storage_quota", "enforcement", enforcement)
		config := encoded(t, schema.Provider, map[string]tftypes.Value{"storage_quota": quota})
		must(s.ConfigureProvider(t.Context(), &tfprotov6.ConfigureProviderRequest{Config: config}))
		return p, s
	}

	p, s := start()
	result, topics := passesSilently, map[string]tftypes.Value{}
	dataSchema := schema.DataSourceSchemas["kafkastorage_reserved_storage"]
	mapType, _ := attributeTypes(dataSchema.ValueType())["planned_topics"].(tftypes.Map)
	for name, topic := range planned {
		request := planRequest(t, schema.ResourceSchemas[topicKind], states[name], name, topic)
		for _, d := range must(s.PlanResourceChange(t.Context(), request)).Diagnostics {
			if d.Severity == tfprotov6.DiagnosticSeverityError {
				result = isRejected
			} else if result == passesSilently {
				result = passesWarned
			}
		}

		arguments := attributesOf(t, request.Config, schema.ResourceSchemas[topicKind])
		maps.DeleteFunc(arguments, func(name string, _ tftypes.Value) bool {
			return attributeTypes(mapType.ElementType)[name] == nil
		})
		topics[name] = tftypes.NewValue(mapType.ElementType, arguments)
	}
	if err := p.Close(); err != nil {
		t.Fatal(err)
	}

	p, s = start()
	defer p.Close()
	read := must(s.ReadDataSource(t.Context(), &tfprotov6.ReadDataSourceRequest{
		TypeName: "kafkastorage_reserved_storage",
		Config:   encoded(t, dataSchema, map[string]tftypes.Value{"planned_topics": tftypes.NewValue(mapType, topics)}),
	}))

	var got reading
	var available big.Float
	attributes := attributesOf(t, read.State, dataSchema)
	if err := errors.Join(attributes["report"].As(&got.report), attributes["limit_exceeded"].As(&got.isExceeded),
		attributes["available_bytes"].As(&available)); err != nil {
		t.Fatal(err)
	}

	got.isOverLimit = available.Sign() < 0
	return result, got
}

func attributeTypes(object tftypes.Type) map[string]tftypes.Type {
	described, _ := object.(tftypes.Object)
	return described.AttributeTypes
}

// objectOf returns a block of a type with one argument.
func objectOf(parent tftypes.Type, block, argument string, value tftypes.Value) tftypes.Value {
	values := map[string]tftypes.Value{}
	for name, valueType := range attributeTypes(attributeTypes(parent)[block]) {
		values[name] = tftypes.NewValue(valueType, nil)
	}
	values[argument] = value
	return tftypes.NewValue(attributeTypes(parent)[block], values)
}

func attributesOf(t *testing.T, value *tfprotov6.DynamicValue, schema *tfprotov6.Schema) map[string]tftypes.Value {
	t.Helper()
	var attributes map[string]tftypes.Value
	if err := must(value.Unmarshal(schema.ValueType())).As(&attributes); err != nil {
		t.Fatal(err)
	}
	return attributes
}

// The guide's first step to end tiering removes the size limit, and an empty topic has no rate to measure.
func TestStrict_OnlyAsksForARateWhileCopyingIsDisabled(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const stopped = "config = { " + tieredOn + `, "remote.log.copy.disable" = true, "retention.bytes" = -1,
  "local.retention.ms" = -2, "local.retention.bytes" = -2 }`

	w := limitedWorkspace(t, sandboxCluster(t), "kafka", `enforcement = "strict"`)
	w.ApplyConfig(configured(tieredOn + `, "retention.bytes" = 10737418240, "local.retention.bytes" = 1073741824`))

	w.ExpectError(topic("t", 1, stopped), "Topic has neither a rate nor a size limit",
		"Set its throughput_bytes_per_second.")
	w.ApplyConfig(topic("t", 1, stopped+"\nthroughput_bytes_per_second = 1024")).Omits(t, "Warning")
}
