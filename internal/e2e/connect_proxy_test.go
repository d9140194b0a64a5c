// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The broker is directly reachable, so these plans would pass if the provider bypassed the proxy.
func TestConnection_ProxyFailureNeverFallsBackToDirect(t *testing.T) {
	t.Parallel()
	proxy := kafkatest.StartProxy(t, kafkatest.ProxyOptions{Username: "tunnel", Password: proxyPassword})
	webServer := kafkatest.Serve(t, func(conn net.Conn) { _, _ = io.WriteString(conn, "HTTP/1.1 400 Bad Request\r\n") })
	const credentials = "tunnel:" + proxyPassword

	for name, tt := range map[string]struct{ url, title string }{
		"wrong scheme":   {"http://" + credentials + "@" + proxy, titleEnvironment},
		"dead proxy":     {"socks5://" + credentials + "@" + closedPort(t), "SOCKS5 proxy is unreachable"},
		"wrong password": {"socks5://" + credentials + "x@" + proxy, "SOCKS5 proxy authentication failed"},
		"no credentials": {"socks5://" + proxy, "SOCKS5 proxy authentication failed"},
		"no route":       {"socks5://" + credentials + "@" + proxy, "SOCKS5 proxy did not connect to the broker"},
		"not SOCKS5":     {"socks5://" + webServer, "SOCKS5 proxy did not connect to the broker"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Brokers: 1})
			block := fmt.Sprintf("request_timeout = \"5s\"\nproxy_url = %q", tt.url)
			w := tftest.WithProvider(t, providerBlock(fake.Bootstrap(), block))
			w.Env["TF_LOG"], w.Env["TF_LOG_PATH"] = "TRACE", filepath.Join(w.Dir, "log")

			w.ExpectError(topic("t", 1, ""), tt.title, "proxy_url").Omits(t, proxyPassword)

			log, err := os.ReadFile(w.Env["TF_LOG_PATH"])
			if err != nil || bytes.Contains(log, []byte(proxyPassword)) {
				t.Errorf("the log is missing or contains the password: %v", err)
			}
			if requests := fake.Requests(); len(requests) > 0 {
				t.Errorf("the broker received %v", requests)
			}
		})
	}
}

func TestConnection_AllProxyIsOnlyMentioned(t *testing.T) {
	t.Parallel()
	w := tftest.NewWorkspace(t, plainKafka(kafkatest.StartFake(t, kafkatest.FakeOptions{}))+topic("t", 1, ""))
	w.Env["ALL_PROXY"] = "socks5://tunnel:" + proxyPassword + "@" + closedPort(t)
	w.Plan(tftest.Changes)

	w.Write(providerBlock(closedPort(t), `request_timeout = "2s"`) + topic("t", 1, ""))
	got := w.Plan(tftest.Failure)
	got.Contains(t, "ignores ALL_PROXY", "set proxy_url")
	got.Omits(t, proxyPassword)
}
