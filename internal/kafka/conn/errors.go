// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// UnreachableError means that the cluster did not respond in time.
type UnreachableError struct {
	Request string
	// Servers are the bootstrap servers that were tried.
	Servers []string
	// Broker is the last broker that was tried, if any was reached.
	Broker string
	// Cause is the last failure. It is a [*ConnectError] if connecting failed.
	Cause error
}

func (e *UnreachableError) Error() string {
	if e.Broker != "" {
		return fmt.Sprintf("no response to %s from %s: %v", e.Request, e.Broker, e.Cause)
	}
	return fmt.Sprintf("no response to %s from %s: %v", e.Request, strings.Join(e.Servers, ", "), e.Cause)
}

func (e *UnreachableError) Unwrap() error {
	return e.Cause
}

// UnsupportedError means that the cluster is too old to support a request.
type UnsupportedError struct {
	Request string
}

func (e *UnsupportedError) Error() string {
	return fmt.Sprintf("the cluster does not support %s requests", e.Request)
}

// isUnsupported matches the client library's unexported errors for requests that the broker does not support (franz-go
// v1.22, kgo/errors.go).
func isUnsupported(err error) bool {
	return strings.Contains(err.Error(), "broker is too old") || strings.Contains(err.Error(), "request key is unknown")
}

// UnexpectedResponse returns the error for a response that does not match its request.
func UnexpectedResponse(request kmsg.Request) error {
	return fmt.Errorf("unexpected response to %s", kmsg.NameForKey(request.Key()))
}
