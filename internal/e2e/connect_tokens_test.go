// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"crypto/rand"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// The file and the endpoint have another token for each login, and the three brokers are asked at once.
func TestSecrets_NoRejectionRepeatsAToken(t *testing.T) {
	t.Parallel()
	endpoint := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"access_token":%q}`, madeUp+rand.Text())
	}))
	t.Cleanup(endpoint.Close)

	for name, sasl := range map[string]string{
		"token_file": oauth(`token_file = "token"`),
		"token_url":  oauth(`token_url = "`+endpoint.URL+`"`, `client_id = "c"`, `client_secret = "of-a-test"`),
		"AWS":        `sasl { mechanism = "aws-iam" }`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := tftest.NewWorkspace(t, "")
			fake := kafkatest.StartFake(t, kafkatest.FakeOptions{}) // it must stop before the folder is removed
			fake.EchoLogins(func() { rotateToken(t, filepath.Join(w.Dir, "token")) })

			w.Write(providerBlock(fake.Bootstrap(), sasl) + topic("t", 1, ""))
			maps.Copy(w.Env, map[string]string{
				"TF_LOG": "TRACE", "TF_LOG_PATH": filepath.Join(w.Dir, "log"),

				"AWS_ENDPOINT_URL": endpoint.URL, "AWS_REGION": "eu-west-1", "AWS_ACCESS_KEY_ID": "AK",
				"AWS_SECRET_ACCESS_KEY": "of-a-test", "AWS_SESSION_TOKEN": madeUp,
			})

			report := reportTo(w)
			message := w.Plan(tftest.Failure)
			for place, got := range map[string]tftest.Result{
				"message": message, "report": report.take(), "log": {Text: readText(w.Env["TF_LOG_PATH"])},
			} {
				if got.Count("echo of") == 0 || got.Count(madeUp) > 0 {
					t.Errorf("the %s has %d rejections and %d tokens", place, got.Count("echo of"), got.Count(madeUp))
				}
			}
		})
	}
}

// rotateToken replaces the file in one step, so that no login finds it empty.
func rotateToken(t *testing.T, file string) {
	t.Helper()
	if err := os.WriteFile(file+".new", []byte(madeUp+rand.Text()), 0o600); err != nil {
		t.Error(err)
	}
	if err := os.Rename(file+".new", file); err != nil {
		t.Error(err)
	}
}
