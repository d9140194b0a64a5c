// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package server

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/testenv"
)

func TestShorten(t *testing.T) {
	testenv.SkipShort(t)
	t.Parallel()
	name := strings.Repeat("n", 249)
	if usual := fmt.Sprintf("Topics %q and %q collide with %s.", name, name, name); shorten(usual) != usual {
		t.Errorf("a usual message has changed: %s", shorten(usual))
	}

	for _, long := range []string{strings.Repeat("x", 1<<20), strings.Repeat("ä \"\n", 1<<18)} {
		for _, format := range []string{"The value %q is wrong. Fix it.", "The value %s is wrong. Fix it."} {
			got := shorten(fmt.Sprintf(format, long))
			isWhole := strings.HasPrefix(got, "The value ") && strings.HasSuffix(got, " is wrong. Fix it.")
			if len(got) > 1100 || !isWhole || !utf8.ValidString(got) {
				t.Errorf("%s: %.2000s", format, got)
			}
		}
	}
}
