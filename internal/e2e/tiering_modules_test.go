// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func TestTieringSwitch_OffSendsOnlyFalse(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ platform, version string }{{"kafka", ""}, {"kafka", "3.5"}, {"msk", "3.6"}} {
		options := tieredFake()
		options.Version = test.version
		fake := kafkatest.StartFake(t, options)

		w := tftest.WithProvider(t, onPlatform(fake, test.platform))
		w.ApplyConfig(topic("t", 1, switchedOff)).Omits(t, "Warning")

		expectOverrides(t, fake, "t", map[string]string{enableKey: "false"})
	}
}

func TestTieredStorage_OwnsTheSettingsThatItOmits(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, tieredFake())))

	w.ExpectError(configured(`"local.retention.ms" = 86400000`)+tiered(reference, ""), titleTwoOwners, localKey)
}

func TestTieredStorage_LeavesTheDeletionFlagToConfig(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, plainKafka(fake))
	own := configured(`"remote.log.delete.on.disable" = true`)

	w.Converge(own + tiered(reference, allowRemoteDeletion))
	expectOverrides(t, fake, "t", map[string]string{enableKey: "true", flagKey: "true"})

	w.Converge(own)
	expectOverrides(t, fake, "t", map[string]string{enableKey: "false", flagKey: "true"})
}

func TestTieredStorage_TakingOverNamesTheRemovedOverrides(t *testing.T) {
	t.Parallel()
	for _, module := range []string{configured(tieredOn), topic("t", 1, "") + tiered(reference, "")} {
		fake := kafkatest.StartFake(t, tieredFake())
		w := tftest.WithProvider(t, plainKafka(fake))
		w.ApplyConfig(topic("t", 1, ""))
		alter(t, fake, "t", map[string]string{enableKey: "true", localKey: "86400000"})

		w.ApplyConfig(module).Contains(t, titleLosesSettings, `"local.retention.ms" = "86400000"`)

		expectOverrides(t, fake, "t", map[string]string{enableKey: "true"})
		w.Plan(tftest.NoChanges)
	}
}

// Without a reference, Terraform applies the two resources in any order, or at once.
func TestTieredStorage_TakesOverFromConfigInAnyOrder(t *testing.T) {
	t.Parallel()
	const local = "local_retention_ms = 86400000"
	for order, module := range map[string]string{
		"topic first":          topic("t", 1, "") + tiered(reference, local),
		"tiered storage first": topic("t", 1, "depends_on = ["+tieredT+"]") + tiered(`"t"`, local),
		"at once":              topic("t", 1, "") + tiered(`"t"`, local),
	} {
		t.Run(order, func(t *testing.T) {
			fake := kafkatest.StartFake(t, tieredFake())
			w := tftest.WithProvider(t, plainKafka(fake))
			w.ApplyConfig(configured(`"remote.storage.enable" = false, "local.retention.ms" = 86400000`))

			w.Converge(module)

			expectOverrides(t, fake, "t", map[string]string{enableKey: "true", localKey: "86400000"})
		})
	}
}

// tieringModule is a topic whose tiering is set in its config, in a tiered storage resource, in both or nowhere.
type tieringModule struct {
	config map[string]string
	// resource has the settings of the tiered storage resource, or is nil if there is none.
	resource       map[string]string
	allowsDeletion bool
}

func randomTiering(random *rand.Rand, enabled string) map[string]string {
	settings := map[string]string{enableKey: enabled}
	if random.IntN(2) == 0 {
		settings[localKey] = oneOf(random, "86400000", "172800000")
	}
	return settings
}

// tieringLayouts are all places for remote.storage.enable, with its value there.
var tieringLayouts = []tieringLayout{
	{name: "nowhere"},
	{name: "on in config", inConfig: "true"},
	{name: "off in config", inConfig: "false"},
	{name: "on in resource", inResource: "true"},
	{name: "off in resource", inResource: "false"},
}

type tieringLayout struct{ name, inConfig, inResource string }

// randomModule has random values for the other settings.
func (l tieringLayout) randomModule(random *rand.Rand) tieringModule {
	m := tieringModule{config: map[string]string{}, allowsDeletion: true}
	if l.inConfig != "" {
		m.config = randomTiering(random, l.inConfig)
	}
	if l.inResource != "" {
		m.resource = randomTiering(random, l.inResource)
	}

	if random.IntN(4) == 0 {
		m.config[flagKey] = "true"
	}
	return m
}

func (m tieringModule) String() string {
	flag := fmt.Sprintf("\n  delete_remote_data_on_disable = %t", m.allowsDeletion)
	text := topic("t", 1, "config = "+string(must(json.Marshal(m.config)))+flag)
	if m.resource == nil {
		return text
	}

	return text + tiered(reference, fmt.Sprintf("enabled = %s\n  local_retention_ms = %s%s",
		m.resource[enableKey], cmp.Or(m.resource[localKey], "null"), flag))
}

// Every layout is changed into every other. The judge only reads Terraform's output and the cluster.
func TestTieringModules_SettleInOneApply(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	layouts := len(tieringLayouts)
	for seed := range tftest.CasesOr(layouts * layouts) {
		from, to := tieringLayouts[seed%layouts], tieringLayouts[seed/layouts%layouts]
		t.Run(from.name+" to "+to.name, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(3, uint64(seed)))
			options := tieredFake()
			options.Settings = map[string]kafkatest.FakeSetting{policyKey: {}}
			fake := kafkatest.StartFake(t, options)
			w := tftest.WithProvider(t, onPlatform(fake, oneOf(random, "kafka", "kafka", "msk")))

			expectOneApply(w, fake, from.randomModule(random))
			expectOneApply(w, fake, to.randomModule(random))

			// The last edit can meet a change by hand, lack the consent, or have a setting in both resources.
			if random.IntN(2) == 0 {
				alter(t, fake, "t", randomTiering(random, oneOf(random, "true", "false")))
			}
			last := oneOf(random, tieringLayouts...).randomModule(random)
			last.allowsDeletion = random.IntN(2) == 0
			if random.IntN(4) == 0 {
				last.config[localKey] = "43200000"
			}
			expectOneApply(w, fake, last)
		})
	}
}

// expectOneApply asserts that a module is either rejected by its plan, or applied completely.
func expectOneApply(w *tftest.Workspace, fake *kafkatest.Fake, module tieringModule) {
	t, before := w.T, fake.Overrides("t")
	t.Logf("the topic has %v, and the module is:\n%s", before, module)
	w.Write(module.String())
	result, passes := w.SavePlan()

	if !passes {
		if result.Count(titleTwoOwners)+result.Count(titleConsent) == 0 {
			t.Errorf("the module failed:\n%s", result.Text)
		}
		expectOverrides(t, fake, "t", before)
		return
	}

	w.Apply(tftest.Success, "saved")

	// A resource that enables tiering again takes the flag for a leftover, so the topic has to set it once more.
	isEnabledAgain := before[enableKey] == "false" && module.resource[enableKey] == "true"
	if isEnabledAgain && before[flagKey] != "" && module.config[flagKey] != "" {
		w.Apply(tftest.Success)
	}
	w.Plan(tftest.NoChanges)

	after, asked := fake.Overrides("t"), maps.Clone(module.config)
	maps.Copy(asked, module.resource)
	wasTiered, isTiered := before[enableKey] == "true", after[enableKey] == "true"

	// For a destroyed resource, Terraform shows the state from before the refresh, without changes made by hand.
	removesAll := result.Count(tieredT+" will be destroyed") > 0

	// A deletion flag is only sent when tiering ends, and is removed when it begins again.
	for key, mayChange := range map[string]bool{
		enableKey: result.Count(enableKey)+result.Count(" enabled = ") > 0,
		localKey:  result.Count(localKey)+result.Count("local_retention_ms") > 0 || removesAll,
		flagKey:   result.Count(flagKey) > 0 || wasTiered != isTiered,
		policyKey: wasTiered && !isTiered,
	} {
		value, isAsked := asked[key]
		isShownAsRemoved := result.Count(`- "`+key+`"`) > 0 && result.Count("are no longer managed") == 0
		isConsent := key == flagKey && wasTiered && !isTiered
		isDefault := value == "false" && after[key] == ""

		switch {
		case isAsked && after[key] != value && !isDefault:
			t.Errorf("%s is %q instead of %q", key, after[key], value)
		case after[key] != before[key] && !mayChange:
			t.Errorf("%s became %q, which the plan did not show:\n%s", key, after[key], result.Text)
		case isShownAsRemoved && !isAsked && !isConsent && after[key] != "":
			t.Errorf("%s is still set, although the plan removed it:\n%s", key, result.Text)
		}
	}
}
