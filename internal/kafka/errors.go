// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
)

// ErrDeletionPending means that a topic cannot be created until an earlier topic of the same name is fully deleted.
var ErrDeletionPending = errors.New("a topic of this name is still being deleted")

// ErrCreatorUnknown means that a topic exists as requested, but that the response which would confirm its creation was
// lost.
var ErrCreatorUnknown = errors.New("the cluster did not confirm who created the topic")

// Error is an error response from a broker.
type Error struct {
	// Request is the name of the request, such as CreateTopics.
	Request string
	// Topic is empty if the request concerns no topic.
	Topic string
	// Code is the name of the error code, such as POLICY_VIOLATION.
	Code string
	// Message is the broker's error message if that is readable, or else the generic description of the code. It is
	// never empty.
	Message string
	// Broker identifies the responding broker, such as "broker 2 (10.0.0.2:9092)".
	Broker string

	kafka *kerr.Error
}

func (e *Error) Error() string {
	text := fmt.Sprintf("%s returned %s for %s: %s", e.Broker, e.Code, e.Request, e.Message)
	if e.Topic != "" {
		text = fmt.Sprintf("topic %q: %s", e.Topic, text)
	}
	return text
}

// Quote formats the broker's message with the error code, which users search for.
func (e *Error) Quote() string {
	return fmt.Sprintf("%s (%s).", strings.TrimRight(e.Message, ". "), e.Code)
}

// Unwrap returns the franz-go error for the code.
func (e *Error) Unwrap() error {
	return e.kafka
}

// newError returns the [*Error] for a code, or nil for success.
func newError(request, topic string, code int16, message *string, broker string) error {
	err := kerr.TypedErrorForCode(code)
	if err == nil {
		return nil
	}

	text := err.Description
	if message != nil && strings.TrimSpace(*message) != "" && !isRequestDump(*message) {
		text = *message
	}

	return &Error{Request: request, Topic: topic, Code: err.Message, Message: text, Broker: broker, kafka: err}
}

// isRequestDump recognizes the message with which Kafka denies any request on the cluster. It prints the broker's Java
// objects for the request, in about ten lines (AuthHelper.authorizeClusterOperation, Apache Kafka 4.4).
func isRequestDump(message string) bool { return strings.Contains(message, "Request(processor=") }

// NotStoredError means that the cluster acknowledged a write but stores a different value.
type NotStoredError struct {
	Topic string
	// Key is the setting, or "partitions" or "replication factor".
	Key string
	// Wanted and Actual are nil if the setting is not set.
	Wanted, Actual *string
}

func (e *NotStoredError) Error() string {
	text := func(value *string) string {
		if value == nil {
			return "not set"
		}
		return fmt.Sprintf("%q", *value)
	}

	return fmt.Sprintf("topic %q: %s is %s, but should be %s", e.Topic, e.Key, text(e.Actual), text(e.Wanted))
}

// UnverifiedError means that a write was acknowledged but could not be read back.
type UnverifiedError struct {
	Topic string
	Cause error
}

func (e *UnverifiedError) Error() string {
	return fmt.Sprintf("topic %q was changed, but could not be read back: %v", e.Topic, e.Cause)
}

func (e *UnverifiedError) Unwrap() error {
	return e.Cause
}

// NotVisibleError means that a topic was created but cannot be read yet.
type NotVisibleError struct {
	Topic string
	// Cause is the last error response, or the context's error.
	Cause error
}

func (e *NotVisibleError) Error() string {
	return fmt.Sprintf("topic %q was created, but cannot be read yet: %v", e.Topic, e.Cause)
}

func (e *NotVisibleError) Unwrap() error {
	return e.Cause
}

// IsUnknownTopic reports whether the cluster does not know the topic.
func IsUnknownTopic(err error) bool {
	return errors.Is(err, kerr.UnknownTopicOrPartition) || errors.Is(err, kerr.UnknownTopicID)
}

// IsTopicExists reports whether the topic already exists.
func IsTopicExists(err error) bool {
	return errors.Is(err, kerr.TopicAlreadyExists)
}

// IsNameCollision reports whether a name differs from an existing one only in periods and underscores. Only the text
// tells: ApsaraMQ for Kafka uses the same code for an exhausted quota (ReplicationControlManager.java, Apache Kafka
// 4.4; AdminZkClient.scala, 2.8).
func IsNameCollision(err error) bool {
	return errors.Is(err, kerr.InvalidTopicException) && strings.Contains(err.Error(), "collides with")
}

// IsPolicyViolation reports whether a broker policy rejected the request.
func IsPolicyViolation(err error) bool {
	return errors.Is(err, kerr.PolicyViolation)
}

// IsAuthorization reports whether the principal lacks a permission.
func IsAuthorization(err error) bool {
	return errors.Is(err, kerr.TopicAuthorizationFailed) || errors.Is(err, kerr.ClusterAuthorizationFailed)
}

// IsThrottled reports whether a write exceeded the controller mutation quota (KIP-599).
func IsThrottled(err error) bool {
	return errors.Is(err, kerr.ThrottlingQuotaExceeded)
}

// IsInconclusive reports whether a validate-only request failed for a reason that may have passed when the
// change is applied.
func IsInconclusive(err error) bool {
	return isRetriable(err) || isCreatingOthers(err)
}

// IsTooOld reports whether the cluster does not support a request or its version.
func IsTooOld(err error) bool {
	var unsupported *conn.UnsupportedError
	return errors.As(err, &unsupported) || errors.Is(err, kerr.UnsupportedVersion)
}

// IsUndecided reports whether the request may have taken effect, or may still do so, despite the error.
func IsUndecided(err error) bool {
	return errors.Is(err, kerr.RequestTimedOut) || errors.Is(err, kerr.NetworkException)
}

// isCancelled reports whether the caller canceled the request, which implies nothing about the cluster.
func isCancelled(err error) bool {
	return errors.Is(err, context.Canceled)
}

// isUnanswered reports whether a listing has failed as a whole, instead of only on some brokers.
func isUnanswered(err error) bool {
	var shards *kadm.ShardErrors
	if errors.As(err, &shards) {
		return shards.AllFailed
	}
	return err != nil
}

// isRetriable reports whether the same request may succeed later.
func isRetriable(err error) bool {
	return kerr.IsRetriable(err)
}

// retriableUnlessPermanent marks an error as retriable, unless it is a permanent failure or a cancellation.
func retriableUnlessPermanent(err error) error {
	var response *Error
	isRejected := errors.As(err, &response) && !isRetriable(err)
	if err == nil || isCancelled(err) || isRejected || conn.IsFinal(err) {
		return err
	}
	return conn.Retriable(err)
}
