// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// consentHistory is what the people around one topic know. It follows the guide, not the provider's state.
type consentHistory struct {
	name        string
	configured  int64
	line        string // the entry of allow_data_loss, or ""
	appliedLine string
	isUsed      bool // the topic has had the value of appliedLine since that line was applied
}

func (h *consentHistory) block() string {
	body := fmt.Sprintf("config = { \"retention.ms\" = %d }\n", h.configured)
	if h.line != "" {
		body += fmt.Sprintf("allow_data_loss = { \"retention.ms\" = %q }", h.line)
	}
	return topic(h.name, 1, body)
}

func lineNames(line string, ms int64) bool {
	return strings.HasPrefix(line+" ", fmt.Sprint(ms, " "))
}

func (h *consentHistory) saw(ms int64) { h.isUsed = h.isUsed || lineNames(h.appliedLine, ms) }

func (h *consentHistory) mayApply(live int64) bool {
	return h.configured >= live || lineNames(h.line, h.configured) && (h.line != h.appliedLine || !h.isUsed)
}

func (h *consentHistory) applied() {
	if h.line != h.appliedLine {
		h.appliedLine, h.isUsed = h.line, false
	}
	h.saw(h.configured)
}

// follow takes one of the two ways out that an error offers.
func (h *consentHistory) follow(detail string, keepsRecords bool) {
	if keepsRecords {
		kept := regexp.MustCompile(`set "retention.ms" = "(\d+)"`).FindStringSubmatch(detail)[1]
		h.configured, _ = strconv.ParseInt(kept, 10, 64)
		return
	}
	h.line = regexp.MustCompile(`allow_data_loss = { "retention.ms" = "?([\d #]+?)"? }`).FindStringSubmatch(detail)[1]
}

// Each of 200 topics goes through its own sequence of changes. A plan must reject exactly the topics that would lose
// records without an unused consent, and either way out of its error must take one apply.
func TestDataLossProtection_ConsentCoversOneChange(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	fake, random := kafkatest.StartFake(t, tieredFake()), rand.New(rand.NewPCG(54, 1))
	draw := func() int64 { return 86_400_000 * (1 + random.Int64N(3)) }
	live := func(h *consentHistory) int64 {
		ms, _ := strconv.ParseInt(fake.Overrides(h.name)["retention.ms"], 10, 64)
		return ms
	}

	var histories []*consentHistory
	for i := range 200 {
		histories = append(histories, &consentHistory{name: fmt.Sprint("t", i), configured: draw()})
	}
	configuration := func() (text string) {
		for _, h := range histories {
			text += h.block()
		}
		return text
	}
	w := tftest.WithProvider(t, protected(fake))
	w.ApplyConfig(configuration())

	usedUp := 0
	for round := range 8 {
		for _, h := range histories {
			switch ms := draw(); random.IntN(6) {
			case 0:
				h.configured = ms
			case 1:
				h.configured, h.line = ms, fmt.Sprint(ms)
			case 2:
				h.line = []string{"", fmt.Sprint(ms)}[random.IntN(2)]
			case 3, 4:
				alter(t, fake, h.name, map[string]string{"retention.ms": fmt.Sprint(ms)})
				h.saw(ms)
			}
		}
		if round%2 == 1 { // afterwards, the state's settings no longer show what was applied
			w.Apply(tftest.Success, "-refresh-only")
		}

		w.Write(configuration())
		rejected := planDetails(w, tftest.Failure, titleNotAllowed)
		for _, h := range histories {
			detail, isRejected := rejected[h.name]
			if isRejected == h.mayApply(live(h)) {
				t.Fatalf("round %d: %+v at %d: rejected %t\n%s", round, h, live(h), isRejected, detail)
			}
			if isRejected {
				usedUp += strings.Count(detail, "used up")
				h.follow(detail, random.IntN(2) == 0)
			}
			if !h.mayApply(live(h)) {
				t.Fatalf("round %d: %+v has no consent after following\n%s", round, h, detail)
			}
		}

		w.Write(configuration())
		w.MustRun(tftest.Success, "plan", "-no-color", "-out=saved")
		w.ExpectSavedPlanToApply()
		for _, h := range histories {
			if h.applied(); live(h) != h.configured {
				t.Fatalf("round %d: %+v has %d", round, h, live(h))
			}
		}
	}

	t.Logf("%d plans of a topic met a consent that was used up", usedUp)
	if usedUp < 30 {
		t.Error("the sample is too one-sided")
	}
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
}

func TestDataLossProtection_UsesUpConsentWithoutRefresh(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, protected(kafkatest.StartFake(t, tieredFake())))
	for _, ms := range []string{"-1", "86400000", "-1"} {
		w.ApplyConfig(retaining(ms, allowsOneDay), "-refresh=false")
	}

	w.ExpectError(retaining("86400000", allowsOneDay), titleNotAllowed, `"86400000 #2"`)
}

func TestDataLossProtection_UsesUpConsentInAFailedApply(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, protected(fake))
	w.Converge(retaining("-1", ""))

	repair := fake.Fail(t, kafkatest.Fault{Request: "CreatePartitions", Writes: true, Code: "POLICY_VIOLATION"})
	w.Write(topic("t", 2, `config = { "retention.ms" = 86400000 }`+"\n"+allowsOneDay))
	w.Apply(tftest.Failure)
	expectOverrides(t, fake, "t", map[string]string{"retention.ms": "86400000"})
	repair()

	alter(t, fake, "t", map[string]string{"retention.ms": "-1"})
	w.Plan(tftest.Failure).Contains(t, titleNotAllowed, "used up")
}
