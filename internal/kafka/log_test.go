// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka_test

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// logged takes a snapshot with a client that logs at every level.
func logged(t *testing.T, config conn.Config) string {
	t.Helper()
	var text bytes.Buffer // the handler serializes writes, and Close stops the writers
	config.Logger = slog.New(slog.NewTextHandler(&text, &slog.HandlerOptions{Level: slog.LevelDebug - 4}))
	client, err := kafka.New(config, kafka.Options{})
	if err != nil {
		t.Fatal(err)
	}

	_, _ = client.Cluster.Snapshot(deadline(t, 10*time.Second))
	client.Close()
	return text.String()
}

// No secret is logged at any level, even if an error echoes it.
func TestLog_RedactsSecrets(t *testing.T) {
	const secret = "s3cret-of-the-login"
	hidden := conn.NewSecret(secret)
	for name, sasl := range map[string]conn.SASL{
		"plain":         {Mechanism: conn.Plain, Username: "u", Password: hidden},
		"scram-sha-256": {Mechanism: conn.ScramSHA256, Username: "u", Password: hidden},
		"scram-sha-512": {Mechanism: conn.ScramSHA512, Username: "u", Password: hidden},
		"oauth, token":  {Mechanism: conn.OAuthBearer, OAuth: conn.OAuth{Token: hidden}},
		"oauth, client credentials": {
			Mechanism: conn.OAuthBearer, OAuth: conn.OAuth{TokenURL: "http://x", ClientSecret: hidden},
		},
		"aws, key": {
			Mechanism: conn.AWSIAM, AWS: conn.AWS{Region: "r", AccessKey: "a", SecretKey: hidden},
		},
		"aws, session": {Mechanism: conn.AWSIAM, AWS: conn.AWS{
			Region: "r", AccessKey: "a", SecretKey: conn.NewSecret("other"), SessionToken: hidden,
		}},
	} {
		text := logged(t, conn.Config{
			Servers: []string{"broker:9092"}, RequestTimeout: 300 * time.Millisecond, SASL: &sasl,
			Dial: func(context.Context, string, string) (net.Conn, error) { return nil, errors.New("no to " + secret) },
		})
		if strings.Contains(text, secret) || !strings.Contains(text, "no to (secret)") {
			t.Errorf("%s:\n%s", name, text)
		}
	}
}

// The log has the broker, request and duration of each response, and the reason for each retry.
func TestLog_ExplainsASlowRun(t *testing.T) {
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.CreateTopic(t, "late", 1, nil)
	fake.Fail(t, kafkatest.Fault{
		Request: "DescribeConfigs", Topic: "late", Code: "UNKNOWN_TOPIC_OR_PARTITION", Times: 2,
	})

	text := logged(t, conn.Config{Servers: strings.Split(fake.Bootstrap(), ","), RequestTimeout: 5 * time.Second})
	for _, want := range []string{
		`level=DEBUG msg="Kafka responded" request=DescribeConfigs broker="broker `, " took=", " bytes=",
		`level=DEBUG msg=Retrying pause=`, `ms reason="topic \"late\": broker `,
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in\n%s", want, text)
		}
	}
}
