// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"math"
	"math/big"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// volume is an amount of data: the bytes of one copy across both tiers (nil if unknown) and the number of records (-1
// if unknown).
type volume struct {
	bytes   *big.Rat
	records int64
}

func (v volume) isEmpty() bool { return v.records == 0 || v.bytes != nil && v.bytes.Sign() <= 0 }

func (v volume) describeStored() string {
	switch {
	case v.bytes != nil:
		return "stores " + v.readable()
	case v.records > 0:
		return "stores " + units.Count(v.records, "record")
	}
	return "may store data"
}

func (v volume) describeDeleted() string {
	switch {
	case v.bytes != nil:
		return "deletes up to " + v.readable() + " of it"
	case v.records > 0:
		return "deletes up to " + units.Count(v.records, "record")
	}
	return "may delete records"
}

func (v volume) readable() string { return units.Readable(big.NewInt(v.wholeBytes())) }

// wholeBytes rounds up. It is 0 if the bytes are unknown.
func (v volume) wholeBytes() int64 {
	if v.bytes == nil {
		return 0
	}

	up := new(big.Int).Sub(v.bytes.Denom(), big.NewInt(1))
	if up.Quo(up.Add(up, v.bytes.Num()), v.bytes.Denom()); !up.IsInt64() {
		return math.MaxInt64
	}
	return up.Int64()
}

// plus adds two volumes. A field that is unknown in either is unknown in the sum.
func (v volume) plus(other volume) volume {
	sum := volume{records: v.records + other.records}
	if v.records < 0 || other.records < 0 {
		sum.records = -1
	}
	if v.bytes != nil && other.bytes != nil {
		sum.bytes = new(big.Rat).Add(v.bytes, other.bytes)
	}
	return sum
}

// measure returns how much the topic stores and how much it loses. offsets is indexed by partition, and is empty if
// unknown.
func (l Loss) measure(stored measurement.Stored, offsets []measurement.Offsets) (total, lost volume) {
	// A tiered storage resource needs no consent for an empty topic, so only the offsets count as evidence that it is
	// empty. A size can be outdated, or come from a follower that has not caught up.
	if l.tiersAgain && stored.ReplicaBytes == 0 {
		stored = measurement.Stored{}
	}

	total, lost = volume{bytes: new(big.Rat)}, volume{bytes: new(big.Rat)}
	var bytes, records int64 // on the brokers
	for id, at := range offsets {
		bytes, records = bytes+stored.Partitions[int32(id)], records+at.End-at.LocalStart
	}

	var record *big.Rat
	if records > 0 {
		record = big.NewRat(bytes, records)
	}

	for id := range int32(max(l.live.Partitions, 1)) {
		var size *big.Rat
		if bytes, known := stored.Partitions[id]; known {
			size = big.NewRat(bytes, 1)
		}
		var at *measurement.Offsets
		if int(id) < len(offsets) {
			at = &offsets[id]
		}
		partitionTotal, partitionLost := l.measurePartition(size, record, at)
		total, lost = total.plus(partitionTotal), lost.plus(partitionLost)
	}

	return total, lost
}

// measurePartition measures one partition, assuming records of equal size. size is its size on a broker. record is the
// topic's average record size, which is used if all data is in the remote tier. Unknown arguments are nil.
func (l Loss) measurePartition(size, record *big.Rat, at *measurement.Offsets) (total, lost volume) {
	byTime := l.byTime() && !l.gaps
	limit, bySize := l.bytes.Bounded()
	total, lost = volume{size, -1}, volume{nil, -1}
	switch {
	case at != nil:
		all, local, deleted := at.End-at.Start, at.End-at.LocalStart, int64(0)
		if byTime {
			deleted = max(deleted, at.Recent-at.Start)
		}
		if l.disablesTiering {
			deleted = max(deleted, at.LocalStart-at.Start)
		}
		if size != nil && local == 0 {
			size, local = record, 1
		}
		total = volume{scale(size, big.NewRat(all, max(local, 1))), all}
		lost.bytes = scale(total.bytes, big.NewRat(deleted, max(all, 1)))
		if !bySize || deleted == all {
			lost.records = deleted
		}
	case l.live.Settings.IsTiered():
		total.bytes = nil // there may be more in the remote tier
	case !byTime && size != nil:
		lost.bytes = new(big.Rat)
	}

	if bySize && lost.bytes != nil {
		if over := new(big.Rat).Sub(total.bytes, big.NewRat(limit, 1)); over.Cmp(lost.bytes) > 0 {
			lost.bytes = over
		}
	}
	return total, lost
}

// scale multiplies a size that may be unknown.
func scale(size, factor *big.Rat) *big.Rat {
	if size == nil {
		return nil
	}
	return new(big.Rat).Mul(size, factor)
}
