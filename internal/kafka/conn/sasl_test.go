// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

const clientSecret = "secret-of-the-client"

// endpoint returns a token source whose endpoint is the given handler.
func endpoint(t *testing.T, response http.HandlerFunc) (source *tokenSource, asked *atomic.Int32) {
	t.Helper()
	asked = &atomic.Int32{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Add(1)
		response(w, r)
	}))
	t.Cleanup(server.Close)
	settings := OAuth{TokenURL: server.URL + "/token?key=private", ClientID: "c", ClientSecret: NewSecret(clientSecret)}
	auth := &SASL{Mechanism: OAuthBearer, OAuth: settings}
	return newTokenSource(Config{RequestTimeout: 3 * time.Second, SASL: auth}), asked
}

// respondWith returns a handler with a fixed response.
func respondWith(code int, contentType, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", contentType)
		w.WriteHeader(code)
		_, _ = io.WriteString(w, body)
	}
}

// The error names the endpoint and its response, arrives within its timeout, and contains no secret. Redirects are
// not followed, to protect the client secret.
func TestTokenEndpoint_ReportsFailures(t *testing.T) {
	const json = "application/json"
	const rejection = `{"error":"invalid_client","error_description":"not ` + clientSecret + `"}`
	other, stolen := endpoint(t, respondWith(200, json, `{"access_token":"stolen"}`))
	for want, response := range map[string]http.HandlerFunc{
		"cannot parse json":    respondWith(200, "text/html", "<html>Sign in</html>"),
		"missing access_token": respondWith(200, json, `{"issuer":"x"}`),
		"it returned 401 Unauthorized invalid_client not (secret)": respondWith(401, json, rejection),
		"it returned 503 Service Unavailable":                      respondWith(503, "text/plain", "later"),
		"it returned 307 Temporary Redirect": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, other.settings.TokenURL, http.StatusTemporaryRedirect)
		},
		"deadline exceeded": func(_ http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			<-r.Context().Done()
		},
	} {
		source, _ := endpoint(t, response)
		_, err := source.token(t.Context())
		var token *TokenError
		if !errors.As(err, &token) || !strings.Contains(token.Reason, want) ||
			!strings.HasSuffix(token.From, "/token") {
			t.Errorf("%v; want %q", err, want)
		}
		if err != nil && (strings.Contains(err.Error(), clientSecret) || strings.Contains(err.Error(), "private")) {
			t.Errorf("%v repeats a secret", err)
		}
	}

	if stolen.Load() > 0 {
		t.Error("the redirect was followed")
	}
}

// A token without a stated lifetime is used only once.
func TestTokenEndpoint_CachesTokensUntilExpiry(t *testing.T) {
	// A token that is about to expire is not reused.
	for expires, want := range map[string]int32{`,"expires_in":3600`: 1, "": 3, `,"expires_in":5`: 3} {
		source, asked := endpoint(t, respondWith(200, "application/json",
			`{"access_token":"t","token_type":"Bearer"`+expires+`}`))
		for range 3 {
			if token, err := source.token(t.Context()); token != "t" || err != nil {
				t.Fatalf("%s: %q, %v", expires, token, err)
			}
		}
		if asked.Load() != want {
			t.Errorf("%s: asked %d times, want %d", expires, asked.Load(), want)
		}
	}
}

// Rereading the file allows token rotation. Surrounding whitespace is ignored.
func TestTokenFile_IsReread(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	source := &tokenSource{settings: OAuth{TokenFile: file}}
	for content, want := range map[string]string{"first\n": "first", "second": "second", " \n": ""} {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if token, err := source.token(t.Context()); token != want || (err == nil) != (want != "") {
			t.Errorf("%q: %q, %v", content, token, err)
		}
	}
}

func TestTokenFile_IsDecoded(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	for name, test := range map[string]struct{ content, want string }{
		"UTF-8 with a byte order mark": {"\ufeffa.b\r\n", "a.b"},
		"UTF-16, little-endian":        {"\xff\xfea\x00.\x00b\x00\r\x00\n\x00", "a.b"},
		"UTF-16, big-endian":           {"\xfe\xff\x00a\x00.\x00b\x00\n", "a.b"},
		"UTF-16 without a mark":        {"a\x00.\x00b\x00", "a.b"},
		"only a mark":                  {"\xff\xfe\r\x00\n\x00", ""},
	} {
		writeFile(t, file, test.content)
		if token, err := readToken(file); token != test.want || (err == nil) != (test.want != "") {
			t.Errorf("%s: %q, %v", name, token, err)
		}
	}
}

func TestParseMechanism_AcceptsCommonSpellings(t *testing.T) {
	for text, want := range map[string]Mechanism{
		"PLAIN": Plain, "SCRAM-SHA-256": ScramSHA256, "scram-sha512": ScramSHA512, "OAuthBearer": OAuthBearer,
		"AWS_MSK_IAM": AWSIAM, "aws-iam": AWSIAM, "gssapi": "",
	} {
		if got, ok := ParseMechanism(text); got != want || ok != (want != "") {
			t.Errorf("%s: %q", text, got)
		}
	}
}

// The endpoint has a certificate of the brokers' CA. Only brokers may have another name in theirs.
func TestTokenEndpoint_MustMatchItsCertificate(t *testing.T) {
	authority := must[*kafkatest.Authority](t)(kafkatest.NewAuthority("root"))
	for host, want := range map[string]int32{"127.0.0.1": 1, "other.invalid": 0} {
		issued := must[kafkatest.Certificate](t)(authority.Issue(kafkatest.CertificateOptions{Hosts: []string{host}}))
		var asked atomic.Int32
		server := serveTLS(t, issued, func(w http.ResponseWriter, r *http.Request) {
			asked.Add(1)
			respondWith(200, "application/json", `{"access_token":"t"}`)(w, r)
		})

		_, err := newTokenSource(Config{
			RequestTimeout: DefaultRequestTimeout,
			TLS:            &TLS{CA: authority.PEM, SkipHostName: true},
			SASL:           &SASL{Mechanism: OAuthBearer, OAuth: OAuth{TokenURL: server.URL}},
		}).token(t.Context())
		if asked.Load() != want {
			t.Errorf("%s got %d requests: %v", host, asked.Load(), err)
		}
	}
}

// The mechanism writes the scheme itself (RFC 7628, 3.1).
func TestOAuth_AcceptsATokenWithItsScheme(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	writeFile(t, file, "Bearer a.b.c\n")

	for _, settings := range []OAuth{
		{TokenFile: file}, {Token: NewSecret("Bearer a.b.c")}, {Token: NewSecret("a.b.c")},
	} {
		d := &dialer{config: Config{SASL: &SASL{Mechanism: OAuthBearer, OAuth: settings}}}
		mechanism, err := d.config.saslMechanism(&d.sent)
		if err != nil {
			t.Fatal(err)
		}

		_, sent, err := mechanism.Authenticate(t.Context(), "b1:9092")
		if string(sent) != "n,,\x01auth=Bearer a.b.c\x01\x01" {
			t.Errorf("%q, %v", sent, err)
		}
		if redact("a.b.c", d.secrets()) != hidden {
			t.Error("an error could repeat the token")
		}
	}
}
