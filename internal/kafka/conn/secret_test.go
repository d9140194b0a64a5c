// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
)

func TestSecret_RejectionNamesAFinalLineBreak(t *testing.T) {
	const hint = "ends with a line break"
	for text, want := range map[string]bool{
		"a-secret\n": true, "a-secret\r": true, "a\nsecret": false, "a-secret ": false,
	} {
		d := &dialer{config: Config{Servers: []string{"b1:9092"}, SASL: &SASL{Password: NewSecret(text)}}}
		if fix := d.connectError("b1:9092", kerr.SaslAuthenticationFailed).Fix; strings.Contains(fix, hint) != want {
			t.Errorf("the password %q: %s", text, fix)
		}
		if fix := d.connectError("b1:9092", io.EOF).Fix; strings.Contains(fix, hint) {
			t.Errorf("the password %q was not rejected: %s", text, fix)
		}

		source, _ := endpoint(t, respondWith(http.StatusUnauthorized, "application/json", `{"error":"invalid_client"}`))
		source.settings.ClientSecret = NewSecret(text)
		_, err := source.token(t.Context())
		if token, ok := errors.AsType[*TokenError](err); !ok || strings.Contains(token.Fix, hint) != want {
			t.Errorf("the client secret %q: %#v", text, err)
		}
	}
}
