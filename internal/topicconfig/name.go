// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// MaxName is the longest name that Kafka gives a topic (Topic.java, Apache Kafka 4.4).
const MaxName = 249

// CheckName checks a topic's name by the rules of Topic.java, Apache Kafka 4.4.
func CheckName(name string) error {
	bad := strings.IndexFunc(name, func(r rune) bool { return !isNameCharacter(r) })
	switch {
	case name == "":
		return errors.New("the name is empty")
	case name == "." || name == "..":
		return fmt.Errorf("%q is not allowed, because it refers to a directory", name)
	case bad >= 0:
		return fmt.Errorf("%q contains %q, but only ASCII letters, digits, periods, underscores and hyphens "+
			"are allowed",
			name, []rune(name[bad:])[0])
	case len(name) > MaxName:
		return fmt.Errorf("%q has %d characters, but the maximum is %d", name, len(name), MaxName)
	}
	return nil
}

func isNameCharacter(r rune) bool {
	return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '_' || r == '-'
}

// MetricName is a topic's name as Kafka's metrics have it. Two topics cannot share one (Topic.hasCollision,
// Apache Kafka 4.4).
func MetricName(name string) string {
	return strings.ReplaceAll(name, ".", "_")
}

// internalNames are the topics that Kafka makes and reads itself: the
// internal topics of Topic.java, the metadata log of KRaft, and the metadata of
// tiered storage (TopicBasedRemoteLogMetadataManagerConfig.java), which brokers do
// not flag; Apache Kafka 4.4.
var internalNames = []string{
	"__consumer_offsets", "__transaction_state", "__share_group_state", "__cluster_metadata", "__remote_log_metadata",
}

// IsInternal reports whether a name belongs to a topic of Kafka's own.
func IsInternal(name string) bool {
	return slices.Contains(internalNames, name)
}

// Nearest returns the one of several keys that a misspelt one most likely means;
// empty where none is really near, or two are as near as each other. Case, and
// underscores or dashes in place of dots, never count.
func Nearest(key string, among []string) string {
	folded := fold(key)
	// One slip in five characters is a misspelling, and so are three at most.
	nearest, best, tied := "", min(3, len(folded)/5)+1, false
	for _, candidate := range among {
		switch d := distance(folded, fold(candidate)); {
		case d < best:
			nearest, best, tied = candidate, d, false
		case d == best:
			tied = true
		}
	}
	if tied {
		return ""
	}
	return nearest
}

func fold(key string) string {
	return strings.NewReplacer("_", ".", "-", ".").Replace(strings.ToLower(strings.TrimSpace(key)))
}

// distance is the number of characters to insert, delete, replace or swap with
// their neighbour to turn one text into the other (optimal string alignment).
func distance(a, b string) int {
	var before, above []int
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := 1; i <= len(a); i++ {
		before, above, row = above, row, make([]int, len(b)+1)
		row[0] = i
		for j := 1; j <= len(b); j++ {
			replace := above[j-1]
			if a[i-1] != b[j-1] {
				replace++
			}
			row[j] = min(above[j]+1, row[j-1]+1, replace)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
	}
	return row[len(b)]
}
