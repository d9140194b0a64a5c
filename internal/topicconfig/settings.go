// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Settings maps Kafka setting names to values. A setting is unset only if its key is absent.
type Settings map[string]string

// Over merges s and base into a new map, in which s takes precedence.
func (s Settings) Over(base Settings) Settings {
	merged := make(Settings, max(len(base), len(s))) // most keys are in both
	maps.Copy(merged, base)
	maps.Copy(merged, s)
	return merged
}

// Keys returns the sorted keys.
func (s Settings) Keys() []string {
	return slices.Sorted(maps.Keys(s))
}

// Alteration is the difference between two sets of overrides.
type Alteration struct {
	// Set contains the added and changed settings.
	Set Settings
	// Remove lists the keys that revert to the cluster default.
	Remove []string
}

// Empty reports whether nothing changes.
func (c Alteration) Empty() bool {
	return len(c.Set) == 0 && len(c.Remove) == 0
}

// Diff returns the change from one set of overrides to another. It ignores values that are [Equal].
func Diff(from, to Settings) Alteration {
	change := Alteration{Set: Settings{}}
	for key, value := range to {
		if old, had := from[key]; !had || !Equal(key, old, value) {
			change.Set[key] = value
		}
	}

	for _, key := range from.Keys() {
		if _, keeps := to[key]; !keeps {
			change.Remove = append(change.Remove, key)
		}
	}
	return change
}

// Equal reports whether a and b are equivalent values of a setting. Values that cannot be parsed are equal only if they
// are identical.
func Equal(key, a, b string) bool {
	spec, _ := SpecOf(key)
	return spec.equal(a, b)
}

// EqualAs is like [Equal], but uses the type that the cluster reports for the key.
func EqualAs(declared Type, key, a, b string) bool {
	return Spec{Key: key, Type: declared}.equal(a, b)
}

func (s Spec) equal(a, b string) bool {
	if a == b {
		return true
	}
	normalA, errA := s.normalize(a)
	normalB, errB := s.normalize(b)
	return errA == nil && errB == nil && normalA == normalB
}

// Normalize returns the canonical form of a value, or an [*InvalidError]: decimal integers, lowercase booleans, the
// shortest form of a double, and lists without spaces. cleanup.policy is sorted and deduplicated. Any negative
// retention.bytes becomes -1 (UnifiedLog.java), and surrounding whitespace is trimmed (ConfigDef.parseType, both Apache
// Kafka 4.4).
func Normalize(key, value string) (string, error) {
	spec, _ := SpecOf(key)
	normal, err := spec.normalize(value)
	if err != nil {
		return "", err
	}
	return normal, nil
}

func (s Spec) normalize(value string) (string, *InvalidError) {
	trimmed := strings.TrimSpace(value)
	switch s.Type {
	case Bool:
		lower := strings.ToLower(trimmed)
		if lower != "true" && lower != "false" {
			return "", &InvalidError{s.Key, value, "true or false"}
		}
		return lower, nil
	case Int, Long:
		n, err := s.integer(value)
		if err != nil {
			return "", err
		}
		if s.Key == RetentionBytes {
			n = max(n, -1)
		}
		return strconv.FormatInt(n, 10), nil
	case Double:
		n, err := strconv.ParseFloat(trimmed, 64)
		if err != nil {
			return "", &InvalidError{s.Key, value, "a decimal number such as 0.5"}
		}
		return strconv.FormatFloat(n, 'g', -1, 64), nil
	case List:
		items := splitList(trimmed)
		if s.Key == CleanupPolicy {
			slices.Sort(items)
			items = slices.Compact(items)
		}
		return strings.Join(items, ","), nil
	case String:
	}

	return trimmed, nil
}

// Integer parses a setting as Kafka would. The error is an [*InvalidError].
func (s Settings) Integer(key string) (int64, error) {
	spec, _ := SpecOf(key)
	n, err := spec.integer(s[key])
	if err != nil {
		return 0, err
	}
	return n, nil
}

// integer parses a 32-bit int or a 64-bit long (ConfigDef.parseType, Apache Kafka 4.4).
func (s Spec) integer(value string) (int64, *InvalidError) {
	bits, want := 64, "a whole number from -9223372036854775808 to 9223372036854775807"
	if s.Type == Int {
		bits, want = 32, "a whole number from -2147483648 to 2147483647"
	}

	n, err := strconv.ParseInt(strings.TrimSpace(value), 10, bits)
	if err != nil && !errors.Is(err, strconv.ErrRange) {
		want = "a whole number in decimal digits" + conversionHint(s.Key, strings.TrimSpace(value))
	}
	if err != nil {
		return 0, &InvalidError{s.Key, value, want}
	}

	return n, nil
}

// conversionHint converts a value with a unit, because a YAML file cannot call a function, and names that function too.
// It never suggests a number of its own, which could delete records.
func conversionHint(key, value string) string {
	const hint = ". Write %s or, in a Terraform file, provider::kafkastorage::%s(%q)"

	switch {
	case strings.HasSuffix(key, ".ms"):
		if !strings.Contains(value, "M") { // which can mean months
			value = strings.ToLower(value)
		}
		if ms, err := units.ParseMs(value); err == nil {
			return fmt.Sprintf(hint, formatValue(key, ms), "parse_duration_ms", value)
		}
		return ". provider::kafkastorage::parse_duration_ms converts whole numbers with the units w, d, h, min and s"
	case strings.HasSuffix(key, ".bytes"):
		if match := ambiguousSize.FindStringSubmatch(value); match != nil {
			value = match[1] + strings.ToUpper(match[2]) + "iB"
		}
		if bytes, err := units.ParseBytes(value); err == nil {
			return fmt.Sprintf(hint, formatValue(key, bytes), "parse_bytes", value)
		}
		return ". provider::kafkastorage::parse_bytes converts numbers with the units KiB, MiB, GiB and TiB"
	}
	return ""
}

// ambiguousSize matches a size such as 10GB or 10g, whose unit can be a power of 1000 or of 1024.
var ambiguousSize = regexp.MustCompile(`(?i)^([0-9.]+) *([kmgtpe])b?$`)

// Policy is a parsed cleanup.policy.
type Policy struct {
	// Delete enables time-based and size-based retention.
	Delete bool
	// Compact enables log compaction.
	Compact bool
}

// Policy parses cleanup.policy. An empty policy has both fields false; Kafka 4.2 and later then keep the data forever.
// The error is an [*InvalidError].
func (s Settings) Policy() (Policy, error) {
	var policy Policy
	for _, word := range splitList(s[CleanupPolicy]) {
		switch word {
		case "delete":
			policy.Delete = true
		case "compact":
			policy.Compact = true
		default:
			return Policy{}, &InvalidError{CleanupPolicy, s[CleanupPolicy], cleanupPolicies.describe(CleanupPolicy)}
		}
	}

	return policy, nil
}

// IsTiered reports whether the settings enable tiered storage.
func (s Settings) IsTiered() bool {
	return s.IsTrue(RemoteStorageEnable)
}

// DefaultsFor returns what a new topic with some overrides gets of the defaults s. Kafka has no default for tiered
// storage. If new topics are tiered, the service adds the override when it creates them, and leaves out the compacted
// ones (ClassicTopicRemoteStorageForceCreateTopicInterceptor, aiven/inkless).
func (s Settings) DefaultsFor(overrides Settings) Settings {
	if policy, _ := overrides.Policy(); !policy.Compact || !s.IsTiered() {
		return s
	}
	return Settings{RemoteStorageEnable: "false"}.Over(s)
}

// IsTrue returns a boolean setting, or false if it is missing or invalid.
func (s Settings) IsTrue(key string) bool {
	return Equal(key, s[key], "true")
}

// splitList splits a comma-separated list, trims the items and drops empty ones.
func splitList(value string) []string {
	var items []string
	for item := range strings.SplitSeq(value, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}
