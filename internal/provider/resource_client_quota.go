// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/list"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/resource/identityschema"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// clientQuotaResource manages client quotas, and finds them for terraform query.
type clientQuotaResource struct {
	movableResource[clientQuotaModel, *clientQuotaModel]
}

func newClientQuota() *clientQuotaResource {
	r := &clientQuotaResource{}
	r.name = "client_quota"
	return r
}

func newClientQuotaResource() resource.Resource     { return newClientQuota() }
func newClientQuotaListResource() list.ListResource { return newClientQuota() }

// clientQuotaModel is a client quota as Terraform holds it.
type clientQuotaModel struct {
	clientQuotaIdentity
	ProducerByteRate       types.Float64 `tfsdk:"producer_byte_rate"`
	ConsumerByteRate       types.Float64 `tfsdk:"consumer_byte_rate"`
	RequestPercentage      types.Float64 `tfsdk:"request_percentage"`
	ControllerMutationRate types.Float64 `tfsdk:"controller_mutation_rate"`
	ConnectionCreationRate types.Float64 `tfsdk:"connection_creation_rate"`
}

type clientQuotaIdentity struct {
	User     types.String `tfsdk:"user"`
	ClientID types.String `tfsdk:"client_id"`
	IP       types.String `tfsdk:"ip"`
}

// Schema describes the resource.
func (r *clientQuotaResource) Schema(_ context.Context, _ resource.SchemaRequest, resp *resource.SchemaResponse) {
	name := func(description string) schema.Attribute {
		notEmpty := []validator.String{stringvalidator.LengthAtLeast(1)}
		return schema.StringAttribute{MarkdownDescription: description, Optional: true, Validators: notEmpty}
	}
	rate := func(description string) schema.Attribute {
		return schema.Float64Attribute{MarkdownDescription: description, Optional: true}
	}
	resp.Schema = schema.Schema{
		MarkdownDescription: "What clients may do at each broker, by user, client id or address. The resource holds " +
			"the rates that it lists, at least one, and leaves others alone. Every change is made in place: clients " +
			"are never without a quota.",
		Attributes: map[string]schema.Attribute{
			"user": name("The user's name, without `User:`. `<default>` is every user without a quota of their own."),
			"client_id": name("The `client.id` of clients; `<default>` is every other one. Beside `user`, it is for " +
				"this client of that user."),
			"ip": name("The address of clients; `<default>` is every other one. Only for `connection_creation_rate`."),

			"producer_byte_rate":       rate("Bytes a second that clients may write to each broker."),
			"consumer_byte_rate":       rate("Bytes a second that clients may read from each broker."),
			"request_percentage":       rate("Time that each broker spends on requests, in percent of one thread."),
			"controller_mutation_rate": rate("Partitions that clients may create and delete in a second."),
			"connection_creation_rate": rate("Connections that clients may open to each broker in a second."),
		},
	}
}

// IdentitySchema describes the identity.
func (r *clientQuotaResource) IdentitySchema(
	_ context.Context, _ resource.IdentitySchemaRequest, resp *resource.IdentitySchemaResponse,
) {
	resp.IdentitySchema = identityschema.Schema{Attributes: map[string]identityschema.Attribute{
		"user":      identityschema.StringAttribute{Description: "A user, or <default>.", OptionalForImport: true},
		"client_id": identityschema.StringAttribute{Description: "A client.id, or <default>.", OptionalForImport: true},
		"ip":        identityschema.StringAttribute{Description: "An address, or <default>.", OptionalForImport: true},
	}}
}

func (m *clientQuotaModel) identity() any { return &m.clientQuotaIdentity }

func (m *clientQuotaModel) String() string { return m.entity().String() }

func (m *clientQuotaModel) entity() kafka.QuotaEntity {
	return kafka.QuotaEntity{m.User.ValueString(), m.ClientID.ValueString(), m.IP.ValueString()}
}

func (m *clientQuotaModel) setEntity(entity kafka.QuotaEntity) {
	m.User, m.ClientID, m.IP = orNull(entity[0]), orNull(entity[1]), orNull(entity[2])
}

// orNull is a text; null for an empty one.
func orNull(text string) types.String {
	if text == "" {
		return types.StringNull()
	}
	return types.StringValue(text)
}

// rates are all of them, by Kafka's names.
func (m *clientQuotaModel) rates() map[string]*types.Float64 {
	return map[string]*types.Float64{
		"producer_byte_rate": &m.ProducerByteRate, "consumer_byte_rate": &m.ConsumerByteRate,
		"request_percentage": &m.RequestPercentage, "controller_mutation_rate": &m.ControllerMutationRate,
		"connection_creation_rate": &m.ConnectionCreationRate,
	}
}

// listed are the names of the rates that the model has, in order.
func (m *clientQuotaModel) listed() []string {
	if m == nil {
		return nil
	}
	rates := m.rates()
	maps.DeleteFunc(rates, func(_ string, rate *types.Float64) bool { return rate.IsNull() })
	return slices.Sorted(maps.Keys(rates))
}

func (m *clientQuotaModel) owns() (things []string) {
	if m == nil || m.User.IsUnknown() || m.ClientID.IsUnknown() || m.IP.IsUnknown() {
		return nil
	}
	for _, key := range m.listed() {
		things = append(things, rateOf(m.entity(), key))
	}
	return things
}

// rateOf names one rate of an entity, the user first.
func rateOf(entity kafka.QuotaEntity, key string) string { return key + " of " + entity.String() }

// find returns the rates that the model lists or, where it lists none as after an import, all of them.
func (m *clientQuotaModel) find(ctx context.Context, s *session) (found []clientQuotaModel, _ []problem.Problem) {
	var entity kafka.QuotaEntity
	if m != nil {
		entity = m.entity()
	}
	quotas, err := s.client.ClientQuotas(ctx, entity)
	listed := m.listed()
	for entity, rates := range quotas {
		var model clientQuotaModel
		model.setEntity(entity)
		for key, into := range model.rates() {
			if listed == nil || slices.Contains(listed, key) {
				*into = types.Float64PointerValue(rates[key])
			}
		}
		if model.listed() != nil {
			found = append(found, model)
		}
	}
	return found, s.clientRefusal(err, "Client quotas cannot be read", "DescribeConfigs")
}

// change is what an apply sends: all rates of the model, and none for those that only the state has.
func (m *clientQuotaModel) change(state *clientQuotaModel) kafka.ClientQuotas {
	change := kafka.ClientQuotas{}
	for _, key := range state.listed() {
		change.Set(state.entity(), key, nil)
	}
	for _, key := range m.listed() {
		change.Set(m.entity(), key, m.rates()[key].ValueFloat64Pointer())
	}
	return change
}

const titleQuotaRefused = "Kafka refuses the client quota"

// check also refuses to replace rates that somebody else has set.
func (m *clientQuotaModel) check(ctx context.Context, s *session, change clientChange[clientQuotaModel]) []problem.Problem {
	if m != nil && (m.listed() == nil || m.clientQuotaIdentity == clientQuotaIdentity{}) {
		return []problem.Problem{problem.Errorf("", "Client quota is incomplete",
			"Set user, client_id or ip, and at least one rate, such as producer_byte_rate.")}
	} else if m != nil && strings.HasPrefix(m.User.ValueString(), "User:") {
		return []problem.Problem{problem.Errorf("user", "Client quota would match nobody",
			"Write the user's name without \"User:\", unlike in ACLs: user = %q", m.User.ValueString()[len("User:"):])}
	}
	if change.asks && change.isKnown {
		if err := s.client.ProbeQuotas(ctx, m.change(change.state)); err != nil && !kafka.IsUnanswered(err) {
			return s.clientRefusal(err, titleQuotaRefused, "AlterConfigs")
		}
	}
	if m == nil || !change.isNew || !change.isKnown {
		return nil
	}
	found, problems := m.find(ctx, s)
	for _, key := range m.listed() {
		thing := rateOf(m.entity(), key)
		if len(found) == 0 || s.settings.AdoptExisting || slices.Contains(change.state.owns(), thing) ||
			s.clients.isManaged(thing) {
			continue
		}
		if rate := found[0].rates()[key]; !rate.IsNull() && !rate.Equal(*m.rates()[key]) {
			return []problem.Problem{problem.Errorf(key, "Client quota exists already",
				"%s is %.15g in the cluster. To manage it here, apply that value first: the next plan then shows the "+
					"change.\nOr set adopt_existing = true in the provider block.", thing, rate.ValueFloat64())}
		}
	}
	return append(problems, m.checkReach(ctx, s)...)
}

// checkReach warns where a rate of client ids can reach nobody: Kafka looks for a user's rate first, so one for all
// other users takes every client (Kafka documentation, Design, Quotas).
func (m *clientQuotaModel) checkReach(ctx context.Context, s *session) []problem.Problem {
	others := kafka.QuotaEntity{kafka.DefaultEntity}
	if s.applies() || m.entity() != others && (m.ClientID.IsNull() || !m.User.IsNull()) {
		return nil
	}
	all, _ := (*clientQuotaModel)(nil).find(ctx, s) // the cluster has just answered
	things := s.clients.planned()
	for _, quota := range all {
		things = append(things, quota.owns()...)
	}
	for _, key := range m.listed() {
		counterpart := rateOf(others, key)
		if m.entity() == others {
			counterpart = key + " of client-id "
		}
		if slices.ContainsFunc(things, func(thing string) bool { return strings.HasPrefix(thing, counterpart) }) {
			return []problem.Problem{problem.Warnf(key, "Quota of client ids reaches nobody",
				"A client_id without a user is for users who have no %s, and user = %q gives one to everybody. Set it "+
					"beside the client_id too.", key, kafka.DefaultEntity)}
		}
	}
	return nil
}

// write sends everything in one request. What another resource of this apply has set stays: in a replacement that
// creates first, the deletion comes second.
func (m *clientQuotaModel) write(ctx context.Context, s *session, change clientChange[clientQuotaModel]) []problem.Problem {
	for _, thing := range m.owns() {
		s.clients.beginCreate(thing)
	}
	sent := m.change(change.state)
	for entity, rates := range sent {
		maps.DeleteFunc(rates, func(key string, rate *float64) bool {
			return rate == nil && s.clients.beginDelete(rateOf(entity, key))
		})
	}
	if err := s.client.ChangeQuotas(ctx, sent); err != nil {
		return s.clientRefusal(err, titleQuotaRefused, "AlterConfigs")
	}
	for entity := range sent {
		s.reporter.recordChange(ctx, "changed the quota of", entity.String())
	}
	return nil
}
