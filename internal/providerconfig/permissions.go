// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package providerconfig

import (
	"errors"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
)

// Principal returns the principal for permission advice. With password authentication, it is named after the SASL user.
func (s Settings) Principal() problem.Principal {
	auth, sasl := problem.Principal{System: s.Platform.Authorization, TopicPrefix: s.TopicPrefix}, s.Kafka.SASL
	switch {
	case auth.System == problem.IBMRoles: // the username is always "token"
	case sasl != nil && sasl.Mechanism == conn.AWSIAM:
		auth.System = problem.IAM
		if s.Platform.OnlyDescribesCluster {
			auth.RestrictedBy = s.Platform.Title
		}
	case sasl != nil:
		auth.User = sasl.Username
	}

	return auth
}

// permission is what a request needs: an operation on its topic, or on the cluster if it has none or says so.
type permission struct {
	operation   string
	isOnCluster bool
}

// permissions has the requests for topics and disks (Apache Kafka documentation, Operations and Resources on
// Protocols). Package accounts explains its own.
var permissions = map[string]permission{
	"Metadata":                    {operation: "Describe"},
	"ListOffsets":                 {operation: "Describe"},
	"DescribeConfigs":             {operation: "DescribeConfigs"},
	"CreateTopics":                {operation: "Create"},
	"DeleteTopics":                {operation: "Delete"},
	"CreatePartitions":            {operation: "Alter"},
	"IncrementalAlterConfigs":     {operation: "AlterConfigs"},
	"DescribeLogDirs":             {operation: "Describe", isOnCluster: true},
	"ListPartitionReassignments":  {operation: "Describe", isOnCluster: true},
	"AlterPartitionReassignments": {operation: "Alter", isOnCluster: true},
}

// MissingPermission explains how to fix an authorization error. It returns "" for other errors, and rather than guess,
// for other requests.
func (s Settings) MissingPermission(err error) string {
	var response *kafka.Error
	if !errors.As(err, &response) || !kafka.IsAuthorization(err) {
		return ""
	}

	needed, isKnown := permissions[response.Request]
	switch {
	case !isKnown:
		return ""
	case needed.isOnCluster:
		return s.Principal().Grant(problem.Cluster, needed.operation)
	}
	return s.Principal().Grant(response.Topic, needed.operation)
}
