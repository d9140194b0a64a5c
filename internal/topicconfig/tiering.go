// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// The rules of tiered storage. Where no other source is named it is, for errors, the topic
// validation of LogConfig.java, which controllers run over their own defaults and the
// topic's overrides, and for the rest UnifiedLog.java and RemoteLogManager.java, all of
// Apache Kafka 4.4.

// Values of local retention that are no numbers (LogConfig.java, Apache Kafka 4.4).
const (
	followTotal = -2 // the same as the total
	noLimit     = -1
)

// dimension is one of the two ways to limit a topic, by time and by size.
type dimension struct{ local, total, lag, longer string }

var (
	byTime     = dimension{LocalRetentionMs, RetentionMs, RemoteCopyLagMs, "longer"}
	bySize     = dimension{LocalRetentionBytes, RetentionBytes, RemoteCopyLagBytes, "larger"}
	dimensions = []dimension{byTime, bySize}
)

// cluster: no topic can be tiered where remote.log.storage.system.enable is off. In KRaft
// the controllers' own file decides, which DescribeConfigs on a broker need not show.
func (c *check) cluster() {
	switch {
	case c.predatesTiering():
		overrides := slices.DeleteFunc(TieredKeys(), func(key string) bool { return !c.Own[key] })
		c.errorf("Kafka version does not support tiered storage", overrides,
			"cannot use tiered storage, which requires Kafka 3.6 or later: this cluster runs %s. Remove the tiered "+
				"storage settings, or upgrade the cluster.\nFor 2.8.2.tiered on Amazon MSK, set platform = \"msk\".",
			c.Version)
	case !c.tiered():
	case c.System == SupportOff:
		c.errorf("Tiered storage is disabled on the cluster", TieredKeys(),
			"cannot use tiered storage, because the cluster has remote.log.storage.system.enable = false. Remove %s, "+
				"or first enable tiered storage on all brokers and controllers.", RemoteStorageEnable)
	case c.System == SupportUnknown && !c.wasTiered():
		c.warnf("Tiered storage support cannot be checked", keys{RemoteStorageEnable},
			"enables tiered storage, but the provider cannot read remote.log.storage.system.enable. If that is "+
				"false, the apply will fail. %s",
			c.Login.Grant(problem.Cluster, "DescribeConfigs"))
	}
}

// predatesTiering reports whether the cluster is too old for tiered storage (KIP-405). Kafka 3.0 to 3.5 have its
// settings but not the feature. Amazon MSK backported it to 2.8.2.tiered; Apache Kafka 2.8 has no such broker setting.
func (t Tiering) predatesTiering() bool {
	backported := t.Version == Version{2, 8} && (t.MSK || t.System != SupportUnknown)
	return t.Version.Before(3, 6) && !backported
}

// cleanupPolicy: a tiered topic cannot be compacted, not even beside delete. Kafka 4.1
// refuses an empty policy too. KIP-1161 says that such a topic keeps its remote data for
// ever from 4.2 on, but 4.4 still deletes it (RLMExpirationTask).
func (c *check) cleanupPolicy() {
	policy, ok := c.policy()
	about := keys{CleanupPolicy, RemoteStorageEnable}
	const emptyPolicy = "Tiered topic has an empty cleanup.policy"
	switch {
	case !ok || !c.tiered():
	case policy.Compact:
		c.errorf("Tiered topic cannot be compacted", about,
			"has %s, but tiered storage does not support compaction. Set cleanup.policy to delete, or remove %s.",
			c.value(CleanupPolicy), RemoteStorageEnable)
	case policy.Delete:
	case c.Version == Version{4, 1}:
		c.errorf(emptyPolicy, about, "has %s, which Kafka 4.1 rejects on a tiered topic. Set cleanup.policy to delete.",
			c.value(CleanupPolicy))
	default:
		c.warnf(emptyPolicy, about,
			"has %s, but Kafka still enforces %s and %s on a tiered topic. Set cleanup.policy to delete.",
			c.value(CleanupPolicy), RetentionMs, RetentionBytes)
	}
}

// newKeys: a key that this version does not know yet. Where tiering is switched off,
// [check.switchedOff] says what remote.log.delete.on.disable is for.
func (c *check) newKeys() {
	for _, key := range []string{RemoteLogCopyDisable, RemoteLogDeleteOnDisable, RemoteCopyLagMs, RemoteCopyLagBytes} {
		since := KeySince(key)
		switch {
		case !c.Own[key] || c.Unknown[key] || !c.lacks(since) || c.predatesTiering():
		case key == RemoteLogDeleteOnDisable && !c.MSK && c.wasTiered() && c.untiered():
		default:
			c.errorf("Tiered storage setting requires a newer Kafka version", keys{key},
				"sets %s, which requires Kafka %s or later in KRaft mode. Remove the setting.", key, since)
		}
	}
}

// lacks reports whether the cluster is older than a version. With ZooKeeper, 3.9 refuses what came with it
// (LogConfig.validateNoInvalidRemoteStorageConfigsInZK, Apache Kafka 3.9).
func (t Tiering) lacks(since Version) bool {
	return t.Version.Before(since.Major, since.Minor) || t.ZooKeeper && since == Version{3, 9}
}

// leastOnMSK is what tiered topics of Amazon MSK have at least: 48 MiB, 10 minutes, 3 days.
// This and the next rules: MSK Developer Guide, tiered storage and its topic-level configuration.
var leastOnMSK = map[string]int64{SegmentBytes: 48 << 20, SegmentMs: 10 * minuteMs, RetentionMs: 3 * dayMs}

// amazonMSK: what Amazon MSK asks of tiered topics beyond Kafka. Its pages are not always
// clear, and the service has the last word, so these are warnings.
func (c *check) amazonMSK() {
	if !c.MSK {
		return
	}
	before, had := c.Before[CleanupPolicy]
	policy, known := c.policy()
	if c.wasTiered() && had && known && !policy.Compact && !Equal(CleanupPolicy, before, c.After[CleanupPolicy]) {
		c.warnf("cleanup.policy of a tiered topic cannot change on Amazon MSK", keys{CleanupPolicy},
			"is tiered, so Amazon MSK does not allow changing its cleanup policy. Set cleanup.policy to %s again.",
			before)
	}
	if !c.tiered() {
		return
	}
	if c.WasDisabled && !c.wasTiered() {
		c.warnf("Tiered storage cannot be re-enabled on Amazon MSK", keys{RemoteStorageEnable},
			"had tiered storage disabled (it has %s), and Amazon MSK does not allow enabling it again. Create a "+
				"topic with a different name and migrate the clients to it.", MSKDisablePolicy)
	}
	for _, rule := range []struct{ key, title string }{
		{SegmentBytes, "segment.bytes is too small for Amazon MSK"},
		{SegmentMs, "segment.ms is too short for Amazon MSK"},
		{RetentionMs, "retention.ms is too short for Amazon MSK"},
	} {
		if n, ok := c.number(rule.key); ok && n >= 0 && n < leastOnMSK[rule.key] {
			c.warnf(rule.title, keys{rule.key, RemoteStorageEnable},
				"has %s, which is below Amazon MSK's minimum for tiered topics.%s",
				c.value(rule.key), c.offer(rule.key, "at least ", leastOnMSK[rule.key]))
		}
	}
	if n, ok := c.number(RetentionMs); !c.Own[RetentionMs] && ok && (n < 0 || n >= leastOnMSK[RetentionMs]) {
		c.warnf("Tiered topic requires an explicit retention.ms on Amazon MSK", keys{RetentionMs, RemoteStorageEnable},
			"is tiered, so on Amazon MSK it cannot inherit %s.%s", c.value(RetentionMs), c.offer(RetentionMs, "", n))
	}
}

// localRetention: not more than the total; equal is allowed, but not on Amazon MSK.
func (c *check) localRetention() {
	for _, d := range dimensions {
		local, total, ok := c.numbers(d.local, d.total)
		most := c.mostLocal(total)
		if !ok || !c.tiered() || c.stopped() || total < 0 || local == followTotal || local != noLimit && local <= most {
			continue
		}
		severity, title, is := problem.Error, "Local retention exceeds the total retention", "is "+d.longer+" than"
		if local == total { // as Kafka allows
			severity, title, is = problem.Warning, "Local retention must be less than the total retention",
				"on Amazon MSK must be less than"
		}
		both := ""
		if c.Changed[d.total] && !c.Changed[d.local] { // local retention may be another resource's
			both = fmt.Sprintf("\nIf this plan lowers both, apply %s first, or set both in the topic's config.",
				d.local)
		}
		c.add(severity, title, keys{d.local, d.total, RemoteStorageEnable, RemoteLogCopyDisable},
			fmt.Sprintf("has %s, which %s %s. Set %s to at most %s, or raise %s.%s",
				c.value(d.local), is, c.value(d.total), d.local, amount(d.local, most), d.total, both))
	}
}

// mostLocal is the largest local limit beside a total that is a limit; -2 where no number
// is small enough.
func (c *check) mostLocal(total int64) int64 {
	switch {
	case !c.MSK:
		return total
	case total == 0:
		return followTotal
	}
	return total - 1
}

// copyDisabled: while copying is disabled, local retention is the total: the same number,
// or -2 (KIP-950, from 3.9 on).
func (c *check) copyDisabled() {
	if !c.stopped() {
		return
	}
	for _, d := range dimensions {
		local, total, ok := c.numbers(d.local, d.total)
		if ok && local != followTotal && local != total {
			c.errorf("Local retention must equal the total retention when copying is disabled",
				keys{d.local, RemoteLogCopyDisable, d.total, RemoteStorageEnable},
				"has %s and %s = true. When copying is disabled, the brokers must keep new data for the full %s. Set "+
					"%s to -2.",
				c.value(d.local), RemoteLogCopyDisable, d.total, d.local)
		}
	}
}

// copyLag: a segment has to be copied before it may go (KIP-1241, from 4.4 on).
func (c *check) copyLag() {
	for _, d := range dimensions {
		lag, ok := c.number(d.lag)
		limit, okLimit := c.localLimit(d)
		if c.tiered() && !c.Version.Before(4, 4) && ok && okLimit && limit >= 0 && lag > limit {
			c.errorf("Remote copy lag exceeds the local retention", keys{d.lag, d.local, d.total, RemoteStorageEnable},
				"has %s, which exceeds its local retention.%s", c.value(d.lag), c.offer(d.lag, "at most ", limit))
		}
	}
}

// localLimit is what limits data on the brokers of a tiered topic; negative where nothing
// does. A local limit that is refused beside the total counts as what cures it.
func (c *check) localLimit(d dimension) (int64, bool) {
	local, total, ok := c.numbers(d.local, d.total)
	switch {
	case local == followTotal:
		return total, ok
	case total < 0:
		return local, ok
	case local == noLimit:
		local = total
	}
	return max(min(local, c.mostLocal(total)), 0), ok
}

// switchedOff: Kafka switches tiering off only together with the remote data (KIP-950, from
// 3.9 on). Before, it takes the change and leaves the data behind, which is refused by our
// choice; Amazon MSK has a key of its own for it in all its versions. Consent is for one
// change: a flag that the topic has from before is none.
func (c *check) switchedOff() {
	if !c.wasTiered() || !c.untiered() {
		return
	}
	about := keys{RemoteStorageEnable}
	const (
		readOnly = "To stop copying and keep the data until it expires, keep tiered storage enabled, remove the " +
			"local retention and set \"remote.log.copy.disable\" = \"true\"."
		unmanage = "To stop managing tiered storage without changing it, remove its settings from config, or replace " +
			"the kafkastorage_topic_tiered_storage with a removed block that has destroy = false."
	)
	consent := "delete_remote_data_on_disable = true"
	if c.Own[RemoteLogDeleteOnDisable] && !c.After.IsTrue(RemoteLogDeleteOnDisable) {
		consent += " and remove " + RemoteLogDeleteOnDisable
	}
	switch old := c.lacks(Version{3, 9}); {
	case old && !c.MSK:
		c.errorf("Kafka version does not support disabling tiered storage", about,
			"would leave unreadable data behind in the remote tier. Keep tiered storage enabled until the cluster "+
				"runs Kafka 3.9 or later in KRaft mode.\n%s", unmanage)
	case c.MayDelete: // package plan warns, with the amount
	default:
		ways := []string{
			"To accept the loss, set " + consent + ". Before a destroy, apply that first.",
			readOnly, unmanage,
		}
		if old {
			ways = slices.Delete(ways, 1, 2)
		}
		c.errorf("Disabling tiered storage deletes remote data", about,
			"loses %s if tiered storage is disabled.\n%s", c.onlyRemote(), strings.Join(ways, "\n"))
	}
}

// onlyRemote is the data that is lost with the remote tier, by the settings before the
// change. Where copying had stopped they do not tell.
func (c *check) onlyRemote() string {
	var lost []string
	was := check{Tiering: c.Tiering, TieredChange: TieredChange{After: c.Before}}
	for _, d := range dimensions {
		limit, ok := was.localLimit(d)
		total, _ := was.number(d.total)
		switch {
		case !ok || !was.copies() || limit < 0 || total >= 0 && limit >= total:
		case d == byTime:
			lost = append(lost, "older than "+span(limit))
		default:
			lost = append(lost, "beyond the newest "+size(limit)+" of a partition")
		}
	}
	if len(lost) == 0 {
		return "all data that is only in the remote tier"
	}
	return "all data " + strings.Join(lost, " or ")
}
