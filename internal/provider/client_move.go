// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
)

// movableResource has a counterpart in Mongey/kafka, whose ids and states it takes. Access has none: a kafka_acl is
// only a part of it.
type movableResource[M any, P movableModel[M]] struct{ clientResource[M, P] }

type movableModel[M any] interface {
	clientModel[M]
	// parse reads an import id, and says whether it is one.
	parse(id string) bool
	// moveFrom takes over what another resource had in its state, and says whether it can.
	moveFrom(kind string, old map[string]any) bool
}

// ImportState imports by an id or, from Terraform 1.12 on, by an identity.
func (r *movableResource[M, P]) ImportState(
	ctx context.Context, req resource.ImportStateRequest, resp *resource.ImportStateResponse,
) {
	var model M
	if req.ID == "" {
		resp.Diagnostics.Append(req.Identity.Get(ctx, P(&model).identity())...)
	} else if !P(&model).parse(req.ID) { // the id is not repeated: one of the old provider may have a password in it
		resp.Diagnostics.AddError("Invalid import id", "A user is orders|SCRAM-SHA-512, without a password. A client "+
			"quota is orders|user, app|client-id, orders|user|app|client-id or 10.0.0.1|ip.")
		return
	}
	resp.Diagnostics.Append(resp.State.Set(ctx, &model)...)
	resp.Diagnostics.Append(resp.Identity.Set(ctx, P(&model).identity())...)
}

// MoveState takes over the state of other providers' resources. Where it sets nothing, the framework reports that.
func (r *movableResource[M, P]) MoveState(context.Context) []resource.StateMover {
	move := func(ctx context.Context, req resource.MoveStateRequest, resp *resource.MoveStateResponse) {
		var model M
		var old map[string]any
		_ = json.Unmarshal(req.SourceRawState.JSON, &old)
		if P(&model).moveFrom(req.SourceTypeName, old) {
			resp.Diagnostics.Append(resp.TargetState.Set(ctx, &model)...)
			resp.Diagnostics.Append(resp.TargetIdentity.Set(ctx, P(&model).identity())...)
		}
	}
	return []resource.StateMover{{StateMover: move}}
}

// parse reads NAME|MECHANISM, as kafka_user_scram_credential writes it.
func (m *scramModel) parse(id string) bool {
	at := max(0, strings.LastIndex(id, "|"))
	m.Username, m.Mechanism = types.StringValue(id[:at]), types.StringValue(strings.TrimPrefix(id[at:], "|"))
	return at > 0 && strings.HasPrefix(m.Mechanism.ValueString(), "SCRAM-SHA-")
}

// quotaIDs is NAME|TYPE, as kafka_quota writes it, or NAME|user|NAME|client-id.
var quotaIDs = regexp.MustCompile(`^(?:(.+)\|user)?(?:(?:^|\|)(.+)\|client-id)?$|^(.+)\|ip$`)

func (m *clientQuotaModel) parse(id string) bool {
	parts := quotaIDs.FindStringSubmatch(strings.ReplaceAll(id, "entity-default|", kafka.DefaultEntity+"|"))
	if parts != nil {
		m.setEntity(kafka.QuotaEntity(parts[1:]))
	}
	return parts != nil
}

// moveFrom keeps the password or its version, so that nothing is sent.
func (m *scramModel) moveFrom(kind string, old map[string]any) bool {
	prefix, movable := map[string]string{ // of some arguments
		// https://registry.terraform.io/providers/Mongey/kafka/latest/docs/resources/user_scram_credential
		"kafka_user_scram_credential":   "scram_",
		"kafkastorage_scram_credential": "",
	}[kind]
	m.Username, m.Mechanism = oldText(old, "username"), oldText(old, prefix+"mechanism")
	m.Password, m.PasswordWOVersion = oldText(old, "password"), oldText(old, "password_wo_version")
	iterations, _ := old[prefix+"iterations"].(float64)
	m.Iterations = types.Int64Value(int64(iterations))
	return movable && !m.Username.IsNull()
}

// oldText is a text of a state; null where there is none, or an empty one.
func oldText(old map[string]any, name string) types.String {
	text, _ := old[name].(string)
	return orNull(text)
}

// moveFrom keeps the rates: they tell which ones of the entity belong to the resource.
func (m *clientQuotaModel) moveFrom(kind string, old map[string]any) bool {
	rates := old
	switch kind {
	case "kafkastorage_client_quota":
		m.User, m.ClientID, m.IP = oldText(old, "user"), oldText(old, "client_id"), oldText(old, "ip")
	case "kafka_quota": // https://registry.terraform.io/providers/Mongey/kafka/latest/docs/resources/quota
		name, _ := old["entity_name"].(string)
		m.parse(cmp.Or(name, kafka.DefaultEntity) + "|" + fmt.Sprint(old["entity_type"]))
		rates, _ = old["config"].(map[string]any)
	}
	for key, into := range m.rates() {
		if rate, isNumber := rates[key].(float64); isNumber {
			*into = types.Float64Value(rate)
		}
	}
	return m.clientQuotaIdentity != clientQuotaIdentity{}
}
