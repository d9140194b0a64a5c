// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package accounts_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

const accessT = "kafkastorage_access.t"

// appReads returns a block that allows User:app to read the topics.
func appReads(label string, topics ...string) string {
	return tftest.Access(label, "User:app", tftest.ReadTopics(topics...))
}

// onFake returns a new fake cluster and a workspace that is configured for it.
func onFake(t *testing.T) (*kafkatest.Fake, *tftest.Workspace) {
	t.Helper()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	return fake, tftest.WithProvider(t, plainKafka(fake))
}

// reads asserts that User:app may read these topics, and that there are no other ACLs.
func reads(t *testing.T, c *kafkatest.Fake, topics ...string) {
	t.Helper()
	var want []string
	for _, topic := range topics {
		want = append(want, "User:app * ALLOW READ TOPIC LITERAL "+topic)
	}
	kafkatest.ExpectACLs(t, c, want...)
}

func TestAccess_IsAdditiveUnlessExclusive(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	one, two := tftest.WithProvider(t, plainKafka(fake)), tftest.WithProvider(t, plainKafka(fake))
	one.Converge(tftest.Access("t", "User:app", `topics = { read = ["a", "shared"] }`))
	two.Converge(tftest.Access("t", "User:app", `topics = { read = ["b", "shared"], write = [] }`))
	one.Plan(tftest.NoChanges)
	one.Converge(tftest.Access("t", "User:app", `topics = { read = ["a2", "shared"] }`))
	two.Plan(tftest.NoChanges)
	reads(t, fake, "a2", "b", "shared")

	exclusive := tftest.Access("t", "User:app", "exclusive = true\n  topics = { read = [\"a2\", \"shared\"] }")
	one.ExpectError(exclusive, "Exclusive access would delete other ACLs", "allow User:app from *: read topics b")
	one.Header = providerBlock(fake.Bootstrap(), "adopt_existing = true")
	one.ApplyConfig(exclusive).Contains(t, "Exclusive access deletes other ACLs", "read topics b")
	one.Plan(tftest.NoChanges).Omits(t, "Warning")
	reads(t, fake, "a2", "shared")
	two.Apply(tftest.Success).Contains(t, `+ "b"`)
	one.Apply(tftest.Success).Contains(t, `- "b"`)
	reads(t, fake, "a2", "shared")
	one.Destroy(tftest.Success)
	reads(t, fake)
}

func TestAccess_PlanChecks(t *testing.T) {
	t.Parallel()
	const conflict = "Error: Two resources manage the same ACL"
	const exclusive = "Error: Exclusive access conflicts with another resource"
	reader := appReads("t", "orders")

	for name, test := range map[string]struct {
		defaultAllow            bool
		provider, before, after string
		want                    []string // the first is the severity and title
	}{
		"invalid principal": {
			after: tftest.Access("t", "a", ""),
			want:  []string{"Error: Invalid principal", `"User:a"`},
		},
		"invalid operation": {
			after: tftest.Access("t", "User:a", `topics = { raed = [] }`), want: []string{"Error: Invalid operation"},
		},
		"mistyped principal": {
			after: tftest.Access("t", "User:CN=a, O=b", tftest.ReadTopics("x")),
			want:  []string{"Warning: Name may be mistyped", `"User:CN=a,O=b"`},
		},
		"pasted principal": {
			after: tftest.Access("t", "User:“ledger”", tftest.ReadTopics("x")),
			want:  []string{"Warning: Name may be mistyped", `mean "User:ledger"`, "1 to add"},
		},
		"impossible topic": {after: appReads("t", "*.pii"), want: []string{"Error: ACL cannot match any topic"}},
		"same principal":   {after: reader + appReads("u", "other")},
		"same ACL":         {after: reader + appReads("u", "orders"), want: []string{conflict, "read topics orders"}},
		"exclusive": {
			after: reader + tftest.Access("u", "User:app", "exclusive = true"),
			want:  []string{exclusive},
		},
		"first ACL": {
			defaultAllow: true, after: tftest.Access("t", "User:a", `groups = { read = ["*"] }`),
			want: []string{"Warning: First ACL blocks other clients", "groups *"},
		},
		"Event Streams": {
			provider: `platform = "event_streams"`, after: reader,
			want: []string{"Error: IBM Event Streams does not support ACLs", "Reader role"},
		},
		"unknown principal": {
			after: unknownUntilApply("l", `"x"`) + tftest.Access("t", "User:${terraform_data.l.output}",
				tftest.ReadTopics("x")),
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var options kafkatest.FakeOptions
			if test.defaultAllow {
				options.Shown = map[string]string{"allow.everyone.if.no.acl.found": "true"}
			}
			w := tftest.WithProvider(t, providerBlock(kafkatest.StartFake(t, options).Bootstrap(), test.provider))
			if test.before != "" {
				w.ApplyConfig(test.before)
			}
			w.ExpectPlan(test.after, test.want...)
		})
	}
}

// The second plan shows that the first has left no replacement marker behind.
func TestAccess_RenameRequiresMoved(t *testing.T) {
	t.Parallel()
	_, w := onFake(t)
	w.ApplyConfig(appReads("t", "a"))
	for range 2 {
		w.ExpectError(appReads("u", "a", "b"), "Two resources manage the same ACL", "read topics a", "moved {")
	}
}

// The plan cannot detect this rename. Retries keep the deletion unconfirmed while the new resource is created.
func TestAccess_RenameWithUnknownPrincipal(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	w.ApplyConfig(appReads("old", "a"))

	const snapshots = 2 // one each for plan and apply
	removeFault := fake.Fail(t, kafkatest.Fault{
		Request: "DescribeACLs", Code: "REQUEST_TIMED_OUT", Skip: snapshots, Times: 4,
	})
	w.ApplyConfig(unknownUntilApply("n", `"app"`) + tftest.Access("new", "User:${terraform_data.n.output}",
		tftest.ReadTopics("a")))

	removeFault() // if Terraform runs the creation first, nothing is deleted and the fault is left over
	reads(t, fake, "a")
}

func TestAccess_MovesBetweenResourcesInEitherOrder(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	second := func(topics ...string) string {
		return tftest.Access("second", "User:app",
			tftest.ReadTopics(topics...)+"depends_on = [kafkastorage_access.first]")
	}
	w.ApplyConfig(appReads("first", "a", "x") + second("b", "y"))

	w.ApplyConfig(appReads("first", "a", "y")+second("b", "x")).Contains(t, "The ACL may be missing briefly")
	reads(t, fake, "a", "b", "x", "y")
	w.Plan(tftest.NoChanges)
}

// Inserting an entry moves the ACLs of all later ones. Following the advice deletes nothing.
func TestAccess_KeyedByPosition(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	byPosition := func(topics string) string {
		return tftest.Access("t", "User:app", "for_each = { for i, name in "+topics+" : i => name }\n"+
			"topics = { read = [each.value] }")
	}
	w.ApplyConfig(byPosition(`["a", "b", "c"]`))

	w.ExpectPlan(byPosition(`["new", "a", "b", "c"]`), "ACLs of User:app", "one new resource", "removed block").
		Omits(t, "similar warning")

	fake.ForgetRequests()
	w.Converge(appReads("all", "new", "a", "b", "c") +
		"removed {\nfrom = kafkastorage_access.t\nlifecycle {\ndestroy = false\n}\n}")
	reads(t, fake, "a", "b", "c", "new")
	if n := fake.Requests()["DeleteACLs"]; n > 0 {
		t.Errorf("%d deletions", n)
	}
}

// Six applications with two resources each are removed from a cluster where that opens their topics.
func TestAccess_IdenticalPlansHaveIdenticalDiagnostics(t *testing.T) {
	t.Parallel()
	options := kafkatest.FakeOptions{Shown: map[string]string{"allow.everyone.if.no.acl.found": "true"}}
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, options)))
	w.ApplyConfig(
		tftest.Access("t", "User:app${count.index}",
			"count = 6\n"+`topics = { read = ["shared", "t${count.index}"] }`) +
			tftest.Access("g", "User:app${count.index}", "count = 6\n"+`groups = { read = ["g${count.index}"] }`))

	w.Write("")
	var first []string
	for run := range 5 {
		output := w.MustRun(tftest.Success, "plan", "-json").Text
		found := regexp.MustCompile(`"summary":"[^"]*","detail":"(?:\\.|[^"])*"`).FindAllString(output, -1)
		found = slices.DeleteFunc(found, func(text string) bool {
			return strings.Contains(text,
				"development overrides")
		})
		if slices.Sort(found); run == 0 {
			first = found
		}
		if len(found) != 13 || !slices.Equal(found, first) { // one for each resource, and one for the shared topic
			t.Errorf("run %d:\n%s", run, strings.Join(found, "\n"))
		}
	}
}

// Terraform requires the plan of the apply, where the name is known, to have the same form as the first plan.
func TestAccounts_ImportedSpellingWithAnUnknownName(t *testing.T) {
	t.Parallel()
	_, w := onFake(t)
	accounts := func(name, mechanism, moreOperations string) string {
		return tftest.Access("t", "User:app", `topics = { read = ["`+name+`"]`+moreOperations+" }") +
			tftest.Access("p", "User:"+name, `topics = { read = ["x"]`+moreOperations+" }") +
			fmt.Sprintf("resource \"kafkastorage_scram_credential\" \"u\" {\nusername = \"%s\"\nmechanism = %q\n"+
				"password = \"a-secret\"\n}\n", name, mechanism)
	}
	w.ApplyConfig(accounts("orders", "SCRAM-SHA-512", ""))

	w.Write(accounts("orders", "scram-sha-512", ", write = []"))
	w.Plan(tftest.NoChanges)
	w.Converge(unknownUntilApply("n", `"orders"`) +
		accounts("${terraform_data.n.output}", "scram-sha-512", ", write = []"))
}

// Confluent Cloud lists the ACLs of a service account under a numeric ID.
func TestAccess_PrincipalMissingFromTheList(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	fake.ListNumericPrincipal()
	w.Converge(tftest.Access("t", "User:sa-1", tftest.ReadTopics("orders")))
	w.MustRun(tftest.Success, "state", "rm", accessT)
	w.MustRun(tftest.Success, "import", "-no-color", accessT, "User:sa-1")

	w.Destroy(tftest.Success)
	w.MustRun(tftest.Failure, "import", "-no-color", accessT, "User:sa-1").Contains(t, "No ACLs to import")
}

func TestAccess_ExistingInvalidACLStaysManageable(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	client := must(kafka.New(conn.Config{Servers: strings.Split(fake.Bootstrap(), ",")}, kafka.Options{}))
	defer client.Close()
	invalid := access.ACL{
		Identity: access.Identity{Principal: "User:app", Host: access.Wildcard},
		Pattern:  access.ParsePattern(access.Topics, "*.pii"), Operation: "read",
	}
	if err := client.ACLs.Create(t.Context(), access.NewSet(invalid)); err != nil {
		t.Fatal(err)
	}

	w.Converge(appReads("t", "*.pii", "a") + "import {\n  to = " + accessT + "\n  id = \"User:app\"\n}\n")
}

// This also holds if the host changes. Adopting existing ACLs sends nothing.
func TestAccess_GrantsBeforeItRevokes(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	w.Converge(tftest.Access("t", "User:a", `topics = { read = ["x1", "x2"], write = ["x1"] }`))
	changes := func() (names []string) {
		for _, request := range fake.Received() {
			if request.Name == "CreateACLs" || request.Name == "DeleteACLs" {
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
		w.Converge(tftest.Access("t", "User:a", body))
		if got := changes(); !slices.Equal(got, []string{"CreateACLs", "DeleteACLs"}) {
			t.Errorf("%s: %v", body, got)
		}
	}
	w.MustRun(tftest.Success, "state", "rm", accessT)
	w.Apply(tftest.Success)
	if got := changes(); len(got) > 0 {
		t.Errorf("adoption: %v", got)
	}
	kafkatest.ExpectACLs(t, fake, "User:a 10.0.0.1 ALLOW READ TOPIC PREFIXED x",
		"User:a 10.0.0.1 ALLOW READ TOPIC LITERAL y")
}

func TestAccess_ReportsAMissingAuthorizerOnce(t *testing.T) {
	t.Parallel()
	fake, w := onFake(t)
	both := tftest.Access("a", "User:a", `topics = { read = ["x"] }`) + tftest.Access("b", "User:b",
		`topics = { read = ["x"] }`)
	w.Converge(both)
	fake.Fail(t, kafkatest.Fault{Request: "DescribeACLs", Code: "SECURITY_DISABLED"})
	w.ExpectError(both, "Cluster has no authorizer", "authorizer.class.name")

	// A new resource that Terraform plans before the first refresh gets the error, and so does that refresh.
	w.Write(both + tftest.Access("c", "User:c", `topics = { read = ["x"] }`))
	got := w.Plan(tftest.Failure)
	if n := got.Count("Error: Cluster has no authorizer"); n < 1 || n > 2 || got.Count("authorizer.class.name") != n {
		t.Errorf("want one or two errors, each with the fix:\n%s", got.Text)
	}
}

func TestAccess_DefaultDenyEndsTheWarnings(t *testing.T) {
	t.Parallel()
	const warning = "Warning: First ACL blocks other clients"
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{
		Shown: map[string]string{"allow.everyone.if.no.acl.found": "true"}, // brokers hide the value
	})

	w := tftest.NewWorkspace(t, "")
	w.ExpectPlan(providerBlock(fake.Bootstrap(), "")+appReads("t", "orders.*"), warning, "default_deny = true")
	w.ExpectPlan(providerBlock(fake.Bootstrap(), "default_deny = true") + appReads("t", "orders.*"))
}
