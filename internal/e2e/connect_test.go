// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// ignore discards a client's requests and never responds.
func ignore(conn net.Conn) { _, _ = io.Copy(io.Discard, conn) }

// advertisesElsewhere starts a bootstrap server whose broker advertises an unresolvable host name.
func advertisesElsewhere(t *testing.T, broker string) string {
	t.Helper()
	return kafkatest.Serve(t, func(client net.Conn) {
		server, err := net.Dial("tcp", broker)
		if err != nil {
			return
		}
		defer func() { _ = server.Close() }()

		go func() { _, _ = io.Copy(server, client) }()
		response := make([]byte, 1<<16)
		for {
			n, err := server.Read(response)
			if err != nil {
				return
			}
			// Both names have nine characters, so the length fields in the response stay valid.
			_, _ = client.Write(bytes.ReplaceAll(response[:n], []byte("127.0.0.1"), []byte("b.invalid")))
		}
	})
}

// An unreachable cluster yields one error that names the argument, regardless of the number of topics. It costs one
// request_timeout and leaves the state unchanged.
func TestConnection_OneErrorNamesTheCause(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Brokers: 1})
	topics := ""
	for i := range 5 {
		topics += topic(fmt.Sprintf("t%d", i), 1, "")
	}

	w := tftest.NewWorkspace(t, plainKafka(fake)+topics)
	w.Apply(tftest.Success)
	const setting = "Provider argument: bootstrap_servers"
	for _, test := range []struct{ server, title, fix string }{
		{"b.invalid:9092", "Kafka host name cannot be resolved", setting},
		{closedPort(t), "Connection to Kafka was refused", setting},
		{kafkatest.Serve(t, ignore), "Connection to Kafka timed out", setting},
		{advertisesElsewhere(t, fake.Bootstrap()), "Kafka host name cannot be resolved", "advertised.listeners"},
	} {
		w.ExpectError(providerBlock(test.server, `request_timeout = "3s"`)+topics, test.title, test.fix)
	}

	w.Destroy(tftest.Failure)
	w.Write(plainKafka(fake) + topics)
	w.Plan(tftest.NoChanges)
}

// Ctrl-C stops a plan that is waiting for a server.
func TestConnection_InterruptEndsTheWait(t *testing.T) {
	t.Parallel()
	met := make(chan struct{}, 100)
	server := kafkatest.Serve(t, func(conn net.Conn) {
		met <- struct{}{}
		ignore(conn)
	})

	plan := tftest.NewWorkspace(t, providerBlock(server, `request_timeout = "30m"`)+topic("t", 1, "")).
		Start("plan", "-no-color", "-input=false")
	select {
	case <-met:
	case <-plan.Done:
		t.Fatal(plan.Wait().Text)
	}

	if err := plan.Command.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}

	got := plan.Wait()
	if got.Code != tftest.Failure {
		t.Errorf("exit %d:\n%s", got.Code, got.Text)
	}
	got.Omits(t, "cannot be reached", "may have executed")
}

// The same apply may create the cluster and its password. Invalid settings are then reported before any write.
func TestConnection_SettingsUnknownUntilApply(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Users: map[string]string{"late": "a-password"}})
	configuration := func(password string) string {
		return unknownUntilApply("kafka", fmt.Sprintf(`{
    servers = split(",", %q), tls = false, timeout = "10s", mechanism = "scram-sha-512", user = "late", password = %q
  }`, fake.Bootstrap(), password)) + `
provider "kafkastorage" {
  bootstrap_servers = terraform_data.kafka.output.servers
  request_timeout   = terraform_data.kafka.output.timeout
  tls { enabled = terraform_data.kafka.output.tls }
  sasl {
    mechanism = terraform_data.kafka.output.mechanism
    username  = terraform_data.kafka.output.user
    password  = terraform_data.kafka.output.password
  }
}
` + topic("t", 1, "")
	}
	w := tftest.NewWorkspace(t, configuration(""))
	w.Apply(tftest.Failure).Contains(t, "Error: Provider setting is missing", "Set sasl.password")
	if fake.Has("t") {
		t.Error("the topic was created without authentication")
	}
	w = tftest.NewWorkspace(t, configuration("a-password"))
	w.Plan(tftest.Changes).Omits(t, "Error", "Warning")
	w.Apply(tftest.Success).Omits(t, "Warning")
	w.Plan(tftest.NoChanges).Omits(t, "Warning")
	w.Destroy(tftest.Success)
}

// runAuthenticationExample plans an authentication example with the files and secrets that its comment mentions. No
// broker responds, so it only shows that the settings are accepted; other tests authenticate against real clusters.
func runAuthenticationExample(t *testing.T, text string) {
	t.Helper()
	authority, err := kafkatest.NewAuthority("example")
	if err != nil {
		t.Fatal(err)
	}

	certificate, err := authority.Issue(kafkatest.CertificateOptions{Name: "topics"})
	if err != nil {
		t.Fatal(err)
	}

	title := "Connection to Kafka was refused"
	if strings.Contains(text, "proxy_url") {
		text = strings.ReplaceAll(text, "localhost:1080", kafkatest.StartProxy(t, kafkatest.ProxyOptions{}))
		title = "SOCKS5 proxy did not connect to the broker"
	}

	w := tftest.NewWorkspace(t, text+topic("example", 1, ""))
	w.WriteFiles(map[string]string{
		"ca.pem": authority.PEM, "topics.pem": certificate.PEM, "topics.key": certificate.Key,
	})

	w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"] = closedPort(t)
	w.Env["KAFKASTORAGE_REQUEST_TIMEOUT"] = "1s"
	for _, name := range []string{
		"KAFKASTORAGE_SASL_PASSWORD", "KAFKASTORAGE_SASL_OAUTH_CLIENT_SECRET", "TFC_WORKLOAD_IDENTITY_TOKEN",
		"TF_VAR_kafka_password",
	} {
		if strings.Contains(text, name) {
			w.Env[name] = "a-secret"
		}
	}

	w.Plan(tftest.Failure).Contains(t, "Error: "+title, w.Env["KAFKASTORAGE_BOOTSTRAP_SERVERS"])
}

// A run whose refresh has failed cannot be applied, so it needs one error. Without a refresh, the provider cannot tell
// a plan from an apply, which must stop every resource.
func TestConnection_OneCauseGetsOneReadableError(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Users: map[string]string{"admin": "right"}})
	login := func(password string) string {
		return providerBlock(fake.Bootstrap(),
			fmt.Sprintf("sasl {\nmechanism = \"plain\"\nusername = \"admin\"\npassword = %q\n}", password))
	}
	resources := func(count int) string {
		return topicAt("t", "t${count.index}", 1, fmt.Sprint("count = ", count)) +
			tftest.ScramUser("u", "u${count.index}", "512", "count = 2\npassword = \"a-secret\"") +
			tftest.UserQuota("q", "u${count.index}", 1, "count = 2") +
			tftest.Access("a", "User:u${count.index}", "count = 2\n"+tftest.ReadTopics("t"))
	}
	const title = "Error: Kafka closed the connection" // as the fake does for a wrong password
	w := tftest.WithProvider(t, login("right"))
	w.ApplyConfig(resources(45))

	w.Header = login("wrong")
	w.Write(resources(45))
	if got := w.Plan(tftest.Failure); got.Count("Error:") != 1 || got.Count(title) != 1 || got.Count("will be") > 0 {
		t.Errorf("want one error and no change:\n%s", got.Text)
	}

	// Each resource has its own block, because Terraform 1.15 shows equal errors of a block only once.
	var blocks string
	for _, name := range []string{"a", "b"} {
		blocks += topic(name+"1", 1, "") + topic(name+"2", 1, "") +
			tftest.ScramUser(name, name, "512", `password = "a-secret"`) +
			tftest.UserQuota(name, name, 1, "") +
			tftest.Access(name, "User:"+name, tftest.ReadTopics("t"))
	}

	fresh := tftest.WithProvider(t, login("wrong"))
	fresh.Write(blocks)
	got := fresh.Plan(tftest.Failure)
	short := got.Count(problem.SeeOtherError)
	if got.Count(title) != 10 || got.Count(`with SASL PLAIN as "admin"`) != 10 || short != 9 {
		t.Errorf("want the cause in ten errors, one of them in full:\n%s", got.Text)
	}
}
