// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"maps"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
	"github.com/hashicorp/terraform-plugin-go/tftypes"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/provider"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/server"
)

// factories serve the provider inside the test process.
var factories = map[string]func() (tfprotov6.ProviderServer, error){
	"kafkastorage": func() (tfprotov6.ProviderServer, error) { return server.New(provider.New("test")()), nil },
}

// schemas returns an unconfigured provider server and its schemas.
func schemas(t *testing.T) (tfprotov6.ProviderServer, *tfprotov6.GetProviderSchemaResponse) {
	t.Helper()
	server, err := factories["kafkastorage"]()
	if err != nil {
		t.Fatal(err)
	}
	response, err := server.GetProviderSchema(t.Context(), &tfprotov6.GetProviderSchemaRequest{})
	if err != nil {
		t.Fatal(err)
	}
	return server, response
}

// encoded encodes a block with the given attributes. All others are null.
func encoded(t *testing.T, schema *tfprotov6.Schema, attributes map[string]tftypes.Value) *tfprotov6.DynamicValue {
	t.Helper()
	object, ok := schema.ValueType().(tftypes.Object)
	if !ok {
		t.Fatal("a schema is an object")
	}
	values := map[string]tftypes.Value{}
	for name, kind := range object.AttributeTypes {
		values[name] = tftypes.NewValue(kind, nil)
		if value, given := attributes[name]; given {
			values[name] = value
		}
	}
	value, err := tfprotov6.NewDynamicValue(object, tftypes.NewValue(object, values))
	if err != nil {
		t.Fatal(err)
	}
	return &value
}

// importedStates imports existing topics and returns their states.
func importedStates(t *testing.T, fake *kafkatest.Fake, names []string) map[string]*tfprotov6.DynamicValue {
	t.Helper()
	server, _ := connected(t, fake)
	states := map[string]*tfprotov6.DynamicValue{}
	for _, name := range names {
		imported, err := server.ImportResourceState(t.Context(),
			&tfprotov6.ImportResourceStateRequest{TypeName: topicKind, ID: name})
		if err != nil || len(imported.ImportedResources) != 1 {
			t.Fatal(err, imported)
		}
		read, err := server.ReadResource(t.Context(),
			&tfprotov6.ReadResourceRequest{TypeName: topicKind, CurrentState: imported.ImportedResources[0].State})
		if err != nil || read.NewState == nil {
			t.Fatal(err, read)
		}
		states[name] = read.NewState
	}

	return states
}

// planRequest builds the request as Terraform would: omitted attributes keep their prior values in the proposed state.
func planRequest(
	t *testing.T, schema *tfprotov6.Schema, state *tfprotov6.DynamicValue, name string, topic topicSpec,
) *tfprotov6.PlanResourceChangeRequest {
	t.Helper()
	settings := map[string]tftypes.Value{}
	for key, value := range topic.settings() {
		settings[key] = tftypes.NewValue(tftypes.String, value)
	}

	attributes := map[string]tftypes.Value{
		"name":               tftypes.NewValue(tftypes.String, name),
		"partitions":         tftypes.NewValue(tftypes.Number, topic.partitions),
		"replication_factor": tftypes.NewValue(tftypes.Number, topic.replicas),
		"config":             tftypes.NewValue(tftypes.Map{ElementType: tftypes.String}, settings),
	}

	config, kind := encoded(t, schema, attributes), schema.ValueType()
	if state == nil {
		none, err := tfprotov6.NewDynamicValue(kind, tftypes.NewValue(kind, nil))
		if err != nil {
			t.Fatal(err)
		}
		state = &none
	} else {
		before, err := state.Unmarshal(kind)
		if err != nil {
			t.Fatal(err)
		}
		prior := map[string]tftypes.Value{}
		if err := before.As(&prior); err != nil {
			t.Fatal(err)
		}
		maps.Copy(prior, attributes)
		attributes = prior
	}

	return &tfprotov6.PlanResourceChangeRequest{
		TypeName: topicKind, PriorState: state, Config: config, ProposedNewState: encoded(t, schema, attributes),
	}
}

// connected returns a provider server that is configured for the fake cluster.
func connected(t *testing.T, fake *kafkatest.Fake) (tfprotov6.ProviderServer, *tfprotov6.GetProviderSchemaResponse) {
	t.Helper()
	t.Setenv("KAFKASTORAGE_BOOTSTRAP_SERVERS", fake.Bootstrap())
	t.Setenv("KAFKASTORAGE_TLS_ENABLED", "false")
	server, schema := schemas(t)
	configure(t, server, schema)
	return server, schema
}

// configure makes the calls with which terraform plan starts a provider whose block is empty.
func configure(t *testing.T, server tfprotov6.ProviderServer, schema *tfprotov6.GetProviderSchemaResponse) {
	t.Helper()
	config := encoded(t, schema.Provider, nil)

	validated, err := server.ValidateProviderConfig(t.Context(),
		&tfprotov6.ValidateProviderConfigRequest{Config: config})
	if err != nil || len(validated.Diagnostics) > 0 {
		t.Fatal(err, validated)
	}

	configured, err := server.ConfigureProvider(t.Context(), &tfprotov6.ConfigureProviderRequest{
		TerraformVersion: "1.15.5", Config: config,
		ClientCapabilities: &tfprotov6.ConfigureProviderClientCapabilities{},
	})
	if err != nil || len(configured.Diagnostics) > 0 {
		t.Fatal(err, configured)
	}
}
