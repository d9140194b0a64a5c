// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// stock has Kafka's defaults, so its one partition swings between 7 and 14 days of traffic on each of three disks.
func stock(settings ...string) plan.State {
	return topic(1, 3, 7*day, unlimited, append([]string{"segment.bytes=1073741824"}, settings...)...)
}

// storing has three disks of 1,000 MiB, and a topic "t0", "t1" and so on for each number of stored days.
func storing(state plan.State, bytesPerDay int64, days ...int64) *fixture {
	f := newFixture(3, 1000*mib)
	for i, stored := range days {
		f.aged(fmt.Sprint("t", i), state, bytesPerDay, stored*day)
	}
	return f
}

// createdTogether stores 400 MiB on each disk. That is 525 MiB on average, and 700 MiB on day 14.
func createdTogether() *fixture { return storing(stock(), 50*mib/4, 8, 8, 8, 8) }

// staggered has seven topics that have filled their retention, and roll on different days.
func staggered(bytesPerDay int64) *fixture {
	f := storing(stock(), bytesPerDay, 7, 8, 9, 10, 11, 12, 13)
	for _, offsets := range f.Offsets {
		at := &offsets[0]
		at.Start, at.LocalStart, at.Recent, at.End = gib, gib, at.Recent+gib, at.End+gib
	}
	return f
}

// adding is a new topic that needs some MiB on each of three disks: a day of traffic, and a segment of 4 MiB.
func adding(mebibytes int64) storagelimit.Proposal {
	return change("new", timed(1), mibPerDay(mebibytes-4))
}

// declaring gives the first topics of [storing] a declared rate of some MiB a day.
func declaring(topics int, mebibytes int64) (all []storagelimit.Proposal) {
	for i := range topics {
		all = append(all, unchanged(fmt.Sprint("t", i), mebibytes*mib/86_400))
	}
	return all
}

// expectMiB allows for 5 MiB, because a disk is looked at every two hours, and rates are whole bytes per second.
func expectMiB(t *testing.T, what string, bytes, want int64) {
	t.Helper()
	if got := bytes / mib; got < want-5 || got > want+5 {
		t.Errorf("%s is %d MiB, want %d", what, got, want)
	}
}

func TestFullestHour_DecidesOnADisk(t *testing.T) {
	t.Parallel()
	purged := measurement.Offsets{Start: gib, LocalStart: gib, Recent: gib, End: gib + mib, RecentAgeMs: 60_000}
	streams := func() *fixture {
		state := topic(2, 3, unlimited, unlimited, "segment.bytes=1073741824")
		return createdTogether().aged("streams", state, mib/10, 10*day)
	}
	unread := storing(stock(), 0, 0).offsets("t0", measurement.Offsets{Failure: errors.New("no result")})

	for _, test := range []struct {
		name     string
		cluster  *fixture
		declared []storagelimit.Proposal
		// The other topics count some MiB on each disk, and the plan adds some. The limit is 850.
		others, added int64
		want          string
	}{
		{"created together", createdTogether(), nil, 14 * 50, 270, rejected},
		{"created together, with room", createdTogether(), nil, 14 * 50, 100, passes},
		{"the retention is not filled yet", storing(stock(), 25*mib, 2, 2), nil, 14 * 50, 270, rejected},
		{"created a week apart", storing(stock(), 25*mib, 2, 9), nil, 14 * 50, 270, rejected},
		{"created two days apart", storing(stock(), 25*mib, 8, 10), nil, (12 + 14) * 25, 190, passes},
		{
			"the segments roll by size", // after 4 days
			storing(stock("segment.bytes=104857600"), 25*mib, 8, 8), nil, 2 * (7*25 + 100), 310, rejected,
		},
		{
			"beside a topic that deletes nothing", // it grows for a year
			createdTogether().aged("log", stock("retention.ms=-1", "segment.ms=31536000000"), mib/5, 10*day),
			nil, 14*50 + (10+365)/5, 100, rejected,
		},

		// Four topics count their average of 10.5 days, and three what they store. The true peak is 77 days.
		{"rolling on different days", staggered(8 * mib), nil, (42 + 11 + 12 + 13) * 8, 120, passes},
		{"such topics declare twice their traffic", staggered(4 * mib), declaring(7, 8), 7 * 10.5 * 8, 120, passes},

		{"a declared rate before the first record", storing(stock(), 0, 0), declaring(1, 58), 14 * 58, 230, rejected},
		{
			"half of the rate is only declared, and nothing was deleted",
			storing(stock(), 4*mib, 7, 8, 9, 10, 11, 12, 13), declaring(7, 8), 7 * (10.5*4 + 14*4), 120, passes,
		},
		{"a declared rate without offsets", unread, declaring(1, 58), 10.5 * 58, 230, passes},
		{
			"a declared rate of a compacted topic",
			storing(stock("cleanup.policy=compact,delete"), 0, 0), declaring(1, 58), 10.5 * 58, 230, passes,
		},

		// A whole segment of a purged partition would exceed the disk. Each stores 1 MiB.
		{"beside a purged topic", streams().offsets("streams", purged), nil, 14*50 + 2, 5, passes},
		{
			"beside a partly purged topic", // its other partition grows for a year
			streams().edit(func(f *fixture) { f.Offsets["streams"][0] = purged }), nil, 14*50 + 2 + 365/10, 5, passes,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			ledger, problems := test.cluster.plan(strictly(measured), append(test.declared, adding(test.added))...)
			if got, detail := verdict(problems); got != test.want {
				t.Errorf("%q, want %q\n%s", got, test.want, detail)
			}
			expectMiB(t, "the peak", ledger.Overview(nil, storagelimit.NoDisks).Fills[0].Peak, test.others+test.added)
		})
	}
}

// Each replica gets 20 MiB a day. Those in the first log directory peak together, and the others three days apart.
func TestFullestHour_IsFoundForEachDisk(t *testing.T) {
	t.Parallel()
	f := newFixture(1, 1000*mib, 1000*mib)
	f.Topics["t"] = topic(4, 1, 7*day, unlimited, "segment.bytes=1073741824")
	for id, days := range []int64{8, 8, 7, 10} {
		f.addPartition("t", []int{id / 2}, days*20*mib, measurement.Offsets{
			Recent: (days - 7) * 1000, End: days * 1000, RecentAgeMs: 7 * day, OldestAgeMs: days * day,
		})
	}

	fills := overviewOf(f, measured).Fills
	expectMiB(t, "the first directory", fills[0].Peak, (14+14)*20)
	expectMiB(t, "the second directory", fills[1].Peak, (11+14)*20)

	broker := f.health(measured).Brokers[0]
	expectMiB(t, "expected_bytes", broker.ExpectedBytes, (14+14+11+14)*20)
	expectMiB(t, "worst_case_bytes", broker.PeakBytes, 4*14*20)
}

// With their peaks, the topics would exceed the budget in both cases. In the second, they would also exceed the disks
// that are assumed from it.
func TestFullestHour_IsNotCountedInABudget(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name     string
		cluster  *fixture
		settings storagelimit.Settings
		declared []storagelimit.Proposal
		others   int64
	}{
		{"created together", createdTogether(), measuredBudgetOf(3000), nil, 10.5 * 50},
		{
			"the disks cannot be read", staggered(8 * mib).edit(func(f *fixture) { f.deniesDisks = true }),
			capacity(3000*mib, 85), declaring(7, 8), 7 * 10.5 * 8,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.settings.DiskLimitPercent = 95
			ledger, problems := test.cluster.plan(strictly(test.settings), append(test.declared, adding(200))...)
			if len(problems) > 0 {
				t.Errorf("%+v", problems)
			}

			_, counted := ledger.Totals()
			expectMiB(t, "a third of the total", counted.Int64()/3, test.others+200)
		})
	}
}

// The next plan starts from the figure that a report shows for afterwards.
func TestFullestHour_CountsAfterwards(t *testing.T) {
	t.Parallel()
	created := overviewOf(storing(stock(), 0), measured, change("new", stock(), mibPerDay(50)/3))
	expectMiB(t, "a new topic", created.Fills[0].After, 14*50)

	longer := overviewOf(storing(stock(), 25*mib, 8, 8), measured, change("t0", stock("retention.ms=1209600000"), 0))
	expectMiB(t, "a longer retention", longer.Fills[0].After, (21+14)*25)

	compacts := change("t0", stock("cleanup.policy=compact,delete"), 0)
	compacted := overviewOf(storing(stock(), 50*mib, 8), measured, compacts)
	expectMiB(t, "compaction, which may free nothing", compacted.Fills[0].After, 14*50)
}

// Kafka may put the added partition on any disk, so each counts a share of it.
func TestFullestHour_CountsUnplacedReplicasAfterwards(t *testing.T) {
	t.Parallel()
	single := func(partitions int64) plan.State {
		return topic(partitions, 1, 7*day, unlimited, "segment.bytes=1073741824")
	}

	var sum int64
	for _, disk := range overviewOf(storing(single(1), 50*mib, 8), measured, change("t0", single(2), 0)).Fills {
		sum += disk.After
	}
	expectMiB(t, "the sum of the disks", sum, 14*50)
}

// namedBytes returns the MiB in the first group of a pattern, or 0 if the text does not match.
func namedBytes(t *testing.T, pattern, text string) int64 {
	t.Helper()
	match := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if match == nil {
		return 0
	}

	mebibytes, err := strconv.ParseFloat(match[1], 64)
	if err != nil {
		t.Fatal(err)
	}
	return int64(mebibytes) * mib
}

// Half a segment is 3.5 days of traffic, and is named from 2% of the disk on, which is 20 MiB.
func TestFullestHour_IsNamedInTheFigures(t *testing.T) {
	t.Parallel()
	raised := raisesRate(mibPerDay(10))
	for _, test := range []struct {
		name     string
		cluster  *fixture
		settings storagelimit.Settings
		other    []storagelimit.Proposal
		want     int64
	}{
		{"created together", createdTogether(), measured, nil, 3.5 * 50},
		{"part of it is already stored", storing(stock(), 50*mib, 12), measured, nil, 2 * 50},
		{"just over 2%", storing(stock(), 6*mib, 8), measured, nil, 3.5 * 6},
		{"just under 2%", storing(stock(), 5*mib, 8), measured, nil, 0},
		{"rolling on different days", staggered(8 * mib), measured, nil, 0},
		{"a budget", createdTogether(), measuredBudgetOf(3000), nil, 0},
		{"an earlier plan's declared rate", storing(stock(), 0, 0), measured, declaring(1, 50), 3.5 * 50},
		{
			"that topic also grows", storing(stock(), 0, 0), measured,
			[]storagelimit.Proposal{change("t0", stock("retention.ms=691200000"), mibPerDay(50)/3)},
			3.5 * 50,
		},
		{
			"a rate that this plan declares", createdTogether().with("t", stock(), 0, 0), measured,
			[]storagelimit.Proposal{raised},
			3.5 * 50,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, problems := test.cluster.plan(test.settings, append(test.other, adding(900))...)
			got, detail := verdict(problems)
			if got != rejected {
				t.Fatalf("%q\n%s", got, detail)
			}

			const row = `existing topics will add .*\((\S+) MiB of it because segments fill together\)`
			expectMiB(t, "the named amount", namedBytes(t, row, detail), test.want)
		})
	}
}

// The disks are at 52%, and reach 14 × 65 = 910 MiB instead of their average of 10.5 × 65.
func TestFullestHour_IsNamedByTheNightlyCheck(t *testing.T) {
	t.Parallel()
	text := strings.Join(storing(stock(), 65*mib, 8).health(measured).Problems, "\n")

	const sentence = `^Broker 0 is at 52%, .* 5 days\. Segments that fill together add (\S+) MiB to its expected size`
	expectMiB(t, text, namedBytes(t, sentence, text), 7*65/2)
}

// This is the guide's advice, on the simulated log of the sweep. A topic with Kafka's defaults gets 65 MiB a day.
func TestFullestHour_DailySegmentsFreeTheRoomWithinOneRetention(t *testing.T) {
	t.Parallel()
	defaults := sweepConfig{
		partitions: 3, replicas: 3, ms: 7 * day, bytes: unlimited, segmentMs: 7 * day, segmentBytes: gib,
	}
	daily := defaults
	daily.segmentMs = day

	for days := int64(7); days < 14; days++ {
		t.Run(fmt.Sprint("after ", days, " days"), func(t *testing.T) {
			played := steadyTopic{bytesPerDay: 65 * mib}.with(defaults)
			played.wait(days*day + hour)

			_, problems := played.measure(1000*mib).plan(strictly(measured), change("t", daily.state(), 0))
			if len(problems) > 0 {
				t.Errorf("the edit does not pass: %+v", problems)
			}

			played = played.with(daily)
			expectMiB(t, "the peak of the first week", int64(played.run(7*day))/3, 14*65)
			expectMiB(t, "the next count", overviewOf(played.measure(1000*mib), measured).Fills[0].Peak, 8*65)
			expectMiB(t, "the later peak", int64(played.run(28*day))/3, 8*65)
		})
	}
}
