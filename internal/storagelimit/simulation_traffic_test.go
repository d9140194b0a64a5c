// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

const weekHours, pastHours, futureHours = 7 * 24, 14 * 24, 30 * 24

// event changes the traffic before the plan. ago is the number of hours since it began.
type event func(r *rand.Rand, hourly []float64, ago, hourOfWeek int)

func scale(hourly []float64, factor float64) {
	for i := range hourly {
		hourly[i] *= factor
	}
}

var events = []struct {
	name       string
	strikesAll bool
	change     event
}{
	{"no event", false, func(*rand.Rand, []float64, int, int) {}},
	{"quiet weekends", true, func(_ *rand.Rand, hourly []float64, _, hourOfWeek int) {
		for i := range hourly {
			if (i+hourOfWeek)%weekHours >= 5*24 {
				hourly[i] /= 10
			}
		}
	}},
	{"a recent launch", false, func(r *rand.Rand, hourly []float64, ago, _ int) {
		scale(hourly[:pastHours-ago], pick(r, 0, 0.001))
	}},
	{"a recent rise", false, func(r *rand.Rand, hourly []float64, ago, _ int) {
		scale(hourly[:pastHours-ago], 1/(1.5+2.5*r.Float64()))
	}},
	{"a bulk load", false, func(r *rand.Rand, hourly []float64, ago, _ int) {
		hourly[pastHours-ago] += (3 + 17*r.Float64()) * 24
	}},
}

// One disk has 3 to 30 topics that follow hourly counts, and a plan multiplies one retention by 2 to 4. The real peak
// of the next 30 days is 50 to 125% of the disk, so every overfill is a close one.
//
// KAFKASTORAGE_TRAFFIC_FILE names a CSV file with one series in each line: a name, and the events of each hour from a
// Monday at midnight on. Series whose names agree up to the first underscore count as one source. Without a
// file, fewer plans run on generated counts.
func TestSimulation_HourlyTraffic(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	sources, plans, bounds := generateTraffic(), 400, generatedBounds
	if file := os.Getenv("KAFKASTORAGE_TRAFFIC_FILE"); file != "" {
		sources, plans, bounds = readTraffic(t, file), 4000, recordedBounds
	}

	for kind, event := range events {
		t.Run(event.name, func(t *testing.T) {
			t.Parallel()
			got := playTraffic(sources, kind, plans)
			t.Log(got)

			for name, figure := range map[string]struct{ got, most float64 }{
				"overfills pass silently": {got.overfills.percent(silent), bounds[kind].silent},
				"overfills of a disk above its limit pass silently": {
					got.alreadyAbove.percent(silent),
					bounds[kind].silent,
				},
				"overfills come without notice": {
					percent(got.unnoticed, got.overfills.all()),
					bounds[kind].missed,
				},
				"plans with room are rejected":      {got.roomy.percent(withError), bounds[kind].rejected},
				"nights under 75% have an alarm":    {got.roomyNights.percent(), bounds[kind].roomyAlarms},
				"nights at 75 to 82% have an alarm": {got.nearNights.percent(), bounds[kind].nearAlarms},
			} {
				if figure.got > figure.most {
					t.Errorf("%.1f%% of the %s, more than %.1f%%", figure.got, name, figure.most)
				}
			}
		})
	}
}

// trafficBounds are percentages. They lie a little above the results of each event, in the order of [events].
type trafficBounds struct{ silent, missed, rejected, roomyAlarms, nearAlarms float64 }

var (
	generatedBounds = []trafficBounds{
		{6, 1, 1, 0.3, 1.6}, {7, 1, 1, 0.8, 8}, {12, 1, 1, 0.3, 3}, {16, 1, 1, 0.3, 2.5}, {2, 1, 2.5, 0.3, 3.5},
	}
	recordedBounds = []trafficBounds{
		{20, 5, 0.5, 0.8, 3.5},
		{24, 4, 0.5, 1.4, 9.5},
		{33, 4.7, 0.5, 0.5, 3.7},
		{35, 5, 0.5, 0.5, 3.7},
		{10, 2.7, 1.8, 0.4, 2.7},
	}
)

// trafficResult counts the trials of one event. Nights are those after plans that passed silently.
type trafficResult struct {
	overfills, roomy        verdictCounts
	alreadyAbove            verdictCounts // overfills of a disk that is over its limit before the plan
	unnoticed               int
	roomyNights, nearNights nights
}

type nights struct{ all, alarms int }

func (n nights) percent() float64 { return percent(n.alarms, n.all) }

// playTraffic does not judge peaks of 82 to 100%: so close to the limit and below a full disk, any verdict is right.
// Warnings about plans with room have no bound either, because a busy day in the last week rightly causes one.
func playTraffic(sources []trafficSource, kind, plans int) (result trafficResult) {
	r := rand.New(rand.NewPCG(52, 1))
	for i := range plans {
		trial, isUsable := newTrafficTrial(r, sources, kind)
		isSilent := trial.verdict == silent

		switch {
		case !isUsable: // these are easier to see, and would flatter the other figures
			if trial.peakPercent > 100 {
				result.alreadyAbove[trial.verdict]++
			}
		case trial.peakPercent < 75:
			result.roomy[trial.verdict]++
			if isSilent && i%6 == 0 { // a sample, because each takes a month of checks
				trial.countAlarms(&result.roomyNights)
			}
		case trial.peakPercent < 82 && isSilent:
			trial.countAlarms(&result.nearNights)
		case trial.peakPercent > 100:
			result.overfills[trial.verdict]++
			if isSilent && !trial.isNoticedInTime() {
				result.unnoticed++
			}
		}
	}
	return result
}

func (r trafficResult) String() string {
	return fmt.Sprintf("%d overfills: %.1f%% silent, %.1f%% without a day's notice; "+
		"%d under 75%%: %.1f%% rejected, %.1f%% warned; "+
		"alarms on %.1f%% of their nights, and %.1f%% at 75 to 82%%",
		r.overfills.all(), r.overfills.percent(silent), percent(r.unnoticed, r.overfills.all()),
		r.roomy.all(), r.roomy.percent(withError), r.roomy.percent(withWarning),
		r.roomyNights.percent(), r.nearNights.percent())
}

// trafficSource has the hourly counts of related series.
type trafficSource [][]float64

// generateTraffic returns series with a daily cycle, in which every day and every hour deviates at random.
func generateTraffic() []trafficSource {
	r := rand.New(rand.NewPCG(52, 2))
	source := make(trafficSource, 20)
	for i := range source {
		amplitude := r.Float64()
		for range 10 * 7 {
			level := math.Exp(0.2 * r.NormFloat64())
			for hour := range 24 {
				cycle := 1 - amplitude*math.Cos(2*math.Pi*float64(hour)/24)
				source[i] = append(source[i], level*cycle*(0.5+r.Float64()))
			}
		}
	}
	return []trafficSource{source}
}

func readTraffic(t *testing.T, file string) []trafficSource {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	reader := csv.NewReader(strings.NewReader(string(text)))
	reader.FieldsPerRecord = -1
	lines, err := reader.ReadAll()
	if err != nil || len(lines) == 0 {
		t.Fatalf("%s has no series: %v", file, err)
	}

	bySource := map[string]trafficSource{}
	for _, line := range lines {
		hourly := make([]float64, len(line)-1)
		if len(hourly) < pastHours+futureHours+weekHours {
			t.Fatalf("%s needs at least %d hours", line[0], pastHours+futureHours+weekHours)
		}
		for i, field := range line[1:] {
			if hourly[i], err = strconv.ParseFloat(field, 64); err != nil {
				t.Fatal(err)
			}
		}

		source, _, _ := strings.Cut(line[0], "_")
		bySource[source] = append(bySource[source], hourly)
	}

	var sources []trafficSource
	for _, name := range slices.Sorted(maps.Keys(bySource)) {
		sources = append(sources, bySource[name])
	}
	return sources
}

// excerpt returns 44 days of a series from an hour of the week on, with an average of 1.
func excerpt(r *rand.Rand, series []float64, hourOfWeek int) []float64 {
	start := r.IntN((len(series)-pastHours-futureHours-hourOfWeek)/weekHours+1)*weekHours + hourOfWeek
	hourly := slices.Clone(series[start : start+pastHours+futureHours])

	var sum float64
	for _, count := range hourly {
		sum += count
	}
	scale(hourly, float64(len(hourly))/sum)
	return hourly
}

type trafficTrial struct {
	after       *world // with the plan applied
	peakPercent float64
	verdict     planVerdict
}

// newTrafficTrial returns false if the disk is over its limit before the plan.
func newTrafficTrial(r *rand.Rand, sources []trafficSource, kind int) (trafficTrial, bool) {
	w := &world{now: weekHours, brokers: []placement.Broker{{}}, sizes: []int64{0}, nonKafka: []int64{0}}
	topics, hourOfWeek, isTiered := pick(r, 3, 10, 30), r.IntN(weekHours), r.Float64() < 0.3
	changed := pickBySize(r, topics)
	struck := pick(r, changed, pickBySize(r, topics))

	for i := range topics {
		hourly := excerpt(r, pick(r, pick(r, sources...)...), hourOfWeek)
		if i == struck || events[kind].strikesAll {
			events[kind].change(r, hourly, 2+r.IntN(6*24-1), hourOfWeek)
		}
		scale(hourly, 1e5/float64(i+1))

		t := &simulatedTopic{
			name: fmt.Sprint("t", i), workload: recorded, hourly: append(make([]float64, w.now), hourly...),
			logs: []partitionLog{{disks: []int{0}}},
			settings: settings{
				partitions: 1, replicas: 1, retentionHours: 24 * pick[int64](r, 1, 3, 7, 7, 7, 14),
				retentionBytes: unlimited, segmentHours: 1, segmentBytes: gib,
			},
		}
		if isTiered {
			t.cleanup, t.retentionHours = byTiering, 24*pick[int64](r, 1, 2, 3)
		}
		w.topics = append(w.topics, t)
	}
	w.play(pastHours, nil)

	trial := trafficTrial{after: w.clone(), peakPercent: 50 + 75*r.Float64()}
	planned := trial.after.topics[changed]
	planned.retentionHours = min(28*24, planned.retentionHours*pick[int64](r, 2, 3, 4))
	w.sizes[0] = int64(float64(trial.after.forecast().play(futureHours, nil).all[0]) * 100 / trial.peakPercent)

	f := w.report()
	_, problems := f.plan(measured, change(planned.name, planned.state(), 0))
	trial.verdict = verdictOf(problems)
	return trial, f.Disks.UsedPercent() < 85
}

// pickBySize picks one of the topics, of which the first is twice as large as the second, and so on.
func pickBySize(r *rand.Rand, topics int) int {
	for {
		if i := r.IntN(topics); r.IntN(i+1) == 0 {
			return i
		}
	}
}

// isNoticedInTime reports whether a nightly check fails at least a day before the disk is full.
func (t trafficTrial) isNoticedInTime() bool {
	w, hasFailed := t.after, false
	for range futureHours / 24 {
		if isFull := w.play(24, nil).all[0] > w.sizes[0]; isFull || hasFailed {
			return !isFull
		}
		hasFailed = w.hasAlarm()
	}
	return false
}

func (t trafficTrial) countAlarms(n *nights) {
	for range futureHours/24 - 1 {
		t.after.play(24, nil)
		if n.all++; t.after.hasAlarm() {
			n.alarms++
		}
	}
}

func (w *world) hasAlarm() bool { return len(w.report().health(measured).Problems) > 0 }
