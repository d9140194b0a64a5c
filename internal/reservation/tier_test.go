// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package reservation_test

import (
	"math/big"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// tier enables tiered storage. An empty local omits local.retention.bytes.
func tier(in reservation.Input, local string) reservation.Input {
	more := topicconfig.Settings{"remote.storage.enable": "true"}
	if local != "" {
		more["local.retention.bytes"] = local
	}
	in.Settings = more.Over(in.Settings)
	return in
}

// with sets one more setting.
func with(in reservation.Input, key, value string) reservation.Input {
	in.Settings = topicconfig.Settings{key: value}.Over(in.Settings)
	return in
}

// Expected sizes per partition, with segments of 1 GiB:
//
//	4 GiB local, 5 segments:         4294967296 + 1073741824 + 2 × 10485760 × 5   =   5473566720
//	100 GiB untiered, 101 segments:  107374182400 + 1073741824 + 2118123520       = 110566047744
//	remote tier, one copy:           107374182400 + 1073741824                    = 108447924224
func TestOf_TieredTopicReservesLocalTier(t *testing.T) {
	t.Parallel()
	const local, total, remote = 5473566720, 110566047744, 108447924224
	big := topic(1, 1, 100*gib, gib, 10*mib, "delete")
	twelve := topic(12, 2, 100*gib, gib, 10*mib, "delete")
	const byTotal, byLocal, fourGiB = topicconfig.RetentionBytes, topicconfig.LocalRetentionBytes, "4294967296"
	tiered := tier(big, fourGiB)
	uncopied := with(tiered, "remote.log.copy.disable", "TRUE")
	for name, c := range map[string]struct {
		in           reservation.Input
		tiered       bool
		limit        string
		want, remote int64
	}{
		"untiered":                      {big, false, byTotal, total, 0},
		"untiered with a local limit":   {with(big, byLocal, fourGiB), false, byTotal, total, 0},
		"tiered":                        {tiered, true, byLocal, local, remote},
		"twelve partitions, two copies": {tier(twelve, fourGiB), true, byLocal, 131365601280, 12 * remote},
		"local follows the total":       {tier(big, "-2"), true, byTotal, total, remote},
		"local is left out":             {tier(big, ""), true, byTotal, total, remote},
		"copying is disabled":           {uncopied, true, byTotal, total, remote},
		"compacted, so not tiered":      {with(tiered, "cleanup.policy", "compact,delete"), false, byTotal, total, 0},
		"compact only":                  {with(tiered, "cleanup.policy", "compact"), false, "", gib, 0},
		"active segment only":           {tier(big, "0"), true, byLocal, 1073741824 + 2*10485760, remote},
	} {
		got, err := kafka.Of(c.in)
		remote, bounded := got.Remote.Bounded()
		if err != nil || got.Unbounded || got.ReservedBytes != c.want || got.Tiered != c.tiered ||
			got.Limit != c.limit || remote != c.remote || !bounded {
			t.Errorf("%s: %+v, %v; want %d, remote %d", name, got, err, c.want, c.remote)
		}
	}

	for _, rule := range []reservation.Rule{eventStreams, platform.MSKExpress.Reservation} {
		got, err := rule.Of(tier(big, "4294967296"))
		if err != nil || got.Tiered || got.PerPartitionBytes != total {
			t.Errorf("%+v must ignore tiered storage: %+v, %v", rule, got, err)
		}
	}

	if got, err := platform.MSK.Reservation.Of(tier(twelve, "4294967296")); err != nil ||
		got.ReservedBytes != 131365601280 {
		t.Errorf("msk: %+v, %v", got, err)
	}
}

func TestOf_TiersAreBoundedIndependently(t *testing.T) {
	t.Parallel()
	const byTotal, byLocal, fourGiB = topicconfig.RetentionBytes, topicconfig.LocalRetentionBytes, "4294967296"
	endless := topic(1, 1, -1, gib, 10*mib, "delete")
	limited := topic(1, 1, gib, gib, 10*mib, "delete")
	kept := topic(1, 1, gib, gib, 10*mib, "")
	for name, c := range map[string]struct {
		in            reservation.Input
		local, remote bool // bounded
		limit, text   string
	}{
		"no total": {tier(endless, fourGiB), true, false, byLocal, "; remote tier without a size limit"},
		"no limit at all": {
			tier(endless, "-2"), false, false, byTotal,
			"no size limit: retention.bytes = -1; remote tier without a size limit",
		},
		"no local limit": {
			tier(limited, "-1"), false, true, byLocal,
			"no size limit: local.retention.bytes = -1; " +
				"remote tier 2147483648 bytes (2.0 GiB), one copy",
		},
		"nothing is ever deleted": {
			tier(kept, "-2"), false, false, "",
			"no size limit: an empty cleanup.policy deletes nothing; remote tier without a size limit",
		},
		"only local data is deleted": {tier(kept, fourGiB), true, false, byLocal, "local.retention.bytes 4294967296"},
		"both tiers are bounded": {
			tier(topic(12, 2, 100*gib, gib, 10*mib, "delete"), fourGiB), true, true, byLocal,
			"12 partitions × 2 replicas × (local.retention.bytes 4294967296 + segment.bytes 1073741824 + " +
				"2 × segment.index.bytes 10485760 × 5 segments) = 131365601280 bytes (122.3 GiB); " +
				"remote tier 1301375090688 bytes (1.1 TiB), one copy",
		},
	} {
		got, err := kafka.Of(c.in)
		if err != nil || got.Unbounded == c.local || (got.Remote == reservation.Unbounded) == c.remote ||
			got.Limit != c.limit || !strings.Contains(got.String(), c.text) {
			t.Errorf("%s: %+v, %v\n%s", name, got, err, got)
		}
	}
}

func TestOf_InvalidOrHugeTieredSettings(t *testing.T) {
	t.Parallel()
	huge, err := kafka.Of(tier(topic(4, 1, 1<<62, gib, mib, "delete"), "1"))
	if err != nil || huge.Remote != reservation.Unbounded || huge.Unbounded {
		t.Errorf("four partitions of 2^62 bytes: %+v, %v", huge, err)
	}

	base := tier(topic(1, 1, gib, gib, mib, "delete"), "1")
	for key, value := range map[string]string{
		"remote.storage.enable": "yes", "remote.log.copy.disable": "1", "local.retention.bytes": "much",
	} {
		if _, err := kafka.Of(with(base, key, value)); err == nil ||
			!strings.Contains(err.Error(), key) {
			t.Errorf("%s = %s: %v", key, value, err)
		}
	}
}

func TestOf_LocalRetentionNeverReservesMore(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		in := genTopic(t)
		in.Settings[topicconfig.CleanupPolicy] = "delete"
		rule := rapid.SampledFrom(rules).Draw(t, "rule")
		total, _ := in.Settings.Integer(topicconfig.RetentionBytes)
		segment, _ := in.Settings.Integer(topicconfig.SegmentBytes)

		// Only the indexes of very many segments can exceed 2^63-1 bytes, which counts as unbounded.
		untiered, err := rule.Of(in)
		if err != nil || untiered.Unbounded && total/segment < 1<<15 {
			t.Fatalf("%+v, %v", untiered, err)
		}

		same, err := rule.Of(tier(in, "-2"))
		if err != nil || same.Amount() != untiered.Amount() ||
			same.PerPartitionBytes != untiered.PerPartitionBytes || same.Tiered != rule.CountsLocalTier {
			t.Fatalf("%+v, %v; untiered %+v", same, err, untiered)
		}

		local := rapid.Int64Range(0, total).Draw(t, "local")
		less, err := rule.Of(tier(in, strconv.FormatInt(local, 10)))
		if err != nil || !less.Unbounded && rule.CountsLocalTier && less.RetentionBytes != local {
			t.Fatalf("local %d: %+v, %v", local, less, err)
		}

		if !untiered.Unbounded && (less.Unbounded || less.ReservedBytes > untiered.ReservedBytes) {
			t.Fatalf("local %d: %+v; untiered %+v", local, less, untiered)
		}
	})
}

func TestFitRetention_ReturnsLimitingSetting(t *testing.T) {
	t.Parallel()
	base := topic(1, 1, 100*gib, gib, 10*mib, "delete")
	// This is exactly the reservation of 4 GiB of local retention.
	budget := big.NewInt(5473566720)
	const byTotal, byLocal, fourGiB = topicconfig.RetentionBytes, topicconfig.LocalRetentionBytes, 4294967296
	small := func(total string) reservation.Input { return tier(with(base, byTotal, total), "5") }
	endless := with(base, "cleanup.policy", "")
	uncopied := with(base, "remote.log.copy.disable", "true")
	for name, c := range map[string]struct {
		rule  reservation.Rule
		in    reservation.Input
		key   string
		bytes int64
		ok    bool
	}{
		"untiered":                       {kafka, base, byTotal, fourGiB, true},
		"local":                          {kafka, tier(base, "53687091200"), byLocal, fourGiB, true},
		"follows the total":              {kafka, tier(base, "-2"), byLocal, fourGiB, true},
		"local without a total":          {kafka, tier(with(base, byTotal, "-1"), "-1"), byLocal, fourGiB, true},
		"never above the total":          {kafka, small("1000"), byLocal, 1000, true},
		"copying is disabled":            {kafka, tier(uncopied, "-2"), byTotal, fourGiB, true},
		"both would have to change":      {kafka, tier(uncopied, "107374182400"), byTotal, 0, false},
		"deletes nothing but local data": {kafka, tier(endless, "-2"), byLocal, fourGiB, true},
		"empty policy":                   {kafka, endless, "", 0, false},
		"compacted":                      {kafka, with(tier(base, "5"), "cleanup.policy", "compact"), "", 0, false},
		"unsupported platform":           {eventStreams, tier(base, "5"), byTotal, fourGiB, true},
	} {
		key, bytes, ok := c.rule.FitRetention(c.in, withinBudget(c.rule, c.in, budget))
		if key != c.key || bytes != c.bytes || ok != c.ok {
			t.Errorf("%s: %q, %d, %v; want %q, %d, %v", name, key, bytes, ok, c.key, c.bytes, c.ok)
		}
	}
}

func withinBudget(rule reservation.Rule, topic reservation.Input, budget *big.Int) func(string, int64) bool {
	return func(key string, bytes int64) bool {
		r, err := rule.Of(with(topic, key, strconv.FormatInt(bytes, 10)))
		return err == nil && !r.Unbounded && big.NewInt(r.ReservedBytes).Cmp(budget) <= 0
	}
}
