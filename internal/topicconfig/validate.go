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
// broker, and combinations of settings to [Tiering.Check].
func (s Settings) Validate() []*InvalidError {
	var invalid []*InvalidError
	for _, key := range s.Keys() {
		spec, _ := SpecOf(key)
		if err := spec.check(s[key]); err != nil {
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
	if !s.Limits.allow(s.Type, value, normal) {
		return &InvalidError{s.Key, value, s.Limits.want(s.Key)}
	}
	return nil
}

// allow reports whether a value is within the limits. It needs both the raw and the normalized form.
func (l Limits) allow(as Type, written, normal string) bool {
	switch {
	case as == Double && l.bounded():
		n, err := strconv.ParseFloat(normal, 64)
		return err == nil && n >= float64(l.Least) && n <= float64(l.Most)
	case l.bounded():
		n, err := strconv.ParseInt(normal, 10, 64)
		return err == nil && n >= l.Least && n <= l.Most && (n != 0 || !l.NotZero)
	case as == List:
		return l.allowList(written)
	}

	return len(l.Words) == 0 || slices.Contains(l.Words, normal)
}

// allowList checks a raw list. Kafka rejects an empty item, such as after a trailing comma, in a list of enumerated
// values but not in a list of replicas (ThrottledReplicaListValidator, Apache Kafka 4.4).
func (l Limits) allowList(written string) bool {
	if strings.TrimSpace(written) == "" {
		return !l.Filled
	}

	items := strings.Split(written, ",")
	for _, item := range items {
		item = strings.TrimSpace(item)
		switch {
		case len(l.Words) > 0 && !slices.Contains(l.Words, item):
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
	return l.Least != 0 || l.Most != 0
}

// want completes the sentence "must be …".
func (l Limits) want(key string) string {
	switch {
	case key == CleanupPolicy:
		return "delete, compact, or both separated by a comma"
	case l.Replicas:
		return "*, or a list of partition:broker such as 0:1,1:2"
	case len(l.Words) > 0:
		return "one of " + strings.Join(l.Words, ", ")
	case l.NotZero:
		return fmt.Sprintf("%d, or from 1 to %d", l.Least, l.Most)
	case l.Most == math.MaxInt64:
		return "at least " + amount(key, l.Least)
	}

	return "from " + amount(key, l.Least) + " to " + amount(key, l.Most)
}
