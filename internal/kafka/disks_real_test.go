// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package kafka

import (
	"context"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/traffic"
)

// All topics get the same backdated traffic: 50 records a day for 6 days. The projected size after a change can
// therefore be compared with the real size of a topic that has always had the new settings.
func TestRealDisks_MatchProjectedSizes(t *testing.T) {
	testenv.SkipShort(t)
	const perDay, days, left = 50, 6, 500_000
	real := kafkatest.SharedReal(t, kafkatest.RealOptions{Nodes: 3, Tiered: true})
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()

	type topic struct {
		partitions, replicas int64
		settings             topicconfig.Settings
		kept                 int64 // records
	}

	day := topicconfig.Settings{"retention.ms": "86400000", "segment.ms": "3600000"}
	topics := map[string]topic{
		"day":      {1, 2, day, perDay},
		"half":     {1, 2, topicconfig.Settings{"retention.ms": "43200000"}.Over(day), perDay / 2},
		"three":    {1, 2, topicconfig.Settings{"retention.ms": "259200000"}.Over(day), 3 * perDay},
		"forever":  {1, 2, topicconfig.Settings{"retention.ms": "-1"}.Over(day), days * perDay},
		"sized":    {1, 2, topicconfig.Settings{"retention.bytes": "400000"}.Over(day), 20},
		"compact":  {1, 2, topicconfig.Settings{"cleanup.policy": "compact"}.Over(day), days * perDay},
		"spread":   {3, 2, day, perDay},
		"replicas": {1, 3, day, perDay},
		"local": {1, 2, topicconfig.Settings{
			"remote.storage.enable": "true", "local.retention.ms": "21600000",
		}.Over(day), perDay / 4},
	}

	admin := real.Client(t)
	var writers sync.WaitGroup
	for name, of := range topics {
		writers.Go(func() {
			created := kafkatest.RealTopic{
				Name: name, Partitions: of.partitions, ReplicationFactor: of.replicas, Settings: of.settings,
			}
			ages := kafkatest.Every(24*time.Hour/perDay, days*perDay)
			if err := writeAged(ctx, real, admin, created, ages); err != nil {
				t.Error(err)
			}
		})
	}

	writers.Wait()
	if t.Failed() {
		return
	}

	states, all := map[string]plan.State{}, real.Admin(t)
	for name, of := range topics {
		gone := days*perDay - of.kept - 4
		real.AwaitOffsets(t, name, 0, func(o kafkatest.Offsets) bool {
			return o.EarliestLocal >= gone && o.Earliest >= min(gone, (days-1)*perDay-4) &&
				replicasAgree(t, all, name)
		})
		states[name] = plan.State{
			Partitions: of.partitions, ReplicationFactor: of.replicas, Overrides: of.settings,
			Settings: of.settings.Over(topicconfig.KafkaDefaults()),
		}
	}

	client, err := New(conn.Config{Servers: strings.Split(real.Bootstrap(), ",")}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	disks, err := client.Usage.Disks(ctx)
	if err != nil || len(disks.Brokers) != 3 || len(disks.Unresponsive) > 0 {
		t.Fatalf("%+v, %v", disks.Brokers, err)
	}

	sizeOf := func(name string) int64 { return disks.Topics[name].Bytes }
	stored := int64(left)
	for name := range disks.Topics {
		stored += sizeOf(name)
	}

	cluster := &plan.Cluster{Topics: states}
	settings := storagelimit.Settings{CapacityBytes: stored, LimitPercent: 100, Accounting: storagelimit.Measured}
	offsets := client.Usage.Logs(ctx)
	for _, change := range []struct{ before, after, verdict string }{
		{"day", "half", "passes"},
		{"day", "three", "rejected"},
		{"day", "forever", "rejected"},
		{"day", "sized", "passes"},
		{"sized", "day", "rejected"},
		{"compact", "day", "warned"},
		{"day", "compact", "warned"},
		{"day", "spread", "warned"}, // in the worst case, the old partition keeps its traffic
		{"day", "replicas", "rejected"},
		{"day", "local", "passes"},
		{"local", "day", "rejected"},
	} {
		// Only this topic has a rate, so that the growth of the others does not decide.
		ledger := storagelimit.NewLedger(cluster, settings, &storagelimit.Measurements{
			Disks:   disks,
			Offsets: measurement.Logs{change.before: offsets[change.before]},
		})
		ledger.Add(storagelimit.Proposal{Topic: change.before, States: []plan.State{states[change.after]}})
		got, why := "passes", ""
		checker := storagelimit.Checker{Ledger: ledger, Enforcement: storagelimit.Error, Repeats: &problem.Repeats{}}
		for _, found := range checker.Check(change.before) {
			got, why = "rejected", strings.SplitN(found.Detail, "\n", 2)[0]
			if found.Severity == problem.Warning {
				got = "warned"
			}
		}

		review := storagelimit.NewReview(ledger, nil, false)
		expected := sizeOf(change.before) + review.Peak.Int64() - review.Live.Int64()
		t.Logf("| %s -> %s | %s | %s | %d | %d | %d |",
			change.before, change.after, got, why, sizeOf(change.before), expected, sizeOf(change.after))
		if got != change.verdict {
			t.Errorf("%s -> %s: %s, want %s", change.before, change.after, got, change.verdict)
		}

		// A rate measured from 20 records is slightly too high. The topic "forever" is far from its final size.
		if actual := sizeOf(change.after); actual > expected*105/100 && got != "warned" ||
			got == "rejected" && change.after != "forever" && actual < expected*85/100 {
			t.Errorf("%s -> %s: expected %d bytes, is %d", change.before, change.after, expected, actual)
		}
	}
}

// Every topic has 8 days of retention and gets 200 records a day for up to 10 days.
func TestRealOffsets_MeasureRateAndSteadyStateSize(t *testing.T) {
	testenv.SkipShort(t)
	const day, week = 24 * time.Hour, 7 * 24 * time.Hour
	real := kafkatest.SharedReal(t, kafkatest.RealOptions{Nodes: 3, Tiered: true})
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()

	keep := topicconfig.Settings{"retention.ms": "691200000", "segment.ms": "7200000"}
	without := func(drop func(age time.Duration) bool) []time.Duration {
		return slices.DeleteFunc(kafkatest.Every(day/200, 2000), drop)
	}
	topics := map[string]struct {
		settings topicconfig.Settings
		ages     []time.Duration
	}{
		"steady":  {keep, kafkatest.Every(day/200, 2000)},
		"new":     {keep, kafkatest.Every(day/200, 400)},
		"weekend": {keep, without(func(age time.Duration) bool { return age%week > 5*day })},
		"idle":    {keep, without(func(age time.Duration) bool { return age < 3*day })},
		"tiered": {
			topicconfig.Settings{"remote.storage.enable": "true", "local.retention.ms": "172800000"}.Over(keep),
			kafkatest.Every(day/200, 2000),
		},
	}

	admin := real.Client(t)
	var writers sync.WaitGroup
	for name, topic := range topics {
		writers.Go(func() {
			created := kafkatest.RealTopic{Name: name, Partitions: 1, ReplicationFactor: 3, Settings: topic.settings}
			if err := writeAged(ctx, real, admin, created, topic.ages); err != nil {
				t.Error(err)
			}
		})
	}

	writers.Wait()
	if t.Failed() {
		return
	}

	// Kafka deletes whole segments, so it is done once a log has less than a segment of expired records.
	const segmentRecords = 17 // two hours of traffic
	isTrimmed := func(ages []time.Duration, start int64, retention time.Duration) bool {
		return ages[start+segmentRecords-1] < retention
	}

	// Sizes and offsets are read one after the other, so they only match if no log changes in between.
	all := real.Admin(t)
	for name, topic := range topics {
		real.AwaitOffsets(t, name, 0, func(o kafkatest.Offsets) bool {
			return isTrimmed(topic.ages, o.Earliest, 8*day) && replicasAgree(t, all, name)
		})
	}

	real.AwaitOffsets(t, "tiered", 0, func(o kafkatest.Offsets) bool {
		isUploaded := o.Latest-o.LatestTiered-1 <= segmentRecords
		return isUploaded && isTrimmed(topics["tiered"].ages, o.EarliestLocal, 2*day) &&
			replicasAgree(t, all, "tiered")
	})

	client, err := New(conn.Config{Servers: strings.Split(real.Bootstrap(), ",")}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	disks, err := client.Usage.Disks(ctx)
	if err != nil {
		t.Fatal(err)
	}

	offsets := client.Usage.Logs(ctx)
	near := func(what string, got *int64, want float64) {
		t.Helper()
		if got == nil {
			t.Errorf("%s is not known", what)
			return
		}
		t.Logf("%s: %d, want %.1f", what, *got, want)
		if math.Abs(float64(*got)-want) > want*0.05 {
			t.Errorf("%s is wrong", what)
		}
	}

	for name, topic := range topics {
		cluster := plan.Cluster{Topics: map[string]plan.State{name: {
			Partitions: 1, ReplicationFactor: 3, Settings: topic.settings.Over(topicconfig.KafkaDefaults()),
		}}}
		usage := traffic.UsageOf(&cluster, name, disks.Topics[name], offsets[name])
		recent := slices.DeleteFunc(slices.Clone(topic.ages), func(age time.Duration) bool { return age > week })
		period := min(topic.ages[0], week)
		near(name+": bytes per second", usage.BytesPerSecond, float64(len(recent)*recordBytes)/period.Seconds())
		if name == "steady" || name == "tiered" {
			near(name+": settled size", usage.SettlesAtBytes, float64(*usage.DiskBytes))
		}

		remote := 0
		if name == "tiered" {
			remote = 8 * 200 * recordBytes
		}
		near(name+": remote bytes", usage.RemoteBytes, float64(remote))
	}
}

const recordBytes = 20_000

// replicasAgree reports whether all replicas of partition 0 have the same size. Each broker enforces retention on its
// own schedule.
func replicasAgree(t *testing.T, admin *kadm.Client, topic string) bool {
	t.Helper()
	dirs, err := admin.DescribeAllLogDirs(t.Context(), kadm.TopicsSet{topic: {0: {}}})
	var sizes []int64
	dirs.Each(func(dir kadm.DescribedLogDir) {
		dir.Topics.Each(func(p kadm.DescribedLogDirPartition) { sizes = append(sizes, p.Size) })
	})
	return err == nil && len(sizes) > 0 && slices.Max(sizes) == slices.Min(sizes)
}

// writeAged creates a topic with records of the given ages. It sets the retention last, because a broker rolls a
// segment when all records have expired, which would give each replica different segments.
func writeAged(
	ctx context.Context, real *kafkatest.Real, client *kafkatest.RealClient,
	topic kafkatest.RealTopic, ages []time.Duration,
) error {
	limits := topic.Settings
	topic.Settings = topicconfig.Settings{"retention.ms": "-1", "local.retention.ms": "-2"}.Over(limits)
	if err := client.Create(ctx, topic); err != nil {
		return err
	}
	if err := kafkatest.WriteAged(ctx, real.Bootstrap(), topic.Name, recordBytes, ages); err != nil {
		return err
	}

	return client.Alter(ctx, topic.Name, kafkatest.RealChange{Set: limits})
}
