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
	auth, sasl := problem.Principal{TopicPrefix: s.TopicPrefix}, s.Kafka.SASL
	switch {
	case s.Platform.Authorization != problem.ACLs:
		auth.System = s.Platform.Authorization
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

// MissingPermission explains how to fix an authorization error. It returns "" for other errors.
func (s Settings) MissingPermission(err error) string {
	var response *kafka.Error
	if !errors.As(err, &response) || !kafka.IsAuthorization(err) {
		return ""
	}

	operation := map[string]string{
		"CreateTopics": "Create", "DeleteTopics": "Delete", "CreatePartitions": "Alter",
		"AlterPartitionReassignments": "Alter", "DescribeConfigs": "DescribeConfigs",
		"IncrementalAlterConfigs": "AlterConfigs",
	}[response.Request]
	if operation == "" {
		operation = "Describe"
	}

	topic := response.Topic
	if response.Request == "AlterPartitionReassignments" {
		topic = problem.Cluster
	}

	return s.Principal().Grant(topic, operation)
}
