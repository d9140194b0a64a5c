// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The helpers in this file edit a configuration as a person would who only reads the provider's errors.

// topicValues are the numeric settings of a topic. "partitions" and "replication_factor" are among them, and so are the
// arguments of its tiered storage resource, which begin with "local_".
type topicValues map[string]int64

func (v topicValues) with(other topicValues) topicValues {
	merged := topicValues{}
	maps.Copy(merged, v)
	maps.Copy(merged, other)
	return merged
}

// bulkTopic is one topic of a plan. Topics with the same group are equal.
type bulkTopic struct {
	name, group string
	// today is nil for a new topic.
	today, planned topicValues
	rate           int64
	isTiered       bool
}

func (b bulkTopic) String() string {
	config, arguments, tier := map[string]any{}, "", ""
	for _, key := range slices.Sorted(maps.Keys(b.planned)) {
		switch line := fmt.Sprintf("%s = %d\n  ", key, b.planned[key]); {
		case strings.HasPrefix(key, "local_"):
			tier += line
		case strings.Contains(key, "."):
			config[key] = b.planned[key]
		case key != "partitions":
			arguments += line
		}
	}
	if b.rate > 0 {
		arguments += fmt.Sprintf("throughput_bytes_per_second = %d\n  ", b.rate)
	}
	if b.isTiered && tier == "" {
		config[enableKey] = true
	}

	text := topic(b.name, int(b.planned["partitions"]), arguments+"config = "+string(must(json.Marshal(config))))
	if tier != "" { // with a reference, Terraform would not plan the resource if its topic got an error
		text += fmt.Sprintf("resource \"kafkastorage_topic_tiered_storage\" %q {\n  topic = %[1]q\n  %s\n}\n",
			b.name, tier)
	}
	return text
}

// equalTopics returns new topics whose names are the group and a number.
func equalTopics(group string, count int, rate int64, planned topicValues) (topics bulkPlan) {
	for i := range count {
		topics = append(topics, bulkTopic{name: fmt.Sprint(group, i), group: group, planned: planned, rate: rate})
	}
	return topics
}

type bulkPlan []bulkTopic

func (p bulkPlan) String() string {
	var text strings.Builder
	for _, b := range p {
		text.WriteString(b.String())
	}
	return text.String()
}

// changed returns the topics with other planned values. Today, they have those of p.
func (p bulkPlan) changed(values topicValues) bulkPlan {
	p = slices.Clone(p)
	for i, b := range p {
		p[i].today, p[i].planned = b.planned, b.planned.with(values)
	}
	return p
}

// edit returns the plan with new values for some topics, and how many those are. valuesOf is nil for the others.
func (p bulkPlan) edit(valuesOf func(bulkTopic) topicValues) (edited bulkPlan, topics int64) {
	edited = slices.Clone(p)
	for i, b := range p {
		if values := valuesOf(b); values != nil {
			edited[i].planned, topics = b.planned.with(values), topics+1
		}
	}
	return edited, topics
}

// Each of these sentences has its own topics, so nothing depends on what the message says before it.
var (
	topicSentence = regexp.MustCompile(`(?m)To fit, change only topic "([\w.]+)": set (.*)\.$`)
	capSentence   = regexp.MustCompile(`(?m)(?:To fit, set|each topic needs, at most) (.*?)\.(?: [A-Z]|$)`)
	keepSentence  = regexp.MustCompile(`Keep today's higher "?([a-z._]+)"? on (.*?)\.`)
	leaveSentence = regexp.MustCompile(`Leave (.*?) as planned`)
	undoSentence  = regexp.MustCompile(`(?:The plan (sets|grows) .*?(\d+) (?:existing )?topics: (.*)|` +
		`Topic ("\w+") grows because .*)\. Undo that`)

	writtenSetting = regexp.MustCompile(`([a-z._]+)"? = "?(\d+)`)
	countedClause  = regexp.MustCompile(`^(?:the|these) (\d+) (new|growing) (\w+)`)
)

func valuesIn(text string) topicValues {
	values := topicValues{}
	for _, setting := range writtenSetting.FindAllStringSubmatch(text, -1) {
		values[setting[1]] = number(setting[2])
	}
	return values
}

func isNamed(list string, b bulkTopic) bool { return strings.Contains(list, `"`+b.name+`"`) }

// follow returns the plan after each edit that a message offers.
func (p bulkPlan) follow(t *testing.T, message string) (edits []bulkPlan) {
	t.Helper()
	if undo := undoSentence.FindStringSubmatch(message); undo != nil {
		return []bulkPlan{p.undo(t, undo[1] == "grows", cmp.Or(undo[2], "1"), cmp.Or(undo[3], undo[4]))}
	}
	if sentence := capSentence.FindStringSubmatch(message); sentence != nil {
		spared := p.listed(leaveSentence.FindString(message))
		return []bulkPlan{p.cap(t, sentence[1], spared).keep(message, spared)}
	}

	sentence := topicSentence.FindStringSubmatch(message)
	if sentence == nil {
		return nil
	}
	for option := range strings.SplitSeq(sentence[2], ", or ") {
		edited, _ := p.edit(func(b bulkTopic) topicValues {
			if b.name != sentence[1] {
				return nil
			}
			return valuesIn(option)
		})
		edits = append(edits, edited)
	}
	return edits
}

// listed returns the names in a list. One that is cut off continues with the groups that it names.
func (p bulkPlan) listed(list string) map[string]bool {
	names := map[string]bool{}
	for _, b := range p {
		names[b.name] = isNamed(list, b) || strings.Contains(list, " more") && slices.ContainsFunc(p,
			func(other bulkTopic) bool { return isNamed(list, other) && other.group == b.group })
	}
	return names
}

// isDescribed reports whether a topic is among those of a match of countedClause, which may be nil.
func isDescribed(counted []string, b bulkTopic) bool {
	return counted != nil && (counted[2] == "growing" || b.today == nil) && (counted[3] != "untiered" || !b.isTiered)
}

// undo takes back the change of the listed topics. A list that is cut off continues with those that have the same.
func (p bulkPlan) undo(t *testing.T, isAll bool, count, list string) bulkPlan {
	t.Helper()
	changeOf := func(b bulkTopic) string {
		change := maps.Clone(b.planned)
		maps.DeleteFunc(change, func(key string, value int64) bool { return b.today[key] == value })
		return fmt.Sprint(change)
	}

	first := p[slices.IndexFunc(p, func(b bulkTopic) bool { return isNamed(list, b) })]
	edited, topics := p.edit(func(b bulkTopic) topicValues {
		if isNamed(list, b) || strings.HasSuffix(list, " more") && (isAll || changeOf(b) == changeOf(first)) {
			return b.today
		}
		return nil
	})
	if topics < number(count) {
		t.Errorf("%d topics match %s, not %s", topics, list, count)
	}
	return edited
}

// cap applies each clause to the topics that it lists or describes.
func (p bulkPlan) cap(t *testing.T, clauses string, spared map[string]bool) bulkPlan {
	t.Helper()
	for clause := range strings.SplitSeq(clauses, ", and ") {
		setting, list, _ := strings.Cut(clause, " on ")
		counted, listed := countedClause.FindStringSubmatch(list), p.listed(list)

		for key, value := range valuesIn(setting) {
			var capped int64
			p, capped = p.edit(func(b bulkTopic) topicValues {
				exceeds := b.today[key] <= value && value < b.planned[key]
				if listed[b.name] || isDescribed(counted, b) && exceeds && !spared[b.name] {
					return topicValues{key: value}
				}
				return nil
			})
			if counted != nil && capped != number(counted[1]) {
				t.Errorf("%d topics match: %s", capped, clause)
			}
		}
	}
	return p
}

// keep restores today's value of the listed topics. A list that is cut off continues with all that are above the cap.
func (p bulkPlan) keep(message string, spared map[string]bool) bulkPlan {
	capped := number(writtenSetting.FindStringSubmatch(capSentence.FindString(message))[2])
	for _, sentence := range keepSentence.FindAllStringSubmatch(message, -1) {
		key, list := sentence[1], sentence[2]
		p, _ = p.edit(func(b bulkTopic) topicValues {
			isMeant := isNamed(list, b) || strings.HasSuffix(list, " more") && b.today[key] > capped
			if !isMeant || spared[b.name] {
				return nil
			}
			return topicValues{key: b.today[key]}
		})
	}
	return p
}

// diagnostic is a message as Terraform has received it.
type diagnostic struct {
	Severity, Summary, Detail string
	Snippet                   struct{ Code string }
}

// planInFull saves the plan of a configuration, and returns the exit code and all messages.
func planInFull(w *tftest.Workspace, configuration string) (code int, full []diagnostic) {
	w.T.Helper()
	w.Write(configuration)
	got := w.Run("plan", "-json", "-input=false", "-out=saved")

	for line := range strings.Lines(got.Text) {
		var event struct{ Diagnostic diagnostic }
		d := &event.Diagnostic
		if json.Unmarshal([]byte(line), &event) != nil || d.Detail == "" || strings.Contains(d.Summary, "overrides") {
			continue
		}
		if strings.Count(d.Detail, "\n") >= 12 {
			w.T.Errorf("more than 12 lines:\n%s", d.Detail)
		}
		full = append(full, *d)
	}
	return got.Code, full
}

// limitCauses tells the limits apart by a text of their errors. Every other error is about the storage.
var limitCauses = []string{"max_partitions is", "max_replicas_per_broker is", "beyond any storage limit"}

// rejections returns all errors of a plan that changes a number of topics, and asserts that no limit has two. It has
// none if the plan passes.
func rejections(w *tftest.Workspace, configuration string, changed int) (errors []diagnostic) {
	w.T.Helper()
	logWait(w)
	_, all := planInFull(w, configuration)
	errors = slices.DeleteFunc(all, func(d diagnostic) bool { return d.Severity != "error" })

	seen := map[int]bool{}
	for _, d := range errors {
		cause := slices.IndexFunc(limitCauses, func(text string) bool { return strings.Contains(d.Detail, text) })
		if seen[cause] {
			w.T.Fatalf("one cause has two errors: %+v", errors)
		}
		seen[cause] = true
	}

	for _, d := range errors {
		skipIfIncomplete(w.T, tftest.Result{Text: d.Summary + " " + d.Detail}, changed)
	}
	return errors
}

// expectHarmlessPass asserts that an edited plan passes, and deletes no records.
func expectHarmlessPass(w *tftest.Workspace, edited bulkPlan, errors []diagnostic) {
	w.T.Helper()
	code, full := planInFull(w, edited.String())
	loses := slices.ContainsFunc(full, func(d diagnostic) bool { return strings.Contains(d.Summary, "deleted") })
	if code != tftest.Success || loses {
		w.T.Errorf("after the fix of %+v\nthe plan has %+v\n%s", errors, full, edited)
	}
}

// followErrors returns the plans in which the fixes of all errors are combined, or nil if one of them offers no edit.
func (p bulkPlan) followErrors(t *testing.T, errors []diagnostic) []bulkPlan {
	t.Helper()
	combined := []bulkPlan{p}
	for _, d := range errors {
		var next []bulkPlan
		for _, edited := range p.follow(t, d.Detail) {
			for _, earlier := range combined {
				next = append(next, p.merge(t, earlier, edited))
			}
		}
		combined = next
	}
	return combined
}

// merge combines two edits of the plan, which must not have different values for one setting.
func (p bulkPlan) merge(t *testing.T, first, second bulkPlan) bulkPlan {
	t.Helper()
	merged := slices.Clone(first)
	for i, b := range p {
		for key, value := range second[i].planned {
			if value == b.planned[key] {
				continue
			}
			if other := first[i].planned[key]; other != b.planned[key] && other != value {
				t.Errorf("two errors set %s of %s: to %d and %d", key, b.name, other, value)
			}
			merged[i].planned = merged[i].planned.with(topicValues{key: value})
		}
	}
	return merged
}
