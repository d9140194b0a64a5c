// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// levelTrace is the level of the client library's log messages.
const levelTrace = slog.LevelDebug - 4

// eventLog logs connections and requests. It serves as both a hook and the logger of the client library.
type eventLog struct {
	to      *slog.Logger
	secrets func() []Secret // errors may echo credentials
}

// write logs a message with alternating keys and values. Use a background context for events outside a Terraform call.
func (l *eventLog) write(ctx context.Context, level slog.Level, message string, fields ...any) {
	if !l.to.Enabled(ctx, level) {
		return
	}

	secrets := l.secrets()
	for i, field := range fields {
		if took, ok := field.(time.Duration); ok {
			field = took.Round(time.Millisecond)
		}
		fields[i] = redact(fmt.Sprint(field), secrets)
	}

	l.to.Log(ctx, level, redact(message, secrets), fields...)
}

// event logs the result of a request or connection attempt, unless the client itself canceled or skipped it.
func (l *eventLog) event(done, failed string, err error, fields ...any) {
	switch {
	case err == nil:
		l.write(context.Background(), slog.LevelDebug, done, fields...)
	case !is(context.Canceled, net.ErrClosed, kgo.ErrClientClosed, errSilent)(err):
		l.write(context.Background(), slog.LevelWarn, failed, append(fields, "error", err)...)
	}
}

// OnBrokerE2E is called by the client library after each request to a broker.
func (l *eventLog) OnBrokerE2E(meta kgo.BrokerMetadata, key int16, e2e kgo.BrokerE2E) {
	if slices.Contains([]kmsg.Key{kmsg.ApiVersions, kmsg.SASLHandshake, kmsg.SASLAuthenticate}, kmsg.Key(key)) {
		return // logged as part of the connection
	}
	l.event("Kafka responded", "Kafka did not respond", e2e.Err(),
		"request", kmsg.NameForKey(key), "broker", BrokerName(meta), "took", e2e.DurationE2E(), "bytes", e2e.BytesRead)
}

// OnBrokerConnect is called by the client library after each connection attempt, including authentication.
func (l *eventLog) OnBrokerConnect(meta kgo.BrokerMetadata, took time.Duration, _ net.Conn, err error) {
	l.event("Connected to Kafka", "Could not connect to Kafka", err, "broker", BrokerName(meta), "took", took)
}

// OnBrokerThrottle is called by the client library after a throttled response.
func (l *eventLog) OnBrokerThrottle(meta kgo.BrokerMetadata, interval time.Duration, _ bool) {
	l.write(context.Background(), slog.LevelWarn, "Kafka is throttling this client",
		"broker", BrokerName(meta), "for", interval)
}

// Level implements [kgo.Logger].
func (l *eventLog) Level() kgo.LogLevel {
	if l.to.Enabled(context.Background(), levelTrace) {
		return kgo.LogLevelDebug
	}
	return kgo.LogLevelNone
}

// Log implements [kgo.Logger].
func (l *eventLog) Log(_ kgo.LogLevel, message string, fields ...any) {
	l.write(context.Background(), levelTrace, message, fields...)
}
