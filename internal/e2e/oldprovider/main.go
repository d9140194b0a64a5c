// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Command oldprovider stands in for the provider Mongey/kafka in the tests of a migration. Its four resources have the
// arguments that those tests use, and really read, write and delete. Like that provider, it has no safeguards.
package main

import (
	"context"

	"github.com/hashicorp/terraform-plugin-sdk/v2/diag"
	"github.com/hashicorp/terraform-plugin-sdk/v2/helper/schema"
	"github.com/hashicorp/terraform-plugin-sdk/v2/plugin"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

func main() { plugin.Serve(&plugin.ServeOpts{ProviderFunc: newProvider}) }

func newProvider() *schema.Provider {
	return &schema.Provider{
		Schema: map[string]*schema.Schema{
			"bootstrap_servers": {Type: schema.TypeList, Required: true, Elem: &schema.Schema{Type: schema.TypeString}},
			"tls_enabled":       {Type: schema.TypeBool, Optional: true},
			"sasl_username":     {Type: schema.TypeString, Required: true},
			"sasl_password":     {Type: schema.TypeString, Required: true, Sensitive: true},
		},
		ConfigureContextFunc: func(_ context.Context, d *schema.ResourceData) (any, diag.Diagnostics) {
			client, err := kafkatest.NewSASLClient(
				[]string{text(d, "bootstrap_servers.0")}, text(d, "sasl_username"), text(d, "sasl_password"))
			return client, diag.FromErr(err)
		},
		ResourcesMap: map[string]*schema.Resource{
			"kafka_topic":                 topicResource(),
			"kafka_acl":                   aclResource(),
			"kafka_user_scram_credential": credentialResource(),
			"kafka_quota":                 quotaResource(),
		},
	}
}

// operation is the create, read, update or delete of a resource.
type operation func(context.Context, *schema.ResourceData, *kafkatest.RealClient) error

// call has the signature that the SDK expects.
func (o operation) call(ctx context.Context, d *schema.ResourceData, configured any) diag.Diagnostics {
	client, _ := configured.(*kafkatest.RealClient)
	return diag.FromErr(o(ctx, d, client))
}

// identifying returns a required argument whose change replaces the resource.
func identifying() *schema.Schema {
	return &schema.Schema{Type: schema.TypeString, Required: true, ForceNew: true}
}

func argument[T any](d *schema.ResourceData, name string) T {
	value, _ := d.Get(name).(T)
	return value
}

func text(d *schema.ResourceData, name string) string { return argument[string](d, name) }

// entries returns a map argument with elements of one type.
func entries[T any](d *schema.ResourceData, name string) map[string]T {
	typed := map[string]T{}
	for key, value := range argument[map[string]any](d, name) {
		typed[key], _ = value.(T)
	}
	return typed
}
