// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package reservation_test

import (
	"math"
	"math/big"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

const (
	kib = 1 << 10
	mib = 1 << 20
	gib = 1 << 30
	tib = 1 << 40
)

// topic builds the effective settings of one topic.
func topic(partitions, replicas, retention, segment, index int64, policy string) reservation.Input {
	return reservation.Input{
		Partitions: partitions, ReplicationFactor: replicas,
		Settings: topicconfig.Settings{
			topicconfig.CleanupPolicy:     policy,
			topicconfig.RetentionBytes:    strconv.FormatInt(retention, 10),
			topicconfig.SegmentBytes:      strconv.FormatInt(segment, 10),
			topicconfig.SegmentIndexBytes: strconv.FormatInt(index, 10),
		},
	}
}

// The expected values were calculated from IBM's formula, independently of the code.
func TestOf_KnownAnswers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name                                  string
		retention, segment, index, partitions int64
		policy                                string
		segments, want                        int64
	}{
		{"service defaults", gib, 512 * mib, 10 * mib, 1, "delete", 3, 1673527296},
		{"one byte less is a segment less", gib - 1, 512 * mib, 10 * mib, 1, "delete", 2, 1652555775},
		{"just below three segments", 1610612735, 512 * mib, 10 * mib, 1, "delete", 3, 2210398207},
		{"exactly three segments", 1610612736, 512 * mib, 10 * mib, 1, "delete", 4, 2231369728},
		{"segment larger than retention", 100 * mib, 512 * mib, 10 * mib, 1, "delete", 1, 662700032},
		{"fifty gibibytes", 50 * gib, 512 * mib, 10 * mib, 1, "delete", 101, 56342085632},
		{"small segments", gib, 128 * mib, 10 * mib, 1, "delete", 9, 1396703232},
		{"compact, whatever the rest", 7, 11, 13, 12, "compact", 0, 12884901888},
		{"compact and delete is not compact", gib, 512 * mib, 10 * mib, 10, "compact,delete", 3, 16735272960},
		{"six partitions", 10 * gib, gib, 10 * mib, 6, "delete", 11, 72251080704},
		{"twelve partitions", 10 * gib, gib, 10 * mib, 12, "delete", 11, 144502161408},
		{"decimal retention", 1000000000, 512 * mib, 10 * mib, 1, "delete", 2, 1578813952},
		{"uneven division", 700 * mib, 200 * mib, 10 * mib, 1, "delete", 4, 1027604480},
		{"two tebibytes", 2 * tib, 512 * mib, 10 * mib, 1, "delete", 4097, 2285480443904},
		{"all minima", 100 * kib, 100 * kib, 100 * kib, 1, "delete", 2, 614400},
		{"a gigabyte over ten partitions", 100 * mib, 512 * mib, 10 * mib, 10, "delete", 1, 6627000320},
		{"the same, smaller segments", 100 * mib, 100 * mib, 10 * mib, 10, "delete", 2, 2516582400},
		{"the same, small segments and indexes", 100 * mib, 10 * mib, mib, 10, "delete", 11, 1384120320},
		{"little retention", 100 * kib, 512 * mib, 10 * mib, 1, "delete", 1, 557944832},
		{"sixty partitions", 20 * gib, 512 * mib, 10 * mib, 60, "delete", 41, 1372292382720},
		{"the same, thirty gibibytes", 30 * gib, 512 * mib, 10 * mib, 60, "delete", 61, 2041703301120},
		{"the same, compacted", 20 * gib, 512 * mib, 10 * mib, 60, "compact", 0, 64424509440},
		{"indexes larger than the data", 100 * gib, 10 * mib, 10 * mib, 10, "delete", 10241, 3221540044800},
		{"the last digit of a 64-bit number", 9007199254740993, gib, 10 * mib, 1, "delete", 8388609, 9183122209898497},
		{"segments of 300 MiB", gib, 300 * mib, 10 * mib, 3, "delete", 4, 4416602112},
		{"retention of two segments", 100 * mib, 50 * mib, 10 * mib, 2, "delete", 3, 440401920},
		{"fifteen partitions of 3.5 GiB", 3758096384, 512 * mib, 10 * mib, 15, "delete", 8, 66941091840},
	} {
		// Event Streams must ignore the replication factor of 3.
		got, err := eventStreams.Of(topic(c.partitions, 3, c.retention, c.segment, c.index, c.policy))
		if err != nil || got.ReservedBytes != c.want || got.Segments != c.segments || got.Unbounded {
			t.Errorf("%s: %+v, %v; want %d bytes in %d segments", c.name, got, err, c.want, c.segments)
		}
		onKafka, err := kafka.Of(topic(c.partitions, 3, c.retention, c.segment, c.index, c.policy))
		if want := 3 * c.want; err != nil || onKafka.ReservedBytes != want || onKafka.Copies != 3 {
			t.Errorf("%s with three counted replicas: %d, %v; want %d", c.name, onKafka.ReservedBytes, err, want)
		}
	}
}

func TestOf_Unbounded(t *testing.T) {
	t.Parallel()
	for name, in := range map[string]reservation.Input{
		"minus one":                     topic(3, 3, -1, gib, mib, "delete"),
		"any negative":                  topic(3, 3, -5, gib, mib, "compact,delete"),
		"nothing is ever deleted":       topic(3, 3, gib, gib, mib, ""),
		"Kafka's defaults":              {Partitions: 1, ReplicationFactor: 1, Settings: topicconfig.KafkaDefaults()},
		"negative and without a policy": topic(1, 1, -1, gib, mib, " , "),
	} {
		got, err := kafka.Of(in)
		if err != nil || !got.Unbounded || got.ReservedBytes != 0 || got.PerPartitionBytes != 0 ||
			got.Amount() != reservation.Unbounded {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
		if !strings.HasPrefix(got.String(), "no size limit") {
			t.Errorf("%s reads %q", name, got)
		}
	}

	compact, err := kafka.Of(topic(1, 1, -1, gib, mib, "compact"))
	if err != nil || compact.Unbounded || compact.ReservedBytes != gib {
		t.Errorf("a compacted topic must reserve 1 GiB: %+v, %v", compact, err)
	}
}

// Users often set the maximum value to mean "forever".
func TestOf_OverflowIsUnbounded(t *testing.T) {
	t.Parallel()
	for want, in := range map[string]reservation.Input{
		"no size limit: retention.bytes = 9223372036854775807": topic(1, 1, math.MaxInt64, gib, 10*mib, "delete"),
		"no size limit: retention.bytes = 439804651110400":     topic(9000, 3, 2*tib*200, gib, 10*mib, "delete"),
	} {
		if got, err := kafka.Of(in); err != nil || !got.Unbounded || got.String() != want {
			t.Errorf("%+v, %v; want %q", got, err, want)
		}
	}

	compacted, err := kafka.Of(topic(math.MaxInt32, 3, -1, 1, math.MaxInt32, "compact"))
	if err != nil || compacted.Unbounded {
		t.Errorf("2^31-1 compacted partitions still fit: %+v, %v", compacted, err)
	}
}

func TestOf_RejectsInvalidInput(t *testing.T) {
	t.Parallel()
	for want, in := range map[string]reservation.Input{
		"partitions must be at least 1":         topic(0, 1, gib, gib, mib, "delete"),
		"replication_factor must be at least 1": topic(1, 0, gib, gib, mib, "delete"),
		"segment.bytes":                         topic(1, 1, gib, 0, mib, "delete"),
		"segment.index.bytes":                   topic(1, 1, gib, gib, -1, "delete"),
		"cleanup.policy":                        topic(1, 1, gib, gib, mib, "Compact"),
		"retention.bytes":                       with(topic(1, 1, 0, gib, mib, "delete"), "retention.bytes", "x"),
	} {
		if _, err := kafka.Of(in); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}

	if _, err := eventStreams.Of(topic(1, 0, gib, gib, mib, "delete")); err != nil {
		t.Errorf("Event Streams must ignore the replication factor: %v", err)
	}
}

func TestString_ShowsCalculation(t *testing.T) {
	t.Parallel()
	deleted := topic(3, 2, gib, 512*mib, 10*mib, "delete")
	compacted := topic(1, 1, gib, 512*mib, 10*mib, "compact")
	for want, in := range map[string]reservation.Input{
		"3 partitions × 2 replicas × (retention.bytes 1073741824 + segment.bytes 536870912 + 2 × segment.index.bytes " +
			"10485760 × 3 segments) = 10041163776 bytes (9.3 GiB)": deleted,
		"1 partition × 1073741824 (cleanup.policy compact) = 1073741824 bytes (1.0 GiB)": compacted,
	} {
		got, err := kafka.Of(in)
		if err != nil || got.String() != want {
			t.Errorf("reads %q, %v; want %q", got, err, want)
		}
	}
}

// genTopic draws sizes of every order of magnitude.
func genTopic(t *rapid.T) reservation.Input {
	size := func(name string, minimum, maximum int64) int64 {
		return max(minimum, rapid.Int64Range(minimum, maximum).Draw(t, name)>>rapid.IntRange(0, 40).Draw(t,
			name+" shift"))
	}
	policy := rapid.SampledFrom([]string{
		"delete", "delete", "compact", "compact,delete", "delete, compact", " delete,compact ",
	}).Draw(t, "policy")
	return topic(rapid.Int64Range(1, 5000).Draw(t, "partitions"), rapid.Int64Range(1, 5).Draw(t, "replicas"),
		size("retention", 0, 1<<45), size("segment", 1, math.MaxInt32), size("index", 4, math.MaxInt32), policy)
}

func TestOf_ComponentsAddUpAndAreMonotonic(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		rule := rapid.SampledFrom(rules).Draw(t, "rule")
		in := genTopic(t)
		r, err := rule.Of(in)
		if err != nil {
			t.Fatal(err)
		}

		retention, _ := in.Settings.Integer(topicconfig.RetentionBytes)
		segment, _ := in.Settings.Integer(topicconfig.SegmentBytes)
		if r.Unbounded && retention/segment >= 1<<15 {
			return // the indexes of so many segments can exceed 2^63-1 bytes, and such a result has no parts
		}

		if r.Unbounded || r.RetentionBytes+r.SegmentBytes+r.IndexBytes != r.PerPartitionBytes ||
			r.PerPartitionBytes*r.Partitions*r.Copies != r.ReservedBytes {
			t.Fatalf("parts do not add up: %+v", r)
		}
		if min(r.RetentionBytes, r.SegmentBytes, r.IndexBytes, r.PerPartitionBytes, r.ReservedBytes, r.Segments) < 0 {
			t.Fatalf("a negative part: %+v", r)
		}

		more := in
		more.Partitions++
		longer := in
		longer.Settings = topicconfig.Settings{
			topicconfig.RetentionBytes: strconv.FormatInt(retention+rapid.Int64Range(1, gib).Draw(t, "more"), 10),
		}.Over(in.Settings)

		for _, grown := range []reservation.Input{more, longer} {
			g, err := rule.Of(grown)
			if err != nil || !g.Unbounded && g.ReservedBytes < r.ReservedBytes {
				t.Fatalf("%+v reserves less than %+v: %v", g, r, err)
			}
		}

		spelled := in
		spelled.Settings = topicconfig.Settings{}
		for key, value := range in.Settings {
			if normal, err := topicconfig.Normalize(key, value); err == nil {
				spelled.Settings[key] = normal
			}
		}

		if s, err := rule.Of(spelled); err != nil || s.ReservedBytes != r.ReservedBytes {
			t.Fatalf("the spelling changed the number: %d, %v; want %d", s.ReservedBytes, err, r.ReservedBytes)
		}
	})
}

func TestFitRetention_FindsLargestValue(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		rule := rapid.SampledFrom(rules).Draw(t, "rule")
		in := genTopic(t)
		budget := big.NewInt(rapid.Int64Range(-1, 1<<50).Draw(t, "budget"))
		within := func(in reservation.Input) bool {
			r, err := rule.Of(in)
			return err == nil && !r.Unbounded && big.NewInt(r.ReservedBytes).Cmp(budget) <= 0
		}

		_, retention, ok := rule.FitRetention(in, withinBudget(rule, in, budget))
		with := func(bytes int64) reservation.Input {
			changed := in
			retention := topicconfig.Settings{topicconfig.RetentionBytes: strconv.FormatInt(bytes, 10)}
			changed.Settings = retention.Over(in.Settings)
			return changed
		}

		policy, _ := in.Settings.Policy()
		switch {
		case !policy.Delete && ok:
			t.Fatal("retention.bytes plays no part in a compacted topic")
		case ok && (!within(with(retention)) || within(with(retention+1))):
			t.Fatalf("retention.bytes %d is not the most that fits %s", retention, budget)
		case !ok && policy.Delete && within(with(0)):
			t.Fatal("retention.bytes 0 fits and was not found")
		}
	})
}

var (
	kafka, eventStreams = platform.Kafka.Reservation, platform.EventStreams.Reservation
	rules               = []reservation.Rule{kafka, eventStreams, platform.MSKExpress.Reservation}
)

func TestMaxRetentionBytes_FitsAndOneMoreByteDoesNot(t *testing.T) {
	t.Parallel()
	for _, p := range platform.All() {
		r, found := rand.New(rand.NewPCG(53, 5)), 0
		for range 1000 {
			in := topic(1+r.Int64N(50), 1+r.Int64N(3), -1, mib<<r.IntN(11), 1+r.Int64N(10*mib), "delete")
			bytes := r.Int64N(1 << (20 + r.IntN(43)))
			fits := withinBudget(p.Reservation, in, big.NewInt(bytes))

			retention, ok, err := p.Reservation.MaxRetentionBytes(in, bytes)
			if ok {
				found++
			}
			if err != nil || fits("retention.bytes", retention) != ok || ok && fits("retention.bytes", retention+1) {
				t.Errorf("%s: %d, %t, %v for %d bytes and %+v", p.Name, retention, ok, err, bytes, in)
			}
		}
		if found < 500 || found > 950 {
			t.Errorf("%s: %d of 1000 topics fit, so the sample is too one-sided", p.Name, found)
		}
	}
}
