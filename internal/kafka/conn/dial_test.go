// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
)

// Each failure that a user can fix has its own message, and none contains a secret.
func TestConnectError_NamesTheProblem(t *testing.T) {
	d := &dialer{config: Config{Servers: []string{"b1:9092"}, SASL: &SASL{Password: NewSecret("hunter2")}}}
	certificate := func(err error) error { return &tls.CertificateVerificationError{Err: err} }
	alert := func(text string) error { return &net.OpError{Op: "remote error", Err: errors.New("tls: " + text)} }
	expired := x509.CertificateInvalidError{Cert: &x509.Certificate{}, Reason: x509.Expired}
	otherName := x509.HostnameError{Certificate: &x509.Certificate{}, Host: "b1"}
	wrongPassword := fmt.Errorf("%w: hunter2 is wrong", kerr.SaslAuthenticationFailed)
	titles := map[string]bool{}
	for want, err := range map[string]error{
		"Cannot obtain authentication credentials":             &TokenError{From: "AWS", Reason: "no region"},
		"Unsupported SASL mechanism":                           kerr.UnsupportedSaslMechanism,
		"Kafka listener does not use SASL":                     kerr.IllegalSaslState,
		"Kafka authentication failed":                          wrongPassword,
		"Broker certificate does not match the host name":      certificate(otherName),
		"Broker certificate is signed by an unknown authority": certificate(x509.UnknownAuthorityError{}),
		"Broker certificate is invalid":                        certificate(expired),
		"Kafka listener rejected the client certificate":       alert("bad certificate"),
		"TLS handshake failed":                                 alert("protocol version not supported"),
		"Kafka host name cannot be resolved":                   &net.DNSError{Err: "no such host", Name: "b1"},
		"Connection to Kafka was refused":                      &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED},
		"Connection to Kafka timed out":                        context.DeadlineExceeded,
		"Kafka closed the connection":                          io.EOF,
	} {
		failed := d.connectError("b1:9092", fmt.Errorf("unable to dial: %w", err))
		if failed.Title != want || titles[want] || failed.Fix == "" || strings.Contains(failed.Error(), "hunter2") ||
			!errors.Is(failed, err) {
			t.Errorf("%s: %+v", want, failed)
		}
		titles[want] = true
	}

	if failed := d.connectError("b1:9092", io.EOF); strings.Contains(failed.Fix, "tls.enabled") {
		t.Errorf("TLS is off already: %+v", failed)
	}

	expiry := time.Date(1969, time.December, 23, 0, 0, 0, 0, time.UTC)
	d.tls = &tls.Config{Certificates: []tls.Certificate{{Leaf: &x509.Certificate{NotAfter: expiry}}}}
	rejected := d.connectError("b1:9092", alert("expired certificate"))
	if !strings.Contains(rejected.Fix, "expired on 23 December 1969") {
		t.Errorf("%+v", rejected)
	}

	// An advertised address cannot be corrected in the provider block.
	failed := d.connectError("10.0.0.1:9092", syscall.ECONNREFUSED)
	if failed.Setting != "" || !strings.Contains(failed.Fix, "advertised.listeners") {
		t.Errorf("%+v", failed)
	}
}

func TestConnectError_BlamesOnlyWhatHasNotWorked(t *testing.T) {
	const bootstrap, advertised = "b1:9092", "b2:9092"
	for name, test := range map[string]struct {
		server                   string
		hasBootstrapped, reached bool
		want                     []string
	}{
		"nothing has worked":            {bootstrap, false, false, []string{"tls.enabled"}},
		"this address has worked":       {bootstrap, true, false, []string{"load balancer"}},
		"only the bootstrap has worked": {advertised, true, false, []string{"load balancer", "advertised.listeners"}},
		"a broker has been reached":     {advertised, true, true, []string{"load balancer"}},
	} {
		d := &dialer{config: Config{Servers: []string{bootstrap}}, tls: &tls.Config{}}
		d.hasBootstrapped.Store(test.hasBootstrapped)
		d.failure.reached.Store(test.reached)

		failed := d.connectError(test.server, io.EOF)
		for _, cause := range []string{"tls.enabled", "load balancer", "advertised.listeners"} {
			if strings.Contains(failed.Setting+failed.Fix, cause) != slices.Contains(test.want, cause) {
				t.Errorf("%s: want only %q in %+v", name, test.want, failed.Problem)
			}
		}
	}
}

// Common configuration mistakes fail fast, but the client waits for a broker that may be starting.
func TestConnect_GivesUpInTime(t *testing.T) {
	for name, test := range map[string]struct {
		err           error
		after, before time.Duration
	}{
		"a name that does not exist":   {&net.DNSError{IsNotFound: true}, 0, 4 * time.Second},
		"TLS against a plain listener": {io.EOF, 0, 4 * time.Second},
		"a closed port":                {syscall.ECONNREFUSED, 7 * time.Second, 9 * time.Second},
		"a firewall":                   {syscall.EHOSTUNREACH, 25 * time.Second, 30 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				client, err := New(Config{
					Servers: []string{"b1:9092", "b2:9092"},
					Dial:    func(context.Context, string, string) (net.Conn, error) { return nil, test.err },
				})
				if err != nil {
					t.Fatal(err)
				}
				defer client.Close()
				began := time.Now()
				_, _, err = client.Send(t.Context(), OnlyBrokers())
				if took := time.Since(began); !errors.Is(err, test.err) || took < test.after || took > test.before {
					t.Errorf("%v after %s", err, took)
				}
			})
		})
	}
}

func TestConnectError_RecognizesWindowsSocketErrors(t *testing.T) {
	d := &dialer{}
	for windows, unix := range map[syscall.Errno]syscall.Errno{
		10051: syscall.ENETUNREACH, 10060: syscall.ETIMEDOUT, 10061: syscall.ECONNREFUSED, 10065: syscall.EHOSTUNREACH,
	} {
		got := d.connectError("b1:9092", &net.OpError{Op: "dial", Err: os.NewSyscallError("connectex", windows)})
		if want := d.connectError("b1:9092", unix); got.Title != want.Title {
			t.Errorf("error %d: got %q, want %q", windows, got.Title, want.Title)
		}
	}
}
