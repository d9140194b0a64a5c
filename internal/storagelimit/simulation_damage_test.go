// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"math/rand/v2"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// damageKind is a way in which the evidence about a topic goes wrong.
type damageKind string

const (
	recordAhead      damageKind = "one record is dated ahead"
	recordBehind     damageKind = "one record is dated back"
	clockAhead       damageKind = "the producers' clock is ahead"
	clockBehind      damageKind = "the producers' clock is behind"
	lumpedFollower   damageKind = "a follower has one large segment"
	raisedRetention  damageKind = "the retention was just raised"
	loweredRetention damageKind = "the retention was just lowered"
	failedSearches   damageKind = "searches fail"
	missingLeaders   damageKind = "leaders are missing"
)

var damageKinds = []damageKind{
	recordAhead, recordBehind, clockAhead, clockBehind, lumpedFollower, raisedRetention, loweredRetention,
	failedSearches, missingLeaders,
}

// damage is what has happened to one topic. The zero value is none.
type damage struct {
	kind damageKind
	// at is the hour in which it happened, and skewHours the error of a timestamp.
	at, skewHours int64
	// every selects the partitions that are hit: each, or each third.
	every int
	seed  uint64
}

func newDamage(r *rand.Rand, kind damageKind, now int64) damage {
	d := damage{kind: kind, at: now - 1 - r.Int64N(12*24), every: pick(r, 1, 3), seed: r.Uint64()}
	switch kind {
	case recordAhead:
		d.skewHours = pick[int64](r, 8, 3*24, 5*24, 30*24, 365*24)
	case recordBehind:
		d.skewHours = -pick[int64](r, 24, 365*24)
	case clockAhead:
		d.skewHours = pick[int64](r, 2, 8, 48)
	case clockBehind:
		d.skewHours = -pick[int64](r, 2, 8, 48)
	case raisedRetention, loweredRetention:
		d.at = now - pick[int64](r, 0, 1, 6, 30)
	default:
	}
	return d
}

func (d damage) misdatesOneRecord(now int64, partition int) bool {
	return now == d.at && (d.kind == recordAhead || d.kind == recordBehind) && partition%d.every == 0
}

func (d damage) clockError(now int64) int64 {
	if d.skewHours != 0 && now >= d.at && (d.kind == clockAhead || d.kind == clockBehind) {
		return d.skewHours
	}
	return 0
}

// fails reports whether a lookup gets no result. A fifth of the searches fail, whatever their order.
func (d damage) fails(lookup traffic.Lookup, partition int32) bool {
	switch {
	case d.kind == missingLeaders:
		return int(partition)%d.every == 0
	case d.kind != failedSearches || lookup.Position < traffic.Oldest:
		return false
	}
	return rand.New(rand.NewPCG(d.seed, uint64(lookup.AgeMs+int64(partition)))).IntN(5) == 0
}

// settingsAt returns the settings that a damaged topic had in an hour, instead of s.
func (d damage) settingsAt(now int64, s settings) settings {
	switch {
	case now >= d.at:
	case d.kind == raisedRetention:
		s.retentionHours, s.segmentHours = min(s.retentionHours, 6), 1
	case d.kind == loweredRetention:
		s.retentionHours *= 4
	}
	return s
}

// damaged returns the cluster as it would be if one kind of damage had hit a third of its topics, and half of those
// in a plan.
func (w *world) damaged(r *rand.Rand, kind damageKind, planned []*simulatedTopic) *world {
	w = w.clone()
	for _, t := range w.topics {
		if isIn(planned, t.name) && r.IntN(2) == 0 || !isIn(planned, t.name) && r.IntN(3) == 0 {
			t.damage = newDamage(r, kind, w.now)
			t.replay(w.now)
		}
	}
	return w
}

// replay writes a topic's whole history again, with its damage.
func (t *simulatedTopic) replay(until int64) {
	placed, eras, current := t.logs, t.eras, t.settings

	t.logs = nil
	for now := eras[0].from; now < until; now++ {
		for len(eras) > 1 && eras[1].from <= now {
			eras = eras[1:]
		}
		t.settings = t.damage.settingsAt(now, eras[0].settings)
		for int64(len(t.logs)) < t.partitions {
			t.logs = append(t.logs, partitionLog{disks: placed[len(t.logs)].disks})
		}

		t.write(now, true)
		for id := range t.logs {
			log := &t.logs[id]
			t.clean(log, now)
			if t.damage.kind == lumpedFollower && now == t.damage.at && t.cleanup != byCompaction {
				log.lumpStart, log.lumpEnd = log.start, log.end
			}
		}
	}
	t.settings = current
}
