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

// movable are the topic resources of other providers that a moved block can turn into ours, with the attributes that
// have the topic's name and its protection from deletion.
var movable = map[string]struct{ name, protection string }{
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
	// One that a second moved block moves on, before the first has been applied.
	"kafkastorage_topic": {name: "name", protection: "deletion_protection"},
}

// MoveState turns topics of other providers into ours.
func (r *topicResource) MoveState(context.Context) []resource.StateMover {
	return []resource.StateMover{{StateMover: moveTopic}}
}

// moveTopic keeps what the cluster does not know, and Terraform reads the rest, as after an import. The old settings
// would add nothing: states of the old SDK do not even tell an empty map from none. It does not look at the provider's
// address, because mirrors and forks have others. Where it sets nothing, the framework reports that.
func moveTopic(ctx context.Context, req resource.MoveStateRequest, resp *resource.MoveStateResponse) {
	source := movable[req.SourceTypeName]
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
