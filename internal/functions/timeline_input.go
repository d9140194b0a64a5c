// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package functions

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/terraform-plugin-framework/attr"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/platform"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/retention"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tfvalue"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// The data source and the function share this parser. Results must not depend on the current time, so the default start
// is the Unix epoch.

// TimelineInputs are the inputs that the data source and the function share.
var TimelineInputs = []string{
	"config", "disk_used_percent", "partitions", "platform", "start", "stop", "storage_type",
	"throughput_bytes_per_second",
	"tiered_from", "version",
}

// TimelineError reports an invalid input.
type TimelineError struct {
	Input  string
	reason error // its text begins with the input's name
}

func (e *TimelineError) Error() string { return e.reason.Error() }

func (e *TimelineError) Unwrap() error { return e.reason }

// TimelineDefaults supplies the values of omitted inputs.
type TimelineDefaults struct {
	Platform         platform.Platform
	Settings         topicconfig.Settings // the effective configuration, or nil for the platform's defaults
	Partitions       int64
	ExistingReplicas int64  // 0 unless the topic exists
	BytesPerSecond   *int64 // the measured rate, or nil if unknown
	Version          topicconfig.Version
	CheckMs, TaskMs  int64
	DiskUsedPercent  int64
}

// Timeline is a parsed scenario. Its results use the time zone of the start input.
type Timeline struct {
	scenario retention.Scenario
	zone     *time.Location
	// caveat ends the summary if the service does not allow the scenario.
	caveat string
}

// timelineReader parses inputs and keeps the first error.
type timelineReader struct {
	attributes map[string]attr.Value
	err        error
}

// fail records the first error, and puts the name of its input before it.
func (r *timelineReader) fail(input string, err error) {
	if err != nil {
		r.failNamed(input, fmt.Errorf("%s: %w", input, err))
	}
}

// failNamed is like fail for an error that already names its input.
func (r *timelineReader) failNamed(input string, err error) {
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

	// Without a topic, config stands for the retention of the instance too.
	isNewTopic := defaults.Settings != nil && defaults.ExistingReplicas == 0
	p := r.platform(defaults.Platform)
	if defaults.Settings == nil {
		defaults.Settings = p.Defaults
	}

	settings := r.settings(defaults.Settings, isNewTopic)
	storage := r.storage(p, p.StorageOf(settings, defaults.ExistingReplicas))
	rules, err := retention.ReadRules(settings)
	r.fail("config", err)

	start, stop := r.timestamp("start", time.Unix(0, 0).UTC()), r.timestamp("stop", time.Time{})
	partitions := r.positive("partitions", max(1, defaults.Partitions))
	s := retention.Scenario{
		Rules: rules, Version: defaults.Version,
		Start: start.UnixMilli(), TieredFrom: r.timestamp("tiered_from", start).UnixMilli(),
		CheckMs: defaults.CheckMs, TaskMs: defaults.TaskMs,
		Cleanup: storage.Cleanup, DiskUsedPercent: r.diskUsage(p, storage.Cleanup, defaults.DiskUsedPercent),
		FixedSegmentMs: !p.Allows(storage, topicconfig.SegmentMs),
	}
	if r.isSet("throughput_bytes_per_second") {
		s.BytesPerSecond = max(1, r.positive("throughput_bytes_per_second", 0)/partitions)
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

	if isTiered := s.Rules.Tiered && s.Cleanup.IsKafkas(); r.isSet("tiered_from") && !isTiered {
		r.fail("tiered_from", errors.New(`requires "remote.storage.enable" = true, in config or on the topic`))
	}

	_, offset := start.Zone()
	s.UTCOffsetMs = int64(offset) * 1000

	var caveat string
	if overruled := p.Overruled(storage, isNewTopic, settings, defaults.Settings); len(overruled) > 0 && r.err == nil {
		s, caveat = withOverruled(s, p, overruled, settings)
	}
	caveat += describeRetentionRange(p, storage, s.Rules.RetentionMs)
	return Timeline{s, time.FixedZone("", offset), caveat}, r.err
}

// withOverruled returns the scenario in which the service ignores some settings, and a sentence about that. If records
// are then never deleted, only the sentence says so, because configurations rely on ages that are not null.
func withOverruled(
	configured retention.Scenario, p platform.Platform, overruled, settings topicconfig.Settings,
) (retention.Scenario, string) {
	ignores := fmt.Sprintf("%s ignores %s", p.Title, strings.Join(overruled.Keys(), " and "))

	actual := configured
	actual.Rules, _ = retention.ReadRules(overruled.Over(settings)) // both have been parsed before
	if _, ends := retention.Forecast(actual).MaxAge.Bounded(); !ends {
		return configured, " Some records may never be deleted, because " + ignores + "."
	}
	return actual, " This assumes that " + ignores + "."
}

// describeRetentionRange is no error, because an existing topic can have such a retention.
func describeRetentionRange(p platform.Platform, storage platform.Storage, configured retention.Limit) string {
	limits, isLimited := p.RetentionRange(storage)
	ms, expires := configured.Bounded()
	if !isLimited || expires && ms >= limits.Min && ms <= limits.Max {
		return ""
	}
	return fmt.Sprintf(" With %s storage, %s only allows a retention of %d to %d hours.",
		storage.Name, p.Title, limits.Min/units.HourMs, limits.Max/units.HourMs)
}

func (r *timelineReader) platform(provider platform.Platform) platform.Platform {
	if !r.isSet("platform") {
		return provider
	}

	named, err := platform.Named(r.text("platform", ""))
	r.fail("platform", err)
	return named
}

// settings applies the config input to the given settings.
func (r *timelineReader) settings(base topicconfig.Settings, isNewTopic bool) topicconfig.Settings {
	config, err := settingsArgument("config", r.attributes["config"], retention.Keys())
	r.failNamed("config", err)
	if invalid := config.Validate(); len(invalid) > 0 {
		r.fail("config", invalid[0])
	}

	if isNewTopic {
		base = base.DefaultsFor(config)
	}
	return config.Over(base)
}

func (r *timelineReader) storage(p platform.Platform, inferred platform.Storage) platform.Storage {
	if !r.isSet("storage_type") {
		return inferred
	}

	storage, err := p.StorageNamed(r.text("storage_type", ""))
	r.fail("storage_type", err)
	return storage
}

func (r *timelineReader) diskUsage(p platform.Platform, cleanup retention.Cleanup, measured int64) int64 {
	const name = "disk_used_percent"
	if !r.isSet(name) {
		return measured
	}

	text := r.text(name, "")
	percent, err := strconv.ParseFloat(text, 64)
	isNumber := err == nil && percent >= 0
	used := int64(min(percent, 100)) // the services' thresholds are whole percentages

	// An almost empty disk is below 1% too, so a fraction is only rejected where its meaning changes the result.
	threshold := cmp.Or(cleanup.DailyBelowPercent, cleanup.PurgePercent, 100)
	switch fix := units.SuggestPercent(text); {
	case fix != "" && (!isNumber || percent*100 >= float64(threshold)):
		r.fail(name, fmt.Errorf("is a percentage: %s; for less than 1%%, use floor()", fix))
	case !isNumber:
		r.fail(name, errors.New("must be a number of at least 0"))
	case len(p.Storages) == 0:
		r.fail(name, fmt.Errorf("has no effect on %s: remove it, or set platform", p.Title))
	case cleanup.FullPercent > 0 && used >= cleanup.FullPercent:
		r.fail(name, fmt.Errorf("must be below %d, because %s rejects writes at that level",
			cleanup.FullPercent, cleanup.Service))
	}
	return used
}

func (r *timelineReader) isSet(name string) bool { return !tfvalue.IsNull(r.attributes[name]) }

func (r *timelineReader) text(name, fallback string) string {
	text, given, err := stringOf(name, r.attributes[name])
	r.failNamed(name, err)
	if !given {
		return fallback
	}
	return text
}

func (r *timelineReader) positive(name string, fallback int64) int64 {
	n, err := strconv.ParseInt(r.text(name, fmt.Sprint(fallback)), 10, 64)
	if err != nil || n < 1 {
		r.fail(name, errors.New("must be a whole number of at least 1"))
		return 1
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
