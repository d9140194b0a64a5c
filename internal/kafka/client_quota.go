// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
)

// DefaultEntity selects the default quota of an entity type. An entity with this literal name cannot be managed.
const DefaultEntity = "<default>"

// The entity types of KIP-546 and KIP-612.
const (
	entityUser     = "user"
	entityClientID = "client-id"
	entityIP       = "ip"
)

// QuotaEntity selects the clients that a quota applies to. Unused components are empty.
type QuotaEntity struct {
	User     string `json:"user"`
	ClientID string `json:"client_id"`
	IP       string `json:"ip"`
}

// quotaComponent is one component of an entity. A nil name selects the default.
type quotaComponent = kmsg.AlterClientQuotasRequestEntryEntity

func (e QuotaEntity) components() []quotaComponent {
	var components []quotaComponent
	add := func(kind, name string) {
		switch name {
		case "":
		case DefaultEntity:
			components = append(components, quotaComponent{Type: kind})
		default:
			components = append(components, quotaComponent{Type: kind, Name: &name})
		}
	}

	add(entityUser, e.User)
	add(entityClientID, e.ClientID)
	add(entityIP, e.IP)
	return components
}

// String formats the entity for messages: "user orders, client-id app".
func (e QuotaEntity) String() string {
	var parts []string
	for _, component := range e.components() {
		parts = append(parts, component.Type+" "+nameOrDefault(component.Name))
	}
	return strings.Join(parts, ", ")
}

func nameOrDefault(name *string) string {
	if name == nil {
		return DefaultEntity
	}
	return *name
}

// parseQuotaEntity fails for entity types that Apache Kafka does not have, such as Redpanda's client-id-prefix.
func parseQuotaEntity(components []kmsg.DescribeClientQuotasResponseEntryEntity) (entity QuotaEntity, ok bool) {
	for _, component := range components {
		switch name := nameOrDefault(component.Name); component.Type {
		case entityUser:
			entity.User = name
		case entityClientID:
			entity.ClientID = name
		case entityIP:
			entity.IP = name
		default:
			return QuotaEntity{}, false
		}
	}
	return entity, true
}

// QuotaKey identifies one rate of an entity. Its JSON form is stored in Terraform states.
type QuotaKey struct {
	Entity QuotaEntity `json:"entity"`
	Rate   string      `json:"rate"` // such as producer_byte_rate
}

// String formats the key for messages: "producer_byte_rate of user orders".
func (k QuotaKey) String() string { return k.Rate + " of " + k.Entity.String() }

// ClientQuotas are the values of rates.
type ClientQuotas map[QuotaKey]float64

// Quotas returns the current rates of all entities.
func (a *Accounts) Quotas(ctx context.Context) (ClientQuotas, error) {
	return describeQuotas(ctx, a.conn, QuotaEntity{})
}

// Rates returns the values of those of the rates that are set. Another broker confirms that the others are not.
func (a *Accounts) Rates(ctx context.Context, keys []QuotaKey) (ClientQuotas, error) {
	entities := map[QuotaEntity]bool{}
	for _, key := range keys {
		entities[key.Entity] = true
	}

	found := ClientQuotas{}
	for entity := range entities {
		quotas, err := describeQuotas(ctx, a.conn, entity)
		if err != nil {
			return nil, err
		}
		maps.Copy(found, quotas)
	}
	maps.DeleteFunc(found, func(key QuotaKey, _ float64) bool { return !slices.Contains(keys, key) })

	list := func(from conn.Sender) (map[QuotaKey]float64, error) { return describeQuotas(ctx, from, QuotaEntity{}) }
	return found, a.absentQuotas.complete(ctx, a.writer, found, keys, list)
}

// describeQuotas lists the rates of an entity, or of all entities for the zero value.
func describeQuotas(ctx context.Context, from conn.Sender, entity QuotaEntity) (ClientQuotas, error) {
	request := kmsg.NewPtrDescribeClientQuotasRequest()
	request.Strict = entity != QuotaEntity{}
	for _, component := range entity.components() {
		filter := kmsg.DescribeClientQuotasRequestComponent{EntityType: component.Type, Match: component.Name}
		if component.Name == nil {
			filter.MatchType = kmsg.QuotasMatchTypeDefault
		}
		request.Components = append(request.Components, filter)
	}

	response, broker, err := conn.Request[*kmsg.DescribeClientQuotasResponse](ctx, from, request)
	if err != nil {
		return nil, err
	}
	if err := newError("DescribeClientQuotas", "", response.ErrorCode, response.ErrorMessage, broker); err != nil {
		return nil, err
	}

	quotas := ClientQuotas{}
	for _, entry := range response.Entries {
		if entity, ok := parseQuotaEntity(entry.Entity); ok {
			for _, rate := range entry.Values {
				quotas[QuotaKey{entity, rate.Key}] = rate.Value
			}
		}
	}
	return quotas, nil
}

// SetQuotas sets rates and leaves the other rates of their entities unchanged.
func (a *Accounts) SetQuotas(ctx context.Context, quotas ClientQuotas) error {
	return a.write(ctx, func(ctx context.Context) error { return a.alterQuotas(ctx, quotaRequest(quotas, nil)) })
}

// DeleteQuotas removes rates. One that is not set is not an error.
func (a *Accounts) DeleteQuotas(ctx context.Context, keys []QuotaKey) error {
	return a.write(ctx, func(ctx context.Context) error { return a.alterQuotas(ctx, quotaRequest(nil, keys)) })
}

// ValidateQuotas sends a change as a validate-only request.
func (a *Accounts) ValidateQuotas(ctx context.Context, set ClientQuotas, remove []QuotaKey) error {
	request := quotaRequest(set, remove)
	request.ValidateOnly = true
	return a.writer.validate(ctx, 1, func(ctx context.Context) error { return a.alterQuotas(ctx, request) })
}

func quotaRequest(set ClientQuotas, remove []QuotaKey) *kmsg.AlterClientQuotasRequest {
	ops := map[QuotaEntity][]kmsg.AlterClientQuotasRequestEntryOp{}
	for key, value := range set {
		ops[key.Entity] = append(ops[key.Entity], kmsg.AlterClientQuotasRequestEntryOp{Key: key.Rate, Value: value})
	}
	for _, key := range remove {
		ops[key.Entity] = append(ops[key.Entity], kmsg.AlterClientQuotasRequestEntryOp{Key: key.Rate, Remove: true})
	}

	request := kmsg.NewPtrAlterClientQuotasRequest()
	for entity := range ops {
		entry := kmsg.AlterClientQuotasRequestEntry{Entity: entity.components(), Ops: ops[entity]}
		request.Entries = append(request.Entries, entry)
	}
	return request
}

// alterQuotas returns the first error of any entity. Kafka applies the changes of the other entities regardless.
func (a *Accounts) alterQuotas(ctx context.Context, request *kmsg.AlterClientQuotasRequest) error {
	if len(request.Entries) == 0 {
		return nil
	}

	response, broker, err := conn.Request[*kmsg.AlterClientQuotasResponse](ctx, a.conn, controllerRequest{request})
	if err != nil {
		return err
	}
	if len(response.Entries) != len(request.Entries) {
		return conn.UnexpectedResponse(request)
	}

	for _, entry := range response.Entries {
		err = cmp.Or(err, newError("AlterClientQuotas", "", entry.ErrorCode, entry.ErrorMessage, broker))
	}
	return err
}
