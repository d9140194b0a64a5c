// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

func TestRealAccess_DataSourceAgreesWithTheAuthorizer(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	topics := []string{"a", "ab", "abc", "b", `c`, "ca"}
	for _, topic := range topics {
		c.create(kafkatest.RealTopic{Name: topic, Partitions: 1})
	}
	w := tftest.WithProvider(t, c.as(kafkatest.UserRoot, ""))
	random := rand.New(rand.NewPCG(5, 6))
	for range 4 {
		configuration := ""
		for i, identity := range []string{
			`principal = "User:writer"`, `principal = "User:*"`, `principal = "User:other"`,
			"principal = \"User:writer\"\n  permission = \"deny\"", "principal = \"User:*\"\n  permission = \"deny\"",
			"principal = \"User:writer\"\n  host = \"127.0.0.1\"", "principal = \"User:writer\"\n  host = \"10.0.0.1\"",
			"principal = \"User:*\"\n  host = \"127.0.0.0/8\"",
			"principal = \"User:*\"\n  host = \"127.0.0.0/8\"\n  permission = \"deny\"",
		} {
			configuration += fmt.Sprintf("resource \"kafkastorage_access\" \"t%d\" {\n  %s\n", i, identity) +
				"  topics = {\n"
			for _, operation := range access.Operations(access.Topics) {
				name := []string{"a", "a*", "ab*", "b", "*", "c*", "d", "e"}[random.IntN(8)]
				if random.IntN(3) == 0 {
					configuration += fmt.Sprintf("    %s = [%q]\n", operation, name)
				}
			}
			configuration += "  }\n}\n"
		}
		w.Write(configuration)
		w.Apply(tftest.Success)
		w.Write(configuration + "data \"kafkastorage_access\" \"t\" {\n  for_each = toset([\"" +
			strings.Join(topics, `", "`) + "\"])\n  topic = each.key\n}\n" +
			"output \"t\" {\n" +
			"  value = jsonencode({ for name, t in data.kafkastorage_access.t : name => t.clients })\n}\n")
		var shown map[string][]struct {
			Principal, Host string
			Operations      []string
		}
		text, _ := w.Outputs()["t"].(string)
		if err := json.Unmarshal([]byte(text), &shown); err != nil {
			t.Fatal(err)
		}
		reported := map[string][]string{}
		for topic, clients := range shown {
			for _, client := range clients { // the last match applies
				if strings.Contains("User:writer User:*", client.Principal) && client.Host != "10.0.0.1" {
					reported[topic] = client.Operations
				}
			}
			if !slices.Contains(reported[topic], "describe") {
				delete(reported, topic) // without it, the broker reports no operations
			}
		}
		c.Settle(t)
		allowed := c.Allowed(t, kafkatest.UserWriter, topics...)
		if diff := cmp.Diff(allowed, reported, cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("operations of %s (-cluster +data source):\n%s%s", kafkatest.UserWriter, diff, configuration)
		}
	}
	w.Destroy(tftest.Success)
}

func TestRealAccess_Lifecycle(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	w := tftest.WithProvider(t, c.as(kafkatest.UserRoot, ""))
	w.Converge(tftest.Access("t", "User:writer", `
  topics = {
    read  = ["orders.created"]
    write = ["billing.*"]
  }
  groups  = { read = ["billing"] }
  users   = { create_tokens = ["User:x"] }
  transactional_ids = { two_phase_commit = ["x"] }
  cluster = ["describe"]`))
	w.Converge(tftest.Access("t", "User:writer", `
  host = "127.0.0.1"
  topics = { write = ["billing.*", "x"], read = [] }`))
	w.MustRun(tftest.Success, "state", "rm", accessT)
	w.MustRun(tftest.Success, "import", "-no-color", accessT, "User:writer|127.0.0.1|allow")
	w.Plan(tftest.NoChanges)
	w.Destroy(tftest.Success)

	// With a token, the provider does not know its principal.
	w.Converge(tftest.Access("t", "User:writer", `cluster = ["alter"]`))
	token := fmt.Sprintf("token = %q", c.Signer.Token(kafkatest.UserRoot))
	w.Header = c.provider(kafkatest.ListenerSASL, noTLS+oauth(token))
	w.Write("")
	w.Plan(tftest.Changes).Contains(t, "Terraform may lock itself out", "User:writer loses")
	w.Apply(tftest.Success)
	kafkatest.ExpectACLs(t, c)
}

func TestRealAccess_DocumentedPermissions(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	grants := must(kafkatest.ParseGrants(docs("guides/permissions.md")))["access"]
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	w.Write(tftest.Access("t", "User:x", `topics = { read = ["x"] }`))
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Without(grants, grants[0], "Alter", "Describe")...)
	w.Plan(tftest.Failure).
		Contains(t, "Cannot change ACLs", "--allow-principal User:writer --operation Alter --cluster")
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Without(grants, grants[0], "Alter")...)
	w.Plan(tftest.Failure).Contains(t, "Cannot read ACLs", "--operation Describe --cluster")
	c.SetGrants(t, kafkatest.UserWriter, grants...)
	w.Apply(tftest.Success)
	w.Plan(tftest.NoChanges)
	w.Destroy(tftest.Success)
}

func TestRealAccess_LockOut(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Grant{Operations: []string{"Alter", "DescribeConfigs"}})
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))

	w.ExpectError(tftest.Access("t", "User:*", "permission = \"deny\"\n  cluster = [\"describe\"]"), titleLockOut,
		"precedence")
	w.ApplyConfig(tftest.Access("t", "User:writer", `cluster = ["alter"]`))
	w.Apply(tftest.Failure, "-replace="+accessT).Contains(t, titleLockOut)
	w.ExpectError("", titleLockOut, "describe_configs")

	// After the advised block has been applied, a destroy keeps the ACL, so the provider can adopt it again.
	w.Destroy(tftest.Failure).Contains(t, titleLockOut, applyRemovedBlock)
	w.ApplyConfig(removedBlock(accessT))
	w.Destroy(tftest.Success)
	kafkatest.ExpectACLs(t, c, clusterACL("writer", "ALTER"), clusterACL("writer", "DESCRIBE_CONFIGS"))
	w.Converge(tftest.Access("t", "User:writer", `cluster = ["alter"]`))

	// A super user can undo a grant to itself.
	w.Header = c.as(kafkatest.UserRoot, "")
	w.ApplyConfig(tftest.Access("t", "User:root", `cluster = ["alter"]`))
	w.Destroy(tftest.Success).Omits(t, "Warning")
}

func TestRealAccess_DefaultAllow(t *testing.T) {
	testenv.SkipShort(t)
	real := dedicatedReal(t, kafkatest.RealOptions{
		Security: true, Config: map[string]string{"allow.everyone.if.no.acl.found": "true"},
	})
	c := secureCluster{realCluster: real, RealSecurity: real.Security(t)}
	c.create(kafkatest.RealTopic{Name: "orders", Partitions: 1})

	t.Run("first cluster ACL and its undo", func(t *testing.T) {
		w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
		w.ApplyConfig(tftest.Access("t", "User:writer", `cluster = ["alter"]`)).
			Contains(t, "First cluster ACL can stop replication", "describe_configs")
		w.Destroy(tftest.Success)
		kafkatest.ExpectACLs(t, c)
	})

	// The broker hides the value of the setting, so this is also the result for an explicit false.
	t.Run("a possible lock-out is a warning", func(t *testing.T) {
		w := tftest.WithProvider(t, c.as(kafkatest.UserRoot, ""))
		w.ExpectPlan(tftest.Access("t", "User:app", `cluster = ["idempotent_write"]`),
			"Warning: Terraform may lock itself")
	})

	t.Run("first and last topic ACL", func(t *testing.T) {
		w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
		allowed := func() []string {
			c.Settle(t)
			return c.Allowed(t, kafkatest.UserWriter, "orders")["orders"]
		}
		w.ApplyConfig(tftest.Access("t", "User:app", tftest.ReadTopics("orders"))).
			Contains(t, "First ACL blocks other clients", "may lose access to topics")
		kafkatest.ExpectObjects(t, allowed())

		w.ApplyConfig("").Contains(t, "Removing the last ACL opens access to everyone", "topics orders")
		kafkatest.ExpectObjects(t, allowed(), access.Operations(access.Topics)[1:]...)
	})

	t.Run("the advised operations manage a topic", func(t *testing.T) {
		w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
		app := tftest.Access("app", "User:app", tftest.ReadTopics("t"))
		warning := w.ExpectPlan(app, "may lose access to topics").Flat()

		var operations string
		advised := regexp.MustCompile(`make sure that it keeps (.*?):`).FindStringSubmatch(warning)[1]
		for _, operation := range regexp.MustCompile(`, | and `).Split(advised, -1) {
			operations += operation + ` = ["t"], `
		}
		acls := app + tftest.Access("own", "User:writer", "topics = { "+operations+"}")

		w.ApplyConfig(acls)
		w.ApplyConfig(acls + topic("t", 1, ""))
		w.ApplyConfig(acls + topic("t", 2, gibibyte))
		w.ApplyConfig(acls)
		w.Destroy(tftest.Success)
	})

	t.Run("the guide causes no warning", func(t *testing.T) {
		w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
		blocks := blocksOf(docs("guides/access.md"), "terraform")
		everyone := blocks[1]
		clients := strings.ReplaceAll(blocks[2], "User:terraform", "User:writer") + tftest.Access("app", "User:app",
			tftest.ReadTopics("orders"))
		for _, step := range []string{everyone, everyone + clients, clients} {
			w.ApplyConfig(step).Omits(t, "Warning")
		}
	})
}

// KRaft lets a principal with All on the cluster delete any topic.
func TestRealAccess_ClusterAllOverridesATopicDeny(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	tftest.WithProvider(t, plainKafka(c)).ApplyConfig(
		tftest.Access("allow", "User:writer", "cluster = [\"all\"]\n  topics = { all = [\"*\"] }") +
			tftest.Access("deny", "User:writer", "permission = \"deny\"\n  topics = { delete = [\"*\"] }"))
	c.Settle(t)

	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	w.ApplyConfig(topic("t", 1, ""))
	w.Destroy(tftest.Success).Omits(t, "Warning")
}

// The controller rejects a request with more than 10,000 ACLs.
func TestRealAccess_CreatesManyACLs(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	config := conn.Config{Servers: strings.Split(c.Bootstrap(), ",")}
	connect := func() *kafka.Client { return must(kafka.New(config, kafka.Options{})) }
	client, observer := connect(), connect() // a client lists the ACLs only once
	defer client.Close()
	defer observer.Close()

	many := access.Set{}
	for i := range 10_001 {
		many[access.ACL{
			Identity: access.Identity{Principal: fmt.Sprint("User:many", i%2), Host: access.Wildcard},
			Pattern:  access.Pattern{Type: access.Topics, Name: fmt.Sprint("t", i)}, Operation: "read",
		}] = true
	}
	// Kafka deletes at most 10,000 ACLs per request, so Reset cannot clean up.
	defer c.SetGrants(t, "many0")
	defer c.SetGrants(t, "many1")

	c.do(func(ctx context.Context) error { return client.ACLs.Create(ctx, many) })
	if missing := many.Difference(must(observer.ACLs.Snapshot(t.Context()))); len(missing) > 0 {
		t.Errorf("%d ACLs are missing", len(missing))
	}
}
