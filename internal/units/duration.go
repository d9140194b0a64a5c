// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package units

import (
	"fmt"
	"strconv"
	"strings"
)

// durationUnits lists the units of time, longest first.
var durationUnits = []struct {
	name string
	ms   int64
}{
	{"d", 24 * 60 * 60 * 1000},
	{"h", 60 * 60 * 1000},
	{"min", 60 * 1000},
	{"s", 1000},
	{"ms", 1},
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

func magnitude(n int64) uint64 {
	if n < 0 {
		return -uint64(n) //nolint:gosec // two's complement: the magnitude of every negative int64 is a uint64
	}
	return uint64(n)
}

// durationUnitsByName maps the unit names that [ParseMs] accepts to milliseconds.
var durationUnitsByName = map[string]int64{
	"d": durationUnits[0].ms, "day": durationUnits[0].ms, "days": durationUnits[0].ms,
	"h": durationUnits[1].ms, "hour": durationUnits[1].ms, "hours": durationUnits[1].ms,
	"m": durationUnits[2].ms, "min": durationUnits[2].ms, "minute": durationUnits[2].ms, "minutes": durationUnits[2].ms,
	"s": durationUnits[3].ms, "second": durationUnits[3].ms, "seconds": durationUnits[3].ms,
	"ms": durationUnits[4].ms,
	"w":  7 * durationUnits[0].ms, "week": 7 * durationUnits[0].ms, "weeks": 7 * durationUnits[0].ms,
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
