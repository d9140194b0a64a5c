// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/attr"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// The data source and the function share this parser. Results must not depend on the current time, so the default start
// is the Unix epoch.

const apsaraMQ = string(reservation.ApsaraMQ)

var timelinePlatforms = tfvalue.Names(reservation.Platforms())

// TimelineInputs are the inputs that the data source and the function share.
var TimelineInputs = []string{
	"config", "disk_used_percent", "partitions", "platform", "start", "stop", "throughput_bytes_per_second",
	"tiered_from", "version",
}

// TimelineError reports an invalid input.
type TimelineError struct {
	Input  string
	reason error
}

func (e *TimelineError) Error() string { return fmt.Sprintf("%s: %v", e.Input, e.reason) }

func (e *TimelineError) Unwrap() error { return e.reason }

// TimelineDefaults supplies the values of omitted inputs.
type TimelineDefaults struct {
	Platform        string
	Settings        topicconfig.Settings // the effective configuration, or nil for the platform's defaults
	Partitions      int64
	BytesPerSecond  *int64 // the measured rate, or nil if unknown
	Version         topicconfig.Version
	CheckMs, TaskMs int64
}

// Timeline is a parsed scenario. Its results use the time zone of the start input.
type Timeline struct {
	scenario retention.Scenario
	zone     *time.Location
}

// timelineReader parses inputs and keeps the first error.
type timelineReader struct {
	attributes map[string]attr.Value
	err        error
}

func (r *timelineReader) fail(input string, err error) {
	if r.err == nil && err != nil {
		r.err = &TimelineError{input, err}
	}
}

// ReadTimeline parses the inputs. The error is a [*TimelineError].
func ReadTimeline(attributes map[string]attr.Value, defaults TimelineDefaults) (Timeline, error) {
	r := &timelineReader{attributes: attributes}
	for _, name := range slices.Sorted(maps.Keys(attributes)) {
		if !slices.Contains(TimelineInputs, name) {
			r.fail(name, fmt.Errorf("unknown argument: use one of %s", strings.Join(TimelineInputs, ", ")))
		}
	}

	platform := r.text("platform", defaults.Platform)
	if !slices.Contains(timelinePlatforms, platform) {
		r.fail("platform", fmt.Errorf("use one of %s, not %q", strings.Join(timelinePlatforms, ", "), platform))
	}
	if defaults.Settings == nil {
		defaults.Settings = reservation.Platform(platform).Defaults()
	}

	start, stop := r.timestamp("start", time.Unix(0, 0).UTC()), r.timestamp("stop", time.Time{})
	partitions := r.integer("partitions", max(1, defaults.Partitions), 1)
	s := retention.Scenario{
		Rules: r.rules(defaults.Settings), Version: defaults.Version,
		Start: start.UnixMilli(), TieredFrom: r.timestamp("tiered_from", start).UnixMilli(),
		CheckMs: defaults.CheckMs, TaskMs: defaults.TaskMs,
	}
	if r.isSet("throughput_bytes_per_second") {
		s.BytesPerSecond = max(1, r.integer("throughput_bytes_per_second", 0, 1)/partitions)
	} else if defaults.BytesPerSecond != nil && *defaults.BytesPerSecond > 0 { // an idle topic's future rate is unknown
		s.BytesPerSecond = max(1, *defaults.BytesPerSecond/partitions)
	}

	if r.isSet("stop") {
		s.Stop = stop.UnixMilli()
		if s.Stop <= s.Start {
			r.fail("stop", errors.New("must be after start"))
		}
	}
	if text := r.text("version", ""); text != "" {
		version, err := topicconfig.ParseVersion(text)
		r.fail("version", err)
		s.Version = version
	}

	if r.isSet("tiered_from") && (platform == apsaraMQ || !s.Rules.Tiered) {
		r.fail("tiered_from", errors.New(`requires "remote.storage.enable" = true, in config or on the topic`))
	}

	_, offset := start.Zone()
	if platform == apsaraMQ {
		used := r.integer("disk_used_percent", 0, 0)
		s.ApsaraMQ = &retention.ApsaraMQ{DiskUsedPercent: used, UTCOffsetMs: int64(offset) * 1000}
		if used >= 90 {
			r.fail("disk_used_percent", errors.New("must be below 90, because ApsaraMQ rejects writes at that level"))
		}
	} else if r.isSet("disk_used_percent") {
		r.fail("disk_used_percent", fmt.Errorf("requires platform = %q", apsaraMQ))
	}

	return Timeline{s, time.FixedZone("", offset)}, r.err
}

// rules applies the config input to the given settings.
func (r *timelineReader) rules(settings topicconfig.Settings) retention.Rules {
	config, err := settingsArgument("config", r.attributes["config"])
	r.fail("config", err)
	if invalid := config.Validate(); len(invalid) > 0 {
		r.fail("config", invalid[0])
	}
	rules, err := retention.ReadRules(config.Over(settings))
	r.fail("config", err)
	return rules
}

func (r *timelineReader) isSet(name string) bool { return !tfvalue.IsNull(r.attributes[name]) }

func (r *timelineReader) text(name, fallback string) string {
	text, given, err := stringOf(name, r.attributes[name])
	r.fail(name, err)
	if !given {
		return fallback
	}
	return text
}

func (r *timelineReader) integer(name string, fallback, minimum int64) int64 {
	n, err := strconv.ParseInt(r.text(name, fmt.Sprint(fallback)), 10, 64)
	if err != nil || n < minimum {
		r.fail(name, fmt.Errorf("must be a whole number of at least %d", minimum))
		return max(1, minimum)
	}
	return n
}

func (r *timelineReader) timestamp(name string, fallback time.Time) time.Time {
	text := r.text(name, "")
	if text == "" {
		return fallback
	}

	parsed, err := time.Parse(time.RFC3339, text)
	if err != nil {
		r.fail(name, fmt.Errorf("%q is not an RFC 3339 timestamp, such as 2026-01-31T06:00:00Z", text))
	}
	return parsed
}
