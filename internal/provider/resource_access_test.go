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
	one, two := on(t, plainKafka(fake)), on(t, plainKafka(fake))
	one.settle(accessOf("t", "User:app", `topics = { read = ["a", "shared"] }`))
	two.settle(accessOf("t", "User:app", `topics = { read = ["b", "shared"], write = [] }`))
	one.plan(0)
	one.settle(accessOf("t", "User:app", `topics = { read = ["a2", "shared"] }`))
	two.plan(0)
	reads(t, fake, "a2", "b", "shared")

	exclusive := accessOf("t", "User:app", "exclusive = true\n  topics = { read = [\"a2\", \"shared\"] }")
	one.refuse(exclusive, "Exclusive access would remove other ACLs", "allow User:app from *: read topics b")
	one.head = providerBlock(fake.Bootstrap(), "adopt_existing = true")
	one.write(exclusive)
	one.plan(2).says(t, "Exclusive access removes other ACLs", "read topics b")
	one.settle(exclusive)
	reads(t, fake, "a2", "shared")
	two.plan(2).says(t, `+ "b"`)
	two.apply(0)
	one.plan(2).says(t, `- "b"`)
	one.apply(0)
	reads(t, fake, "a2", "shared")
	one.destroy(0)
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
			after: later("l", `"x"`) + accessOf("t", "User:${terraform_data.l.output}", ""), code: 2,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake := kafkatest.StartFake(t, test.cluster)
			fake.CreateTopic(t, "orders", 1, nil)
			w := on(t, plainKafka(fake))
			if test.before != "" {
				w.settle(test.before)
			}
			w.head = providerBlock(fake.Bootstrap(), test.more)
			w.write(test.after)
			if got := w.plan(test.code); test.says != "" {
				got.says(t, test.says)
			} else {
				got.silent(t, "Warning")
			}
		})
	}
}

// Rights are added first and taken away afterwards, each in one request, also where host or principal change. What
// exists already costs no request.
func TestAccess_AddsBeforeItTakesAway(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := on(t, plainKafka(fake))
	w.settle(accessOf("t", "User:a", `topics = { read = ["x1", "x2"], write = ["x1"] }`))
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
		w.settle(accessOf("t", "User:a", body))
		if got := changes(); !slices.Equal(got, []string{"CreateACLs", "DeleteACLs"}) {
			t.Errorf("%s: %v", body, got)
		}
	}
	w.must(0, "state", "rm", accessT)
	w.apply(0)
	if got := changes(); len(got) > 0 {
		t.Errorf("to take over what exists: %v", got)
	}
	hasACLs(t, fake, "User:a 10.0.0.1 ALLOW READ TOPIC PREFIXED x", "User:a 10.0.0.1 ALLOW READ TOPIC LITERAL y")
}

// A replacement that creates first keeps what both list, and leaves nothing else behind.
func TestAccess_IsReplacedWithoutOrphans(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := on(t, plainKafka(fake))
	w.settle(accessOf("t", "User:app", `topics = { read = ["old", "kept"] }`))
	w.write(accessOf("t", "User:app", createFirst+"\n"+`topics = { read = ["kept", "new"] }`))
	w.apply(0, "-replace="+accessT)
	reads(t, fake, "kept", "new")
}

// terraform query finds each principal with its host and permission, and the result imports by its identity.
func TestAccessList_FindsWhatCanBeImported(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := on(t, plainKafka(fake))
	w.settle(accessOf("a", "User:a", `topics = { read = ["x"] }`) +
		accessOf("b", "User:CN=b|c", "host = \"10.0.0.1\"\n  permission = \"deny\"\n  cluster = [\"all\"]"))
	got, said := listed(t, fake, "kafkastorage_access", 0, nil)
	if !slices.Equal(got, []string{"User:CN=b|c|10.0.0.1|deny", "User:a"}) || said > 0 {
		t.Error(got, said)
	}
	for address, id := range map[string]string{"kafkastorage_access.a": "User:a", "kafkastorage_access.b": got[0]} {
		w.must(0, "state", "rm", address)
		w.must(0, "import", "-no-color", address, id)
	}
	w.plan(0)
	w.must(0, "state", "rm", "kafkastorage_access.a")
	w.must(1, "import", "-no-color", "kafkastorage_access.a", "User:nobody").says(t, "Access to import was not found")
}

// The module of the guide works, for applications that share a topic and for one that has none.
func TestDocs_AccessModule(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := on(t, plainKafka(fake))
	module, _, _ := strings.Cut(blocksOf(docs("guides/access.md"), "hcl")[1], "\nremoved {")
	_, module, _ = strings.Cut(module, "\n}\n") // the old provider is not here
	if err := os.Mkdir(filepath.Join(w.folder, "app"), 0o700); err != nil {
		t.Fatal(err)
	}
	w.writeFiles(map[string]string{"app/main.tf": requiresProvider + module})
	w.write(`module "app" {
  source   = "./app"
  for_each = { a = ["orders"], b = ["orders", "paid"], c = [] }
  name     = each.key
  consumes = each.value
  produces = ["${each.key}.*"]
  groups   = [each.key]
}
`)
	w.must(0, "get", "-no-color")
	w.apply(0)
	w.plan(0).silent(t, "Warning")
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
	w := on(t, plainKafka(fake))
	_, everybody, _ := strings.Cut(docs("guides/access.md"), "```terraform\n   ")
	everybody, _, _ = strings.Cut(everybody, "```")
	clients := accessOf("app", "User:app", `topics = { read = ["orders"] }`) +
		accessOf("own", "User:ANONYMOUS", `cluster = ["alter"]`)
	for _, step := range []string{everybody, everybody + clients, clients} {
		w.write(step)
		w.apply(0).silent(t, "Warning")
	}
}

// The page of the data source shows what these ACLs come to.
func TestDocs_AccessSummary(t *testing.T) {
	t.Parallel()
	w := on(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	page := docs("data-sources/access.md")
	denied := accessOf("intern", "User:intern", "permission = \"deny\"\n  topics = { all = [\"orders.created\"] }")
	acls := accessOf("everybody", "User:*", `topics = { describe = ["*"] }`) +
		accessOf("billing", "User:billing", `topics = { read = ["orders.*"] }`) + denied
	w.settle(acls)
	w.write(acls + blocksOf(page, "terraform")[0])
	if got := w.outputs()["access_to_orders"]; got != strings.TrimSpace(blocksOf(page, "text")[0]) {
		t.Errorf("the page does not show:\n%s", got)
	}
	w.settle(denied)
	w.write(denied + blocksOf(page, "terraform")[0])
	w.plan(2).says(t, "allow nobody anything")
}

// One error is enough for a cluster without an authorizer, however many resources there are.
func TestAccess_SaysOnceThatThereAreNoACLs(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	w := on(t, plainKafka(fake))
	both := accessOf("a", "User:a", `topics = { read = ["x"] }`) + accessOf("b", "User:b", `topics = { read = ["x"] }`)
	w.settle(both)
	fake.Fail(t, kafkatest.Fault{Request: "DescribeACLs", Code: "SECURITY_DISABLED"})
	w.refuse(both, "The cluster uses no ACLs", "authorizer.class.name")
	w.refuse(both+accessOf("c", "User:c", `topics = { read = ["x"] }`), "The cluster uses no ACLs")
}
