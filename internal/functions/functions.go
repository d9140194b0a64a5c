// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package functions implements the provider-defined functions. None of them connects to a cluster.
package functions

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/function"
)

// functionBase implements Metadata for all functions.
type functionBase struct {
	name string
}

func (f functionBase) Metadata(_ context.Context, _ function.MetadataRequest, resp *function.MetadataResponse) {
	resp.Name = f.name
}

// All returns the constructors of all functions.
func All() []func() function.Function {
	return []func() function.Function{
		newReservedBytesFunction, newReservationFunction, newSegmentCountFunction, newParseBytesFunction,
		newFormatBytesFunction, newParseDurationFunction, newRetentionTimelineFunction, newMaxRetentionBytesFunction,
		newCheckYAMLFunction,
	}
}
