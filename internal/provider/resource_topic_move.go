// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"encoding/json"

	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

// topicMoveSources lists the resource types that a moved block can convert, with their attributes for the topic name
// and deletion protection.
var topicMoveSources = map[string]struct{ name, protection string }{
	// https://registry.terraform.io/providers/Mongey/kafka/latest/docs/resources/topic
	"kafka_topic": {name: "name"},
	// https://registry.terraform.io/providers/hashicorp/aws/latest/docs/resources/msk_topic
	"aws_msk_topic": {name: "name"},
	// https://registry.terraform.io/providers/confluentinc/confluent/latest/docs/resources/confluent_kafka_topic
	"confluent_kafka_topic": {name: "topic_name"},
	// https://registry.terraform.io/providers/aiven/aiven/latest/docs/resources/kafka_topic
	"aiven_kafka_topic": {name: "topic_name", protection: "termination_protection"},
	// https://registry.terraform.io/providers/IBM-Cloud/ibm/latest/docs/resources/event_streams_topic
	"ibm_event_streams_topic": {name: "name"},
	// https://registry.terraform.io/providers/aliyun/alicloud/latest/docs/resources/alikafka_topic
	"alicloud_alikafka_topic": {name: "topic"},
	// For chained moved blocks that are applied together.
	"kafkastorage_topic": {name: "name", protection: "deletion_protection"},
}

// MoveState converts topic resources of other providers.
func (r *topicResource) MoveState(context.Context) []resource.StateMover {
	return []resource.StateMover{{StateMover: moveTopic}}
}

// moveTopic keeps only the name and deletion protection; the refresh reads the rest, as after an import. The old config
// is of no use, because SDKv2 state does not distinguish an empty map from null. The source provider's address is
// ignored, to support mirrors and forks. If no state is set, the framework reports an unsupported move.
func moveTopic(ctx context.Context, req resource.MoveStateRequest, resp *resource.MoveStateResponse) {
	source := topicMoveSources[req.SourceTypeName]
	var old map[string]any
	_ = json.Unmarshal(req.SourceRawState.JSON, &old)
	name, _ := old[source.name].(string)
	if name == "" {
		return
	}

	resp.Diagnostics.Append(resp.TargetState.SetAttribute(ctx, path.Root("name"), name)...)
	if old[source.protection] == true {
		resp.Diagnostics.Append(resp.TargetState.SetAttribute(ctx, path.Root("deletion_protection"), true)...)
	}
	resp.Diagnostics.Append(identify(ctx, resp.TargetIdentity, nil, types.StringValue(name))...)
}
