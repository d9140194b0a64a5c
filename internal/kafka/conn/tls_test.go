// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/youmark/pkcs8"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// selfSigned returns a self-signed PEM certificate for a key.
func selfSigned(t *testing.T, key crypto.Signer) string {
	t.Helper()
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "c"}, NotAfter: time.Now().Add(time.Hour),
	}

	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}

	return block("CERTIFICATE", der)
}

func block(kind string, der []byte) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}))
}

func must[T any](t *testing.T) func(value T, err error) T {
	return func(value T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}

// serveTLS starts a server that presents the certificate.
func serveTLS(t *testing.T, certificate kafkatest.Certificate, handler http.HandlerFunc) *httptest.Server {
	t.Helper()
	pair := must[tls.Certificate](t)(tls.X509KeyPair([]byte(certificate.PEM), []byte(certificate.Key)))

	server := httptest.NewUnstartedServer(handler)
	server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	server.StartTLS()
	t.Cleanup(server.Close)
	return server
}

// Each format is tested with and without encryption.
func TestTLS_ReadsAllKeyFormats(t *testing.T) {
	const passphrase = "open sesame"
	rsaKey := must[*rsa.PrivateKey](t)(rsa.GenerateKey(rand.Reader, 2048))
	ecKey := must[*ecdsa.PrivateKey](t)(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	_, edKey, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}

	bytes := must[[]byte](t)
	encrypted := func(key any, options *pkcs8.Opts) string {
		return block("ENCRYPTED PRIVATE KEY", bytes(pkcs8.MarshalPrivateKey(key, []byte(passphrase), options)))
	}

	scrypt := &pkcs8.Opts{Cipher: pkcs8.AES256CBC, KDFOpts: pkcs8.ScryptOpts{
		SaltSize: 16, CostParameter: 1 << 10, BlockSize: 8, ParallelizationParameter: 1,
	}}
	//nolint:staticcheck // but still in use
	legacy := must[*pem.Block](t)(x509.EncryptPEMBlock(rand.Reader, "RSA PRIVATE KEY",
		x509.MarshalPKCS1PrivateKey(rsaKey), []byte(passphrase), x509.PEMCipherAES256))
	for name, one := range map[string]struct {
		of        crypto.Signer
		text      string
		encrypted bool
	}{
		"PKCS#1":                {rsaKey, block("RSA PRIVATE KEY", x509.MarshalPKCS1PrivateKey(rsaKey)), false},
		"PKCS#8 Ed25519":        {edKey, block("PRIVATE KEY", bytes(x509.MarshalPKCS8PrivateKey(edKey))), false},
		"SEC 1":                 {ecKey, block("EC PRIVATE KEY", bytes(x509.MarshalECPrivateKey(ecKey))), false},
		"PKCS#8, PBKDF2":        {ecKey, encrypted(ecKey, pkcs8.DefaultOpts), true},
		"PKCS#8, scrypt":        {rsaKey, encrypted(rsaKey, scrypt), true},
		"legacy PEM encryption": {rsaKey, string(pem.EncodeToMemory(legacy)), true},
	} {
		settings := TLS{Certificate: selfSigned(t, one.of), Key: NewSecret(one.text)}
		if one.encrypted {
			expectError(t, name, settings, "private_key_passphrase is missing")
			settings.Passphrase = NewSecret("correct horse")
			expectError(t, name, settings, "does not decrypt the key")
			settings.Passphrase = NewSecret(passphrase + "\n")
			expectError(t, name, settings, "The passphrase ends with a line break")
			settings.Passphrase = NewSecret(passphrase)
		}

		if _, err := settings.config(); err != nil {
			t.Errorf("%s: %v", name, err)
		}

		settings.Key = NewSecret(settings.Certificate + one.text)
		if _, err := settings.config(); err != nil {
			t.Errorf("%s, after the certificate in one file: %v", name, err)
		}

		other := must[*ecdsa.PrivateKey](t)(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
		settings.Certificate = selfSigned(t, other)
		expectError(t, name, settings, "private_key_pem does not match any certificate")
	}
}

// openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES uses this scheme (RFC 7292, appendix C), which Java reads.
func TestTLS_SaysHowToConvertAnUnsupportedEncryption(t *testing.T) {
	der := must[[]byte](t)(asn1.Marshal(struct {
		Scheme pkix.AlgorithmIdentifier
		Data   []byte
	}{Scheme: pkix.AlgorithmIdentifier{Algorithm: asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 12, 1, 3}}}))

	expectError(t, "PBE-SHA1-3DES", TLS{
		Certificate: block("CERTIFICATE", nil),
		Key:         NewSecret(block("ENCRYPTED PRIVATE KEY", der)),
		Passphrase:  NewSecret("sesame"),
	}, "openssl pkcs8 -topk8 -v2")
}

// expectError asserts an error's text, and that it does not contain the key.
func expectError(t *testing.T, name string, settings TLS, want string) {
	t.Helper()
	_, err := settings.config()
	var field *FieldError
	if !errors.As(err, &field) || !strings.Contains(err.Error(), want) {
		t.Errorf("%s: %v does not say %q", name, err, want)
		return
	}

	for line := range strings.SplitSeq(settings.Key.Reveal()+"\n"+settings.Passphrase.Reveal(), "\n") {
		if len(line) > 4 && strings.Contains(err.Error(), line) {
			t.Errorf("%s: %v repeats the secret", name, err)
		}
	}
}

// For a value that is neither PEM nor a file, the error names the field without quoting the value.
func TestTLS_ReadsContentAndFiles(t *testing.T) {
	private := must[*ecdsa.PrivateKey](t)(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	root := selfSigned(t, private)
	key := block("PRIVATE KEY", must[[]byte](t)(x509.MarshalPKCS8PrivateKey(private)))
	file := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(file, []byte(strings.ReplaceAll(root, "\n", "\r\n")), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, ca := range []string{root, "subject=x\n" + root, file, file + "\n"} {
		if _, err := (&TLS{CA: ca}).config(); err != nil {
			t.Errorf("%.20q: %v", ca, err)
		}
	}

	der := filepath.Join(t.TempDir(), "key.der")
	if err := os.WriteFile(der, must[[]byte](t)(x509.MarshalPKCS8PrivateKey(private)), 0o600); err != nil {
		t.Fatal(err)
	}

	sesame := NewSecret("sesame")
	for want, settings := range map[string]TLS{
		"ca_pem names a file that is not in":  {CA: der},
		"certificate_pem names a file that":   {Certificate: der, Key: NewSecret(key)},
		"private_key_pem names a file that":   {Certificate: root, Key: NewSecret(der), Passphrase: sesame},
		"readable file: no such file":         {CA: "/nonexistent/ca.pem"},
		"ca_pem contains no PEM certificate":  {CA: key},
		"private_key_pem is neither PEM":      {Certificate: root, Key: NewSecret(strings.Repeat("MIGHAgEA", 23))},
		"found a certificate rather than a k": {Certificate: root, Key: NewSecret(root)},
		"private_key_pem is not encrypted":    {Certificate: root, Key: NewSecret(key), Passphrase: sesame},
	} {
		expectError(t, want, settings, want)
	}
}

func TestTLS_CallsAnEmptyFileEmpty(t *testing.T) {
	private := must[*ecdsa.PrivateKey](t)(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	root := selfSigned(t, private)
	key := block("PRIVATE KEY", must[[]byte](t)(x509.MarshalPKCS8PrivateKey(private)))

	for name, content := range map[string]string{"nothing": "", "a line break": "\r\n", "a byte order mark": "\ufeff"} {
		file := filepath.Join(t.TempDir(), "empty.pem")
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}

		expectError(t, name, TLS{CA: file}, "ca_pem names an empty file")
		expectError(t, name, TLS{Certificate: file, Key: NewSecret(key)}, "certificate_pem names an empty file")
		expectError(t, name, TLS{Certificate: root, Key: NewSecret(file)}, "private_key_pem names an empty file")
	}
}

// Files, heredocs and environment variables each mangle PEM differently.
func TestTLS_RepairsMangledPEM(t *testing.T) {
	root := must[*rsa.PrivateKey](t)(rsa.GenerateKey(rand.Reader, 2048))
	own := must[*rsa.PrivateKey](t)(rsa.GenerateKey(rand.Reader, 2048))
	//nolint:staticcheck // its headers have to survive too
	legacy := must[*pem.Block](t)(x509.EncryptPEMBlock(rand.Reader, "RSA PRIVATE KEY",
		x509.MarshalPKCS1PrivateKey(own), []byte("sesame"), x509.PEMCipherAES256))
	key := string(pem.EncodeToMemory(legacy))
	issuerFirst := selfSigned(t, root) + selfSigned(t, own)
	utf16 := func(text string) string { return "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00" }
	lines := func(end string) func(string) string {
		return func(text string) string { return strings.ReplaceAll(text, "\n", end) }
	}

	for name, shape := range map[string]func(string) string{
		"as it should be":     lines("\n"),
		"of Windows":          lines("\r\n"),
		"byte order mark":     func(text string) string { return "\ufeff" + text },
		"UTF-16":              utf16,
		"indented":            lines("\n    "),
		"line ends typed out": lines(`\n`),
		"both typed out":      lines(`\r\n`),
	} {
		file := filepath.Join(t.TempDir(), "key.pem")
		if err := os.WriteFile(file, []byte(shape(key)), 0o600); err != nil {
			t.Fatal(err)
		}

		settings := TLS{Certificate: shape(issuerFirst), Key: NewSecret(file), Passphrase: NewSecret("sesame")}
		if name == "UTF-16" { // only possible in a file
			settings.Certificate = issuerFirst
		}

		config, err := settings.config()
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}

		sent := config.Certificates[0]
		if !own.PublicKey.Equal(sent.Leaf.PublicKey) || len(sent.Certificate) != 2 {
			t.Errorf("%s: the client's own certificate is not the first of two", name)
		}
	}

	oneLine := TLS{CA: strings.ReplaceAll(issuerFirst, "\n", " ")}
	if _, err := oneLine.config(); err != nil {
		t.Errorf("line ends that became spaces: %v", err)
	}
}

func TestTLS_NamesAnInsecureSignatureAndAWayToConnect(t *testing.T) {
	authority := must[*kafkatest.Authority](t)(kafkatest.NewAuthority("root"))
	broker := must[kafkatest.Certificate](t)(authority.Issue(kafkatest.CertificateOptions{
		Name: "broker", Hosts: []string{"127.0.0.1"}, Signature: x509.ECDSAWithSHA1,
	}))
	address := serveTLS(t, broker, http.NotFound).Listener.Addr().String()

	connect := func(settings TLS) *ConnectError {
		d := must[*dialer](t)(newDialer(Config{TLS: &settings}))
		connection, err := tls.Dial("tcp", address, d.tls)
		if err != nil {
			return d.connectError(address, err)
		}
		_ = connection.Close()
		return nil
	}

	for _, skipsHostName := range []bool{false, true} {
		failed := connect(TLS{CA: authority.PEM, SkipHostName: skipsHostName})
		if failed == nil || !strings.Contains(failed.Title, "insecure signature") {
			t.Errorf("with the CA: %#v", failed)
		}
		if failed := connect(TLS{CA: authority.PEM + broker.PEM, SkipHostName: skipsHostName}); failed != nil {
			t.Errorf("with the broker's own certificate: %v", failed)
		}
	}
}

func TestSecret_IsNeverPrinted(t *testing.T) {
	const text = "hunter2hunter2"
	secret := NewSecret(text)
	config := Config{TLS: &TLS{Key: secret, Passphrase: secret}, SASL: &SASL{
		Password: secret,
		OAuth:    OAuth{Token: secret, ClientSecret: secret},
		AWS:      AWS{SecretKey: secret, SessionToken: secret},
	}}
	encoded := must[[]byte](t)(json.Marshal(*config.SASL))
	hidingPlace := struct{ inner SASL }{*config.SASL}
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%q", "%x"} {
		for _, value := range []any{config, *config.SASL, *config.TLS, config.SASL.Password, hidingPlace} {
			if printed := fmt.Sprintf(verb, value); strings.Contains(printed, text) ||
				strings.Contains(printed, "68756e74657232") {
				t.Errorf("%s: %s", verb, printed)
			}
		}
	}

	if strings.Contains(string(encoded), text) {
		t.Errorf("%s", encoded)
	}

	if got := redact("it said "+text+"!", config.secrets()); got != "it said (secret)!" {
		t.Errorf("%q", got)
	}
}
