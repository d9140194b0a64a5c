// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package provider_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// What the data source says of a client is what the cluster lets it do, whatever the ACLs are.
func TestRealAccess_DataSourceSaysWhatTheClusterDoes(t *testing.T) {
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
		said := map[string][]string{}
		for topic, clients := range shown {
			for _, client := range clients { // the last one counts
				if strings.Contains("User:writer User:*", client.Principal) && client.Host != "10.0.0.1" {
					said[topic] = client.Operations
				}
			}
			if !slices.Contains(said[topic], "describe") {
				delete(said, topic) // then the cluster does not tell the others
			}
		}
		c.Settle(t)
		if diff := cmp.Diff(c.Allowed(t, kafkatest.UserWriter, topics...), said, cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("what %s may do (-cluster +data source):\n%s%s", kafkatest.UserWriter, diff, configuration)
		}
	}
	w.Destroy(tftest.Success)
}

// The life of a resource on a real authorizer.
func TestRealAccess_Lifecycle(t *testing.T) {
	c := freshSecure(t)
	w := tftest.WithProvider(t, c.as(kafkatest.UserRoot, ""))
	w.Converge(accessOf("t", "User:writer", `
  topics = {
    read  = ["orders.created"]
    write = ["billing.*"]
  }
  groups  = { read = ["billing"] }
  users   = { create_tokens = ["User:x"] }
  transactional_ids = { two_phase_commit = ["x"] }
  cluster = ["describe"]`))
	w.Converge(accessOf("t", "User:writer", `
  host = "127.0.0.1"
  topics = { write = ["billing.*", "x"], read = [] }`))
	w.MustRun(tftest.Success, "state", "rm", accessT)
	w.MustRun(tftest.Success, "import", "-no-color", accessT, "User:writer|127.0.0.1|allow")
	w.Plan(tftest.NoChanges)
	w.Destroy(tftest.Success)

	// From a token the provider does not know whom Kafka takes it for
	w.Converge(accessOf("t", "User:writer", `cluster = ["alter"]`))
	token := fmt.Sprintf("token = %q", c.Signer.Token(kafkatest.UserRoot))
	w.Header = c.provider(kafkatest.ListenerSASL, noTLS+oauth(token))
	w.Write("")
	w.Plan(tftest.Changes).Contains(t, "A principal loses the right to change ACLs", "User:writer may no longer")
	w.Apply(tftest.Success)
	hasACLs(t, c)
}

// The login that the guide to permissions describes can do it all, and without the right to change ACLs the plan says
// so.
func TestRealAccess_NeedsTheRightsOfTheGuide(t *testing.T) {
	c := freshSecure(t)
	grants := known(kafkatest.ParseGrants(docs("guides/permissions.md")))["access"]
	w := tftest.WithProvider(t, c.as(kafkatest.UserWriter, ""))
	w.Write(accessOf("t", "User:x", `topics = { read = ["x"] }`))
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Without(grants, grants[0], "Alter", "Describe")...)
	w.Plan(tftest.Failure).
		Contains(t, "ACLs cannot be changed", "--allow-principal User:writer --operation Alter --cluster")
	c.SetGrants(t, kafkatest.UserWriter, kafkatest.Without(grants, grants[0], "Alter")...)
	w.Plan(tftest.Failure).Contains(t, "ACLs cannot be read", "--operation Describe --cluster")
	c.SetGrants(t, kafkatest.UserWriter, grants...)
	w.Apply(tftest.Success)
	w.Plan(tftest.NoChanges)
	w.Destroy(tftest.Success)
	c.SetGrants(t, kafkatest.UserWriter)
}
