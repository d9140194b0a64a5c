// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package units

import (
	"fmt"
	"math"
	"math/big"
	"strconv"
	"strings"
)

// SuggestPercent corrects a percentage that is written as a fraction or with its sign, as in "for 85%, write 85". It
// returns "" for any other text.
func SuggestPercent(text string) string {
	number, hasSign := strings.CutSuffix(text, "%")
	percent, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
	isFraction := !hasSign && percent < 1
	if isFraction {
		percent = math.Round(percent * 100)
	}

	if isValid := percent >= 1 && percent <= 100; err != nil || !isValid || !isFraction && !hasSign {
		return ""
	}
	return fmt.Sprintf("for %d%%, write %[1]d", int64(percent))
}

// FormatPercent formats a part of a whole, as in "85%" or "84.3%". It rounds up, so that an amount above a limit never
// looks equal to that limit.
func FormatPercent(part, whole int64, decimals int) string {
	scale := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(decimals)), nil)
	scaled := big.NewInt(max(part, 0))
	scaled.Mul(scaled, scale).Mul(scaled, big.NewInt(100))

	whole = max(whole, 1)
	scaled.Add(scaled, big.NewInt(whole-1)).Quo(scaled, big.NewInt(whole))

	integer, fraction := scaled.QuoRem(scaled, scale, new(big.Int))
	if decimals == 0 {
		return Grouped(integer) + "%"
	}
	return fmt.Sprintf("%s.%0*d%%", Grouped(integer), decimals, fraction)
}
