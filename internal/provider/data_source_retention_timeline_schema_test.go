// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"maps"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/datasource"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/functions"
)

func TestRetentionTimeline_SchemaMatchesFunction(t *testing.T) {
	t.Parallel()
	var resp datasource.SchemaResponse
	newRetentionTimelineDataSource().Schema(t.Context(), datasource.SchemaRequest{}, &resp)
	var read, computed []string
	for _, name := range slices.Sorted(maps.Keys(resp.Schema.Attributes)) {
		if resp.Schema.Attributes[name].IsComputed() {
			computed = append(computed, name)
		} else if name != "topic" && name != "wait_for" {
			read = append(read, name)
		}
	}

	if diff := cmp.Diff(functions.TimelineInputs, read); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(slices.Sorted(maps.Keys(functions.TimelineTypes)), computed); diff != "" {
		t.Error(diff)
	}
}
