// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package problem_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

func TestGrant_MatchesAuthorizationSystem(t *testing.T) {
	t.Parallel()
	const acls = "kafka-acls.sh --add --allow-principal "
	iam, ibm := problem.Principal{System: problem.IAM}, problem.Principal{System: problem.IBMRoles}
	apsara := problem.Principal{System: problem.ApsaraConsole}
	serverless := problem.Principal{System: problem.IAM, RestrictedBy: "Amazon MSK Serverless"}

	for _, test := range []struct {
		principal  problem.Principal
		topic      string
		operations []string
		want       string
	}{
		{problem.Principal{}, problem.Cluster, []string{"Describe"}, acls + "User:NAME --operation Describe --cluster"},
		{problem.Principal{User: "o'k"}, "*", []string{"Alter"}, acls + `'User:o'\''k' --operation Alter --topic '*'`},
		{
			problem.Principal{User: "pay", TopicPrefix: "pay."},
			"pay.booked",
			[]string{"Describe", "DescribeConfigs"},
			acls + "User:pay --operation Describe --operation DescribeConfigs --topic 'pay.' " +
				"--resource-pattern-type prefixed",
		},
		{iam, "orders", []string{"Create"}, "kafka-cluster:CreateTopic"},
		{iam, "orders", []string{"AlterConfigs"}, "kafka-cluster:AlterTopicDynamicConfiguration"},
		{iam, problem.Cluster, []string{"DescribeConfigs"}, "kafka-cluster:DescribeClusterDynamicConfiguration"},
		{iam, "orders", []string{"AlterConfigs"}, "kafka-cluster:DescribeTopicDynamicConfiguration"},
		{iam, "orders", []string{"Alter", "Delete"}, "kafka-cluster:DeleteTopic, kafka-cluster:DescribeTopic"},
		{iam, problem.Cluster, []string{"Alter"}, "kafka-cluster:AlterCluster, kafka-cluster:DescribeCluster"},
		{serverless, problem.Cluster, []string{"DescribeConfigs"}, "Serverless does not support DescribeConfigs"},
		{serverless, problem.Cluster, []string{"Describe"}, "kafka-cluster:DescribeCluster"},
		{serverless, "orders", []string{"Alter"}, "kafka-cluster:AlterTopic, kafka-cluster:DescribeTopic"},
		{ibm, "orders", []string{"Create"}, `the role Manager for the resource topic "orders"`},
		{ibm, "*", []string{"Describe", "DescribeConfigs"}, "the role Reader"},
		{apsara, "orders", []string{"Create"}, `grant Create on topic "orders"`},
		{apsara, "orders", []string{"Delete"}, "delete the topic in the console"},
		{apsara, "pay.*", []string{"Describe"}, `on topics with the prefix "pay."`},
		{apsara, "*", []string{"Describe", "DescribeConfigs"}, "Describe and DescribeConfigs on all topics"},
		{apsara, problem.Cluster, []string{"Describe"}, "on the cluster"},
	} {
		if got := test.principal.Grant(test.topic, test.operations...); !strings.Contains(got, test.want) {
			t.Errorf("%+v: %q does not say %q", test.principal, got, test.want)
		}
	}
}

func TestGrant_SaysWhenThePrincipalCouldGrantItselfMore(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		system           problem.AuthorizationSystem
		topic, operation string
		want             bool
	}{
		{problem.ACLs, problem.Cluster, "Alter", true},
		{problem.ACLs, problem.Cluster, "AlterConfigs", false},
		{problem.ACLs, "*", "Alter", false},
		{problem.ApsaraConsole, problem.Cluster, "Alter", true},
		{problem.IAM, problem.Cluster, "Alter", false},
		{problem.IBMRoles, problem.Cluster, "Alter", false},
	} {
		got := problem.Principal{System: test.system}.Grant(test.topic, test.operation)
		if strings.Contains(got, "grant itself any other permission") != test.want {
			t.Errorf("%+v: %s", test, got)
		}
	}
}

// The shell is the oracle: the command must reach the tool with the user's text as single arguments.
func TestGrant_QuotesForTheShell(t *testing.T) {
	t.Parallel()
	testenv.RequireTools(t, "sh")
	for _, text := range []string{"a'; echo hello; '", "$(echo a) `echo b`", `a "b" \`, "a\nb", "~a?"} {
		_, arguments, _ := strings.Cut(problem.Principal{User: text, TopicPrefix: text}.Grant(text+"t", "Read"), ".sh")
		got, err := exec.CommandContext(t.Context(), "sh", "-c", "printf '%s|'"+arguments).Output()

		want := "--add|--allow-principal|User:" + text + "|--operation|Read|--topic|" + text +
			"|--resource-pattern-type|prefixed|"
		if err != nil || string(got) != want {
			t.Errorf("%q: %s, %v", text, got, err)
		}
	}
}
