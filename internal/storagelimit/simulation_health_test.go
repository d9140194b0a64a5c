// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// The fleet has every kind of cleanup, and weekends on half of its topics. Each disk averages 78%.
func TestSimulation_ProblemsStayEmptyOnASteadyFleet(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	const weeks = 4
	r := rand.New(rand.NewPCG(53, 4))
	s := &sequence{random: r, world: &world{
		now: weekHours, brokers: []placement.Broker{{ID: 0}, {ID: 1}, {ID: 2}},
		sizes: make([]int64, 3), nonKafka: make([]int64, 3),
	}}
	for i := range 60 {
		t := s.randomTopic(1)
		t.workload, t.replicas = pick(r, steady, dailyCycle, nightlyBatch, weeklyCycle, weeklyCycle, weeklyCycle), 3
		if i == 0 {
			t.cleanup, t.segmentBytes = byPurging, 50*mib
		}
		s.create(t)
		s.play(3, nil) // so that segments roll at different times
	}
	s.play(lookAheadHours, nil)

	var sum int64
	for future := s.forecast(); future.now < s.now+weeks*weekHours; {
		sum += future.play(1, nil).all[0]
	}
	size := sum / (weeks * weekHours) * 100 / 78
	s.sizes = []int64{size, size, size}

	const step = 5 // so that the checks come at every time of the day
	for hours := 0; hours < weeks*weekHours; hours += step {
		s.play(step, nil)
		if problems := s.report().health(measured).Problems; len(problems) > 0 {
			t.Errorf("after %d hours: %q", hours, problems)
		}
	}
}

// Something makes one topic of a cluster grow, and all rates then stay as they are. A cluster counts if a disk really
// exceeds its limit within four months, or is said to. The percentages are rounded from 5,000 clusters. A sample may
// miss them by its [samplingError].
func TestSimulation_HoursLeftMatchWhatHappens(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	even, cyclic := []workload{steady}, []workload{steady, dailyCycle, nightlyBatch, weeklyCycle}
	for name, test := range map[string]struct {
		patterns    clusterPatterns
		right, late float64 // percentages
	}{
		"steady traffic":               {clusterPatterns{even, even}, 98, 2},
		"the other topics have cycles": {clusterPatterns{even, cyclic}, 85, 13},
		// The first days of a topic do not show its cycle, and the forecast has no peaks within a day.
		"all topics have cycles": {clusterPatterns{cyclic, cyclic}, 68, 24},
	} {
		clusters := casesOr(t, 200)
		right, early, late := judgeHoursLeft(t, clusters, test.patterns)
		cases := right + early + late

		t.Logf("%s: %d of %d are within 20%%, %d are early and %d late", name, right, cases, early, late)
		leastRight, mostLate := test.right-samplingError(test.right, cases), test.late+samplingError(test.late, cases)
		if percent(right, cases) < leastRight || percent(late, cases) > mostLate || cases < clusters/3 {
			t.Errorf("%s: want %.1f%% right, at most %.1f%% late, and a third of the clusters to count",
				name, leastRight, mostLate)
		}
	}
}

// samplingError is two standard errors of a percentage, in percentage points.
func samplingError(percentage float64, cases int) float64 {
	return 2 * math.Sqrt(percentage*(100-percentage)/float64(cases))
}

// clusterPatterns are the workloads from which the growing topic and the others are drawn.
type clusterPatterns struct{ growing, others []workload }

// judgeHoursLeft counts forecasts. A late one promises over 20% more time than there is.
func judgeHoursLeft(t *testing.T, clusters int, patterns clusterPatterns) (right, early, late int) {
	t.Helper()
	const horizon = 120 * 24

	for seed := range uint64(clusters) {
		w := newGrowingCluster(rand.New(rand.NewPCG(59, seed)), patterns)
		said, real := int64(never), w.forecast().hoursUntil(85, horizon*5/4)
		if hours := w.report().health(measured).HoursLeft; hours != nil {
			said = *hours
		}

		switch {
		case min(said, real) > horizon:
		case 5*(said-real) > real:
			late++
			t.Logf("cluster %d is late: %d hours instead of %d", seed, said, real)
		case 5*(real-said) > real:
			early++
			t.Logf("cluster %d is early: %d hours instead of %d", seed, said, real)
		default:
			right++
		}
	}
	return right, early, late
}

// newGrowingCluster has unequal disks, of which the fullest is 30 to 80% full, and every kind of cleanup.
func newGrowingCluster(r *rand.Rand, patterns clusterPatterns) *world {
	s := &sequence{world: &world{now: weekHours}, random: r}
	for id := range pick[int64](r, 3, 4, 6) {
		s.brokers = append(s.brokers, placement.Broker{ID: id})
	}
	disks := len(s.brokers) * pick(r, 1, 1, 2)
	s.sizes, s.nonKafka = make([]int64, disks), make([]int64, disks)

	newTopic := func(scale float64, patterns []workload) *simulatedTopic {
		t := s.randomTopic(scale)
		if t.workload = patterns[0]; len(patterns) > 1 {
			t.workload = pick(r, patterns...)
		}
		return t
	}
	for range 12 {
		s.create(newTopic(1, patterns.others))
		s.play(r.Int64N(24), nil)
	}

	culprit := newTopic(pick(r, 2.0, 5, 20), patterns.growing)
	culprit.cleanup, culprit.retentionHours = pick(r, byRetention, byRetention, byTiering), pick[int64](r, 168, 720)
	switch r.IntN(4) {
	case 0: // it is new
		s.play(40*24, nil)
		s.create(culprit)
		s.play(2+r.Int64N(70), nil)
	case 1: // its traffic has tripled
		culprit.workload, culprit.eventHour = rise, s.now+40*24
		s.create(culprit)
		s.play(41*24+r.Int64N(72), nil)
	case 2: // its retention was raised
		raised := culprit.settings
		culprit.retentionHours = pick[int64](r, 6, 24)
		s.create(culprit)
		s.play(40*24, nil)
		culprit.configure(s.now, raised)
		s.play(r.Int64N(48), nil)
	case 3: // it keeps everything
		culprit.retentionHours = 2 * 365 * 24
		s.create(culprit)
		s.play(40*24, nil)
	}

	used, fullest := s.forecast().play(1, nil).all, int64(0)
	for i := range s.sizes {
		s.sizes[i] = pick[int64](r, 100, 100, 120, 150)
		fullest = max(fullest, used[i]*100/s.sizes[i])
	}
	unit := fullest / (30 + r.Int64N(51))
	for i := range s.sizes {
		s.sizes[i] *= unit
	}
	return s.world
}

// hoursUntil plays until a disk exceeds a percentage, for at most some hours.
func (w *world) hoursUntil(percent, most int64) int64 {
	for hours := int64(1); hours <= most; hours++ {
		for i, bytes := range w.play(1, nil).all {
			if bytes > w.sizes[i]/100*percent {
				return hours
			}
		}
	}
	return never
}
