// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// firstLine is the first line of a report below its heading, in lower case and without emphasis.
type firstLine string

func firstLineOf(report string) firstLine {
	line := regexp.MustCompile(`(?m)^[^#\n].*`).FindString(report)
	return firstLine(strings.ToLower(strings.ReplaceAll(line, "**", "")))
}

func (l firstLine) says(pattern string) bool {
	return regexp.MustCompile(pattern).MatchString(string(l))
}

// number returns the figure that stands for N in a pattern, or 0.
func (l firstLine) number(pattern string) int {
	match := regexp.MustCompile(strings.Replace(pattern, "N", `([\d,]+)`, 1)).FindStringSubmatch(string(l))
	if match == nil {
		return 0
	}
	return int(parseFigure(match[1]))
}

// messageFigure matches the figure in the first sentence of an error or warning about storage.
const messageFigure = `fills? (?:broker \d|the budget) to [\d,]+%|to be [\d,]+% full|needs? [\d.,]+ [kmgt]ib`

// repeatsFigureOf reports whether the line has the first such figure of Terraform's output, if that has one.
func (l firstLine) repeatsFigureOf(messages tftest.Result) bool {
	return strings.Contains(string(l), regexp.MustCompile(messageFigure).FindString(strings.ToLower(messages.Flat())))
}

func parseFigure(text string) float64 {
	return must(strconv.ParseFloat(strings.ReplaceAll(text, ",", ""), 64))
}

// savedPlan is a part of Terraform's JSON.
type savedPlan struct {
	Resources []struct {
		Type   string `json:"type"`
		Name   string `json:"name"`
		Change struct {
			Actions []string       `json:"actions"`
			Before  map[string]any `json:"before"`
			After   map[string]any `json:"after"`
		} `json:"change"`
	} `json:"resource_changes"`
	Outputs map[string]struct {
		After string `json:"after"`
	} `json:"output_changes"`
}

// changed counts the topics or users for which a resource of some types changes. Their names end the labels.
func (p savedPlan) changed(types ...string) int {
	names := map[string]bool{}
	for _, r := range p.Resources {
		if slices.Contains(types, strings.TrimPrefix(r.Type, "kafkastorage_")) && r.Change.Actions[0] != "no-op" {
			names[r.Name[strings.Index(r.Name, "_")+1:]] = true
		}
	}
	return len(names)
}

func (p savedPlan) unprotected() (topics int) {
	for _, r := range p.Resources {
		if r.Change.Before["deletion_protection"] == true && r.Change.After["deletion_protection"] == false {
			topics++
		}
	}
	return topics
}

// storageNeed bounds what the topics store or reserve in the long run, as a percentage of the capacity.
type storageNeed struct{ least, most float64 }

// appliedFacts are what a plan has really done.
type appliedFacts struct {
	plan          savedPlan
	hasLimit      bool
	lost          []string
	revoked       map[string]bool
	before, after storageNeed
}

func (f appliedFacts) judge(t *testing.T, report string) {
	t.Helper()
	line := firstLineOf(report)
	expect := func(what string, actual, certain, possible int) {
		if actual < certain || actual > certain+possible {
			t.Errorf("%d %s, but the report says: %s", actual, what, line)
		}
	}

	const changes = `[^.]* changes?[.,]`
	topics := f.plan.changed("topic", "topic_tiered_storage")
	expect("topics change", topics, line.number(`\. N topic`+changes), 0)
	expect("users change", f.plan.changed("scram_credential"), line.number("N user"+changes), 0)
	expect("quotas change", f.plan.changed("client_quota"), line.number("N client quota"+changes), 0)
	expect("principals change", f.plan.changed("access"), line.number("acls of N"), 0)
	expect("lose protection", f.plan.unprotected(), line.number("protection from N"), 0)

	expect("lose access", len(f.revoked), line.number("revokes access for N"), line.number("may revoke access for N"))
	expect("lose records", len(f.lost), line.number("deletes records in N"),
		line.number("may delete records in N")+line.number("data loss was not checked for N"))
	if line.says(deniesLoss) {
		expect("lose records", len(f.lost), 0, 0)
	}

	if topics > 0 && !line.says(`fits|the limit|no more storage|storage was|storage warning`) {
		t.Errorf("no verdict on the storage: %s", line)
	}
	f.judgeStorage(t, report)
	judgeTable(t, report)
}

// afterwardsFigure is the size of the budget or a disk after the plan.
const afterwardsFigure = `(?:% to|stays at|is expected at) N%`

// afterwards returns that figure, if the line has it.
func (l firstLine) afterwards() (percent float64, isShown bool) {
	return float64(l.number(afterwardsFigure)), l.says(strings.Replace(afterwardsFigure, "N", `[\d,]+`, 1))
}

var guessCell = regexp.MustCompile(`\+([\d.,]+) (B|KiB|MiB|GiB|TiB) \(a guess\)`)

// guessedPercent adds up the guesses in a report's table of topics, as a percentage of the capacity. No oracle knows
// what a topic without records or a rate will need, but the totals must include what the rows say.
func guessedPercent(report string) (percent float64) {
	bytesIn := map[string]float64{"B": 1, "KiB": 1 << 10, "MiB": 1 << 20, "GiB": 1 << 30, "TiB": 1 << 40}
	for _, cell := range guessCell.FindAllStringSubmatch(report, -1) {
		percent += 100 * parseFigure(cell[1]) * bytesIn[cell[2]] / (3 << 40)
	}
	return percent
}

func (f appliedFacts) judgeStorage(t *testing.T, report string) {
	t.Helper()
	line, guessed := firstLineOf(report), guessedPercent(report)
	least, most := f.after.least+guessed, f.after.most+guessed

	// A figure that admits to omitting topics has no lower bound here. The next plan must start at it, though.
	afterwards, isShown := line.afterwards()
	isComplete := isShown && !line.says("only what is known")

	switch {
	case line.says("fits") && (!f.hasLimit || f.after.least > 85),
		line.says("no more storage") && f.after.least > f.before.least+0.001,
		line.says("the limit") && max(f.before.most, most) < 85,
		isShown && guessed > 0 && !line.says("guessed sizes|known or guessed"),
		isShown && afterwards > most+1,
		isComplete && afterwards < least-1:
		t.Errorf("the topics needed %+v and now need %+v, and %.1f%% are guessed, but the report says: %s",
			f.before, f.after, guessed, line)
	}
}

// judgeTable fails unless the figures in the first line are those of the budget or the disk that it names.
func judgeTable(t *testing.T, report string) {
	t.Helper()
	line := firstLineOf(report)
	afterwards, isShown := line.afterwards()
	if !isShown {
		return
	}

	named := "broker"
	if line.says("the budget (goes|stays|is expected)") {
		named = "budget"
	} else if line.says("a disk of broker") {
		named = fmt.Sprint("broker ", line.number("a disk of broker N"))
	}

	before := afterwards
	if line.says("goes from") {
		before = float64(line.number("goes from N%"))
	}

	var without, with float64
	for _, row := range fillRow.FindAllStringSubmatch(report, -1) {
		if strings.HasPrefix(row[1], named) {
			without, with = max(without, parseFill(row[2])), max(with, parseFill(row[3]))
		}
	}
	if max(math.Abs(before-without), math.Abs(afterwards-with)) > 1 { // the line has no decimals
		t.Errorf("the table has %.1f%% and %.1f%%, but the report says: %s", without, with, line)
	}
}

// judgeWarnings fails if the line is more reassuring than what Terraform has printed.
func judgeWarnings(t *testing.T, line firstLine, planned tftest.Result) {
	t.Helper()
	planned.Text = regexp.MustCompile(`(?ms)^Warning: .*`).FindString(planned.Text) // the outputs quote older ones
	warnings := firstLine(strings.ToLower(planned.Flat()))
	aboutStorage := warnings.says(`warning: (storage|topic growth|topic has no size|new size|replaced topic|disk)`)

	switch {
	case aboutStorage && line.says("fits"),
		warnings.says("topic growth is unknown") && !line.says("not checked"),
		warnings.says("warning: (records|topic with data)") && line.says(deniesLoss),
		!line.repeatsFigureOf(planned):
		t.Errorf("the report says: %s\n%s", line, planned.Text)
	}
}

// judgeDataSource allows for what the data source says that it does not cover: deletions and other resources.
func (f appliedFacts) judgeDataSource(t *testing.T, report string) {
	t.Helper()
	line := firstLineOf(report)
	t.Log("data source:", line)

	if line.says(deniesLoss+"|no (topic )?change") || !line.says("only the listed topics") ||
		line.number("deletes records in N") > len(f.lost) ||
		line.number(`\. N topics? change`) > f.plan.changed("topic") {
		t.Errorf("%v lose records, but the data source says: %s", f.lost, line)
	}

	isAbove, isExceeded := line.says("rejected|the limit"), f.plan.Outputs["exceeded"].After == "true"
	isOnlyWarned := line.says("checked") && line.says("warnings") // under enforcement = "warn"
	if isAbove != isExceeded && (isAbove || !isOnlyWarned) {
		t.Errorf("limit_exceeded is %t, but the data source says: %s", isExceeded, line)
	}

	judgeTable(t, report)
	if f.plan.changed("topic_tiered_storage") == 0 { // the facts include such a change, which it cannot see
		f.judgeStorage(t, report)
	}
}
