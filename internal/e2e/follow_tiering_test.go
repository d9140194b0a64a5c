// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const (
	tieredForAnHour = "local_retention_ms = 3600000"
	tieredPage      = "resources/topic_tiered_storage.md"

	// These sentences are in every message that advises a removed block during a destroy.
	applyRemovedBlock = "removed block that has destroy = false. Then run terraform apply"
	forgetOneEntry    = "For one entry of a for_each, run terraform state rm ADDRESS instead, and exclude the entry " +
		"from that resource only."
)

func tieringInstructions() []instruction {
	return []instruction{
		{name: "hand tiered storage over to the topic", title: titleTwoOwners, follow: handTieringOver},
		{name: "hand one entry over to the topic", title: titleTwoOwners, follow: handOneEntryOver},
		{name: "see the loss of an unknown config first", title: "Records may be deleted", follow: targetUnknownConfig},
		{name: "keep the remote tier during a destroy", title: titleConsent, follow: keepTieringDuringDestroy},
		{
			name: "keep the remote tier on Kafka 3.8", title: titleCannotDisable, kafkaVersion: "3.8",
			follow: keepTieringDuringDestroy,
		},
		{name: "stop managing one tiered entry", title: titleConsent, follow: forgetOneTieredEntry},
		{name: "stop managing tiering in config", title: titleConsent, follow: removeTieringFromConfig},
		{name: "stop copying in config", title: titleConsent, follow: stopCopyingInConfig},
		{name: "stop copying in the tiered storage resource", title: titleConsent, follow: stopCopyingInResource},
		{name: "import a topic whose old type cannot be moved", title: titleExists, follow: importAfterRemovedBlock},
		{name: "end tiering in the tiered storage resource", follow: endTieringInResource},
		{name: "move tiered storage to another alias", title: titleCannotUndo, follow: moveTieringToAnotherAlias},
		{name: "leave a tiered topic uncompacted", title: titleCompacted, follow: leaveUncompacted},
		{name: "leave a compacted topic untiered", title: titleCompacted, follow: leaveUntiered},
	}
}

// expectTieredForAnHour asserts the settings of topics that have had tieredForAnHour.
func (f *follower) expectTieredForAnHour(topics ...string) {
	f.T.Helper()
	for _, name := range topics {
		expectOverrides(f.T, f.fake, name, map[string]string{enableKey: "true", localKey: "3600000"})
	}
}

// tierForeignTopics creates topics outside Terraform, fills them, and applies a configuration that tiers them.
func (f *follower) tierForeignTopics(configuration string, topics ...string) {
	f.T.Helper()
	for _, name := range topics {
		f.fake.CreateTopic(f.T, name, 1, nil)
	}
	f.fill(topics...)
	f.ApplyConfig(configuration)
}

func tieredEach(topics string) string {
	return tiered("each.key", "for_each = toset("+topics+")\n"+tieredForAnHour)
}

func tieredInConfig() string { return configured(tieredOn + `, "local.retention.ms" = 3600000`) }

func handTieringOver(t *testing.T, f *follower) ending {
	f.ApplyConfig(topic("t", 1, "") + tiered(reference, tieredForAnHour))
	f.fill("t")

	f.ApplyConfig(tieredInConfig() + blockIn(t, f.provoke(tieredInConfig()), "removed"))
	f.expectTieredForAnHour("t")
	return ending{configuration: tieredInConfig()}
}

func handOneEntryOver(_ *testing.T, f *follower) ending {
	f.ApplyConfig(topic("t", 1, ""))
	f.fill("t")
	f.tierForeignTopics(topic("t", 1, "")+tieredEach(`["t", "u"]`), "u")

	f.provoke(tieredInConfig()+tieredEach(`["t", "u"]`), forgetOneEntry)
	f.state("rm", tieredT+`["t"]`)
	f.ApplyConfig(tieredInConfig() + tieredEach(`["u"]`))
	f.expectTieredForAnHour("t", "u")
	return ending{configuration: tieredInConfig() + tieredEach(`["u"]`)}
}

// Once the config is known, the next message explains how to hand the settings over.
func targetUnknownConfig(t *testing.T, f *follower) ending {
	f.ApplyConfig(topic("t", 1, "") + tiered(reference, tieredForAnHour+allowRemoteDeletion))
	f.fill("t")
	late := unknownUntilApply("settings", "{ "+tieredOn+`, "local.retention.ms" = 3600000 }`) +
		topic("t", 1, "config = terraform_data.settings.output")

	f.provoke(late, "first apply its dependencies with -target")
	f.Apply(tftest.Success, "-target=terraform_data.settings")
	f.ApplyConfig(late + blockIn(t, f.Plan(tftest.Failure), "removed"))
	f.expectTieredForAnHour("t")
	return ending{configuration: late}
}

func keepTieringDuringDestroy(t *testing.T, f *follower) ending {
	f.tierForeignTopics(tiered(`"t"`, tieredForAnHour), "t")

	f.readMessage(f.Destroy(tftest.Failure), applyRemovedBlock)
	f.readManual(tieredPage, "Replace the resource with the `removed` block below.", "3. Run `terraform apply`.")
	f.ApplyConfig(strings.Replace(blockWith(docs(tieredPage), "removed {"), ".audit", ".t", 1)).
		Omits(t, "1 to destroy")
	f.Destroy(tftest.Success)
	f.expectTieredForAnHour("t")
	return ending{}
}

// The topics and their tiered storage share one collection.
func forgetOneTieredEntry(_ *testing.T, f *follower) ending {
	sharing := func(entries, more string) string {
		return `locals { topics = toset(["t", "u"]) }` + "\n" +
			topicAt("t", "${each.key}", 1, "for_each = local.topics") +
			tiered(topicT+"[each.key].name", "for_each = "+entries+"\n"+tieredForAnHour+"\n"+more)
	}
	f.ApplyConfig(sharing("local.topics", ""))
	f.fill("t", "u")

	f.provoke(sharing("local.topics", `enabled = each.key != "t"`), forgetOneEntry,
		"If other resources use the same collection, keep the entry there")
	f.readManual(tieredPage, "run `terraform state rm` instead, and exclude the entry from this resource only")
	f.state("rm", tieredT+`["t"]`)
	f.expectTieredForAnHour("t", "u")
	return ending{configuration: sharing(`setsubtract(local.topics, ["t"])`, "")}
}

// No moved block converts a tiered storage resource to a topic.
func importAfterRemovedBlock(t *testing.T, f *follower) ending {
	f.tierForeignTopics(tiered(`"t"`, tieredForAnHour), "t")
	replaced := tieredInConfig() + removedBlock(tieredT)

	message := f.provoke(replaced, "If Terraform cannot move that type, first give the old resource a removed block")
	f.ApplyConfig(replaced + blockIn(t, message, "import"))
	f.expectTieredForAnHour("t")
	return ending{configuration: tieredInConfig()}
}

func removeTieringFromConfig(_ *testing.T, f *follower) ending {
	f.ApplyConfig(tieredInConfig())
	f.fill("t")

	f.provoke(configured(`"remote.storage.enable" = false`), "without changing it, remove its settings from config")
	f.ApplyConfig(topic("t", 1, ""))
	f.expectTieredForAnHour("t")
	return ending{configuration: topic("t", 1, "")}
}

const (
	keepAllLocally = "set the local retention time and size to -2"
	localLikeTotal = "\nlocal_retention_ms = -2\nlocal_retention_bytes = -2"
)

var stoppedCopying = map[string]string{
	enableKey: "true", "remote.log.copy.disable": "true", localKey: "-2", "local.retention.bytes": "-2",
}

func stopCopyingInConfig(t *testing.T, f *follower) ending {
	const setting = `"remote.log.copy.disable" = "true"`
	f.ApplyConfig(tieredInConfig())
	f.fill("t")

	f.provoke(configured(`"remote.storage.enable" = false`), keepAllLocally, setting+" in config")
	stopped := configured(tieredOn + `, "local.retention.ms" = -2, "local.retention.bytes" = -2, ` + setting)
	f.ApplyConfig(stopped)
	expectOverrides(t, f.fake, "t", stoppedCopying)
	return ending{configuration: stopped}
}

func stopCopyingInResource(t *testing.T, f *follower) ending {
	const argument = "copy_disabled = true"
	beside := func(body string) string { return topic("t", 1, "") + tiered(reference, body) }
	f.ApplyConfig(beside(tieredForAnHour))
	f.fill("t")

	f.provoke(beside("enabled = false"), keepAllLocally, argument+" in a "+tieredKind)
	f.ApplyConfig(beside(argument + localLikeTotal))
	expectOverrides(t, f.fake, "t", stoppedCopying)
	return ending{configuration: beside(argument + localLikeTotal)}
}

// The topic is empty, as its remote tier is after step 2. TestRealDocs_EndingTieringLosesNoRecords has records.
func endTieringInResource(t *testing.T, f *follower) ending {
	beside := func(body string) string { return topic("t", 1, "") + tiered(reference, body) }
	f.ApplyConfig(beside(tieredForAnHour))

	f.readManual("guides/tiered-storage.md", "set `copy_disabled = true`, `local_retention_ms = -2` and "+
		"`local_retention_bytes = -2` in step 1, and `enabled = false` in step 3")
	ended := beside("copy_disabled = true\nenabled = false" + localLikeTotal + allowRemoteDeletion)
	f.ApplyConfig(beside("copy_disabled = true" + localLikeTotal))
	f.ApplyConfig(ended).Omits(t, "Warning")
	if enabled := f.fake.Overrides("t")[enableKey]; enabled != "false" {
		t.Errorf("%s is %q", enableKey, enabled)
	}
	return ending{configuration: ended}
}

func moveTieringToAnotherAlias(_ *testing.T, f *follower) ending {
	f.Header += providerBlock(f.fake.Bootstrap(), `alias = "other"`)
	f.tierForeignTopics(tiered(`"t"`, tieredForAnHour+allowRemoteDeletion), "t")
	elsewhere := strings.Replace(
		tiered(`"t"`, "provider = kafkastorage.other\n"+tieredForAnHour+allowRemoteDeletion), `"t" {`, `"u" {`, 1)

	f.provoke(elsewhere, "another address, add a moved block")
	f.readManual(tieredPage, "another provider alias without `moved`")
	f.ApplyConfig(elsewhere + movedBlock(tieredT, tieredKind+".u"))
	f.expectTieredForAnHour("t")
	return ending{configuration: elsewhere}
}

func leaveUncompacted(t *testing.T, f *follower) ending {
	withPolicy := func(policy string) string {
		return configured(tieredOn + `, "local.retention.ms" = 3600000, "cleanup.policy" = "` + policy + `"`)
	}
	f.ApplyConfig(topic("t", 1, ""))
	f.fill("t")

	f.provoke(withPolicy("compact"), "Set cleanup.policy to delete again. To compact the topic instead, which deletes")
	f.ApplyConfig(withPolicy("delete")).Omits(t, "deleted")

	f.provoke(withPolicy("compact"), "Set cleanup.policy to delete, which deletes old").Omits(t, "To keep compaction")
	f.ApplyConfig(withPolicy("delete"))
	return ending{configuration: withPolicy("delete")}
}

func leaveUntiered(t *testing.T, f *follower) ending {
	const compact = `"cleanup.policy" = "compact"`
	f.ApplyConfig(configured(compact))
	f.fill("t")

	f.provoke(configured(compact+", "+tieredOn), "compaction. To keep compaction, remove remote.storage.enable.",
		"Otherwise, set cleanup.policy to delete, which deletes old records")
	f.ApplyConfig(configured(compact)).Omits(t, "Warning")
	expectOverrides(t, f.fake, "t", map[string]string{"cleanup.policy": "compact"})

	f.provoke(configured(compact)+tiered(reference, tieredForAnHour),
		"remove the topic's kafkastorage_topic_tiered_storage resource")
	return ending{configuration: configured(compact)}
}
