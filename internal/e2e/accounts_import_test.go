// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/tfversion"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// These tests of package accounts need the whole provider in the test process, or its documentation. Those on real
// brokers are in this package too, to share its clusters.

func TestAccess_ImportRejectsAnInvalidPermission(t *testing.T) {
	onNewest(t)
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.ApplyConfig(tftest.Access("t", "User:app", tftest.ReadTopics("a")))

	resource.UnitTest(t, resource.TestCase{
		TerraformVersionChecks:   []tfversion.TerraformVersionCheck{tfversion.SkipBelow(tfversion.Version1_12_0)},
		ProtoV6ProviderFactories: factories,
		Steps: []resource.TestStep{{
			Config: plainKafka(fake) + tftest.Access("t", "User:app", tftest.ReadTopics("a")) + `import {
				to       = kafkastorage_access.t
				identity = { principal = "User:app", permission = "Deny" }
			}`,
			ExpectError: regexp.MustCompile(`permission must be "allow" or "deny"`),
		}},
	})
}

func TestAccessList_FindsWhatCanBeImported(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(tftest.Access("a", "User:a", `topics = { read = ["x"] }`) +
		tftest.Access("b", "User:CN=b|c", "host = \"10.0.0.1\"\n  permission = \"deny\"\n  cluster = [\"all\"]"))
	got, diagnostics := listed(t, fake, "kafkastorage_access", 0, nil)
	if !slices.Equal(got, []string{"User:CN=b|c|10.0.0.1|deny", "User:a"}) || diagnostics > 0 {
		t.Error(got, diagnostics)
	}
	for address, id := range map[string]string{"kafkastorage_access.a": "User:a", "kafkastorage_access.b": got[0]} {
		w.MustRun(tftest.Success, "state", "rm", address)
		w.MustRun(tftest.Success, "import", "-no-color", address, id)
	}
	w.Plan(tftest.NoChanges)
	w.MustRun(tftest.Success, "state", "rm", "kafkastorage_access.a")
	w.MustRun(tftest.Failure, "import", "-no-color", "kafkastorage_access.a", "User:nobody").
		Contains(t, "No ACLs to import")
}

func TestDocs_AccessSummary(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	page := docs("data-sources/access.md")
	denied := tftest.Access("intern", "User:intern", "permission = \"deny\"\n  topics = { all = [\"orders.created\"] }")
	acls := tftest.Access("everybody", "User:*", `topics = { describe = ["*"] }`) +
		tftest.Access("billing", "User:billing", `topics = { read = ["orders.*"] }`) + denied
	w.Converge(acls)
	w.Write(acls + blocksOf(page, "terraform")[0])
	if got := w.Outputs()["access_to_orders"]; got != strings.TrimSpace(blocksOf(page, "text")[0]) {
		t.Errorf("the page does not show:\n%s", got)
	}
	w.Converge(denied)
	w.Write(denied + blocksOf(page, "terraform")[0])
	w.Plan(tftest.Changes).Contains(t, "allow no operations")
}

func TestList_CredentialsAndClientQuotas(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(tftest.ScramUser("a", "orders", "512", `password = "first"`) + tftest.ScramUser("b", "billing", "256",
		`password = "second"`) +
		tftest.ClientQuota("a", "user = \"orders\"\n  producer_byte_rate = 1") +
		tftest.ClientQuota("b", "client_id = \"<default>\"\n  producer_byte_rate = 1"))
	for kind, want := range map[string][]string{
		"kafkastorage_scram_credential": {`"billing" (SCRAM-SHA-256)`, `"orders" (SCRAM-SHA-512)`},
		"kafkastorage_client_quota":     {"client-id <default>", "user orders"},
	} {
		if got, diagnostics := listed(t, fake, kind, 0, nil); !slices.Equal(got, want) || diagnostics != 0 {
			t.Errorf("%s: %q, with %d messages", kind, got, diagnostics)
		}
		if got, _ := listed(t, fake, kind, 1, nil); !slices.Equal(got, want[:1]) {
			t.Errorf("one %s: %q", kind, got)
		}
	}
}
