// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package providerconfig

import (
	"errors"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// Login returns the principal for permission advice. With password authentication, it is named after the SASL user.
func (s Settings) Login() problem.Login {
	login, sasl := problem.Login{TopicPrefix: s.TopicPrefix}, s.Kafka.SASL
	switch {
	case s.Platform == reservation.EventStreams:
		login.Grants = problem.IBMRoles
	case sasl != nil && sasl.Mechanism == kafka.AWSIAM:
		login.Grants, login.Serverless = problem.IAM, s.Kafka.IsMSKServerless()
	case sasl != nil:
		login.User = sasl.Username
	}

	return login
}

// MissingPermission explains how to fix an authorization error. It returns "" for other errors.
func (s Settings) MissingPermission(err error) string {
	var answer *kafka.Error
	if !errors.As(err, &answer) || !kafka.IsAuthorization(err) {
		return ""
	}

	operation := map[string]string{
		"CreateTopics": "Create", "DeleteTopics": "Delete", "CreatePartitions": "Alter",
		"AlterPartitionReassignments": "Alter", "DescribeConfigs": "DescribeConfigs",
		"IncrementalAlterConfigs": "AlterConfigs",
	}[answer.Request]
	if operation == "" {
		operation = "Describe"
	}

	topic := answer.Topic
	if answer.Request == "AlterPartitionReassignments" {
		topic = problem.Cluster
	}

	return s.Login().Grant(topic, operation)
}
