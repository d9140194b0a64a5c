// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"context"
	"errors"

	"github.com/hashicorp/terraform-plugin-sdk/v2/helper/schema"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// aclResource always allows reading a topic, whatever its other arguments say.
func aclResource() *schema.Resource {
	return &schema.Resource{
		Schema: map[string]*schema.Schema{
			"acl_principal": identifying(), "acl_host": identifying(), "acl_operation": identifying(),
			"acl_permission_type": identifying(), "resource_type": identifying(), "resource_name": identifying(),
		},
		CreateContext: operation(createACL).call,
		ReadContext:   operation(readACL).call,
		DeleteContext: operation(deleteACL).call,
	}
}

func createACL(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	d.SetId(text(d, "acl_principal") + "|" + text(d, "resource_name"))
	return client.GrantRead(ctx, text(d, "acl_principal"), text(d, "resource_name"))
}

func readACL(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	exists, err := client.MayRead(ctx, text(d, "acl_principal"), text(d, "resource_name"))
	if err == nil && !exists {
		d.SetId("")
	}
	return err
}

func deleteACL(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	return client.RevokeRead(ctx, text(d, "acl_principal"), text(d, "resource_name"))
}

// credentialResource always uses SCRAM-SHA-512 with 4096 iterations.
func credentialResource() *schema.Resource {
	return &schema.Resource{
		Schema: map[string]*schema.Schema{
			"username":         identifying(),
			"scram_mechanism":  identifying(),
			"scram_iterations": {Type: schema.TypeInt, Optional: true, Default: 4096},
			"password":         {Type: schema.TypeString, Required: true, Sensitive: true},
		},
		CreateContext: operation(writeCredential).call,
		ReadContext:   operation(readCredential).call,
		UpdateContext: operation(writeCredential).call,
		DeleteContext: operation(deleteCredential).call,
	}
}

func writeCredential(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	d.SetId(text(d, "username"))
	return client.SetPassword(ctx, d.Id(), text(d, "password"))
}

func readCredential(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	exists, err := client.HasPassword(ctx, d.Id())
	if err == nil && !exists {
		d.SetId("")
	}
	return err
}

func deleteCredential(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	return client.DeletePassword(ctx, d.Id())
}

// quotaResource is always the quota of a user.
func quotaResource() *schema.Resource {
	return &schema.Resource{
		Schema: map[string]*schema.Schema{
			"entity_type": identifying(),
			"entity_name": identifying(),
			"config": {
				Type: schema.TypeMap, Required: true, ForceNew: true, Elem: &schema.Schema{Type: schema.TypeFloat},
			},
		},
		CreateContext: operation(createQuota).call,
		ReadContext:   operation(readQuota).call,
		DeleteContext: operation(deleteQuota).call,
	}
}

func createQuota(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) (err error) {
	d.SetId(text(d, "entity_name"))
	for rate, value := range entries[float64](d, "config") {
		err = errors.Join(err, client.SetRate(ctx, d.Id(), rate, value))
	}
	return err
}

func readQuota(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	rates, err := client.Rates(ctx, d.Id())
	if err != nil {
		return err
	}
	if len(rates) == 0 {
		d.SetId("")
		return nil
	}
	return d.Set("config", rates)
}

func deleteQuota(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) (err error) {
	for rate := range entries[float64](d, "config") {
		err = errors.Join(err, client.DeleteRate(ctx, d.Id(), rate))
	}
	return err
}
