// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const accessT = "kafkastorage_access.t"

// accessOf is one resource of access; body is more of it.
func accessOf(label, principal, body string) string {
	return fmt.Sprintf("resource \"kafkastorage_access\" %q {\n  principal = %q\n  %s\n}\n", label, principal, body)
}

// hasACLs asserts all ACLs of a cluster, in Kafka's own words.
func hasACLs(t *testing.T, c cluster, want ...string) {
	t.Helper()
	slices.Sort(want)
	if diff := cmp.Diff(want, known(kafkatest.ACLs(t.Context(), c.Bootstrap())), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("ACLs (-want +got):\n%s", diff)
	}
}

// reads asserts that User:app may read these topics, and that there are no other ACLs.
func reads(t *testing.T, c cluster, topics ...string) {
	t.Helper()
	var want []string
	for _, topic := range topics {
		want = append(want, "User:app * ALLOW READ TOPIC LITERAL "+topic)
	}
	hasACLs(t, c, want...)
}

// Teams grant access to the same principal from states of their own, and leave each other's ACLs alone. Only an
// exclusive resource shows and removes what it does not list.
func TestAccess_IsAdditiveUnlessExclusive(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	one, two := tftest.WithProvider(t, plainKafka(fake)), tftest.WithProvider(t, plainKafka(fake))
	one.Converge(accessOf("t", "User:app", `topics = { read = ["a", "shared"] }`))
	two.Converge(accessOf("t", "User:app", `topics = { read = ["b", "shared"], write = [] }`))
	one.Plan(tftest.NoChanges)
	one.Converge(accessOf("t", "User:app", `topics = { read = ["a2", "shared"] }`))
	two.Plan(tftest.NoChanges)
	reads(t, fake, "a2", "b", "shared")

	exclusive := accessOf("t", "User:app", "exclusive = true\n  topics = { read = [\"a2\", \"shared\"] }")
	one.ExpectError(exclusive, "Exclusive access would remove other ACLs", "allow User:app from *: read topics b")
	one.Header = providerBlock(fake.Bootstrap(), "adopt_existing = true")
	one.Write(exclusive)
	one.Plan(tftest.Changes).Contains(t, "Exclusive access removes other ACLs", "read topics b")
	one.Converge(exclusive)
	reads(t, fake, "a2", "shared")
	two.Plan(tftest.Changes).Contains(t, `+ "b"`)
	two.Apply(tftest.Success)
	one.Plan(tftest.Changes).Contains(t, `- "b"`)
	one.Apply(tftest.Success)
	reads(t, fake, "a2", "shared")
	one.Destroy(tftest.Success)
	reads(t, fake)
}

// What an apply would refuse, or do to clients, is told at plan.
func TestAccess_IsCheckedAtPlan(t *testing.T) {
	t.Parallel()
	open := kafkatest.FakeOptions{Shown: map[string]string{"allow.everyone.if.no.acl.found": "true"}}
	const lockedOut, first = "Terraform would lock itself out", "First ACL of a topic shuts others out"
	everything := accessOf("all", "User:*", "topics = { all = [\"*\"] }\n  cluster = [\"all\"]")
	own := accessOf("own", "User:ANONYMOUS", `cluster = ["alter"]`) // whom a client without a login is
	reader := accessOf("t", "User:a", `topics = { read = ["ord*"] }`)
	for name, test := range map[string]struct {
		cluster       kafkatest.FakeOptions
		more          string // of the provider
		before, after string
		code          int
		says          string
	}{
		"spelling":      {after: accessOf("t", "a", `topics = { Read = ["x"] }`), code: 1, says: `"User:a"`},
		"no meaning":    {after: accessOf("t", "User:a", `groups = { write = ["x"] }`), code: 1, says: "has no effect"},
		"two resources": {after: reader + accessOf("u", "User:a", ""), code: 1, says: "access of User:a"},
		"renamed":       {before: reader, after: accessOf("u", "User:a", ""), code: 1, says: "moved {"},
		"own right":     {before: own, code: 1, says: lockedOut},
		"own right is kept": {
			before: own + everything, after: own, code: 2,
		},
		"own right, in two parts": {
			before: own + everything, code: 1, says: lockedOut,
		},
		"own right, in an open cluster": {
			cluster: open, after: accessOf("t", "User:a", `cluster = ["describe"]`), code: 1, says: "User:ANONYMOUS",
		},
		"own right, in two parts of an open cluster": {
			cluster: open, before: own + everything, code: 1, says: lockedOut,
		},
		"own right, in a cluster that opens again": {
			cluster: open, before: own, code: 2, says: "Warning: " + lockedOut,
		},
		"no operation, and no names": {
			after: accessOf("t", "User:a", `topics = { raed = [] }`), code: 1, says: "is no operation",
		},
		"first ACL":                 {cluster: open, after: reader, code: 2, says: first},
		"first ACL, closed cluster": {after: reader, code: 2},
		"first ACL, for everybody":  {cluster: open, after: everything, code: 2},
		"on a service without ACLs": {more: `platform = "event_streams"`, after: reader, code: 1, says: "role Reader"},
		"principal not known before": {
			after: unknownUntilApply("l", `"x"`) + accessOf("t", "User:${terraform_data.l.output}", ""), code: 2,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake := kafkatest.StartFake(t, test.cluster)
			fake.CreateTopic(t, "orders", 1, nil)
			w := tftest.WithProvider(t, plainKafka(fake))
			if test.before != "" {
				w.Converge(test.before)
			}
			w.Header = providerBlock(fake.Bootstrap(), test.more)
			w.Write(test.after)
			if got := w.Plan(test.code); test.says != "" {
				got.Contains(t, test.says)
			} else {
				got.Omits(t, "Warning")
			}
		})
	}
}

// Rights are added first and taken away afterwards, each in one request, also where host or principal change. What
// exists already costs no request.
func TestAccess_AddsBeforeItTakesAway(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(accessOf("t", "User:a", `topics = { read = ["x1", "x2"], write = ["x1"] }`))
	changes := func() (names []string) {
		for _, request := range fake.Received() {
			if strings.HasSuffix(request.Name, "eateACLs") || request.Name == "DeleteACLs" {
				names = append(names, request.Name)
			}
		}
		fake.ForgetRequests()
		return names
	}
	changes()
	for _, body := range []string{
		`topics = { read = ["x*"], write = ["x1"] }`,
		"host = \"10.0.0.1\"\n  topics = { read = [\"x*\", \"y\"] }",
	} {
		w.Converge(accessOf("t", "User:a", body))
		if got := changes(); !slices.Equal(got, []string{"CreateACLs", "DeleteACLs"}) {
			t.Errorf("%s: %v", body, got)
		}
	}
	w.MustRun(tftest.Success, "state", "rm", accessT)
	w.Apply(tftest.Success)
	if got := changes(); len(got) > 0 {
		t.Errorf("to take over what exists: %v", got)
	}
	hasACLs(t, fake, "User:a 10.0.0.1 ALLOW READ TOPIC PREFIXED x", "User:a 10.0.0.1 ALLOW READ TOPIC LITERAL y")
}

// A replacement that creates first keeps what both list, and leaves nothing else behind.
func TestAccess_IsReplacedWithoutOrphans(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(accessOf("t", "User:app", `topics = { read = ["old", "kept"] }`))
	w.Write(accessOf("t", "User:app", createFirst+"\n"+`topics = { read = ["kept", "new"] }`))
	w.Apply(tftest.Success, "-replace="+accessT)
	reads(t, fake, "kept", "new")
}

// terraform query finds each principal with its host and permission, and the result imports by its identity.
func TestAccessList_FindsWhatCanBeImported(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	w.Converge(accessOf("a", "User:a", `topics = { read = ["x"] }`) +
		accessOf("b", "User:CN=b|c", "host = \"10.0.0.1\"\n  permission = \"deny\"\n  cluster = [\"all\"]"))
	got, said := listed(t, fake, "kafkastorage_access", 0, nil)
	if !slices.Equal(got, []string{"User:CN=b|c|10.0.0.1|deny", "User:a"}) || said > 0 {
		t.Error(got, said)
	}
	for address, id := range map[string]string{"kafkastorage_access.a": "User:a", "kafkastorage_access.b": got[0]} {
		w.MustRun(tftest.Success, "state", "rm", address)
		w.MustRun(tftest.Success, "import", "-no-color", address, id)
	}
	w.Plan(tftest.NoChanges)
	w.MustRun(tftest.Success, "state", "rm", "kafkastorage_access.a")
	w.MustRun(tftest.Failure, "import", "-no-color", "kafkastorage_access.a", "User:nobody").
		Contains(t, "Access to import was not found")
}

// The module of the guide works, for applications that share a topic and for one that has none.
func TestDocs_AccessModule(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	module, _, _ := strings.Cut(blocksOf(docs("guides/access.md"), "hcl")[1], "\nremoved {")
	_, module, _ = strings.Cut(module, "\n}\n") // the old provider is not here
	if err := os.Mkdir(filepath.Join(w.Dir, "app"), 0o700); err != nil {
		t.Fatal(err)
	}
	w.WriteFiles(map[string]string{"app/main.tf": tftest.RequiredProviders + module})
	w.Write(`module "app" {
  source   = "./app"
  for_each = { a = ["orders"], b = ["orders", "paid"], c = [] }
  name     = each.key
  consumes = each.value
  produces = ["${each.key}.*"]
  groups   = [each.key]
}
`)
	w.MustRun(tftest.Success, "get", "-no-color")
	w.Apply(tftest.Success)
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
	if got := known(kafkatest.ACLs(t.Context(), fake.Bootstrap())); len(got) != 9 {
		t.Errorf("%d ACLs, want 3 reads, 3 prefixes and 3 groups: %v", len(got), got)
	}
}

// The guide closes an open cluster without a warning, so without a topic or this login that loses what it needs.
func TestDocs_ClosingAnOpenCluster(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
		Shown: map[string]string{"allow.everyone.if.no.acl.found": "true"},
	})
	fake.CreateTopic(t, "orders", 1, nil)
	w := tftest.WithProvider(t, plainKafka(fake))
	_, everybody, _ := strings.Cut(docs("guides/access.md"), "```terraform\n   ")
	everybody, _, _ = strings.Cut(everybody, "```")
	clients := accessOf("app", "User:app", `topics = { read = ["orders"] }`) +
		accessOf("own", "User:ANONYMOUS", `cluster = ["alter"]`)
	for _, step := range []string{everybody, everybody + clients, clients} {
		w.Write(step)
		w.Apply(tftest.Success).Omits(t, "Warning")
	}
}

// The page of the data source shows what these ACLs come to.
func TestDocs_AccessSummary(t *testing.T) {
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	page := docs("data-sources/access.md")
	denied := accessOf("intern", "User:intern", "permission = \"deny\"\n  topics = { all = [\"orders.created\"] }")
	acls := accessOf("everybody", "User:*", `topics = { describe = ["*"] }`) +
		accessOf("billing", "User:billing", `topics = { read = ["orders.*"] }`) + denied
	w.Converge(acls)
	w.Write(acls + blocksOf(page, "terraform")[0])
	if got := w.Outputs()["access_to_orders"]; got != strings.TrimSpace(blocksOf(page, "text")[0]) {
		t.Errorf("the page does not show:\n%s", got)
	}
	w.Converge(denied)
	w.Write(denied + blocksOf(page, "terraform")[0])
	w.Plan(tftest.Changes).Contains(t, "allow nobody anything")
}

// One error is enough for a cluster without an authorizer, however many resources there are.
func TestAccess_SaysOnceThatThereAreNoACLs(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := tftest.WithProvider(t, plainKafka(fake))
	both := accessOf("a", "User:a", `topics = { read = ["x"] }`) + accessOf("b", "User:b", `topics = { read = ["x"] }`)
	w.Converge(both)
	fake.Fail(t, kafkatest.Fault{Request: "DescribeACLs", Code: "SECURITY_DISABLED"})
	w.ExpectError(both, "The cluster uses no ACLs", "authorizer.class.name")
	w.ExpectError(both+accessOf("c", "User:c", `topics = { read = ["x"] }`), "The cluster uses no ACLs")
}
