// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package units

import (
	"fmt"
	"math/big"
)

// Count formats a number with a singular or plural noun: "1 topic", "2 topics".
func Count(n int64, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	return fmt.Sprintf("%s %ss", Grouped(big.NewInt(n)), thing)
}
