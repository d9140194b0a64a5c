// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"

	"github.com/google/go-cmp/cmp"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/placement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

const (
	yearHours = 365 * 24
	// workloadMonday is the world's time at hour 0 of a workload. The weeks before it fill every finite retention.
	workloadMonday    = 6 * weekHours
	workloadDiskBytes = 1024 * gib
	workloadResults   = "testdata/workloads.txt"
)

const workloadLegend = `The hours of a week in which the provider is wrong about the workloads of workloads_test.go.
To update this file: UPDATE_WORKLOADS=1 go test -run TestWorkloads ./internal/storagelimit

Really           the peak of the simulated disk within a year, or the hour in which it exceeds the limit of 85%
False rejection  an unrelated topic of 2% is rejected, although it fits
False alarm      the nightly check has a problem, although the disk stays within its limit
False page       the check says that at most 24 hours are left, although more than 48 are
Late warning     the check does not name the topic with 60 hours left, or says more than 24 hours with 20 left

Indented rows have another retention. For harmless traffic, the disk is then resized to reach the same peak.
`

func TestWorkloads_AreJudgedAsRecorded(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()

	got := workloadLegend + tabulate("Ordinary weeks", ordinaryWeeks) +
		tabulate("Other harmless weeks", otherHarmlessWeeks) + tabulate("Incidents", incidents) +
		tabulate("Incidents with 3 added partitions", incidentsWithAddedPartitions)
	if os.Getenv("UPDATE_WORKLOADS") != "" {
		if err := os.WriteFile(workloadResults, []byte(got), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	want, err := os.ReadFile(workloadResults)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("update %s, and explain each row that gets worse (-before +after):\n%s", workloadResults, diff)
	}
}

// These two tests hold whatever is recorded in the table.
func TestWorkloads_OrdinaryWeeksRarelyRejectOrPage(t *testing.T) {
	t.Parallel()
	var all mistakes
	for _, w := range ordinaryWeeks {
		all.add(w.play(workloadDiskBytes).mistakes)
	}

	if len(all.rejections) > 15 || len(all.pages) > 7 {
		t.Errorf("%d hours have a rejection, and %d a page", len(all.rejections), len(all.pages))
	}
}

func TestWorkloads_AlarmLastsWhileTheTopicIsWritten(t *testing.T) {
	t.Parallel()
	for _, w := range incidents {
		played := w.play(workloadDiskBytes)
		if len(played.named) == 0 {
			t.Fatalf("%s: the topic is never named", w.name)
		}

		for hour := played.named[0]; hour <= weekHours && hour < played.limitHour; hour++ {
			isWritten := min(w.traffic(hour-1), w.traffic(hour-2), w.traffic(hour-3)) > 0
			if isWritten && !slices.Contains(played.named, hour) {
				t.Errorf("%s: the topic is only named in the hours %s", w.name, played.named)
				break
			}
		}
	}
}

// The table only shows what happens in the last 60 hours, and not whether plans are rejected.
func TestWorkloads_AddedPartitionsHideNoIncident(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()

	// These are the first hours if the old partitions count in full, in the order of the workloads. With a second
	// broker, the unrelated topic fits there.
	latest := []struct{ named, rejected int64 }{
		{24, never}, {1, never}, {1, 1}, {3, 24}, {3, 24}, {2, 15}, {48, 48}, {1, 1},
	}
	for i, w := range incidentsWithAddedPartitions {
		played := w.play(workloadDiskBytes)
		for hour := latest[i].named; hour < min(played.limitHour, weekHours); hour++ {
			passes := hour >= latest[i].rejected && !slices.Contains(played.rejected, hour)
			if passes || !slices.Contains(played.named, hour) {
				t.Errorf("%s: named in the hours %s, and rejected in %s", w.name, played.named, played.rejected)
				break
			}
		}
	}
}

// The table only plans an unrelated topic, for which the high rate does not count. Here the topic itself goes from 7 to
// 21 days. At 1.4% a day, it then fills the disk to 80%, and at the 2.5% of a busy day it would just overflow.
func TestWorkloads_AddedPartitionsKeepTheRateOfTheBusiestDay(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	once, twice := partitionsAt(0, 12), both(partitionsAt(-48, 6), partitionsAt(0, 12))
	busyFrom := func(hour int64) pattern { return daily(1.2).plus(loadAt(hour, 1.3, 24)) }

	for _, test := range []struct {
		namedWorkload
		want string
	}{
		{namedWorkload{"steady", weekHours, daily(1.4), once}, passes},
		{namedWorkload{"steady, two additions", weekHours, daily(1.4), twice}, passes},
		{namedWorkload{"busy before the addition", weekHours, busyFrom(-48), once}, mayFill},
		{namedWorkload{"busy after the addition", weekHours, busyFrom(24), once}, mayFill},
		{namedWorkload{"busy before two additions", weekHours, busyFrom(-96), twice}, mayFill},
		{namedWorkload{"busy between two additions", weekHours, busyFrom(-48), twice}, mayFill},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := test.untilMonday(workloadDiskBytes)
			for range 48 {
				test.playHour(w)
			}

			f := w.report()
			longer := f.With(f.Topics["watched"], topicconfig.Alteration{
				Set: topicconfig.Settings{topicconfig.RetentionMs: fmt.Sprint(21 * day)},
			})
			_, problems := f.plan(measured, change("watched", longer, 0))
			if got, detail := verdict(problems); got != test.want {
				t.Errorf("got %q, want %q\n%s", got, test.want, detail)
			}
		})
	}
}

func tabulate(title string, workloads []namedWorkload) string {
	var text strings.Builder
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "\n%s\tReally\tFalse rejection\tFalse alarm\tFalse page\tLate warning\n", title)

	var named, varied mistakes
	for _, w := range workloads {
		own := w.play(workloadDiskBytes)
		named.add(own.mistakes)
		fmt.Fprintf(table, "%s (%s)\t%s\n", w.name, describeRetention(w.retentionHours), own)

		for _, hours := range []int64{24, 72, weekHours, 30 * 24, forever} {
			if other, isUseful := w.playKeeping(hours, own); isUseful {
				varied.add(other.mistakes)
				fmt.Fprintf(table, "  %s\t%s\n", describeRetention(hours), other)
			}
		}
	}

	fmt.Fprintf(table, "Hours in the named rows\t\t%s\n", named.counts())
	fmt.Fprintf(table, "Hours in the indented rows\t\t%s\n", varied.counts())
	_ = table.Flush() // a strings.Builder returns no error
	return text.String()
}

func describeRetention(hours int64) string {
	switch {
	case hours == forever:
		return "unlimited"
	case hours <= 24:
		return fmt.Sprint(hours, " hours")
	}
	return fmt.Sprint(hours/24, " days")
}

// hourList has hours in ascending order.
type hourList []int64

func (l *hourList) addIf(applies bool, hour int64) {
	if applies {
		*l = append(*l, hour)
	}
}

// String joins consecutive hours, as in "3-6 24".
func (l hourList) String() string {
	if len(l) == 0 {
		return "."
	}

	var text strings.Builder
	for i, hour := range l {
		switch {
		case i == 0 || l[i-1] < hour-1:
			fmt.Fprint(&text, " ", hour)
		case i == len(l)-1 || l[i+1] > hour+1:
			fmt.Fprint(&text, "-", hour)
		}
	}
	return text.String()[1:]
}

// mistakes are the columns of [workloadLegend].
type mistakes struct{ rejections, alarms, pages, late hourList }

func (m *mistakes) add(other mistakes) {
	m.rejections, m.alarms = append(m.rejections, other.rejections...), append(m.alarms, other.alarms...)
	m.pages, m.late = append(m.pages, other.pages...), append(m.late, other.late...)
}

func (m *mistakes) counts() string {
	return fmt.Sprintf("%d\t%d\t%d\t%d", len(m.rejections), len(m.alarms), len(m.pages), len(m.late))
}

// playedWeek is what a disk really does, and what the provider says about it.
type playedWeek struct {
	diskBytes, peakBytes int64
	// limitHour is the first hour after which the disk is above its limit, or [never].
	limitHour int64
	mistakes
	// named are the hours in which the nightly check names the topic, and rejected those in which a plan fails.
	named, rejected hourList
}

const never = math.MaxInt32

func (p playedWeek) String() string {
	really := fmt.Sprint("hour ", p.limitHour)
	if p.limitHour == never {
		really = fmt.Sprintf("%.0f%%", 100*float64(p.peakBytes)/float64(p.diskBytes))
	}
	return fmt.Sprintf("%s\t%s\t%s\t%s\t%s", really, p.rejections, p.alarms, p.pages, p.late)
}

// playKeeping plays a workload with another retention. It returns false if that shows nothing new.
func (n namedWorkload) playKeeping(hours int64, own playedWeek) (playedWeek, bool) {
	if n.retentionHours == hours || n.retentionHours == forever {
		return playedWeek{}, false
	}
	n.retentionHours = hours

	diskBytes := workloadDiskBytes
	if own.limitHour == never {
		const huge = 1 << 56
		ratio := float64(n.truth(huge).peakBytes-huge/2) / float64(own.peakBytes-own.diskBytes/2)
		diskBytes = int64(float64(diskBytes) * ratio)
	}

	played := n.play(diskBytes)
	return played, played.limitHour > 1
}

// truth plays the week and the year after it, without the provider.
func (n namedWorkload) truth(diskBytes int64) playedWeek {
	played := playedWeek{diskBytes: diskBytes, limitHour: never}
	w := n.untilMonday(diskBytes)
	w.isForecast = true

	for hour := int64(1); hour <= weekHours+yearHours && played.limitHour == never; hour++ {
		if played.peakBytes = max(played.peakBytes, n.playHour(w)); played.peakBytes > diskBytes/100*85 {
			played.limitHour = hour
		}
	}
	return played
}

// play plans and checks after each hour of the week, until the disk is above its limit.
func (n namedWorkload) play(diskBytes int64) playedWeek {
	played, w := n.truth(diskBytes), n.untilMonday(diskBytes)
	unrelatedBytes := diskBytes / 50
	hasRoom := played.peakBytes+unrelatedBytes <= diskBytes/100*85

	for hour := int64(1); hour <= weekHours && hour < played.limitHour; hour++ {
		n.playHour(w)
		f := w.report()
		_, problems := f.plan(measured, change("unrelated", timed(7), unrelatedBytes/(weekHours*3600)))
		health := f.health(measured)

		left := played.limitHour - hour
		pages := health.HoursLeft != nil && *health.HoursLeft <= 24
		isNamed := strings.Contains(strings.Join(health.Problems, ""), `"watched"`)

		played.rejections.addIf(hasRoom && verdictOf(problems) == withError, hour)
		played.alarms.addIf(played.limitHour == never && len(health.Problems) > 0, hour)
		played.pages.addIf(left > 48 && pages, hour)
		played.late.addIf(left <= 60 && !isNamed || left <= 20 && !pages, hour)
		played.named.addIf(isNamed, hour)
		played.rejected.addIf(verdictOf(problems) == withError, hour)
	}
	return played
}

// untilMonday returns the cluster at hour 0.
func (n namedWorkload) untilMonday(diskBytes int64) *world {
	w := &world{
		now: weekHours, brokers: []placement.Broker{{}}, sizes: []int64{diskBytes}, nonKafka: []int64{diskBytes / 2},
		topics: []*simulatedTopic{newWorkloadTopic("watched", n.retentionHours, n.traffic)},
	}

	for n.applyTwist(w); w.now < workloadMonday; {
		n.playHour(w)
	}
	return w
}

// playHour returns the highest usage of the disk in that hour.
func (n namedWorkload) playHour(w *world) int64 {
	bytes := w.play(1, nil).all[0]
	n.applyTwist(w)
	return bytes
}

func (n namedWorkload) applyTwist(w *world) {
	if n.twist != nil {
		n.twist(w, w.topics[0], w.now-workloadMonday)
	}
}

// newWorkloadTopic has Kafka's default segments. If it is compacted, each partition has a million keys.
func newWorkloadTopic(name string, retentionHours int64, traffic pattern) *simulatedTopic {
	t := &simulatedTopic{
		name: name, workload: recorded, hourly: make([]float64, workloadMonday+weekHours+yearHours+1), perHour: 1e6,
		logs: slices.Repeat([]partitionLog{{disks: []int{0}}}, 3),
	}
	for now := range t.hourly {
		t.hourly[now] = traffic(int64(now)-workloadMonday) / 100 * float64(workloadDiskBytes) / recordBytes
	}

	t.configure(0, settings{
		partitions: 3, replicas: 1, retentionHours: retentionHours, retentionBytes: unlimited,
		segmentHours: weekHours, segmentBytes: gib,
	})
	return t
}
