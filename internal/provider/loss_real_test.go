// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package provider_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// lossCase is a topic with data whose settings change.
type lossCase struct {
	name          string
	before, after string // bodies of its resource
	tiered        bool
	ages          []time.Duration
	ordered       bool // the oldest first, as it mostly is
}

// lossRecord is such that ten fit into a segment of 1 MiB, which is the smallest.
const lossRecord = 100_000

// randomLoss has up to 30 records, ordered or shuffled, from the last 30 days or from before a pause, or from clocks
// that are ahead.
func randomLoss(r *rand.Rand, i int) lossCase {
	pick := func(lines ...string) string { return lines[r.IntN(len(lines))] }
	limits := func() string {
		return pick("", `"retention.ms" = -1`, `"retention.ms" = 86400000`, `"retention.ms" = 864000000`) + "\n" +
			pick("", "", `"retention.bytes" = 1048576`, `"retention.bytes" = 2500000`) + "\n"
	}
	c := lossCase{name: fmt.Sprintf("t%03d", i), tiered: r.IntN(4) == 0}
	if c.tiered {
		const tiers = `"segment.bytes" = 1048576
			"segment.ms" = 315360000000
			"local.retention.bytes" = 1048576
			"remote.storage.enable" = `
		c.before = "config = {\n" + tiers + "true\n\"retention.ms\" = -1\n}"
		c.after = "config = {\n" + tiers + pick("true", "true", "false") + "\n" + limits() + "}" + consents
	} else {
		settings := func(policies ...string) string {
			return "config = {\n" + `"segment.bytes" = 1048576` + "\n" + limits() + pick(policies...) + "\n}"
		}
		const compact = `"cleanup.policy" = "compact"`
		c.before = settings("", "", compact)
		c.after = settings("", "", "", compact, `"cleanup.policy" = "compact,delete"`)
	}
	pause := time.Duration(r.IntN(3)) * 5 * 24 * time.Hour
	for range []int{0, 25, 30}[r.IntN(3)] {
		c.ages = append(c.ages, pause+time.Duration(r.Int64N(int64(30*24*time.Hour))))
	}
	if c.ordered = r.IntN(3) > 0; c.ordered {
		slices.SortFunc(c.ages, func(a, b time.Duration) int { return cmp.Compare(b, a) })
	}
	if len(c.ages) > 0 && r.IntN(4) == 0 {
		c.ages[r.IntN(len(c.ages))] = -30 * time.Minute
	}
	return c
}

// checked waits until the broker has looked for old segments of all topics. It deletes the same topic's records in each
// round, so that after the third one a whole round has passed.
func (c realCluster) checked(rounds *int64) {
	c.t.Helper()
	for range 3 {
		c.do(func(ctx context.Context) error {
			return kafkatest.WriteAged(ctx, c.Bootstrap(), "sentinel", 100, []time.Duration{time.Hour})
		})
		*rounds++
		c.AwaitOffsets(c.t, "sentinel", 0, func(o kafkatest.Offsets) bool { return o.Earliest == *rounds })
	}
}

var upTo = regexp.MustCompile(`deletes up to ([0-9.]+) (\w+) of it`)

// warnedLosses are the texts of a plan's warnings of records that go, by topic.
func warnedLosses(w *tftest.Workspace) map[string]string {
	w.T.Helper()
	warned := map[string]string{}
	for line := range strings.Lines(w.MustRun(tftest.Success, "plan", "-json", "-input=false").Text) {
		var message struct {
			Diagnostic struct{ Summary, Detail string }
		}
		if json.Unmarshal([]byte(line), &message) == nil && message.Diagnostic.Summary == titleDeletes {
			name, _, _ := strings.Cut(strings.TrimPrefix(message.Diagnostic.Detail, `"`), `"`)
			warned[name] = message.Diagnostic.Detail
		}
	}
	return warned
}

// Whatever a change of settings makes Kafka delete was in the plan, with no less than it comes to. What warns and
// deletes nothing stays because Kafka deletes whole segments. KAFKASTORAGE_CASES is how many random changes are tried.
func TestRealLoss_NoRecordGoesWithoutAWord(t *testing.T) {
	cases, err := strconv.Atoi(os.Getenv(casesVariable))
	if err != nil {
		cases = 12
	}
	c, random, rounds := freshReal(t, realTiered), rand.New(rand.NewPCG(28, 0)), int64(0)
	c.create(kafkatest.RealTopic{Name: "sentinel", Partitions: 1, Settings: map[string]string{"retention.ms": "1"}})
	w := tftest.WithProvider(t, plainKafka(c))
	var topics []lossCase
	before, after := "", ""
	for i := range cases {
		one := randomLoss(random, i)
		topics = append(topics, one)
		before, after = before+topic(one.name, 1, one.before), after+topic(one.name, 1, one.after)
	}
	w.Write(before)
	w.Apply(tftest.Success)
	for _, one := range topics {
		c.do(func(ctx context.Context) error {
			return kafkatest.WriteAged(ctx, c.Bootstrap(), one.name, lossRecord, one.ages)
		})
	}
	c.checked(&rounds)
	had := map[string]kafkatest.Offsets{}
	for _, one := range topics {
		had[one.name] = c.AwaitOffsets(t, one.name, 0, func(o kafkatest.Offsets) bool {
			return !one.tiered || o.EarliestLocal == min(10, int64(len(one.ages)))
		})
	}
	w.Write(after)
	warned := warnedLosses(w)
	w.Apply(tftest.Success)
	c.checked(&rounds)
	count := map[string]int{}
	for _, one := range topics {
		said, start := warned[one.name], had[one.name].Earliest
		most := 0.0 // not known: a compacted topic
		if amount := upTo.FindStringSubmatch(said); amount != nil {
			n, _ := strconv.ParseFloat(amount[1], 64)
			unit, err := units.ParseBytes("1 " + amount[2])
			if most = (n + 0.1) * float64(unit); err != nil {
				t.Fatal(err)
			}
		}
		now := c.AwaitOffsets(t, one.name, 0, func(o kafkatest.Offsets) bool {
			return o.Earliest > start || most <= 11*lossRecord
		})
		lost := float64(now.Earliest-start) * lossRecord
		count[fmt.Sprintf("warned %v, lost %v", said != "", lost > 0)]++
		// Out of order, records that one limit deletes may have kept others from the next limit.
		if lost > 0 && said == "" || most > 0 && lost > most && one.ordered {
			t.Errorf("%s lost %.0f bytes: %q\n%s\n%s\n%v", one.name, lost, said, one.before, one.after, one.ages)
		}
	}
	t.Log(count)
}
