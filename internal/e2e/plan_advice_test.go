// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func TestAdvice_AboutRetentionThatDiffersFromTheIntent(t *testing.T) {
	t.Parallel()
	options := tieredFake()
	options.Config["log.retention.bytes"] = "4194304"
	fake := kafkatest.StartFake(t, options)
	w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), ""))

	w.ExpectPlan(configured(`"retention.ms" = -1`), "Warning: Inherited retention.bytes still deletes records")
	w.ExpectPlan(configured(`"retention.ms" = -1, "retention.bytes" = -1`)).Omits(t, "Warning")
	w.ExpectPlan(configured(`"cleanup.policy" = ""`), "Warning: Empty cleanup.policy keeps all records")
}

func TestAdvice_AboutTombstoneRetentionWithoutCompaction(t *testing.T) {
	t.Parallel()
	const mistaken, warning = `"delete.retention.ms" = 2592000000`, "Warning: delete.retention.ms has no effect"
	w := tftest.WithProvider(t, providerBlock(kafkatest.StartFake(t, tieredFake()).Bootstrap(), ""))

	w.ExpectPlan(configured(mistaken+", "+tieredOn), warning).Omits(t, "set cleanup.policy")
	w.ExpectPlan(configured(mistaken + `, "cleanup.policy" = "compact"`))

	w.ApplyConfig(configured(mistaken)).Contains(t, warning, "set retention.ms",
		"set cleanup.policy to compact, which deletes all records except the latest of each key")
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
	w.ExpectPlan(configured(mistaken+`, "flush.ms" = 5`)).Omits(t, "Warning")
	w.ExpectPlan(configured(`"retention.ms" = 2592000000`)).Omits(t, "Warning")
}

// Before Kafka 2.3, metadata does not show that credentials are read-only.
func TestAdvice_ForReadOnlyCredentialsOnKafka22(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
		Version: "2.2", Permissions: kafkatest.PermissionsOn("*", "Describe", "DescribeConfigs"),
	})
	fake.CreateTopic(t, "existing", 1, nil)
	const offline = `plan_validation = "offline"`
	wanted, w := topic("t", 1, "replication_factor = 3"), tftest.NewWorkspace(t, "")

	w.ExpectError(plainKafka(fake)+wanted, "Not authorized to create the topic", offline)
	w.ExpectPlan(providerBlock(fake.Bootstrap(), offline)+wanted, "1 to add")
}

func TestAdvice_ForTLSToThePlaintextSandbox(t *testing.T) {
	t.Parallel()
	w := tftest.NewWorkspace(t, topic("t", 1, ""))
	w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"] = kafkatest.StartFake(t, tieredFake()).Bootstrap()

	got := w.Plan(tftest.Failure)

	got.Contains(t, "KAFKASTORAGE_TLS_ENABLED")
	got.Omits(t, "firewall")
}

func TestAdvice_ForEnforcingWithoutALimit(t *testing.T) {
	t.Parallel()
	const title = "No storage limit is configured"
	const enforcing = `data "kafkastorage_reserved_storage" "t" { enforce = true }`
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, tieredFake())))

	w.ApplyConfig(enforcing).Contains(t, "Warning: "+title)
	w.Env["KAFKASTORAGE_CAPACITY_BYTES"] = "1099511627776"
	w.Plan(tftest.NoChanges).Omits(t, title)
}
