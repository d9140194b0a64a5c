// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func topicInstructions() []instruction {
	one := topic("t", 1, "")

	return []instruction{
		{name: "import an existing topic", title: titleExists, follow: func(t *testing.T, f *follower) ending {
			f.fake.CreateTopic(t, "t", 1, nil)
			f.fill("t")

			message := f.provoke(one, "Otherwise, unless another configuration manages the topic, import it")
			f.ApplyConfig(one + blockIn(t, message, "import"))
			return ending{configuration: one}
		}},
		{name: "adopt after an interrupted apply", title: titleExists, follow: func(t *testing.T, f *follower) ending {
			f.fake.CreateTopic(t, "t", 1, nil)
			f.fill("t")

			follow(f.Workspace, f.provoke(one), "KAFKASTORAGE_ADOPT_EXISTING=true terraform apply")
			return ending{configuration: one}
		}},
		{name: "move a renamed block", title: titleNameConflict, follow: func(t *testing.T, f *follower) ending {
			f.ApplyConfig(one)
			f.fill("t")

			renamed := topicAt("u", "t", 1, "")
			f.ApplyConfig(renamed + blockIn(t, f.provoke(renamed), "moved"))
			return ending{configuration: renamed}
		}},
		{name: "remove a new duplicate", title: titleNameConflict, follow: func(_ *testing.T, f *follower) ending {
			f.ApplyConfig(one)
			f.fill("t")

			f.provoke(one+topicAt("u", "t", 1, ""), "remove the one that was added last")
			return ending{configuration: one}
		}},
		{name: "move swapped topics", title: titleNameConflict, follow: func(_ *testing.T, f *follower) ending {
			f.ApplyConfig(one + topic("u", 1, ""))
			f.fill("t", "u")

			swapped := topicAt("t", "u", 1, "") + topicAt("u", "t", 1, "")
			f.provoke(swapped, "two resources swapped names, use terraform state mv")
			f.swap(topicT, topicKind+".u")
			return ending{configuration: swapped}
		}},
		{name: "move shifted topics", title: titleNameConflict, follow: func(_ *testing.T, f *follower) ending {
			counted := func(names string) string {
				return topicAt("t", "${"+names+"[count.index]}", 1, "count = length("+names+")")
			}
			f.ApplyConfig(counted("[1, 2]"))
			f.fill("1", "2")

			f.provoke(counted("[0, 1, 2]"), "If count indexes shifted")
			f.state("mv", topicT+"[1]", topicT+"[2]")
			f.state("mv", topicT+"[0]", topicT+"[1]")
			f.Apply(tftest.Success)
			return ending{configuration: counted("[0, 1, 2]")}
		}},
		{
			name: "taint for fewer partitions", title: titleFewer, deletions: 1,
			follow: func(t *testing.T, f *follower) ending {
				f.ApplyConfig(topic("t", 2, ""))

				follow(f.Workspace, f.provoke(one), "terraform taint ADDRESS")
				f.Apply(tftest.Success)
				return ending{configuration: one}
			},
		},
		{name: "untaint a protected topic", title: titleProtected, follow: func(_ *testing.T, f *follower) ending {
			protected := topic("t", 1, "deletion_protection = true")
			f.ApplyConfig(protected)
			f.fill("t")
			f.Taint(topicT)

			follow(f.Workspace, f.provoke(protected), "terraform untaint ADDRESS")
			return ending{configuration: protected}
		}},
		{name: "untaint after a warning", title: titleDeletesData, follow: untaintAfterWarning},
		{name: "keep an imported topic that ignores changes", title: titleProtected, follow: keepImportedTopic},
		{name: "recreate a protected topic", title: titleFewer, deletions: 1, follow: recreateProtectedTopic},
		{name: "recreate a topic that ignores its protection", deletions: 1, follow: recreateIgnoringTopic},
		{name: "stop managing protected topics", title: titleProtected, follow: stopManagingTopics},
		{name: "adopt after a killed apply", title: titleExists, follow: adoptAfterKilledApply},
		{name: "import and forget an internal topic", title: titleInternal, follow: importAndForgetInternalTopic},
		{name: "forget a recreated topic", title: titleIdentityMismatch, follow: forgetRecreatedTopic},
		{
			name: "forget an unconfirmed topic", title: `Creation of topic "t" was not confirmed`,
			follow: func(t *testing.T, f *follower) ending {
				f.fake.Disturb(t, kafkatest.Disturbance{
					Request: "CreateTopics", Topic: "t", Writes: true, How: kafkatest.CutAfter, Times: 1,
				})
				message := f.readMessage(f.ApplyConfig(one))
				f.fill("t")

				follow(f.Workspace, message, "terraform state rm ADDRESS")
				return ending{}
			},
		},
		{name: "apply beyond the limit", title: titleLimit, follow: func(_ *testing.T, f *follower) ending {
			f.Env["KAFKASTORAGE_CAPACITY_BYTES"] = "1000000"
			large := topic("t", 1, gibibyte)

			f.provoke(large, "set KAFKASTORAGE_ENFORCEMENT=warn")
			f.Env["KAFKASTORAGE_ENFORCEMENT"] = "warn"
			f.Apply(tftest.Success)
			return ending{configuration: large}
		}},
		{name: "apply the dependencies first", title: titleDeferred, follow: func(t *testing.T, f *follower) ending {
			f.Env["KAFKASTORAGE_CAPACITY_BYTES"] = "1099511627776"
			late := unknownUntilApply("size", "1073741824") +
				configured(`"retention.bytes" = terraform_data.size.output`)

			f.provoke(late, "-target")
			f.Apply(tftest.Success, "-target=terraform_data.size")
			f.Apply(tftest.Success).Omits(t, titleDeferred)
			return ending{configuration: late}
		}},
		{
			name: "import from the console of ApsaraMQ", title: "Topic settings may have no effect on this platform",
			follow: importFromConsole,
		},
		{name: "clear a setting that nobody has set", follow: clearInheritedSetting},
		{name: "destroy despite a rejected change", deletions: 1, follow: destroyDespiteRejection},
		{name: "forget the topics of a cluster that is gone", follow: forgetVanishedCluster},
	}
}

// With adopt_existing, the plan cannot reject the taint.
func untaintAfterWarning(_ *testing.T, f *follower) ending {
	f.Header = providerBlock(f.fake.Bootstrap(), "adopt_existing = true")
	f.ApplyConfig(topic("t", 1, ""))
	f.fill("t")
	f.Taint(topicT)
	protected := topic("t", 1, "deletion_protection = true")

	follow(f.Workspace, f.provoke(protected, "despite deletion_protection"), "terraform untaint ADDRESS")
	f.Apply(tftest.Success)
	return ending{configuration: protected}
}

func keepImportedTopic(t *testing.T, f *follower) ending {
	imported := topic("t", 1, "deletion_protection = true\nlifecycle { ignore_changes = all }")
	f.fake.CreateTopic(t, "t", 1, nil)
	f.fill("t")
	f.ApplyConfig(imported + importBlock(topicT, "t"))
	f.Write(imported)

	f.readMessage(f.Apply(tftest.Failure, "-replace="+topicT), "To keep it", "plan without -replace")
	return ending{configuration: imported}
}

func recreateProtectedTopic(t *testing.T, f *follower) ending {
	f.Header = providerBlock(f.fake.Bootstrap(), "deletion_protection = true") + topic("other", 1, "")
	f.ApplyConfig(topic("t", 2, ""))
	f.fill("other")

	f.provoke(topic("t", 1, ""), "apply deletion_protection = false on the topic, with partitions = 2. 2. Stop",
		"3. Taint the topic", "4. Restore deletion_protection")
	f.readManual("guides/data-loss.md",
		"set `deletion_protection = false` on it, and apply. Do not lower `partitions` yet.",
		"Run `terraform taint ADDRESS`, and lower `partitions`.", "Restore `deletion_protection`, and apply again.")
	f.ApplyConfig(topic("t", 2, "deletion_protection = false"))
	f.Taint(topicT)
	f.ApplyConfig(topic("t", 1, "deletion_protection = false")).Contains(t, "1 to add, 0 to change, 1 to destroy")
	f.ApplyConfig(topic("t", 1, ""))
	f.ExpectError("", titleProtected)
	return ending{configuration: topic("t", 1, "")}
}

func recreateIgnoringTopic(_ *testing.T, f *follower) ending {
	const on, off = "deletion_protection = true", "deletion_protection = false"
	const ignored = "\nlifecycle { ignore_changes = [deletion_protection] }"
	f.ApplyConfig(topic("t", 2, on+ignored))

	f.readManual("guides/data-loss.md", "first edit `ignore_changes` so that it no longer does",
		"6. If you have edited `ignore_changes`, restore it only after that apply.")
	f.ApplyConfig(topic("t", 2, off))
	f.Taint(topicT)
	f.ApplyConfig(topic("t", 1, off))
	f.ApplyConfig(topic("t", 1, on))
	f.ApplyConfig(topic("t", 1, on+ignored))

	f.ExpectError("", titleProtected)
	return ending{configuration: topic("t", 1, on+ignored)}
}

func stopManagingTopics(_ *testing.T, f *follower) ending {
	const page = "resources/topic.md"
	entries := func(names string) string { return topicAt("t", "${each.key}", 1, "for_each = toset("+names+")") }
	f.Header = providerBlock(f.fake.Bootstrap(), "deletion_protection = true")
	f.ApplyConfig(topic("orders", 1, "deletion_protection = true") + entries(`["a", "b"]`))
	f.fill("orders", "a", "b")
	f.provoke(entries(`["a"]`))

	f.readManual(page, "replace its resource with a `removed` block, and run `terraform apply`",
		"run `terraform state rm ADDRESS` instead, and exclude the entry")
	f.state("rm", topicT+`["b"]`)
	f.ApplyConfig(entries(`["a"]`) + blocksOf(docs(page), "hcl")[0])
	return ending{configuration: entries(`["a"]`)}
}

// The apply has created two of three topics, and has saved none.
func adoptAfterKilledApply(t *testing.T, f *follower) ending {
	f.ApplyConfig(manyTopics("t", 2, ""))
	f.fill("t0", "t1")
	f.state("rm", topicT)
	all := manyTopics("t", 3, "")

	f.readManual("guides/pipelines.md", "every topic that the errors of the failed plan name",
		"2. Set `KAFKASTORAGE_ADOPT_EXISTING=true`", "3. Apply, and then unset the variable.")
	f.provoke(all, `Topic "t0"`, `Topic "t1"`).Omits(t, `Topic "t2"`)
	f.Env["KAFKASTORAGE_ADOPT_EXISTING"] = "true"
	f.ExpectPlan(all, "3 to add, 0 to change, 0 to destroy")
	f.Apply(tftest.Success)
	delete(f.Env, "KAFKASTORAGE_ADOPT_EXISTING")
	return ending{configuration: all}
}

func importAndForgetInternalTopic(t *testing.T, f *follower) ending {
	message := f.provoke(topicAt("t", "__consumer_offsets", 1, ""))
	f.fake.CreateTopic(t, "__consumer_offsets", 1, nil)

	follow(f.Workspace, message, "terraform import ADDRESS '__consumer_offsets'")
	follow(f.Workspace, f.provoke(""), "terraform state rm ADDRESS")
	return ending{}
}

func forgetRecreatedTopic(t *testing.T, f *follower) ending {
	f.ApplyConfig(topic("t", 1, ""))
	f.fill("t")
	state := filepath.Join(f.Dir, "terraform.tfstate")
	id, _ := f.StateOf(topicT)["topic_id"].(string)
	writeText(t, state, strings.Replace(readText(state), id, "AAAAAAAAAAAAAAAAAAAAAQ", 1))

	follow(f.Workspace, f.provoke(""), "terraform state rm ADDRESS")
	return ending{}
}

// A topic with several replicas stands for one with local storage.
func importFromConsole(t *testing.T, f *follower) ending {
	f.Header = onPlatform(f.fake, "apsaramq")
	wanted := configured(`"retention.ms" = 43200000`)

	f.provoke(wanted, "create the topic with another storage type in the service's console and import it")
	f.fake.CreateTopic(t, "t", 1, map[string]string{"retention.ms": "43200000"})
	f.fill("t")
	importTopic(f.Workspace, "t")
	return ending{configuration: wanted}
}

// Only the broker has the setting, so a removal has no effect until the controller has stored another value. The fake
// has no separate controller, so the test checks that the other value reaches the cluster.
func clearInheritedSetting(t *testing.T, f *follower) ending {
	f.ApplyConfig(topic("t", 1, ""))
	f.fill("t")
	f.must(f.auditor.Client().Alter(t.Context(), "t",
		kafkatest.RealChange{Set: map[string]string{"retention.ms": "86400000"}}))
	f.Plan(tftest.Changes).Contains(t, `- "retention.ms" = "86400000"`)

	f.readManual("guides/troubleshooting.md",
		"Add the setting to `config` with a value that differs from the one that the plan shows.",
		"For a retention, choose a higher value", "3. Remove the setting from `config`")
	f.ApplyConfig(configured(`"retention.ms" = 86400001`)).Omits(t, "Warning")
	expectOverrides(t, f.fake, "t", map[string]string{"retention.ms": "86400001"})

	f.ApplyConfig(topic("t", 1, "")).Omits(t, "Warning")
	expectOverrides(t, f.fake, "t", nil)
	return ending{configuration: topic("t", 1, "")}
}

func destroyDespiteRejection(t *testing.T, f *follower) ending {
	f.fake.CreateTopic(t, "foreign", 1, nil)
	f.fill("foreign")
	f.ApplyConfig(topic("t", 2, ""))
	f.Write(topic("t", 1, "") + topic("foreign", 1, ""))
	f.Destroy(tftest.Failure).Contains(t, titleFewer, titleExists)

	f.readManual("guides/troubleshooting.md", "Run `terraform destroy -refresh=false`, which skips that plan.")
	f.Destroy(tftest.Success, "-refresh=false")
	return ending{}
}

func forgetVanishedCluster(t *testing.T, f *follower) ending {
	f.ApplyConfig(topic("t", 1, ""))
	f.Header = providerBlock(closedPort(t), `request_timeout = "1s"`)
	f.Write(topic("t", 1, ""))
	f.Destroy(tftest.Failure, "-refresh=false")

	f.readManual("guides/troubleshooting.md",
		"If the cluster is gone, remove its resources from the state with `terraform state rm`.")
	f.state("rm", topicT)
	f.Destroy(tftest.Success, "-refresh=false")
	return ending{}
}
