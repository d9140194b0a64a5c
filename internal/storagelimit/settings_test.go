// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package storagelimit_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
)

func TestEnforcements_AreOrderedByStrictness(t *testing.T) {
	t.Parallel()
	for i, enforcement := range storagelimit.Enforcements() {
		for j, other := range storagelimit.Enforcements() {
			if enforcement.WeakerThan(other) != (i > j) {
				t.Errorf("%s weaker than %s: %v", enforcement, other, enforcement.WeakerThan(other))
			}
		}
	}
}
