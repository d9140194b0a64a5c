// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package plan

import (
	"cmp"
	"fmt"
	"math/big"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Loss is how a change of settings makes Kafka delete records of a live topic.
type Loss struct {
	topic       string
	live, after State
	// ms and bytes are the limits that get tighter.
	ms, bytes retention.Limit
	// compacts says that the topic becomes compacted, untiers that its remote tier goes.
	compacts, untiers bool
	// gaps says that the topic is compacted now, so that offsets do not count its records.
	gaps bool
}

// Loss compares a live topic with what it becomes; false: no record is deleted that would have stayed.
func (c *Cluster) Loss(name string, after State) (Loss, bool) {
	live, isLive := c.Topics[name]
	// Limits that are not in force are none, as those of a compacted topic.
	had, _ := retention.ReadRules(live.Settings)
	gets, _ := retention.ReadRules(after.Settings)
	was, _ := live.Settings.Policy()
	will, _ := after.Settings.Policy()
	loss := Loss{
		topic: name, live: live, after: after, gaps: was.Compact,
		ms:       tighter(had.RetentionMs, gets.RetentionMs),
		bytes:    tighter(had.RetentionBytes, gets.RetentionBytes),
		compacts: will.Compact && !was.Compact,
		untiers:  live.Settings.IsTiered() && !after.Settings.IsTiered(),
	}
	none := retention.Limit{}
	return loss, isLive && (loss.ms != none || loss.bytes != none || loss.compacts || loss.untiers)
}

// tighter is the new limit where it is below the old one, else none.
func tighter(had, gets retention.Limit) retention.Limit {
	before, bounded := had.Bounded()
	if after, ok := gets.Bounded(); ok && (!bounded || after < before) {
		return gets
	}
	return retention.Limit{}
}

// AgeMs is how old records get after the change: what [Loss.Check] needs to know of the offsets.
func (l Loss) AgeMs() int64 {
	ms, _ := l.ms.Bounded()
	return ms
}

// Check warns of the records that go, with how much that is at most: Kafka deletes whole segments.
func (l Loss) Check(stored quota.Stored, offsets []quota.Offsets) []problem.Problem {
	holds, lost := l.measure(stored, offsets)
	var does []string
	switch _, timed := l.ms.Bounded(); {
	case l.gaps && timed && lost.none():
		does = append(does, "deletes records older than "+units.ReadableMs(l.AgeMs()))
	case l.gaps && timed:
		does = append(does, "deletes records older than "+units.ReadableMs(l.AgeMs())+" or beyond retention.bytes")
	case !lost.none():
		does = append(does, lost.deleted())
	}
	if l.compacts {
		does = append(does, "keeps only the newest record of each key: it deletes all records without a key")
	}
	if holds.none() || len(does) == 0 {
		return nil
	}
	at, with, keep := l.settings()
	return []problem.Problem{problem.Warnf(at, "Records will be deleted", "%q %s. With %s, Kafka %s.\n%s",
		l.topic, holds.held(), with, strings.Join(does, ", and "), keep)}
}

// CheckLoss warns that a topic's records go with it.
func (c *Cluster) CheckLoss(name string, stored quota.Stored, offsets []quota.Offsets) []problem.Problem {
	holds, _ := Loss{live: c.Topics[name]}.measure(stored, offsets)
	if holds.none() {
		return nil
	}
	return []problem.Problem{problem.Warnf("name", "Topic with data will be deleted",
		"%q %s. To protect topics, set deletion_protection = true.", name, holds.held())}
}

// deleting are the settings by which Kafka deletes records.
var deleting = []string{
	topicconfig.CleanupPolicy, topicconfig.RetentionMs, topicconfig.RetentionBytes, topicconfig.RemoteStorageEnable,
}

// CheckUndecided warns of such a setting whose value is not known yet: in the apply, a warning comes too late.
func (c Change) CheckUndecided() []problem.Problem {
	for _, key := range append([]string{"config"}, deleting...) {
		if c.After.Unknown[key] {
			return []problem.Problem{problem.Warnf(key, "Records may be deleted",
				"%q: %s is not known yet. To see what Kafka deletes, apply what it depends on first, with -target.",
				c.After.Name, key)}
		}
	}
	return nil
}

// CheckAdopted names the settings that a topic loses when it is taken over.
func (c *Cluster) CheckAdopted(change Change) []problem.Problem {
	var lines []string
	after := c.Result(change).Settings
	for _, key := range change.Settings.Remove {
		if own := change.Before.Settings[key]; !topicconfig.Equal(key, own, after[key]) {
			lines = append(lines, fmt.Sprintf("%q = %q", key, own))
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return []problem.Problem{problem.Warnf("config", "Existing topic loses settings",
		"%q exists and will be managed here. To keep what it sets itself, add this to config:\n  %s",
		change.After.Name, strings.Join(lines, "\n  "))}
}

// volume is an amount of records: in bytes of one replica, both tiers together, or else in records. Nil and -1 are not
// known.
type volume struct {
	bytes   *big.Rat
	records int64
}

func (v volume) none() bool { return v.records == 0 || v.bytes != nil && v.bytes.Sign() <= 0 }

func (v volume) held() string {
	switch {
	case v.bytes != nil:
		return "holds " + v.readable()
	case v.records > 0:
		return "holds " + units.Count(v.records, "record")
	}
	return "may hold data"
}

func (v volume) deleted() string {
	switch {
	case v.bytes != nil:
		return "deletes up to " + v.readable() + " of it"
	case v.records > 0:
		return "deletes up to " + units.Count(v.records, "record")
	}
	return "may delete records"
}

// plus adds two amounts. What is not known of one is not known of both.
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

// measure adds up what the partitions hold and lose. offsets are by partition; none where they are not known.
func (l Loss) measure(stored quota.Stored, offsets []quota.Offsets) (holds, lost volume) {
	holds, lost = volume{bytes: new(big.Rat)}, volume{bytes: new(big.Rat)}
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
		var at *quota.Offsets
		if int(id) < len(offsets) {
			at = &offsets[id]
		}
		has, loses := l.partition(size, record, at)
		holds, lost = holds.plus(has), lost.plus(loses)
	}
	return holds, lost
}

// partition does so for one partition, whose records count as equally large. size is what a broker has of it, and
// record the topic's average, for a partition that is in the remote tier only; nil is not known.
func (l Loss) partition(size, record *big.Rat, at *quota.Offsets) (holds, lost volume) {
	aged := l.ms != retention.Limit{} && !l.gaps
	most, sized := l.bytes.Bounded()
	holds, lost = volume{size, -1}, volume{nil, -1}
	switch {
	case at != nil:
		all, local, gone := at.End-at.Start, at.End-at.LocalStart, int64(0)
		if aged {
			gone = max(gone, at.Recent-at.Start)
		}
		if l.untiers {
			gone = max(gone, at.LocalStart-at.Start)
		}
		if size != nil && local == 0 {
			size, local = record, 1
		}
		holds = volume{scale(size, big.NewRat(all, max(local, 1))), all}
		lost.bytes = scale(holds.bytes, big.NewRat(gone, max(all, 1)))
		if !sized || gone == all {
			lost.records = gone
		}
	case l.live.Settings.IsTiered():
		holds.bytes = nil // there may be more in the remote tier
	case !aged && size != nil:
		lost.bytes = new(big.Rat)
	}
	if sized && lost.bytes != nil {
		if over := new(big.Rat).Sub(holds.bytes, big.NewRat(most, 1)); over.Cmp(lost.bytes) > 0 {
			lost.bytes = over
		}
	}
	return holds, lost
}

// settings are what makes Kafka delete, the first one's key, and how to keep the records.
func (l Loss) settings() (at, causes, cure string) {
	var with, keep []string
	for _, key := range deleting {
		before := l.live.Settings[key]
		if topicconfig.Equal(key, before, l.after.Settings[key]) ||
			key == topicconfig.RetentionMs && l.ms == (retention.Limit{}) ||
			key == topicconfig.RetentionBytes && l.bytes == (retention.Limit{}) {
			continue
		}
		at = cmp.Or(at, key)
		_, own := l.after.Own[key]
		with = append(with, l.after.Settings.Explain(key, own))
		keep = append(keep, fmt.Sprintf("%q = %q", key, before))
	}
	cure = "To keep them, set " + strings.Join(keep, " and ") + "."
	if l.untiers {
		cure = "To stop copying and keep the data until it expires, leave tiered storage on, leave out its local " +
			"limits and set \"remote.log.copy.disable\" = \"true\"."
	}
	return at, strings.Join(with, " and "), cure
}

// readable formats the bytes, rounded up.
func (v volume) readable() string {
	up := new(big.Int).Sub(v.bytes.Denom(), big.NewInt(1))
	return units.Readable(up.Quo(up.Add(up, v.bytes.Num()), v.bytes.Denom()))
}

// scale multiplies a size that may be unknown.
func scale(size, factor *big.Rat) *big.Rat {
	if size == nil {
		return nil
	}
	return new(big.Rat).Mul(size, factor)
}
