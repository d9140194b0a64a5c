// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

var (
	_ resource.ResourceWithConfigure      = (*topicResource)(nil)
	_ resource.ResourceWithIdentity       = (*topicResource)(nil)
	_ resource.ResourceWithImportState    = (*topicResource)(nil)
	_ resource.ResourceWithModifyPlan     = (*topicResource)(nil)
	_ resource.ResourceWithValidateConfig = (*topicResource)(nil)
)

// defaultTimeout is how long a create, update or delete may take.
const defaultTimeout = 5 * time.Minute

// topicResource manages one Kafka topic.
type topicResource struct {
	resourceBase
}

func newTopicResource() resource.Resource {
	return &topicResource{resourceBase{name: "topic"}}
}

// ValidateConfig checks what needs no cluster: the name, and that every setting has a value that some Kafka accepts.
func (r *topicResource) ValidateConfig(
	ctx context.Context,
	req resource.ValidateConfigRequest,
	resp *resource.ValidateConfigResponse,
) {
	var config topicModel
	resp.Diagnostics.Append(req.Config.Get(ctx, &config)...)
	resp.Diagnostics.Append(validateName(path.Root("name"), config.Name)...)
	settings, _ := settingsOf(config.Config)
	for _, invalid := range settings.Validate() {
		resp.Diagnostics.AddAttributeError(
			topicAttribute(invalid.Key),
			"Invalid topic setting",
			fmt.Sprintf("%s: %v.", called(config.Name), invalid),
		)
	}
}

// ModifyPlan completes the plan of one topic. Terraform calls it again in the apply, before each create and update,
// with everything known: what could not be checked at plan is checked there, before anything is sent.
func (r *topicResource) ModifyPlan(
	ctx context.Context,
	req resource.ModifyPlanRequest,
	resp *resource.ModifyPlanResponse,
) {
	s := r.session
	if s == nil {
		return // terraform validate
	}
	refuses := func(problems []problem.Problem) bool {
		resp.Diagnostics.Append(s.report(problems, topicAttribute)...)
		return resp.Diagnostics.HasError()
	}

	// 1. What Terraform holds, and what the configuration asks for.
	state, config, diags := readTopicPlan(ctx, req)
	if resp.Diagnostics.Append(diags...); diags.HasError() {
		return
	}
	replaced := secondCallOfReplacement(ctx, req, resp)

	// 2. The cluster, as this process first read it.
	c, err := s.open(ctx)
	if !replaced && (refuses(s.checkNames(s.topics, "topic", state.name(), config.name())) ||
		refuses(s.checkNew(state.name(), config.name()))) {
		return
	}
	if config == nil || state != nil && !config.Name.Equal(state.Name) {
		if config != nil && state.DeletionProtection.IsNull() && config.DeletionProtection.ValueBool() {
			state.DeletionProtection = config.DeletionProtection // a topic that is moved here has none in its state
		}
		if refuses(s.checkDelete(c, state)) {
			return
		}
		refuses(s.checkLoss(ctx, c, state.name()))
		if config == nil {
			return
		}
		state = nil // another name is another topic
	}
	if s.settings.Unknown {
		refuses(s.notChecked(config.Name))
		return
	} else if err != nil {
		resp.Diagnostics.Append(s.unreachableOnce(err)...)
		return
	}

	// 3. What the configuration leaves out, and 4. what an apply would send.
	hasNewID := state.takeNewID(ctx, req, c)
	before := s.before(c, state, config, replaced)
	asked := config.topic()
	after := c.Complete(before, asked)
	change := c.Diff(before, after)
	config.complete(state, after)
	if hasNewID || !req.Plan.Raw.Equal(req.State.Raw) { // most topics of a plan do not change, and writing costs most
		defer func() { resp.Diagnostics.Append(resp.Plan.Set(ctx, config)...) }()
	}
	if refuses(s.planTopic(change)) {
		return
	}
	if state != nil && change.Empty() {
		config.ReservedBytes, config.ReservationSummary = state.ReservedBytes, state.ReservationSummary
		if !hasNewID && s.topics.wasRead(state.name()) {
			config.keepSpelling(state)
		}
		refuses(s.checkMoves(ctx, c, state))
		return
	}
	if state != nil && refuses(s.checkCurrent(c, state)) {
		return
	}

	// 5. Every rule.
	if refuses(c.Check(change)) {
		return
	}
	if before == nil {
		refuses(s.checkLoss(ctx, c, config.name())) // a tainted topic is deleted first
	}
	if !change.Known() {
		if len(asked.Unknown) > 0 {
			refuses(append(s.notChecked(config.Name), s.checkRecords(ctx, c, change, state == nil)...))
		} else if !refuses(s.checkCounts(c, asked.Name)) {
			refuses(s.validate(ctx, c, change))
		}
		return
	}

	// 6. Bytes, and 7. the storage limit.
	reserved, err := c.Reserve(c.Result(change))
	if err != nil {
		resp.Diagnostics.AddError("Reservation cannot be computed", fmt.Sprintf("%s: %v.", config.Name, err))
		return
	}
	config.setReservation(reserved)
	if refuses(s.checkLimit(ctx, c, change)) {
		return
	}

	// 8. What the cluster says, asked with validate-only, and which records it will delete.
	if !refuses(s.validate(ctx, c, change)) {
		refuses(s.checkRecords(ctx, c, change, state == nil))
	}
}

// readTopicPlan reads the state and the configuration; nil where there is none.
func readTopicPlan(
	ctx context.Context,
	req resource.ModifyPlanRequest,
) (state, config *topicModel, diags diag.Diagnostics) {
	if !req.State.Raw.IsNull() {
		state = &topicModel{}
		diags.Append(req.State.Get(ctx, state)...)
	}
	if !req.Plan.Raw.IsNull() {
		config = &topicModel{}
		if req.Plan.Raw.Equal(req.State.Raw) && state != nil {
			*config = *state // most topics of a plan do not change, and reading costs most
		} else {
			diags.Append(req.Config.Get(ctx, config)...)
		}
	}
	return state, config, diags
}

// secondCallOfReplacement tells the creation that follows a deletion in a replacement from any other. Terraform plans a
// replacement twice, first over the prior state, and hands what the first call leaves in the private data to the
// second.
func secondCallOfReplacement(
	ctx context.Context,
	req resource.ModifyPlanRequest,
	resp *resource.ModifyPlanResponse,
) bool {
	const key = "planned"
	mark, _ := req.Private.GetKey(ctx, key)
	if !req.State.Raw.IsNull() && !req.Plan.Raw.IsNull() {
		resp.Diagnostics.Append(resp.Private.SetKey(ctx, key, []byte("true"))...)
		return false
	}
	if mark != nil {
		resp.Diagnostics.Append(resp.Private.SetKey(ctx, key, nil)...)
	}
	return mark != nil && req.State.Raw.IsNull() // an update leaves its mark in the state
}

// checkCurrent refuses to change a topic that is no longer what the plan was made for. Terraform refreshes no resource
// in an apply; where this process has read the topic, the state is what the cluster has. What a topic reserves also
// follows its tiered resource, and its replicas a move that an earlier run has begun.
func (s *session) checkCurrent(c *cluster, state *topicModel) []problem.Problem {
	live, isLive := c.snapshot.Topics[state.name()]
	if s.topics.wasRead(state.name()) {
		return nil
	} else if !isLive {
		return planAgain(state.name(), "was deleted")
	} else if state.isAnother(live) {
		return planAgain(state.name(), "was created again")
	}
	now := *state
	now.fill(c, live)
	had, has := state.topic(), now.topic()
	var changed []string
	if has.Partitions != had.Partitions {
		changed = append(changed, fmt.Sprintf("partitions = %d", has.Partitions))
	}
	settings := topicconfig.Diff(had.Settings, has.Settings)
	for _, key := range settings.Set.Keys() {
		changed = append(changed, fmt.Sprintf("%q = %q", key, settings.Set[key]))
	}
	for _, key := range settings.Remove {
		changed = append(changed, fmt.Sprintf("no %q", key))
	}
	if changed == nil {
		return nil
	}
	return planAgain(state.name(), "now has "+strings.Join(changed, ", "))
}

// planAgain is a change that was planned for another topic than the cluster has now.
func planAgain(name, what string) []problem.Problem {
	return []problem.Problem{problem.Errorf("name", "Topic has changed since the plan",
		"Plan again: since Terraform read %q, it %s. With -refresh=false a plan does not see that.", name, what)}
}

// checkMoves warns that replicas go on to a number that neither the state nor the configuration has: the apply that
// began the move has ended before it.
func (s *session) checkMoves(ctx context.Context, c *cluster, state *topicModel) []problem.Problem {
	name, factor := state.name(), state.ReplicationFactor.ValueInt64()
	if factor <= 0 || c.snapshot.Topics[name].MostReplicas == factor || s.applies() {
		return nil
	}
	moves, _ := s.client.Moves(ctx) // not everybody may list them
	for _, move := range moves[name] {
		if target := len(move.Target); int64(target) != factor {
			return []problem.Problem{problem.Warnf("replication_factor", "Replicas are still being moved",
				"%q is on its way to %d replicas. To wait for them, apply replication_factor = %[2]d.\n"+
					"To cancel the move, list its partitions in FILE, and call Kafka's tool:\n"+
					`  {"version": 1, "partitions": [{"topic": %[1]q, "partition": %[3]d, "replicas": [%[4]d]}]}`+"\n"+
					"  kafka-reassign-partitions.sh --bootstrap-server HOST --cancel --reassignment-json-file FILE",
				name, target, move.Partition, move.Target[0])}
		}
	}
	return nil
}

// isAnother says that a live topic is not the one that the state manages: it was made anew, or is in another cluster.
func (m *topicModel) isAnother(live kafka.Topic) bool {
	id := m.TopicID.ValueString()
	return id != "" && live.ID != "" && id != live.ID
}

// seenKey is where a refresh leaves the id of another topic that it has found, for the plans that follow it.
const seenKey = "seen_topic_id"

// takeNewID plans the id of another topic that the refresh has found, where the topic is kept.
func (m *topicModel) takeNewID(ctx context.Context, req resource.ModifyPlanRequest, c *cluster) bool {
	live := c.snapshot.Topics[m.name()]
	if m == nil || !m.isAnother(live) {
		return false
	}
	seen, _ := req.Private.GetKey(ctx, seenKey)
	if string(seen) != strconv.Quote(live.ID) {
		return false
	}
	m.TopicID = types.StringValue(live.ID)
	return true
}

// checkDelete refuses to delete a topic that is protected, or that Kafka depends on. Terraform tells at plan neither of
// a taint nor of -replace that they delete, so Delete checks again. c is nil where the cluster cannot be asked.
func (s *session) checkDelete(c *cluster, state *topicModel) []problem.Problem {
	name := state.name()
	protected := s.settings.DeletionProtection
	if !state.DeletionProtection.IsNull() {
		protected = state.DeletionProtection.ValueBool()
	}
	if protected {
		return []problem.Problem{problem.Errorf("", "Topic is protected from deletion",
			"%q would be deleted with all its records. To do that on purpose, set deletion_protection = false, "+
				"apply, and plan again. If the topic is tainted, run terraform untaint ADDRESS first.", name)}
	}
	if c == nil {
		return nil
	}
	if state.isAnother(c.snapshot.Topics[name]) {
		return s.notInState(c, name)
	}
	return s.mayDelete(c, name)
}

// notInState is the deletion of a topic that only has the name of the state's.
func (s *session) notInState(c *cluster, name string) []problem.Problem {
	found := problem.Errorf("", "Topic is not the one in the state",
		"%q in cluster %s is not deleted: it is not the topic that this state manages.", name, c.snapshot.ClusterID)
	if s.isFirst(found.Title) {
		found.Detail += "\nIf this is the wrong cluster, correct bootstrap_servers or KAFKASTORAGE_BOOTSTRAP_SERVERS." +
			"\nIf the topic or the cluster was made anew, apply once with the topic in the configuration, then " +
			"delete it.\nTo keep it and forget it here: terraform state rm ADDRESS"
	}
	return []problem.Problem{found}
}

// mayDelete refuses to delete what Kafka depends on. A missing right is a warning, because the cluster can grant it for
// all topics without telling (ControllerApis.handleDeleteTopics, Apache Kafka 4.4): a delete has no validate-only form.
func (s *session) mayDelete(c *cluster, name string) []problem.Problem {
	problems := c.CheckDelete(name)
	rights := c.snapshot.Topics[name].Rights
	if !s.applies() && s.asksCluster(c) && rights.Denies(kafka.OperationDelete) {
		problems = append(problems, problem.Warnf("", "Right to delete the topic may be missing",
			"%q: %s", name, c.Login.Grant(name, "Delete")))
	}
	return problems
}

// before is the topic that a plan starts from: the state's, or a live one that is taken over; nil where it is created.
func (s *session) before(c *cluster, state, config *topicModel, replaced bool) *plan.Topic {
	if state != nil {
		topic := state.topic()
		return &topic
	}
	name := config.name()
	if replaced || !s.settings.AdoptExisting || !s.client.Exists(name) || s.topics.wasRead(name) {
		return nil
	}
	wanted, _ := settingsOf(config.Config)
	return c.Held(name, func(key string) bool { return takesOver(key, wanted) })
}

// planTopic records the plan for the topic's tiered resource and for other topics, and refuses what does not go with
// theirs.
func (s *session) planTopic(change plan.Change) []problem.Problem {
	var keys []string
	for _, key := range topicconfig.TieredKeys() {
		if _, ok := change.After.Settings[key]; ok || change.After.Unknown[key] {
			keys = append(keys, key)
		}
	}
	p := s.plan(change.After.Name, func(p *planned) {
		p.topicKeys = keys
		if !change.Empty() {
			p.topic = &change
		}
	})
	return append(s.checkCollision(change.After.Name), p.checkOwner(change.After.Name)...)
}

// newTopic is what is sent to create a topic.
func newTopic(topic plan.Topic) kafka.NewTopic {
	return kafka.NewTopic{
		Name: topic.Name, Partitions: cmp.Or(topic.Partitions, tfvalue.ClusterDefault),
		ReplicationFactor: cmp.Or(topic.ReplicationFactor, tfvalue.ClusterDefault), Settings: topic.Settings,
	}
}

// Create creates the topic. A topic that exists afterwards always comes back as state, with a warning where something
// is wrong with it: with an error Terraform would mark it as tainted, and the next apply would delete it.
func (r *topicResource) Create(ctx context.Context, req resource.CreateRequest, resp *resource.CreateResponse) {
	var config topicModel
	resp.Diagnostics.Append(req.Plan.Get(ctx, &config)...)
	timeout, diags := config.Timeouts.Create(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)
	s := r.session
	c, err := s.open(ctx)
	if err != nil {
		resp.Diagnostics.Append(s.unreachable(err)...)
	}
	if resp.Diagnostics.HasError() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	name := config.name()
	deleted := s.topics.beginCreate(name)
	topic, err := s.client.Create(ctx, newTopic(config.topic()))
	switch {
	case kafka.IsTopicExists(err) && s.settings.AdoptExisting && !deleted:
		topic, err = r.adopt(ctx, c, &config)
		if err != nil {
			topic = kafka.Topic{} // it was there before Terraform knew it: no state, so nothing can delete it
		}
	case topic.Name != "":
		s.changed(ctx, "created", name)
	}
	if err != nil {
		found := s.refusal(err, "create", name, topicconfig.Change{Set: config.topic().Settings})
		if topic.Name != "" {
			found.Severity = problem.Warning
		}
		resp.Diagnostics.Append(s.report([]problem.Problem{found}, topicAttribute)...)
	}
	if topic.Name == "" {
		return
	}
	config.fillCreated(c, topic)
	resp.Diagnostics.Append(identify(ctx, resp.Identity, c, config.Name)...)
	resp.Diagnostics.Append(resp.State.Set(ctx, &config)...)
}

// fillCreated completes a plan with what only the created topic shows.
func (m *topicModel) fillCreated(c *cluster, topic kafka.Topic) {
	m.ID, m.TopicID = types.StringValue(topic.Name), types.StringValue(topic.ID)
	if m.Partitions.IsUnknown() {
		m.Partitions = types.Int64Value(topic.Partitions)
	}
	if m.ReplicationFactor.IsUnknown() {
		m.ReplicationFactor = types.Int64Value(topic.ReplicationFactor)
	}
	if m.ReservedBytes.IsUnknown() || m.ReservationSummary.IsUnknown() {
		m.setReservation(c.reserved(topic))
	}
}

// takesOver says whether an adopted topic's own setting is the configuration's from now on. What that does not list is
// removed at once, as after an import: the next plan would do so.
func takesOver(key string, wanted topicconfig.Settings) bool {
	_, listed := wanted[key]
	return listed || manages(key, wanted, false)
}

// adopt makes an existing topic what the plan asks for, by the writes of an update.
func (r *topicResource) adopt(ctx context.Context, c *cluster, config *topicModel) (kafka.Topic, error) {
	s, name := r.session, config.name()
	live, err := s.client.Reread(ctx, name)
	if err != nil {
		return kafka.Topic{}, err
	}
	wanted := config.topic()
	held := &plan.Topic{
		Name:              name,
		Partitions:        live.Partitions,
		ReplicationFactor: live.ReplicationFactor,
		Settings:          live.Overrides(),
	}
	maps.DeleteFunc(held.Settings, func(key, _ string) bool { return !takesOver(key, wanted.Settings) })
	for _, step := range c.Diff(held, wanted).Steps() {
		if err := r.write(ctx, name, step); err != nil {
			return kafka.Topic{}, err
		}
	}
	s.changed(ctx, "adopted", name)
	return live, nil
}

// write does one step of an update.
func (r *topicResource) write(ctx context.Context, name string, step plan.Step) error {
	client := r.session.client
	switch {
	case step.Partitions > 0:
		return client.SetPartitions(ctx, name, step.Partitions)
	case step.ReplicationFactor > 0:
		return client.SetReplicationFactor(ctx, name, step.ReplicationFactor)
	}
	return client.Change(ctx, name, step.Settings)
}

// Read brings the state to what the process's first reading shows.
func (r *topicResource) Read(ctx context.Context, req resource.ReadRequest, resp *resource.ReadResponse) {
	var state topicModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	s := r.session
	c, err := s.open(ctx)
	resp.Diagnostics.Append(identify(ctx, resp.Identity, c, state.Name)...)
	if resp.Diagnostics.HasError() || s.settings.Unknown {
		return // where the cluster is may not be known yet: the state stays as it is
	}
	s.topics.noteRead(state.name())
	if err != nil {
		resp.Diagnostics.Append(s.unreachableOnce(err)...)
		return
	}
	topic, found, diags := s.find(ctx, c, state.name())
	resp.Diagnostics.Append(diags...)
	switch {
	case diags.HasError():
	case !found:
		resp.State.RemoveResource(ctx)
	default:
		if state.isAnother(topic) {
			resp.Diagnostics.AddAttributeWarning(path.Root("name"), "Topic is not the one in the state",
				fmt.Sprintf("%q in cluster %s has another topic_id: it was made anew, or this is another cluster. "+
					"An apply takes it over.", topic.Name, c.snapshot.ClusterID))
			resp.Diagnostics.Append(resp.Private.SetKey(ctx, seenKey, []byte(strconv.Quote(topic.ID)))...)
			topic.ID = state.TopicID.ValueString()
		}
		if had := state.ReplicationFactor.ValueInt64(); had > 0 && had != topic.ReplicationFactor &&
			s.moving(ctx, topic.Name) {
			topic.ReplicationFactor = had // while replicas move, metadata shows old and new ones together
		}
		before := state
		if state.fill(c, topic); !reflect.DeepEqual(state, before) {
			resp.Diagnostics.Append(resp.State.Set(ctx, &state)...)
		}
	}
}

// Update changes the topic in place, step by step. Each step that is done goes into the state, so that a later one that
// fails hides nothing.
func (r *topicResource) Update(ctx context.Context, req resource.UpdateRequest, resp *resource.UpdateResponse) {
	var config, state topicModel
	resp.Diagnostics.Append(req.Plan.Get(ctx, &config)...)
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	timeout, diags := config.Timeouts.Update(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)
	s := r.session
	c, err := s.open(ctx)
	resp.Diagnostics.Append(identify(ctx, resp.Identity, c, state.Name)...)
	if err != nil {
		resp.Diagnostics.Append(s.unreachable(err)...)
	}
	if resp.Diagnostics.HasError() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	before := state.topic()
	for _, step := range c.Diff(&before, c.Complete(&before, config.topic())).Steps() {
		if err := r.write(ctx, config.name(), step); err != nil {
			problems := []problem.Problem{s.refusal(err, "change", config.name(), step.Settings)}
			resp.Diagnostics.Append(s.report(problems, topicAttribute)...)
			resp.Diagnostics.Append(resp.State.Set(ctx, &state)...)
			return
		}
		s.changed(ctx, "changed", config.name())
		state.apply(step, config)
	}
	resp.Diagnostics.Append(resp.State.Set(ctx, &config)...)
}

// apply brings a state one step closer to the plan.
func (m *topicModel) apply(step plan.Step, config topicModel) {
	switch {
	case step.Partitions > 0:
		m.Partitions = config.Partitions
		return
	case step.ReplicationFactor > 0:
		m.ReplicationFactor = config.ReplicationFactor
		return
	}
	elements := map[string]attr.Value{}
	maps.Copy(elements, m.Config.Elements())
	for key := range step.Settings.Set {
		if value, listed := config.Config.Elements()[key]; listed { // the consent to delete remote data is in no map
			elements[key] = value
		}
	}
	for _, key := range step.Settings.Remove {
		delete(elements, key)
	}
	m.Config = types.MapValueMust(types.StringType, elements)
}

// Delete deletes the topic and waits until it is gone.
func (r *topicResource) Delete(ctx context.Context, req resource.DeleteRequest, resp *resource.DeleteResponse) {
	var state topicModel
	resp.Diagnostics.Append(req.State.Get(ctx, &state)...)
	timeout, diags := state.Timeouts.Delete(ctx, defaultTimeout)
	resp.Diagnostics.Append(diags...)
	s, name := r.session, state.name()
	c, err := s.open(ctx)
	if err != nil {
		resp.Diagnostics.Append(s.unreachable(err)...)
	}
	if resp.Diagnostics.HasError() {
		return
	}
	resp.Diagnostics.Append(s.report(s.checkDelete(c, &state), topicAttribute)...)
	if resp.Diagnostics.HasError() {
		return
	}
	if s.topics.keeps(name, &resp.Diagnostics) {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := s.client.Delete(ctx, name); err != nil {
		problems := []problem.Problem{s.refusal(err, "delete", name, topicconfig.Change{})}
		resp.Diagnostics.Append(s.report(problems, topicAttribute)...)
		return
	}
	s.changed(ctx, "deleted", name)
}
