// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

// The rules of segments, which hold without tiered storage too unless they say otherwise.
// Where no other source is named it is UnifiedLog.java, Apache Kafka 4.4.

const (
	// LeastSegmentBytes is the least segment.bytes from 4.1 on (LogConfig.java, Apache Kafka 4.1).
	LeastSegmentBytes = 1 << 20
	timeEntryBytes    = 12 // TimeIndex.java, Apache Kafka 4.4
	yearMs            = 365 * dayMs
)

// segmentSize: 4.1 refuses segment.bytes below 1048576, and does not start where a topic
// has it from before. The upgrade notes of 4.0 announce that, but its brokers take 14, as
// all before. Services have limits of their own.
func (c *check) segmentSize() {
	segment, ok := c.number(SegmentBytes)
	if !ok || segment >= LeastSegmentBytes || c.Service != nil || c.MSK && c.tiered() {
		return
	}
	const title = "Segment is too small"
	offer := c.offer(SegmentBytes, "at least ", LeastSegmentBytes)
	switch {
	case c.Version.AtLeast(4, 1):
		c.errorf(title, keys{SegmentBytes}, "Kafka %s refuses %s.%s", c.Version, c.value(SegmentBytes), offer)
	case c.Version.Known():
		c.warnf(title, keys{SegmentBytes},
			"brokers of Kafka 4.1 and later do not start while a topic has %s.%s", c.value(SegmentBytes), offer)
	}
}

// indexSize: Kafka takes 4, but an index below 12 cannot hold one entry of a time index, so
// every append would close a segment (TimeIndex.java, Apache Kafka 4.4). By our choice.
func (c *check) indexSize() {
	if index, ok := c.number(SegmentIndexBytes); ok && index < timeEntryBytes {
		c.errorf("Index is too small for one entry", keys{SegmentIndexBytes},
			"%s is too small for a single index entry (12 bytes).%s",
			c.value(SegmentIndexBytes), c.offer(SegmentIndexBytes, "", 10<<20))
	}
}

// localOnMSK: a topic whose tiered storage is switched off keeps its data for the local limits, and from Kafka 3.9 on
// for the total (MSK Developer Guide, disabling tiered storage on a topic).
func (c *check) localOnMSK() {
	for _, d := range dimensions {
		local, total, ok := c.numbers(d.local, d.total)
		if ok && c.MSK && c.wasTiered() && c.untiered() && !c.Version.AtLeast(3, 9) &&
			local >= 0 && (total < 0 || local < total) {
			c.warnf("Local retention stays in force on Amazon MSK", keys{d.local, RemoteStorageEnable},
				"Amazon MSK goes by %s also without tiered storage. To keep data for %s, leave %s out.",
				c.value(d.local), c.value(d.total), d.local)
		}
	}
}

// retentionInSeconds warns about a retention that is whole days in seconds, but less than an hour in milliseconds.
func (c *check) retentionInSeconds() {
	policy, _ := c.policy()
	for _, key := range []string{RetentionMs, LocalRetentionMs} {
		applies := c.copies() || key == RetentionMs && policy.Delete
		if ms, ok := c.number(key); ok && applies && looksLikeSeconds(ms) {
			c.warnf("Retention looks like seconds", keys{key}, "%s is in milliseconds. For %s, write %d.",
				c.value(key), span(ms*1000), ms*1000)
		}
	}
}

func looksLikeSeconds(ms int64) bool { return ms > 0 && ms < hourMs && ms%(dayMs/1000) == 0 }
