// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aws/smithy-go"
)

// verifyPayload verifies a payload independently of the signing code. It follows "Create a signed AWS API request" in
// the IAM User Guide (Signature Version 4, with the signature in the query) and the payload format in the README of
// aws-msk-iam-auth.
func verifyPayload(payload []byte, secret, region string, now time.Time) (accessKey string, err error) {
	fields := map[string]string{}
	if err := json.Unmarshal(payload, &fields); err != nil {
		return "", err
	}

	stamp := now.UTC().Format("20060102T150405Z")
	for name, want := range map[string]string{
		"version": "2020_10_22", "action": "kafka-cluster:Connect", "x-amz-algorithm": "AWS4-HMAC-SHA256",
		"x-amz-date": stamp, "x-amz-expires": "900", "x-amz-signedheaders": "host",
	} {
		if fields[name] != want {
			return "", fmt.Errorf("%s = %q, want %q", name, fields[name], want)
		}
	}

	accessKey, scope, _ := strings.Cut(fields["x-amz-credential"], "/")
	if want := stamp[:8] + "/" + region + "/kafka-cluster/aws4_request"; scope != want {
		return "", fmt.Errorf("scope %q, want %q", scope, want)
	}

	// 1. The canonical request: every parameter but the signature, by name, URI-encoded.
	spelled := map[string]string{
		"action":               "Action",
		"x-amz-algorithm":      "X-Amz-Algorithm",
		"x-amz-credential":     "X-Amz-Credential",
		"x-amz-date":           "X-Amz-Date",
		"x-amz-expires":        "X-Amz-Expires",
		"x-amz-security-token": "X-Amz-Security-Token",
		"x-amz-signedheaders":  "X-Amz-SignedHeaders",
	}

	var query []string
	for name, value := range fields {
		if parameter, ok := spelled[name]; ok {
			query = append(query, uriEncode(parameter)+"="+uriEncode(value))
		}
	}

	slices.Sort(query)
	nothing := sha256.Sum256(nil)
	canonical := strings.Join([]string{
		"GET", "/", strings.Join(query, "&"), "host:" + fields["host"], "", "host", hex.EncodeToString(nothing[:]),
	}, "\n")
	// 2. and 3. The string to sign and its key.
	digest := sha256.Sum256([]byte(canonical))
	toSign := strings.Join([]string{"AWS4-HMAC-SHA256", stamp, scope, hex.EncodeToString(digest[:])}, "\n")
	key := []byte("AWS4" + secret)
	for _, part := range append(strings.Split(scope, "/"), toSign) {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(part))
		key = mac.Sum(nil)
	}

	if got := fields["x-amz-signature"]; got != hex.EncodeToString(key) {
		return "", fmt.Errorf("signature %s, want %s", got, hex.EncodeToString(key))
	}

	return accessKey, nil
}

// uriEncode implements the guide's UriEncode, which escapes all but the unreserved characters.
func uriEncode(text string) string {
	var out strings.Builder
	for _, char := range []byte(text) {
		if strings.ContainsRune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.~", rune(char)) {
			out.WriteByte(char)
		} else {
			fmt.Fprintf(&out, "%%%02X", char)
		}
	}

	return out.String()
}

// The signature must follow the published algorithm for the current time, region and broker.
func TestAWSMechanism_UsesSignatureVersion4(t *testing.T) {
	const accessKey, secret = "AKIDEXAMPLE", "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY"
	const session = "session/token+with=signs"
	const serverless = "boot-a1.c1.kafka-serverless.us-gov-west-1.amazonaws.com:9098"
	for _, one := range []struct{ name, address, setting, signed, token string }{
		{"region of the name", "b-1.orders.a1b2c3.c2.kafka.eu-west-1.amazonaws.com:9098", "", "eu-west-1", ""},
		{"serverless, with a session", serverless, "", "us-gov-west-1", session},
		{"explicit region with a custom host", "kafka.internal.example:9098", "eu-central-1", "eu-central-1", session},
		{"setting against the name", "b-1.x.c2.kafka.eu-west-1.amazonaws.com:9098", "eu-west-2", "eu-west-2", ""},
	} {
		t.Run(one.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				auth := &awsMechanism{sent: &sentTokens{}, settings: AWS{
					Region: one.setting, AccessKey: accessKey,
					SecretKey: NewSecret(secret), SessionToken: NewSecret(one.token),
				}, timeout: time.Minute}
				for range 2 {
					_, payload, err := auth.Authenticate(t.Context(), one.address)
					if err != nil {
						t.Fatal(err)
					}
					assertSigned(t, payload, accessKey, secret, one.signed, time.Now())
					time.Sleep(time.Hour) // advances the fake clock, so the next payload needs a new signature
				}
			})
		})
	}
}

// stsServer imitates AWS STS. It issues credentials for the requests that the callback accepts.
func stsServer(t *testing.T, isValid func(url.Values) bool) {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_ = r.ParseForm() // the callback rejects a malformed request
		action := r.PostForm.Get("Action")
		if !isValid(r.PostForm) {
			w.WriteHeader(http.StatusForbidden)
			_, _ = fmt.Fprint(w, `<ErrorResponse>
  <Error><Type>Sender</Type><Code>AccessDenied</Code><Message>not this one</Message></Error>
</ErrorResponse>`)
			return
		}
		_, _ = fmt.Fprintf(w, `<%[1]sResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
  <%[1]sResult>
    <Credentials>
      <AccessKeyId>ASIATEMP</AccessKeyId>
      <SecretAccessKey>temp-secret</SecretAccessKey>
      <SessionToken>temp-session</SessionToken>
      <Expiration>%[2]s</Expiration>
    </Credentials>
  </%[1]sResult>
</%[1]sResponse>`, action, time.Now().Add(time.Hour).UTC().Format(time.RFC3339))
	}))
	t.Cleanup(server.Close)
	t.Setenv("AWS_ENDPOINT_URL_STS", server.URL)
}

func TestAWSMechanism_SupportsAllCredentialSources(t *testing.T) {
	const role = "arn:aws:iam::123456789012:role/topics"
	file := filepath.Join(t.TempDir(), "token")
	writeFile(t, file, "the-web-identity")
	t.Setenv("AWS_SHARED_CREDENTIALS_FILE", filepath.Join(t.TempDir(), "credentials"))
	writeFile(t, os.Getenv("AWS_SHARED_CREDENTIALS_FILE"),
		"[ops]\naws_access_key_id = AKOPS\naws_secret_access_key = ops-secret\n")

	// HCP Terraform provides dynamic credentials in a file like this.
	shared := filepath.Join(t.TempDir(), "config")
	profile := fmt.Sprintf("[default]\nrole_arn = %s\nweb_identity_token_file = %s\n", role, file)
	writeFile(t, shared, profile)

	stsServer(t, func(form url.Values) bool {
		switch form.Get("Action") {
		case "AssumeRole":
			return form.Get("RoleArn") == role && form.Get("ExternalId") == "ext" && form.Get("RoleSessionName") == "me"
		case "AssumeRoleWithWebIdentity":
			return form.Get("RoleArn") == role && form.Get("WebIdentityToken") == "the-web-identity"
		}
		return false
	})

	fixed := AWS{Region: "eu-west-1", AccessKey: "AK", SecretKey: NewSecret("base-secret")}
	assume := fixed
	assume.RoleARN, assume.ExternalID, assume.RoleSessionName = role, "ext", "me"
	rejected := assume
	rejected.ExternalID = "other"
	webIdentity := AWS{Region: "eu-west-1", RoleARN: role, WebIdentityTokenFile: file}
	for name, one := range map[string]struct {
		settings    AWS
		key, secret string
	}{
		"role":         {assume, "ASIATEMP", "temp-secret"},
		"web identity": {webIdentity, "ASIATEMP", "temp-secret"},
		"profile":      {AWS{Region: "eu-west-1", Profile: "ops"}, "AKOPS", "ops-secret"},
		"config file":  {AWS{SharedConfigFiles: []string{shared}}, "ASIATEMP", "temp-secret"},
		"missing file": {AWS{SharedConfigFiles: []string{shared + ".missing"}}, "shared_config_files", ""},
		"refused":      {rejected, "AccessDenied: not this one", ""},
		"no region":    {AWS{AccessKey: "AK", SecretKey: NewSecret("SK")}, "the region is not known", ""},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
			defer cancel()

			auth := &awsMechanism{settings: one.settings, timeout: 10 * time.Second, sent: &sentTokens{}}
			address := "kafka.example:9098"
			if one.settings.SharedConfigFiles != nil {
				address = "b-1.x.c2.kafka.eu-west-1.amazonaws.com:9098" // the only source of the region
			}

			_, payload, err := auth.Authenticate(ctx, address)
			if one.secret == "" {
				var token *TokenError
				if !errors.As(err, &token) || !strings.Contains(token.Error(), one.key) {
					t.Errorf("%v", err)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}

			assertSigned(t, payload, one.key, one.secret, "eu-west-1", signingTime(t, payload))
		})
	}
}

// A pod first assumes its own role. If that is denied, advice about the configured role would mislead.
func TestAWSMechanism_OnlyBlamesTheRoleThatWasDenied(t *testing.T) {
	const first, second = "arn:aws:iam::123456789012:role/pod", "arn:aws:iam::123456789012:role/topics"
	t.Setenv("AWS_ROLE_ARN", first)
	t.Setenv("AWS_WEB_IDENTITY_TOKEN_FILE", filepath.Join(t.TempDir(), "token"))
	writeFile(t, os.Getenv("AWS_WEB_IDENTITY_TOKEN_FILE"), "the-web-identity")

	for _, denied := range []string{first, second} {
		stsServer(t, func(form url.Values) bool { return form.Get("RoleArn") != denied })
		auth := &awsMechanism{
			settings: AWS{Region: "eu-west-1", RoleARN: second}, timeout: time.Minute, sent: &sentTokens{},
		}

		_, _, err := auth.Authenticate(t.Context(), "127.0.0.1:9098")
		var token *TokenError
		if !errors.As(err, &token) || strings.Contains(token.Fix, second) != (denied == second) {
			t.Errorf("%s is denied: %#v", denied, err)
		}
	}
}

// The value is hidden, so the error must name its source, whichever code STS returns.
func TestAWSMechanism_NamesTheSourceOfAMalformedRole(t *testing.T) {
	auth := &awsMechanism{settings: AWS{RoleARN: "topics", RoleVariable: "AWS_ROLE_ARN"}}
	err := auth.failed(t.Context(), &smithy.GenericAPIError{Code: "ValidationError"})

	var token *TokenError
	if !errors.As(err, &token) || !strings.Contains(token.Fix, "AWS_ROLE_ARN to the ARN of a role") {
		t.Errorf("%#v", err)
	}
}

func signingTime(t *testing.T, payload []byte) time.Time {
	t.Helper()
	var fields map[string]string
	if err := json.Unmarshal(payload, &fields); err != nil {
		t.Fatal(err)
	}

	signed, err := time.Parse("20060102T150405Z", fields["x-amz-date"])
	if err != nil {
		t.Fatal(err)
	}

	return signed
}

func assertSigned(t *testing.T, payload []byte, accessKey, secret, region string, at time.Time) {
	t.Helper()
	if got, err := verifyPayload(payload, secret, region, at); err != nil || got != accessKey {
		t.Errorf("%q, %v\n%s", got, err, payload)
	}
	if strings.Contains(string(payload), secret) {
		t.Error("the payload contains the secret key")
	}
	if _, err := verifyPayload(payload, secret+"x", region, at); err == nil {
		t.Error("the verifier accepts a wrong key")
	}
}

func writeFile(t *testing.T, name, content string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
}
