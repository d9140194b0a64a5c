// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-log/tflog"
	"github.com/hashicorp/terraform-plugin-log/tflogtest"
)

// An entry gets the fields of its own context, never those of the call that created the logger.
func TestLogger_UsesFieldsOfCurrentCall(t *testing.T) {
	t.Setenv(LogLevelVariable, "DEBUG")
	var text bytes.Buffer
	root := tflogtest.RootLogger(t.Context(), &text)
	logger := newLogger(tflog.SetField(root, "call", "configure"))
	logger.Warn("w", "took", "1s")
	logger.DebugContext(tflog.SetField(root, "call", "apply"), "d")
	if logger.Enabled(root, -8) {
		t.Error("TRACE is on")
	}

	got, err := tflogtest.MultilineJSONDecode(&text)
	want := []map[string]any{
		{"@level": "warn", "@message": "w", "@module": "provider.kafka", "took": "1s"},
		{"@level": "debug", "@message": "d", "@module": "provider.kafka", "call": "apply"},
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Error(err, diff)
	}
}
