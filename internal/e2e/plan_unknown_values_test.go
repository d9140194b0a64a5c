// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const titleUnknownName = "Unknown topic name forces a replacement"

// serviceModule has all five resources. Its terraform_data resources are replaced if an attribute becomes unknown.
const serviceModule = `
resource "kafkastorage_topic" "t" {
  name                        = "$name"
  replication_factor          = $replicas
  throughput_bytes_per_second = $rate
  config                      = { "retention.ms" = $retention, "min.cleanable.dirty.ratio" = "$ratio" }
}
resource "kafkastorage_topic_tiered_storage" "t" {
  topic                         = kafkastorage_topic.t.$topicAttribute
  local_retention_ms            = $local
  delete_remote_data_on_disable = true
  timeouts                      = { update = "$timeout" }
}
resource "kafkastorage_scram_credential" "app" {
  username  = "$user"
  mechanism = "$mechanism"
  password  = "$password"
}
resource "kafkastorage_access" "app" {
  principal = format("User:%s", kafkastorage_scram_credential.app.username)
  topics    = { $operation = [kafkastorage_topic_tiered_storage.t.$tieredAttribute] }
  groups    = $groups
}
resource "kafkastorage_client_quota" "app" {
  client_id          = kafkastorage_topic.t.$topicAttribute
  producer_byte_rate = $quota
}
resource "terraform_data" "topic" {
  triggers_replace = [
    kafkastorage_topic.t.topic_id, kafkastorage_topic.t.partitions, kafkastorage_topic.t.replication_factor,
  ]
}
resource "terraform_data" "accounts" {
  triggers_replace = [
    kafkastorage_access.app.host, kafkastorage_access.app.permission, kafkastorage_scram_credential.app.iterations,
  ]
}
`

// serviceInputs are the values for serviceModule. Some only differ in their spelling.
var serviceInputs = map[string][]string{
	"name": {"a", "b"}, "replicas": {"null", "3"}, "rate": {"null", "1000"},
	"retention": {"2592000000", "5184000000"}, "ratio": {"0.5", "0.50", "0.6"},
	"local": {"null", "86400000"}, "timeout": {"5m", "6m"},
	"user": {"ann", "bob"}, "mechanism": {"SCRAM-SHA-512", "scram-sha-512"}, "password": {"first", "second"},
	"operation": {"read", "write"}, "groups": {"null", "{ read = [] }", `{ read = ["g"] }`},
	"quota": {"1000000", "2000000"},
}

func expandService(inputs map[string]string, refersToID bool) string {
	values := map[string]string{"topicAttribute": "name", "tieredAttribute": "topic"}
	if refersToID {
		values = map[string]string{"topicAttribute": "id", "tieredAttribute": "id"}
	}

	maps.Copy(values, inputs)
	return os.Expand(serviceModule, func(name string) string { return values[name] })
}

// Each edit is planned with a known provider configuration and references to names. It is then applied with an unknown
// configuration, references to IDs, or both.
func TestUnknownValues_ChangeNoAction(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	random, names := rand.New(rand.NewPCG(1, 2)), slices.Sorted(maps.Keys(serviceInputs))
	inputs, key := map[string]string{}, 0
	for _, name := range names {
		inputs[name] = serviceInputs[name][0]
	}

	w := tftest.NewWorkspace(t, "")
	w.ApplyConfig(rotatingProvider(fake, key, "") + expandService(inputs, false))
	for edit := range tftest.CasesOr(len(names)) {
		own := names[edit%len(names)] // so that every input changes once
		next := (slices.Index(serviceInputs[own], inputs[own]) + 1) % len(serviceInputs[own])
		for range random.IntN(8) {
			name := oneOf(random, names...)
			inputs[name] = oneOf(random, serviceInputs[name]...)
		}
		inputs[own] = serviceInputs[own][next]

		flags := []string{"-json"}
		if random.IntN(8) == 0 {
			flags = append(flags, "-replace="+topicT)
		}

		w.Write(rotatingProvider(fake, key, "") + expandService(inputs, false))
		want := plannedActions(w.MustRun(tftest.Success, append([]string{"plan"}, flags...)...))

		isUnknown := edit < len(names) || random.IntN(4) > 0
		if isUnknown {
			key++
		}
		module := expandService(inputs, !isUnknown || random.IntN(3) > 0)
		w.Write(rotatingProvider(fake, key, "") + module)
		got := plannedActions(w.MustRun(tftest.Success, append([]string{"plan", "-out=saved"}, flags...)...))
		w.ExpectSavedPlanToApply()

		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("edit %d with %v, unknown provider %t (-want +got):\n%s", edit, flags, isUnknown, diff)
		}
	}
}

func TestUnknownValues_KeepTheReservationOfUnchangedSettings(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	module := func(key int, more string) string {
		return rotatingProvider(fake, key, "") + tiered(reference, more) +
			topic("t", 1, `config = { "retention.bytes" = 1073741824 }`+more)
	}
	w := tftest.NewWorkspace(t, "")
	w.ApplyConfig(module(0, ""))

	w.ApplyConfig(module(1, allowRemoteDeletion)).Omits(t, "reserved_bytes", "reservation_summary")
}

func TestUnknownValues_DisablingTieredStorageWarns(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.CreateTopic(t, "t", 1, nil)
	w := tftest.NewWorkspace(t, "")
	w.ApplyConfig(rotatingProvider(fake, 0, "") + tiered(`"t"`, ""))

	w.ExpectPlan(rotatingProvider(fake, 1, "")+tiered(`"t"`, "enabled = false"+allowRemoteDeletion),
		`Warning: Records may be deleted from topic "t"`)
}

// A data source that depends on a changed resource is read during apply.
func TestUnknownValues_ReplacementNamesItsCause(t *testing.T) {
	t.Parallel()
	const name = `"${data.kafkastorage_cluster.this.cluster_id}.orders"`
	for argument, resource := range map[string]string{
		"name":  `resource "kafkastorage_topic" "t" { name = ` + name + " }",
		"topic": tiered(name, allowRemoteDeletion),
	} {
		options := tieredFake()
		options.ClusterID = "shop"
		fake := kafkatest.StartFake(t, options)
		if argument == "topic" {
			fake.CreateTopic(t, "shop.orders", 1, nil)
		}

		module := `data "kafkastorage_cluster" "this" { depends_on = [terraform_data.cluster] }` + "\n" + resource
		w := tftest.WithProvider(t, plainKafka(fake))
		w.ApplyConfig(unknownUntilApply("cluster", "1")+module).Omits(t, titleUnknownName)

		w.ExpectPlan(unknownUntilApply("cluster", "2")+module, "Warning: "+titleUnknownName,
			fmt.Sprintf("The argument %q is unknown until apply", argument), `topic "shop.orders"`, "-target")

		w.Apply(tftest.Success, "-target=terraform_data.cluster")
		w.Plan(tftest.NoChanges)
	}
}
