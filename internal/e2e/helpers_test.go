// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/hashicorp/terraform-plugin-testing/helper/resource"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// commonVariables are set for every test.
var commonVariables = map[string]string{
	// By default, terraform-plugin-testing also serves the provider in the legacy namespace, which OpenTofu rejects.
	resource.EnvTfAccProviderNamespace: "hashicorp",

	// The examples take their passwords from variables.
	"TF_VAR_orders_password":        "of-an-example",
	"TF_VAR_terraform_password":     "of-an-example",
	"TF_VAR_new_terraform_password": "of-an-example",
}

func TestMain(m *testing.M) {
	tftest.Main(func() int {
		for name, value := range commonVariables {
			if err := os.Setenv(name, value); err != nil {
				panic(err)
			}
		}
		return kafkatest.Main(m)
	})
}

var tieredFake = kafkatest.TieredFake

// onNewest selects the newest Terraform instead of the one on PATH, if .ci/test provides it.
func onNewest(t *testing.T) {
	t.Helper()
	testenv.RequireTerraform(t)
	if newest := tftest.Newest(); newest != "" {
		t.Setenv("TF_ACC_TERRAFORM_PATH", newest)
	}
}

// cluster is a fake or real Kafka cluster.
type cluster interface{ Bootstrap() string }

// alter changes a topic's settings outside Terraform.
func alter(t *testing.T, fake *kafkatest.Fake, topic string, settings map[string]string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()

	if err := fake.Alter(ctx, topic, settings); err != nil {
		t.Fatal(err)
	}
}

// expectOverrides asserts a topic's overrides.
func expectOverrides(t *testing.T, fake *kafkatest.Fake, topic string, want map[string]string) {
	t.Helper()
	if diff := cmp.Diff(want, fake.Overrides(topic), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("settings of %s (-want +got):\n%s", topic, diff)
	}
}

// importTopic imports the named topic as kafkastorage_topic.t.
func importTopic(w *tftest.Workspace, name string) {
	w.T.Helper()
	w.MustRun(tftest.Success, "import", "-no-color", "-input=false", topicT, name)
}

// expectBetween asserts that an attribute in the state is a number within two bounds.
func expectBetween(t *testing.T, values map[string]any, attribute string, least, most int64) {
	t.Helper()
	number, _ := values[attribute].(json.Number)
	if got, err := number.Int64(); err != nil || got < least || got > most {
		t.Errorf("%s is %v, want %d to %d", attribute, values[attribute], least, most)
	}
}

// follow runs the commands of a message, for the topic resource "t".
func follow(w *tftest.Workspace, message tftest.Result, commands ...string) {
	w.T.Helper()
	for _, command := range commands {
		message.Contains(w.T, command)
		command = strings.Replace(command, "ADDRESS", topicT, 1)
		if strings.HasSuffix(command, "terraform apply") {
			command += " -auto-approve"
		}
		if got := w.StartProgram("sh", "-c", command).Wait(); got.Code != tftest.Success {
			w.T.Fatalf("%s:\n%s", command, got.Text)
		}
	}
}

// closedPort returns a loopback address with no listener. It is the client end of an open connection, so that a
// parallel test cannot start a cluster on the same port.
func closedPort(t *testing.T) string {
	t.Helper()
	conn, err := net.Dial("tcp", kafkatest.Serve(t, ignore))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })

	return conn.LocalAddr().String()
}

// must returns value, or panics if err is not nil.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func readText(path string) string { return string(must(os.ReadFile(path))) }

// edgeCaseTopics are edge cases for an import.
var edgeCaseTopics = map[string]map[string]string{
	"bare": nil,
	"spelled": {
		"cleanup.policy": "compact, delete", "min.cleanable.dirty.ratio": "0.50",
		"retention.bytes": "1073741824",
	},
	"throttled": {
		"retention.ms": "1000", "leader.replication.throttled.replicas": "0:1",
		"follower.replication.throttled.replicas": "0:2",
	},
	"tiered":             {"remote.storage.enable": "true", "local.retention.ms": "500", "retention.ms": "604800000"},
	"unbounded":          {"retention.bytes": "-1"},
	"extreme":            {"flush.messages": "9223372036854775807", "retention.bytes": "9007199254740993"},
	"__consumer_offsets": {"cleanup.policy": "compact", "segment.bytes": "104857600"},
}

func edgeCaseCluster(t *testing.T) *kafkatest.Fake {
	t.Helper()
	fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	for name, settings := range edgeCaseTopics {
		fake.CreateTopic(t, name, 2, settings)
	}
	return fake
}

// expectEdgeCasesUnchanged asserts that the overrides of the edge-case topics are unchanged.
func expectEdgeCasesUnchanged(t *testing.T, fake *kafkatest.Fake) {
	t.Helper()
	for name, settings := range edgeCaseTopics {
		expectOverrides(t, fake, name, settings)
	}
}

// planDetails returns the details of the diagnostics whose title begins with the given one, by topic.
func planDetails(w *tftest.Workspace, code int, title string) map[string]string {
	w.T.Helper()
	details := map[string]string{}
	for line := range strings.Lines(w.MustRun(code, "plan", "-json", "-input=false").Text) {
		var message struct {
			Diagnostic struct{ Summary, Detail string }
		}
		if json.Unmarshal([]byte(line), &message) == nil && strings.HasPrefix(message.Diagnostic.Summary, title) {
			details[strings.Split(message.Diagnostic.Summary, `"`)[1]] = message.Diagnostic.Detail
		}
	}

	return details
}

func writeText(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

func denyDisks(t *testing.T, fake *kafkatest.Fake) (allow func() int) {
	t.Helper()
	return fake.Fail(t, kafkatest.Fault{Request: "DescribeLogDirs", Code: "CLUSTER_AUTHORIZATION_FAILED"})
}

// reportFile is the value of KAFKASTORAGE_REPORT_FILE.
type reportFile string

func reportTo(w *tftest.Workspace) reportFile {
	w.Env["KAFKASTORAGE_REPORT_FILE"] = filepath.Join(w.T.TempDir(), "report.md")
	return reportFile(w.Env["KAFKASTORAGE_REPORT_FILE"])
}

// take returns what was written since the last call.
func (f reportFile) take() tftest.Result {
	text, err := os.ReadFile(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		return tftest.Result{}
	}
	return readReport(string(must(text, errors.Join(err, os.Remove(string(f))))))
}

// readReport has ordinary spaces for the non-breaking ones.
func readReport(text string) tftest.Result {
	return tftest.Result{Text: strings.ReplaceAll(text, "\u00a0", " ")}
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// smallDisks is a cluster with three disks of 300 MiB, of which topics may use 765 MiB.
func smallDisks(t *testing.T, stored map[string]int64) *kafkatest.Fake {
	t.Helper()
	fake := kafkatest.StartFake(t, tieredFake())
	disks := kafkatest.FakeDisks{TotalBytes: 300 << 20, Topics: stored}
	for name, bytes := range stored {
		fake.CreateTopic(t, name, 1, nil)
		disks.UsedBytes += bytes
	}

	fake.SetDisks(disks)
	return fake
}

// gibibyte sets 1 GiB of retention. With the Event Streams defaults, a partition then reserves 1673527296 bytes, and
// three partitions are 90% of 5578424320.
const gibibyte = `config = { "retention.bytes" = 1073741824 }`

func limitedWorkspace(t *testing.T, c cluster, platform string, quota ...string) *tftest.Workspace {
	t.Helper()
	return tftest.WithProvider(t, providerBlock(c.Bootstrap(), fmt.Sprintf(
		"platform = %q\n  advice = false\n  adopt_existing = true\n  storage_quota {\n%s\n}",
		platform, strings.Join(quota, "\n"))))
}

// plannedActions reads the action of each changed resource from the output of a command with -json.
func plannedActions(result tftest.Result) map[string]string {
	actions := map[string]string{}
	for line := range strings.Lines(result.Text) {
		var event struct {
			Type   string
			Change struct {
				Action   string
				Resource struct{ Addr string }
			}
		}
		if json.Unmarshal([]byte(line), &event) == nil && event.Type == "planned_change" {
			actions[event.Change.Resource.Addr] = event.Change.Action
		}
	}

	delete(actions, "terraform_data.key")
	return actions
}
