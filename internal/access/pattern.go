// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package access

import (
	"cmp"
	"strings"
)

// Pattern selects the resources that an ACL applies to (KIP-290).
type Pattern struct {
	Type     Type   `json:"type"`
	Name     string `json:"name"` // empty for the [Cluster]
	Prefixed bool   `json:"prefixed"`
}

// ParsePattern is the inverse of [Pattern.Text].
func ParsePattern(kind Type, text string) Pattern {
	stem, endsInAsterisk := strings.CutSuffix(text, "*")
	if !endsInAsterisk || stem == "" {
		return Pattern{Type: kind, Name: text}
	}

	backslashes := len(trailingBackslashes(stem))
	name := stem[:len(stem)-(backslashes+1)/2]
	if backslashes%2 == 1 {
		return Pattern{Type: kind, Name: name + "*"}
	}
	return Pattern{Type: kind, Name: name, Prefixed: true}
}

// Text returns the name as it is written in a configuration. A trailing asterisk marks a prefix unless a backslash
// escapes it. Literal backslashes directly before it are doubled.
func (p Pattern) Text() string {
	if p.Prefixed {
		return p.Name + trailingBackslashes(p.Name) + "*"
	}

	stem, endsInAsterisk := strings.CutSuffix(p.Name, "*")
	if !endsInAsterisk || stem == "" {
		return p.Name
	}
	return stem + trailingBackslashes(stem) + `\*`
}

// String formats the pattern for messages: "topics orders.*".
func (p Pattern) String() string {
	if p.Type == Cluster {
		return string(Cluster)
	}
	return string(p.Type) + " " + p.Text()
}

func (p Pattern) isWildcard() bool { return p.Name == Wildcard && !p.Prefixed }

// covering returns every pattern that matches all the resources that p matches, including p itself.
func (p Pattern) covering() []Pattern {
	if p.Type == Cluster || p.isWildcard() {
		return []Pattern{p}
	}

	patterns := make([]Pattern, 0, len(p.Name)+2)
	patterns = append(patterns, Pattern{Type: p.Type, Name: Wildcard})
	for end := range len(p.Name) {
		patterns = append(patterns, Pattern{Type: p.Type, Name: p.Name[:end+1], Prefixed: true})
	}
	if !p.Prefixed {
		patterns = append(patterns, p)
	}
	return patterns
}

func comparePatterns(a, b Pattern) int {
	return cmp.Or(cmp.Compare(a.Type, b.Type), cmp.Compare(a.Text(), b.Text()))
}

func trailingBackslashes(text string) string { return text[len(strings.TrimRight(text, `\`)):] }
