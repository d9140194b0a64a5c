// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// refactoring is an edit after which the configuration still asks for topics "t" and "u" as they are.
type refactoring struct {
	before, after  string
	taint, replace string // addresses
	// module is the content of the module that the configurations call, if any.
	module string
	// protectsTopics sets deletion_protection. The other refactorings go without, because it would hide their guards.
	protectsTopics bool
	// passes is set if the apply must succeed. An import is excused while the provider configuration is unknown.
	passes bool
	// isUnforeseen is set if only the apply can fail, because a plan does not tell the provider what it would need:
	// the protection in the state of a tainted topic, or that Terraform creates a topic before it deletes the old one.
	isUnforeseen bool
}

const (
	createFirst = "\n  lifecycle { create_before_destroy = true }"

	weekInConfig      = `"retention.ms" = 604800000`
	localInConfig     = weekInConfig + `, "local.retention.ms" = 86400000`
	tieringInConfig   = "config = { " + localInConfig + ", " + tieredOn + " }" + allowRemoteDeletion
	tieringInResource = "local_retention_ms = 86400000" + allowRemoteDeletion

	// unknownT turns out to be "t", and needs the resource in lateName.
	unknownT = "terraform_data.name.output"
	lateName = "resource \"terraform_data\" \"name\" { input = \"t\" }\n"
)

// tieredCluster has the tiered topics "t" and "u". Six of their seven days are only in the remote tier.
func tieredCluster(t *testing.T) *kafkatest.Fake {
	t.Helper()
	first := kafkatest.FakeTraffic{
		Topic: "t", Partitions: 1, Retention: 7 * 24 * time.Hour,
		StoredBytes: 1 << 30, LastDayBytes: 1 << 30, BytesPerDay: 1 << 30, RemoteBytes: 6 << 30,
	}
	second := first
	second.Topic = "u"

	fake := kafkatest.StartFake(t, tieredFake())
	if err := fake.SimulateTraffic(1<<40, []kafkatest.FakeTraffic{first, second}); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"t", "u"} {
		alter(t, fake, name, map[string]string{enableKey: "true", localKey: "86400000"})
	}
	return fake
}

// emptyTieredCluster has the same topics without records.
func emptyTieredCluster(t *testing.T) *kafkatest.Fake {
	t.Helper()
	fake := kafkatest.StartFake(t, tieredFake())
	fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
	for _, name := range []string{"t", "u"} {
		fake.CreateTopic(t, name, 1,
			map[string]string{"retention.ms": "604800000", enableKey: "true", localKey: "86400000"})
	}
	return fake
}

// refactoringsOf returns the ways to give a resource another address, or to make Terraform replace it.
func refactoringsOf(kind string) map[string]refactoring {
	argument, settings, isTiered := "name", tieringInConfig, kind == tieredKind
	if isTiered {
		argument, settings = "topic", tieringInResource
	}

	block := func(label, topic, more string) string {
		return fmt.Sprintf("resource %q %q {\n  %s = %s\n  %s\n  %s\n}\n", kind, label, argument, topic, settings, more)
	}
	keys := func(entries string) string { return block("a", "each.value", "for_each = "+entries) }
	list := func(names string) string { return block("a", names+"[count.index]", "count = length("+names+")") }
	call := func(label, topic string) string {
		return fmt.Sprintf("module %q {\n  source = \"./module\"\n  topic = %q\n}\n", label, topic)
	}
	moved := func(from, to string) string { return fmt.Sprintf("moved {\n  from = %s\n  to = %s\n}\n", from, to) }
	triggered := func(version string, createsFirst bool) string {
		const lifecycle = "lifecycle {\nreplace_triggered_by = [terraform_data.trigger]\ncreate_before_destroy = %t\n}"
		return unknownUntilApply("trigger", version) + block("a", `"t"`, fmt.Sprintf(lifecycle, createsFirst))
	}

	atA, atB := kind+".a", kind+".b"
	a, b, early := block("a", `"t"`, ""), block("b", `"t"`, ""), block("a", `"t"`, createFirst)
	module, unknown := "variable \"topic\" {}\n"+block("a", "var.topic", ""), lateName+block("a", unknownT, "")
	inheriting := a + "resource \"terraform_data\" \"after\" {\n  input = " + atA + ".id" + createFirst + "\n}\n"

	return map[string]refactoring{
		"block renamed":              {before: a, after: b},
		"block renamed with moved":   {before: a, after: b + moved(atA, atB), passes: true},
		"block renamed with import":  {before: a, after: b + importBlock(atB, "t")},
		"block renamed with removed": {before: a, after: b + removedBlock(atA), passes: isTiered},
		"block renamed with both":    {before: a, after: b + importBlock(atB, "t") + removedBlock(atA), passes: true},
		"tainted block renamed":      {before: a, after: b, taint: atA},
		"block copied":               {before: a, after: a + b},
		"key renamed":                {before: keys(`{ old = "t" }`), after: keys(`{ new = "t" }`)},
		"list reordered":             {before: list(`["t", "u"]`), after: list(`["u", "t"]`)},
		"count becomes for_each":     {before: list(`["t", "u"]`), after: keys(`toset(["t", "u"])`)},
		"moved into a module":        {before: a, after: call("one", "t"), module: module},
		"modules exchanged": {
			before: call("one", "t") + call("two", "u"), after: call("one", "u") + call("two", "t"), module: module,
		},

		"taint":   {before: a, after: a, taint: atA, protectsTopics: true, passes: isTiered, isUnforeseen: true},
		"replace": {before: a, after: a, replace: atA, protectsTopics: true, passes: isTiered},
		"triggered": {
			before: triggered("1", false), after: triggered("2", false), protectsTopics: true, passes: isTiered,
		},
		"unknown name":           {before: a, after: unknown, protectsTopics: true},
		"taint and unknown name": {before: a, after: unknown, taint: atA, protectsTopics: true},
		"block renamed with unknown name": {
			before: a, after: lateName + block("b", unknownT, ""), protectsTopics: true,
		},

		"taint creating first":   {before: early, after: early, taint: atA, passes: isTiered, isUnforeseen: true},
		"replace creating first": {before: early, after: early, replace: atA, passes: isTiered, isUnforeseen: true},
		"unknown creating first": {before: early, after: lateName + block("a", unknownT, createFirst)},

		"triggered creating first": {
			before: triggered("1", true), after: triggered("2", true), passes: isTiered, isUnforeseen: true,
		},
		"creating first inherited": {
			before: inheriting, after: inheriting, replace: atA, passes: isTiered, isUnforeseen: true,
		},
	}
}

// movesOfSettings returns the refactorings that involve both resources of a topic.
func movesOfSettings() map[string]refactoring {
	inConfig, own := topic("t", 1, tieringInConfig), configured(weekInConfig)
	referring, byName := tiered(reference, tieringInResource), tiered(`"t"`, tieringInResource)
	topicLast := topic("t", 1, "config = { "+weekInConfig+" }\n  depends_on = ["+tieredT+"]")
	onlyLocal, imported := configured(localInConfig), importBlock(tieredT, "t")
	unchanged := func(name string) string { return tiered(name, "local_retention_ms = 86400000") + imported }
	together := own + tiered(reference, tieringInResource+"\n  lifecycle { replace_triggered_by = ["+topicT+"] }")
	unknownConfig := unknownUntilApply("config", "{ "+localInConfig+", "+tieredOn+" }") +
		topic("t", 1, "config = terraform_data.config.output")

	return map[string]refactoring{
		"to config":              {before: own + referring, after: inConfig},
		"to config by name":      {before: own + byName, after: inConfig},
		"to config with removed": {before: own + referring, after: inConfig + removedBlock(tieredT), passes: true},
		"to an unknown config":   {before: own + referring, after: unknownConfig},
		"to a new topic block":   {before: byName, after: inConfig},
		"to a topic of unknown name": {
			before: byName, after: lateName + topicAt("t", "${"+unknownT+"}", 1, tieringInConfig),
		},
		"in both": {before: inConfig, after: inConfig + referring},

		"from config":                 {before: inConfig, after: own + referring, passes: true},
		"from config with topic last": {before: inConfig, after: topicLast + byName, passes: true},
		"from config with import":     {before: inConfig, after: own + referring + imported, passes: true},
		"from a deleted topic block":  {before: inConfig, after: byName, protectsTopics: true},

		"local retention":                 {before: onlyLocal, after: own + referring, passes: true},
		"local retention with import":     {before: onlyLocal, after: own + unchanged(reference), passes: true},
		"local retention with topic last": {before: onlyLocal, after: topicLast + unchanged(`"t"`), passes: true},

		"protected topic replaced": {before: together, after: together, replace: topicT, protectsTopics: true},
	}
}

// circumstance is what a refactoring meets.
type circumstance struct {
	isUnknown, adopts bool
	// isCautious stands for strict enforcement, topics without records, and no delete_remote_data_on_disable.
	isCautious bool
}

// The cluster is the judge: whether the apply passes or fails, both topics keep their ID, and with it their records,
// their remote tier and their settings. A plan that passes also applies.
func TestRefactoring_LosesNothing(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	circumstances := map[string]circumstance{
		"known provider":            {},
		"known provider adopting":   {adopts: true},
		"known provider cautious":   {isCautious: true},
		"unknown provider":          {isUnknown: true},
		"unknown provider adopting": {isUnknown: true, adopts: true},
	}

	for group, refactorings := range map[string]map[string]refactoring{
		"topic": refactoringsOf(topicKind), "tiered storage": refactoringsOf(tieredKind), "settings": movesOfSettings(),
	} {
		for name, r := range refactorings {
			for circumstance, c := range circumstances {
				t.Run(group+"/"+name+"/"+circumstance, func(t *testing.T) {
					t.Parallel()
					r.expectNoLoss(t, c)
				})
			}
		}
	}
}

func (r refactoring) expectNoLoss(t *testing.T, c circumstance) {
	startCluster := tieredCluster
	settings := fmt.Sprintf("data_loss_protection = true\n  deletion_protection = %t", r.protectsTopics)
	if c.isCautious {
		startCluster, r = emptyTieredCluster, r.withoutFlag()
		settings += "\n  storage_quota { " + strictQuota + " }"
	}

	fake := startCluster(t)
	isRemoteTierDeleted := fake.WatchRemoteTier()
	describe := func(name string) string {
		if !fake.Has(name) {
			return "missing"
		}
		return fmt.Sprintf("ID %x, settings %v, remote tier deleted: %t",
			fake.Cluster.TopicInfo(name).TopicID, fake.Overrides(name), isRemoteTierDeleted(name))
	}
	before := map[string]string{"t": describe("t"), "u": describe("u")}

	w := r.start(t, rotatingProvider(fake, 0, settings))
	w.Env["KAFKASTORAGE_ADOPT_EXISTING"] = strconv.FormatBool(c.adopts)
	if c.isUnknown {
		w.Header = rotatingProvider(fake, 1, settings)
	}
	got, isPlanned := r.plan(w)
	if isPlanned {
		got = applySaved(w)
	}

	for name, want := range before {
		if now := describe(name); now != want {
			t.Errorf("topic %q had %s\nand now has %s:\n%s", name, want, now, got.Text)
		}
	}
	got.Omits(t, "bug in the provider", "Error: Invalid", "Error: Unsupported", "Error: Reference", "Error: Module")

	hasUnknownValues := c.isUnknown || strings.Contains(r.after, unknownT)
	isExcused := c.isUnknown && strings.Contains(r.after, "import {")
	switch {
	case got.Code == tftest.Success:
		got.Omits(t, titleDeletes)
		w.Plan(tftest.NoChanges)
	case r.passes && !isExcused:
		t.Errorf("the refactoring has failed:\n%s", got.Text)
	case isPlanned && !hasUnknownValues && !r.isUnforeseen:
		t.Errorf("the plan has passed, but its apply has failed:\n%s", got.Text)
	}
}

// withoutFlag omits delete_remote_data_on_disable everywhere.
func (r refactoring) withoutFlag() refactoring {
	remove := strings.NewReplacer(allowRemoteDeletion, "").Replace
	r.before, r.after, r.module = remove(r.before), remove(r.after), remove(r.module)
	return r
}

// start applies the configuration from before the edit to existing topics.
func (r refactoring) start(t *testing.T, provider string) *tftest.Workspace {
	t.Helper()
	w := tftest.WithProvider(t, provider)
	r.write(w, r.before)

	w.Env["KAFKASTORAGE_ADOPT_EXISTING"], w.Env["KAFKASTORAGE_ENFORCEMENT"] = "true", "off"
	w.Apply(tftest.Success)
	delete(w.Env, "KAFKASTORAGE_ADOPT_EXISTING")
	delete(w.Env, "KAFKASTORAGE_ENFORCEMENT")
	return w
}

// plan saves the plan of the edit, if it passes.
func (r refactoring) plan(w *tftest.Workspace) (planned tftest.Result, passes bool) {
	if r.taint != "" {
		w.Taint(r.taint)
	}
	r.write(w, r.after)

	if r.replace == "" {
		return w.SavePlan()
	}
	return w.SavePlan("-replace=" + r.replace)
}

func (r refactoring) write(w *tftest.Workspace, configuration string) {
	w.Write(configuration)
	if r.module == "" {
		return
	}

	if err := os.MkdirAll(filepath.Join(w.Dir, "module"), 0o700); err != nil {
		w.T.Fatal(err)
	}
	w.WriteFiles(map[string]string{"module/main.tf": tftest.RequiredProviders + r.module})
	w.MustRun(tftest.Success, "get", "-no-color")
}
