// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"cmp"
	"maps"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
)

// world is a cluster. Each broker has the same number of disks, and they are listed in the order of the brokers.
type world struct {
	now             int64 // the hour that begins next
	brokers         []placement.Broker
	sizes, nonKafka []int64
	topics          []*simulatedTopic
	// isForecast is set if nobody is going to search the logs.
	isForecast bool
}

func (w *world) disksPerBroker() int { return len(w.sizes) / len(w.brokers) }

func (w *world) brokerOf(disk int) int64 { return int64(disk / w.disksPerBroker()) }

func (w *world) clone() *world {
	copied := *w
	copied.topics = nil
	for _, t := range w.topics {
		t := new(*t)
		t.logs = slices.Clone(t.logs)
		for id := range t.logs {
			t.logs[id].segments, t.logs[id].batches = slices.Clone(t.logs[id].segments), slices.Clip(t.logs[id].batches)
		}
		copied.topics = append(copied.topics, t)
	}
	return &copied
}

// forecast returns a copy in which the traffic continues: no event lies in its future.
func (w *world) forecast() *world {
	w = w.clone()
	w.isForecast = true
	for _, t := range w.topics {
		if t.eventHour >= w.now {
			t.eventHour = math.MaxInt64
		}
	}
	return w
}

// peaks are the highest usage of each disk: with all topics, and without the excused ones.
type peaks struct{ all, unexcused []int64 }

// play advances the time. The disks are fullest just before the hourly retention check.
func (w *world) play(hours int64, excused blindSpots) peaks {
	highest := peaks{make([]int64, len(w.sizes)), make([]int64, len(w.sizes))}
	all, unexcused := make([]int64, len(w.sizes)), make([]int64, len(w.sizes))
	for end := w.now + hours; w.now < end; w.now++ {
		copy(all, w.nonKafka)
		copy(unexcused, w.nonKafka)

		for _, t := range w.topics {
			t.write(w.now, !w.isForecast)
			counts := excused[t.name] == ""
			for id := range t.logs {
				log := &t.logs[id]
				for replica, disk := range log.disks {
					bytes := log.bytesOn(replica)
					all[disk] += bytes
					if counts {
						unexcused[disk] += bytes
					}
				}
				t.clean(log, w.now)
			}
		}

		for i := range all {
			highest.all[i], highest.unexcused[i] = max(highest.all[i], all[i]), max(highest.unexcused[i], unexcused[i])
		}
	}
	return highest
}

// replicas counts the replicas on each disk and on each broker.
func (w *world) replicas() (onDisks, onBrokers []int64) {
	onDisks, onBrokers = make([]int64, len(w.sizes)), make([]int64, len(w.brokers))
	for _, t := range w.topics {
		for id := range t.logs {
			for _, disk := range t.logs[id].disks {
				onDisks[disk]++
				onBrokers[w.brokerOf(disk)]++
			}
		}
	}
	return onDisks, onBrokers
}

// moveTo gives a partition replicas on these brokers. A new one goes to the broker's disk with the fewest.
func (w *world) moveTo(log *partitionLog, brokers []int64) {
	counts, _ := w.replicas()

	var disks []int
	for _, broker := range brokers {
		if i := slices.IndexFunc(log.disks, func(disk int) bool { return w.brokerOf(disk) == broker }); i >= 0 {
			disks = append(disks, log.disks[i])
			continue
		}

		first := int(broker) * w.disksPerBroker()
		own := counts[first : first+w.disksPerBroker()]
		disks = append(disks, first+slices.Index(own, slices.Min(own)))
	}
	log.disks = disks
}

// addPartitions places new partitions much as Kafka does. Each starts one rack further than the last, a rack moves on
// by one broker whenever it is used, and all are shuffled after as many partitions as there are brokers.
func (w *world) addPartitions(t *simulatedTopic, replicas int64, random *rand.Rand) {
	var racks [][]int64
	for turn := 0; int64(len(t.logs)) < t.partitions; turn++ {
		if turn%len(w.brokers) == 0 {
			racks = w.shuffledRacks(random)
		}

		var brokers []int64
		for i := 0; int64(len(brokers)) < replicas; i++ {
			rack, taken := racks[(turn+i)%len(racks)], i/len(racks)
			if taken == 0 {
				copy(rack, append(slices.Clone(rack[1:]), rack[0]))
			}
			if taken < len(rack) {
				brokers = append(brokers, rack[taken])
			}
		}

		t.logs = append(t.logs, partitionLog{})
		w.moveTo(&t.logs[len(t.logs)-1], brokers)
	}
}

func (w *world) shuffledRacks(random *rand.Rand) [][]int64 {
	byName := map[string][]int64{}
	for _, i := range random.Perm(len(w.brokers)) {
		byName[w.brokers[i].Rack] = append(byName[w.brokers[i].Rack], w.brokers[i].ID)
	}

	racks := slices.SortedFunc(maps.Values(byName), func(a, b []int64) int { return cmp.Compare(a[0], b[0]) })
	random.Shuffle(len(racks), func(i, j int) { racks[i], racks[j] = racks[j], racks[i] })
	return racks
}
