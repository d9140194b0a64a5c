// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// nightly runs the check, and returns the data source's attributes and its problems.
func nightly(w *tftest.Workspace) (map[string]any, tftest.Result) {
	w.T.Helper()
	w.ApplyConfig(`data "kafkastorage_disk_usage" "now" {}`)
	values := w.StateOf("data.kafkastorage_disk_usage.now")

	w.T.Log(values["problems"])
	return values, tftest.Result{Text: fmt.Sprint(values["problems"])}
}

// innocent is a topic that has settled at a week of some MiB a day.
func innocent(perDay float64) history {
	return history{name: "innocent", partitions: 3, retention: 7 * oneDay, perDay: perDay, ages: hourly(7 * 24)}
}

func TestRealNightlyCheck_NamesANewTopicHoursAhead(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 100, "")
	c.write(innocent(6))
	values, _ := nightly(w)
	if hours, problems := values["hours_until_limit"], values["problems"]; hours != nil ||
		fmt.Sprint(problems) != "[]" {
		t.Errorf("%v hours are left: %v", hours, problems)
	}

	c.write(history{
		name: "new", partitions: 3, retention: 7 * oneDay, perDay: 24,
		ages: kafkatest.Every(time.Hour/4, 24),
	})
	values, problems := nightly(w)
	expectBetween(t, values, "hours_until_limit", 4, 6)
	problems.Contains(t, "is at 67%", `Growing fastest: "new" by`, "The same cause affects brokers")
	problems.Omits(t, "innocent")
}

func TestRealNightlyCheck_NamesARiseOfHalfADay(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 100, "")
	ages := slices.Concat(hourly(7 * 24)[:6*24+12], kafkatest.Every(time.Hour/10, 120))
	c.write(history{name: "clicks", partitions: 3, retention: 7 * oneDay, perDay: 6, ages: ages})

	values, problems := nightly(w)
	expectBetween(t, values, "hours_until_limit", 5, 8)
	problems.Contains(t, `Growing fastest: "clicks" by 6`, "(usually 6.")

	w.ExpectPlan(weekOf(0.5)) // plans keep last week's rate
}

func TestRealNightlyCheck_NamesWhatHasFilledADisk(t *testing.T) {
	testenv.SkipShort(t)
	for name, policy := range map[string]string{"loaded": "delete", "profiles": "compact"} {
		c, w := withDisksOf(t, 100, "")
		c.write(innocent(4.2))
		c.write(history{
			name: name, partitions: 3, retention: 7 * oneDay, settings: map[string]string{"cleanup.policy": policy},
			perDay: 24, ages: slices.Repeat([]time.Duration{3 * time.Hour}, 58),
		})

		values, problems := nightly(w)
		expectBetween(t, values, "hours_until_limit", 0, 0)
		problems.Contains(t, "above its limit of 85%. Largest: \""+name+"\" 58.")
		problems.Omits(t, "Growing")
	}
}

func TestRealNightlyCheck_SaysThatMonthsAreLeft(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 366, "")
	c.write(history{name: "events", partitions: 1, retention: 10 * oneYear, perDay: 1, ages: hourly(7 * 24)})

	values, problems := nightly(w)
	expectBetween(t, values, "hours_until_limit", 290*24, 310*24)
	problems.Contains(t, "is at 2%, and reaches its limit of 85% in about 10 months.")
}

// Each topic keeps a week, and has a month of records.
func TestRealNightlyCheck_NamesTheCureForAFutureTimestamp(t *testing.T) {
	testenv.SkipShort(t)
	for _, position := range []int{0, 2} {
		c, w := withDisksOf(t, 1000, "")
		c.write(history{
			name: "stuck", partitions: 1, retention: 7 * oneDay, perDay: 1,
			settings: map[string]string{"segment.ms": "9223372036854775807"},
			ages:     slices.Insert(hourly(30*24), position, -oneYear),
		})
		_, problems := nightly(w)
		problems.Contains(t, `"stuck"`, "in the future", "(retention.bytes)")

		c.alter("stuck", kafkatest.RealChange{Set: map[string]string{"retention.bytes": fmt.Sprint(7 * mebibyte)}})
		c.awaitDeletion("stuck", 20*24, 8*mebibyte) // the size limit and a segment
		if _, problems := nightly(w); problems.Text != "[]" {
			t.Errorf("after the cure: %s", problems.Text)
		}
	}
}

func TestRealNightlyCheck_NamesATopicThatRetentionSkips(t *testing.T) {
	testenv.SkipShort(t)
	c := dedicatedReal(t, kafkatest.RealOptions{Config: map[string]string{"log.initial.task.delay.ms": "3600000"}})
	c.create(kafkatest.RealTopic{Name: "stuck", Settings: map[string]string{"segment.bytes": fmt.Sprint(mebibyte)}})
	c.do(func(ctx context.Context) error {
		return kafkatest.WriteAged(ctx, c.Bootstrap(), "stuck", 10_000, hourly(30*24))
	})

	_, problems := nightly(tftest.WithProvider(t, plainKafka(c)))
	problems.Contains(t, `Retention has stopped deleting in "stuck"`)
}

func TestRealNightlyCheck_SaysWhatIsNotTopics(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 200, "")
	c.Relay.SetDisks(200*mebibyte, 168*mebibyte)
	c.write(innocent(1.1))

	_, problems := nightly(w)
	problems.Contains(t, "Files other than topics use 168.0 MiB.")
	w.ExpectError(weekOf(1), titleLimit, "168.0 MiB are not topics")
}

func TestRealNightlyCheck_ChecksABudgetLikeADisk(t *testing.T) {
	testenv.SkipShort(t)
	c, w := withDisksOf(t, 0, "")
	c.write(history{name: "orders", partitions: 1, retention: 30 * oneDay, perDay: 1, ages: hourly(7 * 24)})

	w.Header = withQuota(c, "msk_express", 30*mebibyte, "")
	values, problems := nightly(w)
	expectBetween(t, values, "hours_until_limit", 30, 40)
	problems.Contains(t, "The budget is at 7", `Growing fastest: "orders"`)

	w.Header = providerBlock(c.Bootstrap(), `platform = "msk_express"`)
	_, problems = nightly(w)
	problems.Contains(t, "Storage is not checked")
}

func TestRealNightlyCheck_NamesWhatThePrincipalCannotSee(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.create(kafkatest.RealTopic{Name: "foreign"})
	c.Produce(t, "foreign", 3, 1000)
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Grant{Operations: []string{"Describe"}})

	_, problems := nightly(tftest.WithProvider(t, c.as(kafkatest.UserWriter, "")))
	problems.Contains(t, "The provider cannot describe 1 topic", "--operation Describe")
}
