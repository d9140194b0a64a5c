// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// InvalidError reports an invalid value of a setting.
type InvalidError struct {
	Key, Value string
	// Want completes the sentence "must be …".
	Want string
}

func (e *InvalidError) Error() string {
	return fmt.Sprintf("%s = %q must be %s", e.Key, e.Value, e.Want)
}

// Validate returns the values that every Kafka version rejects, sorted by key. Version-specific ranges are left to the
// broker, and combinations of settings to [Capabilities.Check].
func (s Settings) Validate() []*InvalidError {
	var invalid []*InvalidError
	for _, key := range s.Keys() {
		spec, _ := SpecOf(key)
		if len(key) > MaxStringBytes || len(s[key]) > MaxStringBytes {
			invalid = append(invalid, &InvalidError{key, s[key], "at most 32,767 bytes long, in both name and value"})
		} else if err := spec.check(s[key]); err != nil {
			invalid = append(invalid, err)
		}
	}
	return invalid
}

// CheckAs validates a value against the type that the cluster reports for the key.
func CheckAs(declared Type, key, value string) *InvalidError {
	return Spec{Key: key, Type: declared}.check(value)
}

func (s Spec) check(value string) *InvalidError {
	normal, err := s.normalize(value)
	if err != nil {
		return err
	}
	if !s.Limits.allows(s.Type, value, normal) {
		return &InvalidError{s.Key, value, s.Limits.describe(s.Key)}
	}
	return nil
}

// allows reports whether a value is within the limits. It needs both the raw and the normalized form.
func (l Limits) allows(as Type, raw, normal string) bool {
	switch {
	case as == Double && l.bounded():
		n, err := strconv.ParseFloat(normal, 64)
		return err == nil && n >= float64(l.Min) && n <= float64(l.Max)
	case l.bounded():
		n, err := strconv.ParseInt(normal, 10, 64)
		return err == nil && n >= l.Min && n <= l.Max && (n != 0 || !l.NotZero)
	case as == List:
		return l.allowsList(raw)
	}

	return len(l.OneOf) == 0 || slices.Contains(l.OneOf, normal)
}

// allowsList checks a raw list. Kafka rejects an empty item, such as after a trailing comma, in a list of enumerated
// values but not in a list of replicas (ThrottledReplicaListValidator, Apache Kafka 4.4).
func (l Limits) allowsList(raw string) bool {
	if strings.TrimSpace(raw) == "" {
		return true
	}

	items := strings.Split(raw, ",")
	for _, item := range items {
		item = strings.TrimSpace(item)
		switch {
		case len(l.OneOf) > 0 && !slices.Contains(l.OneOf, item):
			return false
		case l.Replicas && item != "" && !isReplica(item) && (item != "*" || len(items) > 1):
			return false
		}
	}

	return true
}

// isReplica reports whether text has the form partition:broker.
func isReplica(text string) bool {
	partition, broker, two := strings.Cut(text, ":")
	return two && isDigits(partition) && isDigits(broker)
}

func isDigits(text string) bool {
	return text != "" && strings.Trim(text, "0123456789") == ""
}

func (l Limits) bounded() bool {
	return l.Min != 0 || l.Max != 0
}

// describe completes the sentence "must be …".
func (l Limits) describe(key string) string {
	switch {
	case key == CleanupPolicy:
		return "delete, compact, or both separated by a comma"
	case l.Replicas:
		return "*, or a list of partition:broker such as 0:1,1:2"
	case len(l.OneOf) > 0:
		return "one of " + strings.Join(l.OneOf, ", ")
	case l.NotZero:
		return fmt.Sprintf("%d, or from 1 to %d", l.Min, l.Max)
	case l.Max == math.MaxInt64:
		return "at least " + formatValue(key, l.Min)
	}

	return "from " + formatValue(key, l.Min) + " to " + formatValue(key, l.Max)
}
