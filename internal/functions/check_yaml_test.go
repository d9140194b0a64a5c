// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestCheckYAML_NamesBothLines(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a: 1\nb: 2\n'a': 3":                         `"a" is in line 1 and again in line 3`,
		"- {a: 1,\n   a: 1}":                         `"a" is in line 1 and again in line 2`,
		"a: 'it'':s'\na: 2":                          `"a" is in line 1 and again in line 2`,
		"<<:\n  config:\n    a: 1\n    a: 2":         `"a" is in line 3 and again in line 4`,
		"a: 1\n'<<': {a: 2}":                         `<< in line 2 would replace "a" of line 1`,
		"b: &b {a: 1}\nc: &c {<<: *b}\na: 2\n<<: *c": `<< in line 4 would replace "a" of line 3`,
		"<<: {a: 1}\n<<: {a: 2}":                     `<< sets "a" in line 1 and again in line 2`,

		// OpenTofu 1.12 also merges lists, and lets their last map win.
		"b: &b [{a: 1}]\na: 2\n<<: *b": `<< in line 3 would replace "a" of line 2`,
		"a: 1\n<<: {<<: [{a: 2}]}":     `<< in line 2 would replace "a" of line 1`,
		"<<:\n- {a: 1}\n- {a: 2}":      `<< sets "a" in line 2 and again in line 3`,
	} {
		if err := checkYAML(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

func TestCheckYAML_AcceptsWhatLosesNothing(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"a: {a: 1}\nb: {a: 1}", "[a, 1, a, 1]", "a: |\n  b: 1\n  b: 2", "a: 1\nA: 2",
		"<<: {a: 1}\na: 2", "a: 1\n<<: {b: {a: 2}}", "<<: {<<: {a: 1}, a: 2}", "<<: [{a: 1}, {b: 1}]\na: 2",

		// yamldecode rejects these.
		"", "a: [", "a: *missing", "<<: 1", "<<: [a]", "[a]: 1\n[b]: 2",
	} {
		if err := checkYAML(text); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// entryLine is a line of a generated file.
type entryLine struct {
	depth      int
	key, value string
}

// drawMap returns nested maps without a repetition. Different maps share their keys.
func drawMap(t *rapid.T, depth int) (lines []entryLine) {
	keys := rapid.SampledFrom([]string{"keep", "size", "retention.ms", "orders.a", "a b", "größe"})
	values := rapid.SampledFrom([]string{"7d", "'it'':s'", `"keep: 1"`, "[keep, keep]", "{keep: 1}", "1 # size: 2", ""})

	for _, key := range rapid.SliceOfNDistinct(keys, 1, 4, rapid.ID).Draw(t, "keys") {
		if depth < 3 && rapid.Bool().Draw(t, "is a map") {
			lines = slices.Concat(lines, []entryLine{{depth, key, ""}}, drawMap(t, depth+1))
		} else {
			lines = append(lines, entryLine{depth, key, values.Draw(t, "value")})
		}
	}
	return lines
}

func drawSpelling(t *rapid.T, lines []entryLine) string {
	var text strings.Builder
	end := rapid.SampledFrom([]string{"\n", "\r\n", "\r"}).Draw(t, "line end")
	for _, line := range lines {
		key := rapid.SampledFrom([]string{"%s:", "'%s':", `"%s" :`}).Draw(t, "spelling")
		fmt.Fprint(&text, strings.Repeat("  ", line.depth), fmt.Sprintf(key, line.key), " ", line.value, end)
	}
	return text.String()
}

func TestCheckYAML_FindsAPlantedRepetition(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		lines := drawMap(t, 0)
		if err := checkYAML(drawSpelling(t, lines)); err != nil {
			t.Fatalf("without a repetition: %v", err)
		}

		// The repetition goes to the end of the map that has the original.
		first := rapid.IntRange(0, len(lines)-1).Draw(t, "original")
		depth, key, second := lines[first].depth, lines[first].key, first
		for second < len(lines) && lines[second].depth >= depth {
			second++
		}
		planted := rapid.SampledFrom([]entryLine{
			{depth, key, "1"},
			{depth, "<<", "[{}, {" + key + ": 1}]"},
			{depth, "<<", "{" + key + ": 1}"},
			{depth, "<<", "{other: &anchor {" + key + ": 1}, <<: *anchor}"},
		}).Draw(t, "repetition")

		text := drawSpelling(t, slices.Insert(lines, second, planted))
		got := fmt.Sprint(checkYAML(text))
		for _, want := range []string{key, fmt.Sprintf(`line %d\b`, first+1), fmt.Sprintf(`line %d\b`, second+1)} {
			if !regexp.MustCompile(want).MatchString(got) {
				t.Fatalf("%s does not name %s:\n%s", got, want, text)
			}
		}
	})
}

// chained returns topics whose settings refer to the topic before them, wherever they have an asterisk.
func chained(topics int, settings string) string {
	var text strings.Builder
	text.WriteString("t0: &t0 {}\n")
	for i := range topics {
		fmt.Fprintf(&text, "t%d: &t%[1]d {%s}\n", i+1, strings.ReplaceAll(settings, "*", fmt.Sprint("*t", i)))
	}
	return text.String()
}

// Expanding these aliases would never end. The last line shows that the whole file was checked.
func TestCheckYAML_EndsOnCyclesAndManyAliases(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"an anchor in itself": "a: &a {b: *a, <<: {<<: &c {<<: *c}}}\n",
		"a list in itself":    "a: &a [*a, {<<: *a}]\n",
		"doubling aliases":    chained(1000, "a: *, b: *"),
		"doubling merges":     chained(1000, "<<: *, <<: *"),
		"a chain of merges":   chained(10_000, "<<: *, keep: 7d"),
		"deep nesting":        "a: " + strings.Repeat("{<<: ", 5000) + "{}" + strings.Repeat("}", 5000) + "\n",
	} {
		err := checkYAML(text + "last: {twice: 1, twice: 2}")
		if err == nil || !strings.Contains(err.Error(), "twice") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func BenchmarkCheckYAML(b *testing.B) {
	for _, topics := range []int{100, 1000, 10_000} {
		text := chained(topics, "<<: *, keep: 7d, consumers: [ledger], config: {segment.ms: 86400000}")
		b.Run(fmt.Sprint(topics), func(b *testing.B) {
			for b.Loop() {
				if err := checkYAML(text); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
