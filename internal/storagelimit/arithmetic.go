// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

import (
	"math"
	"math/big"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// Sizes are computed as exact fractions and rounded up once. A nil *big.Rat is unlimited.

func rat(n int64) *big.Rat { return new(big.Rat).SetInt64(n) }

func product(factors ...*big.Rat) *big.Rat {
	result := rat(1)
	for _, factor := range factors {
		if factor == nil {
			return nil
		}
		result.Mul(result, factor)
	}
	return result
}

func smallest(limits ...*big.Rat) *big.Rat {
	var result *big.Rat
	for _, limit := range limits {
		if exceeds(result, limit) {
			result = limit
		}
	}
	return result
}

func larger(a, b *big.Rat) *big.Rat {
	if exceeds(a, b) {
		return a
	}
	return b
}

func exceeds(a, b *big.Rat) bool { return b != nil && (a == nil || a.Cmp(b) > 0) }

func roundUp(r *big.Rat) int64 {
	up := new(big.Int).Sub(r.Denom(), big.NewInt(1))
	return clamp(up.Quo(up.Add(up, r.Num()), r.Denom()))
}

// clamp limits n to the non-negative range of int64.
func clamp(n *big.Int) int64 {
	switch {
	case n.Sign() < 0:
		return 0
	case !n.IsInt64():
		return math.MaxInt64
	}
	return n.Int64()
}

// times multiplies non-negative numbers, saturating instead of overflowing.
func times(a, b int64) int64 {
	if a != 0 && b > math.MaxInt64/a {
		return math.MaxInt64
	}
	return a * b
}

// plus adds non-negative numbers, saturating instead of overflowing.
func plus(a, b int64) int64 { return a + min(b, math.MaxInt64-a) }

// fraction returns floor(whole × numerator / denominator).
func fraction(whole, numerator, denominator int64) int64 {
	part := new(big.Int).Mul(big.NewInt(whole), big.NewInt(numerator))
	return clamp(part.Quo(part, big.NewInt(denominator)))
}

func divideUp(a, b int64) int64 { return a/b + min(a%b, 1) }

func addTo(total *big.Int, n int64) { total.Add(total, big.NewInt(n)) }

// remaining returns limit − used, which may be negative.
func remaining(limit int64, used *big.Int) *big.Int { return new(big.Int).Sub(big.NewInt(limit), used) }

func readable(bytes int64) string { return units.Readable(big.NewInt(bytes)) }

// Percent formats part × 100 / whole. It truncates, so a total below the limit never reads as the limit.
func Percent(part *big.Int, whole int64, decimals int) string {
	scale := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(decimals)), nil)
	scaled := new(big.Int).Mul(part, big.NewInt(100))
	scaled.Mul(scaled, scale).Quo(scaled, big.NewInt(max(whole, 1)))
	return new(big.Rat).SetFrac(scaled, scale).FloatString(decimals)
}
