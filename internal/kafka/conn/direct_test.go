// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// Warnings about disks and offsets quote these errors.
func TestReadDirect_RedactsARejectedLogin(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{Brokers: 1})
	fake.EchoLogins(func() {})
	c := must[*Connection](t)(New(Config{
		Servers: []string{fake.Bootstrap()},
		SASL:    &SASL{Mechanism: OAuthBearer, OAuth: OAuth{Token: NewSecret("a.b.c")}},
	}))
	defer c.Close()

	_, _, err := c.Broker(0).Send(t.Context(), OnlyBrokers())
	if !errors.Is(err, kerr.SaslAuthenticationFailed) || !strings.Contains(fmt.Sprint(err), "Bearer "+hidden) {
		t.Errorf("got %q", err)
	}
}
