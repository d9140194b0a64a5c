// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package problem

import (
	"fmt"
	"slices"
	"strings"
)

// Principal describes the provider's principal and how it gets permissions.
type Principal struct {
	// User is the principal's name, or empty if the provider cannot determine it.
	User string
	// System is the system that authorizes the principal.
	System AuthorizationSystem
	// RestrictedBy names the service if it supports no IAM action on the cluster except Describe.
	RestrictedBy string
	// TopicPrefix is the configured prefix of the user's topics, if any.
	TopicPrefix string
}

// AuthorizationSystem is an authorization system.
type AuthorizationSystem int

// The authorization systems.
const (
	ACLs AuthorizationSystem = iota
	// IAM identities of AWS are not subject to ACLs (MSK Developer Guide, IAM access control).
	IAM
	// IBMRoles are the roles of IBM Cloud (Event Streams, managing access).
	IBMRoles
	// ApsaraConsole stands for ACLs that only the console and the API of ApsaraMQ manage.
	ApsaraConsole
)

// Cluster stands for the cluster resource in place of a topic name.
const Cluster = ""

// AlterCaveat belongs to any advice to grant Alter on the cluster with an ACL, because that also allows CreateAcls
// (Apache Kafka documentation, Operations and Resources on Protocols). With IAM, ACLs give the principal nothing.
const AlterCaveat = "Alter on the cluster also lets the principal grant itself any other permission."

// Grant returns instructions for allowing operations on a topic or on the [Cluster]. Operations are named as in
// kafka-acls.sh. A trailing wildcard, as in "payments.*", denotes a prefix.
func (l Principal) Grant(topic string, operations ...string) string {
	switch l.System {
	case IAM:
		return l.grantActions(topic, operations)
	case IBMRoles:
		return l.grantRole(topic, operations)
	case ApsaraConsole:
		return grantInConsole(topic, operations)
	case ACLs:
	}

	user, resource := l.User, "--cluster"
	if user == "" {
		user = "NAME"
	}
	if l.TopicPrefix != "" && strings.HasPrefix(topic, l.TopicPrefix) {
		topic = l.TopicPrefix + "*"
	}

	if prefix, _ := strings.CutSuffix(topic, "*"); prefix != "" && prefix != topic {
		resource = "--topic " + singleQuoted(prefix) + " --resource-pattern-type prefixed"
	} else if topic != Cluster {
		resource = "--topic " + singleQuoted(topic)
	}

	advice := "Grant the permission:"
	if topic == Cluster && slices.Contains(operations, "Alter") {
		advice = AlterCaveat + " If that is acceptable, grant Alter:"
	}
	return fmt.Sprintf("%s\n  kafka-acls.sh --add --allow-principal %s --operation %s %s",
		advice, quoted("User:"+user), strings.Join(operations, " --operation "), resource)
}

// quoted quotes a word for the shell if necessary.
func quoted(word string) string {
	if strings.Trim(word, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789:._-") == "" {
		return word
	}
	return singleQuoted(word)
}

func singleQuoted(word string) string { return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'" }

// grantActions names the IAM actions that correspond to the operations (Service Authorization Reference, Apache Kafka
// APIs for Amazon MSK clusters).
func (l Principal) grantActions(topic string, operations []string) string {
	kind, of := "Topic", fmt.Sprintf("the topic %q", topic)
	if topic == Cluster {
		kind, of = "Cluster", "the cluster"
	}

	var actions []string
	for _, operation := range operations {
		if l.RestrictedBy != "" && topic == Cluster && operation != "Describe" {
			return fmt.Sprintf("%s does not support %s on the cluster, so no IAM policy can allow it.",
				l.RestrictedBy, operation)
		}

		actions = append(actions, iamAction(operation, kind))
		if required, ok := iamPrerequisites[operation]; ok {
			actions = append(actions, iamAction(required, kind))
		}
	}

	slices.Sort(actions)
	actions = slices.Compact(actions)

	return fmt.Sprintf("Allow these actions for the provider's IAM identity on %s:\n  %s",
		of, strings.Join(actions, ", "))
}

// iamPrerequisites lists the operations that require a second action, which an ACL would imply. The same table says
// which actions apply to serverless clusters (MSK Developer Guide, semantics of IAM authorization policy actions).
var iamPrerequisites = map[string]string{"Alter": "Describe", "Delete": "Describe", "AlterConfigs": "DescribeConfigs"}

func iamAction(operation, resourceType string) string {
	if verb, ok := strings.CutSuffix(operation, "Configs"); ok {
		return "kafka-cluster:" + verb + resourceType + "DynamicConfiguration"
	}

	return "kafka-cluster:" + operation + resourceType
}

// grantRole names the IBM Cloud role that includes the operations.
func (l Principal) grantRole(topic string, operations []string) string {
	role := "Reader"
	for _, operation := range operations {
		if !strings.HasPrefix(operation, "Describe") {
			role = "Manager"
		}
	}

	resource := "cluster"
	if topic != Cluster {
		resource = fmt.Sprintf("topic %q", topic)
	}

	text := fmt.Sprintf("In IBM Cloud, give the provider's service ID the role %s for the resource %s.", role, resource)
	if topic != Cluster {
		text += " It also needs Reader for the cluster."
	}
	return text
}

// grantInConsole points to the console of ApsaraMQ, which may not offer every operation.
func grantInConsole(topic string, operations []string) string {
	resource := fmt.Sprintf("topic %q", topic)
	switch prefix, isPrefix := strings.CutSuffix(topic, "*"); {
	case topic == Cluster:
		resource = "the cluster"
	case topic == "*":
		resource = "all topics"
	case isPrefix:
		resource = fmt.Sprintf("topics with the prefix %q", prefix)
	}

	text := fmt.Sprintf("In the ApsaraMQ console, grant %s on %s to the provider's SASL user.",
		strings.Join(operations, " and "), resource)
	switch {
	case slices.Contains(operations, "Create"):
		text += " If the instance does not let clients create topics, create the topic in the console, and import it."
	case slices.Contains(operations, "Delete"):
		text += " If the instance does not let clients delete topics, delete the topic in the console."
	case slices.Contains(operations, "Alter") && topic == Cluster:
		text += " " + AlterCaveat
	}
	return text
}
