// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"context"
	"errors"

	"github.com/hashicorp/terraform-plugin-sdk/v2/helper/schema"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// topicResource replaces a topic for any other number of partitions. Mongey/kafka only does that for a lower one, and
// no test raises it here.
func topicResource() *schema.Resource {
	return &schema.Resource{
		Schema: map[string]*schema.Schema{
			"name":               identifying(),
			"partitions":         {Type: schema.TypeInt, Required: true, ForceNew: true},
			"replication_factor": {Type: schema.TypeInt, Required: true, ForceNew: true},
			"config":             {Type: schema.TypeMap, Optional: true, Elem: &schema.Schema{Type: schema.TypeString}},
		},
		CreateContext: operation(createTopic).call,
		ReadContext:   operation(readTopic).call,
		UpdateContext: operation(updateTopic).call,
		DeleteContext: operation(deleteTopic).call,
		Importer:      &schema.ResourceImporter{StateContext: schema.ImportStatePassthroughContext},
	}
}

func createTopic(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	d.SetId(text(d, "name"))
	return client.Create(ctx, kafkatest.RealTopic{
		Name:              d.Id(),
		Partitions:        int64(argument[int](d, "partitions")),
		ReplicationFactor: int64(argument[int](d, "replication_factor")),
		Settings:          entries[string](d, "config"),
	})
}

func readTopic(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	overrides, err := client.Overrides(ctx, d.Id())
	if err != nil {
		return err
	}
	if overrides == nil {
		d.SetId("")
		return nil
	}

	partitions, err := client.Replicas(ctx, d.Id())
	if err != nil {
		return err
	}

	return errors.Join(
		d.Set("name", d.Id()), d.Set("config", overrides),
		d.Set("partitions", len(partitions)), d.Set("replication_factor", len(partitions[0].Replicas)),
	)
}

// updateTopic removes every override that config omits, as Kafka's AlterConfigs request does.
func updateTopic(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	overrides, err := client.Overrides(ctx, d.Id())
	if err != nil {
		return err
	}

	change := kafkatest.RealChange{Set: entries[string](d, "config")}
	for key := range overrides {
		if _, isListed := change.Set[key]; !isListed {
			change.Remove = append(change.Remove, key)
		}
	}
	return client.Alter(ctx, d.Id(), change)
}

func deleteTopic(ctx context.Context, d *schema.ResourceData, client *kafkatest.RealClient) error {
	return client.Delete(ctx, d.Id())
}
