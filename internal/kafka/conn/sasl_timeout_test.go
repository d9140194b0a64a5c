// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/twmb/franz-go/pkg/sasl"
)

// slowSource issues an OAuth token or AWS credentials after some time, without a network.
type slowSource time.Duration

func (s slowSource) wait(ctx context.Context) error {
	select {
	case <-time.After(time.Duration(s)):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s slowSource) RoundTrip(request *http.Request) (*http.Response, error) {
	if err := s.wait(request.Context()); err != nil {
		return nil, err
	}

	response := httptest.NewRecorder()
	respondWith(200, "application/json", `{"access_token":"t"}`)(response, request)
	return response.Result(), nil
}

func (s slowSource) Retrieve(ctx context.Context) (aws.Credentials, error) {
	return aws.Credentials{AccessKeyID: "AK", SecretAccessKey: "SK"}, s.wait(ctx)
}

// fetch gets the credentials of the configured mechanism.
func (s slowSource) fetch(t *testing.T, config Config) error {
	t.Helper()
	if iam, ok := must[sasl.Mechanism](t)(config.saslMechanism(&sentTokens{})).(*awsMechanism); ok {
		iam.credentials = aws.NewCredentialsCache(s)
		_, _, err := iam.Authenticate(t.Context(), "127.0.0.1:9098")
		return err
	}

	source := newTokenSource(config)
	source.http.Transport = s
	_, err := source.token(t.Context())
	return err
}

func TestCredentials_MayTakeAThirdOfTheRequestTimeout(t *testing.T) {
	for _, auth := range []*SASL{
		{Mechanism: AWSIAM, AWS: AWS{Region: "eu-west-1"}},
		{Mechanism: OAuthBearer, OAuth: OAuth{TokenURL: "http://127.0.0.1/token"}},
	} {
		for _, test := range []struct{ timeout, takes, waited time.Duration }{
			{DefaultRequestTimeout, 9 * time.Second, 9 * time.Second},
			{DefaultRequestTimeout, 12 * time.Second, 10 * time.Second},
			{5 * time.Minute, 12 * time.Second, 12 * time.Second},
			{5 * time.Minute, 101 * time.Second, 100 * time.Second},
		} {
			t.Run(fmt.Sprint(auth.Mechanism, " takes ", test.takes, " of ", test.timeout), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					defer time.Sleep(test.takes) // advances the fake clock, because the SDK does not cancel its source

					config, began := Config{RequestTimeout: test.timeout, SASL: auth}, time.Now()
					err := slowSource(test.takes).fetch(t, config)
					if waited := time.Since(began); waited != test.waited || (err == nil) != (waited == test.takes) {
						t.Fatalf("after %s: %v", waited, err)
					}
					if err == nil {
						return
					}

					fix := (&dialer{config: config}).connectError("127.0.0.1:9098", err).Fix
					if !strings.Contains(fix, test.waited.String()) || !strings.Contains(fix, "raise request_timeout") {
						t.Error(fix)
					}
				})
			})
		}
	}
}
