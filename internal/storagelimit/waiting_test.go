// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

const callTime = 50 * time.Millisecond

// walk makes calls as Terraform does. Its chains begin 10 ms apart, and each change refers to the one before it.
type walk struct {
	chains      []proposals
	parallelism int
}

// play needs virtual time. It returns the full messages in the order in which their calls end. The two waits have
// fixed lengths here, and the tests of package server show that they end in the same order.
func (w walk) play(ctx context.Context, f *fixture, settings storagelimit.Settings) (shown []problem.Problem) {
	ledger, _ := f.plan(settings)
	repeats := &problem.Repeats{}
	slots := make(chan struct{}, cmp.Or(w.parallelism, 10))
	var mu sync.Mutex

	awaitPlan := func(holdsBackPlan bool) bool {
		mu.Unlock()
		defer mu.Lock()

		wait := time.Second
		if holdsBackPlan {
			wait /= 2
		}

		select {
		case <-time.After(wait):
			return true
		case <-ctx.Done():
			return false
		}
	}

	call := func(change storagelimit.Proposal) {
		slots <- struct{}{}
		defer func() { <-slots }()
		time.Sleep(callTime)

		mu.Lock()
		defer mu.Unlock()

		ledger.Add(change)
		checker := storagelimit.Checker{
			Ledger: ledger, Enforcement: settings.Enforcement, Repeats: repeats, Subject: change.Topic,
			AwaitPlan: awaitPlan,
		}
		found := slices.Concat(checker.Check(change.Topic), checker.CheckFirstLimit(change.Topic))
		shown = append(shown, repeats.Shorten(change.Topic, found)...)
	}

	var chains sync.WaitGroup
	for _, chain := range w.chains {
		chains.Go(func() {
			for _, change := range chain {
				call(change)
			}
		})
		time.Sleep(10 * time.Millisecond)
	}
	chains.Wait()

	return slices.DeleteFunc(shown, func(p problem.Problem) bool { return p.IsRepetition })
}

// Each of the three disks has 300 MiB.
func TestCheck_MessagesWaitForThePlan(t *testing.T) {
	t.Parallel()
	mayStore := func(name string, mebibytes int64) storagelimit.Proposal { // on each disk, with a segment of 4 MiB
		return change(name, sized(3, 1, mebibytes-4), 0)
	}
	warns, fails := mayStore("a", 330), change("b", timed(7), mibPerDay(40))
	c, d := change("c", timed(7), mibPerDay(10)), change("d", timed(7), mibPerDay(10))
	declaresLittle := change("a", warns.States[0], 1)
	lenient := measured
	lenient.Enforcement = storagelimit.Warn

	for name, test := range map[string]struct {
		walk
		cluster       *fixture
		settings      storagelimit.Settings
		interruptedAt time.Duration
		want, omits   string // in the last message
		before        string // in the message before it, if there is one
	}{
		"a worst case of 330 + 150 + 120 MiB": {
			walk: walk{chains: []proposals{{warns}, {mayStore("b", 150)}, {mayStore("c", 120)}}}, want: "to 200%",
		},
		"a warning lacks its dependents": {
			walk: walk{chains: []proposals{{warns, mayStore("b", 150)}}}, want: "so far fills broker 0 to 110%",
		},
		"an interrupt leaves no suggestion": {
			walk: walk{chains: []proposals{{warns}}}, interruptedAt: time.Second / 10, want: "to 110%", omits: "To fit",
		},
		"a released claim goes to a later call": {
			walk: walk{chains: []proposals{{warns, mayStore("b", 600)}, {declaresLittle}}},
			want: `Topic "b" contributes the most`,
		},
		"an error counts the dependents of a warning": {
			walk: walk{chains: []proposals{{warns, c, d}, {fails}}}, want: "4 changed topics counted",
		},
		"an error counts what waits for the slot of a warning": {
			walk: walk{chains: []proposals{{warns}, {fails}, {c}, {d}}, parallelism: 2},
			want: "4 changed topics counted",
		},
		"an error that is not enforced counts as much": {
			walk:     walk{chains: []proposals{{warns, c, d}, {fails}}},
			settings: lenient, before: "In the worst case", want: "4 changed topics counted",
		},
		"an error counts the dependents of a raised rate": {
			walk:    walk{chains: []proposals{{raisesRate(mibPerDay(40)), c, d}, {fails}}},
			cluster: small().with("t", timed(7), 0, 0), want: "4 changed topics counted",
		},
		"a first size limit is not blamed for a rejected topic": {
			walk:    walk{chains: []proposals{{firstLimit("a", 250)}, {mayStore("new", 250)}}},
			cluster: sharingADisk(), settings: roomyBudget, want: `"new" would fill broker 0 to 84%`,
		},
		"first size limits of 250 + 200 MiB": {
			walk:    walk{chains: []proposals{{firstLimit("a", 250)}, {firstLimit("b", 200)}}},
			cluster: sharingADisk(), settings: roomyBudget,
			want: "150% full, not counting any space that this plan frees",
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), cmp.Or(test.interruptedAt, time.Hour))
				defer cancel()

				shown := test.play(ctx, cmp.Or(test.cluster, small()), cmp.Or(test.settings, measured))

				if test.before != "" {
					if len(shown) == 0 || !strings.Contains(shown[0].Detail, test.before) {
						t.Fatalf("want a first message with %q, got %+v", test.before, shown)
					}
					shown = shown[1:]
				}
				if len(shown) != 1 || !strings.Contains(shown[0].Detail, test.want) {
					t.Fatalf("want one message with %q, got %+v", test.want, shown)
				}
				if test.omits != "" && strings.Contains(shown[0].Detail, test.omits) {
					t.Errorf("the message says %q:\n%s", test.omits, shown[0].Detail)
				}
			})
		})
	}
}
