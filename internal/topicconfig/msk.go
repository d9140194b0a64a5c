// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

// mskMinimums has the minimums for tiered topics on Amazon MSK. The source of the MSK rules is the MSK Developer Guide,
// tiered storage and its topic-level configuration.
var mskMinimums = map[string]int64{SegmentBytes: 48 << 20, SegmentMs: 10 * minuteMs, RetentionMs: 3 * dayMs}

// checkMSKRestrictions checks Amazon MSK's additional rules for tiered topics. They are only warnings, because the
// documentation is ambiguous in places and the service enforces them itself.
func checkMSKRestrictions(c *check) {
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
	if !c.isTiered() {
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
		if n, ok := c.number(rule.key); ok && n >= 0 && n < mskMinimums[rule.key] {
			c.warnf(rule.title, keys{rule.key, RemoteStorageEnable},
				"has %s, which is below Amazon MSK's minimum for tiered topics.%s",
				c.describe(rule.key), c.suggest(rule.key, "at least ", mskMinimums[rule.key]))
		}
	}

	if n, ok := c.number(RetentionMs); !c.Overridden[RetentionMs] && ok && (n < 0 || n >= mskMinimums[RetentionMs]) {
		c.warnf("Tiered topic requires an explicit retention.ms on Amazon MSK", keys{RetentionMs, RemoteStorageEnable},
			"is tiered, so on Amazon MSK it cannot inherit %s.%s",
			c.describe(RetentionMs), c.suggest(RetentionMs, "", n))
	}
}

// checkMSKLocalRetention warns that Amazon MSK before Kafka 3.9 keeps enforcing local retention after tiered storage is
// disabled. Later versions use the total retention (MSK Developer Guide, disabling tiered storage on a topic).
func checkMSKLocalRetention(c *check) {
	for _, d := range dimensions {
		local, total, ok := c.numbers(d.local, d.total)
		if ok && c.MSK && c.wasTiered() && c.isUntiered() && !c.Version.AtLeast(3, 9) &&
			local >= 0 && (total < 0 || local < total) {
			c.warnf("Local retention still applies on Amazon MSK", keys{d.local, RemoteStorageEnable},
				"has %s, which Amazon MSK enforces even after tiered storage is disabled. For %s to apply, remove %s.",
				c.describe(d.local), c.describe(d.total), d.local)
		}
	}
}
