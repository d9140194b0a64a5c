// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package units

import (
	"fmt"
	"strconv"
	"strings"
)

// Units of time, in milliseconds.
const (
	SecondMs = 1000
	MinuteMs = 60 * SecondMs
	HourMs   = 60 * MinuteMs
	DayMs    = 24 * HourMs
	WeekMs   = 7 * DayMs
)

// SecondsPerDay converts between the two units of a rate.
const SecondsPerDay = DayMs / SecondMs

// durationUnits lists the units of time, longest first.
var durationUnits = []struct {
	name, word string
	ms         int64
}{
	{"d", "day", DayMs},
	{"h", "hour", HourMs},
	{"min", "minute", MinuteMs},
	{"s", "second", SecondMs},
	{"ms", "millisecond", 1},
}

// ReadableMs formats milliseconds exactly: 2629800000 is "30 d 10 h 30 min". A negative value keeps its sign.
func ReadableMs(ms int64) string {
	if ms == 0 {
		return "0 ms"
	}

	var parts []string
	rest := ms
	for _, span := range durationUnits {
		// Dividing before taking the absolute value avoids an overflow for math.MinInt64.
		if whole := rest / span.ms; whole != 0 {
			parts = append(parts, strconv.FormatUint(magnitude(whole), 10)+" "+span.name)
			rest -= whole * span.ms
		}
	}

	text := strings.Join(parts, " ")
	if ms < 0 {
		return "-" + text
	}
	return text
}

// FormatDuration formats milliseconds for a sentence, as in "30 days 10 hours". It only keeps the largest unit and the
// one that follows it. The duration must not be negative.
func FormatDuration(ms int64) string {
	for i, span := range durationUnits[:len(durationUnits)-1] {
		if ms < span.ms {
			continue
		}

		text, next := Count(ms/span.ms, span.word), durationUnits[i+1]
		if rest := ms % span.ms / next.ms; rest > 0 {
			text += " " + Count(rest, next.word)
		}
		return text
	}
	return Count(ms, "millisecond")
}

func magnitude(n int64) uint64 {
	if n < 0 {
		return -uint64(n) //nolint:gosec // two's complement: the magnitude of every negative int64 is a uint64
	}
	return uint64(n)
}

// durationUnitsByName maps the unit names that [ParseMs] accepts to milliseconds.
var durationUnitsByName = map[string]int64{
	"d": DayMs, "day": DayMs, "days": DayMs,
	"h": HourMs, "hour": HourMs, "hours": HourMs,
	"m": MinuteMs, "min": MinuteMs, "minute": MinuteMs, "minutes": MinuteMs,
	"s": SecondMs, "second": SecondMs, "seconds": SecondMs,
	"ms": 1,
	"w":  WeekMs, "week": WeekMs, "weeks": WeekMs,
}

// ParseMs parses plain milliseconds ("604800000") or a sequence of whole numbers with units ("7d", "1 d 12 h",
// "1d12h30min"). The result must be from 0 to 2^63-1. In that range, ParseMs is the inverse of [ReadableMs].
func ParseMs(text string) (int64, error) {
	rest := strings.TrimSpace(text)
	if rest == "" {
		return 0, invalidDurationError(text)
	}
	if n, err := strconv.ParseInt(rest, 10, 64); err == nil && n >= 0 {
		return n, nil
	}

	var sum int64
	for rest != "" {
		digits := strings.IndexFunc(rest, func(r rune) bool { return r < '0' || r > '9' })
		if digits < 1 {
			return 0, invalidDurationError(text)
		}

		n, err := strconv.ParseInt(rest[:digits], 10, 64)
		if err != nil {
			return 0, invalidDurationError(text)
		}

		rest = strings.TrimLeft(rest[digits:], " ")
		letters := strings.IndexFunc(rest+" ", func(r rune) bool { return r < 'a' || r > 'z' })
		ms, known := durationUnitsByName[rest[:letters]]
		if !known || n > (1<<63-1-sum)/ms {
			return 0, invalidDurationError(text)
		}

		sum += n * ms
		rest = strings.TrimLeft(rest[letters:], " ")
	}

	return sum, nil
}

func invalidDurationError(text string) error {
	return fmt.Errorf("%q is not a valid duration: use plain milliseconds, or whole numbers with the units w, d, h, "+
		"min, s or ms, such as 7d or 1d 12h", text)
}
