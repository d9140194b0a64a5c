// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package providerconfig

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// readSettings reads a provider block, written as JSON, in an environment such as "KAFKA_SASL_USERNAME=u".
func readSettings(t *testing.T, block, environment string) (Settings, string) {
	t.Helper()
	config := tfsdk.Config{Schema: Schema()}
	var err error
	value := tfprotov6.DynamicValue{JSON: []byte("{" + block + "}")}
	if config.Raw, err = value.Unmarshal(config.Schema.Type().TerraformType(t.Context())); err != nil {
		t.Fatal(err)
	}

	variables := map[string]string{}
	for variable := range strings.FieldsSeq(environment) {
		name, text, _ := strings.Cut(variable, "=")
		variables[name] = text
	}

	settings, diags := Read(t.Context(), config, func(name string) string { return variables[name] })
	var errors []string
	for _, each := range diags {
		errors = append(errors, each.Detail())
	}

	return settings, strings.Join(errors, "\n")
}

func TestConnectionSettings(t *testing.T) {
	t.Parallel()
	secret := conn.NewSecret
	auth := func(auth conn.SASL) func(*Settings) {
		return func(s *Settings) { s.Kafka.SASL = &auth }
	}

	tls := func(tls *conn.TLS) func(*Settings) {
		return func(s *Settings) { s.Kafka.TLS = tls }
	}

	servers := func(servers ...string) func(*Settings) {
		return func(s *Settings) { s.Kafka.Servers = servers }
	}

	oauth := func(oauth conn.OAuth) func(*Settings) {
		return auth(conn.SASL{Mechanism: conn.OAuthBearer, OAuth: oauth})
	}

	aws := func(aws conn.AWS) func(*Settings) {
		return auth(conn.SASL{Mechanism: conn.AWSIAM, AWS: aws})
	}

	for _, test := range []struct {
		block, environment string
		want               func(*Settings) // changes the defaults
	}{
		{},
		{
			block:       `"proxy_url": "socks5h://u:p%40%2F@[::1]:9/"`,
			environment: "KAFKASTORAGE_PROXY_URL=socks5://other ALL_PROXY=socks5://other",
			want: func(s *Settings) {
				s.Kafka.Proxy = &conn.Proxy{Address: "[::1]:9", Username: "u", Password: secret("p@/")}
			},
		},
		{
			environment: "KAFKASTORAGE_PROXY_URL=SOCKS5://bastion",
			want:        func(s *Settings) { s.Kafka.Proxy = &conn.Proxy{Address: "bastion:1080"} },
		},
		{environment: "all_proxy=socks5://bastion", want: func(s *Settings) { s.IgnoresAllProxy = true }},
		{
			block: `"bootstrap_servers": ["b1:9093, b2", "::1", "[::1]:9094"]`,
			want:  servers("b1:9093", "b2:9092", "[::1]:9092", "[::1]:9094"),
		},
		{
			block: `"bootstrap_servers": ["b1:9093;b2", "::1:9094", "fd00::1:19092", "fd00::1001", "[fd00::9092]"]`,
			want: servers(
				"b1:9093", "b2:9092", "[::1]:9094", "[fd00::1]:19092", "[fd00::1001]:9092", "[fd00::9092]:9092",
			),
		},
		{environment: `KAFKA_BOOTSTRAP_SERVERS=["b1:9093","b2"]`, want: servers("b1:9093", "b2:9092")},
		{block: `"bootstrap_servers": ["kafka_1.", "[fe80::1%a]:1"]`, want: servers("kafka_1.:9092", "[fe80::1%a]:1")},
		{block: `"bootstrap_servers": ["bootstrap.servers=b1:9093,b2"]`, want: servers("b2:9092")},
		{block: `"bootstrap_servers": ["b1 password='hunter2' b2:9093"]`, want: servers("b1:9092", "b2:9093")},
		{block: `"bootstrap_servers": ["b1 --password hunter2"]`, want: servers("b1:9092")},
		{block: `"bootstrap_servers": ["- b1", "servers='b2'"]`, want: servers("b1:9092", "b2:9092")},
		{block: `"bootstrap_servers": ["<none>"]`, want: func(s *Settings) { s.UnusableServers = "bootstrap_servers" }},
		{environment: "KAFKA_BOOTSTRAP_SERVERS=[b1:9093,[::1]:9094]", want: servers("b1:9093", "[::1]:9094")},
		{
			block:       `"bootstrap_servers": ["", null]`,
			environment: "KAFKA_BOOTSTRAP_SERVERS=b1,b2",
			want:        servers("b1:9092", "b2:9092"),
		},
		{
			environment: "KAFKASTORAGE_BOOTSTRAP_SERVERS=b1 KAFKA_BOOTSTRAP_SERVERS=b2",
			want:        servers("b1:9092"),
		},
		{
			block:       `"request_timeout": "5s", "client_id": "c"`,
			environment: "KAFKASTORAGE_REQUEST_TIMEOUT=1s",
			want:        func(s *Settings) { s.Kafka.RequestTimeout, s.Kafka.ClientID = 5*time.Second, "c" },
		},
		{
			block: `"platform": "msk", "advice": false, "adopt_existing": true`,
			environment: "KAFKASTORAGE_DELETION_PROTECTION=true KAFKASTORAGE_PLAN_VALIDATION=offline " +
				"KAFKASTORAGE_ADOPT_EXISTING=false",
			want: func(s *Settings) {
				s.Platform, s.PlanValidation = platform.MSK, ValidateOffline
				s.Advice, s.AdoptExisting, s.DeletionProtection = false, true, true
			},
		},

		{
			block:       `"storage_quota": {"capacity_bytes": 9223372036854775807, "enforcement": "error"}`,
			environment: "KAFKASTORAGE_ENFORCEMENT=warn KAFKASTORAGE_CAPACITY_BYTES=1 KAFKASTORAGE_LIMIT_PERCENT=100",
			want: func(s *Settings) {
				s.Quota = storagelimit.Settings{
					CapacityBytes: 1<<63 - 1, LimitPercent: 100, DiskLimitPercent: 100, Enforcement: storagelimit.Warn,
				}
				s.EnforcementSource = FromEnvironment
			},
		},
		{
			block:       `"storage_quota": {"enforcement": "warn"}`,
			environment: "KAFKASTORAGE_CAPACITY_BYTES=1",
			want: func(s *Settings) {
				s.Quota.CapacityBytes, s.Quota.DiskLimitPercent, s.Quota.Enforcement = 1, 95, storagelimit.Warn
				s.configured, s.EnforcementSource = storagelimit.Warn, FromConfiguration
			},
		},
		{
			environment: "KAFKASTORAGE_DISK_LIMIT_PERCENT=70",
			want:        func(s *Settings) { s.Quota.DiskLimitPercent, s.Quota.Accounting = 70, storagelimit.Measured },
		},

		{
			block: `"tls": {"ca_pem": "ca", "certificate_pem": "c", "server_name": "", "insecure_skip_verify": false}`,
			environment: "KAFKA_CA_CERT=x KAFKA_CLIENT_KEY=k KAFKA_CLIENT_KEY_PASSPHRASE=p " +
				"KAFKASTORAGE_TLS_SERVER_NAME=n KAFKA_SKIP_VERIFY=true",
			want: tls(&conn.TLS{
				CA: "ca", Certificate: "c", Key: secret("k"), Passphrase: secret("p"), ServerName: "n",
			}),
		},
		{block: `"tls": {"enabled": false}`, environment: "KAFKA_CA_CERT=x", want: tls(nil)},

		{
			block:       `"sasl": {"mechanism": "SCRAM-SHA-512", "username": "u", "password": " p "}`,
			environment: "KAFKA_SASL_PASSWORD=x",
			want:        auth(conn.SASL{Mechanism: conn.ScramSHA512, Username: "u", Password: secret(" p ")}),
		},
		{
			environment: "KAFKA_SASL_USERNAME=u KAFKA_SASL_PASSWORD=p",
			want:        auth(conn.SASL{Mechanism: conn.Plain, Username: "u", Password: secret("p")}),
		},
		{environment: "KAFKA_SASL_MECHANISM=plain"}, // pipelines also set it for clusters without SASL

		{
			block:       `"sasl": {"mechanism": "oauthbearer", "oauth": {"token": "t", "extensions": {"a": "1,2"}}}`,
			environment: "KAFKA_SASL_TOKEN_URL=https://x",
			want:        oauth(conn.OAuth{Token: secret("t"), Extensions: map[string]string{"a": "1,2"}}),
		},
		{
			block:       `"sasl": {"mechanism": "oauthbearer", "oauth": {"token_environment": "HOLDER"}}`,
			environment: "HOLDER=t",
			want:        oauth(conn.OAuth{Token: secret("t")}),
		},
		{
			block:       `"sasl": {"mechanism": "oauthbearer"}`,
			environment: "KAFKASTORAGE_SASL_OAUTH_TOKEN_FILE=f KAFKASTORAGE_SASL_OAUTH_EXTENSIONS=a=1,b=2",
			want:        oauth(conn.OAuth{TokenFile: "f", Extensions: map[string]string{"a": "1", "b": "2"}}),
		},
		{
			environment: "KAFKA_SASL_MECHANISM=oauthbearer KAFKA_SASL_TOKEN_URL=https://x KAFKA_SASL_USERNAME=c " +
				"KAFKA_SASL_PASSWORD=s KAFKA_SASL_OAUTH_SCOPES=a,b",
			want: oauth(conn.OAuth{
				TokenURL: "https://x", ClientID: "c", ClientSecret: secret("s"), Scopes: []string{"a", "b"},
			}),
		},

		{
			block: `"sasl": {"mechanism": "aws-iam",
				"aws": {"access_key": "a", "secret_key": "s", "token": "t", "external_id": "e"}}`,
			environment: "KAFKA_SASL_IAM_AWS_REGION=r AWS_ROLE_ARN=arn AWS_ROLE_SESSION_NAME=n",
			want: aws(conn.AWS{
				Region: "r", AccessKey: "a", SecretKey: secret("s"), SessionToken: secret("t"),
				RoleARN: "arn", RoleVariable: "AWS_ROLE_ARN", RoleSessionName: "n", ExternalID: "e",
			}),
		},
		{
			block: `"sasl": {"mechanism": "aws-iam", "aws": {"shared_config_files": ["a", "b"]}}`,
			want:  aws(conn.AWS{SharedConfigFiles: []string{"a", "b"}}),
		},
		{
			environment: "KAFKA_SASL_MECHANISM=aws-iam AWS_ROLE_ARN=arn AWS_WEB_IDENTITY_TOKEN_FILE=f",
			want:        aws(conn.AWS{}), // the SDK reads both
		},
		{
			block: `"sasl": {"mechanism": "aws-iam",
				"aws": {"profile": "p", "role_arn": "arn", "web_identity_token_file": "f"}}`,
			want: aws(conn.AWS{Profile: "p", RoleARN: "arn", WebIdentityTokenFile: "f"}),
		},
	} {
		want := Settings{
			Kafka: conn.Config{
				ClientID:       "terraform-provider-kafkastorage",
				RequestTimeout: conn.DefaultRequestTimeout,
				TLS:            &conn.TLS{},
			},
			Platform: platform.Kafka,
			Quota: storagelimit.Settings{
				LimitPercent: 85, DiskLimitPercent: 85,
				Enforcement: storagelimit.Error,
			},
			configured:        storagelimit.Error,
			EnforcementSource: FromDefault,
			Advice:            true,
			PlanValidation:    ValidateAtBroker,
		}

		if test.want != nil {
			test.want(&want)
		}

		got, err := readSettings(t, test.block, test.environment)
		diff := cmp.Diff(want, got, cmp.AllowUnexported(Settings{}),
			cmp.Transformer("reveal", conn.Secret.Reveal), cmpopts.EquateEmpty())
		if err != "" || diff != "" {
			t.Errorf("{%s} %s: %s\n%s", test.block, test.environment, err, diff)
		}
	}
}

// An error names the argument or variable to change, and never repeats a secret.
func TestConnectionSettings_Errors(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ block, environment, want string }{
		{`"bootstrap_servers": ["SSL://b1:9092"]`, "", `without a scheme or parameters. Change it to "b1:9092".`},
		{"", "KAFKA_BOOTSTRAP_SERVERS=u:hunter2@b1:9092", "KAFKA_BOOTSTRAP_SERVERS must be host:port"},
		{`"bootstrap_servers": ["b1", "b2:99999"]`, "", "Entry 2 of bootstrap_servers must be host:port"},
		{`"bootstrap_servers": ["SSL://b1:90922"]`, "", "The port is at most 65535"},
		{`"request_timeout": "30"`, "", `request_timeout = "30" must be a duration from 100ms to 30m`},
		{"", "KAFKASTORAGE_PLATFORM=x", `KAFKASTORAGE_PLATFORM = "x" must be one of kafka, event_streams`},
		{"", "KAFKASTORAGE_ADVICE=no", `KAFKASTORAGE_ADVICE = "no" must be true or false`},

		{`"platform": "event_streams", "storage_quota": {}`, "", "Set storage_quota.capacity_bytes (or " +
			"KAFKASTORAGE_CAPACITY_BYTES in the environment): a storage limit on IBM Event Streams needs it."},
		{"", "KAFKASTORAGE_LIMIT_PERCENT=101", "a whole number from 1 to 100"},
		{"", "KAFKASTORAGE_ENFORCEMENT=none", "one of strict, error, warn, off"},

		{`"tls": {"ca_pem": "ca"}`, "KAFKA_ENABLE_TLS=false", `KAFKA_ENABLE_TLS = "false" must be true if the ` +
			"tls block has certificates"},
		{`"tls": {"certificate_pem": "c"}`, "", "Set tls.private_key_pem (or KAFKASTORAGE_TLS_PRIVATE_KEY_PEM or " +
			"KAFKA_CLIENT_KEY in the environment): tls.certificate_pem needs it."},
		{`"tls": {"private_key_pem": "hunter2"}`, "", "Set tls.certificate_pem"},

		{"", "KAFKASTORAGE_PROXY_URL=http://u:hunter2@p", "KAFKASTORAGE_PROXY_URL: the scheme must be socks5"},
		{`"proxy_url": "localhost:1080"`, "", "proxy_url: the scheme must be socks5"},
		{`"proxy_url": "socks5://u:hunter2%@p"`, "", "malformed"},
		{`"proxy_url": "socks5://u:hunter2"`, "", "malformed"},
		{`"proxy_url": "socks5://u:12/hunter2@p"`, "", "malformed"},
		{`"proxy_url": "socks5://u:12#hunter2@p"`, "", "malformed"},
		{`"proxy_url": "socks5://u:hunter2@:1080"`, "", "the host is missing"},
		{`"proxy_url": "socks5://p:65536"`, "", "the port must be"},
		{`"proxy_url": "socks5://:hunter2@p"`, "", "requires a username"},
		{`"proxy_url": "socks5://u:` + strings.Repeat("hunter2", 37) + `@p"`, "", "255 bytes"},

		{`"sasl": {}`, "", "Set sasl.mechanism"},
		{`"sasl": {"mechanism": "plain", "password": "hunter2"}`, "", "Set sasl.username (or " +
			"KAFKASTORAGE_SASL_USERNAME or KAFKA_SASL_USERNAME in the environment): sasl.mechanism needs it."},
		{`"sasl": {"mechanism": "plain", "username": "u"}`, "", "Set sasl.password"},
		{"", "KAFKA_SASL_MECHANISM=kerberos", "KAFKA_SASL_MECHANISM must be one of plain, scram-sha-256"},

		{`"sasl": {"mechanism": "oauthbearer"}`, "", "oauthbearer needs a token"},
		{
			`"sasl": {"mechanism": "oauthbearer", "oauth": {"token_environment": "HOLDER"}}`, "",
			"sasl.oauth.token_environment must be the name of an environment variable with a token",
		},
		{
			`"sasl": {"mechanism": "oauthbearer", "oauth": {"token_url": "https://x", "client_id": "c"}}`, "",
			"Set sasl.oauth.client_secret",
		},

		{`"sasl": {"mechanism": "aws-iam", "aws": {"secret_key": "hunter2"}}`, "", "Set sasl.aws.access_key"},
		{`"sasl": {"mechanism": "aws-iam", "aws": {"access_key": "a"}}`, "", "Set sasl.aws.secret_key"},
	} {
		_, got := readSettings(t, test.block, test.environment)
		if !strings.Contains(got, test.want) || strings.Contains(got, "hunter2") {
			t.Errorf("{%s} %s: error %q, want %q", test.block, test.environment, got, test.want)
		}
	}
}

// Without a capacity, the brokers' disks are the limit on platforms whose disks can fill up.
// A line break is missing between two lines of a file with environment variables.
func TestConnectionSettings_RepeatNoJoinedVariable(t *testing.T) {
	t.Parallel()
	const secret = "m4deup7x"
	const others = "KAFKASTORAGE_BOOTSTRAP_SERVERS=b:9092 KAFKASTORAGE_CAPACITY_BYTES=1000 "

	for _, argument := range providerArguments {
		for _, variable := range variablesOf(argument.name) {
			settings, messages := readSettings(t, "", others+variable+"=trueKAFKASTORAGE_SASL_PASSWORD="+secret)
			if strings.Contains(messages+settings.TopicPrefix, secret) {
				t.Errorf("a message about %s has the secret", variable)
			}
		}
	}
}

func TestConnectionSettings_Accounting(t *testing.T) {
	t.Parallel()
	const capacity = "KAFKASTORAGE_CAPACITY_BYTES=1000"
	for _, tt := range []struct {
		platform, quota, environment string
		want                         storagelimit.Accounting
		enforced                     bool
		err                          string
	}{
		{platform: "kafka", quota: "null"},
		{platform: "kafka", quota: "{}", want: storagelimit.Measured, enforced: true},
		{platform: "msk", quota: "{}", want: storagelimit.Measured, enforced: true},
		{platform: "kafka", quota: "{}", environment: capacity, enforced: true},
		{
			platform: "kafka", quota: `{"accounting": "measured"}`, environment: capacity,
			want: storagelimit.Measured, enforced: true,
		},
		{
			platform: "kafka", quota: "null", environment: "KAFKASTORAGE_ACCOUNTING=measured",
			want: storagelimit.Measured, enforced: true,
		},
		{platform: "kafka", quota: `{"accounting": "reserved"}`, err: `accounting = "reserved" needs it`},
		{platform: "kafka", quota: `{"topic_prefix": "a."}`, err: "topic_prefix needs it"},
		{platform: "kafka", quota: "{}", environment: "KAFKASTORAGE_DISK_LIMIT_PERCENT=0.85", err: "write 85"},
		{platform: "kafka", quota: `{"topic_prefix": "a.", "accounting": "measured"}`, err: "topic_prefix needs it"},
		{platform: "event_streams", quota: "{}", err: "a storage limit on IBM Event Streams needs it"},
		{platform: "event_streams", quota: `{"accounting": "measured"}`, err: "IBM Event Streams has no disks"},
		{platform: "msk_express", quota: "{}", environment: capacity, enforced: true},
		{platform: "msk_express", quota: `{"accounting": "measured"}`, err: "Express brokers has no disks"},
		{platform: "msk_express", quota: `{"accounting": "measured"}`, environment: capacity, err: "a size limit."},
		{platform: "apsaramq", quota: "null"},
		{platform: "apsaramq", quota: "{}", environment: capacity, want: storagelimit.Measured, enforced: true},
		{platform: "apsaramq", quota: `{"accounting": "reserved"}`, err: "reserve no storage"},
	} {
		block := fmt.Sprintf(`"platform": %q, "storage_quota": %s`, tt.platform, tt.quota)
		got, err := readSettings(t, block, tt.environment)
		if tt.err != "" || err != "" {
			if tt.err == "" || !strings.Contains(err, tt.err) {
				t.Errorf("%s %s: error %q, want %q", block, tt.environment, err, tt.err)
			}
		} else if got.Quota.Accounting != tt.want || got.Quota.Enforced() != tt.enforced {
			t.Errorf("%s %s: %+v", block, tt.environment, got.Quota)
		}
	}
}

// Terraform redacts only the attributes that the schema marks as sensitive.
func TestConnectionSettings_SecretsAreSensitive(t *testing.T) {
	t.Parallel()
	var sensitive []string
	for _, block := range []string{"", "tls.", "sasl.", "sasl.oauth.", "sasl.aws."} {
		for name, attribute := range argumentsIn(block) {
			if attribute.IsSensitive() {
				sensitive = append(sensitive, block+name)
			}
		}
	}

	slices.Sort(sensitive)
	want := []string{
		"proxy_url", "sasl.aws.secret_key", "sasl.aws.token", "sasl.oauth.client_secret", "sasl.oauth.token",
		"sasl.password", "tls.private_key_passphrase", "tls.private_key_pem",
	}

	if diff := cmp.Diff(want, sensitive); diff != "" {
		t.Error(diff)
	}
}
