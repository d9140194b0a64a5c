// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// These tests read some rows of storagelimit/workloads_test.go at one moment, from real brokers. Amounts are
// percentages of a disk of 100 MiB, whose other half is full.

// watchedRecordBytes makes 20 records in each of three partitions 1% of the disk.
const watchedRecordsPerPercent, watchedRecordBytes = 20, mebibyte / 3 / 20

// watched is the topic of a workload. It has three partitions and three replicas.
type watched struct{ realCluster }

func newWatched(t *testing.T) (watched, *tftest.Workspace) {
	t.Helper()
	testenv.SkipShort(t)

	c, w := withDisksOf(t, 100, "")
	c.Relay.SetDisks(100*mebibyte, 50*mebibyte)
	c.create(kafkatest.RealTopic{Name: "watched", Partitions: 3, ReplicationFactor: 3, Settings: map[string]string{
		"retention.ms": "-1", "segment.bytes": fmt.Sprint(mebibyte),
	}})
	return watched{c}, w
}

// between returns the ages of an amount that was written evenly between two times, which are hours ago.
func between(from, until, amount float64) []time.Duration {
	ages := make([]time.Duration, int(amount*watchedRecordsPerPercent))
	for i := range ages {
		ages[i] = time.Duration((from - (from-until)*float64(i+1)/float64(len(ages))) * float64(time.Hour))
	}
	return ages
}

func (c watched) gets(ages ...[]time.Duration) watched {
	c.t.Helper()
	return c.getsIn(3, watchedRecordBytes, slices.Concat(ages...))
}

func (c watched) getsIn(partitions, recordBytes int, ages []time.Duration) watched {
	c.t.Helper()
	c.do(func(ctx context.Context) error {
		return kafkatest.WriteAgedTo(ctx, c.Bootstrap(), "watched", partitions, recordBytes, ages)
	})
	return c
}

func (c watched) growsTo(partitions int) watched {
	c.t.Helper()
	c.do(func(ctx context.Context) error {
		responses, err := c.Admin(c.t).UpdatePartitions(ctx, partitions, "watched")
		return cmp.Or(err, responses.Error())
	})

	for partition := range int32(partitions) {
		c.AwaitOffsets(c.t, "watched", partition, func(kafkatest.Offsets) bool { return true })
	}
	return c
}

func (c watched) with(key string, value any) watched {
	c.t.Helper()
	c.alter("watched", kafkatest.RealChange{Set: map[string]string{key: fmt.Sprint(value)}})
	return c
}

func (c watched) keeps(retention time.Duration) watched {
	return c.with("retention.ms", retention.Milliseconds())
}

func (c watched) keepsLocally(retention time.Duration) watched {
	return c.with("remote.storage.enable", true).with("local.retention.ms", retention.Milliseconds())
}

// loses waits until every replica has deleted an amount, which must be all that the topic has got.
func (c watched) loses(amount float64) watched {
	c.t.Helper()
	c.awaitDeletion("watched", int64(amount*watchedRecordsPerPercent), 0)
	return c
}

func (c watched) isEmptied() watched {
	c.t.Helper()
	c.do(func(ctx context.Context) error {
		admin := c.Admin(c.t)
		ends, err := admin.ListEndOffsets(ctx, "watched")
		if err != nil {
			return err
		}

		_, err = admin.DeleteRecords(ctx, ends.Offsets())
		return err
	})

	c.awaitDeletion("watched", 1, mebibyte) // the active segment stays
	return c
}

func (c watched) stopsUploading() watched {
	c.StopUploads(c.t, "watched")
	return c
}

// unrelatedTopic needs 2% of each disk.
var unrelatedTopic = weekOf(1.0 / 7)

func TestRealWorkloads_BurstsNeitherRejectNorAlarm(t *testing.T) {
	for name, write := range map[string]func(watched){
		"halfway through a weekly load": func(c watched) {
			c.gets(between(169, 168, 1)).keeps(3 * oneDay).loses(1).gets(between(0.5, 0, 2))
		},
		"half an hour after a weekly load": func(c watched) {
			c.gets(between(170, 169, 1)).keeps(3 * oneDay).loses(1).gets(between(1.5, 0.5, 4))
		},
		"one record after DeleteRecords": func(c watched) {
			c.gets(between(100, 1, 1)).keeps(7 * oneDay).isEmptied().gets(hourly(1))
		},
		"the Monday after a snapshot": func(c watched) {
			c.gets(between(74, 73, 5), between(73, 66, 0.1), hourly(1)).keeps(30 * oneDay)
		},
		"four hours after a snapshot": func(c watched) {
			c.gets(between(5, 4, 8), hourly(1)).keeps(7 * oneDay)
		},
		"eight hours after a backfill": func(c watched) {
			c.gets(between(167, 10, 6.5), between(10, 8, 15), between(8, 0, 0.35)).keeps(7 * oneDay)
		},
		"30 hours after partitions were added": func(c watched) {
			c.gets(between(167, 30, 20)).growsTo(6).getsIn(6, watchedRecordBytes, between(30, 0, 4.4/2)).
				keeps(7 * oneDay)
		},
		"records are larger at the weekend": func(c watched) {
			// Friday's records are a quarter of the size, as if they were compressed, and nearly fill a segment.
			c.getsIn(3, watchedRecordBytes/4, between(30, 25, 10)).gets(between(23, 0, 6)).keeps(oneDay)
		},
		"the first record is 15 days late": func(c watched) {
			// Like a record in a batch of current ones, it must not get a segment of its own.
			c.with("segment.ms", (16*oneDay).Milliseconds()).
				gets([]time.Duration{16 * oneDay}, between(24, 0, 6)).
				with("segment.ms", (7 * oneDay).Milliseconds()).keeps(oneDay)
		},
	} {
		t.Run(name, func(t *testing.T) {
			c, w := newWatched(t)
			write(c)

			if values, problems := nightly(w); problems.Text != "[]" || values["hours_until_limit"] != nil {
				t.Errorf("%v hours are left: %s", values["hours_until_limit"], problems.Text)
			}
			w.ExpectPlan(unrelatedTopic)
		})
	}
}

func TestRealWorkloads_RaisedRetentionRejects(t *testing.T) {
	c, w := newWatched(t)
	c.gets(between(12, 7, 2)).keeps(6 * time.Hour).loses(2).keeps(7 * oneDay).gets(between(6, 0, 2.5))

	w.ExpectError(unrelatedTopic, titleLimit)
}

func TestRealWorkloads_IncidentsAreNamedInTime(t *testing.T) {
	for name, test := range map[string]struct {
		write       func(watched)
		least, most int64 // hours
		text        string
	}{
		// The disk is at 70%, and gains 0.94% an hour.
		"tenfold for three hours": {func(c watched) {
			c.gets(between(168, 3, 17.2), between(3, 0, 3.1)).keeps(7 * oneDay)
		}, 12, 19, "Growing fastest"},
		// It is at 74%, and gains 2.25% an hour.
		"tenfold in a topic that keeps a day": {func(c watched) {
			c.gets(between(26, 8, 4.5), between(8, 0, 20)).keeps(oneDay)
		}, 3, 7, "Growing fastest"},
		// It is at 72%, and gains 2.4% an hour.
		"twentyfold in a tiered topic": {func(c watched) {
			c.gets(between(74, 26, 6)).keepsLocally(oneDay).loses(6).gets(between(26, 8, 2.25), between(8, 0, 20))
		}, 4, 8, "Growing fastest"},
		// It is at 77%, and gains 0.375% an hour.
		"no uploads for two days": {func(c watched) {
			c.gets(between(80, 72, 3)).keepsLocally(oneDay).loses(3).stopsUploading().gets(between(72, 0, 27))
		}, 19, 23, "tiered storage was just enabled"},
		// It is at 77%, and gains 0.75% an hour. Disk and amounts are doubled, because segments cannot be smaller.
		"no uploads for 30 hours": {func(c watched) {
			c.Relay.SetDisks(200*mebibyte, 100*mebibyte)
			c.gets(between(40, 36, 6)).keepsLocally(6 * time.Hour).loses(6).stopsUploading().gets(between(36, 0, 54))
		}, 9, 12, "still copy segments"},
		// It is at 59%, and gains 1% a day.
		"a future record in a tiered topic": {func(c watched) {
			c.gets(between(264, 216, 2)).keepsLocally(oneDay).loses(2).
				gets([]time.Duration{-oneYear}, between(216, 0, 9))
		}, 23 * 24, 29 * 24, "(local.retention.bytes)"},
	} {
		t.Run(name, func(t *testing.T) {
			c, w := newWatched(t)
			test.write(c)

			values, problems := nightly(w)
			expectBetween(t, values, "hours_until_limit", test.least, test.most)
			problems.Contains(t, `"watched"`, test.text)
		})
	}
}

func TestRealWorkloads_UndatedRecordsHaveAnUnknownRate(t *testing.T) {
	for _, key := range []string{"retention.ms", "local.retention.ms"} {
		c, w := newWatched(t)
		isTiered := key != "retention.ms"
		c.with("remote.storage.enable", isTiered).with(key, oneDay.Milliseconds()).
			gets(slices.Repeat([]time.Duration{kafkatest.Undated}, 10*watchedRecordsPerPercent))

		_, problems := nightly(w)
		problems.Contains(t, `"watched"`, "cannot be found by timestamp")
		problems.Omits(t, "stopped")

		w.ExpectPlan(`import {
  to = kafkastorage_topic.watched
  id = "watched"
}
`+topic("watched", 3, fmt.Sprintf(`config = merge({ "retention.ms" = -1 }, { "remote.storage.enable" = %t, %q = %d })`,
			isTiered, key, (14*oneDay).Milliseconds())), "Warning: Topic growth is unknown", "found by timestamp")
	}
}
