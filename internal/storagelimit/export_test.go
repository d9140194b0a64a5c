// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit

// RatesOf returns a planned topic's rates in bytes per day.
func (l *Ledger) RatesOf(topic string) (expected, high int64) {
	total := l.bookings[topic].projection(l.cluster).total
	return total.Expected, total.High
}
