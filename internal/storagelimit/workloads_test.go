// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
)

// This file is the table of workloads by which the rules for rates are judged. A change to those rules needs a row
// here. workloads_judge_test.go plays each row, and testdata/workloads.txt lists the hours in which the provider errs.
//
// Amounts are percentages of a disk whose other half is full. Times are hours, and hour 0 is Monday at midnight.

// namedWorkload is the traffic of one topic with three partitions, and what else happens to the topic.
type namedWorkload struct {
	name           string
	retentionHours int64 // on the brokers
	traffic        pattern
	twist          twist
}

const forever = 10 * yearHours

// ordinaryWeeks are the bursts that most clusters have.
var ordinaryWeeks = []namedWorkload{
	{"weekly load of 4% in 2 hours", 72, weekly(4, 2), nil},
	{"weekly load of 4% in 6 hours", 72, weekly(4, 6), nil},
	{"weekly load of 20% in 2 hours", 168, weekly(20, 2), nil},
	{"weekly load of 10% in 2 hours", 168, weekly(10, 2), nil},
	{"weekly load of 10% in 6 hours", 168, weekly(10, 6), nil},
	{"nightly load of 8% in 2 hours", 12, nightly(8, 2), nil},
	{"nightly load of 3% in 2 hours", 168, nightly(3, 2), nil},
	{"8% a day in office hours", 48, officeHours(8), nil},
	{"8% a day in office hours, kept over the weekend", 72, officeHours(8), nil},
	{"4% a day in office hours", 168, officeHours(4), nil},
	{"snapshot of 8%, then 0.3% a day", 168, loadAt(0, 8, 1).plus(daily(0.3).from(1)), nil},
	{"snapshot of 5% on Friday, then office hours", 720, loadAt(-62, 5, 1).plus(officeHours(0.1).from(-61)), nil},
	{"backfill of 15% in 2 hours, beside 1% a day", 168, loadAt(0, 15, 2).plus(daily(1)), nil},
	{"load test of 2%", 168, loadAt(0, 2, 1), nil},
}

// otherHarmlessWeeks never fill the disk either.
var otherHarmlessWeeks = []namedWorkload{
	{"weekly load of 4% in 1 hour", 72, weekly(4, 1), nil},
	{"nightly load of 6% in 2 hours", 12, nightly(6, 2), nil},
	{"snapshot of 8% in 2 hours, then 0.3% a day", 168, loadAt(0, 8, 2).plus(daily(0.3).from(2)), nil},
	{"backfill of 8% in 2 hours, beside 2% a day", 168, loadAt(0, 8, 2).plus(daily(2)), nil},
	{"4% a day", 168, daily(4), nil},
	{"8% a day on weekdays", 72, weekdays(8), nil},
	{"5% a day on weekdays", 168, weekdays(5), nil},
	{"28% a day, most of it at noon", 24, peakingAtNoon(28), nil},
	{"quiet topic, whose segments roll weekly", 24, daily(0.01), nil},
	{"DeleteRecords, then one record", 168, daily(0.15).until(0).plus(loadAt(0, oneRecord, 1)), emptiedAt(0)},
	{
		"DeleteRecords in small segments, then one record", 168, daily(0.15).until(0).plus(loadAt(0, oneRecord, 1)),
		both(emptiedAt(0), segmentsOf(64*mib)),
	},
	{"DeleteRecords, and 0.15% a day continues", 168, daily(0.15), emptiedAt(0)},
	{"3.8% a day, from 3 to 6 partitions", 168, daily(3.8), partitionsAt(0, 6)},
	{"3.8% a day, from 3 to 12 partitions", 168, daily(3.8), partitionsAt(0, 12)},
	{
		"1.4% a day, to 12 partitions, then kept longer", 504, daily(1.4),
		both(partitionsAt(0, 12), retentionBefore(48, 168)),
	},
	{"3.8% a day, to 6 and then to 12 partitions", 168, daily(3.8), both(partitionsAt(0, 6), partitionsAt(48, 12))},
	{"3.8% a day, to 6 partitions, days not counted", 168, daily(3.8), both(partitionsAt(0, 6), unsampled)},
	{"3.8% a day, to 6 partitions, of which 3 are used", 168, daily(3.8), both(partitionsAt(0, 6), onlyUsing(3))},
	{"3.8% a day, most of it at noon, to 6 partitions", 168, peakingAtNoon(3.8), partitionsAt(0, 6)},
	{"4.5% a day on weekdays, to 6 partitions", 168, weekdays(4.5), partitionsAt(0, 6)},
	{"tiered, 9% a day, to 6 partitions", 72, daily(9), both(tiered, partitionsAt(0, 6))},
	{"compressed, with quiet weekends", 24, quietWeekends(3), compressed},
	{"tiered, compressed, with quiet weekends", 24, quietWeekends(12), both(compressed, tiered)},
	{"25% a day, and the first record is 15 days late", 24, daily(25), lateFirstRecord(15 * 24)},
	{"9% a day, and the first record is 30 days late", 72, daily(9), lateFirstRecord(30 * 24)},
	{"9% a day, and the first record is 3 days late", 48, daily(9), lateFirstRecord(3 * 24)},
	{"4% a day, after a retention of 7 days", 24, daily(4), retentionBefore(0, 168)},
	{"4% a day in transactions", 168, daily(4), commitMarkers},
	{"repartition topic of Kafka Streams", forever, daily(5), both(cleanedUp(byPurging), segmentsOf(50*mib))},
	{"changelog topic of Kafka Streams", forever, daily(20), cleanedUp(byCompaction)},
	{"__consumer_offsets", forever, daily(1), both(cleanedUp(byCompaction), segmentsOf(100*mib))},
	{"tiered, 25% a day", 24, daily(25), tiered},
	{"tiered, 20% a day in office hours", 24, officeHours(20), tiered},
	{"tiered, weekly load of 10% in 2 hours", 72, weekly(10, 2), tiered},
	{"tiered, load test of 2%", 72, loadAt(0, 2, 1), tiered},
}

// incidents take the disk above its limit, unless the retention is too short for that.
var incidents = []namedWorkload{
	{"new topic gets 2% an hour", 168, daily(48).from(0), nil},
	{"10% a day, after a retention of 6 hours", 168, daily(10), retentionBefore(0, 6)},
	{"2.5% a day rises tenfold", 168, rising(2.5, 10), nil},
	{"6% a day rises tenfold", 24, rising(6, 10), nil},
	{"4% a day rises tenfold", 24, rising(4, 10), nil},
	{"2% a day rises tenfold", 48, rising(2, 10), nil},
	{"2.5% a day triples", 168, rising(2.5, 3), nil},
	{"3% a day, most of it at noon, triples", 168, peakingAtNoon(3).plus(peakingAtNoon(6).from(0)), nil},
	{"1% a day in office hours rises tenfold", 168, officeHours(1).plus(officeHours(9).from(0)), nil},
	{"tiered, 3% a day rises twentyfold", 24, rising(3, 20), tiered},
	{"tiered, 9% a day, and uploads stop", 24, daily(9), both(tiered, stalledAt(0))},
	{"tiered, 18% a day, and uploads stop", 6, daily(18), both(tiered, stalledAt(0))},
	{"3% a day, and retention stops", 168, daily(3), stalledAt(0)},
	{"tiered, 2.5% a day, a record dated a year ahead", 24, daily(2.5), both(tiered, futureRecordAt(-5*24))},
	{"1.5% a day, beside a topic with two loads a week", forever, daily(1.5).from(-120), beside(every(84, 9, 6))},
}

// incidentsWithAddedPartitions must not hide behind the expectation that old partitions shrink.
var incidentsWithAddedPartitions = []namedWorkload{
	{"12% a day, and only the new ones are on this disk", 168, daily(12), both(partitionsAt(0, 6), elsewhere(0, 3))},
	{
		"8% a day for 3 days, and the new ones are elsewhere", 168, daily(8).from(-72),
		both(partitionsAt(0, 6), elsewhere(3, 6)),
	},
	{"6% a day for 2 days, and producers ignore them", 168, daily(6).from(-48), both(partitionsAt(0, 6), onlyUsing(3))},
	{"3.8% a day doubles", 168, rising(3.8, 2), partitionsAt(0, 6)},
	{"3.8% a day doubles, days not counted", 168, rising(3.8, 2), both(partitionsAt(0, 6), unsampled)},
	{"tiered, 9% a day doubles", 72, rising(9, 2), both(tiered, partitionsAt(0, 6))},
	{"6% a day, kept for 3 days until hour 48", 168, daily(6), both(partitionsAt(0, 6), retentionBefore(48, 72))},
	{
		"added on Saturday, kept for 7 days until Monday", 336, quietWeekends(4),
		both(partitionsAt(-48, 6), retentionBefore(0, 168)),
	},
}

// pattern returns what producers write in an hour.
type pattern func(hour int64) float64

// oneRecord is a little more than one record for each partition.
const oneRecord = 4 * 100.0 * recordBytes / float64(workloadDiskBytes)

func daily(amount float64) pattern { return func(int64) float64 { return amount / 24 } }

func (p pattern) plus(other pattern) pattern {
	return func(hour int64) float64 { return p(hour) + other(hour) }
}

func (p pattern) only(when func(hour int64) bool) pattern {
	return func(hour int64) float64 {
		if !when(hour) {
			return 0
		}
		return p(hour)
	}
}

func (p pattern) from(first int64) pattern {
	return p.only(func(hour int64) bool { return hour >= first })
}

func (p pattern) until(end int64) pattern {
	return p.only(func(hour int64) bool { return hour < end })
}

// during keeps the same hours of each period.
func (p pattern) during(first, end, period int64) pattern {
	return p.only(func(hour int64) bool {
		phase := (hour%period + period) % period
		return phase >= first && phase < end
	})
}

func loadAt(first int64, amount float64, hours int64) pattern {
	return daily(24 * amount / float64(hours)).from(first).until(first + hours)
}

func every(period int64, amount float64, hours int64) pattern {
	return daily(24*amount/float64(hours)).during(0, hours, period)
}

func weekly(amount float64, hours int64) pattern { return every(weekHours, amount, hours) }

func nightly(amount float64, hours int64) pattern { return every(24, amount, hours) }

func weekdays(perDay float64) pattern { return daily(perDay).during(0, 5*24, weekHours) }

func quietWeekends(perDay float64) pattern { return daily(perDay / 4).plus(weekdays(perDay * 3 / 4)) }

func officeHours(perDay float64) pattern { return weekdays(3*perDay).during(9, 17, 24) }

func peakingAtNoon(perDay float64) pattern {
	return daily(perDay / 2).plus(daily(perDay*2/3).during(6, 18, 24)).plus(daily(perDay).during(10, 14, 24))
}

func rising(perDay, factor float64) pattern {
	return daily(perDay).plus(daily(perDay * (factor - 1)).from(0))
}

// twist changes the topic or its cluster. It is called before each hour.
type twist func(w *world, t *simulatedTopic, hour int64)

func both(first, second twist) twist {
	return func(w *world, t *simulatedTopic, hour int64) {
		first(w, t, hour)
		second(w, t, hour)
	}
}

var tiered = cleanedUp(byTiering)

func cleanedUp(how cleanup) twist {
	return func(_ *world, t *simulatedTopic, _ int64) { t.cleanup = how }
}

func segmentsOf(bytes int64) twist {
	return func(_ *world, t *simulatedTopic, _ int64) { t.segmentBytes = bytes }
}

func stalledAt(first int64) twist {
	return func(_ *world, t *simulatedTopic, hour int64) { t.isStalled = hour >= first }
}

func retentionBefore(change, hours int64) twist {
	return func(_ *world, t *simulatedTopic, hour int64) {
		if t.retentionHours = t.eras[0].retentionHours; hour < change {
			t.retentionHours = hours
		}
	}
}

func emptiedAt(when int64) twist {
	return func(_ *world, t *simulatedTopic, hour int64) {
		for id := range t.logs {
			if hour == when {
				t.logs[id].purge(0)
			}
		}
	}
}

func partitionsAt(when, partitions int64) twist {
	return func(_ *world, t *simulatedTopic, hour int64) {
		for ; hour == when && t.partitions < partitions; t.partitions++ {
			t.logs = append(t.logs, partitionLog{disks: []int{0}})
		}
	}
}

func onlyUsing(partitions int) twist {
	return func(_ *world, t *simulatedTopic, _ int64) { t.usedPartitions = partitions }
}

// elsewhere puts a range of partitions on a second broker, which has plenty of room.
func elsewhere(first, end int) twist {
	return func(w *world, t *simulatedTopic, _ int64) {
		if len(w.brokers) == 1 {
			w.brokers = append(w.brokers, placement.Broker{ID: 1})
			w.sizes, w.nonKafka = append(w.sizes, 100*w.sizes[0]), append(w.nonKafka, 0)
		}
		for id := first; id < min(end, len(t.logs)); id++ {
			t.logs[id].disks = []int{1}
		}
	}
}

func unsampled(_ *world, t *simulatedTopic, _ int64) { t.isUnsampled = true }

// compressed has the sizes of a JSON event with lz4: in batches of 20 on weekdays, and alone at the weekend.
func compressed(w *world, t *simulatedTopic, _ int64) {
	t.compressedBytes = 73
	if w.now%weekHours >= 5*24 {
		t.compressedBytes = 324
	}
}

func futureRecordAt(when int64) twist {
	return func(_ *world, t *simulatedTopic, _ int64) {
		t.damage = damage{kind: recordAhead, at: workloadMonday + when, skewHours: yearHours, every: 1}
	}
}

// lateFirstRecord backdates whichever record is the first of one partition. The record came in a batch of current ones,
// so its segment neither rolls nor expires sooner.
func lateFirstRecord(hours int64) twist {
	return func(_ *world, t *simulatedTopic, _ int64) {
		log := &t.logs[0]
		if left := log.batchesFrom(log.start); len(left) > 0 && left[0].end > log.start+1 {
			late := batch{written: left[0].written, dated: left[0].dated - hours, start: log.start, end: log.start + 1}
			log.batches = slices.Insert(left, 0, late)
		}
	}
}

// commitMarkers take a tenth of the offsets, and next to no space.
func commitMarkers(w *world, t *simulatedTopic, _ int64) {
	for id := range t.logs {
		t.logs[id].end += int64(t.recordsIn(w.now)) / t.partitions / 9
	}
}

// beside adds a second topic, which keeps a week.
func beside(traffic pattern) twist {
	return func(w *world, _ *simulatedTopic, _ int64) {
		if len(w.topics) == 1 {
			w.topics = append(w.topics, newWorkloadTopic("neighbor", weekHours, traffic))
		}
	}
}
