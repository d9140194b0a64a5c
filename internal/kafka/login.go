// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"
)

// Mechanism is a way to log in, as the provider block spells it.
type Mechanism string

// The mechanisms.
const (
	Plain       Mechanism = "plain"
	ScramSHA256 Mechanism = "scram-sha-256"
	ScramSHA512 Mechanism = "scram-sha-512"
	OAuthBearer Mechanism = "oauthbearer"
	AWSIAM      Mechanism = "aws-iam"
)

// Mechanisms lists them.
func Mechanisms() []Mechanism {
	return []Mechanism{Plain, ScramSHA256, ScramSHA512, OAuthBearer, AWSIAM}
}

// ParseMechanism reads a mechanism in any of the spellings in use: Kafka's own (SCRAM-SHA-256, AWS_MSK_IAM),
// and those with other case or other dashes.
func ParseMechanism(text string) (Mechanism, bool) {
	bare := func(text string) string {
		return strings.NewReplacer("-", "", "_", "", " ", "").Replace(strings.ToLower(text))
	}
	for _, mechanism := range Mechanisms() {
		if bare(text) == bare(string(mechanism)) || bare(text) == bare(mechanism.OnTheWire()) {
			return mechanism, true
		}
	}
	return "", false
}

// OnTheWire is Kafka's name of the mechanism.
func (m Mechanism) OnTheWire() string {
	if m == AWSIAM {
		return "AWS_MSK_IAM"
	}
	return strings.ToUpper(string(m))
}

// SASL says how the client logs in.
type SASL struct {
	Mechanism Mechanism
	// Username and Password are for plain and scram.
	Username string
	Password Secret
	// OAuth is for oauthbearer.
	OAuth OAuth
	// AWS is for aws-iam.
	AWS AWS
}

// OAuth says where the token of an OAUTHBEARER login comes from: exactly one of Token, TokenFile and TokenURL.
type OAuth struct {
	// Token is the token itself.
	Token Secret
	// TokenFile is a file that holds the token. It is read at each login, so that a token that is renewed in
	// place stays valid.
	TokenFile string
	// TokenURL is the endpoint of the client credentials grant (RFC 6749, 4.4).
	TokenURL string
	// ClientID and ClientSecret are for TokenURL.
	ClientID     string
	ClientSecret Secret
	// Scopes are asked for at TokenURL.
	Scopes []string
	// Extensions are sent with the token (RFC 7628, 3.1).
	Extensions map[string]string
}

// login builds the mechanism for the client library.
func (c Config) login() (sasl.Mechanism, error) {
	user, password := c.SASL.Username, c.SASL.Password.Reveal()
	switch c.SASL.Mechanism {
	case Plain:
		return plain.Auth{User: user, Pass: password}.AsMechanism(), nil
	case ScramSHA256:
		return scram.Auth{User: user, Pass: password}.AsSha256Mechanism(), nil
	case ScramSHA512:
		return scram.Auth{User: user, Pass: password}.AsSha512Mechanism(), nil
	case OAuthBearer:
		source := newTokenSource(c)
		return oauth.Oauth(func(ctx context.Context) (oauth.Auth, error) {
			token, err := source.token(ctx)
			return oauth.Auth{Token: token, Extensions: c.SASL.OAuth.Extensions}, err
		}), nil
	case AWSIAM:
		return &awsLogin{settings: c.SASL.AWS, timeout: c.stepTimeout()}, nil
	}
	return nil, fmt.Errorf("%q is no login mechanism", c.SASL.Mechanism)
}

// TokenError means that what the login needs could not be had, so the cluster was not asked at all.
type TokenError struct {
	// From says who was asked: "the token endpoint https://…", "the file …", "AWS".
	From string
	// Reason is what went wrong, without secrets.
	Reason string
}

// Error is both.
func (e *TokenError) Error() string { return fmt.Sprintf("no token from %s: %s", e.From, e.Reason) }

// tokenSource hands out tokens. It is safe for concurrent use.
type tokenSource struct {
	settings OAuth
	http     *http.Client

	mu     sync.Mutex
	cached *oauth2.Token
}

// newTokenSource makes one. At its endpoint it trusts the system's roots and the authorities of the brokers.
func newTokenSource(config Config) *tokenSource {
	roots, err := x509.SystemCertPool()
	if err != nil {
		roots = x509.NewCertPool()
	}
	if config.TLS != nil && config.TLS.CA != "" {
		_ = config.TLS.addAuthorities(roots) // checked before
	}
	return &tokenSource{settings: config.SASL.OAuth, http: &http.Client{
		Timeout: config.stepTimeout(),
		Transport: &http.Transport{
			Proxy:             http.ProxyFromEnvironment,
			DialContext:       (&net.Dialer{}).DialContext,
			TLSClientConfig:   &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots},
			DisableKeepAlives: true, // a run asks once
		},
		// The client's secret goes where the configuration says, and nowhere else.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
}

// token returns a token that is valid now; a [*TokenError] says why there is none.
func (s *tokenSource) token(ctx context.Context) (string, error) {
	switch {
	case s.settings.Token.IsSet():
		return s.settings.Token.Reveal(), nil
	case s.settings.TokenFile != "":
		content, err := os.ReadFile(s.settings.TokenFile)
		if token := strings.TrimSpace(string(content)); token != "" {
			return token, nil
		}
		if err == nil {
			err = errors.New("it is empty")
		}
		return "", &TokenError{From: fmt.Sprintf("the file %q (token_file)", s.settings.TokenFile), Reason: err.Error()}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.cached.Valid() {
		return s.cached.AccessToken, nil
	}
	credentials := clientcredentials.Config{
		ClientID: s.settings.ClientID, ClientSecret: s.settings.ClientSecret.Reveal(),
		TokenURL: s.settings.TokenURL, Scopes: s.settings.Scopes,
	}
	// The library asks a second time, with the secret in another place, whatever has failed; an endpoint that
	// hangs must not cost twice.
	ctx, cancel := context.WithTimeout(ctx, s.http.Timeout)
	defer cancel()
	token, err := credentials.Token(context.WithValue(ctx, oauth2.HTTPClient, s.http))
	if err != nil {
		return "", s.failed(err)
	}
	if !token.Expiry.IsZero() { // how long another one is good for, nobody has said: the next login asks again
		s.cached = token
	}
	return token.AccessToken, nil
}

// failed says why an endpoint gave no token. Of its answer only the status and the fields of RFC 6749, 5.2 are
// kept: the rest may be anything.
func (s *tokenSource) failed(err error) error {
	failure := &TokenError{From: "the token endpoint", Reason: err.Error()}
	if endpoint, err := url.Parse(s.settings.TokenURL); err == nil {
		failure.From += " " + (&url.URL{Scheme: endpoint.Scheme, Host: endpoint.Host, Path: endpoint.Path}).String()
	}
	var (
		answer *oauth2.RetrieveError
		sent   *url.Error
	)
	switch {
	case errors.As(err, &answer) && answer.Response != nil:
		said := strings.Join([]string{answer.Response.Status, answer.ErrorCode, answer.ErrorDescription}, " ")
		failure.Reason = "it answered " + strings.TrimSpace(said)
	case errors.As(err, &sent):
		failure.Reason = sent.Err.Error() // without the URL, which may hold a secret
	}
	failure.Reason = redact(failure.Reason, []Secret{s.settings.ClientSecret})
	return failure
}

// stepTimeout bounds one step of reaching the cluster: a connection, a token. Several fit into the time that
// there is for all.
func (c Config) stepTimeout() time.Duration {
	return min(10*time.Second, c.RequestTimeout/3)
}

// secrets are what must not be seen in any message.
func (c Config) secrets() []Secret {
	var secrets []Secret
	if c.TLS != nil {
		secrets = append(secrets, c.TLS.Key, c.TLS.Passphrase)
	}
	if c.Proxy != nil {
		secrets = append(secrets, c.Proxy.Password)
	}
	if s := c.SASL; s != nil {
		secrets = append(secrets, s.Password, s.OAuth.Token, s.OAuth.ClientSecret, s.AWS.SecretKey, s.AWS.SessionToken)
	}
	return secrets
}

// Secret is a text that nobody may see: every way to print it says "(secret)". The
// zero value is no secret.
type Secret struct {
	// A pointer, because fmt prints an unexported string field without asking its type.
	text *string
}

// NewSecret hides a text; "" is no secret.
func NewSecret(text string) Secret {
	if text == "" {
		return Secret{}
	}
	return Secret{text: &text}
}

// Reveal returns the text, for those who have to send it.
func (s Secret) Reveal() string {
	if s.text == nil {
		return ""
	}
	return *s.text
}

// IsSet reports whether there is a secret.
func (s Secret) IsSet() bool { return s.text != nil }

// hidden stands where a secret would.
const hidden = "(secret)"

// String hides the text.
func (Secret) String() string { return hidden }

// GoString hides the text from %#v.
func (Secret) GoString() string { return hidden }

// MarshalText hides the text from encoders.
func (Secret) MarshalText() ([]byte, error) { return []byte(hidden), nil }

// redact takes secrets out of a text that others wrote: a broker or a token endpoint
// may repeat what it was sent.
func redact(text string, secrets []Secret) string {
	known := make([]string, 0, len(secrets))
	for _, secret := range secrets {
		if len(secret.Reveal()) > 3 { // shorter ones stand in any text by chance
			known = append(known, secret.Reveal())
		}
	}
	slices.SortFunc(known, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, secret := range known {
		text = strings.ReplaceAll(text, secret, hidden)
	}
	return text
}
