// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

//go:build real

package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// Secrets that must not appear in any output.
const (
	clientSecret = "secret-of-the-client"
	wrongSecret  = "hunter2"
)

var secrets = []string{"pass-of-", clientSecret, wrongSecret, proxyPassword, "PRIVATE KEY", "eyJhbGciOi"}

func clientTLS(certificate, key string) string {
	return fmt.Sprintf(
		"tls {\n ca_pem = \"ca.pem\"\n certificate_pem = %s\n private_key_pem = %s\n}\n",
		certificate,
		key,
	)
}

// anyHost returns a tls block that verifies no host name.
func anyHost(arguments ...string) string {
	return "tls {\n verify_hostname = false\n" + strings.Join(arguments, "\n") + "\n}\n"
}

const ownCA, otherName = `ca_pem = "ca.pem"`, `server_name = "b.invalid"`

// Every method can create a topic, and no secret appears in Terraform's trace log, output or state. MSK IAM is tested
// in internal/kafka.
func TestRealConnection_AllAuthenticationMethods(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	const root = kafkatest.UserRoot
	password := kafkatest.Password(root)
	tokens := kafkatest.StartTokenServer(t, c.Signer, clientSecret)
	proxy := kafkatest.StartProxy(t, kafkatest.ProxyOptions{
		Hosts: []string{kafkatest.PrivateHost}, Username: "tunnel", Password: proxyPassword + "@/",
	})

	proxyURL := "://tunnel:" + proxyPassword + "%40%2F@" + proxy

	for i, test := range []struct{ name, listener, blocks, environment string }{
		{"TLS, authority as a file", kafkatest.ListenerTLS, trusted, ""},
		{"TLS, authority as content", kafkatest.ListenerTLS, `tls { ca_pem = file("ca.pem") }`, ""},
		{"TLS, any certificate", kafkatest.ListenerExpired, "tls { insecure_skip_verify = true }", ""},
		{"any host, only a common name", kafkatest.ListenerCommonName, anyHost(ownCA), ""},
		{"any host, another name", kafkatest.ListenerTLS, anyHost(ownCA, otherName), ""},
		{"any host, an intermediate CA", kafkatest.ListenerIntermediate, anyHost(ownCA), ""},
		{"any host, any certificate", kafkatest.ListenerExpired, anyHost("insecure_skip_verify = true"), ""},
		{"any host, by variable", kafkatest.ListenerCommonName, trusted, "KAFKASTORAGE_TLS_VERIFY_HOSTNAME=false"},
		{
			"any host, client certificate", kafkatest.ListenerMutual,
			anyHost(ownCA, otherName, `certificate_pem = "client.pem"`, `private_key_pem = "client.key"`), "",
		},
		{"client certificate", kafkatest.ListenerMutual, clientTLS(`file("client.pem")`, `file("client.key")`), ""},
		{
			"client certificate in the environment", kafkatest.ListenerMutual, "",
			"KAFKA_CA_CERT=ca.pem KAFKA_CLIENT_CERT=client.pem KAFKA_CLIENT_KEY=client.key",
		},
		{"PLAIN", kafkatest.ListenerSASL, noTLS + saslBlock("plain", root, password), ""},
		{"PLAIN over TLS", kafkatest.ListenerSASLTLS, trusted + saslBlock("PLAIN", root, password), ""},
		{"SCRAM-SHA-256", kafkatest.ListenerSASL, noTLS + saslBlock("scram-sha-256", root, password), ""},
		{"SCRAM-SHA-512", kafkatest.ListenerSASLTLS, trusted + saslBlock("scram-sha-512", root, password), ""},
		{
			"TLS and SCRAM through a proxy", kafkatest.ListenerPrivate,
			trusted + saslBlock("scram-sha-512", root, password) + fmt.Sprintf("proxy_url = %q", "socks5"+proxyURL), "",
		},
		{
			"proxy in the environment", kafkatest.ListenerPrivate,
			trusted + saslBlock("scram-sha-512", root, password), "KAFKASTORAGE_PROXY_URL=socks5h" + proxyURL,
		},
		{
			"SCRAM in the environment", kafkatest.ListenerSASL, noTLS,
			"KAFKA_SASL_MECHANISM=scram-sha512 KAFKA_SASL_USERNAME=" + root + " KAFKA_SASL_PASSWORD=" + password,
		},
		{
			"OAUTHBEARER, token", kafkatest.ListenerSASLTLS,
			trusted + oauth(`token = trimspace(file("token"))`, `extensions = { logicalCluster = "lkc-1" }`), "",
		},
		{"OAUTHBEARER, file", kafkatest.ListenerSASL, noTLS + oauth(`token_file = "token"`), ""},
		{
			"OAUTHBEARER, variable", kafkatest.ListenerSASL, noTLS + oauth(`token_environment = "WORKLOAD_TOKEN"`),
			"WORKLOAD_TOKEN=" + c.Signer.Token(root),
		},
		{"OAUTHBEARER, client credentials", kafkatest.ListenerSASLTLS, trusted + oauth(
			fmt.Sprintf("token_url = %q", tokens.URL), `client_id = "root"`,
			fmt.Sprintf("client_secret = %q", clientSecret),
			`scopes = ["kafka", "topics"]`,
		), ""},
		{
			"client credentials in the environment", kafkatest.ListenerSASL, noTLS,
			"KAFKA_SASL_MECHANISM=oauthbearer " +
				"KAFKA_SASL_TOKEN_URL=" + tokens.URL + " KAFKA_SASL_USERNAME=root KAFKA_SASL_PASSWORD=" + clientSecret,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			w := tftest.WithProvider(t, c.provider(test.listener, test.blocks))
			w.WriteFiles(c.files)
			for variable := range strings.FieldsSeq(test.environment) {
				name, value, _ := strings.Cut(variable, "=")
				w.Env[name] = value
			}

			w.Env["TF_LOG"], w.Env["TF_LOG_PATH"] = "TRACE", filepath.Join(w.Dir, "log")
			w.Write(topic(fmt.Sprintf("way%d", i), 1, ""))
			w.Apply(tftest.Success).Omits(t, append(secrets, "Warning")...)
			assertNoSecretsInFiles(t, w)
		})
	}
}

func assertNoSecretsInFiles(t *testing.T, w *tftest.Workspace) {
	t.Helper()

	for _, file := range []string{"log", "terraform.tfstate"} {
		content, err := os.ReadFile(filepath.Join(w.Dir, file))
		if err != nil || !strings.Contains(string(content), "kafkastorage_topic") {
			t.Fatalf("%s: %v, %d bytes", file, err, len(content))
		}
		for _, secret := range secrets {
			if _, after, found := strings.Cut(string(content), secret); found {
				t.Errorf("%s contains %q before %.40q", file, secret, after)
			}
		}
	}
}

// A rejection by a broker or token endpoint yields one error that names the argument and omits the secret.
func TestRealConnection_OneErrorNamesTheSetting(t *testing.T) {
	testenv.SkipShort(t)
	c := freshSecure(t)
	tokens := kafkatest.StartTokenServer(t, c.Signer, clientSecret)
	const unknownAuthority = "Broker certificate is signed by an unknown authority"
	const wrongHost = "Broker certificate does not match the host name"
	for _, test := range []struct{ listener, blocks, title, setting string }{
		{kafkatest.ListenerTLS, noTLS, "Kafka listener requires TLS", "tls.enabled"},
		{"", "", "Kafka closed the connection", "tls.enabled"},
		{kafkatest.ListenerTLS, "", unknownAuthority, "tls.ca_pem"},
		{kafkatest.ListenerTLS, `tls { ca_pem = "stranger.pem" }`, unknownAuthority, "tls.ca_pem"},
		{kafkatest.ListenerTLS, "tls {\n" + ownCA + "\n" + otherName + "\n}", wrongHost, "tls.server_name"},
		{kafkatest.ListenerCommonName, trusted, wrongHost, "tls.server_name"},
		{kafkatest.ListenerIntermediate, trusted, wrongHost, "tls.server_name"},
		{kafkatest.ListenerIntermediate, anyHost(`ca_pem = "stranger.pem"`), unknownAuthority, "tls.ca_pem"},
		{kafkatest.ListenerExpired, anyHost(ownCA), "Broker certificate is invalid", ""},
		{kafkatest.ListenerExpired, trusted, "Broker certificate is invalid", ""},
		{kafkatest.ListenerMutual, trusted, "Kafka listener rejected the client certificate", "tls.certificate_pem"},
		{
			kafkatest.ListenerMutual, clientTLS(`"expired.pem"`, `"expired.key"`),
			"Kafka listener rejected the client certificate", "tls.certificate_pem",
		},
		{kafkatest.ListenerSASL, noTLS, "Kafka listener requires authentication", "sasl"},
		{
			kafkatest.ListenerTLS, trusted + saslBlock("plain", "root", wrongSecret),
			"Kafka listener does not use SASL",
			"sasl",
		},
		{
			kafkatest.ListenerSASL, noTLS + "sasl {\n mechanism = \"aws-iam\"\n aws {\n region = \"eu-west-1\"\n " +
				"access_key = \"AK\"\n secret_key = \"" + wrongSecret + "\"\n}\n}",
			"Unsupported SASL mechanism", "sasl.mechanism",
		},
		{
			kafkatest.ListenerSASL, noTLS + saslBlock("plain", "root", wrongSecret), "Kafka authentication failed",
			"sasl",
		},
		{
			kafkatest.ListenerSASLTLS, trusted + saslBlock("scram-sha-512", "root", wrongSecret),
			"Kafka authentication failed", "sasl",
		},
		{kafkatest.ListenerSASL, noTLS + oauth(`token = "`+wrongSecret+`"`), "Kafka authentication failed", "sasl"},
		{kafkatest.ListenerSASL, noTLS + oauth(
			fmt.Sprintf("token_url = %q", tokens.URL), `client_id = "root"`,
			fmt.Sprintf("client_secret = %q", wrongSecret),
		), "Cannot obtain authentication credentials", "sasl"},
	} {
		t.Run(test.title, func(t *testing.T) {
			t.Parallel()
			w := tftest.WithProvider(t, c.provider(test.listener, test.blocks))
			w.WriteFiles(c.files)
			if test.setting != "" {
				test.setting = "Provider argument: " + test.setting
			}
			w.Write(topic("a", 1, "") + topic("b", 1, ""))

			got := w.Plan(tftest.Failure)
			got.Omits(t, secrets...)
			for _, text := range strings.Split(got.Text, "Error:")[1:] {
				tftest.Result{Text: text}.Contains(t, test.setting)
			}

			all, titled := got.Count("Error:"), got.Count("Error: "+test.title)
			if all != 2 || titled != 2 || got.Count(problem.SeeOtherError) != 1 {
				t.Errorf("want the cause in two errors, one of them in full:\n%s", got.Text)
			}
		})
	}
}
