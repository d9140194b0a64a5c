// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"log/slog"
	"math"
	"os"
	"strconv"
	"strings"

	"github.com/hashicorp/terraform-plugin-log/tflog"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

// LogLevelVariable has the level of the provider's own lines (terraform-plugin-go derives it from [Address]).
const LogLevelVariable = "TF_LOG_PROVIDER_KAFKASTORAGE"

// kafkaLog is the subsystem of terraform-plugin-log that the Kafka client writes to.
const kafkaLog = "kafka"

// logHandler passes the Kafka client's log on to Terraform's.
type logHandler struct {
	level slog.Level
	// background is for lines that belong to no call of Terraform's.
	background context.Context
}

// newLogger makes a logger that outlives the call it is made in. The subsystem has none of that call's fields, else
// every line would claim to belong to it.
func newLogger(ctx context.Context) *slog.Logger {
	h := &logHandler{background: tflog.NewSubsystem(context.WithoutCancel(ctx), kafkaLog)}
	if level := os.Getenv(LogLevelVariable); strings.EqualFold(level, "OFF") {
		h.level = math.MaxInt
	} else if h.level.UnmarshalText([]byte(level)) != nil {
		h.level = math.MinInt // TRACE, and what Terraform takes for it
	}
	return slog.New(h)
}

// Enabled spares the client the making of lines that nobody reads.
func (h *logHandler) Enabled(_ context.Context, level slog.Level) bool { return level >= h.level }

// WithAttrs is not used by the client.
func (h *logHandler) WithAttrs([]slog.Attr) slog.Handler { return h }

// WithGroup is not used by the client.
func (h *logHandler) WithGroup(string) slog.Handler { return h }

// Handle writes one line, with the id and the resource type of the call that it belongs to.
func (h *logHandler) Handle(ctx context.Context, line slog.Record) error {
	if ctx == context.Background() {
		ctx = h.background
	} else {
		ctx = tflog.NewSubsystem(ctx, kafkaLog, tflog.WithRootFields())
	}
	fields := map[string]any{}
	line.Attrs(func(field slog.Attr) bool {
		fields[field.Key] = field.Value.String()
		return true
	})
	write := tflog.SubsystemTrace
	switch {
	case line.Level >= slog.LevelWarn:
		write = tflog.SubsystemWarn
	case line.Level >= slog.LevelInfo:
		write = tflog.SubsystemInfo
	case line.Level >= slog.LevelDebug:
		write = tflog.SubsystemDebug
	}
	write(ctx, kafkaLog, line.Message, fields)
	return nil
}

// logBooked logs how a planned change was counted. Numbers are strings, because Terraform prints large ones as 1.3e+10.
func logBooked(ctx context.Context, topic string, ledger *storagelimit.Ledger, rejected bool) {
	current, peak, limit := ledger.Totals()
	tflog.Debug(ctx, "Storage booked", map[string]any{
		"topic": topic, "growth_bytes": strconv.FormatInt(ledger.GrowthOf(topic).Bytes, 10),
		"live_bytes": current.String(), "peak_bytes": peak.String(),
		"limit_bytes": strconv.FormatInt(limit.Bytes, 10), "refused": rejected,
	})
}
