// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

// Authority is a certificate authority. PEM is its certificate.
type Authority struct {
	PEM string

	certificate *x509.Certificate
	key         *ecdsa.PrivateKey
}

// Certificate is a certificate with its private key, both PEM; the key is PKCS#8.
type Certificate struct {
	PEM, Key string
}

// CertificateOptions describe a certificate: its common name, and the names and addresses of its server.
type CertificateOptions struct {
	Name    string
	Hosts   []string
	Expired bool
	// Signature replaces the default algorithm, which uses SHA-256.
	Signature x509.SignatureAlgorithm
}

// NewAuthority creates a self-signed CA.
func NewAuthority(name string) (*Authority, error) { return newAuthority(name, nil) }

// newAuthority creates an intermediate CA, or a self-signed one if parent is nil.
func newAuthority(name string, parent *Authority) (*Authority, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, err
	}

	template := certificateTemplate(name)
	template.IsCA, template.BasicConstraintsValid, template.KeyUsage = true, true, x509.KeyUsageCertSign
	if parent == nil {
		parent = &Authority{certificate: template, key: key}
	}

	der, err := x509.CreateCertificate(rand.Reader, template, parent.certificate, key.Public(), parent.key)
	if err != nil {
		return nil, err
	}

	return &Authority{PEM: pemText("CERTIFICATE", der), certificate: template, key: key}, nil
}

// Issue returns a certificate that is valid for both server and client authentication.
func (a *Authority) Issue(options CertificateOptions) (Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return Certificate{}, err
	}

	template := certificateTemplate(options.Name)
	template.SignatureAlgorithm = options.Signature
	template.KeyUsage = x509.KeyUsageDigitalSignature
	template.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}
	if options.Expired {
		template.NotAfter = time.Now().Add(-24 * time.Hour)
	}

	for _, host := range options.Hosts {
		if ip := net.ParseIP(host); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else {
			template.DNSNames = append(template.DNSNames, host)
		}
	}

	der, err := x509.CreateCertificate(rand.Reader, template, a.certificate, key.Public(), a.key)
	if err != nil {
		return Certificate{}, err
	}

	private, err := x509.MarshalPKCS8PrivateKey(key)
	return Certificate{PEM: pemText("CERTIFICATE", der), Key: pemText("PRIVATE KEY", private)}, err
}

func certificateTemplate(name string) *x509.Certificate {
	return &x509.Certificate{
		SerialNumber: big.NewInt(time.Now().UnixNano()),
		Subject:      pkix.Name{CommonName: name},
		NotBefore:    time.Now().Add(-48 * time.Hour),
		NotAfter:     time.Now().Add(24 * time.Hour),
	}
}

func pemText(kind string, der []byte) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}))
}

// TokenSigner signs the tokens that a secure cluster accepts (RS256, RFC 7515).
type TokenSigner struct {
	key *rsa.PrivateKey
}

func newTokenSigner() (*TokenSigner, error) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	return &TokenSigner{key: key}, err
}

// Token returns a token for a user, valid for an hour.
func (s *TokenSigner) Token(user string) string {
	now := time.Now()
	text := encoded(map[string]any{"alg": "RS256", "typ": "JWT", "kid": "test"}) + "." + encoded(map[string]any{
		"sub": user, "aud": "kafka", "iss": "test", "iat": now.Unix(), "exp": now.Add(time.Hour).Unix(),
	})

	digest := sha256.Sum256([]byte(text))
	signature, _ := rsa.SignPKCS1v15(rand.Reader, s.key, crypto.SHA256, digest[:]) // never fails
	return text + "." + base64.RawURLEncoding.EncodeToString(signature)
}

func encoded(part map[string]any) string {
	text, _ := json.Marshal(part) // never fails
	return base64.RawURLEncoding.EncodeToString(text)
}

// keySet returns the public key as a JSON Web Key Set (RFC 7517).
func (s *TokenSigner) keySet() string {
	return fmt.Sprintf(`{"keys": [{"kty": "RSA", "alg": "RS256", "use": "sig", "kid": "test", "n": %q, "e": %q}]}`,
		base64.RawURLEncoding.EncodeToString(s.key.N.Bytes()),
		base64.RawURLEncoding.EncodeToString(big.NewInt(int64(s.key.E)).Bytes()))
}

// TokenServer is a token endpoint for the client credentials grant (RFC 6749, 4.4).
type TokenServer struct {
	URL string
}

// StartTokenServer starts an endpoint that issues tokens to any client with the secret. The client ID is the subject.
func StartTokenServer(tb testing.TB, signer *TokenSigner, secret string) *TokenServer {
	tb.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		id, given, _ := r.BasicAuth()
		if id == "" {
			id, given = r.PostFormValue("client_id"), r.PostFormValue("client_secret")
		}

		w.Header().Set("Content-Type", "application/json")
		if given != secret {
			w.WriteHeader(http.StatusUnauthorized)
			// Echo the secret, as careless servers do.
			_, _ = fmt.Fprintf(w, `{"error":"invalid_client","error_description":"no client has the secret %s"}`, given)
			return
		}
		_, _ = fmt.Fprintf(w, `{"access_token":%q,"token_type":"Bearer","expires_in":3600}`, signer.Token(id))
	}))
	tb.Cleanup(server.Close)
	return &TokenServer{URL: server.URL + "/token"}
}
