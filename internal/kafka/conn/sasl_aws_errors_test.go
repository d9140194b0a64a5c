// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/credentials/ssocreds"
	"github.com/aws/aws-sdk-go-v2/service/ssooidc"
	"github.com/aws/smithy-go"
)

// assumeRoleError returns the error of an authentication with a role, for which STS is the given handler.
func assumeRoleError(t *testing.T, response http.HandlerFunc) string {
	t.Helper()
	server := httptest.NewServer(response)
	t.Cleanup(server.Close)
	t.Setenv("AWS_ENDPOINT_URL_STS", server.URL)

	settings := AWS{Region: "eu-west-1", RoleARN: "arn:aws:iam::123456789012:role/topics"}
	auth := &awsMechanism{settings: settings, timeout: time.Minute, sent: &sentTokens{}}
	_, _, err := auth.Authenticate(t.Context(), "127.0.0.1:9098")
	return fmt.Sprint(err)
}

// The provider cannot redact keys that only the SDK reads. They are swapped, so the request has the secret key.
func TestAWSMechanism_RepeatsNoResponseThatCanQuoteAKey(t *testing.T) {
	const secret = "m4deup7x"
	t.Setenv("AWS_ACCESS_KEY_ID", secret+"/"+secret)
	t.Setenv("AWS_SECRET_ACCESS_KEY", "AK")

	for want, page := range map[string]string{
		"is not swapped with the secret key": "<ErrorResponse><Error><Code>IncompleteSignature</Code>" +
			"<Message>got %s</Message></Error></ErrorResponse>",
		"HTTP status 403 and no AWS error code": "<html><body>The proxy has blocked this request: %s</body></html>",
	} {
		got := assumeRoleError(t, func(w http.ResponseWriter, r *http.Request) {
			w.WriteHeader(http.StatusForbidden)
			_, _ = fmt.Fprintf(w, page, r.Header.Get("Authorization"))
		})
		if hasSecret := strings.Contains(got, secret); hasSecret || !strings.Contains(got, want) {
			t.Errorf("the error does not say %q, or has the secret (%t)", want, hasSecret)
		}
	}
}

// expiredSession rejects each refresh of a token, as IAM Identity Center does. It is a client instead of a server,
// because the SDK's own SSO clients ignore AWS_ENDPOINT_URL.
type expiredSession struct{}

func (expiredSession) CreateToken(
	context.Context, *ssooidc.CreateTokenInput, ...func(*ssooidc.Options),
) (*ssooidc.CreateTokenOutput, error) {
	return nil, &smithy.GenericAPIError{Code: "InvalidGrantException"}
}

func TestAWSReason_NamesAnExpiredSSOSession(t *testing.T) {
	cache := filepath.Join(t.TempDir(), "token.json")
	writeFile(t, cache, `{"accessToken": "a", "expiresAt": "1970-01-02T00:00:00Z", "refreshToken": "r",
		"clientId": "c", "clientSecret": "s"}`)
	credentials := ssocreds.New(nil, "123456789012", "topics", "", func(options *ssocreds.Options) {
		options.SSOTokenProvider = ssocreds.NewSSOTokenProvider(expiredSession{}, cache)
	})

	_, err := credentials.Retrieve(t.Context())

	const want = "InvalidGrantException: the SSO session has expired or is invalid. Run aws sso login"
	if got := awsReason(err); got != want {
		t.Error(got)
	}
}
