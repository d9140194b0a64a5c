// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework/datasource"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/report"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfrun"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

var _ datasource.DataSourceWithConfigure = (*reservedStorageDataSource)(nil)

type reservedStorageDataSource struct{ dataSource }

func newReservedStorageDataSource() datasource.DataSource {
	return &reservedStorageDataSource{dataSource{name: "reserved_storage"}}
}

// Read counts the planned topics exactly as the topic resource does, but in a separate ledger.
func (d *reservedStorageDataSource) Read(
	ctx context.Context, req datasource.ReadRequest, resp *datasource.ReadResponse,
) {
	var model reservedStorageModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &model)...)
	if resp.Diagnostics.HasError() {
		return
	}

	v, diags := d.session.read(ctx)
	resp.Diagnostics.Append(diags...)
	if d.session.settings.LimitUnknown {
		resp.Diagnostics.Append(tfrun.ClusterUnknown())
	}
	if resp.Diagnostics.HasError() {
		return
	}

	c := v.clusterInfo
	changes, diags := model.changes(c, d.session.limiter.usesDisks())
	resp.Diagnostics.Append(diags...)
	if resp.Diagnostics.HasError() {
		return
	}

	ledger, quota := d.session.limiter.newLedger(ctx, c, v), d.session.settings.Quota
	var proposals []storagelimit.Proposal
	for _, change := range changes {
		proposals = append(proposals, storagelimit.ProposalOf(&c.Cluster, change, nil))
		ledger.Add(proposals[len(proposals)-1])
	}
	for _, name := range model.ReleasedTopics {
		ledger.Add(storagelimit.Proposal{Topic: name, Deletes: true})
	}

	// The diagnostics, the report and limit_exceeded all come from this one judgment.
	judged := d.judge(ctx, c, ledger, proposals)
	problems := d.enforcement(model.Enforce.ValueBool()).Relax(upToFirstError(judged))
	problems = d.checkTotals(ctx, c, ledger, problems)
	if model.Enforce.ValueBool() {
		problems = append(problems, warnNothingToEnforce(d.session.settings)...)
	}
	for i, p := range problems {
		if p.Kind == problem.LimitExceeded && p.Severity == problem.Error {
			problems[i].Cause = "" // the resources have another ledger, whose excess needs its own error
		}
	}
	atPlannedTopics := func(string) path.Path { return path.Root("planned_topics") }
	resp.Diagnostics.Append(d.session.reporter.Report(problems, atPlannedTopics)...)
	if resp.Diagnostics.HasError() {
		return
	}

	noDisks := whyNoDisks(ctx, c, v, d.session.limiter.usesDisks())
	shown := d.rows(ctx, c, changes, model.ReleasedTopics).plan(d.session.settings, ledger, noDisks)
	if quota.Enforced() {
		shown.Problems = quota.Enforcement.Relax(judged)
	}

	model.Report = types.StringValue(shown.Output())
	review := storagelimit.NewReview(ledger, model.ReleasedTopics, problem.HasError(judged))
	model.setTotals(review.With(shown.Storage))
	model.setTopics(c, changes)
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
}

// warnNothingToEnforce accepts a partition limit alone, unless a percentage shows that storage was meant too.
func warnNothingToEnforce(settings providerconfig.Settings) []problem.Problem {
	var fix string
	switch {
	case !settings.Quota.HasLimit():
		fix = "Add a storage_quota block with capacity_bytes to the provider, or remove enforce."
	case settings.IgnoresPercentage:
		fix = "Set capacity_bytes in the provider's storage_quota block."
	default:
		return nil
	}

	return []problem.Problem{problem.Warnf("", "No storage limit is configured",
		"The data source has enforce = true, but the provider has no storage limit, so topics of any size pass. %s",
		fix)}
}

// enforcement follows enforce, which the provider block can only make stricter. The environment overrides both.
func (d *reservedStorageDataSource) enforcement(enforce bool) storagelimit.Enforcement {
	settings := d.session.settings
	switch {
	case !enforce:
		return storagelimit.Off
	case settings.EnforcementSource == providerconfig.FromEnvironment,
		settings.Quota.Enforcement == storagelimit.Strict:
		return settings.Quota.Enforcement
	}
	return storagelimit.Error
}

// judge returns what the topic resources would report if the limit failed the plan. The topics that grow most come
// first.
func (d *reservedStorageDataSource) judge(
	ctx context.Context, c *clusterInfo, ledger *storagelimit.Ledger, proposals []storagelimit.Proposal,
) []problem.Problem {
	limiter, enforcement := d.session.limiter, d.session.settings.Quota.Enforcement.Failing()
	check := storageCheck{
		limiter: limiter, cluster: c, ledger: ledger, enforcement: enforcement, repeats: &problem.Repeats{},
	}

	growth := map[string]int64{}
	for _, change := range proposals {
		growth[change.Topic] = ledger.GrowthOf(change.Topic).Bytes
	}
	slices.SortStableFunc(proposals, func(a, b storagelimit.Proposal) int {
		return cmp.Compare(growth[b.Topic], growth[a.Topic])
	})

	var problems []problem.Problem
	for _, change := range proposals {
		found := check.judge(ctx, change, nil)
		if !change.KeepsSettings {
			found = append(found, limiter.checkCoverage(c, change, enforcement)...)
		}
		problems = append(problems, check.repeats.Shorten(change.Topic, found)...)
	}
	return problems
}

func upToFirstError(problems []problem.Problem) []problem.Problem {
	if i := slices.IndexFunc(problems, func(p problem.Problem) bool { return p.Severity == problem.Error }); i >= 0 {
		return problems[: i+1 : i+1]
	}
	return problems
}

// rows returns the report's topics, with the records that they lose.
func (d *reservedStorageDataSource) rows(
	ctx context.Context, c *clusterInfo, changes []plan.Change, released []string,
) *reportedTopics {
	topics, checker := newReportedTopics(), d.session.loss
	for _, change := range changes {
		if change.Empty() {
			continue
		}

		result := topicResult{change: &change, isValid: true}
		result.Name, result.IsNew = change.After.Name, change.Before == nil
		if loss, loses := c.Loss(result.Name, c.Result(change)); loses {
			result.measured = measureLoss(loss, checker.evidenceOf(ctx, result.Name, loss))
		}
		topics.add(ctx, c, d.session.client, result)
		topics.addWarnings(c.Check(change))
	}

	for _, name := range released {
		if _, exists := c.Topics[name]; exists {
			measured := measureLoss(c.Deletion(name), checker.contents(ctx, c, name, false))
			topics.merge(c, topicResult{Topic: report.Topic{Name: name, IsDeleted: true}, measured: measured})
		}
	}
	return topics
}

// checkTotals adds to the problems of the planned topics what is missing from the totals, even if nothing grows.
func (d *reservedStorageDataSource) checkTotals(
	ctx context.Context, c *clusterInfo, ledger *storagelimit.Ledger, problems []problem.Problem,
) []problem.Problem {
	limiter, quota := d.session.limiter, d.session.settings.Quota
	if problem.HasError(problems) {
		return problems
	}

	isMeasured := quota.Accounting == storagelimit.Measured
	for _, gap := range ledger.Gaps() {
		isDisk := gap.Kind == storagelimit.OfflineDirs || gap.Kind == storagelimit.UnresponsiveBrokers
		if gap.Kind == storagelimit.UnmeasuredTopics || isDisk && isMeasured {
			problems = append(problems, gap.Warning())
		}
	}

	if isMeasured {
		return append(problems, limiter.checkDisks(ctx, quota.Enforcement)...)
	}
	return append(problems, limiter.checkVisibility(ctx, c, c.TopicPrefix, storagelimit.Warn)...)
}

// changes compares the planned topics with the cluster.
func (m *reservedStorageModel) changes(c *clusterInfo, usesDisks bool) ([]plan.Change, diag.Diagnostics) {
	used := reservation.Keys()
	if usesDisks {
		used = retention.Keys() // they include those of the reservation
	}

	var changes []plan.Change
	var diags diag.Diagnostics
	for _, name := range slices.Sorted(maps.Keys(m.PlannedTopics)) {
		change, err := m.PlannedTopics[name].change(c, name, used)
		if err == nil && slices.Contains(m.ReleasedTopics, name) {
			err = errors.New("it is also listed in released_topics")
		}
		if err != nil {
			diags.AddAttributeError(path.Root("planned_topics").AtMapKey(name), "Invalid planned topic",
				fmt.Sprintf("Topic %q cannot be planned: %v.", name, err))
			continue
		}
		changes = append(changes, change)
	}

	return changes, diags
}

// change computes a planned topic as the topic resource does. A null topic uses the cluster's defaults. used are
// the settings on which its size depends.
func (m *plannedTopicModel) change(c *clusterInfo, name string, used []string) (plan.Change, error) {
	resource := topicModel{Name: types.StringValue(name)}
	if m != nil {
		resource.Partitions, resource.ReplicationFactor = m.Partitions, m.ReplicationFactor
		resource.Config, resource.Throughput = m.Config, m.Throughput
	}

	topic := resource.topic()
	if err := topicconfig.CheckName(name); err != nil {
		return plan.Change{}, err
	}
	if invalid := topic.Settings.Validate(); len(invalid) > 0 {
		return plan.Change{}, invalid[0]
	}
	if err := topic.Settings.CheckNames(used); err != nil {
		return plan.Change{}, err
	}

	var before *plan.TopicSpec
	if _, exists := c.Topics[name]; exists {
		before = c.ExistingTopic(name, func(key string) bool { return managesAfterAdoption(key, topic.Settings) })
		before.BytesPerSecond = topic.BytesPerSecond // there is no prior rate to compare with

		// Kafka cannot remove partitions, and nothing tells whether the resource ignores its number or is replaced.
		if topic.Partitions > 0 {
			topic.Partitions = max(topic.Partitions, before.Partitions)
		}
	}

	change := c.Diff(before, c.Complete(before, topic))
	if !change.Known() {
		return change, errors.New(
			"set partitions and replication_factor, because the cluster's defaults cannot be read",
		)
	}
	if change.CheckAddedPartitions() != nil {
		return change, fmt.Errorf("one change can add at most %d partitions", plan.MaxAddedPartitions)
	}

	_, err := c.Reserve(c.Result(change))
	return change, err
}

func (m *reservedStorageModel) setTotals(r storagelimit.Review) {
	m.LiveBytes, m.FinalBytes, m.PeakBytes = tfvalue.Number(r.Live), tfvalue.Number(r.Final), tfvalue.Number(r.Peak)
	m.UnreservedBytes = tfvalue.Number(r.Unreserved)
	m.LivePartitions, m.PeakPartitions = types.Int64Value(r.LivePartitions), types.Int64Value(r.PeakPartitions)
	m.PeakReplicas = types.Int64Value(r.PeakReplicasPerBroker)
	m.Summary = types.StringValue(r.Summary())

	m.CapacityBytes, m.LimitBytes = capacityAndLimit(r.Limit)
	m.LimitExceeded = types.BoolValue(r.Exceeded)
	if r.Limit.Exists() {
		m.AvailableBytes = tfvalue.Number(new(big.Int).Sub(big.NewInt(r.Limit.Bytes), r.Peak))
		m.HeadroomBytes = types.Int64Value(r.Headroom)
		m.ReservedPercent = tfvalue.Decimal(storagelimit.Percent(r.Live, r.Limit.CapacityBytes, 2))
	}
}

// setTopics sets the attributes that describe the topics after the apply.
func (m *reservedStorageModel) setTopics(c *clusterInfo, changes []plan.Change) {
	topics := maps.Clone(c.Topics)
	maps.DeleteFunc(topics, func(name string, _ plan.State) bool { return !c.Counts(name) })
	for _, name := range m.ReleasedTopics {
		delete(topics, name)
	}
	for _, change := range changes {
		topics[change.After.Name] = c.Result(change)
	}

	var unbounded []string
	remote := new(big.Int)
	m.Topics = map[string]reservedTopicModel{}
	for _, name := range slices.Sorted(maps.Keys(topics)) {
		reserved := c.reservationOf(topics[name])
		m.Topics[name] = reservedTopicModel{
			Partitions:          types.Int64Value(topics[name].Partitions),
			ReplicationFactor:   types.Int64Value(topics[name].ReplicationFactor),
			ReservedBytes:       tfvalue.Amount(reserved.Amount()),
			RemoteReservedBytes: tfvalue.Amount(reserved.Remote),
		}
		if !c.Counts(name) {
			continue
		}

		remote.Add(remote, big.NewInt(m.Topics[name].RemoteReservedBytes.ValueInt64()))
		if reserved.Unbounded {
			unbounded = append(unbounded, name)
		}
	}

	m.RemoteBytes, m.UnboundedTopics = tfvalue.Number(remote), tfvalue.Strings(unbounded)
	m.UnreadableTopics = tfvalue.Strings(slices.DeleteFunc(
		c.snapshot.UnreadableNames(), func(name string) bool { return !c.Counts(name) }))
	if !m.IncludeTopics.ValueBool() {
		m.keepLargestTopics()
	}
}

// keepLargestTopics keeps the planned topics and the ten largest others.
func (m *reservedStorageModel) keepLargestTopics() {
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(m.Topics)), func(name string) bool {
		_, isPlanned := m.PlannedTopics[name]
		return isPlanned
	})
	slices.SortStableFunc(others, func(a, b string) int {
		return cmp.Compare(m.Topics[b].ReservedBytes.ValueInt64(), m.Topics[a].ReservedBytes.ValueInt64())
	})

	for _, name := range others[min(10, len(others)):] {
		delete(m.Topics, name)
	}
}
