// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"encoding/json"
	"fmt"
	"html"
	"io"
	"log"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// madeUp is part of each misplaced secret. By itself, it cannot be told from a name.
const madeUp = "m4deup7x"

// shownOnPurpose are the arguments whose value may be repeated if it has the form of a host or an ordinary name.
var shownOnPurpose = []string{
	"bootstrap_servers", "tls.server_name", "sasl.username", "sasl.oauth.client_id", "sasl.oauth.scopes",
	"sasl.aws.region", "sasl.aws.profile", "sasl.aws.role_session_name", "sasl.aws.external_id",
}

// connectionMistake is a provider configuration with which a plan fails.
type connectionMistake struct {
	// block is the body of the provider block, and variables are NAME=VALUE pairs, separated by spaces. A name without
	// AWS_ gets the provider's prefix.
	block, variables string
	awsConfig        string
	// reaches is a part of the mistake's own error.
	reaches string
}

// These variables complete a configuration. The provider block overrides them.
const (
	withPassword = "SASL_MECHANISM=plain SASL_USERNAME=u SASL_PASSWORD=of-a-test "
	withToken    = "SASL_MECHANISM=oauthbearer "
	withClient   = withToken + "SASL_OAUTH_CLIENT_ID=c SASL_OAUTH_CLIENT_SECRET=of-a-test "
	withIAM      = "SASL_MECHANISM=aws-iam "
	testRole     = "arn:aws:iam::123456789012:role/topics"
	withRole     = withIAM + "SASL_AWS_ACCESS_KEY=AK SASL_AWS_SECRET_KEY=of-a-test SASL_AWS_ROLE_ARN=" + testRole + " "
	withKeyPair  = "TLS_ENABLED=true TLS_CERTIFICATE_PEM=own.pem TLS_PRIVATE_KEY_PEM=own.key "
)

// startEcho returns the URL of STS and a token endpoint. Both reject each request, and repeat what it has.
func startEcho(t *testing.T) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_ = r.ParseForm()
		echo := fmt.Sprint("echo of ", r.PostForm, r.Header["Authorization"], r.Header["X-Amz-Security-Token"])

		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusForbidden)
		if r.URL.Path == "/token" {
			_ = json.NewEncoder(w).Encode(map[string]string{"error": "invalid_client", "error_description": echo})
			return
		}
		_, _ = fmt.Fprintf(w, "<ErrorResponse><Error><Code>AccessDenied</Code><Message>%s</Message></Error>"+
			"</ErrorResponse>", html.EscapeString(echo))
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// plan returns the message, the debug log and the report. The broker accepts every mechanism, and rejects every login.
func (m connectionMistake) plan(t *testing.T) map[string]tftest.Result {
	t.Helper()
	fake, echo := kafkatest.StartFake(t, kafkatest.FakeOptions{Brokers: 1}), startEcho(t)
	fake.RequireIAM(t, time.Hour)
	own := must(must(kafkatest.NewAuthority("root")).Issue(kafkatest.CertificateOptions{Name: "own"}))

	w := tftest.NewWorkspace(t, "provider \"kafkastorage\" {\n"+m.block+"\n}\n"+topic("t", 1, ""))
	w.WriteFiles(map[string]string{"own.pem": own.PEM, "own.key": own.Key, "aws": m.awsConfig})
	maps.Copy(w.Env, map[string]string{
		"KAFKASTORAGE_BOOTSTRAP_SERVERS": fake.Bootstrap(), "KAFKASTORAGE_TLS_ENABLED": "false",
		"KAFKASTORAGE_SASL_OAUTH_TOKEN_URL": echo + "/token",

		"AWS_ENDPOINT_URL": echo, "AWS_CONTAINER_CREDENTIALS_FULL_URI": echo, "AWS_REGION": "eu-west-1",
		"AWS_CONFIG_FILE": "aws", "TF_LOG": "DEBUG", "TF_LOG_PATH": filepath.Join(w.Dir, "log"),
	})
	for variable := range strings.FieldsSeq(m.variables) {
		name, value, _ := strings.Cut(variable, "=")
		if !strings.HasPrefix(name, "AWS_") {
			name = "KAFKASTORAGE_" + name
		}
		w.Env[name] = value
	}

	report := reportTo(w)
	message := w.Plan(tftest.Failure)
	return map[string]tftest.Result{
		"message": message, "report": report.take(), "log": {Text: readText(w.Env["TF_LOG_PATH"])},
	}
}

func (m connectionMistake) expectNoSecret(t *testing.T) {
	t.Helper()
	for place, got := range m.plan(t) {
		if got.Count(m.reaches) == 0 {
			t.Errorf("the %s does not say %q:\n%.2000s", place, m.reaches, got.Text)
		}
		if got.Count(madeUp) > 0 {
			t.Errorf("the %s has the secret", place)
		}
	}
}

// setting returns the blocks that give an argument of the schema one text.
func setting(schema contract, argument, text string) string {
	formats := map[string]string{"string": "%s = %q", "list[string]": "%s = [%q]", "map[string]": "%s = { a = %q }"}
	names := strings.Split(argument, ".")

	block := fmt.Sprintf(formats[schema["provider."+argument][0]], names[len(names)-1], text)
	for _, name := range slices.Backward(names[:len(names)-1]) {
		block = name + " {\n" + block + "\n}"
	}
	return block
}

// withoutLookups leaves the brokers' host names to a proxy that connects to none.
func withoutLookups(t *testing.T) string {
	t.Helper()
	return "REQUEST_TIMEOUT=1s PROXY_URL=socks5://" + closedPort(t)
}

func TestSecrets_NoConnectionArgumentRepeatsOne(t *testing.T) {
	t.Parallel()
	secured := httptest.NewUnstartedServer(nil)
	secured.Config.ErrorLog = log.New(io.Discard, "", 0)
	secured.StartTLS()
	t.Cleanup(secured.Close)
	withTLS := "TLS_ENABLED=true TLS_CA_PEM=own.pem BOOTSTRAP_SERVERS=" + secured.Listener.Addr().String()

	const denied, ofEndpoint, ofSTS = "Access denied", "invalid_client echo of", "AccessDenied: echo of"
	rows := map[string]struct{ variables, reaches string }{
		"bootstrap_servers": {withoutLookups(t), "bootstrap_servers must be host:port"},
		"proxy_url":         {"", "Use socks5://"},

		"tls.ca_pem":                 {withKeyPair, "ca_pem is neither"},
		"tls.certificate_pem":        {withKeyPair, "certificate_pem is neither"},
		"tls.private_key_pem":        {withKeyPair, "private_key_pem is neither"},
		"tls.private_key_passphrase": {withKeyPair, "private_key_passphrase is set"},
		"tls.server_name":            {withTLS, "does not match the host name"},

		"sasl.mechanism": {withPassword, "sasl.mechanism must be one of"},
		"sasl.username":  {withPassword, denied},
		"sasl.password":  {withPassword, denied},

		"sasl.oauth.token":             {withToken, denied},
		"sasl.oauth.token_file":        {withToken, "sasl.oauth.token_file: no such file"},
		"sasl.oauth.token_environment": {withToken, "sasl.oauth.token_environment must be the name"},
		"sasl.oauth.token_url":         {withClient, "Set sasl.oauth.token_url to"},
		"sasl.oauth.client_id":         {withClient, ofEndpoint},
		"sasl.oauth.client_secret":     {withClient, ofEndpoint},
		"sasl.oauth.scopes":            {withClient, ofEndpoint},
		"sasl.oauth.extensions":        {withToken + "SASL_OAUTH_TOKEN=of-a-test", denied},

		"sasl.aws.region":                  {withRole, "invalid input region"},
		"sasl.aws.profile":                 {withIAM, "Set sasl.aws.profile to"},
		"sasl.aws.shared_config_files":     {withIAM, "entry 1 of sasl.aws.shared_config_files: no such file"},
		"sasl.aws.access_key":              {withRole, ofSTS},
		"sasl.aws.secret_key":              {withRole, ofSTS},
		"sasl.aws.token":                   {withRole, ofSTS},
		"sasl.aws.role_arn":                {withRole, "Set sasl.aws.role_arn to the ARN"},
		"sasl.aws.role_session_name":       {withRole, ofSTS},
		"sasl.aws.external_id":             {withRole, ofSTS},
		"sasl.aws.web_identity_token_file": {withRole, "sasl.aws.web_identity_token_file: no such file"},
	}

	schema := currentContract(t)
	connection := regexp.MustCompile(`^provider\.(sasl\..+|tls\..+|proxy_url|bootstrap_servers)$`)
	for path, traits := range schema {
		if !connection.MatchString(path) || !strings.Contains(traits[0], "string") {
			continue
		}

		argument := strings.TrimPrefix(path, "provider.")
		row, hasRow := rows[argument]
		delete(rows, argument)

		t.Run(argument, func(t *testing.T) {
			t.Parallel()
			if !hasRow {
				t.Fatal("the table lacks this argument")
			}

			mistake := connectionMistake{variables: row.variables, reaches: row.reaches}
			mistake.block = setting(schema, argument, madeUp+`/+"`+madeUp+"=")
			mistake.expectNoSecret(t)

			mistake.block = setting(schema, argument, madeUp)
			if slices.Contains(shownOnPurpose, argument) {
				mistake.plan(t)["message"].Contains(t, madeUp)
			} else {
				mistake.expectNoSecret(t)
			}
		})
	}

	if len(rows) > 0 {
		t.Errorf("the schema lacks %v", slices.Sorted(maps.Keys(rows)))
	}
}

func TestSecrets_NoUsualMistakeRepeatsOne(t *testing.T) {
	t.Parallel()
	const (
		jaas     = `PlainLoginModule required username="u" password="` + madeUp + `";`
		process  = "[default]\ncredential_process = "
		keys     = `echo '{"Version":1,"AccessKeyId":"AK","SecretAccessKey":"` + madeUp + `"`
		identity = "role_arn = " + testRole + "\nweb_identity_token_file = " + madeUp
		chained  = "[default]\nrole_arn = " + testRole + "\nsource_profile = base\n[profile base]\n"

		invalidOutput, hiddenName = "credential_process is invalid", "sasl.username is not shown"
	)
	schema := currentContract(t)
	servers := func(text, reaches string) connectionMistake {
		return connectionMistake{setting(schema, "bootstrap_servers", text), withoutLookups(t), "", reaches}
	}
	tokenURL := func(text, reaches string) connectionMistake {
		return connectionMistake{setting(schema, "sasl.oauth.token_url", text), withClient, "", reaches}
	}

	for name, mistake := range map[string]connectionMistake{
		"a process prints a greeting": {"", withIAM, process + "echo hello && " + keys + "}'", invalidOutput},
		"a process has no expiration": {"", withIAM, process + keys + `,"Expiration":""}'`, invalidOutput},
		"a process precedes a role":   {"", withIAM + "AWS_ROLE_ARN=" + testRole, process + keys + "'", invalidOutput},
		"a process fails":             {"", withIAM, process + keys + "}' && exit 3", "exit status 3"},

		"a profile has a token":        {"", withIAM, "[default]\n" + identity, "file of the AWS profile"},
		"a source profile has a token": {"", withIAM, chained + identity, "file of the AWS profile"},
		"a pod's variable has a token": {
			variables: withIAM + "AWS_ROLE_ARN=" + testRole + " AWS_WEB_IDENTITY_TOKEN_FILE=" + madeUp,
			reaches:   "AWS_WEB_IDENTITY_TOKEN_FILE: no such file",
		},
		"a container's variable has a long token": {
			variables: withIAM + "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE=" + strings.Repeat(madeUp, 100),
			reaches:   "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: file name too long",
		},
		"an unused token file is not blamed": {"", withRole + "AWS_WEB_IDENTITY_TOKEN_FILE=echo", "", "AccessDenied"},

		"JAAS as the username":      {setting(schema, "sasl.username", jaas), withPassword, "", hiddenName},
		"the password as username":  {"", "SASL_USERNAME=" + madeUp + " SASL_PASSWORD=" + madeUp, "", hiddenName},
		"a block on one line":       {`sasl { password = "` + madeUp + `" }`, "", "", "Set sasl.mechanism"},
		"an invalid variable":       {`tls { private_key_pem = "` + madeUp + `" }`, "TLS_ENABLED=no", "", "or false"},
		"a token beside token_file": {oauth(`token = "t"`, `token_file = "`+madeUp+`"`), "", "", "Conflicting"},

		"IBM's username as password": {"", "SASL_USERNAME=" + madeUp + " SASL_PASSWORD=token", "", hiddenName},
		"a missing line break":       {"", "TLS_ENABLED=trueKAFKASTORAGE_SASL_PASSWORD=" + madeUp, "", "or false"},

		"a server with a query":   servers("kafka://127.0.0.1:9092?password="+madeUp, "Entry 1 of bootstrap_servers"),
		"a query with an at sign": servers("127.0.0.1:9092?password=a@"+madeUp, "without a user"),
		"a query without a port":  servers("127.0.0.1?password="+madeUp, "bootstrap_servers has no valid host"),
		"a connection string":     servers("Endpoint=sb://127.0.0.1/;SharedAccessKey="+madeUp+"/x=", "Entry 1 of"),
		"JAAS as the servers":     servers(jaas, "proxy is unreachable"),

		"a password with a slash": tokenURL("http://c:"+madeUp+"/x@127.0.0.1/token", "URL is malformed"),
		"a password like a port":  tokenURL("http://"+closedPort(t)+"/"+madeUp+"@127.0.0.1/token", "URL is malformed"),
		"a query without a mark":  tokenURL("http://"+closedPort(t)+"/token&key="+madeUp, "endpoint http://127.0.0.1:"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			mistake.expectNoSecret(t)
		})
	}
}

func TestSecrets_ReportFileRepeatsNoJoinedVariable(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	w := tftest.WithProvider(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{})))
	w.Env["KAFKASTORAGE_REPORT_FILE"] = "report.mdKAFKASTORAGE_SASL_PASSWORD=" + madeUp + "/" + madeUp

	w.ExpectPlan(topic("t", 1, ""), "Report cannot be written", `"report.mdKAFKASTORAGE_SASL_PASSWORD="`).
		Omits(t, madeUp)
}
