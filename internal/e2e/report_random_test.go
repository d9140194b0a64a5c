// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Each cluster gets a series of random plans, which are applied if they pass. The judge reads the first line as a
// reviewer would, and compares it with Terraform's plan and with what has happened to the cluster.
func TestReport_FirstLineOfRandomPlansIsTrue(t *testing.T) {
	t.Parallel()
	testenv.SkipShort(t)

	const plansPerCluster = 3
	platforms := append(platform.All(), platform.Kafka, platform.MSK) // these two have the most kinds of changes
	for seed := range max(1, tftest.CasesOr(plansPerCluster*len(platforms))/plansPerCluster) {
		p := platforms[seed%len(platforms)]
		t.Run(fmt.Sprint(seed, "_", p.Name), func(t *testing.T) {
			t.Parallel()
			c := newReportedCluster(t, rand.New(rand.NewPCG(1, uint64(seed))), p)
			for step := range plansPerCluster {
				c.play(step + 1)
			}
		})
	}
}

// reportedCluster has three disks of 1 TiB, and four topics that each get 18 GiB a day, one of them only on
// every second day.
type reportedCluster struct {
	*tftest.Workspace
	random   *rand.Rand
	platform platform.Platform
	fake     *kafkatest.Fake
	replicas *kafkatest.FakeReassignments
	auditor  *kafkatest.Auditor
	file     reportFile

	quota   string
	applied reportModel
}

func newReportedCluster(t *testing.T, r *rand.Rand, p platform.Platform) *reportedCluster {
	t.Helper()
	fake := kafkatest.StartFake(t, tieredFake())
	replicas := fake.Reassignments(t)
	replicas.FreeRemovedReplicas()
	c := &reportedCluster{
		Workspace: tftest.NewWorkspace(t, ""), random: r, platform: p, fake: fake, replicas: replicas,
		auditor: kafkatest.NewAuditor(t, fake.Bootstrap()),
		applied: reportModel{
			topics: map[string]modelTopic{}, allowed: map[string]string{}, denied: map[string]string{},
			passwords: map[string]string{}, quotas: map[string]string{"ann": "1000"},
		},
	}
	if p.InsteadOfACLs == "" {
		c.applied.allowed = map[string]string{"ann": "a", "bob": "b"}
	}
	if p.InsteadOfUsers == "" {
		c.applied.passwords = map[string]string{"ann": "secret-1", "bob": "secret-1"}
	}

	var limitGiB int64
	if !p.HasDisks {
		limitGiB = oneOf[int64](r, 0, 24, 24)
	}

	var topics []kafkatest.FakeTraffic
	for i := range 4 {
		name := fmt.Sprint("topic", i)
		c.applied.topics[name] = modelTopic{
			partitions: 6, replicas: 3, days: 7, limitGiB: limitGiB, isProtected: i == 0,
		}
		topics = append(topics, kafkatest.FakeTraffic{
			Topic: name, Partitions: 6, Retention: 7 * 24 * time.Hour,
			StoredBytes: 7 * 18 << 30, BytesPerDay: 18 << 30, LastDayBytes: 18 << 30,
		})
	}

	idleDays := oneOf(r, []int{0, 2, 4, 6}, []int{1, 3, 5})
	topics[3].IdleDays, topics[3].StoredBytes = idleDays, int64(7-len(idleDays))*18<<30
	if err := fake.SimulateTraffic(1<<40, topics); err != nil {
		t.Fatal(err)
	}

	c.write(c.applied, 0, "adopt_existing = true")
	c.Apply(tftest.Success)
	c.file, c.quota = reportTo(c.Workspace), randomQuota(r, p)
	return c
}

// randomQuota returns a limit of 85% of the disks or of a budget of their size, or none.
func randomQuota(r *rand.Rand, p platform.Platform) string {
	budget := "capacity_bytes = 3298534883328"
	switch {
	case r.IntN(12) == 0:
		return ""
	case p.HasDisks:
		budget = oneOf(r, "", "", budget, budget+"\naccounting = \"measured\"")
	case !p.Reservation.CountsReplicas:
		budget = "capacity_bytes = 1099511627776"
	}
	return fmt.Sprintf("storage_quota {\nlimit_percent = 85\nenforcement = %q\n%s\n}",
		oneOf(r, "error", "error", "warn"), budget)
}

func (c *reportedCluster) write(m reportModel, step int, provider string) {
	c.Header = providerBlock(c.fake.Bootstrap(), fmt.Sprintf("platform = %q\nadvice = false\nclient_id = %s\n%s",
		c.platform.Name, m.value("provider", "test"), provider))
	c.Write(m.configuration(step))
}

// play plans one edit. A pipeline's plan may have fewer permissions than its apply.
func (c *reportedCluster) play(step int) {
	next, restore := c.applied.edited(c.random, c.platform), func() int { return 0 }
	isLimited := c.random.IntN(6) == 0
	if isLimited && c.random.IntN(3) > 0 {
		restore = denyDisks(c.T, c.fake)
	} else if isLimited {
		restore = c.fake.Fail(c.T, kafkatest.Fault{Request: "ListOffsets", Code: "TOPIC_AUTHORIZATION_FAILED"})
	}

	c.write(next, step, c.quota)
	planned := c.Run(append([]string{"plan", "-no-color", "-out=saved"}, next.replaced...)...)
	restore()

	report := c.file.take()
	report.Omits(c.T, "secret-")
	line := firstLineOf(report.Text)
	c.T.Logf("plan %d: %s\n%+v\n%s", step, line, next, report.Text)
	if line.says("rejected") != (planned.Code == tftest.Failure) {
		c.T.Fatalf("exit code %d:\n%s", planned.Code, planned.Text)
	}
	if planned.Code == tftest.Failure { // nothing is applied; the simulations of storagelimit judge rejections
		if line.says("does not fit") != (planned.Count("Error: "+titleLimit) > 0) || line.says("fits|"+deniesLoss) {
			c.T.Errorf("the rejection has another cause:\n%s", planned.Text)
		}
		if _, errors, _ := strings.Cut(planned.Text, "Error: "); !line.repeatsFigureOf(tftest.Result{Text: errors}) {
			c.T.Errorf("the report has another figure:\n%s", planned.Text)
		}
		return
	}

	judgeWarnings(c.T, line, planned)

	var saved savedPlan
	c.Show(&saved, "saved")
	facts := c.apply(next, saved, !isLimited && next.unknown == "")
	facts.judge(c.T, report.Text)
	if output := saved.Outputs["report"].After; output != "" {
		facts.judgeDataSource(c.T, output)
	}

	// The next plan would see the disks, offsets or values that this one could not, so it starts from other figures.
	if !isLimited && !line.says("not known") {
		c.expectNextPlanToStartAt(report.Text, step)
	}
}

// apply expects a saved plan to apply. The limit may only stop that if the plan could not check everything.
func (c *reportedCluster) apply(next reportModel, saved savedPlan, isChecked bool) appliedFacts {
	facts := appliedFacts{plan: saved, hasLimit: c.quota != "", before: c.needs(), revoked: map[string]bool{}}
	acls, users := c.auditor.ACLs(), c.auditor.Credentials()

	if !isChecked {
		c.Env["KAFKASTORAGE_ENFORCEMENT"] = "off"
	}
	c.MustRun(tftest.Success, "apply", "-no-color", "saved")
	delete(c.Env, "KAFKASTORAGE_ENFORCEMENT")
	c.applied, c.applied.unknown = next, ""

	c.replicas.ElectLeaders(c.T)
	if actions := plannedActions(c.MustRun(tftest.Success, "plan", "-json")); len(actions) > 0 {
		c.T.Errorf("the next plan has %v", actions)
	}
	c.file.take()

	facts.lost, facts.after = c.fake.ApplyRetention(), c.needs()
	note := func(these, without []string, word string) {
		for _, object := range these {
			if strings.Contains(object, word) && !slices.Contains(without, object) {
				facts.revoked[strings.TrimPrefix(strings.Fields(object)[0], "User:")] = true
			}
		}
	}
	note(acls, c.auditor.ACLs(), "ALLOW")
	note(c.auditor.ACLs(), acls, "DENY")
	note(users, c.auditor.Credentials(), "SCRAM")
	return facts
}

// needs multiplies each topic's rate by the retention that the cluster has for it.
func (c *reportedCluster) needs() (n storageNeed) {
	for name, t := range c.applied.topics {
		overrides, partitions := c.fake.Overrides(name), float64(c.fake.Partitions(name))
		number := func(key string) float64 {
			value, _ := strconv.ParseFloat(overrides[key], 64)
			return value
		}

		days := number("retention.ms") / 86_400_000
		if overrides["remote.storage.enable"] == "true" {
			days = number("local.retention.ms") / 86_400_000
		}

		traffic, declared := c.fake.Simulated(name), float64(t.bytesPerSecond*86_400)
		perDay := max(float64(traffic.BytesPerDay), declared)
		least, most := perDay*days, perDay*(days+1) // ApsaraMQ deletes once a day
		if traffic.IdleDays != nil {                // such loads are only a worst case
			least = max(declared*days, float64(traffic.StoredBytes))
		}
		if limit := number("retention.bytes") * partitions; limit > 0 {
			least, most = min(least, limit), limit*1.03 // with the indexes
		}
		if t.isCompacted {
			least, most = 0, max(most, float64(traffic.StoredBytes))
		}

		percentPerByte := 100 * float64(t.replicas) / (3 << 40)
		n.least, n.most = n.least+least*percentPerByte, n.most+(most+partitions*(2<<30))*percentPerByte
	}
	return n
}

// fillRow has the name of the budget or a disk, and its figures without and with the plan.
var fillRow = regexp.MustCompile(`\| (budget|broker \d) \(.*?\) \| \S+ \| (\S+) \| (\S+) \|`)

// parseFill reads a cell of such a row. "unknown" stands for a total to which no topic could be added.
func parseFill(cell string) float64 {
	if cell == "unknown" {
		return 0
	}
	return parseFigure(strings.TrimSuffix(cell, "%"))
}

// expectNextPlanToStartAt compares the figures for afterwards with those from which a further plan starts. That
// plan finds the guessed topics empty.
func (c *reportedCluster) expectNextPlanToStartAt(report string, step int) {
	rows := fillRow.FindAllStringSubmatch(report, -1)
	if rows == nil {
		return
	}

	c.write(c.applied, step, c.quota)
	c.Write(c.applied.configuration(step) + topic("probe", 3, "replication_factor = 3"))
	c.Run("plan")

	start := map[string]float64{}
	for _, row := range fillRow.FindAllStringSubmatch(c.file.take().Text, -1) {
		start[row[1]] = parseFill(row[2])
	}

	var largest float64
	for _, row := range rows {
		largest = max(largest, math.Abs(parseFill(row[3])-guessedPercent(report)-start[row[1]]))
	}
	c.T.Logf("afterwards is off by %.1f points", largest)
	if largest > 1 {
		c.T.Errorf("plan %d: the next plan starts at %v", step, start)
	}
}
