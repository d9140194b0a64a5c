// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"maps"
	"regexp"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Only configured settings are sent, and removing an argument removes its override.
func TestTieredStorage_Lifecycle(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	own := map[string]string{"retention.bytes": "107374182400"}
	fake.CreateTopic(t, "orders", 2, own)
	w := tftest.WithProvider(t, plainKafka(fake))

	for _, step := range []struct{ body, enabled, key, value string }{
		{"local_retention_ms = 86400000", "true", "local.retention.ms", "86400000"},
		{"copy_disabled = true", "true", "remote.log.copy.disable", "true"},
		{"enabled = false" + allowRemoteDeletion, "false", "remote.log.delete.on.disable", "true"},
		{"local_retention_bytes = 4294967296" + allowRemoteDeletion, "true", "local.retention.bytes", "4294967296"},
	} {
		w.Converge(tiered(`"orders"`, step.body))
		want := map[string]string{"remote.storage.enable": step.enabled, step.key: step.value}
		maps.Copy(want, own)
		expectOverrides(t, fake, "orders", want)
	}

	// 2 partitions × 3 replicas × 5473566720 bytes, and one remote copy of 2 × (100 GiB + 1 GiB).
	w.ExpectState(tieredT, map[string]string{
		"id": `"orders"`, "enabled": "true", "local_retention_ms": "null",
		"reserved_bytes": "32841400320", "remote_reserved_bytes": "216895848448",
	})

	// Drift is reverted, except for the copy lag, which has no attribute.
	alter(t, fake, "orders", map[string]string{"local.retention.ms": "-2", "remote.copy.lag.ms": "1000"})
	w.Plan(tftest.Changes).Contains(t, "local_retention_ms = -2 -> null")
	w.Apply(tftest.Success)
	w.Write("")
	w.Apply(tftest.Success).Contains(t, "1 destroyed")
	expectOverrides(t, fake, "orders", map[string]string{
		"retention.bytes": "107374182400", "remote.storage.enable": "false",
		"remote.log.delete.on.disable": "true", "remote.copy.lag.ms": "1000",
	})
}

func TestTieredStorage_BothResourcesCheckSameRules(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, plainKafka(fake))

	for _, c := range []struct{ title, total, setting, attribute string }{
		{titleLocalLonger, `"retention.bytes" = 512`, `"local.retention.bytes" = 1024`, "local_retention_bytes = 1024"},
		// The total is inherited.
		{titleLocalLonger, `"flush.ms" = 1`, `"local.retention.ms" = 604800001`, "local_retention_ms = 604800001"},
		{titleLocalLonger, `"retention.bytes" = 100`, `"local.retention.bytes" = -1`, "local_retention_bytes = -1"},
		{titleCompacted, `"cleanup.policy" = "compact"`, `"local.retention.ms" = -2`, "local_retention_ms = -2"},
	} {
		w.ExpectError(configured(c.total+", "+c.setting+", "+tieredOn), c.title)
		w.ExpectError(configured(c.total)+tiered(reference, c.attribute), c.title)
	}

	w.ExpectError(tiered(`"bad/name"`, ""), titleName)
	w.Write(tiered(`"absent"`, ""))
	w.Apply(tftest.Failure).Contains(t, "Error: "+titleNoTopic, "topic = kafkastorage_topic.NAME.name")
}

// Moving settings from config to the tiered storage resource sends no request. Moving them back requires a removed
// block, because a destroy would disable tiered storage.
func TestTieredStorage_MovesSettingsBetweenResources(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, plainKafka(fake))

	byConfig := configured(
		`"retention.ms" = "604800000", "remote.storage.enable" = "true", "local.retention.ms" = "86400000"`,
	)
	byResource := tiered(reference, "local_retention_ms = 86400000")
	w.Converge(byConfig)
	prior := fake.Overrides("t")
	w.ExpectError(byConfig+byResource, titleTwoOwners)

	fake.ForgetRequests()
	w.Converge(configured(`"retention.ms" = "604800000"`) + byResource)
	if n := fake.Requests()["IncrementalAlterConfigs"]; n != 0 {
		t.Errorf("the hand-over sent %d changes", n)
	}

	w.Write(byConfig)
	w.Plan(tftest.Failure)
	w.Converge(byConfig + removedBlock(tieredT))
	expectOverrides(t, fake, "t", prior)
}

// Delete reads the consent from the state, because it gets no configuration for a taint or a destroy.
func TestTieredStorage_DisablingRequiresConsent(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(configured(tieredOn))
	off := `config = { "remote.storage.enable" = false }`
	w.ExpectError(topic("t", 1, off), titleConsent, "delete_remote_data_on_disable = true")
	w.Write(topic("t", 1, off+allowRemoteDeletion))
	w.Apply(tftest.Success).Omits(t, titleDeletes) // it is empty
	expectOverrides(t, fake, "t", map[string]string{
		"remote.storage.enable":        "false",
		"remote.log.delete.on.disable": "true",
	})
	w.Plan(tftest.NoChanges)
	w.Destroy(tftest.Success)

	own := topic("t", 1, "")
	w.Converge(own + tiered(reference, ""))
	w.ExpectError(own+tiered(reference, "enabled = false"), titleConsent)
	w.ExpectError(own, titleConsent)

	fake.CreateTopic(t, "other", 1, nil)
	w.Write(own + tiered(`"other"`, ""))
	w.Taint(tieredT)
	w.Apply(tftest.Failure).Contains(t, titleConsent)
	w.MustRun(tftest.Success, "untaint", "-no-color", tieredT)
	w.Destroy(tftest.Failure).Contains(t, titleConsent)

	w.Write(own + tiered(reference, allowRemoteDeletion))
	w.Destroy(tftest.Failure).Contains(t, titleConsent)
	expectOverrides(t, fake, "t", map[string]string{"remote.storage.enable": "true"})
	w.Apply(tftest.Success)
	w.Destroy(tftest.Success)
	if fake.Has("t") {
		t.Error("the topic is still there")
	}
}

func TestTieredStorage_IsReappliedWhenTopicIsReplaced(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(topic("t", 1, "") + tiered(reference, "local_retention_ms = 1000000"))
	w.Taint(topicT)
	w.Apply(tftest.Success)
	expectOverrides(t, fake, "t", map[string]string{"remote.storage.enable": "true", "local.retention.ms": "1000000"})
	w.Plan(tftest.NoChanges)
}

// Without tiered storage, 100 GiB in segments of 1 GiB reserves 3 × 110566047744 = 331698143232 bytes. With 4 GiB of
// local retention, it reserves 3 × 5473566720 = 16420700160, whichever resource sets that.
func TestTieredStorage_CountsLocalTier(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, withQuota(fake, "kafka", 20000000000, "limit_percent = 100"))
	const total = `"segment.bytes" = 1073741824, "retention.bytes" = 107374182400`
	apart := func(local string) string {
		return configured(total) + tiered(reference, "local_retention_bytes = "+local)
	}
	w.ExpectError(apart("4294967296"), titleLimit, "needs 308.9 GiB") // the topic is first created untiered
	w.Write(configured(total + `, "local.retention.bytes" = 4294967296, ` + tieredOn))
	w.Apply(tftest.Success)
	w.ExpectState(topicT, map[string]string{"reserved_bytes": "16420700160"})
	w.Write(apart("4294967296"))
	w.Apply(tftest.Success)
	w.Plan(tftest.NoChanges)

	// Raising local retention and disabling tiered storage both count as growth.
	rejected := w.ExpectError(apart("8589934592"), titleLimit)
	suggested := regexp.MustCompile(`local_retention_bytes = (\d+) \(`).FindAllStringSubmatch(rejected.Flat(), -1)
	w.Write(apart(suggested[0][1]))
	w.Plan(tftest.Changes)
	w.ExpectError(configured(total)+tiered(reference, "enabled = false"+allowRemoteDeletion), titleLimit)
}

// Event Streams has no tiered storage settings, Amazon MSK cannot re-enable it, and Kafka before 3.9 cannot disable it.
func TestTieredStorage_PlatformAndVersionRules(t *testing.T) {
	t.Parallel()
	start := func(platform, version string) (*kafkatest.Fake, *tftest.Workspace) {
		options := tieredFake()
		options.Version = version
		fake := kafkatest.StartFake(t, options)
		fake.CreateTopic(t, "t", 1, map[string]string{"retention.ms": "604800000", "segment.bytes": "134217728"})
		return fake, tftest.WithProvider(t,
			providerBlock(fake.Bootstrap(), fmt.Sprintf("platform = %q\n  advice = false", platform)))
	}
	_, w := start("event_streams", "")
	w.ExpectError(tiered(`"t"`, ""), titleTieringUnsupported)

	fake, w := start("msk", "")
	w.Write(tiered(`"t"`, "local_retention_ms = 604800000"))
	w.Plan(tftest.Changes).Contains(t, "Warning: Local retention must be less than the total retention")
	w.Converge(tiered(`"t"`, "local_retention_ms = 604799999"))
	w.ExpectError(tiered(`"t"`, "enabled = false"), titleConsent)
	w.Write(tiered(`"t"`, "enabled = false"+allowRemoteDeletion))
	w.Apply(tftest.Success)
	if got := fake.Overrides("t")["remote.log.msk.disable.policy"]; got != "Delete" {
		t.Errorf("remote.log.msk.disable.policy = %q", got)
	}
	w.Write(tiered(`"t"`, ""))
	w.Plan(tftest.Changes).Contains(t, "Warning: "+titleCannotReenable)

	fake, w = start("kafka", "3.8")
	w.Converge(tiered(`"t"`, allowRemoteDeletion))
	w.ExpectError(tiered(`"t"`, "enabled = false"+allowRemoteDeletion), titleCannotDisable)
	w.ExpectError("", titleCannotDisable)
	w.ExpectError(tiered(`"t"`, "copy_disabled = true"), titleTooNew)
	if got := fake.Overrides("t")["remote.storage.enable"]; got != "true" {
		t.Errorf("a rejected plan has changed the topic: %q", got)
	}
}

func TestTieredStorage_OrdinaryTopicsGetNoAdvice(t *testing.T) {
	t.Parallel()
	for _, version := range []string{"3.6", "4.1"} {
		options := tieredFake()
		options.Version = version
		w := tftest.WithProvider(t, providerBlock(kafkatest.StartFake(t, options).Bootstrap(), ""))

		w.Write(configured(tieredOn + `, "local.retention.ms" = 172800000, "retention.ms" = -1`))
		w.Plan(tftest.Changes).Omits(t, "Warning")
	}
}
