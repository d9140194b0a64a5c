// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

func TestIAM_DeniedRoleNamesItsSource(t *testing.T) {
	t.Parallel()
	const role, own = "arn:aws:iam::123456789012:role/topics", "KAFKASTORAGE_SASL_AWS_ROLE_ARN"
	sts := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w,
			"<ErrorResponse><Error><Code>AccessDenied</Code><Message>not authorized</Message></Error></ErrorResponse>")
	}))
	t.Cleanup(sts.Close)

	for _, test := range []struct{ name, configured, variable, tokenFile, want, omits string }{
		{"the variable of AWS", "", "AWS_ROLE_ARN", "", "unset AWS_ROLE_ARN", "remove"},
		{"the provider's variable", "", own, "", "unset " + own, "remove"},
		{"the argument", role, "AWS_ROLE_ARN", "", "comes from sasl.aws.role_arn", "unset"},
		{"a web identity needs its role", "", "AWS_ROLE_ARN", "token", "variable AWS_ROLE_ARN", "unset"},
	} {
		t.Run(test.name, func(t *testing.T) {
			fake := kafkatest.StartFake(t, tieredFake())
			w := iamWorkspace(t, fake, fake.RequireIAM(t, time.Hour), test.configured)
			w.WriteFiles(map[string]string{"token": "of-a-test"})
			w.Env["AWS_ENDPOINT_URL_STS"], w.Env[test.variable] = sts.URL, role
			w.Env["KAFKASTORAGE_SASL_AWS_WEB_IDENTITY_TOKEN_FILE"] = test.tokenFile

			w.ExpectError(topic("t", 1, ""), "Cannot obtain authentication credentials",
				"AccessDenied", role, test.want).Omits(t, test.omits)
		})
	}
}
