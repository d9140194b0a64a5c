// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// protocolResource drives one resource through the plugin protocol, as Terraform would.
type protocolResource struct {
	t        *testing.T
	server   tfprotov6.ProviderServer
	kind     string
	valueOf  tftypes.Object
	state    *tfprotov6.DynamicValue
	private  []byte
	identity *tfprotov6.ResourceIdentityData
}

func (r *protocolResource) decode(text string) tftypes.Value {
	r.t.Helper()
	return must((&tfprotov6.RawState{JSON: []byte(text)}).Unmarshal(r.valueOf))
}

func (r *protocolResource) encode(value tftypes.Value) *tfprotov6.DynamicValue {
	return new(must(tfprotov6.NewDynamicValue(r.valueOf, value)))
}

// plan proposes the configuration, with the prior values of the attributes that it omits.
func (r *protocolResource) plan(configuration string) *tfprotov6.PlanResourceChangeResponse {
	r.t.Helper()
	config, prior := r.decode(configuration), r.state
	if prior == nil {
		prior = r.encode(tftypes.NewValue(r.valueOf, nil))
	}

	var configured, before map[string]tftypes.Value
	_, _ = config.As(&configured), must(prior.Unmarshal(r.valueOf)).As(&before)
	proposed := maps.Clone(configured)
	for name, value := range before {
		if proposed[name].IsNull() {
			proposed[name] = value
		}
	}

	return must(r.server.PlanResourceChange(r.t.Context(), &tfprotov6.PlanResourceChangeRequest{
		TypeName: r.kind, Config: r.encode(config), PriorState: prior, PriorPrivate: r.private,
		PriorIdentity:    r.identity,
		ProposedNewState: r.encode(tftypes.NewValue(r.valueOf, proposed)),
	}))
}

func (r *protocolResource) planDestroy() *tfprotov6.PlanResourceChangeResponse {
	none := r.encode(tftypes.NewValue(r.valueOf, nil))
	return must(r.server.PlanResourceChange(r.t.Context(), &tfprotov6.PlanResourceChangeRequest{
		TypeName: r.kind, Config: none, ProposedNewState: none, PriorState: r.state, PriorPrivate: r.private,
		PriorIdentity: r.identity,
	}))
}

func (r *protocolResource) create(configuration string) {
	r.t.Helper()
	planned := r.plan(configuration)
	created := must(r.server.ApplyResourceChange(r.t.Context(), &tfprotov6.ApplyResourceChangeRequest{
		TypeName: r.kind, Config: r.encode(r.decode(configuration)), PlannedState: planned.PlannedState,
		PriorState: r.encode(tftypes.NewValue(r.valueOf, nil)), PlannedPrivate: planned.PlannedPrivate,
		PlannedIdentity: planned.PlannedIdentity,
	}))
	if got := titlesOf(append(planned.Diagnostics, created.Diagnostics...)); strings.Contains(got, "ERROR") {
		r.t.Fatal(got)
	}
	r.state, r.private, r.identity = created.NewState, created.Private, created.NewIdentity
}

func (r *protocolResource) refresh() {
	read := must(r.server.ReadResource(r.t.Context(), &tfprotov6.ReadResourceRequest{
		TypeName: r.kind, CurrentState: r.state, Private: r.private, CurrentIdentity: r.identity,
	}))
	r.state, r.private = read.NewState, read.Private
}

// in returns a copy of the resource in another provider process.
func (r *protocolResource) in(server tfprotov6.ProviderServer) *protocolResource {
	copied := *r
	copied.server = server
	return &copied
}

func titlesOf(diagnostics []*tfprotov6.Diagnostic) string {
	var titles []string
	for _, d := range diagnostics {
		titles = append(titles, fmt.Sprintf("%s %s: %s", d.Severity, d.Summary, d.Detail))
	}
	return strings.Join(titles, "\n")
}

// configuredAs starts a provider that a given version of Terraform has configured.
func configuredAs(
	t *testing.T, fake *kafkatest.Fake, version string, deferral bool, servers tftypes.Value,
) (tfprotov6.ProviderServer, *tfprotov6.GetProviderSchemaResponse) {
	t.Helper()
	server, schema := schemas(t)
	object, _ := schema.Provider.ValueType().(tftypes.Object)
	block := func(name, text string) tftypes.Value {
		return must((&tfprotov6.RawState{JSON: []byte(text)}).Unmarshal(object.AttributeTypes[name]))
	}
	if servers.Type() == nil {
		servers = block("bootstrap_servers", fmt.Sprintf("[%q]", fake.Bootstrap()))
	}

	config := encoded(t, schema.Provider, map[string]tftypes.Value{
		"bootstrap_servers": servers, "tls": block("tls", `{"enabled": false}`),
		"storage_quota": block("storage_quota", "{}"),
	})
	if !deferral { // Stacks may skip this call
		must(server.ValidateProviderConfig(t.Context(), &tfprotov6.ValidateProviderConfigRequest{Config: config}))
	}
	configured := must(server.ConfigureProvider(t.Context(), &tfprotov6.ConfigureProviderRequest{
		TerraformVersion:   version,
		ClientCapabilities: &tfprotov6.ConfigureProviderClientCapabilities{DeferralAllowed: deferral},
		Config:             config,
	}))
	if len(configured.Diagnostics) > 0 {
		t.Fatal(titlesOf(configured.Diagnostics))
	}
	return server, schema
}

// With -minimal-refresh, Terraform 1.17 plans a changed resource, discards the result, refreshes and plans again.
func TestReplan_ChangesNothing(t *testing.T) {
	t.Parallel()
	for kind, test := range map[string]struct{ before, after, warning string }{
		"topic": {
			`{"name": "t", "partitions": 1, "throughput_bytes_per_second": 10}`,
			`{"name": "t", "partitions": 3, "throughput_bytes_per_second": 10}`, "Storage is above the limit",
		},
		"topic_tiered_storage": {
			`{"topic": "other", "enabled": true, "local_retention_ms": 3600000}`,
			`{"topic": "other", "enabled": true, "local_retention_ms": 1000}`,
			"Local retention ends before the next check",
		},
		"access": {
			`{"principal": "User:a", "exclusive": true, "topics": {"read": ["t"]}, "groups": {"read": ["g"]}}`,
			`{"principal": "User:a", "exclusive": true, "topics": {"read": ["t", "u"]}, "groups": {"read": ["g "]}}`,
			"Name may be",
		},
		"scram_credential": {
			`{"username": "a", "mechanism": "SCRAM-SHA-512", "password": "old"}`,
			`{"username": "a", "mechanism": "SCRAM-SHA-512", "password": "new "}`, "whitespace",
		},
		"client_quota": {
			`{"user": "a", "producer_byte_rate": 1}`, `{"user": "a", "producer_byte_rate": 2, "consumer_byte_rate": 3}`,
			"",
		},
	} {
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			fake := kafkatest.StartFake(t, tieredFake())
			fake.CreateTopic(t, "other", 1, nil)
			fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40})
			process := func() tfprotov6.ProviderServer {
				server, _ := configuredAs(t, fake, "1.17.0", false, tftypes.Value{})
				return server
			}

			_, schema := schemas(t)
			applied := &protocolResource{t: t, server: process(), kind: "kafkastorage_" + kind}
			applied.valueOf, _ = schema.ResourceSchemas[applied.kind].ValueType().(tftypes.Object)
			applied.create(test.before)
			fake.SetDisks(kafkatest.FakeDisks{TotalBytes: 1 << 40, UsedBytes: 900 << 30})
			if kind == "topic" { // drift, which the discarded plan must not reject
				alter(t, fake, "t", map[string]string{"segment.ms": "3600000"})
			}

			ordinary := applied.in(process())
			ordinary.refresh()
			want := titlesOf(ordinary.plan(test.after).Diagnostics)

			minimal := applied.in(process())
			discarded := titlesOf(minimal.plan(test.after).Diagnostics)
			minimal.refresh()
			got := titlesOf(minimal.plan(test.after).Diagnostics)
			if got != want || strings.Contains(discarded+got, "ERROR") || !strings.Contains(got, test.warning) {
				t.Errorf("planned twice:\n%s\nthen:\n%s\nplanned once:\n%s", discarded, got, want)
			}

			// Two resources with the same object also arrive as plan, refresh, plan.
			duplicate := &protocolResource{t: t, server: process(), kind: applied.kind, valueOf: applied.valueOf}
			existing := applied.in(duplicate.server)
			got = titlesOf(duplicate.plan(test.before).Diagnostics)
			existing.refresh()
			if got += titlesOf(existing.plan(test.after).Diagnostics); !strings.Contains(strings.ToLower(got),
				"two resources") {
				t.Errorf("a duplicate is not noticed:\n%s", got)
			}
		})
	}
}

func TestDeferral_IfTheConnectionIsUnknown(t *testing.T) {
	t.Parallel()
	unknown := tftypes.NewValue(tftypes.List{ElementType: tftypes.String}, tftypes.UnknownValue)
	for _, test := range []struct {
		version           string
		allowed, deferred bool
	}{
		{"1.15.5", true, true},
		{"1.15.5", false, false},
		{"1.11.3", true, false}, // OpenTofu claims support
	} {
		server, schema := configuredAs(t, nil, test.version, test.allowed, unknown)
		r := &protocolResource{t: t, server: server, kind: topicKind}
		r.valueOf, _ = schema.ResourceSchemas[topicKind].ValueType().(tftypes.Object)

		planned := r.plan(`{"name": "t"}`)
		isGuessed := strings.Contains(titlesOf(planned.Diagnostics), titleDeferred)
		if (planned.Deferred != nil) != test.deferred || isGuessed == test.deferred {
			t.Errorf("%+v: deferred: %v, %s", test, planned.Deferred, titlesOf(planned.Diagnostics))
		}
	}
}
