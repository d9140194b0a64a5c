// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// simulation is one cluster that receives a sequence of random plans.
type simulation struct {
	t        *testing.T
	seed     uint64
	random   *rand.Rand
	settings storagelimit.Settings
	counts   map[string]int
}

type simulatedPlan map[string]simulatedTopic

// An accepted plan must not overfill a disk, and a rejected one must not pass when it is split, apart from the
// exceptions in the storage limit guide. Run with -v for the counts, and set KAFKASTORAGE_CASES for more sequences.
func TestSimulation_SequencesOfPlans(t *testing.T) {
	t.Parallel()
	sequences, err := strconv.ParseUint(cmp.Or(os.Getenv("KAFKASTORAGE_CASES"), "100"), 10, 64)
	if err != nil {
		t.Fatal(err)
	}

	counts := map[string]int{}
	for seed := range sequences {
		s := &simulation{t: t, seed: seed, random: rand.New(rand.NewPCG(35, seed)), counts: counts}
		c := s.randomCluster()
		for range 5 {
			c = s.step(c)
			c.now += s.pick(0, hour, 2*day, 8*day)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%6d %s", counts[name], name)
	}
	if min(counts["accepted"], counts["rejected"]) < int(sequences) {
		t.Error("the plans are too one-sided to show anything")
	}
}

func (s *simulation) pick(values ...int64) int64 { return values[s.random.IntN(len(values))] }

func (s *simulation) randomTopic() simulatedTopic {
	return simulatedTopic{
		partitions: s.pick(1, 2, 3, 6, 12), replicas: s.pick(1, 2, 3, 3),
		ms:    s.pick(2*day, 3*day, 7*day, 7*day, 14*day, 30*day, 30*day, unlimited),
		bytes: s.pick(unlimited, unlimited, 20*gib, 100*gib, 400*gib),
		rate:  10_000 * (1 + s.random.Int64N(100)), declared: s.random.IntN(4) > 0,
	}
}

func (s *simulation) randomCluster() simulatedCluster {
	c := simulatedCluster{
		brokers: int(s.pick(3, 3, 4, 6)), dirsPerBroker: int(s.pick(1, 1, 2)), topics: map[string]simulatedTopic{},
	}
	for i := range 8 {
		t := s.randomTopic()
		t.declared, t.skewed, t.compacted = i%2 == 0, i%3 == 0, i == 7
		if t.ms == unlimited {
			t.rate /= 10
		}
		c = c.apply(s.random, fmt.Sprint(i), t)
		c.now += 5*day + s.random.Int64N(day)
	}
	c.dirBytes = slices.Max(c.inOneYear()) * (110 + s.random.Int64N(100)) / 100

	s.settings = measured
	if s.seed%2 == 0 {
		s.settings = capacity(c.dirBytes*int64(c.brokers*c.dirsPerBroker), 85)
	}
	return c
}

func (s *simulation) randomPlan(c simulatedCluster) simulatedPlan {
	changes := simulatedPlan{}
	for range 1 + s.random.IntN(3) {
		name, other := fmt.Sprint(s.random.IntN(14)), s.randomTopic()
		if s.settings.HasCapacity() && other.bytes == unlimited {
			other.bytes = 50 * gib
		}

		t, exists := c.topics[name]
		switch kind := s.random.IntN(6); {
		case !exists:
			t = other
		case kind == 0:
			t.bytes = other.bytes
		case kind > 2 || s.settings.HasCapacity() && t.bytes == unlimited:
			t.ms = other.ms
		case kind == 1 || t.compacted:
			t.replicas = other.replicas
		case other.partitions > t.partitions:
			t.partitions, t.skewed = other.partitions, false
		}
		changes[name] = t
	}
	return changes
}

// check plans the changes, and all unchanged topics, in random order.
func (s *simulation) check(c simulatedCluster, planned simulatedPlan) (isRejected bool, messages string) {
	all := maps.Clone(c.topics)
	maps.Copy(all, planned)

	var changes []storagelimit.Change
	for _, name := range slices.Sorted(maps.Keys(all)) {
		var declared int64
		if all[name].declared {
			declared = all[name].rate
		}

		if t, isPlanned := planned[name]; isPlanned {
			changes = append(changes, change(name, t.state(), declared))
		} else if declared > 0 {
			changes = append(changes, unchanged(name, declared))
		}
	}
	s.random.Shuffle(len(changes), func(i, j int) { changes[i], changes[j] = changes[j], changes[i] })

	_, problems := c.observe().plan(s.settings, changes...)
	got, _ := verdict(problems)
	return strings.HasPrefix(got, "error"), fmt.Sprint(problems)
}

func (s *simulation) step(before simulatedCluster) simulatedCluster {
	planned := s.randomPlan(before)
	isRejected, messages := s.check(before, planned)
	for range 2 {
		if again, _ := s.check(before, planned); again != isRejected {
			s.t.Errorf("sequence %d: the verdict depends on the order", s.seed)
		}
	}

	after := before
	for _, name := range slices.Sorted(maps.Keys(planned)) {
		after = after.apply(s.random, name, planned[name])
	}

	var total, overflow int64
	without := before.inOneYear()
	for dir, used := range after.inOneYear() {
		total += used
		if used > without[dir] {
			overflow = max(overflow, used-after.dirBytes)
		}
	}

	if !isRejected {
		s.counts["accepted"]++
		if overflow > 0 {
			s.countException("accepted, overfills a disk", s.overfillException(before, after, overflow, messages))
		}
		return after
	}

	s.counts["rejected"]++
	if overflow == 0 && total <= after.dirBytes*int64(len(without))*85/100 {
		accounting := cmp.Or(s.settings.Accounting, storagelimit.Reserved)
		s.counts["rejected, would have fitted within the limit: "+string(accounting)]++
	}
	s.split(before, planned)
	return before
}

// split applies a rejected plan one topic at a time.
func (s *simulation) split(before simulatedCluster, planned simulatedPlan) {
	c, messages := before, ""
	for _, name := range slices.Sorted(maps.Keys(planned)) {
		isRejected, more := s.check(c, simulatedPlan{name: planned[name]})
		if isRejected {
			return
		}
		c, messages = c.apply(s.random, name, planned[name]), messages+more
	}

	exception := s.commonException(before, c, messages)
	for name, t := range planned {
		old := before.topics[name]
		if uint64(t.ms) < uint64(old.ms) || uint64(t.bytes) < uint64(old.bytes) || t.replicas < old.replicas {
			exception = "an earlier part frees storage"
		}
	}
	if strings.Contains(messages, "above the limit") {
		exception = "allowance, with a warning"
	}
	s.countException("rejected, passes when split", exception)
}

func (s *simulation) overfillException(before, after simulatedCluster, overflow int64, messages string) string {
	exception := s.commonException(before, after, messages)
	if exception == "" && overflow < after.dirBytes/500 {
		return "segment fluctuation, by less than 0.2 %"
	}
	return exception
}

func (s *simulation) commonException(before, after simulatedCluster, messages string) string {
	if strings.Contains(messages, "favorable replica placement") {
		return "unfavorable placement, with a warning"
	}

	exception := ""
	for _, t := range after.topics {
		first, last := t.logs[0], t.logs[len(t.logs)-1]
		if !t.declared && !s.settings.HasCapacity() && before.now-first.createdMs < day {
			return "a new topic of unknown rate"
		}
		if last.createdMs > first.createdMs && before.now-last.createdMs < 7*day {
			exception = "partitions added within the last week"
		}
	}
	return exception
}

func (s *simulation) countException(event, exception string) {
	if exception == "" {
		s.t.Errorf("sequence %d: %s", s.seed, event)
	}
	s.counts[event+": "+exception]++
}
