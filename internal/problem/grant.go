// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package problem

import (
	"fmt"
	"slices"
	"strings"
)

// Login is who lacks a right, and who can grant it.
type Login struct {
	// User is the name that Kafka knows; empty where the provider cannot tell.
	User string
	// Grants is what decides about rights.
	Grants Grants
	// Serverless is set for Amazon MSK Serverless, where some IAM actions have no effect.
	Serverless bool
	// TopicPrefix is what the names of the user's topics begin with, where that is configured.
	TopicPrefix string
}

// Grants is a way to grant rights.
type Grants int

// The ways to grant rights.
const (
	ACLs     Grants = iota
	IAM             // of AWS, for logins with aws-iam: ACLs do not bind them (MSK Developer Guide, IAM access control)
	IBMRoles        // of IBM Cloud (Event Streams, managing access)
)

// Cluster is the resource of rights that concern no topic.
const Cluster = ""

// Grant is the sentence that tells how to get rights, named as kafka-acls.sh names operations, on a topic or on the
// [Cluster]. "payments.*" are all topics that begin so.
func (l Login) Grant(topic string, operations ...string) string {
	switch l.Grants {
	case IAM:
		return l.grantActions(topic, operations)
	case IBMRoles:
		return l.grantRole(topic, operations)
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
		resource = fmt.Sprintf("--topic '%s' --resource-pattern-type prefixed", prefix)
	} else if topic != Cluster {
		resource = fmt.Sprintf("--topic '%s'", topic)
	}
	return fmt.Sprintf("Grant the right:\n  kafka-acls.sh --add --allow-principal %s --operation %s %s",
		quoted("User:"+user), strings.Join(operations, " --operation "), resource)
}

// quoted is a word as a shell takes it, in quotes only where it needs them.
func quoted(word string) string {
	if strings.Trim(word, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789:._-") == "" {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// grantActions names the actions that stand for Kafka's operations (Service Authorization Reference, Apache Kafka APIs
// for Amazon MSK clusters).
func (l Login) grantActions(topic string, operations []string) string {
	kind, of := "Topic", fmt.Sprintf("the topic %q", topic)
	if topic == Cluster {
		kind, of = "Cluster", "the cluster"
	}

	var actions []string
	for _, operation := range operations {
		if l.Serverless && topic == Cluster && operation != "Describe" {
			return fmt.Sprintf("Amazon MSK Serverless does not support %s on the cluster, so no IAM policy can "+
				"allow it.", operation)
		}

		actions = append(actions, iamAction(operation, kind))
		if required, ok := iamPrerequisites[operation]; ok {
			actions = append(actions, iamAction(required, kind))
		}
	}
	slices.Sort(actions)
	actions = slices.Compact(actions)

	return fmt.Sprintf("Allow the provider's IAM identity on %s:\n  %s", of, strings.Join(actions, ", "))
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

// grantRole names the role of IBM Cloud that includes the operations.
func (l Login) grantRole(topic string, operations []string) string {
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
	return fmt.Sprintf("In IBM Cloud, give the provider's service ID the role %s for the resource %s.", role, resource)
}
