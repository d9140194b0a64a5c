// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// After an upgrade, the configuration and state of every release must give an empty plan. Each folder in
// testdata/releases is named by a release's commit, and has its configuration, state, ACLs and schemas. To add a
// release, copy the newest folder, add the new features to its main.tf, add the folder to Git, and run
//
//	WRITE_RELEASE=COMMIT go test ./internal/e2e -run 'TestReleases|TestContract'
//
// A release that changes none of these files needs no folder: that of 6eb52f1 also stands for 75e2771, and that of
// bb0aad2 for c30a644, ce18e65, 432f1c3, d42a318, 2919a1c, fc640bd, 42bf891, f922119, da53b9a, f1013e9, fd82bb6 and
// cb8d018. Never change the folder of a released version, except with `make namespace`.
func TestReleases_UpgradePlansNoChange(t *testing.T) {
	t.Parallel()
	for _, folder := range glob("internal/e2e/testdata/releases/*") {
		t.Run(filepath.Base(folder), func(t *testing.T) {
			t.Parallel()
			fake := kafkatest.StartFake(t, tieredFake())
			w := tftest.NewWorkspace(t, "")
			writeExample(w, fake, readText(filepath.Join(folder, "main.tf")))

			from, to := filepath.Join(folder, "state.json"), filepath.Join(w.Dir, "terraform.tfstate")
			if os.Getenv("WRITE_RELEASE") == filepath.Base(folder) {
				w.Apply(tftest.Success)
				w.Apply(tftest.Success, "-refresh-only") // records which consents are used up
				writeText(t, filepath.Join(folder, "acls.txt"), listACLs(t, fake))
				from, to = to, from
			} else {
				restoreCluster(t, w, fake, folder)
			}

			// Topic IDs differ in every cluster.
			writeText(t, to, regexp.MustCompile(`("topic_id": )"[^"]*"`).ReplaceAllString(readText(from), `$1""`))
			w.Plan(tftest.NoChanges).Omits(t, "Warning", "changed outside")
		})
	}
}

// The retention was raised by hand, and a refresh has saved that. Only the private state still knows that the consent
// to the configured value is used up.
func TestReleases_UsedConsentStaysUsed(t *testing.T) {
	t.Parallel()
	const applied, raised = `"retention.ms": "604800000"`, `"retention.ms": "2592000000"`
	folder := glob("internal/e2e/testdata/releases/13e8850")[0]
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.NewWorkspace(t, "")
	writeExample(w, fake, readText(filepath.Join(folder, "main.tf")))
	restoreCluster(t, w, fake, folder)

	alter(t, fake, "shop.orders", map[string]string{"retention.ms": "2592000000"})
	state := strings.Replace(readText(filepath.Join(folder, "state.json")), applied, raised, 1)
	w.WriteFiles(map[string]string{"terraform.tfstate": state})
	w.Plan(tftest.Failure).Contains(t, "which is used up", `"604800000 #3"`)
}

// A failed apply saves what its plan has told Delete. A later Delete must not rely on such a note.
func TestReleases_NotesForDeleteOnlyHoldForTheirPlan(t *testing.T) {
	t.Parallel()
	folder := glob("internal/e2e/testdata/releases/768844b")[0]
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.NewWorkspace(t, "")
	writeExample(w, fake, readText(filepath.Join(folder, "main.tf")))
	restoreCluster(t, w, fake, folder)

	// Two topics only have the cluster's ID. The tiered storage resources have no private state, but dependencies.
	private := func(values map[string][]byte) string {
		return `"private": ` + string(must(json.Marshal(must(json.Marshal(values)))))
	}
	clusterID, orders := []byte(`"kfake"`), []byte(`"shop.orders"`)
	state := readText(filepath.Join(folder, "state.json"))
	for before, after := range map[string]string{
		private(map[string][]byte{"cluster_id": clusterID}): private(
			map[string][]byte{"cluster_id": clusterID, "planned_contents": []byte(`"empty"`)}),
		`"dependencies"`: private(map[string][]byte{"kept_tiering": orders, "shown_remote_loss": orders}) +
			`, "dependencies"`,
	} {
		if strings.Count(state, before) != 2 {
			t.Fatalf("the state does not have %s twice", before)
		}
		state = strings.ReplaceAll(state, before, after)
	}
	w.WriteFiles(map[string]string{"terraform.tfstate": state})

	w.Plan(tftest.NoChanges).Omits(t, "Warning")
	w.Destroy(tftest.Success, "-target=kafkastorage_topic_tiered_storage.orders")
	if enabled := fake.Overrides("shop.orders")[enableKey]; enabled != "false" {
		t.Errorf("%s is %q after the destroy", enableKey, enabled)
	}
}

// As in the manual, one value feeds the topic and the data source. It can have fewer partitions than the topic.
func TestReleases_PlannedTopicMayHaveFewerPartitions(t *testing.T) {
	t.Parallel()
	sharing := func(partitions int, lifecycle string) string {
		return fmt.Sprintf(`
locals {
  topics = { t = { partitions = %d } }
}
resource "kafkastorage_topic" "t" {
  name       = "t"
  partitions = local.topics.t.partitions
  %s
}
output "saving" {
  value = data.kafkastorage_reserved_storage.all.live_bytes - data.kafkastorage_reserved_storage.all.final_bytes
}
`, partitions, lifecycle) + dataBlock("planned_topics = local.topics")
	}
	start := func(t *testing.T, configuration string) (*kafkatest.Fake, *tftest.Workspace) {
		fake := kafkatest.StartFake(t, kafkatest.EventStreamsFake())
		fake.CreateTopic(t, "t", 6, nil)
		w := tftest.WithProvider(t, eventStreams(fake, 1<<40, ""))
		w.Write(sharing(6, ""))
		importTopic(w, "t")
		w.Apply(tftest.Success)
		w.Write(configuration)
		return fake, w
	}

	t.Run("partitions were added by hand", func(t *testing.T) {
		t.Parallel()
		_, w := start(t, sharing(3, "lifecycle { ignore_changes = [partitions] }"))

		w.Plan(tftest.NoChanges).Omits(t, "Warning")
		w.Apply(tftest.Success, "-refresh-only").Omits(t, "Warning")
		w.Destroy(tftest.Success).Omits(t, "Warning")
	})

	t.Run("the topic is tainted", func(t *testing.T) {
		t.Parallel()
		fake, w := start(t, sharing(3, ""))
		w.Taint(topicT)

		w.Plan(tftest.Changes, "-out=saved").Omits(t, "Warning", "Changes to Outputs")
		w.ExpectSavedPlanToApply()
		if got := fake.Partitions("t"); got != 3 {
			t.Errorf("the topic has %d partitions", got)
		}
	})
}

// releasedAttributes are the state attributes from which topics are restored.
type releasedAttributes struct {
	ID                  string
	Partitions          int32
	Config              map[string]string
	Enabled             json.RawMessage
	CopyDisabled        json.RawMessage `json:"copy_disabled"`
	LocalRetentionMs    json.RawMessage `json:"local_retention_ms"`
	LocalRetentionBytes json.RawMessage `json:"local_retention_bytes"`
}

func (a releasedAttributes) tieredSettings() map[string]string {
	settings := map[string]string{}
	for key, value := range map[string]json.RawMessage{
		"remote.storage.enable": a.Enabled, "remote.log.copy.disable": a.CopyDisabled,
		"local.retention.ms": a.LocalRetentionMs, "local.retention.bytes": a.LocalRetentionBytes,
	} {
		if string(value) != "null" {
			settings[key] = string(value)
		}
	}
	return settings
}

// restoreCluster recreates what a release left in the cluster. Topics come from its state. The other resources are
// applied, which must create exactly the ACLs that the release created.
func restoreCluster(t *testing.T, w *tftest.Workspace, fake *kafkatest.Fake, folder string) {
	t.Helper()
	var saved struct {
		Resources []struct {
			Type, Name string
			Instances  []struct{ Attributes releasedAttributes }
		}
	}
	if err := json.Unmarshal([]byte(readText(filepath.Join(folder, "state.json"))), &saved); err != nil {
		t.Fatal(err)
	}

	var targets []string
	for _, resource := range saved.Resources { // sorted by type, so topics precede their tiered storage
		attributes := resource.Instances[0].Attributes
		switch resource.Type {
		case topicKind:
			fake.CreateTopic(t, attributes.ID, attributes.Partitions, attributes.Config)
		case "kafkastorage_topic_tiered_storage":
			alter(t, fake, attributes.ID, attributes.tieredSettings())
		default:
			targets = append(targets, "-target="+resource.Type+"."+resource.Name)
		}
	}
	if len(targets) == 0 {
		return
	}

	w.Apply(tftest.Success, targets...)
	if diff := cmp.Diff(readText(filepath.Join(folder, "acls.txt")), listACLs(t, fake)); diff != "" {
		t.Errorf("ACLs (-released +now):\n%s", diff)
	}
}

func listACLs(t *testing.T, fake *kafkatest.Fake) string {
	t.Helper()
	return strings.Join(must(kafkatest.ACLs(t.Context(), fake.Bootstrap())), "\n") + "\n"
}
