// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
)

func TestFinalDialError_ChangesNoDiagnosis(t *testing.T) {
	dialing := func(err error) error { return &net.OpError{Op: "dial", Net: "tcp", Err: err} }
	diagnose := func(err error) string {
		failed := new(dialer).connectError("b1:9092", err)
		return fmt.Sprintln(failed, failed.Title, failed.Setting, failed.Fix, failed.retryPercent, IsUnconnected(err))
	}

	for _, err := range []error{
		dialing(os.NewSyscallError("connect", syscall.ECONNREFUSED)),
		dialing(os.NewSyscallError("connect", syscall.EHOSTUNREACH)),
		dialing(&net.DNSError{Err: "no such host", IsNotFound: true}),
		dialing(context.DeadlineExceeded),
		dialing(errSilent),
		fmt.Errorf("TLS handshake: %w", io.EOF),
		fmt.Errorf("TLS handshake: %w", x509.UnknownAuthorityError{}),
		fmt.Errorf("%w: %w", errProxyUnreachable, dialing(syscall.ECONNREFUSED)),
		errProxyHandshake,
	} {
		if got, want := diagnose(finalDialError{err}), diagnose(err); got != want {
			t.Errorf("got  %swant %s", got, want)
		}
	}
}
