// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// FakeIAM stands in for AWS STS, and for the IAM authentication of Amazon MSK. It does not verify signatures.
type FakeIAM struct {
	// Environment points the AWS SDK to the stand-in, and keeps it away from every other source of credentials.
	Environment map[string]string

	lifetime time.Duration

	mu      sync.Mutex
	expires map[string]time.Time // by access key
	counts  IAMCounts
}

// IAMCounts are the credentials that were issued, and the logins that were attempted and rejected.
type IAMCounts struct{ Issued, Logins, Throttled, TooShort int }

// RequireIAM makes the brokers accept the credentials that the stand-in issues, which last for the given time. They
// throttle every third login, and reject one whose session would last less than a second.
func (f *Fake) RequireIAM(tb testing.TB, lifetime time.Duration) *FakeIAM {
	tb.Helper()
	iam := &FakeIAM{lifetime: lifetime, expires: map[string]time.Time{}}

	sts := httptest.NewServer(http.HandlerFunc(iam.assumeRole))
	tb.Cleanup(sts.Close)
	iam.Environment = map[string]string{
		"AWS_ENDPOINT_URL_STS": sts.URL, "AWS_REGION": "eu-west-1",
		"AWS_ACCESS_KEY_ID": "AKIDEXAMPLE", "AWS_SECRET_ACCESS_KEY": "example",
	}

	f.Cluster.ControlKey(int16(kmsg.SASLHandshake), func(request kmsg.Request) (kmsg.Response, error, bool) {
		f.Cluster.KeepControl()
		return request.ResponseKind(), nil, true
	})
	f.Cluster.ControlKey(int16(kmsg.SASLAuthenticate), func(request kmsg.Request) (kmsg.Response, error, bool) {
		f.Cluster.KeepControl()
		login, _ := request.(*kmsg.SASLAuthenticateRequest)
		return iam.authenticate(login), nil, true
	})
	return iam
}

// Counts returns what has happened so far.
func (i *FakeIAM) Counts() IAMCounts {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.counts
}

func (i *FakeIAM) assumeRole(w http.ResponseWriter, _ *http.Request) {
	i.mu.Lock()
	defer i.mu.Unlock()

	i.counts.Issued++
	key := fmt.Sprint("ASIA", i.counts.Issued)
	i.expires[key] = time.Now().Add(i.lifetime)
	_, _ = fmt.Fprintf(w, `<AssumeRoleResponse><AssumeRoleResult><Credentials>
  <AccessKeyId>%s</AccessKeyId><SecretAccessKey>example</SecretAccessKey><SessionToken>example</SessionToken>
  <Expiration>%s</Expiration>
</Credentials></AssumeRoleResult></AssumeRoleResponse>`, key, i.expires[key].UTC().Format("2006-01-02T15:04:05.000Z"))
}

func (i *FakeIAM) authenticate(request *kmsg.SASLAuthenticateRequest) kmsg.Response {
	i.mu.Lock()
	defer i.mu.Unlock()

	var payload map[string]string
	_ = json.Unmarshal(request.SASLAuthBytes, &payload) // a malformed one has no known key
	key, _, _ := strings.Cut(payload["x-amz-credential"], "/")
	expires, isKnown := i.expires[key]

	response, _ := request.ResponseKind().(*kmsg.SASLAuthenticateResponse)
	reject := func(reason string) kmsg.Response {
		response.ErrorCode, response.ErrorMessage = kerr.SaslAuthenticationFailed.Code, new("[request ID]: "+reason)
		return response
	}

	i.counts.Logins++
	switch {
	case i.counts.Logins%3 == 0:
		i.counts.Throttled++
		return reject("Too many connects")
	case !isKnown:
		return reject("Access denied")
	case time.Until(expires) < time.Second:
		i.counts.TooShort++
		return reject("Session too short")
	}

	response.SASLAuthBytes = []byte(`{"version":"2020_10_22"}`)
	response.SessionLifetimeMillis = time.Until(expires).Milliseconds()
	return response
}
