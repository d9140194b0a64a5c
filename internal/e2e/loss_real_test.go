// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// lossCase is a topic with data whose settings change.
type lossCase struct {
	name          string
	before, after string // bodies of its resource
	tiered        bool
	ages          []time.Duration
	ordered       bool // whether the records are in timestamp order
}

// lossRecord is a record size at which ten records fit in the minimum segment of 1 MiB.
const lossRecord = 100_000

// randomLoss draws a topic with up to 30 records that span 30 days. They can be out of order, end before a pause, or
// include a future timestamp.
func randomLoss(r *rand.Rand, i int) lossCase {
	pick := func(lines ...string) string { return lines[r.IntN(len(lines))] }
	limits := func() string {
		return pick("", `"retention.ms" = -1`, `"retention.ms" = 86400000`, `"retention.ms" = 864000000`) + "\n" +
			pick("", "", `"retention.bytes" = 1048576`, `"retention.bytes" = 2500000`) + "\n"
	}

	// Eight successive cases have all six changes of the cleanup policy, and both changes of a tiered topic.
	kind := i % 8
	c := lossCase{name: fmt.Sprintf("t%03d", i), tiered: kind >= 6}
	if c.tiered {
		const tiers = `"segment.bytes" = 1048576
			"segment.ms" = 315360000000
			"local.retention.bytes" = 1048576
			"remote.storage.enable" = `
		c.before = "config = {\n" + tiers + "true\n\"retention.ms\" = -1\n}"
		c.after = "config = {\n" + tiers + strconv.FormatBool(kind == 6) + "\n" + limits() + "}" + allowRemoteDeletion
	} else {
		settings := func(policy string) string {
			return "config = {\n" + `"segment.bytes" = 1048576` + "\n" + limits() + policy + "\n}"
		}
		policies := []string{"", `"cleanup.policy" = "compact"`, `"cleanup.policy" = "compact,delete"`}
		c.before, c.after = settings(policies[kind/3]), settings(policies[kind%3])
	}

	pause := time.Duration(r.IntN(3)) * 5 * 24 * time.Hour
	for range []int{0, 25, 30}[r.IntN(3)] {
		c.ages = append(c.ages, pause+time.Duration(r.Int64N(int64(30*24*time.Hour))))
	}

	c.ordered = r.IntN(3) > 0
	if c.ordered {
		slices.SortFunc(c.ages, func(a, b time.Duration) int { return cmp.Compare(b, a) })
	}
	if len(c.ages) > 0 && r.IntN(4) == 0 {
		c.ages[r.IntN(len(c.ages))] = -30 * time.Minute
	}

	return c
}

// awaitRetentionCheck waits until a retention check has covered all topics. Three successive deletions in a sentinel
// topic imply one complete check between them.
func (c realCluster) awaitRetentionCheck(rounds *int64) {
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

// onlyRelaxes reads from the configurations whether no limit gets tighter and compaction is not enabled.
func (c lossCase) onlyRelaxes() bool {
	limit := func(body, key string, value int64) uint64 {
		if match := regexp.MustCompile(`"` + key + `" = (-?\d+)`).FindStringSubmatch(body); match != nil {
			value = number(match[1])
		}
		if strings.Contains(body, `"compact"`) {
			value = -1
		}
		return uint64(value) // -1 becomes the largest
	}

	return limit(c.after, "retention.ms", 604800000) >= limit(c.before, "retention.ms", 604800000) &&
		limit(c.after, "retention.bytes", -1) >= limit(c.before, "retention.bytes", -1) &&
		(strings.Contains(c.before, "compact") || !strings.Contains(c.after, "compact"))
}

// No record is deleted without consent and a warning with at least the amount. A warning without a loss is possible,
// because Kafka deletes whole segments. KAFKASTORAGE_CASES sets the number of random changes.
func TestRealLoss_NeedsConsentAndIsReported(t *testing.T) {
	testenv.SkipShort(t)
	cases := tftest.CasesOr(24)

	c, random, rounds := freshReal(t, realTiered), rand.New(rand.NewPCG(28, 0)), int64(0)
	c.create(kafkatest.RealTopic{Name: "sentinel", Partitions: 1, Settings: map[string]string{"retention.ms": "1"}})
	w := tftest.WithProvider(t, protected(c))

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

	c.awaitRetentionCheck(&rounds)
	had := map[string]kafkatest.Offsets{}
	for _, one := range topics {
		had[one.name] = c.AwaitOffsets(t, one.name, 0, func(o kafkatest.Offsets) bool {
			return !one.tiered || o.EarliestLocal == min(10, int64(len(one.ages)))
		})
	}

	w.Write(after)
	rejected, allowed := planDetails(w, tftest.Failure, titleNotAllowed), ""
	for _, one := range topics {
		consent := regexp.MustCompile(`allow_data_loss = .*`).FindString(rejected[one.name])
		if (consent == "") != one.onlyRelaxes() {
			t.Errorf("%s needs the consent %q:\n%s\n%s", one.name, consent, one.before, one.after)
		}
		allowed += topic(one.name, 1, one.after+"\n"+consent)
	}

	w.Write(allowed)
	warned := planDetails(w, tftest.Success, titleDeletes)
	w.Apply(tftest.Success)
	c.awaitRetentionCheck(&rounds)

	count := map[string]int{}
	for _, one := range topics {
		reported, start := warned[one.name], had[one.name].Earliest
		most := 0.0 // stays 0 for a compacted topic, whose warning has no amount
		if amount := upTo.FindStringSubmatch(reported); amount != nil {
			n, _ := strconv.ParseFloat(amount[1], 64)
			unit, err := units.ParseBytes("1 " + amount[2])
			if err != nil {
				t.Fatal(err)
			}
			most = (n + 0.1) * float64(unit)
		}

		now := c.AwaitOffsets(t, one.name, 0, func(o kafkatest.Offsets) bool {
			return o.Earliest > start || most <= 11*lossRecord
		})
		lost := float64(now.Earliest-start) * lossRecord
		consented := rejected[one.name] != "" || strings.Contains(one.after, `"remote.storage.enable" = false`)
		count[fmt.Sprintf("consented %v, warned %v, lost %v", consented, reported != "", lost > 0)]++

		// With unordered timestamps, segments that one limit deletes may have blocked deletion by the other limit.
		if lost > 0 && (reported == "" || !consented) || most > 0 && lost > most && one.ordered {
			t.Errorf("%s lost %.0f bytes: %q\n%s\n%s\n%v", one.name, lost, reported, one.before, one.after, one.ages)
		}
	}

	t.Log(count)
}

// Each topic has 200 small records and then 30 large ones, so that their average size would understate the loss.
func TestRealLoss_NamesConsumerGroups(t *testing.T) {
	testenv.SkipShort(t)
	const read, all = 20, 230
	c, rounds := freshReal(t, realTiered), int64(0)
	c.create(kafkatest.RealTopic{Name: "sentinel", Partitions: 1, Settings: map[string]string{"retention.ms": "1"}})
	limited := func(name, limit string) string {
		return topic(name, 1, `config = { "segment.bytes" = 1048576, `+limit+" }")
	}
	w := tftest.WithProvider(t, plainKafka(c))
	w.Converge(limited("by-time", "") + limited("by-size", ""))

	names := []string{"by-time", "by-size"}
	protocols := []kafkatest.GroupProtocol{kafkatest.ClassicProtocol, kafkatest.ConsumerProtocol}
	for _, name := range names {
		ages := kafkatest.Every(10*time.Minute, all)
		c.do(func(ctx context.Context) error {
			return errors.Join(kafkatest.WriteAged(ctx, c.Bootstrap(), name, 100, ages[:200]),
				kafkatest.WriteAged(ctx, c.Bootstrap(), name, lossRecord, ages[200:]))
		})
		for _, protocol := range protocols {
			c.JoinGroup(t, fmt.Sprintf("%s-%s-behind", name, protocol), protocol, name, read)
			c.JoinGroup(t, fmt.Sprintf("%s-%s-current", name, protocol), protocol, name, all)
		}
	}

	w.Write("")
	deleted := w.Plan(tftest.Changes)
	for _, protocol := range protocols {
		deleted.Contains(t, fmt.Sprintf(`"by-time-%s-current" is consuming this topic.`, protocol),
			fmt.Sprintf(`"by-time-%s-behind" is consuming this topic and has not read up to 210 of`, protocol))
	}

	w.Write(limited("by-time", `"retention.ms" = 9000000`) + limited("by-size", `"retention.bytes" = 1500000`))
	shortened := w.Apply(tftest.Success)
	shortened.Omits(t, "-current", "Not all consumer groups")
	c.awaitRetentionCheck(&rounds)

	for _, name := range names {
		lost := c.AwaitOffsets(t, name, 0, func(o kafkatest.Offsets) bool { return o.Earliest > 0 }).Earliest - read
		for _, protocol := range protocols {
			pattern := fmt.Sprintf(`"%s-%s-behind" has not read up to (\d+) of these records`, name, protocol)
			reported := regexp.MustCompile(pattern).FindStringSubmatch(shortened.Flat())
			if reported == nil || number(reported[1]) < lost {
				t.Fatalf("%s, %s: lost %d:\n%s", name, protocol, lost, shortened.Text)
			}
			t.Logf("%s, %s: reported %s, lost %d", name, protocol, reported[1], lost)
		}
	}
}

func TestRealLoss_NamesStreamsGroups(t *testing.T) {
	testenv.SkipShort(t)
	c := freshReal(t, realTiered)
	w := tftest.WithProvider(t, plainKafka(c))
	w.Converge(topic("input", 2, ""))
	c.JoinStreamsGroup(t, "application", "input")

	w.Write("")
	w.Plan(tftest.Changes).Contains(t, `"application" is consuming this topic`)
}

// The state is as an earlier release left it, because only the next refresh records that a consent is used up.
func TestRealLoss_UsedConsentKeepsRecords(t *testing.T) {
	testenv.SkipShort(t)
	c, rounds := freshReal(t, realTiered), int64(0)
	c.create(kafkatest.RealTopic{Name: "sentinel", Partitions: 1, Settings: map[string]string{"retention.ms": "1"}})
	w := tftest.WithProvider(t, protected(c))
	w.Converge(retaining("-1", ""))
	w.Converge(retaining("86400000", allowsOneDay))

	raised := map[string]string{"retention.ms": "2592000000"}
	c.do(func(ctx context.Context) error { return c.client.Alter(ctx, "t", kafkatest.RealChange{Set: raised}) })
	c.do(func(ctx context.Context) error {
		return kafkatest.WriteAged(ctx, c.Bootstrap(), "t", 100, []time.Duration{72 * time.Hour, 48 * time.Hour})
	})

	const renewed = `allow_data_loss = { "retention.ms" = "86400000 #2" }`
	w.Apply(tftest.Failure).Contains(t, titleNotAllowed, "differs from what was applied", renewed,
		`To keep the records of topic "t", set "retention.ms" = "2592000000".`)
	c.awaitRetentionCheck(&rounds)
	c.expectOverrides("t", raised)
	if records := c.ConsumeAll(t, "t"); records != 2 {
		t.Errorf("%d of 2 records are left", records)
	}

	w.Converge(retaining("86400000", renewed))
	c.AwaitOffsets(t, "t", 0, func(o kafkatest.Offsets) bool { return o.Earliest == 2 })
}

// With an empty policy and without copying, the brokers keep expired records. Ending either of the two deletes them.
func TestRealLoss_UncopiedRecordsNeedConsent(t *testing.T) {
	testenv.SkipShort(t)
	const records = 30
	configuration := func(policy string, isPaused bool, consent string) string {
		return topic("t", 1, fmt.Sprintf(`config = {
			"remote.storage.enable" = true, "segment.bytes" = 1048576, "retention.ms" = 86400000,
			"cleanup.policy" = %q, "remote.log.copy.disable" = %t
		}
		%s`, policy, isPaused, consent))
	}

	for name, test := range map[string]struct {
		policy   string
		isPaused bool
		consent  string
	}{
		"the policy becomes delete": {"delete", true, `allow_data_loss = { "cleanup.policy" = "delete" }`},
		"copying resumes":           {"", false, `allow_data_loss = { "remote.log.copy.disable" = "false" }`},
	} {
		t.Run(name, func(t *testing.T) {
			c, rounds := freshReal(t, realTiered), int64(0)
			expiring := map[string]string{"retention.ms": "1"}
			c.create(kafkatest.RealTopic{Name: "sentinel", Partitions: 1, Settings: expiring})

			w := tftest.WithProvider(t, protected(c))
			w.ConvergeWithWarnings(configuration("", true, ""))
			c.do(func(ctx context.Context) error {
				return kafkatest.WriteAged(ctx, c.Bootstrap(), "t", lossRecord, kafkatest.Every(8*time.Hour, records))
			})

			w.Write(configuration(test.policy, test.isPaused, ""))
			w.Apply(tftest.Failure).Contains(t, titleNotAllowed, "Kafka deletes up to", test.consent)
			c.awaitRetentionCheck(&rounds)
			if left := c.ConsumeAll(t, "t"); left != records {
				t.Errorf("%d of %d records are left", left, records)
			}

			w.ApplyConfig(configuration(test.policy, test.isPaused, test.consent)).Contains(t, titleDeletes)
			c.AwaitOffsets(t, "t", 0, func(o kafkatest.Offsets) bool { return o.Earliest > 0 })
		})
	}
}
