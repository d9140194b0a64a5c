// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// fullMessage returns the one message about an exceeded limit that has the details, or "".
func fullMessage(t *testing.T, problems []problem.Problem) (message string) {
	t.Helper()
	for _, p := range problems {
		if p.Kind != problem.LimitExceeded || p.IsRepetition {
			continue
		}
		if message != "" || strings.Count(p.Message(), "\n") >= 12 {
			t.Errorf("a second message, or a long one:\n%s\n%s", message, p.Message())
		}
		message = p.Message()
	}
	return message
}

// randomLargePlan has up to 40 topics: new ones, longer retentions, and unchanged topics that declare a rate.
func randomLargePlan(random *rand.Rand) (*fixture, []storagelimit.Proposal) {
	f, changes := newFixture(3, 2*gib), []storagelimit.Proposal{}
	for i := range 2 + random.IntN(39) {
		name, days, partitions := fmt.Sprint("t", i), 4+random.Int64N(20), int64(3)
		if random.IntN(12) == 0 {
			days, partitions = 20*days, 30
		}

		switch random.IntN(3) {
		case 0:
			changes = append(changes, change(name, topic(partitions, 1, days*day, unlimited), 150))
		case 1:
			f.with(name, timed(3), 10*mib, 3*day)
			changes = append(changes, change(name, timed(days), 0))
		default:
			f.with(name, timed(3), 10*mib, 3*day)
			changes = append(changes, unchanged(name, 400))
		}
	}
	return f, changes
}

func TestExcess_IsTheSameInAnyOrderAndItsFixPasses(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	limits := []storagelimit.Settings{
		capacity(6*gib, 85), measured, {MaxPartitions: 80}, {MaxReplicasPerBroker: 27},
	}
	enforcements := []storagelimit.Enforcement{storagelimit.Error, storagelimit.Warn, storagelimit.Strict}
	fix := regexp.MustCompile(`To fit, change only topic "(\w+)": set ([^\n]*)`)
	capFix := regexp.MustCompile(`To fit, set ([^\n]*?) on (?:the \d+|these \d+|topics?) `)

	cases, followed := casesOr(t, 120), 0
	for seed := range cases {
		random, settings := rand.New(rand.NewPCG(5, uint64(seed))), limits[seed%len(limits)]
		settings.Enforcement = enforcements[seed%len(enforcements)]
		f, changes := randomLargePlan(random)
		explain := func(changes []storagelimit.Proposal) string {
			random.Shuffle(len(changes), reflect.Swapper(changes))
			_, problems := f.plan(settings, changes...)
			return fullMessage(t, problems)
		}

		message := explain(changes)
		if again := explain(changes); again != message {
			t.Errorf("seed %d has two explanations:\n%s\n%s", seed, message, again)
		}

		if capped := capFix.FindStringSubmatch(message); capped != nil {
			if still := explain(f.withCap(changes, capped[1])); still != "" {
				t.Errorf("seed %d: the cap does not fit:\n%s\n%s", seed, message, still)
			}
			followed++
			continue
		}

		named := fix.FindStringSubmatch(message)
		if named == nil {
			continue
		}
		for option := range strings.SplitSeq(named[2], ", or ") {
			fixed := slices.Clone(changes)
			i := slices.IndexFunc(fixed, func(c storagelimit.Proposal) bool { return c.Topic == named[1] })
			fixed[i].States = []plan.State{withOption(fixed[i].States[0], option)}
			if still := explain(fixed); still != "" {
				t.Errorf("seed %d: %s does not fit:\n%s\n%s", seed, option, message, still)
			}
			followed++
		}
	}
	if followed < cases/4 {
		t.Errorf("only %d suggestions were followed", followed)
	}
}

// withCap lowers every changed topic to a suggested value, but none below what it has today.
func (f *fixture) withCap(changes []storagelimit.Proposal, option string) []storagelimit.Proposal {
	ms := func(state plan.State) int64 {
		value, _ := state.Settings.Integer(topicconfig.RetentionMs)
		return value
	}

	changes = slices.Clone(changes)
	for i, c := range changes {
		if len(c.States) == 0 {
			continue
		}

		today, planned, capped := f.Topics[c.Topic], c.States[0], withOption(c.States[0], option)
		changes[i].States = []plan.State{withOption(planned, fmt.Sprintf("partitions = %d, retention.ms = %d",
			max(today.Partitions, min(planned.Partitions, capped.Partitions)),
			max(ms(today), min(ms(planned), ms(capped)))))}
	}
	return changes
}

// withOption returns a topic with the settings of one suggestion.
func withOption(state plan.State, option string) plan.State {
	for _, match := range regexp.MustCompile(`"?([a-z.]+)"? = "?(\d+)`).FindAllStringSubmatch(option, -1) {
		if match[1] == "partitions" {
			state.Partitions, _ = strconv.ParseInt(match[2], 10, 64)
		} else {
			state.Settings = topicconfig.Settings{match[1]: match[2]}.Over(state.Settings)
		}
	}
	return state
}

func TestCheck_OnlyAMessageAboutThePlansSumWaits(t *testing.T) {
	t.Parallel()
	waiting := []string{
		"Storage limit exceeded", "Partition limit exceeded", "Topic has no size limit", "Storage may run out",
		"Broker may exceed the partition limit",
	}

	for _, s := range scenarios() {
		for _, afterFirstWrite := range []bool{false, true} {
			f := *s.cluster
			f.afterFirstWrite = afterFirstWrite
			_, problems := f.plan(s.settings, s.changes...)

			needsPlan := slices.ContainsFunc(problems, func(p problem.Problem) bool {
				return slices.Contains(waiting, p.Title)
			})
			if f.hasWaited != (needsPlan && !afterFirstWrite) {
				t.Errorf("%s, after the first write %t: waited %t", s.name, afterFirstWrite, f.hasWaited)
			}
		}
	}
}
