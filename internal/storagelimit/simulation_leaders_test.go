// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"cmp"
	"errors"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// report returns what the provider makes of the brokers' results.
func (w *world) report() *fixture { return w.reportDuring(&outage{}) }

func (w *world) reportDuring(o *outage) *fixture {
	f := newFixture(int64(len(w.brokers)), make([]int64, w.disksPerBroker())...)
	f.Brokers, f.Capabilities.CheckIntervalMs = w.brokers, hour
	for i, size := range w.sizes {
		f.resize(i, size, w.nonKafka[i])
	}

	leaders := simulatedLeaders{now: w.now, topics: map[string]*simulatedTopic{}, outage: o}
	for _, t := range w.topics {
		state := t.state()
		for id := range t.logs {
			log := &t.logs[id]
			var brokers []int64
			for replica, disk := range log.disks {
				f.store(disk, measurement.Partition{Topic: t.name, ID: int32(id)}, log.bytesOn(replica))
				brokers = append(brokers, w.brokerOf(disk))
			}
			state.Assignments = append(state.Assignments, inSync(id, brokers))
		}
		f.Topics[t.name], leaders.topics[t.name] = state, t
	}

	f.Disks.Topics = measurement.StoredByTopic(f.Disks.Dirs, func(name string) []placement.Assignment {
		return f.Topics[name].Assignments
	})

	var topics []traffic.Topic
	for _, t := range w.topics {
		bounds := f.BoundsOf(f.Topics[t.name])
		topics = append(topics, traffic.Topic{
			Name: t.name, Partitions: int64(len(t.logs)), Stored: f.Disks.Topics[t.name],
			IsTiered: t.cleanup == byTiering, IsCompacted: t.cleanup == byCompaction,
			RetentionMs: bounds.RetentionMs, RetentionBytes: bounds.RetentionBytes,
		})
	}
	f.Offsets = traffic.ReadOffsets(leaders, topics)

	for _, t := range w.topics {
		for id := range t.logs {
			if t.isUnsampled {
				f.Offsets[t.name][id].Days = nil
			}
		}
	}
	return f
}

// simulatedLeaders search the records, as Kafka does.
type simulatedLeaders struct {
	now    int64
	topics map[string]*simulatedTopic
	outage *outage
}

// outage makes the first partitions of each topic fail some consecutive lookups. The zero value fails none.
type outage struct {
	partitions  int32
	first, last int // counted from 1
	sent        []traffic.Lookup
}

// fails is about the lookup that was sent last.
func (o *outage) fails(partition int32) bool {
	return partition < o.partitions && o.first <= len(o.sent) && len(o.sent) <= o.last
}

func (l simulatedLeaders) LookUp(
	lookup traffic.Lookup, partitions []measurement.Partition,
) map[measurement.Partition]traffic.Result {
	l.outage.sent = append(l.outage.sent, lookup)

	results := map[measurement.Partition]traffic.Result{}
	for _, id := range partitions {
		t := l.topics[id.Topic]
		if t.damage.fails(lookup, id.ID) || l.outage.fails(id.ID) {
			results[id] = traffic.Result{Err: errors.New("no result")}
		} else {
			results[id] = l.find(lookup, t, &t.logs[id.ID])
		}
	}
	return results
}

func (l simulatedLeaders) find(lookup traffic.Lookup, t *simulatedTopic, log *partitionLog) traffic.Result {
	at := func(offset int64) traffic.Result { return traffic.Result{IsFound: true, Offset: offset} }
	start := t.logStart(log)

	switch lookup.Position {
	case traffic.LogStart:
		return at(start)
	case traffic.LocalStart, traffic.RemoteEnd:
		return at(log.start)
	case traffic.LogEnd:
		return at(log.end)
	case traffic.Newest:
		local := log.batchesFrom(log.start)
		if len(local) == 0 {
			return traffic.Result{}
		}
		newest := slices.MaxFunc(local, func(a, b batch) int { return cmp.Compare(a.dated, b.dated) })
		return traffic.Result{IsFound: true, Offset: newest.end - 1, AgeMs: (l.now - newest.dated) * hour}
	case traffic.Oldest, traffic.Since:
	}

	// A search returns the first record, by offset, whose timestamp is not before the wanted one.
	offset := start
	for _, b := range log.batchesFrom(start) {
		if ageMs := (l.now - b.dated) * hour; lookup.Position == traffic.Oldest || ageMs <= lookup.AgeMs {
			intoTheHour := hour * max(0, offset-b.start) / (b.end - b.start) // if the log starts within the batch
			return traffic.Result{IsFound: true, Offset: offset, AgeMs: ageMs - intoTheHour}
		}
		offset = b.end
	}
	return traffic.Result{}
}

// logStart is the first readable offset. The remote tier keeps everything.
func (t *simulatedTopic) logStart(log *partitionLog) int64 {
	if t.cleanup == byTiering {
		return 0
	}
	return log.start
}

// batchesFrom returns the batches that have records from an offset on.
func (p *partitionLog) batchesFrom(offset int64) []batch {
	first, _ := slices.BinarySearchFunc(p.batches, offset+1, func(b batch, end int64) int {
		return cmp.Compare(b.end, end)
	})
	return p.batches[first:]
}
