// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package units

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// SuggestPercent corrects a percentage that is written as a fraction or with its sign, as in "for 85 %, write 85". It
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
	return fmt.Sprintf("for %d %%, write %[1]d", int64(percent))
}
