// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

var _ function.Function = (*retentionTimelineFunction)(nil)

type retentionTimelineFunction struct{ functionBase }

func newRetentionTimelineFunction() function.Function {
	return retentionTimelineFunction{functionBase{"retention_timeline"}}
}

func (retentionTimelineFunction) Definition(
	_ context.Context, _ function.DefinitionRequest, resp *function.DefinitionResponse,
) {
	resp.Definition = function.Definition{
		Summary: "When a topic's messages are really deleted",
		MarkdownDescription: "Computes when the messages of one partition are deleted: segment by segment, tier by " +
			"tier, without a cluster and without a clock. Takes the inputs of " +
			"[`data.kafkastorage_retention_timeline`](../data-sources/retention_timeline.md), except `topic` and " +
			"`wait_for`, as one object, and returns the same outputs.",
		Parameters: []function.Parameter{function.DynamicParameter{
			Name: "settings",
			MarkdownDescription: "An object such as " +
				"`{ config = { \"retention.ms\" = 259200000 }, throughput_bytes_per_second = 8192 }`. " +
				"The default of `platform` is `kafka`.",
		}},
		Return: function.ObjectReturn{AttributeTypes: TimelineTypes},
	}
}

func (retentionTimelineFunction) Run(ctx context.Context, req function.RunRequest, resp *function.RunResponse) {
	var argument types.Dynamic
	if resp.Error = req.Arguments.Get(ctx, &argument); resp.Error != nil {
		return
	}
	attributes, err := attributesOf("settings", argument)
	if err != nil {
		resp.Error = function.NewArgumentFuncError(0, err.Error())
		return
	}
	input, err := ReadTimeline(attributes, TimelineDefaults{Platform: string(reservation.Kafka)})
	if err != nil {
		resp.Error = function.NewArgumentFuncError(0, err.Error())
		return
	}
	resp.Error = resp.Result.Set(ctx, types.ObjectValueMust(TimelineTypes, TimelineOutputs(input)))
}
