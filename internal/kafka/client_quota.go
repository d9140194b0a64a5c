// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// DefaultEntity is the name that stands for all whom no quota names. A user who is really called so cannot be named.
const DefaultEntity = "<default>"

// QuotaEntity is whom a client quota binds: a user, a client id, or an address, in this order. "" is none. A user and a
// client id together are this client of this user.
type QuotaEntity [3]string

// quotaParts are what requests call them.
var quotaParts = []string{"user", "client-id", "ip"}

// String names the entity in messages: "user orders, client-id app".
func (e QuotaEntity) String() string {
	var names []string
	for i, name := range e {
		if name != "" {
			names = append(names, quotaParts[i]+" "+name)
		}
	}
	return strings.Join(names, ", ")
}

// named is a name in a request, which has none for [EveryoneElse].
func named(name string) *string {
	if name == DefaultEntity {
		return nil
	}
	return &name
}

// ClientQuotas are what limits clients at each broker: rates by Kafka's names of them, such as producer_byte_rate. In a
// change, nil removes a rate, and those that it does not name stay.
type ClientQuotas map[QuotaEntity]map[string]*float64

// Set adds a rate to a change.
func (q ClientQuotas) Set(entity QuotaEntity, key string, rate *float64) {
	if q[entity] == nil {
		q[entity] = map[string]*float64{}
	}
	q[entity][key] = rate
}

// ClientQuotas returns the rates of an entity, or those of all for none.
func (c *Client) ClientQuotas(ctx context.Context, of QuotaEntity) (ClientQuotas, error) {
	request := kmsg.NewPtrDescribeClientQuotasRequest()
	for i, name := range of {
		component := kmsg.DescribeClientQuotasRequestComponent{EntityType: quotaParts[i], Match: named(name)}
		if component.Match == nil {
			component.MatchType = kmsg.QuotasMatchTypeDefault
		}
		if name != "" {
			request.Strict, request.Components = true, append(request.Components, component)
		}
	}
	response, broker, err := answerTo[*kmsg.DescribeClientQuotasResponse](ctx, c, request)
	if err == nil {
		err = newError("DescribeClientQuotas", "", response.ErrorCode, response.ErrorMessage, broker)
	}
	if err != nil {
		return nil, err
	}
	quotas := ClientQuotas{}
	for _, entry := range response.Entries {
		var entity QuotaEntity
		for _, part := range entry.Entity {
			at := slices.Index(quotaParts, part.Type) // Kafka knows no others
			if entity[at] = DefaultEntity; part.Name != nil {
				entity[at] = *part.Name
			}
		}
		for _, rate := range entry.Values {
			quotas.Set(entity, rate.Key, &rate.Value)
		}
	}
	return quotas, nil
}

// ChangeQuotas makes a change in one request, so that a client whose entity changes is never without a quota.
func (c *Client) ChangeQuotas(ctx context.Context, change ClientQuotas) error {
	return c.write(ctx, 1, func(ctx context.Context) error { return c.sendQuotas(ctx, change, false) })
}

// ProbeQuotas asks what [Client.ChangeQuotas] would be answered, and changes nothing.
func (c *Client) ProbeQuotas(ctx context.Context, change ClientQuotas) error {
	return c.probe(ctx, 1, func(ctx context.Context) error { return c.sendQuotas(ctx, change, true) })
}

// sendQuotas sends AlterClientQuotas (KIP-546). The error is the first that an entity gets.
func (c *Client) sendQuotas(ctx context.Context, change ClientQuotas, validateOnly bool) error {
	request := kmsg.NewPtrAlterClientQuotasRequest()
	request.ValidateOnly = validateOnly
	for entity, rates := range change {
		entry := kmsg.NewAlterClientQuotasRequestEntry()
		for i, name := range entity {
			if name != "" {
				entry.Entity = append(entry.Entity,
					kmsg.AlterClientQuotasRequestEntryEntity{Type: quotaParts[i], Name: named(name)})
			}
		}
		for key, rate := range rates {
			op := kmsg.AlterClientQuotasRequestEntryOp{Key: key, Remove: rate == nil}
			if rate != nil {
				op.Value = *rate
			}
			entry.Ops = append(entry.Ops, op)
		}
		request.Entries = append(request.Entries, entry)
	}
	response, broker, err := answerTo[*kmsg.AlterClientQuotasResponse](ctx, c, request)
	if err != nil {
		return err
	}
	for _, entry := range response.Entries {
		if err := newError("AlterClientQuotas", "", entry.ErrorCode, entry.ErrorMessage, broker); err != nil {
			return err
		}
	}
	return nil
}
