// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts

import (
	"context"
	"encoding/json"

	"github.com/hashicorp/terraform-plugin-framework/resource"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

const (
	titleImportID       = "Invalid import ID"
	titleImportIdentity = "Invalid import identity"
)

// resourceData is a resource's model and its identity model.
type resourceData struct {
	state, identity any
}

// moverFrom returns a mover that converts the JSON state of one source type to a resource that owns objects of type K.
func moverFrom[K objectKey, Source any](
	sourceType string, convert func(Source) (resourceData, error),
) resource.StateMover {
	move := func(ctx context.Context, req resource.MoveStateRequest, resp *resource.MoveStateResponse) {
		if req.SourceTypeName != sourceType {
			return
		}

		var source Source
		var target resourceData
		err := json.Unmarshal(req.SourceRawState.JSON, &source)
		if err == nil {
			target, err = convert(source)
		}
		if err != nil {
			resp.Diagnostics.AddError("Cannot move the resource",
				"Use a removed block that has destroy = false and an import block instead. The state of "+
					sourceType+" is invalid: "+problem.Sentence(err))
			return
		}

		self := loadOwner[K](ctx, req.SourcePrivate, &resp.Diagnostics)
		resp.Diagnostics.Append(resp.TargetState.Set(ctx, target.state)...)
		resp.Diagnostics.Append(resp.TargetIdentity.Set(ctx, target.identity)...)
		resp.Diagnostics.Append(self.save(ctx, resp.TargetPrivate)...)
	}
	return resource.StateMover{StateMover: move}
}
