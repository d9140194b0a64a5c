// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package traffic_test

import (
	"slices"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

func TestRates_FromWholeDays(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		days           []int // the latest first
		keep           int64
		expected, high int64
	}{
		"steady":                       {[]int{70, 70, 70, 70, 70, 70, 70}, 6, 70, 70},
		"a weekend, a short retention": {[]int{28, 28, 70, 70, 70, 70, 70}, 6, 70, 70},
		"a weekend, a week":            {[]int{28, 28, 70, 70, 70, 70, 70}, 7, 58, 70},
		"a weekend without records":    {[]int{70, 0, 0, 70, 70, 70, 70}, 6, 70, 70},
		"a bulk load":                  {[]int{10, 700, 10, 10, 10, 10, 10}, 30, 10, 700},
		"a bulk load and nothing else": {[]int{0, 700, 0, 0, 0, 0, 1}, 30, 0, 700},
		"a launch":                     {[]int{90, 80, 5, 0, 0, 0, 1}, 30, 80, 90},
		"a rise, just enough":          {[]int{39, 38, 20, 20, 20, 20, 20}, 30, 38, 39},
		"a rise, too small":            {[]int{36, 36, 20, 20, 20, 20, 20}, 30, 20, 36},
		"a rise of one day":            {[]int{90, 20, 20, 20, 20, 20, 20}, 30, 20, 90},
		"two days":                     {[]int{60, 50}, 6, 50, 60},
		"one day":                      {[]int{60}, 6, 60, 60},
		// These weeks have 210 records, so 1.5 times their average is 45.
		"both days over 1.5 times": {[]int{45 + 2, 45 + 1, 24, 24, 23, 23, 23}, 30, 45 + 1, 45 + 2},
		"one at exactly 1.5 times": {[]int{45 + 3, 45, 24, 24, 23, 23, 23}, 30, 24, 45 + 3},
	} {
		t.Run(name, func(t *testing.T) {
			log := (&cluster{partitions: []ages{daily(test.days...)}, settings: keeping(24 * test.keep)}).log()
			want := traffic.Estimate{Rate: traffic.Rate{Expected: test.expected, High: test.high}, Source: traffic.Days}
			if got := log.Rates(log.Bounds.RetentionMs)[0]; got.Source != want.Source || got.Rate != want.Rate {
				t.Errorf("%+v", got)
			}
		})
	}
}

// The first partition gets 240 records a day, unless the case says otherwise.
func TestRates_DamageGivesACoarserEstimate(t *testing.T) {
	t.Parallel()
	five, nine := daily(240, 240, 240, 240, 240), daily(240, 240, 240, 240, 240, 240, 240, 240, 240)
	sixHours := five[len(five)-60:]
	weekend := daily(24, 24, 240, 240, 240, 240, 240)

	expect := func(name string, source traffic.Source, expected int64, c cluster) {
		t.Run(name, func(t *testing.T) {
			c.settings = c.settings.Over(keeping(6 * 24))
			got := c.rates()[0]
			if got.Source != source || got.Expected < expected*99/100 || got.Expected > expected*101/100 {
				t.Errorf("%+v, want %d from source %d", got, expected, source)
			}
		})
	}

	expect("no damage", traffic.Days, 240, cluster{partitions: one(five)})
	expect("a record is dated back", traffic.Days, 240, cluster{partitions: one(five.with(-yearAhead, 96))})
	expect("the first record is a month late", traffic.Days, 240,
		cluster{partitions: one(daily(240).with(30*24, 24)), deleted: 9, settings: keeping(24)})
	expect("the first record is three days late", traffic.Days, 240,
		cluster{partitions: one(daily(240).with(4*24, 24)), deleted: 9, settings: keeping(24)})
	expect("no timestamps", traffic.Unknown, 0, cluster{partitions: one(five), isUndated: true})
	expect("none in a tiered topic", traffic.Unknown, 0,
		cluster{partitions: one(five), isUndated: true, settings: tiered})
	expect("none are found after a purge", traffic.Purged, 0,
		cluster{partitions: one(five), isUndated: true, deleted: 9, settings: keeping(-1)})
	expect("none, and nothing was deleted", traffic.Unknown, 0,
		cluster{partitions: one(five), isUndated: true, settings: keeping(-1)})
	expect("none, and records expire", traffic.Unknown, 0, cluster{partitions: one(five), isUndated: true, deleted: 9})
	expect("none, and a size limit deletes", traffic.Unknown, 0,
		cluster{partitions: one(five), isUndated: true, deleted: 9, settings: keepingBytes(5 * 240)})
	expect("all records are remote", traffic.Unknown, 0,
		cluster{partitions: one(five), settings: tiered, remote: map[int32]int64{0: 5 * 240}})
	expect("all but one are remote", traffic.Days, 240,
		cluster{partitions: one(five), settings: tiered, remote: map[int32]int64{0: 5*240 - 1}})
	expect("a clock is an hour ahead", traffic.Days, 240, cluster{partitions: one(five.with(-1, 24))})
	expect("a clock is further ahead", traffic.Average, 240, cluster{partitions: one(five.with(-1.1, 24))})
	expect("a record is dated ahead", traffic.Average, 240, cluster{partitions: one(five.with(yearAhead, 96))})
	expect("before the week", traffic.Average, 240, cluster{partitions: one(nine.with(yearAhead, 200))})
	expect("in a tiered topic", traffic.Average, 240,
		cluster{partitions: one(nine.with(yearAhead, 200)), settings: tiered})
	expect("its time has come", traffic.Days, 240, cluster{partitions: one(five.with(2, 96))})
	expect("it is the first record", traffic.Unknown, 0, cluster{partitions: one(five.with(yearAhead, 120))})
	expect("of one partition", traffic.Siblings, 133, cluster{partitions: []ages{five.with(yearAhead, 120), nine}})

	aDay, theEnd := failing(traffic.Since, 3*day), failing(traffic.LogEnd, 0)
	expect("a day is missing", traffic.Average, 178, cluster{partitions: one(weekend), fails: aDay})
	expect("in one partition", traffic.Days, 240, cluster{partitions: []ages{weekend, weekend}, fails: aDay})
	expect("the week is missing", traffic.Average, 240,
		cluster{partitions: one(nine), fails: failing(traffic.Since, 7*day)})
	expect("the oldest is missing", traffic.Days, 240,
		cluster{partitions: one(nine), fails: failing(traffic.Oldest, 0)})
	expect("the start is missing", traffic.Days, 240,
		cluster{partitions: one(five), deleted: 9999, fails: failing(traffic.LogStart, 0)})
	expect("no leader", traffic.Unknown, 0, cluster{partitions: one(five), fails: theEnd})
	expect("for one partition", traffic.Siblings, 240, cluster{partitions: []ages{five, five}, fails: theEnd})
	expect("for the large one", traffic.Unknown, 0, cluster{partitions: []ages{five, sixHours}, fails: theEnd})
	expect("for the busy one", traffic.Unknown, 0, cluster{partitions: []ages{sixHours, nine[:99]}, fails: theEnd})
	expect("the searches time out", traffic.Average, (2*24+5*240)/7, cluster{partitions: one(weekend), fails: timedOut})

	twins, onlySecond := []ages{five, five}, map[int32]int64{1: 5 * 240}
	expect("a size is missing", traffic.Days, 240, cluster{partitions: twins, sizes: onlySecond})
	expect("a size and a leader are missing", traffic.Siblings, 240,
		cluster{partitions: twins, sizes: onlySecond, fails: theEnd})

	short := one(sixHours)
	expect("a short retention", traffic.Average, 240, cluster{partitions: short, deleted: 9, settings: keeping(6)})
	expect("it was just raised", traffic.Refilling, 240, cluster{partitions: short, deleted: 9})
	expect("and the last hour is missing", traffic.Refilling, 240,
		cluster{partitions: short, deleted: 9, fails: failing(traffic.Since, hour)})
	expect("a load has ended", traffic.Refilling, 0, cluster{partitions: one(sixHours[:40]), deleted: 9})
	expect("a new topic", traffic.Young, 0, cluster{partitions: short})
	expect("a purged topic", traffic.Purged, 0, cluster{partitions: short, deleted: 9, settings: keeping(-1)})
	expect("a compacted topic", traffic.Unknown, 0,
		cluster{partitions: one(five), settings: topicconfig.Settings{"cleanup.policy": "compact"}})
}

func TestRates_FromAboutADayOrLess(t *testing.T) {
	t.Parallel()
	slowed := slices.Concat(hourly(20, 6, 2), hourly(4, 2, 1), hourly(6, 1, 0))
	const stored = 4*20 + 4 + 6
	const average, quietest = stored * 24 / 6, 4 * 24
	for name, test := range map[string]struct {
		records  ages
		deleted  int64
		settings topicconfig.Settings
		source   traffic.Source
		expected int64
	}{
		"the first record is a day old": {latest(240), 0, nil, traffic.Days, 240},
		"the first record is younger":   {latest(240 - 1), 0, nil, traffic.Young, 0},
		"a new topic without limits":    {slowed, 0, keeping(-1), traffic.Young, 0},

		"the retention keeps six hours":     {slowed, 9, keeping(6), traffic.Average, average},
		"the retention was raised":          {slowed, 9, keeping(9), traffic.Refilling, quietest},
		"the size limit is reached":         {slowed, 9, keepingBytes(stored), traffic.Average, average},
		"the size limit was raised":         {slowed, 9, keepingBytes(stored + 1), traffic.Refilling, quietest},
		"the last hours exceed the average": {latest(30).with(6, 3), 9, nil, traffic.Refilling, (1 + 30) * 24 / 6},

		// Beyond two hours, the third hour has one record, and is the quietest.
		"purged, a retention, two hours":       {latest(20), 9, keeping(48), traffic.Refilling, 0},
		"purged, a retention, over two hours":  {latest(20 + 1), 9, keeping(48), traffic.Refilling, 1 * 24},
		"purged, a size limit, two hours":      {latest(20), 9, keepingBytes(999), traffic.Purged, 0},
		"purged, a size limit, over two hours": {latest(20 + 1), 9, keepingBytes(999), traffic.Refilling, 1 * 24},
		"purged, no limit, over two hours":     {latest(20 + 1), 9, keeping(-1), traffic.Purged, 0},

		"a load was running 24 hours ago": {hourly(100, 27, 23), 0, nil, traffic.Days, (24 - 23) * 100},
		"a load ended 24 hours ago":       {hourly(100, 27, 24), 0, nil, traffic.Days, 0},
		"a load began under 27 hours ago": {hourly(100, 26.5, 23), 0, nil, traffic.Young, 0},
	} {
		t.Run(name, func(t *testing.T) {
			c := &cluster{partitions: one(test.records), deleted: test.deleted, settings: test.settings}
			if got := c.rates()[0]; got.Source != test.source || got.Expected != test.expected {
				t.Errorf("%+v, want %d from source %d", got, test.expected, test.source)
			}
		})
	}
}

// Today is Monday morning. Only the second partition's days are counted.
func TestRates_OfATieredTopicFollowItsLargestPartition(t *testing.T) {
	t.Parallel()
	c := &cluster{
		partitions: []ages{daily(7, 7, 70, 70, 70, 70, 70), daily(14, 14, 140, 140, 140, 140, 140)}, settings: tiered,
	}

	log := c.log()
	if rates := log.Rates(log.Bounds.RetentionMs); rates[0].Expected != 70 || rates[1].Expected != 140 {
		t.Errorf("%+v", rates)
	}
	if c.searches["t0"] != 2+6 {
		t.Errorf("%d searches", c.searches["t0"])
	}
}

func TestRates_CurrentOneFollowsARise(t *testing.T) {
	t.Parallel()
	week, sixHours := daily(24, 24, 24, 24, 24, 24, 24), daily(240)[180:]
	backfill := func(count, age int) ages {
		return slices.Insert(slices.Clone(week), 7*24-age, burst(count, float64(age))...)
	}
	for name, test := range map[string]struct {
		records ages
		want    int64
	}{
		"steady":                {daily(70, 70, 70, 70, 70, 70, 70), 70},
		"after a weekend":       {daily(70, 7, 7, 70, 70, 70, 70), 52},
		"before one":            {daily(70, 70, 70, 70, 42, 7, 42), 53},
		"a rise of a day":       {daily(72, 47, 47, 47, 47, 47, 47), 72},
		"too small":             {daily(72, 48, 48, 48, 48, 48, 48), 48},
		"a rise of four days":   {daily(70, 70, 70, 70, 21, 21, 21), 70},
		"it ended a day ago":    {daily(20, 90, 20, 20, 20, 20, 20), 20},
		"a new topic":           {sixHours, 240},
		"a load that has ended": {sixHours[:40], 0},
		"a load of two hours":   {sixHours[40:], 0},
		"tenfold for two hours": {slices.Concat(week[:166], sixHours[40:]), 22 + 20},
		"tenfold for three":     {slices.Concat(week[:165], sixHours[30:]), 240},
		"in a log of one day":   {slices.Concat(week[144:162], sixHours), 240},

		"a load of three hours":     {latest(3 * 10), 240},
		"a load with a pause":       {slices.Concat(hourly(10, 6, 2), hourly(10, 1, 0)), 0},
		"a backfill of five days":   {backfill(5*24, 24), 24 + 5*24},
		"a larger backfill":         {backfill(5*24+6, 24), 24},
		"a backfill over a day ago": {backfill(5*24, 25), 24},

		// The median of these logs has risen already, so only their first half day can show a step. It has 11 records
		// after the first, which are 22 a day.
		"over four times the start": {slices.Concat(hourly(1, 60, 48), daily(4*22+4, 66)), 4*22 + 4},
		"four times the start":      {slices.Concat(hourly(1, 60, 48), daily(4*22, 66)), 66},
		"no start to compare with":  {daily(4*22, 66), 66},
	} {
		t.Run(name, func(t *testing.T) {
			log := (&cluster{partitions: []ages{test.records}}).log()
			if got := log.Rates(log.Bounds.RetentionMs)[0].Current; got != test.want {
				t.Errorf("%d, want %d", got, test.want)
			}
		})
	}
}
