// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

// The clone's owner has used the quickstart on another cluster.
func TestDemo(t *testing.T) {
	t.Parallel()
	testenv.RequireTerraform(t)

	clone, other := testenv.Copy(t, "."), kafkatest.StartFake(t, kafkatest.EventStreamsFake())
	if err := os.CopyFS(filepath.Join(clone, "examples", "quickstart"), fstest.MapFS{
		"my.auto.tfvars": {Data: fmt.Appendf(nil, "bootstrap_servers = [%q]", other.Cluster.ListenAddrs()[0])},
	}); err != nil {
		t.Fatal(err)
	}

	var out strings.Builder
	if err := run(t.Context(), clone, &out); err != nil {
		t.Fatalf("%v\n%s", err, out.String())
	}
	if requests := other.Requests(); len(requests) > 0 {
		t.Errorf("the other cluster has received %v", requests)
	}

	rest := out.String()
	for _, want := range []string{
		"Error: Storage limit", "on the 3 new topics", "3 changed topics counted", "1,676 GiB",
		"\n  + \"retention.bytes\" = ",
		"Plan: 3 to add, 0 to change, 0 to destroy.", "**Fits.** 3 topics change,",
		"from 85% to 90% (limit 90%)",
		"| `billing.invoices` | new | +",
		"Apply complete! Resources: 3 added",
	} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("%q is missing or out of order:\n%s", want, out.String())
		}
		rest = after
	}
}
